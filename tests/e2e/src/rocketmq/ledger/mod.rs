//! Compares the messages that brokers acknowledged with those that can be read afterwards.
//!
//! **Invariant:** every acknowledged message must be readable, but a readable message need not be acknowledged. A
//! message may be stored without an acknowledgement, even twice.

pub mod gaps;
pub mod reconciliation;

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result};

/// The position of a message in a topic.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct QueuePosition {
    /// The name of the broker group.
    pub broker: String,
    /// The queue ID within the broker group.
    pub queue: u32,
    /// The offset in the queue.
    pub offset: u64,
}

impl std::fmt::Display for QueuePosition {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} queue {} offset {}", self.broker, self.queue, self.offset)
    }
}

/// A message that a broker acknowledged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AckedMessage {
    pub id: String,
    /// The position that the broker returned.
    pub position: QueuePosition,
    /// The time of the acknowledgement, in Unix milliseconds.
    pub at: u64,
}

/// A message that was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadMessage {
    pub position: QueuePosition,
    pub id: String,
}

/// Parses a producer's journal: a tab-separated file with one line for each acknowledged message.
pub fn parse_acked_messages(file: &Path) -> Result<Vec<AckedMessage>> {
    parse_tsv_file(file, |fields| {
        let [id, broker, queue, offset, acked_at_ms] = fields else { return None };
        let position = parse_position(broker, queue, offset)?;
        Some(AckedMessage { id: (*id).to_owned(), position, at: acked_at_ms.parse().ok()? })
    })
}

/// Returns the IDs of acknowledged messages that a consumer never received. `received_file` lists the received IDs.
pub fn never_received_ids(acknowledged: &[AckedMessage], received_file: &Path) -> Result<Vec<String>> {
    // Each line has one field: a message ID.
    let ids: BTreeSet<String> = parse_tsv_file(received_file, |fields| Some(fields.concat()))?.into_iter().collect();
    let missing = acknowledged.iter().filter(|message| !ids.contains(&message.id));
    Ok(missing.map(|message| message.id.clone()).collect())
}

/// Parses the file in which the Java test client lists every message that it read from a topic.
pub fn parse_read_messages(file: &Path) -> Result<Vec<ReadMessage>> {
    parse_tsv_file(file, |fields| {
        let [broker, queue, offset, id] = fields else { return None };
        Some(ReadMessage { position: parse_position(broker, queue, offset)?, id: (*id).to_owned() })
    })
}

fn parse_position(broker: &str, queue: &str, offset: &str) -> Option<QueuePosition> {
    Some(QueuePosition { broker: broker.to_owned(), queue: queue.parse().ok()?, offset: offset.parse().ok()? })
}

fn parse_tsv_file<T>(file: &Path, parse_record: impl Fn(&[&str]) -> Option<T>) -> Result<Vec<T>> {
    let text = std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    // A test client that was killed or is still writing may leave an incomplete last line.
    let complete_lines = text.rfind('\n').and_then(|end| text.get(..end)).unwrap_or_default();
    let read = |line: &str| {
        let fields: Vec<&str> = line.split('\t').collect();
        parse_record(&fields).with_context(|| format!("{} has the line: {line}", file.display()))
    };
    complete_lines.lines().map(read).collect()
}

#[cfg(test)]
mod tests;
