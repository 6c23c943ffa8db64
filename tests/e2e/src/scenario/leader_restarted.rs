//! Masters are stopped or killed until a restarted broker becomes master again and is killed too.

use std::collections::BTreeSet;

use anyhow::{Result, bail};

use super::faults;
use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario};
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "leader-restarted",
    description: "masters are stopped or killed and restart, until a restarted broker is master again and is killed too",
    tier: RunTier::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "master-restarted",
    "controller mode on 5.5.0: masters are stopped or killed until a restarted broker is master again and is \
         killed too",
);

/// The maximum number of master failures. With three brokers, four rounds ensure that one broker is master twice.
const ROUNDS: usize = 4;

/// Stops the first master gracefully and kills each later master, until one broker has been master twice.
/// Then checks that no acknowledged message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.await_acknowledgements()?;
    traffic.commit_idle_consumer_offset(BROKER_GROUP)?;
    let mut restarted = BTreeSet::new();
    for round in 0..ROUNDS {
        traffic.await_acknowledgements()?;
        let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
        let was_restarted_before = !restarted.insert(pod.name.clone());
        if round == 0 {
            traffic.record_fault(&format!("SIGTERM {}", pod.name))?;
            faults::stop_and_await_replacement(release, &pod, measured)?;
        } else {
            let suffix = if was_restarted_before { ", which had come back" } else { "" };
            traffic.record_fault(&format!("kill -9 {}{suffix}", pod.name))?;
            faults::kill_and_await_restart(release, &pod)?;
        }
        traffic.await_acknowledgements()?;
        faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
        if was_restarted_before {
            return traffic.verify(measured);
        }
    }
    bail!("no broker led twice within {ROUNDS} failures of a group of three")
}
