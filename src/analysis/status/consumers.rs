//! The facts that the three consumer checks share.

use std::collections::{BTreeMap, BTreeSet};

use super::format::printable;
use super::outcome::Outcome;
use super::snapshot::{Client, ConsumerGroup, Queue};
use super::topology::Topology;
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::{Message, msg};

/// Returns the consumer groups that a check can assess, each with its connections. Records the other groups, and any
/// masters whose consumer offsets are missing, in `outcome`.
pub(super) fn assessable<'a>(topology: &Topology<'a>, outcome: &mut Outcome) -> Vec<(&'a ConsumerGroup, &'a [Client])> {
    if !topology.require_brokers(outcome) {
        return Vec::new();
    }
    let snapshot = topology.snapshot;
    let mut is_complete = true;
    for group in topology.groups.values() {
        let has_offsets = group.master().is_some_and(|master| master.has_consumer_stats == Some(true));
        if !has_offsets || snapshot.consumer_groups.is_none() {
            is_complete = false;
            outcome.unknown(msg!("the consumer offsets of these broker groups are missing"), Some(group.name));
        }
    }
    let groups = snapshot.consumer_groups.as_deref().unwrap_or_default();
    if is_complete && groups.is_empty() && snapshot.consumer_group_count == Some(0) {
        outcome.not_applicable(msg!("the cluster has no consumer groups"), None);
    }
    let mut assessable = Vec::new();
    for group in groups {
        let name = Some(group.name.as_str());
        if group.message_model.as_deref() == Some("BROADCASTING") {
            outcome.not_applicable(msg!("broadcasting consumers keep their own offsets"), name);
        } else if group.consume_type.as_deref() == Some("CONSUME_POP") || group.has_unregistered_consumer {
            outcome
                .not_applicable(msg!("POP, gRPC and proxied consumers have no queue assignment on the brokers"), name);
        } else if let Some(clients) = &group.clients {
            assessable.push((group, clients.as_slice()));
        } else {
            outcome.unknown(msg!("the clients of these consumer groups are unknown"), name);
        }
    }
    assessable
}

/// Returns a client ID that several clients use, with their addresses.
pub(super) fn duplicate_id(clients: &[Client]) -> Option<(&str, BTreeSet<&str>)> {
    // A client has one connection to each master, so only connections to the same master are compared.
    let mut connections: BTreeMap<(&str, &str), BTreeSet<&str>> = BTreeMap::new();
    for client in clients {
        connections.entry((&client.id, &client.broker_group)).or_default().insert(&client.address);
    }
    connections.into_iter().find(|(_, addresses)| addresses.len() > 1).map(|((id, _), addresses)| (id, addresses))
}

/// How long a queue's oldest unconsumed message has waited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wait {
    /// Less than the caller's threshold.
    Short,
    /// At least the threshold: this many seconds.
    Long(u64),
    Unknown,
}

impl Queue {
    /// Returns how long the queue's oldest unconsumed message has waited, compared with `threshold_seconds`.
    pub(super) fn wait(&self, topology: &Topology<'_>, threshold_seconds: u64) -> Wait {
        let age = |time: Option<i64>| topology.age(time?);
        match (age(self.oldest_unconsumed), age(self.last_consumed)) {
            (Some(seconds), _) if seconds >= threshold_seconds => Wait::Long(seconds),
            (Some(_), _) => Wait::Short,
            // The unconsumed messages are newer than the last consumed one. On a quiet topic, they can be much newer.
            (None, Some(seconds)) if seconds < threshold_seconds => Wait::Short,
            (None, _) => Wait::Unknown,
        }
    }

    pub(super) fn describe(&self) -> Message {
        msg!("queue {} of topic `{}` on `{}`", self.id, printable(&self.topic), printable(&self.broker_group))
    }
}

impl ConsumerGroup {
    /// Returns the `mqadmin` command line that runs `subcommand` for this group.
    pub(super) fn mqadmin(&self, subcommand: &str) -> String {
        format!("mqadmin {subcommand} -g {}", shell_quote(&printable(&self.name)))
    }
}
