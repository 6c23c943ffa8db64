//! `cargo xtask e2e`: builds the tools that the scenarios need, and starts the runner in tests/e2e.

use std::collections::BTreeMap;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::conformance::clients::CLUSTERS;
use crate::dist;
use crate::prerequisites::{self, Need};
use crate::process::{self, cargo};
use crate::support::build::{self, Profile};
use crate::tools::clients::{Program, built};
use crate::tools::go::{self, Compiler};
use crate::tools::{kubernetes, nodes, prometheus, rocketmq, types};

/// The prerequisites of the e2e runner.
pub const NEEDS: &[Need] = &[
    Need::RustToolchain,
    Need::CCompiler,
    Need::Go,
    Need::Jdk,
    Need::Maven,
    Need::Python,
    Need::Node,
    Need::Npm,
    Need::OpenSsl,
    Need::Namespaces,
];

/// The prerequisites of scenarios on real nodes.
pub const REAL_NEEDS: &[Need] =
    &[Need::RustToolchain, Need::CCompiler, Need::Go, Need::Jdk, Need::Maven, Need::Namespaces, Need::RealNodes];

/// The RocketMQ version that is downloaded for every run.
const USUAL: &str = rocketmq::SERVERS[0];

/// Replaces this process with the e2e runner, so that signals from the terminal go only to the runner.
pub fn run(args: &[String]) -> Result<()> {
    let lists = args.iter().any(|arg| arg == "--list");
    let mut program = if lists { Command::new(program()?) } else { prepared(args)? };
    Err(program.args(args).exec()).context("cannot start the proof")
}

/// Runs the e2e runner as a child process. `args` names scenarios or `--all`; if empty, the default scenarios run.
pub fn prove(args: &[&str]) -> Result<()> {
    let args: Vec<String> = args.iter().map(|arg| (*arg).to_owned()).collect();
    process::run(prepared(&args)?.args(&args))
}

/// Applies manifest files to an empty API server, and runs the commands in a directory with a shell.
pub fn take(files: &[PathBuf], commands: &Path) -> Result<()> {
    let mut args = vec!["manifests", "commands", "--commands"];
    args.push(commands.to_str().context("a path that is no text")?);
    for file in files {
        args.extend(["--manifests", file.to_str().context("a path that is no text")?]);
    }
    prove(&args)
}

/// Downloads and builds the tools that every scenario needs.
pub fn fetch() -> Result<()> {
    kubernetes::build()?;
    types::all()?;
    rocketmq::SERVERS.iter().try_for_each(|version| rocketmq::driver(version).map(drop))
}

/// Builds the runner and the tools that `args` needs. The returned command does not have the arguments yet.
fn prepared(args: &[String]) -> Result<Command> {
    prerequisites::demand(NEEDS)?;
    let program = program()?;
    let needed = String::from_utf8(process::output(Command::new(&program).arg("--tools").args(args))?)?;
    let mut command = Command::new(program);
    command.env("RMQ_E2E_TOOLS", tools(&needed)?.to_string());
    Ok(command)
}

/// Builds the program that runs the scenarios.
fn program() -> Result<PathBuf> {
    eprintln!("    cargo build --package e2e");
    process::run(cargo().args(["build", "--quiet", "--package", "e2e"]))?;
    Ok(build::target().join("debug/e2e"))
}

/// Returns the paths of the tools, as the JSON that tests/e2e/src/tools.rs reads. `needed` lists the optional tools
/// that the selected scenarios use, one per line.
fn tools(needed: &str) -> Result<serde_json::Value> {
    let rmq = build::native("rmq", Profile::Dev)?;
    let has = |tool: &str| needed.lines().any(|line| line == tool);
    let is_real = has("real-nodes");
    if is_real {
        prerequisites::demand(REAL_NEEDS)?;
    }
    let versions = needed.lines().filter_map(|line| line.strip_prefix("rocketmq "));
    let mut servers = BTreeMap::new();
    let mut drivers = BTreeMap::new();
    for version in versions.chain([USUAL]) {
        servers.insert(version, rocketmq::servers(version)?);
        drivers.insert(version, rocketmq::driver(version)?);
    }
    Ok(json!({
        "project": process::project_root(),
        "kubernetes": if is_real { nodes::control_plane()? } else { kubernetes::build()? },
        "nodes": if is_real { nodes::tools()? } else { Value::Null },
        "types": types::all()?,
        "prometheus": if has("prometheus") { Some(prometheus::programs()?) } else { None },
        "helm": if has("helm") { helms()? } else { Value::Null },
        "javaHome": java_home()?,
        "rocketmq": servers,
        "driver": drivers,
        "clients": if has("clients") { clients(&rmq)? } else { BTreeMap::new() },
        "rmq": rmq,
    }))
}

fn helms() -> Result<Value> {
    let helm = |module| go::installed("helm", module, Compiler::Quick);
    let post_renderer = dist::unpacked("rmq-post-renderer", Profile::Dev, "e2e")?;
    Ok(json!({"three": helm(go::HELM[0])?, "four": helm(go::HELM[1])?, "postRenderer": post_renderer}))
}

fn clients(rmq: &Path) -> Result<BTreeMap<String, Program>> {
    let mut programs = BTreeMap::new();
    for (cluster, arguments, languages) in CLUSTERS {
        for position in ["other-namespace", "outside"] {
            for language in languages {
                let program = built(rmq, arguments, position, language)?;
                programs.insert(format!("{cluster}/{position}/{language}"), program);
            }
        }
    }
    Ok(programs)
}

/// Returns the home directory of the JDK whose `javac` is on the PATH.
fn java_home() -> Result<PathBuf> {
    let javac = process::find("javac").context("no javac on the PATH")?;
    let javac = javac.canonicalize().with_context(|| format!("cannot follow {}", javac.display()))?;
    let home = javac.parent().and_then(Path::parent).filter(|home| home.join("bin/java").is_file());
    Ok(home.with_context(|| format!("no bin/java beside {}", javac.display()))?.to_owned())
}
