//! Two broker groups: one stays writable while the other loses its quorum.

use std::time::{Duration, Instant};

use anyhow::Result;

use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "two-groups",
    description: "topics on two broker groups: one group loses its quorum, and the other stays writable",
    tools: &[ROCKETMQ_5],
    run,
};

pub const BROKER_GROUPS: [&str; 2] = ["rocketmq-broker", "rocketmq-broker-g1"];

/// Kills the second group's replicas and then its master, and checks that the first group keeps accepting messages.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = Release::install(&harness.testbed, "two-groups", &["-f", "examples/two-groups.yaml"])?;
    await_groups(&release, &BROKER_GROUPS, BROKERS_PER_GROUP, measured)?;
    let [healthy_group, failing_group] = BROKER_GROUPS;
    let healthy_traffic = Traffic::start(&release, healthy_group, &ClientKind::InCluster)?;
    let mut failing_traffic = Traffic::start(&release, failing_group, &ClientKind::InCluster)?;
    healthy_traffic.await_acknowledgements()?;
    failing_traffic.await_acknowledgements()?;
    let (_, master) = faults::await_master(&release, failing_group)?;
    let brokers = release.pods("broker-g1");
    let replicas: Vec<_> = brokers.into_iter().filter(|pod| pod.uid != master.uid).collect();
    let outage_start = Instant::now();
    for pod in &replicas {
        pod.keep_down()?;
    }
    healthy_traffic.await_acknowledgements()?;
    let acknowledged = failing_traffic.acknowledged_during(Duration::from_secs(10))?;
    Assertion::Quorum
        .check(acknowledged == 0, || format!("{acknowledged} messages were acknowledged by one of three"))?;
    healthy_traffic.await_acknowledgements()?;
    // Without its last broker, the name servers no longer list the group.
    master.keep_down()?;
    status::expect_problem(&release, "RMQ801", "Degraded: producers cannot send to `rocketmq-broker-g1`", measured)?;
    // The limit applies to the recovery, not to the time for which the test keeps the group down.
    failing_traffic.max_send_gap += outage_start.elapsed();
    for pod in replicas.iter().chain([&master]) {
        pod.allow_restart();
    }
    faults::await_healthy(&release, failing_group, BROKERS_PER_GROUP)?;
    failing_traffic.await_acknowledgements()?;
    failing_traffic.verify(measured)?;
    healthy_traffic.verify(measured)?;
    // Under load, six brokers on two cores miss the deadlines of the health check.
    status::expect_healthy(&release, measured)?;
    harness.delete_release(&release)
}
