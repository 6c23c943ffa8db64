//! The steps that need only the Rust toolchain.

use anyhow::Result;

use crate::process::{self, cargo};
use crate::support::build;

/// Checks that every file is formatted.
pub fn check_formatting() -> Result<()> {
    run_cargo("fmt --all --check")
}

/// Runs clippy on the workspace.
pub fn run_clippy() -> Result<()> {
    run_cargo("clippy --workspace --all-targets -- -D warnings")
}

/// Runs clippy on the WebAssembly builds, with their own targets and features.
pub fn run_clippy_for_wasm() -> Result<()> {
    // Cargo locks its target directory, so sharing it would block the concurrent steps.
    let target_dir = build::target().join("clippy-wasm");
    for selection in [
        "--package rmq --package rmq-helm-wasm --target wasm32-wasip1 -F rmq/compressed-text",
        // This also covers the library without its default features.
        "--package rmq-web --target wasm32-unknown-unknown --no-default-features --lib --test library",
    ] {
        let mut clippy = cargo();
        clippy.arg("clippy").args(selection.split(' ')).arg("--target-dir").arg(&target_dir);
        process::run_buffered(clippy.args(["--", "-D", "warnings"]))?;
    }
    Ok(())
}

/// Checks that the Rust documentation builds without broken links.
pub fn check_docs() -> Result<()> {
    let mut command = cargo();
    process::run(
        command.args(["doc", "--workspace", "--no-deps"]).env("RUSTDOCFLAGS", "-D warnings --cfg internal_docs"),
    )
}

/// Runs the tests of `rmq` itself.
pub fn test_rmq_package() -> Result<()> {
    process::run(cargo().args(["test", "--no-fail-fast"]).env("RMQ_SWEEP", "all"))
}

/// Tests the packages other than `rmq` and the launcher.
///
/// `sandbox` and `glue` have no tests, and testing `sandbox` would rebuild its compiler with different features.
pub fn test_other_packages() -> Result<()> {
    run_cargo("test --workspace --exclude rmq --exclude rmq-launcher --exclude sandbox --exclude glue --no-fail-fast")
}

/// Tested alone, the launcher shares its build of wasmtime with the other steps.
pub fn test_launcher() -> Result<()> {
    run_cargo("test --package rmq-launcher --no-fail-fast")
}

fn run_cargo(args: &str) -> Result<()> {
    eprintln!("    cargo {args}");
    process::run(cargo().args(args.split(' ')))
}
