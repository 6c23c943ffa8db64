//! A client that produces and consumes while faults are injected.

use std::slice;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use crate::network::Host;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{FaultImpact, Measurements, Seconds};
use crate::rocketmq::audit::audit_topic;
use crate::rocketmq::driver::Driver;
use crate::rocketmq::driver::replies::ProducerStats;
use crate::rocketmq::ledger::gaps::{Fault, find_longest_gap, longest_gap_per_fault};
use crate::rocketmq::ledger::{self};
use crate::rocketmq::topics::{self, MetadataEntry};
use crate::scenario::harness::BROKER_GROUP;
pub use crate::scenario::java_client::ClientKind;
use crate::scenario::java_client::start_java_client;

/// The minimum number of acknowledged messages before and after each fault.
pub const MIN_MESSAGES: u64 = 500;

/// The longest allowed interval without an acknowledgement.
pub const MAX_SEND_GAP: Duration = Duration::from_mins(1);

/// The longest allowed pause in sending for an external client after the master's node fails. The pause is usually
/// 12 s, but has reached 59 s.
pub const MAX_EXTERNAL_SEND_GAP: Duration = Duration::from_secs(90);

/// How long to wait for [`MIN_MESSAGES`] acknowledgements. The limit requires only about eight messages per second,
/// because starting servers use most of the CPU.
const PROGRESS_TIMEOUT: Duration = Duration::from_mins(1);

/// The pause between sends. It gives about 150 messages per second: enough to detect a loss, yet light for two cores.
const SEND_INTERVAL: Duration = Duration::from_millis(5);

const QUEUES_PER_TOPIC: u32 = 4;

/// The timeout for reading messages back. A new master may be rebuilding its consume queues, and consumers' routes can
/// be stale.
const READ_TIMEOUT: Duration = Duration::from_mins(1);

/// How long to wait for a writable master to dispatch stored messages to its consume queues. Only dispatched messages
/// are readable.
const DISPATCH_TIMEOUT: Duration = Duration::from_secs(10);

/// A Java test client that produces and consumes on one topic, and verifies delivery after injected faults.
pub struct Traffic<'a> {
    pub release: &'a Release,
    driver: Driver,
    topic: String,
    /// The longest allowed interval without an acknowledgement.
    pub max_send_gap: Duration,
    /// How many acknowledged messages may be lost.
    pub max_lost: usize,
    faults: Vec<Fault>,
    /// The committed offset of an idle consumer group, as `(broker group, offset)`. The offset must survive all faults.
    idle_consumer_offset: Option<(String, MetadataEntry)>,
    /// The network endpoint of an in-cluster client.
    host: Option<Arc<Host>>,
}

impl<'a> Traffic<'a> {
    /// Creates a topic on a broker group, and starts producing and consuming.
    pub fn start(release: &'a Release, group: &str, kind: &ClientKind) -> Result<Self> {
        Self::connect(release, group, kind)?.start_workload()
    }

    /// Starts an in-cluster client on the first broker group, and waits until its sends are acknowledged.
    pub fn start_in_cluster(release: &'a Release) -> Result<Self> {
        let traffic = Self::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
        traffic.await_acknowledgements().map(|()| traffic)
    }

    /// Like [`Self::start_in_cluster`], and commits a consumer offset that must survive the faults.
    pub fn start_with_idle_consumer(release: &'a Release) -> Result<Self> {
        let mut traffic = Self::start_in_cluster(release)?;
        traffic.commit_idle_consumer_offset(BROKER_GROUP).map(|()| traffic)
    }

    /// Starts producing and consuming.
    pub fn start_workload(self) -> Result<Self> {
        self.driver.start_consuming(&self.topic, &consumer_group(&self.topic))?;
        self.driver.start_producing(&self.topic, SEND_INTERVAL, None)?;
        Ok(self)
    }

    /// Creates a topic and starts an idle client.
    pub fn connect(release: &'a Release, group: &str, kind: &ClientKind) -> Result<Self> {
        Self::connect_to_topic(release, &create_topic(release, group, sync_timeout(release))?, kind)
    }

    /// Starts an idle client for an existing topic.
    pub fn connect_to_topic(release: &'a Release, topic: &str, kind: &ClientKind) -> Result<Self> {
        let (driver, host) = start_java_client(release, kind, &unique_name("client"))?;
        Ok(Self {
            release,
            driver,
            topic: topic.to_owned(),
            max_send_gap: MAX_SEND_GAP,
            max_lost: 0,
            faults: Vec::new(),
            idle_consumer_offset: None,
            host,
        })
    }

    pub fn driver(&self) -> &Driver {
        &self.driver
    }

    /// Returns the simulated network host of an in-cluster client. Fails for an external client.
    pub fn host(&self) -> Result<Arc<Host>> {
        self.host.clone().context("an external client has no Pod")
    }

    pub fn topic(&self) -> &str {
        &self.topic
    }

    /// Sends until one message is acknowledged. On a busy machine, a client's first send can outlast its timeout.
    pub fn await_first_message(&self) -> Result<()> {
        wait_for("first message", READ_TIMEOUT, || {
            Ok((self.driver.send(&self.topic, 1, Duration::ZERO, READ_TIMEOUT)?.acknowledged > 0).then_some(()))
        })
    }

    /// Waits until [`MIN_MESSAGES`] more messages are acknowledged.
    pub fn await_acknowledgements(&self) -> Result<()> {
        self.await_acknowledgements_within(self.max_send_gap)
    }

    /// Waits until [`MIN_MESSAGES`] more messages are acknowledged. The first must be acknowledged within `timeout`.
    pub fn await_acknowledgements_within(&self, timeout: Duration) -> Result<()> {
        let now = SystemTime::now();
        let first_ack = self.driver.wait_for_acknowledged(&self.topic, now, 1, timeout);
        Assertion::Gap.label_error(first_ack)?;
        let enough_acks = self.driver.wait_for_acknowledged(&self.topic, now, MIN_MESSAGES, PROGRESS_TIMEOUT);
        Assertion::Rate.label_error(enough_acks).map(drop)
    }

    /// Waits until every broker of the group has the client's topic. Also waits for the idle consumer group's offset,
    /// if one was committed.
    pub fn await_topic_sync(&self, group: &str) -> Result<()> {
        if let Some((_, offset)) = &self.idle_consumer_offset {
            let entries = slice::from_ref(offset);
            let synced = self.release.with_admin_client(|cluster| {
                topics::create_and_await_sync(cluster, group, entries, sync_timeout(self.release))
            });
            Assertion::ConsumerOffsetsKept.label_error(synced)?;
        }
        create_topics(self.release, group, slice::from_ref(&self.topic), sync_timeout(self.release))
    }

    /// Fails unless a broker already has the client's topic and the idle consumer group's offset.
    pub fn ensure_metadata_on(&self, broker: &str) -> Result<()> {
        let mut entries = vec![("topic", MetadataEntry::topic(&self.topic, 1))];
        entries.extend(self.idle_consumer_offset.iter().map(|(_, offset)| ("offset", offset.clone())));
        for (kind, entry) in entries {
            let exists = self.release.with_admin_client(|cluster| entry.exists_on(cluster, broker))?;
            Assertion::ConsumerOffsetsKept.check(exists, || format!("{broker} does not have the {kind}"))?;
        }
        Ok(())
    }

    /// Commits an offset for an idle consumer group, and waits until it is replicated to every broker.
    ///
    /// `group` is the broker group. Another consumer must be running: until the first pull, RocketMQ 5.5.0 replicates
    /// offsets itself, which would hide a failure.
    pub fn commit_idle_consumer_offset(&mut self, group: &str) -> Result<()> {
        let idle_group = format!("{}-resting", self.topic);
        let offset = MetadataEntry::consumer_offset(&self.topic, &idle_group);
        let entries = [MetadataEntry::consumer_group(&idle_group), offset.clone()];
        let synced = self.release.with_admin_client(|cluster| {
            topics::create_and_await_sync(cluster, group, &entries, sync_timeout(self.release))
        });
        self.idle_consumer_offset = Some((group.to_owned(), offset));
        Assertion::ConsumerOffsetsKept.label_error(synced)
    }

    /// Starts a consumer and waits until it has received `count` messages.
    pub fn await_consumed(&self, count: u32) -> Result<()> {
        let group = consumer_group(&self.topic);
        self.driver.start_consuming(&self.topic, &group)?;
        Assertion::NothingLost.label_error(self.driver.wait_for_received(
            &self.topic,
            &group,
            count.into(),
            READ_TIMEOUT,
        ))
    }

    /// Sleeps, and returns how many messages were acknowledged meanwhile.
    pub fn acknowledged_during(&self, duration: Duration) -> Result<u64> {
        let start = SystemTime::now();
        std::thread::sleep(duration);
        Ok(self.driver.acknowledged_since(&self.topic, start)?.acknowledged)
    }

    /// Stops producing for some time, and then resumes.
    pub fn pause(&self, duration: Duration) -> Result<()> {
        self.driver.stop_producing(&self.topic)?;
        std::thread::sleep(duration);
        self.driver.start_producing(&self.topic, SEND_INTERVAL, None).map(drop)
    }

    /// Returns a summary of the running producer's sends, including the failed ones.
    pub fn describe_send_errors(&self) -> Result<String> {
        let sent = self.driver.status()?.producing.remove(&self.topic);
        Ok(sent.context("no producer is running")?.summary())
    }

    /// Starts `producer_count` producers at full speed, each on a new topic, and returns the topics.
    pub fn start_load(&self, group: &str, producer_count: usize) -> Result<Vec<String>> {
        let topics: Vec<String> = (0..producer_count).map(|_| unique_name("e2e-topic")).collect();
        create_topics(self.release, group, &topics, sync_timeout(self.release))?;
        for topic in &topics {
            self.driver.start_producing(topic, Duration::ZERO, None)?;
        }
        Ok(topics)
    }

    /// Stops the producers on these topics, and checks that no message is lost. Returns the number of acknowledgements.
    ///
    /// The broker group must be accepting messages when this function is called.
    pub fn stop_and_verify_load(&self, topics: &[String]) -> Result<u64> {
        let producers: Vec<ProducerStats> =
            topics.iter().map(|topic| self.driver.stop_producing(topic)).collect::<Result<_>>()?;
        let mut losses = Vec::new();
        for (topic, producer) in topics.iter().zip(&producers) {
            let audit = audit_topic(&self.driver, topic, slice::from_ref(&producer.file), DISPATCH_TIMEOUT)?;
            if !audit.reconciliation.lost.is_empty() {
                losses.push(audit.reconciliation.describe_lost());
            }
        }
        Assertion::NothingLost.check(losses.is_empty(), || losses.join("\n"))?;
        Ok(producers.iter().map(|producer| producer.acknowledged).sum())
    }

    /// Records that a fault is being injected now.
    pub fn record_fault(&mut self, name: &str) -> Result<()> {
        log_progress(name);
        self.faults.push(Fault { name: name.to_owned(), injected_at_ms: unix_millis(SystemTime::now())? });
        Ok(())
    }

    /// Stops producing, records the pause in sending after each fault, and checks that no acknowledged message is lost.
    pub fn verify(self, measured: &mut Measurements) -> Result<()> {
        let sent = self.driver.stop_producing(&self.topic)?;
        measured.rate = Some(sent.rate());
        let ack_times: Vec<u64> = ledger::parse_acked_messages(&sent.file)?.iter().map(|message| message.at).collect();
        let longest_gap = find_longest_gap(&ack_times, sent.started_ms, sent.ended_ms).length();
        measured.longest_gap = Some(Seconds::from(longest_gap));
        let fault_gaps = longest_gap_per_fault(&ack_times, sent.started_ms, sent.ended_ms, &self.faults);
        for (fault, gap) in self.faults.iter().zip(fault_gaps) {
            measured.faults.push(FaultImpact { name: fault.name.clone(), gap: Seconds::from(gap.length()) });
        }
        self.verify_delivery(&sent, measured)?;
        if let Some((group, offset)) = &self.idle_consumer_offset {
            let lookup = self.release.with_admin_client(|cluster| offset.exists(cluster, group));
            let is_kept = Assertion::ConsumerOffsetsKept.label_error(lookup)?;
            Assertion::ConsumerOffsetsKept.check(is_kept, || "idle consumer groups lost their offsets".to_owned())?;
        }
        Assertion::Gap
            .check(longest_gap <= self.max_send_gap, || format!("nothing was acknowledged for {longest_gap:.1?}"))?;
        self.release.testbed.kubelet.ensure_no_failures()?;
        self.driver.quit()
    }

    /// Compares the acknowledged messages with the topic's content and with what the consumer received.
    fn verify_delivery(&self, sent: &ProducerStats, measured: &mut Measurements) -> Result<()> {
        let audit = audit_topic(&self.driver, &self.topic, slice::from_ref(&sent.file), READ_TIMEOUT)?;
        measured.record_reconciliation(&audit.reconciliation);
        Assertion::NothingLost
            .check(audit.reconciliation.lost.len() <= self.max_lost, || audit.reconciliation.describe_lost())?;
        Assertion::NothingLost
            .check(audit.damaged == 0, || format!("{} messages have another body than was sent", audit.damaged))?;
        // A position is a queue offset. Each must be acknowledged once, and must hold the acknowledged message.
        let has_valid_positions = audit.reconciliation.duplicate_positions.len() <= self.max_lost
            && audit.reconciliation.misplaced.is_empty();
        Assertion::UniqueOffsets.check(has_valid_positions, || audit.reconciliation.describe_positions())?;
        let acknowledged = ledger::parse_acked_messages(&sent.file)?;
        let min_received = u64::try_from(acknowledged.len().saturating_sub(self.max_lost))?;
        let delivered =
            self.driver.wait_for_received(&self.topic, &consumer_group(&self.topic), min_received, READ_TIMEOUT);
        Assertion::NothingLost.label_error(delivered)?;
        let received = self.driver.stop_consuming(&self.topic, &consumer_group(&self.topic))?;
        // Record the number of redeliveries: all deliveries minus the distinct messages.
        measured.given_again = Some(received.all.saturating_sub(received.distinct));
        let missing = ledger::never_received_ids(&acknowledged, &received.file)?;
        Assertion::NothingLost.check(missing.len() <= self.max_lost, || {
            let examples = missing.iter().take(5).map(String::as_str).collect::<Vec<_>>().join(", ");
            format!("the consumer was never given {} messages: {examples}, …", missing.len())
        })?;
        let damaged = received.damaged;
        Assertion::NothingLost.check(damaged == 0, || format!("the consumer was given {damaged} damaged messages"))
    }
}

/// Creates a topic and a consumer group, and waits until every broker in `group` has both. Returns the topic's name.
pub fn create_topic(release: &Release, group: &str, timeout: Duration) -> Result<String> {
    let topic = unique_name("e2e-topic");
    create_topics(release, group, slice::from_ref(&topic), timeout)?;
    Ok(topic)
}

/// Creates the topics, each with its own consumer group, and waits until every broker in `group` has them.
fn create_topics(release: &Release, group: &str, topics: &[String], timeout: Duration) -> Result<()> {
    let entries: Vec<MetadataEntry> = topics
        .iter()
        .flat_map(|topic| {
            [MetadataEntry::topic(topic, QUEUES_PER_TOPIC), MetadataEntry::consumer_group(&consumer_group(topic))]
        })
        .collect();
    Assertion::TopicSynced.label_error(
        release.with_admin_client(|cluster| topics::create_and_await_sync(cluster, group, &entries, timeout)),
    )
}

/// Returns how long to wait until every broker of a group has a new topic or consumer offset.
///
/// A replica with a fixed role finds a restarted master within 30 s, and copies its topics every 63 s.
fn sync_timeout(release: &Release) -> Duration {
    Duration::from_mins(if release.has_elections() { 1 } else { 2 })
}

/// Returns a topic's consumer group. All consumers of a group must subscribe to the same topics, so each topic has its
/// own.
fn consumer_group(topic: &str) -> String {
    format!("{topic}-readers")
}

fn unique_name(prefix: &str) -> String {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    format!("{prefix}{}", NEXT.fetch_add(1, Ordering::Relaxed))
}

/// Converts a time to Unix milliseconds.
pub fn unix_millis(instant: SystemTime) -> Result<u64> {
    Ok(u64::try_from(instant.duration_since(SystemTime::UNIX_EPOCH)?.as_millis())?)
}
