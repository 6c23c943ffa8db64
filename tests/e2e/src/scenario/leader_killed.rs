//! Kills the master and then the next master, and checks that no acknowledged message is lost.

use anyhow::Result;

use super::faults;
use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario, status};
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "leader-killed",
    description: "kill -9 of the master (kept down), then its successor (restarted): no acknowledged message is lost",
    tier: RunTier::All,
    tools: &[],
    run,
};

/// The same scenario in controller mode. It is not in the default run, because `cargo xtask test` covers it.
pub const WITH_CONTROLLERS: Scenario = SCENARIO
    .with_controllers(
        "master-killed",
        "controller mode on 5.5.0: kill -9 of the master (kept down), then of its successor (restarted)",
    )
    .only_in_full_runs();

/// Kills the master and keeps it down until a failover, then kills the next master and lets it restart. Checks
/// `rmq status` after each, and that no acknowledged message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.await_acknowledgements()?;
    traffic.commit_idle_consumer_offset(BROKER_GROUP)?;
    let (master_address, pod) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {}", pod.name))?;
    pod.keep_down()?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    traffic.await_acknowledgements()?;
    status::expect_problem(release, "RMQ803", "Degraded: producers can send, but one more broker failure", measured)?;
    pod.allow_restart();
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {} with restart", pod.name))?;
    faults::kill_and_await_restart(release, &pod)?;
    traffic.await_acknowledgements()?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    status::expect_healthy(release, measured)?;
    traffic.verify(measured)
}
