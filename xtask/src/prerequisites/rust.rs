//! The Rust toolchain of rust-toolchain.toml with its targets and components.
//!
//! rustup installs a missing toolchain automatically, but does not add missing targets or components to an existing
//! toolchain. Running `rustup toolchain install` in the project root adds them.

use std::path::Path;
use std::process::Command;

use super::UnmetPrerequisite;
use crate::process;

/// The targets that the project builds for, in addition to the host.
pub const WASM_TARGETS: [&str; 2] = ["wasm32-unknown-unknown", "wasm32-wasip1"];

/// Installs missing targets and components, if rustup is available.
pub fn ensure_installed() -> Result<(), UnmetPrerequisite> {
    if missing_targets_and_components().is_empty() {
        return Ok(());
    }
    if process::is_available("rustup") {
        eprintln!("    rustup toolchain install: {} missing", missing_targets_and_components().join(", "));
        let mut install = Command::new("rustup");
        install.args(["toolchain", "install"]).env_remove("RUSTUP_TOOLCHAIN").current_dir(process::project_root());
        process::output(&mut install).map_err(|error| unmet_prerequisite(format!("{error:#}")))?;
    }
    let missing = missing_targets_and_components();
    if missing.is_empty() {
        Ok(())
    } else {
        Err(unmet_prerequisite(format!("the Rust toolchain lacks {}", missing.join(", "))))
    }
}

fn unmet_prerequisite(reason: String) -> UnmetPrerequisite {
    UnmetPrerequisite {
        reason,
        remedy: "install rustup, then run `rustup toolchain install` in the project's root".into(),
    }
}

fn missing_targets_and_components() -> Vec<&'static str> {
    let targets = WASM_TARGETS.into_iter().filter(|target| !has_target(target));
    let components = ["clippy", "fmt"].into_iter().filter(|component| !has_component(component));
    targets.chain(components).collect()
}

fn has_target(target: &str) -> bool {
    let mut rustc = Command::new("rustc");
    rustc.args(["--print", "target-libdir", "--target", target]).current_dir(process::project_root());
    process::output(&mut rustc).is_ok_and(|path| Path::new(String::from_utf8_lossy(&path).trim()).is_dir())
}

fn has_component(component: &str) -> bool {
    process::output(process::cargo().args([component, "--version"])).is_ok()
}
