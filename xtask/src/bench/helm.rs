//! The Helm baseline: an optimised build, and a chart with as many objects as `rmq` renders.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::prerequisites::{self, Prerequisite};
use crate::process;
use crate::support::build;
use crate::tools::go::{self, BuildMode};

/// Builds Helm from `go_package` with the default compiler flags, and returns the path of the executable.
pub fn install_optimised(go_package: &str) -> Result<PathBuf> {
    prerequisites::require(&[Prerequisite::Go])?;
    go::ensure_installed("helm", go_package, BuildMode::Default)
}

/// Returns a `helm template` command for the benchmark chart, with `extra_objects` additional objects.
pub fn template_command(helm: &Path, extra_objects: usize) -> Command {
    let home = build::target().join("bench").join("helm-home");
    let mut command = common::helm::isolated_command(helm, &home);
    command.args(["template", "rocketmq"]).arg(process::project_root().join("xtask/bench/chart"));
    command.arg("--set").arg(format!("extraConfigs={extra_objects}"));
    command
}

/// Returns how many objects the benchmark chart must add to reach `object_count`, or 0 if it already has enough.
pub fn extra_objects_needed(helm: &Path, object_count: usize) -> Result<usize> {
    let fixed = count_objects(&process::output(&mut template_command(helm, 0))?);
    Ok(object_count.saturating_sub(fixed))
}

/// Counts the objects in multi-document YAML.
pub fn count_objects(manifests: &[u8]) -> usize {
    String::from_utf8_lossy(manifests).lines().filter(|line| line.starts_with("kind:")).count()
}
