//! Tests external access through load balancers, whose addresses are unknown before provisioning.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};

use super::clients::{Location, SampleClientRun, TOPIC_TIMEOUT};
use crate::parallel;
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::create_topic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "load-balancers",
    description: "external clients connect through load balancers whose addresses the printed next step reads, before and \
            after a failover",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run,
};

/// Values that remove the example's reserved addresses.
const NO_ADDRESSES_VALUES: &str = "external: {loadBalancer: {addresses: null}}\n";

/// How long to wait until every load balancer has an address.
const ADDRESS_TIMEOUT: Duration = Duration::from_secs(30);

/// Installs a cluster without load balancer addresses, reads the assigned addresses with the command that `rmq`
/// prints, and applies them. Clients must then work before and after a failover.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let dir = harness.testbed.scratch.dir("load-balancers")?;
    let no_addresses_file = dir.join("none.yaml").display().to_string();
    let assigned_file = dir.join("addresses.yaml").display().to_string();
    std::fs::write(&no_addresses_file, NO_ADDRESSES_VALUES)?;
    let install_args = ["-f", "examples/load-balancers.yaml", "-f", &no_addresses_file];
    let initial = Assertion::ApiServer.label_error(Release::install(&harness.testbed, "mq", &install_args))?;
    Assertion::Commands.label_error(run_printed_address_command(&initial, &dir))?;
    let release = Assertion::ApiServer.label_error(initial.upgrade(&["-f", &assigned_file]))?;
    await_cluster_ready(&release, measured)?;
    run_clients(&release, "first")?;
    let master = faults::kill_master(&release, BROKER_GROUP)?;
    run_clients(&release, "second")?;
    master.allow_restart();
    harness.delete_release(&release)
}

/// Runs the follow-up command that `rmq render` prints. The command writes the load balancers' addresses to a values
/// file.
fn run_printed_address_command(release: &Release, dir: &Path) -> Result<()> {
    let tools = &release.testbed.tools;
    let render =
        format!("{} render -n {} {}", tools.rmq.display(), release.namespace, release.render_arguments().join(" "));
    // `rmq` prints follow-up commands only to a terminal, so run it under `script`, which provides one.
    let mut terminal = Command::new("script");
    terminal.args(["-qec", &format!("{render} > /dev/null"), "/dev/null"]).current_dir(&tools.project);
    let printed = String::from_utf8_lossy(&capture_stdout(&mut terminal)?).replace('\r', "");
    let step = printed.lines().find(|line| line.ends_with("> addresses.yaml"));
    let step = step.with_context(|| format!("no next step reads the addresses:\n{printed}"))?;
    wait_for("an address for each load balancer", ADDRESS_TIMEOUT, || {
        let mut shell = Command::new("bash");
        shell.args(["-c", step]).current_dir(dir).env("KUBECONFIG", &release.testbed.control_plane.kubeconfig);
        let path = std::env::var("PATH").unwrap_or_default();
        capture_stdout(shell.env("PATH", format!("{}:{path}", tools.kubernetes.display())))?;
        let addresses = std::fs::read_to_string(dir.join("addresses.yaml"))?;
        // The example has five load balancers, and the testbed assigns their addresses from 192.168.1.x.
        Ok((addresses.matches("192.168.1.").count() == 5).then_some(()))
    })
}

/// Runs the Java sample clients on the external network and in another namespace. Every run must succeed.
fn run_clients(release: &Release, run_name: &'static str) -> Result<()> {
    let topic = create_topic(release, BROKER_GROUP, TOPIC_TIMEOUT)?;
    let samples = SampleClientRun {
        release,
        example: "load-balancers",
        hosts: String::new(),
        run_name,
        credentials: None,
        authority: None,
    };
    let runs = [("java", Location::External), ("java", Location::OtherNamespace), ("java-grpc", Location::External)];
    let results = parallel::try_map(runs, |(language, location)| samples.expect_success(language, location, &topic));
    Assertion::ExternalSends.label_error(results.map(drop))
}
