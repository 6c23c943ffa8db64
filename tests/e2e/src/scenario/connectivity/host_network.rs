//! Tests that clients can reach brokers that use `hostNetwork`.

use anyhow::Result;

use super::clients::{Location, SampleClientRun, TOPIC_TIMEOUT};
use crate::parallel;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::create_topic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "host-network",
    description: "two broker groups use the host network of three nodes; in-cluster and external clients work before and \
            after a failover",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run,
};

/// Checks that clients reach two broker groups on the host network, before and after a failover.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let values = ["-f", "examples/host-network.yaml", "--set", "broker.groups=2"];
    let release = Assertion::ApiServer.label_error(Release::install(&harness.testbed, "mq", &values))?;
    await_groups(&release, &[BROKER_GROUP, "rocketmq-broker-g1"], BROKERS_PER_GROUP, measured)?;
    run_clients(&release, "first")?;
    let master = faults::kill_master(&release, BROKER_GROUP)?;
    run_clients(&release, "second")?;
    master.allow_restart();
    harness.delete_release(&release)
}

/// Runs the Java sample client on the external network and in another namespace. Both runs must succeed.
fn run_clients(release: &Release, run_name: &'static str) -> Result<()> {
    let topic = create_topic(release, BROKER_GROUP, TOPIC_TIMEOUT)?;
    let samples = SampleClientRun {
        release,
        example: "host-network",
        hosts: String::new(),
        run_name,
        credentials: None,
        authority: None,
    };
    let runs = [("java", Location::External), ("java", Location::OtherNamespace)];
    let results = parallel::try_map(runs, |(language, location)| samples.expect_success(language, location, &topic));
    Assertion::ExternalSends.label_error(results.map(drop))
}
