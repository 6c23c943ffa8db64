//! Finds lost, duplicated and misplaced messages.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use super::{AckedMessage, QueuePosition, ReadMessage};

/// The maximum number of affected messages that an error lists as examples.
const MAX_EXAMPLES: usize = 5;

/// The comparison of acknowledged messages with the messages that were read back.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reconciliation {
    /// The number of acknowledged messages.
    pub acknowledged: usize,
    /// The number of distinct messages that were read.
    pub read: usize,
    /// Acknowledged messages that cannot be read.
    pub lost: Vec<AckedMessage>,
    /// Acknowledged messages that retention has deleted: their offset is below the queue's minimum offset.
    pub deleted: Vec<AckedMessage>,
    /// Positions that were acknowledged for more than one message, with the message IDs.
    pub duplicate_positions: BTreeMap<QueuePosition, Vec<String>>,
    /// Messages that were read, but not at their acknowledged position.
    pub misplaced: Vec<AckedMessage>,
    /// The number of messages that were read more than once.
    pub read_again: usize,
    /// The number of messages that were stored although the producer received no acknowledgement.
    pub unacknowledged: usize,
}

impl Reconciliation {
    /// Compares the acknowledged messages with the messages that were read back.
    /// `min_offsets` maps (broker group, queue ID) to the queue's minimum offset.
    pub fn new(
        acknowledged: &[AckedMessage],
        read: &[ReadMessage],
        min_offsets: &BTreeMap<(String, u32), u64>,
    ) -> Self {
        let mut positions_by_id: BTreeMap<&str, BTreeSet<&QueuePosition>> = BTreeMap::new();
        for message in read {
            positions_by_id.entry(&message.id).or_default().insert(&message.position);
        }
        let mut reconciliation =
            Self { acknowledged: acknowledged.len(), read: positions_by_id.len(), ..Self::default() };
        for message in acknowledged {
            let position = &message.position;
            let min_offset = min_offsets.get(&(position.broker.clone(), position.queue)).copied().unwrap_or(0);
            match positions_by_id.get(message.id.as_str()) {
                // The message is stored at its acknowledged position, as it should be.
                Some(positions) if positions.contains(position) => {}
                Some(_) => reconciliation.misplaced.push(message.clone()),
                None if position.offset < min_offset => reconciliation.deleted.push(message.clone()),
                None => reconciliation.lost.push(message.clone()),
            }
        }
        let acknowledged_ids: BTreeSet<&str> = acknowledged.iter().map(|message| message.id.as_str()).collect();
        reconciliation.duplicate_positions = duplicate_positions(acknowledged);
        reconciliation.read_again = positions_by_id.values().filter(|positions| positions.len() > 1).count();
        reconciliation.unacknowledged = positions_by_id.keys().filter(|id| !acknowledged_ids.contains(*id)).count();
        reconciliation
    }

    /// Describes the lost messages, with examples and the period in which they were acknowledged.
    pub fn describe_lost(&self) -> String {
        let mut text = format!("{} of {} acknowledged messages cannot be read", self.lost.len(), self.acknowledged);
        let ack_times_ms = || self.lost.iter().map(|message| message.at);
        if let (Some(first), Some(last)) = (ack_times_ms().min(), ack_times_ms().max()) {
            let _ = write!(text, "; they were acknowledged from {first} to {last} (ms since 1970)");
        }
        for message in self.lost.iter().take(MAX_EXAMPLES) {
            let _ = write!(text, "\n  {} at {}, acknowledged at {}", message.id, message.position, message.at);
        }
        text
    }

    /// Describes the queue offsets that were acknowledged for several messages, and the messages that are stored at
    /// another offset than the acknowledged one.
    pub fn describe_positions(&self) -> String {
        let (twice, misplaced) = (self.duplicate_positions.len(), self.misplaced.len());
        let mut text = format!(
            "{twice} positions were acknowledged for more than one message, and {misplaced} messages stand elsewhere \
             than acknowledged"
        );
        for (position, ids) in self.duplicate_positions.iter().take(MAX_EXAMPLES) {
            let _ = write!(text, "\n  {position}: {}", ids.join(", "));
        }
        for message in self.misplaced.iter().take(MAX_EXAMPLES) {
            let _ = write!(text, "\n  {} is not at {}", message.id, message.position);
        }
        text
    }
}

/// Returns the queue positions that were acknowledged for more than one message, with the IDs of those messages.
fn duplicate_positions(acknowledged: &[AckedMessage]) -> BTreeMap<QueuePosition, Vec<String>> {
    let mut ids_by_position: BTreeMap<QueuePosition, Vec<String>> = BTreeMap::new();
    for message in acknowledged {
        ids_by_position.entry(message.position.clone()).or_default().push(message.id.clone());
    }
    ids_by_position.retain(|_, ids| ids.len() > 1);
    ids_by_position
}
