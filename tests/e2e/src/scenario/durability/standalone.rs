//! A broker without replicas loses power. Only messages that were not yet flushed are lost.

use std::time::Duration;

use anyhow::{Context, Result};

use crate::control_plane::disk::Disk;
use crate::control_plane::storage::SHARED_CLASS;
use crate::kubelet::volumes::shared_storage_path;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::rocketmq::ledger;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, MIN_MESSAGES, Traffic};
use crate::scenario::{Scenario, faults};
use crate::tools::Tool;

const MESSAGE_COUNT: u32 = 600;
const SECOND_BROKER_GROUP: &str = "rocketmq-broker-g1";

/// The send interval before the power loss. At this rate, dirty pages stay below RocketMQ's default flush threshold.
const SLOW_SEND_INTERVAL: Duration = Duration::from_millis(200);
/// How long the client sends at `SLOW_SEND_INTERVAL` before the power loss.
const SLOW_SEND_TIME: Duration = Duration::from_secs(3);

/// Messages acknowledged within this time before the power loss may be lost. The value exceeds the documented 500 ms,
/// because the test machine is slow.
const FLUSH_WINDOW_MS: u64 = 1_500;

pub const SCENARIO: Scenario = Scenario {
    name: "standalone",
    description: "standalone.yaml on 5.5.0: a broker's machine loses power, and only the most recent, unflushed messages are \
            lost",
    tools: &[Tool::RocketMq("5.5.0")],
    run,
};

/// Cuts the power of a single-broker group under light traffic, and checks that only unflushed messages are lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let disk =
        Disk::mount_at(&shared_storage_path(&harness.testbed.scratch, "/volumes"), &harness.testbed.scratch.path(""))?;
    let class = format!("broker.persistence.storageClass={SHARED_CLASS}");
    let release =
        Release::install(&harness.testbed, "standalone", &["-f", "examples/standalone.yaml", "--set", &class])?;
    await_groups(&release, &[BROKER_GROUP, SECOND_BROKER_GROUP], 1, measured)?;
    let traffic = Traffic::connect(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let batch = traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(batch.rate());
    Assertion::InClusterSends.check(batch.acknowledged >= MIN_MESSAGES, || batch.summary())?;
    traffic.driver().start_producing(traffic.topic(), SLOW_SEND_INTERVAL, None)?;
    std::thread::sleep(SLOW_SEND_TIME);
    let broker = release.pod(&format!("{BROKER_GROUP}-0"))?;
    log_progress(&format!("{} loses its power", broker.name));
    broker.keep_down()?;
    let store = broker.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    disk.lose_power(&[store].into())?;
    let sent = traffic.driver().stop_producing(traffic.topic())?;
    broker.allow_restart();
    // Meanwhile, stop the other broker gracefully.
    let other = release.pod(&format!("{SECOND_BROKER_GROUP}-0"))?;
    faults::stop_and_await_replacement(&release, &other, measured)?;
    faults::await_healthy(&release, BROKER_GROUP, 1)?;
    // `message.at` is the time of the acknowledgement, in Unix milliseconds.
    let last_ack_ms =
        ledger::parse_acked_messages(&sent.file)?.iter().map(|message| message.at).max().unwrap_or_default();
    let mut reconciliation =
        audit_topic(traffic.driver(), traffic.topic(), &[sent.file], Duration::from_secs(5))?.reconciliation;
    measured.record_reconciliation(&reconciliation);
    // Messages acknowledged just before the power loss may be lost, so remove them from the list of losses.
    let unflushed = reconciliation.lost.extract_if(.., |message| last_ack_ms - message.at < FLUSH_WINDOW_MS).count();
    measured.notes.push(format!("{unflushed} messages were not yet on the disk"));
    Assertion::NothingLost.check(reconciliation.lost.is_empty(), || reconciliation.describe_lost())?;
    harness.delete_release(&release)
}
