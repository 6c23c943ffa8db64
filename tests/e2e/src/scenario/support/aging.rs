//! Makes a new cluster old: its log has lost its first files, and with them every message of its idle topics.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, ensure};

use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::rocketmq::ledger::{AckedMessage, never_received_ids, parse_acked_messages};
use crate::scenario::installation::deployments::toolbox_output;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::testbed::BROKERS_PER_GROUP;

pub const LOG_FILE_SIZE: &str = "mappedFileSizeCommitLog=1048576";
pub const EVERY_HOUR: &str = "deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23";

/// Log files of 1 MiB, which expire at any hour of the day.
pub fn arguments() -> [String; 4] {
    let (size, hours) = (format!("broker.config.{LOG_FILE_SIZE}"), format!("broker.config.{EVERY_HOUR}"));
    ["--set".to_owned(), size, "--set-string".to_owned(), hours]
}

/// More than the default retention.
pub const FILE_AGE: Duration = Duration::from_hours(80);

const FILLER: &str = "filler";

/// At about 500 bytes each, these messages fill three log files.
const FILLER_COUNT: u32 = 7_000;

/// The messages of an idle topic before they expire. A new volume must not use these offsets again.
const EXPIRED_COUNT: u32 = 100;

const TIMEOUT: Duration = Duration::from_mins(2);

/// How long a consumer gets to receive a short backlog.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(40);

const QUEUE_ENTRY_BYTES: usize = 20;

/// Topics with one queue per broker group, whose consumers run only on request.
pub struct IdleTopics<'a> {
    client: Traffic<'a>,
    topics: BTreeMap<&'static str, Backlog>,
}

#[derive(Default)]
struct Backlog {
    acknowledged: usize,
    unreceived: Vec<AckedMessage>,
}

impl<'a> IdleTopics<'a> {
    /// Creates the topics, and lets a consumer group read their first messages.
    pub fn create(release: &'a Release, kind: &ClientKind, names: &[&'static str]) -> Result<Self> {
        for topic in names.iter().chain(&[FILLER]) {
            let command = format!("sh mqadmin updateTopic -c DefaultCluster -t {topic} -r 1 -w 1");
            let output = toolbox_output(release, &command)?;
            ensure!(output.contains("success"), "{command}: {output}");
        }
        let client = Traffic::connect_to_topic(release, FILLER, kind)?;
        client.await_first_message()?;
        let mut idle = Self { client, topics: names.iter().map(|name| (*name, Backlog::default())).collect() };
        for name in names {
            idle.send(name, EXPIRED_COUNT)?;
        }
        idle.ensure_delivered()?;
        Ok(idle)
    }

    /// Fills more log files, and waits until every broker has deleted all earlier messages.
    pub fn expire(&self) -> Result<()> {
        let release = self.client.release;
        let brokers = release.pods("broker");
        let logs = brokers.iter().map(|pod| log_directory(pod)).collect::<Result<Vec<_>>>()?;
        let mut last_used = Vec::new();
        for log in &logs {
            // RocketMQ allocates one file in advance, so the last two files can be in use.
            last_used.extend(data_files(log)?.into_iter().rev().take(2).rfind(|file| has_message(file)));
        }
        let groups = u32::try_from(brokers.len() / BROKERS_PER_GROUP)?;
        self.client.driver().send(FILLER, groups * FILLER_COUNT, Duration::ZERO, TIMEOUT)?;

        for log in &logs {
            for file in data_files(log)?.iter().rev().skip(2) {
                File::options().write(true).open(file)?.set_modified(SystemTime::now() - FILE_AGE)?;
            }
        }
        wait_for("end of the first log files", TIMEOUT, || {
            release.testbed.kubelet.ensure_no_failures()?;
            Ok(last_used.iter().all(|file| !file.exists()).then_some(()))
        })
    }

    /// Sends until `count` more messages are acknowledged. The consumer does not run.
    pub fn send(&mut self, topic: &'static str, count: u32) -> Result<()> {
        let backlog = self.topics.get_mut(topic).context("not an idle topic")?;
        let mut left = count;
        let journal = wait_for(&format!("acknowledgements on {topic}"), TIMEOUT, || {
            let sent = self.client.driver().send(topic, left, Duration::ZERO, TIMEOUT)?;
            left -= u32::try_from(sent.acknowledged)?;
            Ok((left == 0).then_some(sent.file))
        })?;
        let acknowledged = parse_acked_messages(&journal)?;
        let known = std::mem::replace(&mut backlog.acknowledged, acknowledged.len());
        backlog.unreceived.extend(acknowledged.into_iter().skip(known));
        Ok(())
    }

    /// The topic's consumer group never runs again.
    pub fn abandon(&mut self, topic: &str) {
        self.topics.remove(topic);
    }

    /// Runs the consumers, and returns how many acknowledged messages they have never received.
    pub fn consume(&mut self) -> Result<usize> {
        let driver = self.client.driver();
        for (topic, backlog) in &mut self.topics {
            let (group, begin) = (format!("{topic}-readers"), Instant::now());
            // Redelivered messages can end a round early.
            while !backlog.unreceived.is_empty() && begin.elapsed() < DELIVERY_TIMEOUT {
                driver.start_consuming(topic, &group)?;
                let count = u64::try_from(backlog.unreceived.len())?;
                let _ = driver.wait_for_received(topic, &group, count, DELIVERY_TIMEOUT);
                let missing = never_received_ids(&backlog.unreceived, &driver.stop_consuming(topic, &group)?.file)?;
                backlog.unreceived.retain(|message| missing.contains(&message.id));
            }
        }
        Ok(self.topics.values().map(|backlog| backlog.unreceived.len()).sum())
    }

    pub fn ensure_delivered(&mut self) -> Result<()> {
        let lost = self.consume()?;
        Assertion::NothingLost.check(lost == 0, || format!("{lost} messages of idle topics were never delivered"))
    }
}

pub fn store_of(pod: &PodHandle) -> Result<PathBuf> {
    pod.snapshot().volumes.remove("store").with_context(|| format!("{} has no store", pod.name))
}

fn log_directory(pod: &PodHandle) -> Result<PathBuf> {
    let ordinal = pod.name.rsplit('-').next().unwrap_or_default();
    let store = store_of(pod)?;
    let directories = [store.join(format!("dledger-n{ordinal}/data")), store.join("commitlog")];
    directories.into_iter().find(|directory| directory.is_dir()).context("a store without a log")
}

/// Returns the sum of the offsets at which the brokers' logs begin.
pub fn deleted_bytes(release: &Release) -> Result<u64> {
    let mut sum = 0;
    for pod in release.pods("broker") {
        let first = data_files(&log_directory(&pod)?)?.into_iter().next();
        sum += first.and_then(|file| file.file_name()?.to_str()?.parse().ok()).unwrap_or(0);
    }
    Ok(sum)
}

fn has_message(file: &Path) -> bool {
    let mut start = [0; 8];
    File::open(file).and_then(|mut file| file.read_exact(&mut start)).is_ok() && start != [0; 8]
}

/// Returns the files of a log or a queue, oldest first. Each file is named after its start offset.
pub fn data_files(dir: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(dir).with_context(|| format!("no log in {}", dir.display()))?;
    let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.sort();
    Ok(files)
}

/// Fails unless the brokers of a group soon agree on the next offset of every queue, according to their files.
pub fn ensure_equal_offsets(release: &Release, group: &str) -> Result<()> {
    let mut differences = Vec::new();
    let agreed = wait_for("equal queue offsets", Duration::from_secs(30), || {
        differences = differing_offsets(release, group)?;
        Ok(differences.is_empty().then_some(()))
    });
    Assertion::UniqueOffsets.label_error(agreed.with_context(|| format!("next offsets: {}", differences.join(", "))))
}

fn differing_offsets(release: &Release, group: &str) -> Result<Vec<String>> {
    let mut queues: BTreeMap<PathBuf, [u64; BROKERS_PER_GROUP]> = BTreeMap::new();
    for ordinal in 0..BROKERS_PER_GROUP {
        let root = store_of(release.pod(&format!("{group}-{ordinal}"))?.as_ref())?.join("consumequeue");
        for topic in data_files(&root)? {
            for queue in data_files(&topic)? {
                queues.entry(queue.strip_prefix(&root)?.to_owned()).or_default()[ordinal] = next_offset(&queue)?;
            }
        }
    }
    queues.retain(|_, offsets| offsets.iter().any(|offset| *offset != offsets[0]));
    Ok(queues.iter().map(|(queue, offsets)| format!("{} {offsets:?}", queue.display())).collect())
}

fn next_offset(queue: &Path) -> Result<u64> {
    let Some(last) = data_files(queue)?.pop() else { return Ok(0) };
    let start: u64 = last.file_name().and_then(|name| name.to_str()).context("a file without a name")?.parse()?;
    let mut next = start / QUEUE_ENTRY_BYTES as u64;
    let (mut entries, mut entry) = (BufReader::new(File::open(last)?), [0; QUEUE_ENTRY_BYTES]);
    while entries.read_exact(&mut entry).is_ok() && entry != [0; QUEUE_ENTRY_BYTES] {
        next += 1;
    }
    Ok(next)
}
