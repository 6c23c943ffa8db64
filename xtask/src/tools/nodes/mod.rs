//! Downloads what e2e nodes run: Kubernetes, runc, the CNI plugins and JDK 8 from conda-forge, and containerd from apt.
//!
//! The programs are unpacked into the cache instead of installed, because the containerd package would start a service.

mod image;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::kubernetes;
use crate::{cache, process};

const RUNTIME: [&str; 5] = [
    "kubernetes-server=1.34.3",
    "kubernetes-node=1.34.3",
    "kubernetes-client=1.34.3",
    "runc=1.4.1",
    "cni-plugins=1.3.0",
];

/// The conda package of JDK 8, the Java version in the official RocketMQ image.
const JDK: &str = "openjdk=8.0.472";

/// Downloads everything that the cache lacks.
pub fn fetch() -> Result<()> {
    tools().map(drop)
}

/// Downloads the node programs, and returns their paths as the JSON for `NodeTools` in tests/e2e/src/tools.rs.
pub fn tools() -> Result<Value> {
    let runtime = conda("node-runtime", &RUNTIME)?;
    Ok(json!({
        "programs": [runtime.join("bin"), containerd()?.join("usr/bin")],
        "cniPlugins": runtime.join("lib/cni"),
        "images": image::archive(&conda("jdk-8", &["--no-deps", JDK])?)?,
        "sandboxImage": image::SANDBOX,
    }))
}

/// Returns a directory with links to the control plane programs, in the same Kubernetes version as the kubelet.
pub fn control_plane() -> Result<PathBuf> {
    let (released, built) = (conda("node-runtime", &RUNTIME)?.join("bin"), kubernetes::build()?);
    cache::keyed("node-control-plane", &[&released.to_string_lossy(), &built.to_string_lossy()], |directory| {
        for program in kubernetes::PROGRAMS {
            let source = if program.starts_with("kube") { &released } else { &built };
            std::os::unix::fs::symlink(source.join(program), directory.join(program))?;
        }
        Ok(())
    })
}

/// Returns a conda environment with these packages.
fn conda(name: &str, packages: &[&str]) -> Result<PathBuf> {
    let directory = cache::keyed(name, packages, |directory| {
        let mut create = Command::new("micromamba");
        create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--root-prefix"]);
        create.arg(cache::root()?.join("conda")).arg("--prefix").arg(directory.join("env"));
        // runc finds its libraries by an absolute path.
        create.arg("--relocate-prefix").arg(cache::destination(directory).join("env")).args(packages);
        process::step(&format!("download {}", packages.join(" ")), || process::output(&mut create).map(drop))
    })?;
    Ok(directory.join("env"))
}

fn containerd() -> Result<PathBuf> {
    let release = std::fs::read_to_string("/etc/os-release")?;
    cache::keyed("containerd", &[&release], |directory| {
        process::output(Command::new("apt-get").args(["download", "containerd"]).current_dir(directory))?;
        let package = first_file(directory)?;
        process::output(Command::new("dpkg-deb").arg("--extract").arg(&package).arg(directory))?;
        Ok(std::fs::remove_file(package)?)
    })
}

fn first_file(directory: &Path) -> Result<PathBuf> {
    Ok(std::fs::read_dir(directory)?.next().context("apt-get has downloaded nothing")??.path())
}
