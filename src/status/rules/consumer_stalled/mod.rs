//! A consumer group whose clients have different subscriptions, or that has stopped consuming a queue.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::status::consumers::{self, Wait};
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::{AssignedQueue, Client, ConsumerGroup, Queue};
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 810, name: "consumer-stalled" };

/// The age of an unconsumed message from which its queue counts as stalled. It is well above the 5 s between offset
/// commits, and the 20 s between rebalances.
const STALL_SECONDS: u64 = 60;

/// A client's filter expression for each topic.
type Subscriptions = BTreeMap<String, String>;

/// Reports each consumer group that has a stalled queue, or whose clients have different subscriptions.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (group, clients) in consumers::assessable(topology, outcome) {
        // `lag-without-consumer` reports a group without clients, and `consumer-behind` a broadcasting group.
        if (clients.is_empty() && !group.has_unregistered_consumer) || group.is_broadcasting() {
            outcome.pass();
            continue;
        }
        let difference = subscription_difference(group, clients);
        if difference.is_none() && !group.shares_queues() && lacks_subscriptions(clients) {
            let reason = msg!("some clients of these consumer groups did not report their subscriptions");
            outcome.unknown(reason, Some(&group.name));
        }
        let stall = stall_finding(topology, group, clients, outcome);
        let name = printable(&group.name);
        let finding = match (stall, difference) {
            (None, None) => {
                outcome.pass();
                continue;
            }
            (Some(stall), None) if group.shares_queues() => {
                stall.help(msg!("look for blocked threads in the application, and check the proxies"))
            }
            (Some(stall), None) if consumers::duplicate_id(clients).is_some() => {
                stall.help(msg!("first give each client of this group its own ID"))
            }
            (Some(stall), None) => stall.help(msg!(
                "look for a blocked thread or a message that keeps failing: `{}`",
                group.mqadmin("consumerStatus") + " -s"
            )),
            (stall, Some(difference)) => {
                let message = msg!("the clients of consumer group `{}` have different subscriptions", name);
                let finding = match stall {
                    Some(stall) => stall.note(message),
                    None => Diagnostic::error(CODE, message).note(msg!("some messages are skipped or never consumed")),
                };
                let help = msg!("give all clients of a group the same topics and tags, or use separate groups");
                difference.into_iter().fold(finding, Diagnostic::note).help(help)
            }
        };
        outcome.report_consumer(&group.name, finding);
    }
}

/// Describes the subscriptions of two clients that differ; `None` if all known subscriptions are equal.
fn subscription_difference(group: &ConsumerGroup, clients: &[Client]) -> Option<[Message; 2]> {
    // A pull consumer that assigns its queues itself has no subscription.
    let is_pull = group.consume_type.as_deref() == Some("CONSUME_ACTIVELY");
    let known = clients.iter().filter_map(|client| Some((&client.id, client.subscriptions.as_ref()?)));
    let mut known = known.filter(|(_, subscriptions)| !is_pull || !subscriptions.is_empty());
    let first = known.next()?;
    let (_, first_subscriptions) = first;
    let expected = normalize(first_subscriptions);
    let second = known.find(|(_, subscriptions)| normalize(subscriptions) != expected)?;
    Some([first, second].map(|(id, subscriptions)| {
        if subscriptions.is_empty() {
            return msg!("client `{}` subscribes to no topic", printable(id));
        }
        let describe = |(topic, filter): (&String, &String)| format!("{topic} ({filter})");
        let topics: Vec<String> = subscriptions.iter().map(describe).collect();
        msg!("client `{}` subscribes to {}", printable(id), list(topics.iter().map(String::as_str)))
    }))
}

/// Returns the set of tags for each topic, so that `a || b` equals `b||a`, and an empty filter equals `*`.
fn normalize(subscriptions: &Subscriptions) -> Vec<(&str, BTreeSet<&str>)> {
    fn tags(filter: &str) -> BTreeSet<&str> {
        filter.split("||").map(str::trim).filter(|tag| !["", "*"].contains(tag)).collect()
    }
    subscriptions.iter().map(|(topic, filter)| (topic.as_str(), tags(filter))).collect()
}

/// Returns true if there are several clients to compare, and the subscriptions of one are unknown.
fn lacks_subscriptions(clients: &[Client]) -> bool {
    let all: BTreeSet<_> = clients.iter().map(|client| &client.id).collect();
    let known: BTreeSet<_> =
        clients.iter().filter(|client| client.subscriptions.is_some()).map(|client| &client.id).collect();
    all.len() > 1 && known != all
}

/// Returns the finding for the queue that has been stalled longest; the caller adds the help text. If the progress of
/// some queue is unknown, also records that in `outcome`.
fn stall_finding(
    topology: &Topology<'_>,
    group: &ConsumerGroup,
    clients: &[Client],
    outcome: &mut Outcome,
) -> Option<Diagnostic> {
    let mut stalled = Vec::new();
    let backlog = group.backlog(topology);
    let mut is_unknown = backlog.is_incomplete;
    // A slow POP consumer does not visit every queue of a topic between two samples.
    let moving = backlog.queues.iter().filter(|queue| group.shares_queues() && queue.has_progressed == Some(true));
    let moving_topics: BTreeSet<_> =
        moving.filter(|queue| queue.wait(topology, STALL_SECONDS) != Wait::Short).map(|queue| &queue.topic).collect();
    for queue in backlog.queues.iter().filter(|queue| !moving_topics.contains(&queue.topic)) {
        match (queue.wait(topology, STALL_SECONDS), queue.has_progressed) {
            // The backlog is recent, or the consumer offset is moving.
            (Wait::Short, _) | (_, Some(true)) => {}
            (Wait::Long(seconds), Some(false)) => stalled.push((seconds, queue)),
            _ => is_unknown = true,
        }
    }
    if is_unknown {
        outcome.unknown(msg!("the progress of these consumer groups is unknown"), Some(&group.name));
    }
    let (seconds, queue) = stalled.iter().max_by_key(|(seconds, _)| *seconds)?;
    let (name, age) = (printable(&group.name), duration(*seconds));
    let message = msg!("consumer group `{}` is stalled: a message in {} has waited {}", name, queue.describe(), age);
    let finding = Diagnostic::error(CODE, message).note(msg!(
        "lag of this queue: {}; stalled queues: {}",
        queue.lag,
        stalled.len()
    ));
    Some(match assignment_note(queue, clients).filter(|_| !group.shares_queues()) {
        Some(note) => finding.note(note),
        None => finding,
    })
}

/// Says which client a queue is assigned to; `None` if that is unknown.
fn assignment_note(queue: &Queue, clients: &[Client]) -> Option<Message> {
    let is_same = |other: &AssignedQueue| {
        (other.id, &other.topic, &other.broker_group) == (queue.id, &queue.topic, &queue.broker_group)
    };
    if let Some(owner) = clients.iter().find(|client| client.queues.iter().flatten().any(is_same)) {
        return Some(msg!("the queue is assigned to client `{}`", printable(&owner.id)));
    }
    let mut group_clients = clients.iter().filter(|client| client.broker_group == queue.broker_group);
    let are_assignments_known = group_clients.all(|client| client.queues.is_some());
    are_assignments_known.then(|| msg!("no client is consuming this queue"))
}
