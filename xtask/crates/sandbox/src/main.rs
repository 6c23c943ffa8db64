//! Compiles modules ahead of time for the launcher, and tests the launcher with invalid and hostile modules.
//!
//! This crate is separate from `xtask`: Wasmtime's compiler is slow to build, and only the launcher tasks need it.

mod compile;
mod hostile;
mod invalid_modules;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

/// The two file names of the launcher.
const LAUNCHER_NAMES: [&str; 2] = ["kubectl-rmq", "rmq-post-renderer"];
const KUBECTL_LAUNCHER_NAME: &str = LAUNCHER_NAMES[0];

const USAGE: &str = "\
usage: sandbox compile MODULE FILE MACHINE          compiles a module ahead of time, unless it is up to date
       sandbox refusals LAUNCHER SCRATCH            checks that the launcher rejects invalid modules
       sandbox hostile LAUNCHER MODULE SCRATCH      checks that a guest accesses only the named paths";

fn main() -> Result<()> {
    let args: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let paths: Vec<&Path> = args.iter().map(PathBuf::as_path).collect();
    match paths.as_slice() {
        [task, module, file, platform] if task.as_os_str() == "compile" => {
            compile::compile(module, file, &platform.to_string_lossy())
        }
        [task, launcher, scratch] if task.as_os_str() == "refusals" => invalid_modules::check(launcher, scratch),
        [task, launcher, module, scratch] if task.as_os_str() == "hostile" => {
            hostile::check_confinement(launcher, module, scratch)
        }
        _ => bail!("{USAGE}"),
    }
}

/// Replaces an executable that may still be running.
fn replace_executable(from: &Path, to: &Path) -> Result<()> {
    let _ = fs::remove_file(to);
    fs::copy(from, to).with_context(|| format!("cannot write {}", to.display())).map(drop)
}
