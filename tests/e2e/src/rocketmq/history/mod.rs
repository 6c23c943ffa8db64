//! Checks the history that the clients of a mixed workload record.
//!
//! Each line has five tab-separated fields: Unix milliseconds, event, topic, message number and a detail. The clients
//! only record; every verdict is made here.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::fs::File;
use std::io::Read as _;
use std::ops::Range;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};

use crate::report::assertion::{Assertion, combine_checks};
use stall::Stalls;

mod stall;
#[cfg(test)]
mod tests;

/// Ordered messages keep their order if their numbers are equal modulo this.
const ORDER_KEYS: u64 = 4;

/// How long a consumer may receive nothing while a message is available to it.
pub const STALL_LIMIT: Duration = Duration::from_mins(2);

/// The delay of a delayed or timer message.
const DELAY_MS: u64 = 5000;

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Returns the consumer group with which the clients read a topic.
pub fn mixture_group(topic: &str) -> String {
    format!("mixture-{topic}")
}

/// The events of several clients, by topic.
#[derive(Debug, Default)]
pub struct History {
    /// Each file, and its last line if that is incomplete.
    files: Vec<(File, Vec<u8>)>,
    topics: BTreeMap<String, Topic>,
}

#[derive(Debug, Default)]
struct Topic {
    is_sending: bool,
    messages: BTreeMap<u64, Message>,
    /// The message numbers, in the order in which they were first consumed.
    consumption_order: Vec<u64>,
    last_acknowledged_ms: Option<u64>,
    last_delivered_ms: Option<u64>,
    stalls: Stalls,
    longest_pause_ms: u64,
    longest_pause_start_ms: u64,
    errors: BTreeMap<String, u64>,
}

#[derive(Debug, Default)]
struct Message {
    acknowledged_ms: Option<u64>,
    /// When a consumer should get the message. It is 0 if the message is late on purpose.
    due_ms: u64,
    is_rolled_back: bool,
    first_consumed_ms: u64,
    consumed: u32,
    rejected: u32,
    is_dead_lettered: bool,
}

impl Message {
    fn is_lost(&self) -> bool {
        self.acknowledged_ms.is_some() && !(self.is_rolled_back || self.consumed > 0 || self.is_dead_lettered)
    }
}

/// What happened to the messages of one topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TopicStats {
    /// The number of acknowledged messages, without transactions that were rolled back.
    pub acknowledged: usize,
    /// The acknowledgement time of each message that was neither consumed nor dead-lettered, in order.
    pub lost: Vec<u64>,
    /// The highest number of times that a consumer rejected a lost message.
    pub lost_after_rejections: u32,
    /// The number of messages that were consumed more than once.
    pub twice: usize,
    /// The number of messages that a consumer rejected, and later consumed.
    pub retried: usize,
    pub dead_lettered: usize,
    /// The number of transactions that were stored, and then rolled back.
    pub rolled_back: usize,
    /// The number of transactions that were rolled back, and still delivered.
    pub leaked: usize,
    /// The number of ordered messages that were first consumed after a later message with the same key.
    pub disordered: usize,
    /// The longest interval between two acknowledgements, in milliseconds.
    pub longest_ms: u64,
    /// When that interval began, in Unix milliseconds. It shows which fault caused the pause.
    pub longest_start_ms: u64,
    /// The longest time from the start of a send, or the end of its delay, to the delivery, in milliseconds.
    pub delay_ms: u64,
    /// The longest time in which the consumer received nothing while a message was available, in milliseconds.
    pub stall_ms: u64,
    /// When that time ended, in Unix milliseconds.
    pub stall_end_ms: u64,
    /// The number of failed sends, by error.
    pub errors: BTreeMap<String, u64>,
}

impl History {
    /// Adds a client's file, which may still grow.
    pub fn follow(&mut self, path: &Path) -> Result<()> {
        self.files.push((File::open(path).with_context(|| format!("cannot open {}", path.display()))?, Vec::new()));
        Ok(())
    }

    /// Reads the lines that the clients have added.
    fn update(&mut self) -> Result<()> {
        let mut lines = Vec::new();
        for (file, pending) in &mut self.files {
            file.read_to_end(pending)?;
            let complete = pending.iter().rposition(|byte| *byte == b'\n').map_or(0, |index| index + 1);
            lines.extend(pending.drain(..complete));
        }
        String::from_utf8_lossy(&lines).lines().try_for_each(|line| self.record(line).context(line.to_owned()))
    }

    fn record(&mut self, line: &str) -> Result<()> {
        let fields: Vec<&str> = line.splitn(5, '\t').collect();
        let [time, event, topic, number, detail] = fields[..] else { bail!("a history line needs five fields") };
        let (time, number): (u64, u64) = (time.parse()?, number.parse()?);
        let is_transactional = topic.ends_with("transactional");
        let topic = self.topics.entry(topic.to_owned()).or_default();
        let message = topic.messages.entry(number).or_default();
        if event == "consumed" || event == "rejected" {
            // No fault follows the end of sending, but an open transaction still waits for its check.
            topic.stalls.on_delivery(time, !topic.is_sending && !is_transactional);
            topic.last_delivered_ms = Some(time);
        }
        match event {
            "started" => topic.is_sending = true,
            "stopped" => topic.is_sending = false,
            // The end of an error often names a port or a duration, which would make each error unique.
            "failed" => *topic.errors.entry(detail.chars().take(120).collect()).or_default() += 1,
            "acknowledged" => {
                (message.acknowledged_ms, message.due_ms) = (Some(time), detail.parse()?);
                if !message.is_rolled_back && message.consumed + message.rejected == 0 {
                    topic.stalls.on_available(time);
                }
                let pause = time.saturating_sub(topic.last_acknowledged_ms.replace(time).unwrap_or(time));
                if pause > topic.longest_pause_ms {
                    (topic.longest_pause_ms, topic.longest_pause_start_ms) = (pause, time - pause);
                }
            }
            "consumed" => {
                if message.consumed == 0 {
                    message.first_consumed_ms = time;
                    topic.consumption_order.push(number);
                }
                message.consumed += 1;
            }
            "rejected" => message.rejected += 1,
            "rolled-back" => message.is_rolled_back = true,
            "dead-lettered" => message.is_dead_lettered = true,
            _ => bail!("unknown event"),
        }
        Ok(())
    }

    /// Returns those of `topics` that have no acknowledgement at or after a time.
    pub fn stalled_topics<'a>(&mut self, topics: &'a [String], since_ms: u64) -> Result<Vec<&'a String>> {
        self.update()?;
        let last_ms = |name: &String| self.topics.get(name).and_then(|topic| topic.last_acknowledged_ms);
        Ok(topics.iter().filter(|name| last_ms(name).is_none_or(|time| time < since_ms)).collect())
    }

    /// Returns those of `topics` that have no delivery at or after a time.
    pub fn idle_consumers<'a>(&mut self, topics: &'a [String], since_ms: u64) -> Result<Vec<&'a String>> {
        self.update()?;
        let last_ms = |name: &String| self.topics.get(name).and_then(|topic| topic.last_delivered_ms);
        Ok(topics.iter().filter(|name| last_ms(name).is_none_or(|time| time < since_ms)).collect())
    }

    /// Returns the times of all acknowledgements in a period, in order.
    pub fn acknowledgement_times(&mut self, period_ms: &Range<u64>) -> Result<Vec<u64>> {
        self.update()?;
        let messages = self.topics.values().flat_map(|topic| topic.messages.values());
        let mut times: Vec<u64> = messages.filter_map(|message| message.acknowledged_ms).collect();
        times.retain(|time| period_ms.contains(time));
        times.sort_unstable();
        Ok(times)
    }

    /// Returns the messages of a topic that were acknowledged in a period, and not rolled back.
    pub fn acknowledged_numbers(&mut self, topic: &str, period_ms: &Range<u64>) -> Result<BTreeSet<u64>> {
        self.numbers(topic, |message| {
            !message.is_rolled_back && message.acknowledged_ms.is_some_and(|time| period_ms.contains(&time))
        })
    }

    /// Returns the messages of a topic that were consumed, including those of other producers.
    pub fn consumed_numbers(&mut self, topic: &str) -> Result<BTreeSet<u64>> {
        self.numbers(topic, |message| message.consumed > 0)
    }

    /// Returns how many messages of a topic a consumer has failed.
    pub fn count_rejected(&mut self, topic: &str) -> Result<usize> {
        self.update()?;
        Ok(self.topics.get(topic).map_or(0, |topic| topic.messages.values().filter(|it| it.rejected > 0).count()))
    }

    fn numbers(&mut self, topic: &str, filter: impl Fn(&Message) -> bool) -> Result<BTreeSet<u64>> {
        self.update()?;
        let messages = &self.topics.get(topic).with_context(|| format!("no history of {topic}"))?.messages;
        Ok(messages.iter().filter(|(_, message)| filter(message)).map(|(number, _)| *number).collect())
    }

    /// Returns the topics that have a message which was both sent and acknowledged within a period.
    pub fn topics_written_during(&mut self, period_ms: &Range<u64>) -> Result<Vec<String>> {
        self.update()?;
        let mut written = Vec::new();
        for (name, topic) in &self.topics {
            // A message is due at most its delay after the start of its send.
            let mut later = topic.messages.values().filter(|message| message.due_ms >= period_ms.start + DELAY_MS);
            if later.any(|message| message.acknowledged_ms.is_some_and(|time| time < period_ms.end)) {
                written.push(name.clone());
            }
        }
        Ok(written)
    }

    /// Waits until every topic has `count` acknowledgements outside rollbacks, or until the timeout.
    pub fn await_count(&mut self, count: usize, timeout: Duration) -> Result<()> {
        let begin = Instant::now();
        loop {
            self.update()?;
            if self.stats().values().all(|stats| stats.acknowledged >= count) || begin.elapsed() > timeout {
                return Ok(());
            }
            sleep(POLL_INTERVAL);
        }
    }

    /// Waits until the producers have stopped and no message is outstanding, or until the timeout.
    pub fn await_delivery(&mut self, timeout: Duration) -> Result<BTreeMap<String, TopicStats>> {
        let begin = Instant::now();
        loop {
            self.update()?;
            let is_open = |topic: &Topic| topic.is_sending || topic.messages.values().any(Message::is_lost);
            if !self.topics.values().any(is_open) || begin.elapsed() > timeout {
                return Ok(self.stats());
            }
            sleep(POLL_INTERVAL);
        }
    }

    fn stats(&self) -> BTreeMap<String, TopicStats> {
        self.topics.iter().map(|(name, topic)| (name.clone(), topic.stats(name.ends_with("ordered")))).collect()
    }
}

impl Topic {
    fn stats(&self, is_ordered: bool) -> TopicStats {
        let mut stats = TopicStats {
            disordered: if is_ordered { self.count_disordered() } else { 0 },
            longest_ms: self.longest_pause_ms,
            longest_start_ms: self.longest_pause_start_ms,
            stall_ms: self.stalls.longest_ms,
            stall_end_ms: self.stalls.longest_end_ms,
            errors: self.errors.clone(),
            ..TopicStats::default()
        };
        for message in self.messages.values() {
            stats.leaked += usize::from(message.is_rolled_back && message.consumed + message.rejected > 0);
            stats.twice += usize::from(message.consumed > 1);
            let Some(acknowledged_ms) = message.acknowledged_ms else { continue };
            if message.is_rolled_back {
                stats.rolled_back += 1;
                continue;
            }
            stats.acknowledged += 1;
            if message.is_lost() {
                stats.lost.push(acknowledged_ms);
                stats.lost_after_rejections = stats.lost_after_rejections.max(message.rejected);
            }
            stats.retried += usize::from(message.rejected > 0 && message.consumed > 0);
            stats.dead_lettered += usize::from(message.is_dead_lettered);
            if message.due_ms > 0 {
                stats.delay_ms = stats.delay_ms.max(message.first_consumed_ms.saturating_sub(message.due_ms));
            }
        }
        stats.lost.sort_unstable();
        stats
    }

    /// Ignores messages without an acknowledgement: a send that timed out may be stored after the next one.
    fn count_disordered(&self) -> usize {
        let mut latest_by_key = BTreeMap::new();
        let mut count = 0;
        for &number in self.consumption_order.iter().filter(|number| self.messages[*number].acknowledged_ms.is_some()) {
            let latest = latest_by_key.entry(number % ORDER_KEYS).or_insert(number);
            count += usize::from(*latest > number);
            *latest = number.max(*latest);
        }
        count
    }
}

impl TopicStats {
    /// Fails if a message was lost, delivered out of order or delivered after a rollback, or if the consumer stalled.
    /// Also fails unless at least `minimum` messages took the path that the topic is named after.
    pub fn check(&self, topic: &str, minimum: usize) -> Result<()> {
        let describe = || format!("{topic}: {self}");
        let covered = if topic.ends_with("retried") {
            self.retried
        } else if topic.ends_with("dead-lettered") {
            self.dead_lettered
        } else if topic.ends_with("transactional") && self.rolled_back == 0 {
            0
        } else {
            self.acknowledged
        };
        combine_checks([
            Assertion::NothingLost.check(self.lost.is_empty(), describe),
            Assertion::Order.check(self.disordered == 0, describe),
            Assertion::RolledBack.check(self.leaked == 0, describe),
            Assertion::Stall.check(Duration::from_millis(self.stall_ms) < STALL_LIMIT, describe),
            Assertion::Coverage.check(covered >= minimum, describe),
        ])
    }

    pub fn failed_sends(&self) -> u64 {
        self.errors.values().sum()
    }
}

impl fmt::Display for TopicStats {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} acknowledged, {} lost", self.acknowledged, self.lost.len())?;
        if let (Some(first), Some(last)) = (self.lost.first(), self.lost.last()) {
            let (first, last, rejections) = (clock_time(*first), clock_time(*last), self.lost_after_rejections);
            write!(out, " (acknowledged from {first} to {last}, rejected up to {rejections} times)")?;
        }
        for (count, label) in [
            (self.twice, "twice"),
            (self.retried, "retried"),
            (self.dead_lettered, "dead-lettered"),
            (self.rolled_back, "rolled back"),
            (self.leaked, "delivered after a rollback"),
            (self.disordered, "out of order"),
        ] {
            if count > 0 {
                write!(out, ", {count} {label}")?;
            }
        }
        write!(out, ", {} ms without a send from {}", self.longest_ms, clock_time(self.longest_start_ms))?;
        write!(out, ", {} ms without a delivery until {}", self.stall_ms, clock_time(self.stall_end_ms))?;
        write!(out, ", consumer delay {} ms", self.delay_ms)?;
        match self.errors.iter().max_by_key(|(_, count)| **count) {
            Some((text, count)) => write!(out, ", {} failed sends ({count} x {text})", self.failed_sends()),
            None => Ok(()),
        }
    }
}

/// Formats Unix milliseconds as the time of day in UTC, like the servers' logs.
pub fn clock_time(unix_ms: u64) -> String {
    let seconds = unix_ms / 1000;
    format!("{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60)
}
