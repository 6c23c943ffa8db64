//! `cargo xtask agent`: builds, formats, lints and tests the Java program in `agent/`.
//!
//! This crate is separate from `xtask`, because `xtask` depends on `rmq`, which embeds the jar that this crate builds.

mod format;
mod jar;
mod lint;
mod maven;
mod pack;
mod project;
mod tools;
mod zip;

use std::process::ExitCode;

use anyhow::{Result, bail, ensure};
use common::process;

const USAGE: &str = "usage: cargo xtask agent [fmt [FILE…] | test [-DKEY=VALUE…] [CLASS…] | check]";

type Check = fn() -> Result<()>;

/// The steps of `cargo xtask agent check`, each with the title that is printed for it.
const CHECKS: [(&str, Check); 6] = [
    ("formatting", format::check),
    ("Checkstyle", lint::run_checkstyle),
    ("javac warnings", lint::lint_clients),
    ("ShellCheck", lint::run_shellcheck),
    ("committed jars", jar::verify_committed_jars),
    ("JUnit", || maven::test(&[])),
];

fn main() -> ExitCode {
    // The first argument is the name of the task, `agent`.
    let args: Vec<String> = std::env::args().skip(2).collect();
    match run(&args.iter().map(String::as_str).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[&str]) -> Result<()> {
    if args.iter().any(|arg| matches!(*arg, "--help" | "-h")) {
        println!("{USAGE}");
        return Ok(());
    }
    for program in ["java", "javac", "mvn"] {
        let is_available = process::is_available(program);
        ensure!(is_available, "`{program}` is not on the PATH: install JDK 25 or later, and Maven");
    }
    match args {
        [] => jar::update_committed_jars(),
        ["fmt", files @ ..] => format::format_in_place(files),
        ["test", classes @ ..] => maven::test(classes),
        ["check"] => run_all_checks(),
        _ => bail!("unexpected arguments: {}\n{USAGE}", args.join(" ")),
    }
}

/// Runs every check, even if an earlier check fails.
fn run_all_checks() -> Result<()> {
    let mut failed = Vec::new();
    for (name, check) in CHECKS {
        if let Err(error) = process::timed_step(name, check) {
            eprintln!("    {error:#}");
            failed.push(name);
        }
    }
    ensure!(failed.is_empty(), "failed checks: {}", failed.join(", "));
    Ok(())
}
