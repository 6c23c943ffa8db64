//! Builds the verdict line and the rows of the tables.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::format::{list, printable};
use super::outcome::Outcome;
use super::questions::Production;
use super::replication::Replication;
use super::snapshot::Broker;
use super::topology::{Group, Topology};
use super::{BrokerGroupStatus, Check, CheckState, ConsumerGroupStatus, Health, consumers, failures};
use crate::diagnostic::{Message, msg};

/// Returns the verdict: one sentence about the overall health, followed by those about consumers and data.
/// `outcomes` and `checks` describe the same checks, in the same order.
pub(super) fn sentences(
    topology: &Topology<'_>,
    health: Health,
    production: &Production<'_>,
    outcomes: &[Outcome],
    checks: &[Check],
) -> Vec<Message> {
    let count = |state| checks.iter().filter(|check| check.state == state).count();
    let health_sentence = match health {
        Health::Healthy if count(CheckState::Ignored) > 0 => msg!("Healthy, apart from the ignored checks."),
        Health::Healthy => msg!("Healthy: all applicable checks passed."),
        Health::Problem => effect_on_producers(topology, production),
        Health::Unknown if failures::has_kind(topology.snapshot, "denied") => {
            msg!("Unknown: the servers rejected the collector's credentials.")
        }
        Health::Unknown if !topology.has_routes => msg!("Unknown: no name server responded."),
        Health::Unknown => {
            msg!("Unknown: {} of {} checks could not be completed.", count(CheckState::Unknown), checks.len())
        }
    };
    let reported = outcomes.iter().zip(checks).filter(|(_, check)| check.state != CheckState::Ignored);
    let headlines = reported.clone().filter_map(|(outcome, _)| outcome.headline.clone());
    let consumer_sentence =
        match reported.flat_map(|(outcome, _)| &outcome.consumer_groups).collect::<BTreeSet<_>>().len() {
            0 if health == Health::Healthy
                && count(CheckState::Ignored) == 0
                && outcomes.iter().any(|outcome| outcome.needs_newer_snapshot) =>
            {
                Some(msg!("This older snapshot cannot answer every question."))
            }
            0 => None,
            1 => Some(msg!("One consumer group has a problem.")),
            count => Some(msg!("{} consumer groups have problems.", count)),
        };
    std::iter::once(health_sentence).chain(consumer_sentence).chain(headlines).collect()
}

fn effect_on_producers(topology: &Topology<'_>, production: &Production<'_>) -> Message {
    match production {
        Production::Unavailable => msg!("Unavailable: producers cannot send."),
        Production::Blocked(groups) => msg!("Degraded: producers cannot send to {}.", list(groups.iter().copied())),
        Production::Uncertain => msg!("Degraded: producers may be affected."),
        Production::Available(groups) if groups.is_empty() => msg!("Degraded: producers can send."),
        Production::Available(_) if topology.groups.len() == 1 => {
            msg!("Degraded: producers can send, but one more broker failure stops them.")
        }
        Production::Available(groups) => {
            msg!("Degraded: producers can send, but one more broker failure blocks {}.", list(groups.iter().copied()))
        }
    }
}

/// Returns the consumer groups that have a backlog or dead letters, with the oldest backlog first.
pub(super) fn consumer_rows(topology: &Topology<'_>) -> Vec<ConsumerGroupStatus> {
    let mut rows = BTreeMap::new();
    for group in topology.snapshot.consumer_groups.iter().flatten() {
        let backlog = group.backlog(topology);
        if backlog.queues.is_empty() && !backlog.is_incomplete && group.dead_letters == 0 {
            continue;
        }
        let retries = backlog.queues.iter().filter(|queue| queue.is_retry());
        let row = ConsumerGroupStatus {
            name: printable(&group.name),
            lag: group.lag,
            oldest_unconsumed_seconds: consumers::oldest(topology, &backlog.queues).map(|(seconds, _)| seconds),
            retries: group.lag.map(|_| retries.fold(0, |sum, queue| queue.lag.saturating_add(sum))),
            dead_letters: (topology.snapshot.revision > 0).then_some(group.dead_letters),
        };
        rows.insert((Reverse(row.oldest_unconsumed_seconds), &group.name), row);
    }
    rows.into_values().collect()
}

/// Returns the row of one broker group in the status table.
pub(super) fn row(topology: &Topology<'_>, group: &Group<'_>) -> BrokerGroupStatus {
    let master = group.master();
    let replication = master.map(|master| Replication::new(topology, group, master));
    let may_be_master = |address: &&str| group.is_master(address).is_none() && !topology.is_broker_down(address);
    let are_masters_known = master.is_some() || !group.registered_masters.iter().any(may_be_master);
    let size_without_master = group.members.len().max(group.declared_size.unwrap_or(0));
    BrokerGroupStatus {
        name: printable(group.name),
        cluster: printable(group.cluster),
        masters: are_masters_known.then(|| group.masters.iter().map(|broker| topology.name(&broker.address)).collect()),
        read_only: master.and_then(Broker::is_read_only),
        in_sync: replication.as_ref().filter(|state| state.unknown == 0).map(|state| state.in_sync),
        replicas: replication.map_or(size_without_master, |state| state.expected),
        disk_percent: group.brokers().filter_map(Broker::disk_percent).max(),
        oldest_message_seconds: master.and_then(|master| topology.stat_age(master, "earliestMessageTimeStamp")),
        retention_hours: master.and_then(Broker::retention_hours),
    }
}
