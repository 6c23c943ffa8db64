//! Kills or stops one master after another, and checks that no acknowledged message is lost.

use std::collections::BTreeSet;

use anyhow::Result;

use crate::report::measured::Measurements;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{Scenario, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "leader-killed",
    description: "masters are killed or stopped until a restarted broker is master again and is killed too: no \
            acknowledged message is lost",
    tools: &[],
    run,
};

/// Stops the first master gracefully, and kills the second and keeps it down until a failover. Then kills each later
/// master, up to and including one that has already restarted.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_with_idle_consumer(release)?;

    let (_, first) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("SIGTERM {}", first.name))?;
    faults::stop_and_await_replacement(release, &first, measured)?;
    traffic.await_acknowledgements()?;
    faults::await_full_group(release)?;

    let (master_address, second) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {}", second.name))?;
    second.keep_down()?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    traffic.await_acknowledgements()?;
    status::expect_problem(release, "RMQ803", "Degraded: producers can send, but one more broker failure", measured)?;
    second.allow_restart();
    faults::await_full_group(release)?;

    let mut restarted = BTreeSet::from([first.name.clone(), second.name.clone()]);
    loop {
        traffic.await_acknowledgements()?;
        let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
        traffic.record_fault(&format!("kill -9 {} with restart", pod.name))?;
        faults::kill_and_await_restart(release, &pod)?;
        traffic.await_acknowledgements()?;
        faults::await_full_group(release)?;
        if !restarted.insert(pod.name.clone()) {
            break;
        }
    }
    status::expect_healthy(release, measured)?;
    traffic.verify(measured)
}
