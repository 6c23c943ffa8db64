//! `cargo xtask judges pin`: writes go.mod and go.sum of the control plane.
//!
//! The go.mod of Kubernetes redirects its own libraries to its `staging` directory, but other modules cannot do that.
//! Each library is also published (as 0.37.2 for Kubernetes 1.37.2), so the generated go.mod uses that version.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use super::{KUBERNETES_VERSION, go_mod_requirements, source_dir};
use crate::process;
use crate::tools::go;

/// The output of `go mod download -json`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct GoModDownload {
    go_mod: PathBuf,
}

/// Writes go.mod for the pinned versions. Then runs `go mod tidy`, which completes go.mod and writes go.sum.
pub fn pin() -> Result<()> {
    let upstream_go_mod = fetch_upstream_go_mod()?;
    let module = source_dir().join("go.mod");
    std::fs::write(&module, generate_go_mod(&upstream_go_mod)?)
        .with_context(|| format!("cannot write {}", module.display()))?;
    process::run_with_progress("go mod tidy", go::reproducible_command("mod").arg("tidy").current_dir(source_dir()))
}

/// Returns the go.mod that Kubernetes is published with.
fn fetch_upstream_go_mod() -> Result<String> {
    let mut go = Command::new("go");
    go.args(["mod", "download", "-json", &format!("k8s.io/kubernetes@v{KUBERNETES_VERSION}")]);
    // Run outside any module, so that the outdated go.mod has no effect.
    let downloaded = process::output(go.env("GOTOOLCHAIN", "local").current_dir(std::env::temp_dir()))?;
    let GoModDownload { go_mod } = serde_json::from_slice(&downloaded)?;
    std::fs::read_to_string(&go_mod).with_context(|| format!("cannot read {}", go_mod.display()))
}

/// Returns a go.mod that requires the pinned versions. It replaces each library in Kubernetes' `staging` directory
/// with its published version.
fn generate_go_mod(upstream_go_mod: &str) -> Result<String> {
    let version = upstream_go_mod.lines().find(|line| line.starts_with("go ")).context("no line `go VERSION`")?;
    let libraries: Vec<&str> = upstream_go_mod.lines().filter_map(parse_staging_module).collect();
    ensure!(!libraries.is_empty(), "Kubernetes {KUBERNETES_VERSION} has no libraries of its own");
    let (_, minor_and_patch) = KUBERNETES_VERSION.split_once('.').context("a version without a dot")?;
    let replace = |library: &&str| format!("\t{library} => {library} v0.{minor_and_patch}\n");
    let require = |line: &String| format!("\t{line}\n");
    Ok(format!(
        "module rmq.test/kubernetes\n\n{version}\n\nrequire (\n{})\n\nreplace (\n{})\n",
        go_mod_requirements().iter().map(require).collect::<String>(),
        libraries.iter().map(replace).collect::<String>(),
    ))
}

/// Returns the module that a `replace` line redirects to the `staging` directory.
fn parse_staging_module(line: &str) -> Option<&str> {
    let (module, dir) = line.trim().trim_start_matches("replace ").split_once(" => ")?;
    dir.starts_with("./staging/").then_some(module)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_staging_modules_are_replaced() {
        let upstream_go_mod = "module k8s.io/kubernetes\n\ngo 1.99.0\n\nreplace (\n\tk8s.io/api => ./staging/src/k8s.io/api\n\
                         \texample.test/a => example.test/b v1.0.0\n)\n\nreplace k8s.io/kms => ./staging/src/k8s.io/kms\n";
        let go_mod = generate_go_mod(upstream_go_mod).unwrap();
        let (_, replaced) = go_mod.split_once("replace (\n").unwrap();
        let version = KUBERNETES_VERSION.replacen("1.", "0.", 1);
        assert_eq!(
            replaced,
            format!("\tk8s.io/api => k8s.io/api v{version}\n\tk8s.io/kms => k8s.io/kms v{version}\n)\n")
        );
        assert!(go_mod.contains("\ngo 1.99.0\n"));
        assert!(generate_go_mod("module k8s.io/kubernetes\n\ngo 1.99.0\n").is_err());
    }
}
