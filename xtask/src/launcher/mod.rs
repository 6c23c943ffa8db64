//! Builds and tests the launcher: `kubectl-rmq`, `rmq-post-renderer` and the precompiled `rmq.cwasm` in one directory.

pub mod faults;
mod same;
mod terminal;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::support::build::{self, Profile};
use crate::support::system::System;
use crate::{cache, process};

/// The file names under which kubectl and Helm find the launcher.
///
/// The second is a copy, because Helm 4 rejects a plugin directory that contains a symbolic link.
pub const NAMES: [&str; 2] = ["kubectl-rmq", "rmq-post-renderer"];

/// The precompiled module, which the launcher loads from its own directory.
pub const MODULE: &str = "rmq.cwasm";

/// Builds the launcher and its module for this machine. Returns their directory: `target/launcher` for releases.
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

/// Builds the launcher and its module for a platform, and returns their directory.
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

/// Compares the launcher with the native program, and tests it with a hostile guest and invalid modules.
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

/// Replaces an executable unless it is unchanged. Unlinks it first, because another process may be running it.
fn replace(from: &Path, to: &Path) -> Result<()> {
    if std::fs::read(to).is_ok_and(|there| std::fs::read(from).is_ok_and(|new| new == there)) {
        return Ok(());
    }
    let _ = std::fs::remove_file(to);
    std::fs::copy(from, to).with_context(|| format!("cannot write {}", to.display()))?;
    Ok(())
}

/// Runs the launcher once, so that the build fails if the module imports a function that the launcher lacks.
fn prove_that_it_runs(folder: &Path) -> Result<()> {
    for name in NAMES {
        let printed = process::output(std::process::Command::new(folder.join(name)).arg("--help"))?;
        ensure!(!printed.is_empty(), "{name} --help prints nothing");
    }
    Ok(())
}

/// Returns the first 20 lines of a text, for an error message.
fn start(text: &str) -> String {
    text.lines().take(20).collect::<Vec<_>>().join("\n")
}

/// Describes the first line in which the launcher's output differs.
fn first_difference(native: &str, launcher: &str) -> String {
    let ends = |text: &str| text.lines().map(str::to_owned).chain(["(the end)".to_owned()]).collect::<Vec<_>>();
    let (native, launcher) = (ends(native), ends(launcher));
    let place = native.iter().zip(&launcher).enumerate().find(|(_, (one, other))| one != other);
    let (line, (one, other)) = place.unwrap_or((0, (&native[0], &launcher[0])));
    format!("line {} is `{one}`, and in the launcher `{other}`", line + 1)
}
