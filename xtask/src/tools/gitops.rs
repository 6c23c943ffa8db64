//! Builds Argo CD and Flux from the `tool` lines of their Go modules in tests/tools.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use anyhow::Result;

use super::go;
use super::nodes::create_conda_env;
use crate::{cache, process};

/// Returns the directory with Argo CD's single program `cmd`, `redis-server` and `crds`.
pub fn build_argo_cd() -> Result<PathBuf> {
    let redis = create_conda_env("redis", &["redis-server=8.8.0"])?.join("bin/redis-server");
    let crds = [("github.com/argoproj/argo-cd/v2", "manifests/crds")];
    build("argo-cd", &["go.mod", "go.sum"], &redis, &crds)
}

/// Returns the directory with Flux's three controllers, its client, `git-server` and `crds`.
pub fn build_flux() -> Result<PathBuf> {
    let client = create_conda_env("flux-client", &["flux=2.8.8"])?.join("bin/flux");
    let crds = [
        ("github.com/fluxcd/helm-controller", "config/crd/bases"),
        ("github.com/fluxcd/kustomize-controller", "config/crd/bases"),
        ("github.com/fluxcd/source-controller", "config/crd/bases"),
    ];
    build("flux", &["go.mod", "go.sum", "git-server/main.go"], &client, &crds)
}

/// Builds the tools of a module, links `extra_program` beside them, and copies the CRDs from directories of its
/// dependencies.
fn build(name: &str, sources: &[&str], extra_program: &Path, crds: &[(&str, &str)]) -> Result<PathBuf> {
    let module = process::project_root().join("tests/tools").join(name);
    let mut cache_key = vec![go::version()?, extra_program.display().to_string()];
    for source in sources {
        cache_key.push(fs::read_to_string(module.join(source))?);
    }

    let cache_key: Vec<&str> = cache_key.iter().map(String::as_str).collect();
    cache::get_or_build(name, &cache_key, |dir| {
        let mut go = go::reproducible_command("build");
        go.args([go::UNOPTIMISED_GCFLAGS, "-ldflags=-s -w", "-o"]).arg(dir).arg("tool").current_dir(&module);
        process::timed_step(&format!("go build {name}"), || process::run_with_progress("go build", &mut go))?;

        symlink(extra_program, dir.join(extra_program.file_name().unwrap_or_default()))?;
        fs::create_dir(dir.join("crds"))?;
        for (dependency, path) in crds {
            copy_crds(&dependency_dir(&module, dependency)?.join(path), &dir.join("crds"))?;
        }
        Ok(())
    })
}

fn dependency_dir(module: &Path, dependency: &str) -> Result<PathBuf> {
    let mut go = go::reproducible_command("list");
    let printed = process::output(go.args(["-m", "-f", "{{.Dir}}", dependency]).current_dir(module))?;
    Ok(String::from_utf8(printed)?.trim_end().into())
}

fn copy_crds(source: &Path, target: &Path) -> Result<()> {
    for entry in fs::read_dir(source)? {
        let entry = entry?;
        if entry.file_name() != "kustomization.yaml" {
            fs::copy(entry.path(), target.join(entry.file_name()))?;
        }
    }
    Ok(())
}
