//! The facts that the consumer checks share.

use std::collections::{BTreeMap, BTreeSet};

use super::cleaner::is_sample_group;
use super::format::printable;
use super::outcome::Outcome;
use super::snapshot::{Client, ConsumerGroup, Queue};
use super::topology::Topology;
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::{Message, msg};

/// The age from which a backlog is reported even though it moves. The collector uses the same limit.
pub(super) const OVERDUE_SECONDS: u64 = 300;

/// The number of lagging queues that the collector lists for each consumer group.
const MAX_LISTED_QUEUES: usize = 16;

/// Returns the consumer groups whose connections are known. Records the other groups, and any masters whose consumer
/// offsets are missing, in `outcome`.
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
        if let Some(clients) = &group.clients {
            assessable.push((group, clients.as_slice()));
        } else {
            outcome.unknown(msg!("the clients of these consumer groups are unknown"), name);
        }
    }
    assessable
}

/// Returns the names of the consumer groups that are known to have a consumer.
pub(super) fn connected<'a>(topology: &Topology<'a>) -> BTreeSet<&'a str> {
    let groups = topology.snapshot.consumer_groups.iter().flatten();
    let has_clients = |group: &ConsumerGroup| group.clients.as_ref().is_some_and(|clients| !clients.is_empty());
    groups
        .filter(|group| has_clients(group) || group.has_unregistered_consumer)
        .map(|group| group.name.as_str())
        .collect()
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
    pub(super) fn is_retry(&self) -> bool {
        self.topic.starts_with("%RETRY%")
    }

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

/// Returns the queue whose oldest unconsumed message is known to have waited longest, with that time in seconds.
pub(super) fn oldest<'a>(topology: &Topology<'_>, queues: &[&'a Queue]) -> Option<(u64, &'a Queue)> {
    let ages = queues.iter().filter_map(|queue| Some((topology.age(queue.oldest_unconsumed?)?, *queue)));
    ages.max_by_key(|(seconds, _)| *seconds)
}

/// The lagging queues of a consumer group.
#[derive(Default)]
pub(super) struct Backlog<'a> {
    /// The queues that the group is expected to consume.
    pub(super) queues: Vec<&'a Queue>,
    /// The topics to which no connected client subscribes any more.
    pub(super) unsubscribed: BTreeSet<&'a str>,
    /// True if the group may have a backlog for which no queue is listed.
    pub(super) is_incomplete: bool,
}

impl ConsumerGroup {
    pub(super) fn is_broadcasting(&self) -> bool {
        self.message_model.as_deref() == Some("BROADCASTING")
    }

    /// Returns true for POP and gRPC consumers, which share all queues.
    pub(super) fn shares_queues(&self) -> bool {
        self.consume_type.as_deref() == Some("CONSUME_POP") || self.has_unregistered_consumer
    }

    /// Returns true if the cleaners are known not to keep this queue's backlog for the group.
    pub(super) fn is_unheld(&self, topology: &Topology<'_>, queue: &Queue) -> bool {
        // A cleaner may not have seen a recent backlog yet.
        let is_old = queue.has_expired || matches!(queue.wait(topology, OVERDUE_SECONDS), Wait::Long(_));
        is_sample_group(&self.name) || (is_old && topology.holds_nothing(&queue.broker_group, &self.name))
    }

    /// Returns the backlog by the brokers' consumer offsets, which broadcasting consumers do not use.
    pub(super) fn backlog(&self, topology: &Topology<'_>) -> Backlog<'_> {
        let mut backlog = Backlog::default();
        if self.is_broadcasting() {
            return backlog;
        }
        let subscribed = self.subscribed_topics();
        for queue in self.queues.iter().filter(|queue| queue.lag > 0) {
            let is_subscribed = subscribed.as_ref().is_none_or(|topics| topics.contains(queue.topic.as_str()));
            if is_subscribed || queue.is_retry() || queue.has_progressed == Some(true) {
                backlog.queues.push(queue);
            } else {
                backlog.unsubscribed.insert(&queue.topic);
            }
        }
        let listed_lag = self.queues.iter().fold(0, |sum: i64, queue| sum.saturating_add(queue.lag));
        let lists_all_topics =
            topology.snapshot.revision > 0 && (1..MAX_LISTED_QUEUES).contains(&backlog.unsubscribed.len());
        backlog.is_incomplete =
            self.lag.is_none_or(|lag| lag > listed_lag && backlog.queues.is_empty() && !lists_all_topics);
        backlog
    }

    /// Returns the topics of all clients; `None` if there is no client, or if one did not name its topics.
    fn subscribed_topics(&self) -> Option<BTreeSet<&str>> {
        let mut topics = BTreeSet::new();
        for client in self.clients.as_ref()? {
            let subscriptions = client.subscriptions.as_ref().filter(|subscriptions| !subscriptions.is_empty())?;
            topics.extend(subscriptions.keys().map(String::as_str));
            topics.extend(client.queues.iter().flatten().map(|queue| queue.topic.as_str()));
        }
        (!topics.is_empty() && !self.has_unregistered_consumer).then_some(topics)
    }

    /// Returns the `mqadmin` command line that runs `subcommand` for this group.
    pub(super) fn mqadmin(&self, subcommand: &str) -> String {
        format!("mqadmin {subcommand} -g {}", shell_quote(&printable(&self.name)))
    }
}
