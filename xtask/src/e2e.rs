//! `cargo xtask e2e`: builds the tools that the scenarios need, and starts the runner in tests/e2e.

use std::collections::BTreeMap;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::conformance::clients::CLIENT_TEST_CLUSTERS;
use crate::dist;
use crate::prerequisites::{self, Prerequisite};
use crate::process::{self, cargo};
use crate::support::build::{self, Profile};
use crate::tools::clients::{Program, build_client};
use crate::tools::go::{self, BuildMode};
use crate::tools::{crds, gitops, kubernetes, mixtures, nodes, prometheus, rocketmq};

/// The prerequisites of the e2e runner.
pub const PREREQUISITES: &[Prerequisite] = &[
    Prerequisite::RustToolchain,
    Prerequisite::CCompiler,
    Prerequisite::Go,
    Prerequisite::Jdk,
    Prerequisite::Maven,
    Prerequisite::Python,
    Prerequisite::Node,
    Prerequisite::Npm,
    Prerequisite::OpenSsl,
    Prerequisite::Namespaces,
];

/// The prerequisites of the scenarios that run Pods on a real kubelet and containerd.
pub const REAL_NODE_PREREQUISITES: &[Prerequisite] = &[
    Prerequisite::RustToolchain,
    Prerequisite::CCompiler,
    Prerequisite::Go,
    Prerequisite::Jdk,
    Prerequisite::Maven,
    Prerequisite::Namespaces,
    Prerequisite::RealNodes,
];

/// The RocketMQ version that is downloaded for every run.
const DEFAULT_ROCKETMQ_VERSION: &str = rocketmq::E2E_SERVER_VERSIONS[0];

/// Runs `cargo xtask e2e`.
pub fn run(args: &[String]) -> Result<()> {
    let program = build_runner()?;
    if args.iter().any(|arg| arg == "--list" || arg == "--check") {
        return Err(Command::new(program).args(args).exec()).context("cannot start the e2e runner");
    }
    prerequisites::require(PREREQUISITES)?;
    let query = |flags: &[&str]| -> Result<String> {
        Ok(String::from_utf8(process::output(Command::new(&program).args(args).args(flags))?)?)
    };
    // Each batch is a list of scenarios that can use one testbed. A failed batch does not stop the later ones.
    let batches = query(&["--batches"])?;
    if batches.trim().is_empty() {
        eprintln!("    no scenario is selected");
    }
    let mut failed_count = 0;
    for batch in batches.split_whitespace() {
        let result = build_tools(&query(&["--batch", batch, "--tools"])?).and_then(|tools| {
            // The runner and its clusters must not outlive this process.
            let mut runner = Command::new("setpriv");
            runner.args(["--pdeathsig", "KILL"]).arg(&program).args(args).args(["--batch", batch]);
            let status = runner.env("RMQ_E2E_TOOLS", tools.to_string()).status().context("cannot run setpriv")?;
            ensure!(status.success(), "the e2e runner failed ({status})");
            Ok(())
        });
        if let Err(error) = result {
            eprintln!("xtask: {error:#}");
            failed_count += 1;
        }
    }
    ensure!(failed_count == 0, "{failed_count} of {} e2e batches failed; see above", batches.lines().count());
    Ok(())
}

/// Like [`run`], for other tasks.
pub fn run_scenarios(args: &[&str]) -> Result<()> {
    run(&args.iter().map(|arg| (*arg).to_owned()).collect::<Vec<_>>())
}

/// Runs the named benchmarks that need a cluster. `args` may also have flags of `cargo xtask e2e`.
pub fn run_benchmarks(args: &[impl AsRef<str>]) -> Result<()> {
    run_scenarios(&std::iter::once("--bench").chain(args.iter().map(AsRef::as_ref)).collect::<Vec<_>>())
}

/// Fails unless every push and core scenario has passed with the current agent and manifests.
pub fn require_current_proof() -> Result<()> {
    process::run(Command::new(build_runner()?).args(["--level", "core", "--check"]))
        .context("cannot release without a current record of the core scenarios")
}

/// Applies `files` to an empty API server, and runs the shell commands that are saved in `commands_dir`.
pub fn apply_manifests(files: &[PathBuf], commands_dir: &Path) -> Result<()> {
    // `manifests` and `commands` are the e2e scenarios to run.
    let mut args = vec!["manifests", "commands", "--commands"];
    args.push(commands_dir.to_str().context("a path is not valid UTF-8")?);
    for file in files {
        args.extend(["--manifests", file.to_str().context("a path is not valid UTF-8")?]);
    }
    run_scenarios(&args)
}

/// Downloads and builds the tools that every scenario needs.
pub fn fetch_tools() -> Result<()> {
    kubernetes::build()?;
    crds::download_all()?;
    rocketmq::E2E_SERVER_VERSIONS.iter().try_for_each(|version| rocketmq::compile_e2e_client(version).map(drop))
}

/// Builds the program that runs the scenarios.
fn build_runner() -> Result<PathBuf> {
    eprintln!("    cargo build --package e2e");
    process::run(cargo().args(["build", "--quiet", "--package", "e2e"]))?;
    Ok(build::target().join("debug/e2e"))
}

/// Builds the tools, and returns their paths as JSON for tests/e2e/src/tools.rs.
/// `optional_tools` lists the additional tools of the selected scenarios, one per line.
fn build_tools(optional_tools: &str) -> Result<serde_json::Value> {
    let rmq = build::native_binary("rmq", Profile::Dev)?;
    let is_needed = |tool: &str| optional_tools.lines().any(|line| line == tool);
    let uses_real_nodes = is_needed("real-nodes");
    if uses_real_nodes {
        prerequisites::require(REAL_NODE_PREREQUISITES)?;
    }
    let versions = optional_tools.lines().filter_map(|line| line.strip_prefix("rocketmq "));
    let mut server_jars = BTreeMap::new();
    let mut test_clients = BTreeMap::new();
    for version in versions.chain([DEFAULT_ROCKETMQ_VERSION]) {
        server_jars.insert(version, rocketmq::fetch_server_jars(version)?);
        test_clients.insert(version, rocketmq::compile_e2e_client(version)?);
    }

    let mut mixed_clients = BTreeMap::new();
    for client in optional_tools.lines().filter_map(|line| line.strip_prefix("mixture ")) {
        mixed_clients.insert(client, mixtures::build(client)?);
    }
    Ok(json!({
        "project": process::project_root(),
        "kubernetes": if uses_real_nodes { nodes::link_control_plane()? } else { kubernetes::build()? },
        "nodes": if uses_real_nodes { nodes::fetch_node_tools()? } else { Value::Null },
        "types": crds::download_all()?,
        "prometheus": if is_needed("prometheus") { Some(prometheus::find_bin_dir()?) } else { None },
        "buildah": if is_needed("buildah") { Some(nodes::fetch_buildah()?) } else { None },
        "traefik": if is_needed("traefik") { Some(nodes::fetch_traefik()?) } else { None },
        "helm": if is_needed("helm") { helm_paths()? } else { Value::Null },
        "argoCd": if is_needed("argo-cd") { Some(gitops::build_argo_cd()?) } else { None },
        "flux": if is_needed("flux") { Some(gitops::build_flux()?) } else { None },
        "javaHome": java_home()?,
        "java8Home": if is_needed("java-8") { Some(nodes::fetch_jdk_8()?) } else { None },
        "mixtures": mixed_clients,
        "rocketmq": server_jars,
        "driver": test_clients,
        "clients": if is_needed("clients") { build_client_programs(&rmq)? } else { BTreeMap::new() },
        // The tools can take minutes, and the record of proof describes the tree at the runner's start.
        "rmq": build::native_binary("rmq", Profile::Dev)?,
    }))
}

/// Builds Helm 3, Helm 4 and the post-renderer package, and returns their paths as JSON.
fn helm_paths() -> Result<Value> {
    let helm = |module| go::ensure_installed("helm", module, BuildMode::Unoptimised);
    let post_renderer = dist::build_and_unpack("rmq-post-renderer", Profile::Dev, "e2e")?;
    Ok(json!({"three": helm(go::HELM_3_PACKAGE)?, "four": helm(go::HELM_4_PACKAGE)?, "postRenderer": post_renderer}))
}

/// Builds the test clients, and returns them under keys of the form `CLUSTER/LOCATION/LANGUAGE`.
fn build_client_programs(rmq: &Path) -> Result<BTreeMap<String, Program>> {
    let mut programs = BTreeMap::new();
    for (cluster, arguments, languages) in CLIENT_TEST_CLUSTERS {
        for location in ["other-namespace", "outside"] {
            for language in languages {
                let program = build_client(rmq, arguments, location, language)?;
                programs.insert(format!("{cluster}/{location}/{language}"), program);
            }
        }
    }
    Ok(programs)
}

/// Returns the home directory of the JDK whose `javac` is on the PATH.
fn java_home() -> Result<PathBuf> {
    let javac = process::find_program("javac").context("no javac on the PATH")?;
    let javac = javac.canonicalize().with_context(|| format!("cannot follow {}", javac.display()))?;
    let home = javac.parent().and_then(Path::parent).filter(|home| home.join("bin/java").is_file());
    Ok(home.with_context(|| format!("no bin/java next to {}", javac.display()))?.to_owned())
}
