//! The replies of the Java test client. Timestamps are Unix milliseconds, or 0 if the event has not happened.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::Deserialize;

/// The statistics of a running or finished producer.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ProducerStats {
    /// The topic's journal, which lists every acknowledged message.
    pub file: PathBuf,
    /// The number of completed send attempts.
    pub tried: u64,
    /// The number of sends that returned `SEND_OK`.
    pub acknowledged: u64,
    /// The number of sends that returned another status, by status.
    pub other_statuses: BTreeMap<String, u64>,
    /// The number of failed sends, by error type.
    pub errors: BTreeMap<String, u64>,
    /// The first error message of each type.
    pub error_texts: BTreeMap<String, String>,
    /// When the producer started.
    pub started_ms: u64,
    /// When the producer stopped.
    pub ended_ms: u64,
    /// When the first message was acknowledged.
    pub first_ms: u64,
    /// When the last message was acknowledged.
    pub last_ms: u64,
}

impl ProducerStats {
    /// Returns the acknowledged messages per second, between the first and the last acknowledgement.
    pub fn rate(&self) -> f64 {
        let milliseconds = u32::try_from(self.last_ms.saturating_sub(self.first_ms)).unwrap_or(u32::MAX);
        let intervals = u32::try_from(self.acknowledged.saturating_sub(1)).unwrap_or(u32::MAX);
        if milliseconds == 0 { 0.0 } else { f64::from(intervals) * 1000.0 / f64::from(milliseconds) }
    }

    /// Summarizes the sends: the acknowledged count, and each error type with its count and first message.
    pub fn summary(&self) -> String {
        let errors = self.errors.iter().map(|(kind, count)| {
            let text = self.error_texts.get(kind).map_or("", String::as_str);
            format!("{count} x {kind} ({text})")
        });
        let statuses = self.other_statuses.iter().map(|(status, count)| format!("{count} x {status}"));
        let entries: Vec<String> = errors.chain(statuses).collect();
        let failures = if entries.is_empty() { "no error".to_owned() } else { entries.join(", ") };
        format!("{} of {} sends acknowledged, {failures}", self.acknowledged, self.tried)
    }
}

/// The rates of a load, per second.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct LoadRates {
    pub sends: f64,
    /// The deliveries that the consumer accepted.
    pub deliveries: f64,
}

/// The statistics of a consumer.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ConsumerStats {
    /// The file of distinct message IDs, which is written when the consumer stops.
    pub file: PathBuf,
    /// The number of deliveries, including redeliveries.
    #[serde(rename = "received")]
    pub all: u64,
    /// The number of distinct messages.
    pub distinct: u64,
    /// The number of messages whose body differs from the one that was sent.
    pub damaged: u64,
}

/// The result of reading a whole topic.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TopicContents {
    /// The file with the queue position and ID of every message.
    pub file: PathBuf,
    /// The number of messages whose body differs from the one that was sent.
    pub damaged: u64,
    pub queues: Vec<Queue>,
}

/// A message queue of a topic, as the Java test client reports it.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Queue {
    /// The name of the broker group.
    pub broker: String,
    /// The queue ID within the broker group.
    #[serde(rename = "queue")]
    pub number: u32,
    /// The offset of the oldest retained message.
    pub min: u64,
}

/// The number of messages that were acknowledged since an instant.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AcknowledgedSince {
    pub acknowledged: u64,
}

/// The state of the Java test client's producers and consumers.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Status {
    /// The running producers by topic.
    pub producing: BTreeMap<String, ProducerStats>,
    /// The running consumers, keyed by `TOPIC GROUP`.
    pub consuming: BTreeMap<String, ConsumerStats>,
}
