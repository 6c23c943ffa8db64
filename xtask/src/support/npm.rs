//! The npm packages that www/package-lock.json pins: the web UI's libraries and build tools.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use crate::process;

/// Returns the source directory of the web UI.
pub fn web_ui_dir() -> PathBuf {
    process::project_root().join("www")
}

/// Installs the packages of the web UI.
pub fn install() -> Result<()> {
    install_in(&web_ui_dir())
}

/// Runs `npm ci`, unless the packages of the current lockfile are already installed.
pub fn install_in(dir: &Path) -> Result<()> {
    // Two steps can call this concurrently.
    static LOCK: Mutex<()> = Mutex::new(());
    let _guard = LOCK.lock().unwrap_or_else(PoisonError::into_inner);
    let lock = std::fs::read(dir.join("package-lock.json")).context("cannot read package-lock.json")?;
    let digest = format!("{:x?}\n", Sha256::digest(&lock));
    let stamp = dir.join("node_modules/.rmq-lock");
    if std::fs::read_to_string(&stamp).is_ok_and(|recorded| recorded == digest) {
        return Ok(());
    }
    process::timed_step("npm ci", || {
        let mut npm = Command::new("npm");
        npm.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(dir);
        process::output(&mut npm).map(drop)
    })?;
    Ok(std::fs::write(stamp, digest)?)
}

/// Returns a `node` command that runs in `www`.
pub fn node_command(args: &[&str]) -> Command {
    let mut node = Command::new("node");
    node.args(args).current_dir(web_ui_dir());
    node
}

/// Fails if Prettier would change a file. www/.prettierignore lists the files that predate this check.
pub fn check_formatting() -> Result<()> {
    install()?;
    let prettier = ["node_modules/prettier/bin/prettier.cjs", "--log-level", "warn", "--check"];
    process::run(node_command(&prettier).args(["src", "manual/.vitepress/*.ts", "../tests/page/manual.mjs"]))
}
