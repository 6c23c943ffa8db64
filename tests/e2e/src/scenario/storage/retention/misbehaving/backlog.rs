//! Stopped groups fill the volumes, beside consumers that broadcast, never commit, read one queue or are undeclared.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};

use super::{Cluster, DELIVERY_TIMEOUT};
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::mixture_group;
use crate::rocketmq::ledger::{never_received_ids, parse_acked_messages};
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::rocketmq::topics::MetadataEntry;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{BROKER_GROUP, log_note};
use crate::scenario::storage::retention::report::Report;
use crate::scenario::storage::retention::{STOPPING, TIMEOUT, TOPIC, WITH_ACL, backdate, mqadmin};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{aging, faults, observability::status};
use crate::testbed::BROKERS_PER_GROUP;

/// The forwarder's input and output.
const PAYMENTS: &str = "payments";
const FORWARDED: &str = "payments-forwarded";

/// The messages per second. The forwarder's third of the log is larger than the reserve.
const RATES: [(&str, u32); 2] = [(TOPIC, 32), (PAYMENTS, 16)];
const QUEUES: u32 = 2;

const FORWARDER: &str = "invoicing";
/// This group reads the forwarder's output.
const ARCHIVE: &str = "archive";
const UNCOMMITTED: &str = "cache-loader";
const ONE_QUEUE: &str = "sharded";
const UNDECLARED: &str = "misspelt";
const TRANSIENT: &str = "anonymous_orders";
pub const TRANSIENT_PATTERN: &str = "anonymous_*";

/// These consumers store an offset, and then stop. Each entry is (topic, group, behaviour).
const STOPPED: [(&str, &str, &str); 2] = [(TOPIC, STOPPING, "start"), (PAYMENTS, FORWARDER, "forward")];

/// RocketMQ's own cleaner runs every ten seconds.
const STOCK_CLEANER_TIME: Duration = Duration::from_secs(11);

const PAGE: &str = "docs/retention.md";

pub struct Backlog<'a> {
    cluster: &'a Cluster<'a>,
    /// The ordinary producers have their own Pod, because the broker admits the sends of a forwarder's Pod.
    producers: Traffic<'a>,
    consumers: Traffic<'a>,
    /// The acknowledged messages, by topic.
    journals: BTreeMap<&'static str, PathBuf>,
    /// How many messages each stopped group had read before it stopped.
    read_counts: BTreeMap<&'static str, usize>,
}

impl<'a> Backlog<'a> {
    /// Starts the consumers on empty topics, where they hold nothing. Also creates `other_topic`.
    pub fn start(cluster: &'a Cluster, other_topic: &str) -> Result<Self> {
        let release = cluster.release;
        let mut entries =
            Vec::from([TOPIC, PAYMENTS, FORWARDED, other_topic].map(|it| MetadataEntry::topic(it, QUEUES)));
        let other_group = mixture_group(other_topic);
        let groups = [STOPPING, FORWARDER, ARCHIVE, UNCOMMITTED, ONE_QUEUE, &other_group];
        entries.extend(groups.map(MetadataEntry::consumer_group));
        release.create_missing(&entries)?;

        let producers = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
        let consumers = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
        producers.driver().start_consuming(FORWARDED, ARCHIVE)?;
        for (topic, group, behaviour) in STOPPED {
            consumers.driver().start_consuming_as(topic, group, behaviour)?;
        }
        for group in [TRANSIENT, UNDECLARED] {
            consumers.driver().start_undeclared_consumer(TOPIC, group, "start")?;
        }
        Ok(Self { cluster, producers, consumers, journals: BTreeMap::new(), read_counts: BTreeMap::new() })
    }

    pub fn fill_and_drain(&mut self, measured: &mut Measurements) -> Result<()> {
        self.fill()?;
        self.check_undeclared_and_uncommitted(measured)?;
        self.shorten_retention()?;
        let broadcast = self.consumers.driver().stop_consuming(TOPIC, STOPPING)?.distinct;
        Assertion::Coverage.check(broadcast > 0, || "the broadcast consumer has received nothing".to_owned())?;
        self.release_uncommitted(measured)?;

        let release = self.cluster.release;
        faults::kill_master(release, BROKER_GROUP)?.allow_restart();
        self.await_full()?;
        faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
        self.drain(measured)
    }

    fn fill(&mut self) -> Result<()> {
        let (producer, consumer) = (self.producers.driver(), self.consumers.driver());
        // A broker gives a lite pull consumer the offset 0 only while the queue's first message is in memory.
        for (topic, _) in RATES {
            let journal = wait_for("the first messages", TIMEOUT, || {
                let sent = producer.send(topic, QUEUES, Duration::ZERO, TIMEOUT)?;
                Ok((sent.acknowledged == u64::from(QUEUES)).then_some(sent.file))
            })?;
            self.journals.insert(topic, journal);
        }
        consumer.start_consuming_as(TOPIC, UNCOMMITTED, "uncommitted")?;
        consumer.start_consuming_as(TOPIC, ONE_QUEUE, "one-queue")?;
        for (topic, group) in [(TOPIC, STOPPING), (PAYMENTS, FORWARDER), (TOPIC, TRANSIENT)] {
            let count = parse_acked_messages(&self.journals[topic])?.len();
            consumer.wait_for_received(topic, group, u64::try_from(count)?, TIMEOUT)?;
            consumer.stop_consuming(topic, group)?;
            self.read_counts.insert(group, count);
        }
        consumer.start_consuming_as(TOPIC, STOPPING, "broadcast")?;
        for (topic, rate) in RATES {
            producer.start_producing_at_rate(topic, rate, WITH_ACL.message_bytes)?;
        }
        self.await_full()
    }

    /// Waits until a master rejects sends, both stopped groups hold its log, and no older hold is left.
    fn await_full(&self) -> Result<()> {
        self.cluster.await_report("a volume that the stopped groups have filled", |report| {
            let holds = |group| report.holds.iter().any(|hold| hold.group == group && hold.percent >= 90);
            let is_oldest = report.holds.first().is_some_and(|hold| [TOPIC, PAYMENTS].contains(&&*hold.topic));
            Ok(!report.rejection.is_empty() && holds(STOPPING) && holds(FORWARDER) && is_oldest)
        })
    }

    fn check_undeclared_and_uncommitted(&self, measured: &mut Measurements) -> Result<()> {
        let release = self.cluster.release;
        self.cluster.await_report("the states `uncommitted` and `broadcast`", |report| {
            let holds = report.holds.iter().any(|hold| hold.group == TRANSIENT);
            Assertion::Coverage.check(!holds, || "a transient group holds the log".to_owned())?;
            Ok(report.has_hold(UNCOMMITTED, "uncommitted") && report.has_hold(STOPPING, "broadcast"))
        })?;
        status::expect_words(release, &[UNCOMMITTED, UNDECLARED], measured)?;

        let line = format!("consumer group {UNDECLARED} does not exist");
        let is_logged = release.pod_logs(BROKER_GROUP).contains(&line);
        let received = self.consumers.driver().stop_consuming(TOPIC, UNDECLARED)?.all;
        Assertion::Commands.check(is_logged, || format!("no broker has logged `{line}`"))?;
        Assertion::Accounts.check(received == 0, || format!("an undeclared group has received {received} messages"))
    }

    /// One command would rarely coincide with RocketMQ's cleaner, so its request is repeated meanwhile.
    fn shorten_retention(&self) -> Result<()> {
        let release = self.cluster.release;
        let (address, master) = faults::await_master(release, BROKER_GROUP)?;
        let log = aging::store_of(&master)?.join("commitlog");
        backdate(&log, aging::FILE_AGE)?;
        let files = aging::data_files(&log)?;

        log_progress(mqadmin(release, &format!("updateBrokerConfig -b {address} -k fileReservedTime -v 1"))?.trim());
        let request = Request::new(RequestCode::UpdateBrokerConfig).with_body(b"fileReservedTime=1\n".to_vec());
        let end = Instant::now() + STOCK_CLEANER_TIME;
        while Instant::now() < end {
            // The broker may reject the request.
            let _ = release.with_admin_client(|cluster| cluster.request(&address, &request));
            std::thread::sleep(Duration::from_millis(100));
        }
        let deleted = files.iter().filter(|file| !file.exists()).count();
        Assertion::NothingLost.check(deleted == 0, || format!("{deleted} log files were deleted"))
    }

    fn release_uncommitted(&self, measured: &mut Measurements) -> Result<()> {
        self.release_group(UNCOMMITTED)?;
        let mut count = 0;
        self.cluster.await_report("the release with its count", |report| {
            count = report.released(UNCOMMITTED, "command").unwrap_or(0);
            Ok(count > 0)
        })?;
        let sent = u64::try_from(parse_acked_messages(&self.journals[TOPIC])?.len())?;
        // A send that timed out may have been stored.
        Assertion::Commands.check(count.abs_diff(sent) < sent / 10, || format!("{count} of {sent} were released"))?;
        status::expect_words(self.cluster.release, &[UNCOMMITTED, &count.to_string()], measured)
    }

    /// The command refuses a connected group until its offset has not moved for a minute.
    fn release_group(&self, group: &str) -> Result<()> {
        let guide = GuideSession::open(&self.cluster.release.testbed, PAGE)?;
        let mut error = String::new();
        let released = wait_for(&format!("release of {group}"), TIMEOUT, || {
            let result = guide.run_edited(PAGE, "release", &[("billing", group)]);
            Ok(result.inspect_err(|it| error = format!("{it:#}")).ok().map(drop))
        });
        Assertion::Commands.label_error(released.context(error))
    }

    /// The ordinary producers keep trying until both backlogs from the full volume are consumed.
    fn drain(&self, measured: &mut Measurements) -> Result<()> {
        let begin = Instant::now();
        let ends = STOPPED.map(|(topic, ..)| self.end_offsets(topic));
        for (topic, group, behaviour) in STOPPED {
            self.consumers.driver().start_consuming_as(topic, group, behaviour)?;
        }
        for ((topic, group, _), end) in STOPPED.into_iter().zip(ends) {
            self.await_offsets(topic, group, &end?)?;
        }
        let now = SystemTime::now();
        for (topic, _) in RATES {
            Assertion::Gap.label_error(self.producers.driver().wait_for_acknowledged(topic, now, 10, TIMEOUT))?;
        }
        log_note(measured, format!("both backlogs were consumed, and sends resumed, in {:.0?}", begin.elapsed()));

        let report = Report::fetch(self.cluster.release)?;
        let holds = report.holds.iter().any(|hold| hold.group == UNCOMMITTED);
        Assertion::Commands.check(!holds, || format!("the release of {UNCOMMITTED} has not lasted"))?;
        RATES.iter().try_for_each(|(topic, _)| self.producers.driver().stop_producing(topic).map(drop))
    }

    /// Returns the offset after the last acknowledged message of each queue.
    fn end_offsets(&self, topic: &str) -> Result<BTreeMap<u32, u64>> {
        let positions = parse_acked_messages(&self.journals[topic])?.into_iter().map(|message| message.position);
        Ok(positions.map(|position| (position.queue, position.offset + 1)).collect())
    }

    fn await_offsets(&self, topic: &str, group: &str, ends: &BTreeMap<u32, u64>) -> Result<()> {
        let release = self.cluster.release;
        let (master, _) = faults::await_master(release, BROKER_GROUP)?;
        self.cluster.await_report(&format!("the offsets {ends:?} of {group}"), |_| {
            let mut offsets = release.with_admin_client(|it| it.consumer_offsets(&master)).unwrap_or_default();
            let offsets = offsets.remove(&format!("{topic}@{group}")).unwrap_or_default();
            Ok(ends.iter().all(|(queue, end)| offsets.get(queue).is_some_and(|offset| *offset >= end.cast_signed())))
        })
    }

    pub fn verify(&self, measured: &mut Measurements) -> Result<()> {
        let (producer, consumer) = (self.producers.driver(), self.consumers.driver());
        for (topic, group, _) in STOPPED {
            self.await_offsets(topic, group, &self.end_offsets(topic)?)?;
        }
        let mut first_queue = self.end_offsets(TOPIC)?;
        first_queue.retain(|queue, _| *queue == 0);
        self.await_offsets(TOPIC, ONE_QUEUE, &first_queue)?;
        // The comparison below reports what is missing.
        let forwarded = consumer.stop_consuming(PAYMENTS, FORWARDER)?.distinct;
        let count = forwarded + u64::try_from(self.read_counts[FORWARDER])?;
        let _ = producer.wait_for_received(FORWARDED, ARCHIVE, count, DELIVERY_TIMEOUT);

        let orders = parse_acked_messages(&self.journals[TOPIC])?;
        let payments = parse_acked_messages(&self.journals[PAYMENTS])?;
        let of_first_queue: Vec<_> = orders.iter().filter(|it| it.position.queue == 0).cloned().collect();
        let unread = &orders[self.read_counts[STOPPING]..];
        let readers = [
            (STOPPING, unread, consumer.stop_consuming(TOPIC, STOPPING)?),
            (ONE_QUEUE, &of_first_queue, consumer.stop_consuming(TOPIC, ONE_QUEUE)?),
            (ARCHIVE, &payments, producer.stop_consuming(FORWARDED, ARCHIVE)?),
        ];
        combine_checks(readers.map(|(group, expected, stats)| {
            let (missing, damaged) = (never_received_ids(expected, &stats.file)?.len(), stats.damaged);
            let note = format!("{group} lacks {missing} of {} messages; {damaged} are damaged", expected.len());
            log_note(measured, note.clone());
            Assertion::NothingLost.check(missing == 0 && damaged == 0, || note)
        }))
    }

    /// Prints the counts of each client after a failure.
    pub fn log_counts(&self) {
        for status in [&self.producers, &self.consumers].into_iter().filter_map(|it| it.driver().status().ok()) {
            for (topic, sent) in status.producing {
                log_progress(&format!("{topic}: {}", sent.summary()));
            }
            for (name, received) in status.consuming {
                log_progress(&format!("{name}: {} messages received", received.distinct));
            }
        }
    }
}
