//! A replica gets a new volume after the messages of some queues have expired, in each mode.

pub mod repaired;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::kubelet::pods::PodHandle;
use crate::release::Release;
use crate::report::assertion::combine_checks;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::aging::{self, IdleTopics, ensure_equal_offsets, store_of};
use crate::scenario::applications::{DELIVERY_TIMEOUT, check_topics, start_java_only};
use crate::scenario::durability::controllers::elect;
use crate::scenario::durability::store_emptied::empty_directory;
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note, mode_settings};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "idle-queues",
    description: "a replica gets a new volume after idle, retry, dead-letter and system queues have expired, restarts, \
            and is elected: all brokers have the same offsets, and no message is skipped",
    tools: &[ROCKETMQ_5],
    run,
};

pub const REPLICATED: Scenario = Scenario {
    name: "idle-queues-replicated",
    description: "`idle-queues` in `replicated` mode, where the refilled replica serves reads while the others are down",
    run: run_replicated,
    ..SCENARIO
};

pub const DLEDGER: Scenario = Scenario {
    name: "idle-queues-dledger",
    description: "`idle-queues` in `dledger` mode: `rmq status` reports the offsets, one message repairs them, and the \
            refilled broker is needed for a failover",
    tools: &[],
    run: run_dledger,
};

/// The finding for brokers whose queue offsets differ.
const OFFSETS_DIFFER: &str = "RMQ818";

const QUIET: &str = "quiet";

/// These kinds of message use the system's queues.
const KINDS: &[&str] = &["delayed", "timer", "transactional", "retried", "dead-lettered"];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install(harness, "controller", measured)?;
    let mut idle = IdleTopics::create(&release, &ClientKind::InCluster, &[QUIET])?;
    send_every_kind(&release)?;
    idle.expire()?;
    let (master, replica) = refill_replica(&release)?;
    faults::kill_and_await_restart(&release, &replica)?;
    await_in_sync(&release)?;
    let is_seeded = ensure_equal_offsets(&release, BROKER_GROUP);

    elect(&release, &replica)?;
    idle.send(QUIET, 10)?;
    idle.consume()?;
    let has_every_kind = send_every_kind(&release);
    for (count, successor) in [(10, &master), (5, &replica)] {
        idle.send(QUIET, count)?;
        elect(&release, successor)?;
        idle.consume()?;
    }
    log_note(measured, format!("{} of 25 messages on the idle topic were never delivered", idle.consume()?));
    combine_checks([is_seeded, idle.ensure_delivered(), has_every_kind, ensure_equal_offsets(&release, BROKER_GROUP)])?;
    status::expect_absent(&release, OFFSETS_DIFFER, measured)?;
    drop(idle);
    harness.delete_release(&release)
}

fn run_replicated(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install(harness, "replicated", measured)?;
    let mut idle = IdleTopics::create(&release, &ClientKind::InCluster, &[QUIET])?;
    idle.expire()?;
    let (_, replica) = refill_replica(&release)?;
    ensure_equal_offsets(&release, BROKER_GROUP)?;

    idle.send(QUIET, 10)?;
    // A replica with a fixed role copies the consumer groups only every 63 s, and their offsets after that.
    let offset = [MetadataEntry::consumer_offset(QUIET, "quiet-readers")];
    release
        .with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &offset, Duration::from_mins(3)))?;
    for pod in release.pods("broker").iter().filter(|pod| pod.uid != replica.uid) {
        pod.keep_down()?;
    }
    idle.ensure_delivered()?;
    drop(idle);
    harness.delete_release(&release)
}

fn run_dledger(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install(harness, "dledger", measured)?;
    let mut idle = IdleTopics::create(&release, &ClientKind::InCluster, &[QUIET, "other"])?;
    idle.expire()?;
    empty_replica(&release)?;
    // A leader notices an emptied follower only when it appends the next message.
    idle.send("other", 1)?;
    await_in_sync(&release)?;
    status::expect_problem(&release, OFFSETS_DIFFER, "", measured)?;
    idle.send(QUIET, 1)?;
    ensure_equal_offsets(&release, BROKER_GROUP)?;

    let mut traffic = Traffic::start_in_cluster(&release)?;
    traffic.record_fault("kill -9 the master, with the refilled broker left")?;
    let master = faults::kill_master(&release, BROKER_GROUP)?;
    traffic.await_acknowledgements()?;
    idle.send(QUIET, 10)?;
    idle.ensure_delivered()?;
    master.allow_restart();
    faults::await_full_group(&release)?;
    traffic.verify(measured)?;
    drop(idle);
    harness.delete_release(&release)
}

fn install(harness: &mut Harness, mode: &str, measured: &mut Measurements) -> Result<Release> {
    let (aging, mode) = (aging::arguments(), mode_settings(mode));
    let arguments: Vec<&str> = aging.iter().map(String::as_str).chain(["--set", &mode]).collect();
    let release = harness.install_dedicated_cluster("idle", &arguments, measured)?;
    faults::await_full_group(&release)?;
    Ok(release)
}

/// Sends and consumes some messages of each of [`KINDS`].
fn send_every_kind(release: &Release) -> Result<()> {
    let clients = start_java_only(release, KINDS)?;
    clients.driver().read_dead_letters("dead-lettered")?;
    std::thread::sleep(Duration::from_secs(5));
    check_topics(&clients.driver().stop_mixed_workload(DELIVERY_TIMEOUT)?, 1)
}

/// Empties a replica's store, and waits until it has caught up. Returns the master and that replica.
fn refill_replica(release: &Release) -> Result<(Arc<PodHandle>, Arc<PodHandle>)> {
    let pods = empty_replica(release)?;
    await_in_sync(release)?;
    Ok(pods)
}

fn empty_replica(release: &Release) -> Result<(Arc<PodHandle>, Arc<PodHandle>)> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let replica = release.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("a group of one")?;
    replica.keep_down()?;
    empty_directory(&store_of(&replica)?)?;
    replica.allow_restart();
    Ok((master, replica))
}

fn await_in_sync(release: &Release) -> Result<()> {
    faults::await_catch_up(release, BROKER_GROUP)?;
    faults::await_full_group(release)
}
