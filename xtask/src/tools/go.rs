//! Builds and caches the reference tools that are written in Go.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::{cache, process};

pub const HELM_3_PACKAGE: &str = "helm.sh/helm/v3/cmd/helm@v3.22.1";
pub const HELM_4_PACKAGE: &str = "helm.sh/helm/v4/cmd/helm@v4.3.1";
/// The pinned Go packages of Helm 3 and Helm 4.
pub const HELM_PACKAGES: [&str; 2] = [HELM_3_PACKAGE, HELM_4_PACKAGE];
/// The pinned Go package of kustomize.
pub const KUSTOMIZE: &str = "sigs.k8s.io/kustomize/kustomize/v5@v5.8.2";
/// The pinned Go package of actionlint, the linter for GitHub workflows.
pub const ACTIONLINT: &str = "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12";
/// The pinned Go package of krew, the plugin manager for kubectl.
pub const KREW: &str = "sigs.k8s.io/krew/cmd/krew@v0.4.3";
/// The pinned Go package of kubeconform, which validates manifests against schemas.
pub const KUBECONFORM: &str = "github.com/yannh/kubeconform/cmd/kubeconform@v0.8.0";

/// Disables optimisation and debug information, which saves a third of the compile time.
pub const UNOPTIMISED_GCFLAGS: &str = "-gcflags=all=-N -l -dwarf=false";

/// How a Go program is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuildMode {
    /// Optimised, as users have it. Benchmarks must use this mode.
    Default,
    /// Unoptimised: compiles faster, but runs slower.
    Unoptimised,
}

impl BuildMode {
    fn name(self) -> &'static str {
        match self {
            Self::Default => "default compiler flags",
            Self::Unoptimised => "unoptimised",
        }
    }
}

/// Returns the output of `go version`, which is part of the cache key of every Go build.
pub fn version() -> Result<String> {
    let stdout = process::output(Command::new("go").arg("version").env("GOTOOLCHAIN", "local"))?;
    Ok(String::from_utf8(stdout)?.trim().to_owned())
}

/// Makes the Go compiler collect garbage less often. This uses more memory, but saves a quarter of the compile time.
const GOGC_PERCENT: &str = "400";

/// Returns a `go` command whose output depends only on the Go toolchain, not on this machine.
pub fn reproducible_command(subcommand: &str) -> Command {
    let mut go = Command::new("go");
    go.arg(subcommand).env("CGO_ENABLED", "0").env("GOFLAGS", "-trimpath -buildvcs=false").env("GOTOOLCHAIN", "local");
    go.env("GOGC", GOGC_PERCENT);
    go
}

/// Downloads a Go module, and returns its source directory.
pub fn download_module(module: &str) -> Result<PathBuf> {
    let mut go = Command::new("go");
    // Run outside any module. The installed toolchain is enough, because nothing is compiled.
    go.args(["mod", "download", "-json", module]).current_dir(cache::root()?).env("GOTOOLCHAIN", "local");
    let metadata: serde_json::Value = serde_json::from_slice(&process::output(&mut go)?)?;
    metadata["Dir"]
        .as_str()
        .map(PathBuf::from)
        .with_context(|| format!("`go mod download` reported no directory: {metadata}"))
}

/// Runs `go install` for a pinned package unless it is cached, and returns the path of the executable.
pub fn ensure_installed(program: &str, package: &str, mode: BuildMode) -> Result<PathBuf> {
    let go = version()?;
    let dir = cache::get_or_build(program, &[package, mode.name(), &go], |dir| {
        let title = format!("go install {package}");
        process::timed_step(&title, || process::run_with_progress(package, &mut install_command(package, mode, dir)))
    })?;
    Ok(dir.join(program))
}

fn install_command(package: &str, mode: BuildMode, dir: &Path) -> Command {
    let mut go = match mode {
        BuildMode::Unoptimised => {
            let mut unoptimised = reproducible_command("install");
            unoptimised.args([UNOPTIMISED_GCFLAGS, "-ldflags=-s -w"]);
            unoptimised
        }
        BuildMode::Default => {
            let mut optimised = Command::new("go");
            optimised.arg("install").env_remove("GOFLAGS").env_remove("CGO_ENABLED");
            optimised
        }
    };
    go.arg(package).env("GOBIN", dir);
    go
}
