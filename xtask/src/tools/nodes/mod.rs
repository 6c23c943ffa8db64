//! Downloads the programs that e2e nodes run.
//! Kubernetes, runc, the CNI plugins, JDK 8, Buildah and Traefik come from conda-forge, and containerd comes from apt.
//!
//! The programs are unpacked into the cache instead of installed, because the containerd package would start a service.

mod image;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::kubernetes;
use crate::{cache, process};

/// The conda-forge packages for e2e nodes with a real kubelet: Kubernetes, runc and the CNI plugins.
const RUNTIME_CONDA_PACKAGES: [&str; 5] = [
    "kubernetes-server=1.34.3",
    "kubernetes-node=1.34.3",
    "kubernetes-client=1.34.3",
    "runc=1.4.1",
    "cni-plugins=1.3.0",
];

/// The conda package of JDK 8, the Java version in the official RocketMQ image.
const JDK_CONDA_PACKAGE: &str = "openjdk=8.0.472";

/// Downloads the node programs and builds the images, unless they are cached.
pub fn fetch() -> Result<()> {
    fetch_node_tools().map(drop)
}

/// Downloads the node programs, and returns their paths as the JSON for `NodeTools` in tests/e2e/src/tools.rs.
pub fn fetch_node_tools() -> Result<Value> {
    let runtime = create_conda_env("node-runtime", &RUNTIME_CONDA_PACKAGES)?;
    Ok(json!({
        "programs": [runtime.join("bin"), download_containerd()?.join("usr/bin")],
        "cniPlugins": runtime.join("lib/cni"),
        "images": image::build_archive(&fetch_jdk_8()?)?,
        "sandboxImage": image::SANDBOX_IMAGE,
    }))
}

/// Returns the home directory of JDK 8.
pub fn fetch_jdk_8() -> Result<PathBuf> {
    create_conda_env("jdk-8", &["--no-deps", JDK_CONDA_PACKAGE])
}

/// Returns the Buildah executable, which builds a Dockerfile without a container engine.
pub fn fetch_buildah() -> Result<PathBuf> {
    Ok(create_conda_env("buildah", &["buildah=1.43.0", "netavark=1.17.2"])?.join("bin/buildah"))
}

/// Returns the Traefik executable.
pub fn fetch_traefik() -> Result<PathBuf> {
    Ok(create_conda_env("traefik", &["traefik=3.7.1"])?.join("bin/traefik"))
}

/// Returns a directory with links to control plane programs that match the kubelet's Kubernetes version.
pub fn link_control_plane() -> Result<PathBuf> {
    let conda_bin_dir = create_conda_env("node-runtime", &RUNTIME_CONDA_PACKAGES)?.join("bin");
    let source_build_dir = kubernetes::build()?;
    cache::get_or_build(
        "node-control-plane",
        &[&conda_bin_dir.to_string_lossy(), &source_build_dir.to_string_lossy()],
        |directory| {
            for program in kubernetes::PROGRAMS {
                // Kubernetes comes from conda-forge, like the kubelet. etcd and CoreDNS are built from source.
                let source = if program.starts_with("kube") { &conda_bin_dir } else { &source_build_dir };
                std::os::unix::fs::symlink(source.join(program), directory.join(program))?;
            }
            Ok(())
        },
    )
}

/// Returns a conda environment with these packages.
pub(super) fn create_conda_env(name: &str, packages: &[&str]) -> Result<PathBuf> {
    let directory = cache::get_or_build(name, packages, |directory| {
        let mut create = Command::new("micromamba");
        create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--root-prefix"]);
        create.arg(cache::root()?.join("conda")).arg("--prefix").arg(directory.join("env"));
        // runc loads its libraries by absolute path, so use the environment's final path instead of the staging path.
        create.arg("--relocate-prefix").arg(cache::final_directory(directory).join("env")).args(packages);
        process::timed_step(&format!("download {}", packages.join(" ")), || process::output(&mut create).map(drop))
    })?;
    Ok(directory.join("env"))
}

/// Extracts Debian's containerd package into the cache unless it is there, and returns the directory.
fn download_containerd() -> Result<PathBuf> {
    let os_release = std::fs::read_to_string("/etc/os-release")?;
    cache::get_or_build("containerd", &[&os_release], |directory| {
        process::output(Command::new("apt-get").args(["download", "containerd"]).current_dir(directory))?;
        let package = downloaded_deb(directory)?;
        process::output(Command::new("dpkg-deb").arg("--extract").arg(&package).arg(directory))?;
        Ok(std::fs::remove_file(package)?)
    })
}

/// Returns the .deb file that `apt-get download` wrote. It must be the only file in `directory`.
fn downloaded_deb(directory: &Path) -> Result<PathBuf> {
    let first_entry = std::fs::read_dir(directory)?.next().context("apt-get has downloaded nothing")?;
    Ok(first_entry?.path())
}
