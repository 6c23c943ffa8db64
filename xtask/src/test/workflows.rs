//! `.github/workflows`, read by actionlint: GitHub itself tells of a mistake only after a push.

use std::process::Command;

use anyhow::Result;

use crate::process;
use crate::tools::go::{self, Compiler};

/// Fails at a workflow that GitHub would not take.
pub fn check() -> Result<()> {
    let actionlint = go::installed("actionlint", go::ACTIONLINT, Compiler::Quick)?;
    // Without these it looks for programs that are on some machines only.
    process::run(Command::new(actionlint).args(["-shellcheck=", "-pyflakes="]).current_dir(process::project_root()))
}
