//! Tests delayed, transactional and retried messages across failovers.

use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{self, MetadataEntry};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "message-kinds",
    description: "controller mode on 5.5.0: 20 failovers and switchovers lose no retried, delayed or transactional message",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run,
};

const MESSAGE_KINDS: [&str; 5] = ["normal", "delayed", "timer", "transactional", "retried"];

/// How long clients run before each failover. By then, messages of every kind are pending.
const STEADY_LOAD_TIME: Duration = Duration::from_secs(5);

/// How long to wait for all messages to be delivered. A broker checks open transactions only every 30 s.
pub(super) const DELIVERY_TIMEOUT: Duration = Duration::from_secs(90);

/// Each round has a crash and a switchover.
const ROUNDS: usize = 10;

/// Sends every kind of message while the master is killed and its successor is deleted, and verifies the delivery.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("message-kinds", &[], measured)?;
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    let clients = start_mixed_traffic(&release, &MESSAGE_KINDS)?;
    for round in 0..ROUNDS {
        thread::sleep(STEADY_LOAD_TIME);
        if round % 2 == 0 {
            kill_master_that_cannot_replicate(&release)?;
        } else {
            faults::kill_master(&release, BROKER_GROUP)?.allow_restart();
        }
        faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
        thread::sleep(STEADY_LOAD_TIME);
        let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
        log_progress(&format!("{} is deleted", master.name));
        release.testbed.client().delete(&master.object_reference(), &serde_json::json!({}))?;
        faults::await_replacement(&release, &master)?;
        faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    }
    stop_and_verify_delivery(&clients, DELIVERY_TIMEOUT, measured)?;
    harness.delete_release(&release)
}

/// Cuts the master off from its replicas shortly before it crashes, so that its last writes are not replicated.
fn kill_master_that_cannot_replicate(release: &Release) -> Result<()> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let replicas = release.pods("broker").into_iter().filter(|broker| broker.name != master.name);
    let replica_hosts = replicas.map(|broker| broker.host()).collect::<Result<Vec<_>>>()?;
    let host = master.host()?;
    host.partition_from(&replica_hosts)?;
    thread::sleep(Duration::from_millis(500));
    let killed = faults::kill_master(release, BROKER_GROUP)?;
    host.heal_partition(&replica_hosts)?;
    killed.allow_restart();
    Ok(())
}

/// Creates a topic for each message kind, such as delayed or transactional, and starts its producer and consumer.
pub(super) fn start_mixed_traffic<'a>(release: &'a Release, kinds: &[&str]) -> Result<Traffic<'a>> {
    let queue_count = 4;
    let new_topics: Vec<MetadataEntry> = kinds.iter().map(|kind| MetadataEntry::topic(kind, queue_count)).collect();
    let created = release.with_admin_client(|cluster| {
        topics::create_and_await_sync(cluster, BROKER_GROUP, &new_topics, Duration::from_mins(1))
    });
    Assertion::TopicSynced.label_error(created)?;
    let clients = Traffic::connect_to_topic(release, kinds[0], &ClientKind::InCluster)?;
    clients.driver().start_mixed_workload(kinds)?;
    Ok(clients)
}

/// Stops the producers, and fails unless every acknowledged message is consumed in time.
pub(super) fn stop_and_verify_delivery(
    clients: &Traffic,
    timeout: Duration,
    measured: &mut Measurements,
) -> Result<()> {
    let kinds = clients.driver().stop_mixed_workload(timeout)?.kinds;
    measured.notes.extend(kinds.iter().map(|(kind, stats)| format!("{kind}: {stats}")));
    for (kind, stats) in &kinds {
        ensure!(stats.acknowledged >= 100, "too few messages were sent; {kind}: {stats}");
        Assertion::NothingLost.check(stats.lost == 0, || format!("{kind}: {stats}"))?;
    }
    Ok(())
}
