//! The launcher with what it runs: `kubectl-rmq`, `rmq-post-renderer` and the precompiled `rmq.cwasm` in one folder.

pub mod faults;
mod same;
mod terminal;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::support::build::{self, Profile};
use crate::support::system::System;
use crate::{cache, process};

/// The program under the names by which kubectl and Helm find it.
///
/// The second is a copy: Helm 4 does not install a plugin whose folder holds a link.
pub const NAMES: [&str; 2] = ["kubectl-rmq", "rmq-post-renderer"];

/// What the program runs: it looks for this name beside itself.
pub const MODULE: &str = "rmq.cwasm";

/// Builds everything for this machine and returns the folder: `target/launcher` for what is shipped.
pub fn build(profile: Profile) -> Result<PathBuf> {
    let folder = build::target().join(match profile {
        Profile::Dev | Profile::Guest => "launcher-dev",
        Profile::Release => "launcher-release",
        Profile::Dist | Profile::Plugin | Profile::Web => "launcher",
    });
    fill(&folder, profile, System::here()?)?;
    prove_that_it_runs(&folder)?;
    Ok(folder)
}

/// Builds everything for a system and returns the folder.
pub fn build_for(system: System, profile: Profile) -> Result<PathBuf> {
    if system == System::here()? {
        return build(profile);
    }
    let folder = build::target().join(format!("launcher-{}-{}-{}", profile.name(), system.os, system.arch));
    fill(&folder, profile, system)?;
    Ok(folder)
}

fn fill(folder: &Path, profile: Profile, system: System) -> Result<()> {
    let program = build::program("rmq-launcher", NAMES[0], profile, system)?;
    let wasm = build::wasi(profile.of_guest())?;
    std::fs::create_dir_all(folder)?;
    let _one = cache::locked(&folder.with_extension("lock"), "the launcher")?;
    for name in NAMES {
        replace(&program, &folder.join(name))?;
    }
    process::step("compile rmq.wasm ahead of time", || {
        let mut compiler = if system == System::here()? { build::sandbox()? } else { build::cross_sandbox()? };
        process::run(compiler.arg("compile").arg(wasm).arg(folder.join(MODULE)).arg(system.machine()))
    })
}

/// Holds the launcher against the native program, a hostile guest, and files that must not be run.
pub fn check() -> Result<()> {
    let (native, folder) = (build::native("rmq", Profile::Dev)?, build(Profile::Dev)?);
    let launcher = folder.join(NAMES[0]);
    let scratch = |name: &str| build::target().join(name);
    process::step("files that must not be run", || {
        process::run(build::sandbox()?.arg("refusals").arg(&folder).arg(scratch("launcher-refusals")))
    })?;
    let guest = build::hostile()?;
    process::step("a hostile guest", || {
        process::run(build::sandbox()?.arg("hostile").arg(&folder).arg(&guest).arg(scratch("launcher-hostile")))
    })?;
    process::step("on a terminal", || terminal::check(&native, &launcher))?;
    process::step("the same calls", || same::check(&native, &launcher))
}

/// Puts a copy in the place of a program, unless it is the same: another process may run it.
fn replace(from: &Path, to: &Path) -> Result<()> {
    if std::fs::read(to).is_ok_and(|there| std::fs::read(from).is_ok_and(|new| new == there)) {
        return Ok(());
    }
    let _ = std::fs::remove_file(to);
    std::fs::copy(from, to).with_context(|| format!("cannot write {}", to.display()))?;
    Ok(())
}

/// A module that wants a function which the launcher does not give is seen here, not by a user.
fn prove_that_it_runs(folder: &Path) -> Result<()> {
    for name in NAMES {
        let printed = process::output(std::process::Command::new(folder.join(name)).arg("--help"))?;
        ensure!(!printed.is_empty(), "{name} --help prints nothing");
    }
    Ok(())
}

/// Returns the first lines of a text that is shown to a person.
fn start(text: &str) -> String {
    text.lines().take(20).collect::<Vec<_>>().join("\n")
}

/// Returns the first line in which the launcher differs.
fn first_difference(native: &str, launcher: &str) -> String {
    let ends = |text: &str| text.lines().map(str::to_owned).chain(["(the end)".to_owned()]).collect::<Vec<_>>();
    let (native, launcher) = (ends(native), ends(launcher));
    let place = native.iter().zip(&launcher).enumerate().find(|(_, (one, other))| one != other);
    let (line, (one, other)) = place.unwrap_or((0, (&native[0], &launcher[0])));
    format!("line {} is `{one}`, and in the launcher `{other}`", line + 1)
}
