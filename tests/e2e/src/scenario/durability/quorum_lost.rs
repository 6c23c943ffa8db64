//! Two of three brokers are down: the group rejects writes, and loses no message.

use std::time::Duration;

use anyhow::Result;

use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{Scenario, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "quorum-lost",
    description: "two of three brokers are down: no message is acknowledged or lost, and sending resumes when they return",
    tools: &[],
    run,
};

/// How long the master may still acknowledge messages that were already replicated.
const IN_FLIGHT_TIME: Duration = Duration::from_secs(5);

/// How long the test checks that the master acknowledges nothing without a quorum.
const QUORUM_OUTAGE_TIME: Duration = Duration::from_secs(15);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let replicas: Vec<_> = release.pods("broker").into_iter().filter(|pod| pod.uid != master.uid).collect();
    traffic.record_fault("both followers are killed")?;
    for pod in &replicas {
        pod.keep_down()?;
    }
    std::thread::sleep(IN_FLIGHT_TIME);
    let acknowledged = traffic.acknowledged_during(QUORUM_OUTAGE_TIME)?;
    Assertion::Quorum
        .check(acknowledged == 0, || format!("{acknowledged} messages were acknowledged by one member of three"))?;
    // `rmq status` must report RMQ801: the broker group has no master.
    status::expect_problem(release, "RMQ801", "Unavailable", measured)?;
    for pod in &replicas {
        pod.allow_restart();
    }
    traffic.await_acknowledgements()?;
    faults::await_full_group(release)?;
    traffic.verify(measured)
}
