//! Build directories.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::process;

/// Returns cargo's target directory.
pub fn target() -> PathBuf {
    let directory = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| "target".into(), PathBuf::from);
    process::project_root().join(directory)
}

/// Creates an empty directory, and deletes any earlier contents.
pub fn recreate_dir(directory: &Path) -> Result<()> {
    if directory.is_dir() {
        std::fs::remove_dir_all(directory)?;
    }
    std::fs::create_dir_all(directory).with_context(|| format!("cannot create {}", directory.display()))
}
