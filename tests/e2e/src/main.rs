//! End-to-end tests: the manifests of `rmq` run on a real control plane with real RocketMQ processes.
//!
//! `cargo xtask e2e` builds the required tools and starts this program. See docs/contributing/e2e.md.
//!
//! Flow: [`sandbox`] isolates the run in Linux namespaces. [`testbed`] starts the [`control_plane`], the [`network`]
//! and the nodes, simulated ([`kubelet`]) or real ([`node`]). A [`scenario`] applies a [`release`], injects faults, and
//! checks the result through [`rocketmq`]. [`report`] prints the outcomes.

mod client_program;
mod control_plane;
mod credentials;
mod deadline;
mod helm;
mod kubelet;
mod manifest;
mod network;
mod node;
mod options;
mod parallel;
mod process;
mod progress;
mod prometheus;
mod release;
mod report;
mod rocketmq;
mod sandbox;
mod scenario;
mod testbed;
mod tools;

use std::collections::BTreeSet;
use std::process::ExitCode;

use anyhow::Result;
use node::NodeMode;
use options::{ListMode, Options};
use scenario::harness::Harness;
use testbed::Testbed;
use tools::Tool;

/// Runs the tests. This program also re-executes itself with internal subcommands: as the sandbox of the run, as a
/// container runtime, and as PID 1 of a real node.
fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let result = match args.split_first() {
        Some((first, rest)) if first == sandbox::SANDBOX_SUBCOMMAND => run_in_sandbox(rest),
        Some((first, [file, extra_args @ ..])) if first == kubelet::runtime::CONTAINER_SUBCOMMAND => {
            kubelet::runtime::exec_container(file.as_ref(), extra_args).map(|()| ExitCode::SUCCESS)
        }
        Some((first, [file])) if first == node::init::SUBCOMMAND => {
            node::init::run(file.as_ref()).map(|()| ExitCode::SUCCESS)
        }
        _ => list_or_enter_sandbox(&args),
    };
    result.unwrap_or_else(|error| {
        eprintln!("e2e: {error:#}");
        ExitCode::FAILURE
    })
}

fn select_scenarios(options: &Options) -> Result<Vec<&'static scenario::Scenario>> {
    let scenarios = scenario::select(&options.scenarios, options.all, options.nodes)?;
    Ok(match options.shard {
        Some(shard) => shard.select(scenarios),
        None => scenarios,
    })
}

/// Handles `--list` and `--tools`; otherwise starts the run in the sandbox.
fn list_or_enter_sandbox(args: &[String]) -> Result<ExitCode> {
    let options = Options::parse(args)?;
    let scenarios = select_scenarios(&options)?;
    match options.list {
        None => {
            // Build the Go producers now: inside the sandbox, there is no network from which to download Go modules.
            if scenarios.iter().any(|scenario| scenario.tools.contains(&Tool::GoProducers)) {
                client_program::build_go(&tools::Tools::from_environment()?)?;
            }
            return sandbox::enter(args);
        }
        Some(ListMode::Scenarios) => {
            let listed =
                if options.scenarios.is_empty() && options.shard.is_none() { scenario::ALL } else { &scenarios };
            for scenario in listed {
                println!("{:20} {:?}\t{}", scenario.name, scenario.tier, scenario.description);
            }
        }
        Some(ListMode::Tools) => {
            let real_nodes_tool = (options.nodes == NodeMode::Real).then_some(&Tool::RealNodes);
            let needed: BTreeSet<String> = scenarios
                .iter()
                .flat_map(|scenario| scenario.tools)
                .chain(real_nodes_tool)
                .map(Tool::to_string)
                .collect();
            for tool in needed {
                println!("{tool}");
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Starts the testbed, runs the scenarios and prints the report. This process must already be in the sandbox.
fn run_in_sandbox(args: &[String]) -> Result<ExitCode> {
    let tools = tools::Tools::from_environment()?;
    let scratch = sandbox::ScratchDir::new()?;
    let options = Options::parse(args)?;
    let scenarios = select_scenarios(&options)?;
    let failure_logs = tools.project.join("target/e2e");
    let logs = options.logs.clone().unwrap_or_else(|| scratch.path("logs"));
    progress::log_progress("starting the control plane, three nodes and DNS");
    let mut harness = Harness::new(Testbed::start(&tools, &scratch, logs)?, options.inputs, failure_logs);
    let report = scenario::run_all(&scenarios, &mut harness);
    println!("\n{report}");
    if let Some(file) = &options.json {
        report.write(file)?;
    }
    if options.keep {
        keep_cluster_running(&harness);
    }
    Ok(if report.all_passed() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Keeps the cluster running for inspection until the process is killed.
fn keep_cluster_running(harness: &Harness) {
    let kubectl = harness.testbed.tools.kubernetes.join("kubectl");
    progress::log_progress("kept; Ctrl-C ends it. From another shell, as root:");
    eprintln!("  in=$(pgrep -f 'e2e {}' | tail -1)", sandbox::SANDBOX_SUBCOMMAND);
    eprintln!(
        "  nsenter -t $in --mount --net --pid {} --kubeconfig {} get pods -A",
        kubectl.display(),
        harness.testbed.control_plane.kubeconfig.display()
    );
    loop {
        std::thread::park();
    }
}
