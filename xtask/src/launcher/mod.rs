//! Builds and tests the launcher. Its directory holds `kubectl-rmq`, `rmq-post-renderer` and the module `rmq.cwasm`.

pub mod faults;
mod shell;
mod terminal;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
use crate::{cache, process};

/// The file names under which kubectl and Helm find the launcher.
///
/// The second file is a copy of the first, because Helm 4 rejects a plugin directory that contains a symbolic link.
pub const PROGRAM_NAMES: [&str; 2] = [KUBECTL_PLUGIN_NAME, "rmq-post-renderer"];

/// The launcher's file name as a kubectl plugin.
pub const KUBECTL_PLUGIN_NAME: &str = "kubectl-rmq";

/// The precompiled module, which the launcher loads from its own directory.
pub const MODULE_FILE_NAME: &str = "rmq.cwasm";

/// Builds the launcher and its module for this machine, and returns their directory.
/// Release builds go to `target/launcher`.
pub fn build(profile: Profile) -> Result<PathBuf> {
    let dir = build::target().join(match profile {
        Profile::Dev | Profile::Guest => "launcher-dev",
        Profile::Release => "launcher-release",
        Profile::Dist | Profile::Plugin | Profile::Web => "launcher",
    });
    build_into(&dir, profile, Platform::host()?)?;
    check_launcher_starts(&dir)?;
    Ok(dir)
}

/// Builds the launcher and its module for a platform, and returns their directory.
pub fn build_for(platform: Platform, profile: Profile) -> Result<PathBuf> {
    if platform == Platform::host()? {
        return build(profile);
    }
    let dir = build::target().join(format!("launcher-{}-{}-{}", profile.name(), platform.os, platform.arch));
    build_into(&dir, profile, platform)?;
    Ok(dir)
}

/// Builds the launcher for `platform`, copies it to `dir` under each of `PROGRAM_NAMES`, and compiles its module there.
fn build_into(dir: &Path, profile: Profile, platform: Platform) -> Result<()> {
    let program = build::binary_for_platform("rmq-launcher", KUBECTL_PLUGIN_NAME, profile, platform)?;
    let wasm = build::wasi_module(profile.for_guest())?;
    std::fs::create_dir_all(dir)?;
    let _guard = cache::lock_exclusive(&dir.with_extension("lock"), "the launcher")?;
    for name in PROGRAM_NAMES {
        replace_executable(&program, &dir.join(name))?;
    }
    process::timed_step("compile rmq.wasm ahead of time", || {
        let mut compiler = if platform == Platform::host()? {
            build::sandbox_tool_command()?
        } else {
            build::cross_sandbox_tool_command()?
        };
        process::run(compiler.arg("compile").arg(wasm).arg(dir.join(MODULE_FILE_NAME)).arg(platform.rust_arch_and_os()))
    })
}

/// Compares the launcher with the native program. Also tests that it rejects invalid modules, and that its sandbox
/// confines a hostile guest: a WebAssembly program that tries to escape.
pub fn check() -> Result<()> {
    let native = build::native_binary("rmq", Profile::Dev)?;
    let dir = build(Profile::Dev)?;
    let launcher = dir.join(KUBECTL_PLUGIN_NAME);
    let scratch = |name: &str| build::target().join(name);
    process::timed_step("invalid modules", || {
        process::run(build::sandbox_tool_command()?.arg("refusals").arg(&dir).arg(scratch("launcher-refusals")))
    })?;
    let guest = build::hostile_guest_module()?;
    process::timed_step("a hostile guest", || {
        process::run(
            build::sandbox_tool_command()?.arg("hostile").arg(&dir).arg(&guest).arg(scratch("launcher-hostile")),
        )
    })?;
    process::timed_step("on a terminal", || terminal::check(&native, &launcher))?;
    process::timed_step("shell scripts", || shell::check(&native, &launcher))
}

/// Replaces an executable unless it is unchanged. Unlinks it first, because another process may be running it.
fn replace_executable(from: &Path, to: &Path) -> Result<()> {
    if std::fs::read(to).is_ok_and(|current| std::fs::read(from).is_ok_and(|new| new == current)) {
        return Ok(());
    }
    let _ = std::fs::remove_file(to);
    std::fs::copy(from, to).with_context(|| format!("cannot write {}", to.display()))?;
    Ok(())
}

/// Runs the launcher once, so that the build fails if the module imports a function that the launcher lacks.
fn check_launcher_starts(dir: &Path) -> Result<()> {
    for name in PROGRAM_NAMES {
        let stdout = process::output(std::process::Command::new(dir.join(name)).arg("--help"))?;
        ensure!(!stdout.is_empty(), "{name} --help prints nothing");
    }
    Ok(())
}

/// Returns the first 20 lines of a text, for an error message.
fn excerpt(text: &str) -> String {
    text.lines().take(20).collect::<Vec<_>>().join("\n")
}

/// Describes the first line in which the launcher's output differs.
fn describe_first_difference(native: &str, launcher: &str) -> String {
    let lines_with_end_marker =
        |text: &str| text.lines().map(str::to_owned).chain(["(the end)".to_owned()]).collect::<Vec<_>>();
    let native_lines = lines_with_end_marker(native);
    let launcher_lines = lines_with_end_marker(launcher);
    let index = native_lines.iter().zip(&launcher_lines).position(|(left, right)| left != right).unwrap_or(0);
    format!("line {} is `{}`, and in the launcher `{}`", index + 1, native_lines[index], launcher_lines[index])
}
