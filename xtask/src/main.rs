//! The project's development tasks. `cargo xtask help` lists them.
//!
//! - Tasks: `test` (which also runs `prove`), `bench`, `codegen`, `dist`, `e2e`, `fuzz`, `keys`, `launcher` and `web`.
//! - Test steps: `conformance` checks `rmq` against real programs, and `differential` does so with mutated inputs.
//! - Shared code: `tools` builds and caches those programs, `prerequisites` checks and installs what the host must
//!   provide, and `support` builds `rmq` itself.
//!
//! `xtask/crates` holds the programs that are compiled separately, and `common`, the library that some of them share.

mod bench;
mod codegen;
mod conformance;
mod differential;
mod dist;
mod e2e;
mod fuzz;
mod keys;
mod launcher;
mod prerequisites;
mod support;
mod test;
mod tools;
mod web;

use std::process::ExitCode;

use anyhow::Context as _;
use common::{cache, process};
use support::build::Profile;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match run(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[String]) -> anyhow::Result<()> {
    let (task, rest) = args.split_first().map_or(("", args), |(task, rest)| (task.as_str(), rest));
    let flag = rest.first().map(String::as_str);
    match task {
        "test" => test::run_test_suite(rest),
        "prove" => test::run_prove_suite(rest),
        "web" => web::run(rest),
        "manual" => web::manual::run(rest),
        "dist" => dist::run(rest),
        "release" => dist::release::run(rest),
        "launcher" => build_launcher(rest),
        "bench" => bench::run(rest),
        "codegen" => codegen::run(rest),
        // Builds the reference tools that the tests compare `rmq` with.
        "judges" => tools::run(rest),
        "e2e" => e2e::run(rest),
        "fuzz" => fuzz::run(rest),
        "go-oracle" => tools::go_oracle::check_golden_files(match flag {
            Some("--bless") => tools::go_oracle::GoldenMode::Bless,
            _ => tools::go_oracle::GoldenMode::Check,
        }),
        "keys" => keys::generate(match flag {
            Some("--check") => keys::OutputMode::Check,
            _ => keys::OutputMode::Write,
        }),
        "rocketmq" => keys::add_version(flag.context("rocketmq takes a version")?),
        _ => anyhow::bail!("no task `{task}`; `cargo xtask help` lists them"),
    }
}

fn build_launcher(args: &[String]) -> anyhow::Result<()> {
    let profile = match args {
        [] => Profile::Dist,
        [profile] if profile == "release" => Profile::Release,
        _ => anyhow::bail!("usage: cargo xtask launcher [release]"),
    };
    println!("{}", launcher::build(profile)?.display());
    Ok(())
}
