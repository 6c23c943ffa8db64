//! Locates the system's Prometheus.

use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::prerequisites::{self, Prerequisite};
use crate::process;

/// Returns the directory that contains `prometheus` and `promtool`.
pub fn find_bin_dir() -> Result<PathBuf> {
    prerequisites::require(&[Prerequisite::Prometheus])?;
    let program = process::find_program("prometheus").context("no prometheus on the PATH")?;
    program.parent().map(PathBuf::from).context("the path of prometheus has no parent directory")
}
