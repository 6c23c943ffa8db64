//! The master is briefly frozen or partitioned from its replicas, so they wrongly consider it failed.

use std::time::Duration;

use anyhow::Result;

use super::controllers::group_state;
use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "master-doubted",
    description: "controller mode on 5.5.0: the master is frozen, then partitioned from its replicas, three times each; no \
            message is lost",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run,
};

/// How often each fault is injected.
const ROUNDS: usize = 3;
/// How long the master is frozen: enough for the replicas to consider it failed, but not for the controllers.
const FREEZE_TIME: Duration = Duration::from_secs(6);
/// How long the master is partitioned from its replicas.
const PARTITION_TIME: Duration = Duration::from_secs(12);

/// Enough producers to always have a message in flight. With only one, detecting a loss would depend on luck.
const PRODUCER_COUNT: usize = 4;

/// Freezes the master `ROUNDS` times, then partitions it from its replicas `ROUNDS` times. No message may be lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("doubted", &[], measured)?;
    let mut traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let load_topics = traffic.start_load(BROKER_GROUP, PRODUCER_COUNT)?;
    for _ in 0..ROUNDS {
        traffic.await_acknowledgements()?;
        let (_, pod) = faults::await_master(&release, BROKER_GROUP)?;
        traffic.record_fault(&format!("{} is frozen", pod.name))?;
        pod.set_frozen(true);
        std::thread::sleep(FREEZE_TIME);
        pod.set_frozen(false);
        await_recovery(&release, measured, "frozen")?;
    }
    for _ in 0..ROUNDS {
        traffic.await_acknowledgements()?;
        let (_, pod) = faults::await_master(&release, BROKER_GROUP)?;
        traffic.record_fault(&format!("{} reaches no replica", pod.name))?;
        let replicas = release.pods("broker").into_iter().filter(|broker| broker.name != pod.name);
        let replica_hosts = replicas.map(|broker| broker.host()).collect::<Result<Vec<_>>>()?;
        let master_host = pod.host()?;
        master_host.partition_from(&replica_hosts)?;
        std::thread::sleep(PARTITION_TIME);
        master_host.heal_partition(&replica_hosts)?;
        await_recovery(&release, measured, "without replicas")?;
    }
    traffic.await_acknowledgements()?;
    let sent = traffic.stop_and_verify_load(&load_topics)?;
    measured.notes.push(format!("{sent} messages beside the counted ones"));
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

/// Waits until the group is healthy again, and records its master epoch under `fault_name`.
fn await_recovery(release: &Release, measured: &mut Measurements, fault_name: &str) -> Result<()> {
    std::thread::sleep(Duration::from_secs(3));
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    let epoch = group_state(release, BROKER_GROUP)?.master_epoch;
    measured.notes.push(format!("{fault_name}: {epoch} masters until now"));
    Ok(())
}
