//! Lints `.github/workflows` with actionlint, because GitHub reports mistakes only after a push.

use std::process::Command;

use anyhow::Result;

use crate::process;
use crate::tools::go::{self, BuildMode};

/// Fails if a workflow is invalid.
pub fn check() -> Result<()> {
    let actionlint = go::ensure_installed("actionlint", go::ACTIONLINT, BuildMode::Unoptimised)?;
    // Disable the external linters, which are installed on some machines only.
    process::run(Command::new(actionlint).args(["-shellcheck=", "-pyflakes="]).current_dir(process::project_root()))
}
