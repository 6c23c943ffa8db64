//! Tests two edge cases of consumer offset replication: a very large offset table, and the offset of RocketMQ's
//! revive service, which schedules retries for POP consumers.

use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::{Cluster, ConsumerOffsets};
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::rocketmq::topics::{self, MetadataEntry};
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "offsets-replicated",
    description: "controller mode on 5.5.0: the revive offset of gRPC retries and a 2 MB offset table are replicated and \
            survive a failover",
    tools: &[ROCKETMQ_5],
    run,
};

/// The internal consumer group in which a master records its progress in scheduling retries for POP consumers.
const POP_REVIVE_CONSUMER_GROUP: &str = "CID_RMQ_SYS_REVIVE_GROUP";

/// The number of topics and of consumer groups. With 100-character names, their offsets make a table of 2.1 MB.
const TOPIC_AND_GROUP_COUNT: usize = 100;
/// The length of each generated topic name and consumer group name.
const NAME_LENGTH: usize = 100;
/// The smallest serialized size at which the offset table counts as large.
const MIN_TABLE_BYTES: usize = 2_000_000;

const REPLICATION_TIMEOUT: Duration = Duration::from_mins(1);

/// Creates a revive offset (the broker's progress in retrying POP messages) and a very large offset table. Checks that
/// every replica has both, before and after a failover.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("offsets", &[], measured)?;
    // Start a consumer: until the first pull, RocketMQ 5.5.0 replicates offsets itself, which would hide a failure.
    let mut traffic = Traffic::start_in_cluster(&release)?;
    let (master, _) = faults::await_master(&release, BROKER_GROUP)?;
    let revive_offsets = release.with_admin_client(|cluster| pop_without_ack(cluster, &master, traffic.topic()))?;
    let revive_replicated = await_replication(&release, &revive_offsets).context("the revive offset");
    let large_table = release.with_admin_client(|cluster| fill_offset_table(cluster, &master))?;
    let table_replicated = await_replication(&release, &large_table).context("the large table");
    assertion::combine_checks([revive_replicated, table_replicated])?;

    traffic.record_fault("failover with a large offset table")?;
    let killed = faults::kill_master(&release, BROKER_GROUP)?;
    traffic.await_acknowledgements()?;
    killed.allow_restart();
    faults::await_full_group(&release)?;
    let all_offsets: ConsumerOffsets = revive_offsets.into_iter().chain(large_table).collect();
    await_replication(&release, &all_offsets).context("after the failover")?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

/// Pops messages without acknowledging them, and returns the resulting consumer offsets of the revive service.
///
/// The broker's revive service schedules a retry for each unacknowledged pop, and tracks its progress as a consumer
/// offset. The test cannot commit that offset directly: a commit needs the consumer group to exist, and brokers never
/// create the revive group.
fn pop_without_ack(cluster: &Cluster, master: &str, topic: &str) -> Result<ConsumerOffsets> {
    let consumer_group = "pop-consumers";
    topics::create_and_await_sync(
        cluster,
        BROKER_GROUP,
        &[MetadataEntry::consumer_group(consumer_group)],
        REPLICATION_TIMEOUT,
    )?;
    let pop = Request::new(RequestCode::Pop)
        .with_field("consumerGroup", consumer_group)
        .with_field("topic", topic)
        .with_field("queueId", 0)
        .with_field("maxMsgNums", 1)
        .with_field("invisibleTime", 5000)
        // The broker rejects a request that is older than `pollTime`, and all 16 requests share one `bornTime`.
        .with_field("pollTime", REPLICATION_TIMEOUT.as_millis())
        .with_field("bornTime", SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?.as_millis())
        .with_field("initMode", 0);
    // The broker uses its eight revive queues in turn. Pop twice per queue, because the first entry has offset 0.
    (0..16).try_for_each(|_| cluster.request(master, &pop).map(drop))?;
    wait_for("revive offset on the master", REPLICATION_TIMEOUT, || {
        let mut offsets = cluster.consumer_offsets(master)?;
        offsets.retain(|name, queues| {
            name.ends_with(POP_REVIVE_CONSUMER_GROUP) && queues.values().any(|offset| *offset > 0)
        });
        Ok((!offsets.is_empty()).then_some(offsets))
    })
}

/// Commits an offset for every pair of many topics and consumer groups, and returns these offsets.
fn fill_offset_table(cluster: &Cluster, master: &str) -> Result<ConsumerOffsets> {
    let names: Vec<String> = (0..TOPIC_AND_GROUP_COUNT).map(|number| format!("large-{number:0NAME_LENGTH$}")).collect();
    // Each name is used for a topic with one queue, and for a consumer group.
    let topic_and_group = |name: &String| [MetadataEntry::topic(name, 1), MetadataEntry::consumer_group(name)];
    for entry in names.iter().flat_map(topic_and_group) {
        entry.send(cluster, master)?;
    }
    // Replicas fetch all topics and consumer groups at once, so it is enough to wait for the last of each.
    let last_entries = topic_and_group(&names[TOPIC_AND_GROUP_COUNT - 1]);
    topics::create_and_await_sync(cluster, BROKER_GROUP, &last_entries, REPLICATION_TIMEOUT)?;
    for topic in &names {
        for consumer_group in &names {
            MetadataEntry::consumer_offset(topic, consumer_group).send(cluster, master)?;
        }
    }
    let size = cluster.request(master, &Request::new(RequestCode::AllConsumerOffsets))?.text()?.len();
    log_progress(&format!("the master's offset table has {size} bytes"));
    let mut offsets = cluster.consumer_offsets(master)?;
    offsets.retain(|name, _| name.starts_with("large-"));
    anyhow::ensure!(
        size >= MIN_TABLE_BYTES && offsets.len() == TOPIC_AND_GROUP_COUNT * TOPIC_AND_GROUP_COUNT,
        "the master has {} offsets",
        offsets.len()
    );
    Ok(offsets)
}

/// Waits until every broker has reached these offsets.
fn await_replication(release: &Release, expected: &ConsumerOffsets) -> Result<()> {
    let total: usize = expected.values().flatten().count();
    let reached = release.with_admin_client(|cluster| {
        let group = cluster.wait_for_brokers(BROKER_GROUP, BROKERS_PER_GROUP, REPLICATION_TIMEOUT)?;
        for broker in group.brokers.values() {
            let mut missing = total;
            let polled = wait_for("replication", REPLICATION_TIMEOUT, || {
                // Poll slowly, because each request makes the broker serialize its whole offset table.
                std::thread::sleep(Duration::from_secs(1));
                missing = count_unreached_offsets(expected, &cluster.consumer_offsets(broker)?);
                Ok((missing == 0).then_some(()))
            });
            polled.with_context(|| format!("{broker} lacks {missing} of {total} offsets"))?;
        }
        Ok(())
    });
    Assertion::ConsumerOffsetsKept.label_error(reached)
}

/// Counts the `expected` offsets that are missing or lower in `actual`.
fn count_unreached_offsets(expected: &ConsumerOffsets, actual: &ConsumerOffsets) -> usize {
    let mut count = 0;
    for (topic_and_group, expected_queues) in expected {
        for (queue, expected_offset) in expected_queues {
            let actual_offset = actual.get(topic_and_group).and_then(|queues| queues.get(queue));
            if actual_offset.is_none_or(|offset| offset < expected_offset) {
                count += 1;
            }
        }
    }
    count
}
