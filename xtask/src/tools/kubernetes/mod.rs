//! Builds the Kubernetes control plane, etcd, kubectl and CoreDNS as one Go binary, with a symbolic link per program.

mod pin;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::go;
use crate::{cache, process};

pub use pin::pin;

/// The version of Kubernetes, without the `v`.
const KUBERNETES_VERSION: &str = "1.37.2";
const ETCD_VERSION: &str = "3.7.0";
const COREDNS_VERSION: &str = "1.15.0";

/// The program names that main.go dispatches on.
pub const PROGRAMS: [&str; 6] =
    ["coredns", "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];

/// Builds the programs unless they are cached, and returns their directory.
pub fn build() -> Result<PathBuf> {
    let sources = source_dir();
    let read = |name: &str| std::fs::read_to_string(sources.join(name)).with_context(|| format!("cannot read {name}"));
    let module = read("go.mod")?;
    for pinned in go_mod_requirements() {
        ensure!(module.contains(&format!("\t{pinned}\n")), "go.mod lacks `{pinned}`: run `cargo xtask judges pin`");
    }
    let cache_key = [
        module,
        read("go.sum")?,
        read("main.go")?,
        read("dns/dns.go")?,
        link_flags(),
        PROGRAMS.concat(),
        go::version()?,
    ];
    let cache_key: Vec<&str> = cache_key.iter().map(String::as_str).chain([go::UNOPTIMISED_GCFLAGS]).collect();
    cache::get_or_build("kubernetes", &cache_key, |dir| {
        process::timed_step(&format!("go build Kubernetes {KUBERNETES_VERSION}"), || compile(&sources, dir))
    })
}

/// Returns the directory with the Go sources of the combined binary.
pub fn source_dir() -> PathBuf {
    process::project_root().join("tests/tools/kubernetes")
}

/// Returns the `require` lines of go.mod that pin the versions.
fn go_mod_requirements() -> [String; 3] {
    [
        format!("github.com/coredns/coredns v{COREDNS_VERSION}"),
        format!("go.etcd.io/etcd/server/v3 v{ETCD_VERSION}"),
        format!("k8s.io/kubernetes v{KUBERNETES_VERSION}"),
    ]
}

/// Builds the combined Go binary `kubernetes` in `dir`, and links each of `PROGRAMS` to it.
fn compile(sources: &Path, dir: &Path) -> Result<()> {
    let mut go = go::reproducible_command("build");
    go.args([go::UNOPTIMISED_GCFLAGS, "-ldflags", &link_flags(), "-o"]).arg(dir.join("kubernetes")).arg(".");
    process::run_with_progress("go build", go.current_dir(sources))?;
    for program in PROGRAMS {
        std::os::unix::fs::symlink("kubernetes", dir.join(program))?;
    }
    Ok(())
}

/// Returns the linker flags that embed the Kubernetes version, as upstream releases do.
/// Clients such as Helm query the API server for this version.
fn link_flags() -> String {
    let package = "k8s.io/component-base/version";
    let mut numbers = KUBERNETES_VERSION.split('.');
    let major = numbers.next().unwrap_or_default();
    let minor = numbers.next().unwrap_or_default();
    format!(
        "-s -w -X {package}.gitVersion=v{KUBERNETES_VERSION} -X {package}.gitMajor={major} -X {package}.gitMinor={minor}"
    )
}
