//! End-to-end tests: the manifests of `rmq` run on a real control plane with real RocketMQ processes.
//!
//! `cargo xtask e2e` builds the required tools and starts this program. See docs/contributing/e2e.md.
//!
//! Flow: [`sandbox`] isolates the run in Linux namespaces. [`testbed`] starts the [`control_plane`], the [`network`]
//! and the nodes, simulated ([`kubelet`]) or real ([`node`]). A [`scenario`] applies a [`release`], injects faults, and
//! checks the result through [`rocketmq`]. [`report`] prints the outcomes, and [`proof`] records them.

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
mod proof;
mod release;
mod report;
mod rocketmq;
mod runner;
mod sandbox;
mod scenario;
mod selection;
mod testbed;
mod tools;

use std::collections::BTreeSet;
use std::process::ExitCode;

use anyhow::{Result, ensure};
use common::process::project_root;
use node::NodeMode;
use options::{Options, Query};
use proof::{Record, Recorder};
use scenario::Entry;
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
        _ => answer_or_enter_sandbox(&args),
    };
    result.unwrap_or_else(|error| {
        eprintln!("e2e: {error:#}");
        ExitCode::FAILURE
    })
}

/// Answers a query, or else starts the run in the sandbox.
fn answer_or_enter_sandbox(args: &[String]) -> Result<ExitCode> {
    let options = Options::parse(args)?;
    let record = Record::read(&project_root())?;
    let selected = selection::select(&options, &record)?;
    match options.query {
        None => {
            // Build the Go producers now: inside the sandbox, there is no network from which to download Go modules.
            if selected.iter().any(|entry| entry.needs(Tool::GoProducers)) {
                client_program::build_go(&tools::Tools::from_environment()?)?;
            }
            return sandbox::enter(args);
        }
        Some(Query::List) => print_list(&selected, &record),
        Some(Query::Check) => record.ensure_current(selected.iter().map(Entry::name))?,
        Some(Query::Batches) => {
            let batches = selection::batches(selected);
            let needs_one_testbed = options.keep || options.json.is_some();
            let listed = batches.join("\n");
            ensure!(batches.len() < 2 || !needs_one_testbed, "with --keep or --json, run these separately:\n{listed}");
            println!("{listed}");
        }
        Some(Query::Tools) => {
            let real_nodes = (options.nodes == Some(NodeMode::Real)).then_some(&Tool::RealNodes);
            let tools = selected.iter().flat_map(|entry| entry.scenario.tools).chain(real_nodes).map(Tool::to_string);
            let version = options.inputs.rocketmq.map(|version| format!("rocketmq {version}"));
            for tool in tools.chain(version).collect::<BTreeSet<_>>() {
                println!("{tool}");
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn print_list(selected: &[Entry], record: &Record) {
    for (claim, entry) in scenario::entries(scenario::CLAIMS).chain(scenario::entries(scenario::BENCHMARKS)) {
        let name = entry.name();
        if selected.iter().any(|it| it.name() == name) {
            let [level, status] = [format!("{:?}", entry.level), format!("{:?}", record.status(name))];
            let columns = format!("{claim:13} {name:23} {level:5} {status:8}").to_lowercase();
            println!("{columns} {}", entry.scenario.description);
        }
    }
}

/// Starts the testbed, runs the scenarios and prints the report. This process must already be in the sandbox.
fn run_in_sandbox(args: &[String]) -> Result<ExitCode> {
    let tools = tools::Tools::from_environment()?;
    let scratch = sandbox::ScratchDir::new()?;
    let options = Options::parse(args)?;
    let selected = selection::select(&options, &Record::read(&tools.project)?)?;
    let recorder = options.ensure_recordable(|name| std::env::var_os(name).is_some()).and_then(|()| {
        let is_moved = |entry: &Entry| tools.node_mode() == NodeMode::Real && !entry.needs(Tool::RealNodes);
        ensure!(!selected.iter().any(is_moved), "--real replaces a scenario's simulated nodes");
        Recorder::new(&tools.project)
    });
    let recorder =
        recorder.inspect_err(|error| progress::log_progress(&format!("this run is not recorded: {error:#}")));
    let failure_logs = tools.project.join("target/e2e");
    let logs = options.logs.clone().unwrap_or_else(|| scratch.path("logs"));
    progress::log_progress("starting the control plane, three nodes and DNS");
    let mut harness = Harness::new(Testbed::start(&tools, &scratch, logs)?, options.inputs, failure_logs);
    let report = runner::run_all(&selected, &mut harness, recorder.as_ref().ok());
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
