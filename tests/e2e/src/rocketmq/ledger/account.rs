//! Finds lost, duplicated and misplaced messages.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use super::{Acknowledged, Position, Read};

/// The number of examples in an error message.
const EXAMPLES: usize = 5;

/// The comparison of acknowledged messages with the messages that were read back.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Account {
    /// The number of acknowledged messages.
    pub acknowledged: usize,
    /// The number of distinct messages that were read.
    pub read: usize,
    /// Acknowledged messages that cannot be read.
    pub lost: Vec<Acknowledged>,
    /// Acknowledged messages that retention has deleted: their offset is below the queue's minimum offset.
    pub deleted: Vec<Acknowledged>,
    /// Positions that were acknowledged for more than one message, with the message IDs.
    pub positions_twice: BTreeMap<Position, Vec<String>>,
    /// Messages that were read, but not at their acknowledged position.
    pub elsewhere: Vec<Acknowledged>,
    /// The number of messages that were read more than once.
    pub read_again: usize,
    /// The number of messages that were stored although the producer received no acknowledgement.
    pub unacknowledged: usize,
}

impl Account {
    /// Compares the lists. `min_offsets` holds the minimum offset of each queue, by broker group and queue ID.
    pub fn new(acknowledged: &[Acknowledged], read: &[Read], first: &BTreeMap<(String, u32), u64>) -> Self {
        let mut places: BTreeMap<&str, BTreeSet<&Position>> = BTreeMap::new();
        for read in read {
            places.entry(&read.id).or_default().insert(&read.position);
        }
        let mut account = Self { acknowledged: acknowledged.len(), read: places.len(), ..Self::default() };
        for message in acknowledged {
            let position = &message.position;
            let begin = first.get(&(position.broker.clone(), position.queue)).copied().unwrap_or(0);
            match places.get(message.id.as_str()) {
                Some(found) if found.contains(position) => {}
                Some(_) => account.elsewhere.push(message.clone()),
                None if position.offset < begin => account.deleted.push(message.clone()),
                None => account.lost.push(message.clone()),
            }
        }
        let known: BTreeSet<&str> = acknowledged.iter().map(|message| message.id.as_str()).collect();
        account.positions_twice = positions_twice(acknowledged);
        account.read_again = places.values().filter(|found| found.len() > 1).count();
        account.unacknowledged = places.keys().filter(|id| !known.contains(*id)).count();
        account
    }

    /// Describes the lost messages, with examples and the period in which they were acknowledged.
    pub fn lost_text(&self) -> String {
        let mut text = format!("{} of {} acknowledged messages cannot be read", self.lost.len(), self.acknowledged);
        let times = || self.lost.iter().map(|message| message.at);
        if let (Some(first), Some(last)) = (times().min(), times().max()) {
            let _ = write!(text, "; they were acknowledged from {first} to {last} (ms since 1970)");
        }
        for message in self.lost.iter().take(EXAMPLES) {
            let _ = write!(text, "\n  {} at {}, acknowledged at {}", message.id, message.position, message.at);
        }
        text
    }

    /// Describes the duplicate positions and the misplaced messages.
    pub fn positions_text(&self) -> String {
        let (twice, elsewhere) = (self.positions_twice.len(), self.elsewhere.len());
        let mut text = format!(
            "{twice} positions were acknowledged for more than one message, and {elsewhere} messages stand elsewhere \
             than acknowledged"
        );
        for (position, ids) in self.positions_twice.iter().take(EXAMPLES) {
            let _ = write!(text, "\n  {position}: {}", ids.join(", "));
        }
        for message in self.elsewhere.iter().take(EXAMPLES) {
            let _ = write!(text, "\n  {} is not at {}", message.id, message.position);
        }
        text
    }
}

fn positions_twice(acknowledged: &[Acknowledged]) -> BTreeMap<Position, Vec<String>> {
    let mut ids: BTreeMap<Position, Vec<String>> = BTreeMap::new();
    for message in acknowledged {
        ids.entry(message.position.clone()).or_default().push(message.id.clone());
    }
    ids.retain(|_, ids| ids.len() > 1);
    ids
}
