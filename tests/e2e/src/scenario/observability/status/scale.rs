//! Measures the duration of `rmq status` on a large cluster, and its effect on a producer.

use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};
use serde_json::Value;

use super::expect::await_toolbox;
use super::pipeline::StatusPipeline;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::rocketmq::ledger::parse_acked_messages;
use crate::rocketmq::topics::MetadataEntry;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "status-scale",
    description: "benchmark: rmq status with 1,000 topics and 1,000 consumer groups, and its effect on send latency",
    tools: &[ROCKETMQ_5],
    run,
};

/// The number of topics. Each has one consumer group.
const TOPIC_COUNT: usize = 1_000;
/// One in this many consumer groups has lag.
const LAGGING_STEP: usize = 10;
/// The number of times that a period without the collector is followed by a run of the collector.
const ROUNDS: usize = 3;
const BASELINE_TIME: Duration = Duration::from_secs(10);
/// The producer's pause between an acknowledgement and the next send.
const PAUSE_MS: u64 = 10;
const SEND_TIMEOUT: Duration = Duration::from_secs(30);

/// Alternates periods without and with the `rmq status` collector, and records the send latency in each.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let traffic = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
    populate(release, &traffic)?;
    let toolbox = await_toolbox(release)?;
    let status = StatusPipeline::new(&release.testbed, &toolbox);
    traffic.driver().start_producing(traffic.topic(), Duration::from_millis(PAUSE_MS), None)?;
    // Wait for JIT warm-up in the producer and the brokers, so that it does not inflate the first baseline.
    std::thread::sleep(BASELINE_TIME * 2);

    let (mut baselines, mut collections) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        let begin = unix_millis(SystemTime::now())?;
        std::thread::sleep(BASELINE_TIME);
        let middle = unix_millis(SystemTime::now())?;
        let run = status.run()?;
        baselines.push(begin..middle);
        collections.push(middle..unix_millis(SystemTime::now())?);
        let count = serde_json::from_str::<Value>(&run.snapshot)?["consumerGroupCount"].as_u64().unwrap_or(0);
        run.check("all consumer groups in the snapshot", usize::try_from(count)? >= TOPIC_COUNT)?;
        measured.notes.push(format!("{:.1?} for {count} consumer groups: {}", run.elapsed, run.report.summary));
    }

    let sent = traffic.driver().stop_producing(traffic.topic())?;
    // `message.at` is the time of the acknowledgement, in Unix milliseconds.
    let ack_times: Vec<u64> = parse_acked_messages(&sent.file)?.iter().map(|message| message.at).collect();
    for (name, periods) in [("without the collector", baselines), ("with the collector", collections)] {
        let mut latencies = Vec::new();
        for (previous_ack, ack) in ack_times.iter().zip(ack_times.iter().skip(1)) {
            if periods.iter().any(|period| period.contains(ack)) {
                // A send's latency is the time between two acknowledgements, minus the producer's pause.
                latencies.push(ack.saturating_sub(previous_ack + PAUSE_MS));
            }
        }
        measured.notes.push(format!("send latency {name}: {}", describe_latencies(latencies)?));
    }
    measured.notes.push(format!("producer: {}", sent.summary()));
    drop(traffic);
    harness.delete_shared_cluster()
}

/// Creates the topics, each with one consumer group that has consumed the topic's first message.
fn populate(release: &Release, traffic: &Traffic) -> Result<()> {
    let (master, _) = faults::await_master(release, BROKER_GROUP)?;
    let topics: Vec<String> = (0..TOPIC_COUNT).map(|index| format!("scale-{index}")).collect();
    release.with_admin_client(|cluster| {
        topics.iter().try_for_each(|topic| {
            let group = format!("{topic}-readers");
            MetadataEntry::topic(topic, 1).send(cluster, &master)?;
            MetadataEntry::consumer_group(&group).send(cluster, &master)?;
            MetadataEntry::consumer_offset(topic, &group).send(cluster, &master)
        })
    })?;
    topics.iter().enumerate().try_for_each(|(index, topic)| {
        // Each group has consumed only the first message, so a second message gives it lag.
        let count = if index % LAGGING_STEP == 0 { 2 } else { 1 };
        traffic.driver().send(topic, count, Duration::ZERO, SEND_TIMEOUT).map(drop)
    })
}

fn describe_latencies(mut latencies_ms: Vec<u64>) -> Result<String> {
    latencies_ms.sort_unstable();
    let count = latencies_ms.len();
    let percentile = |percent: usize| latencies_ms.get(count * percent / 100).context("no message was acknowledged");
    Ok(format!("p50 {} ms, p99 {} ms of {count} sends", percentile(50)?, percentile(99)?))
}
