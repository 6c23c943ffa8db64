//! Builds the verdict line and the rows of the broker group table.

use super::format::{list, printable};
use super::outcome::Outcome;
use super::replication::Replication;
use super::snapshot::Broker;
use super::topology::{Group, Topology};
use super::{BrokerGroupStatus, Check, CheckState, Health, failures};
use crate::collect::CollectOrdered;
use crate::diagnostic::{Message, msg};

/// Returns the verdict: one sentence about the overall health, and a second one if consumer groups have problems.
/// `outcomes` and `checks` describe the same checks, in the same order.
pub(super) fn sentences(
    topology: &Topology<'_>,
    health: Health,
    outcomes: &[Outcome],
    checks: &[Check],
) -> Vec<Message> {
    let count = |state| checks.iter().filter(|check| check.state == state).count();
    let health_sentence = match health {
        Health::Healthy if count(CheckState::Ignored) > 0 => msg!("Healthy, apart from the ignored checks."),
        Health::Healthy => msg!("Healthy: all applicable checks passed."),
        Health::Problem => effect_on_producers(topology, outcomes),
        Health::Unknown if failures::has_kind(topology.snapshot, "denied") => {
            msg!("Unknown: the servers rejected the collector's credentials.")
        }
        Health::Unknown if !topology.has_routes => msg!("Unknown: no name server responded."),
        Health::Unknown => {
            msg!("Unknown: {} of {} checks could not be completed.", count(CheckState::Unknown), checks.len())
        }
    };
    let reported = outcomes.iter().zip(checks).filter(|(_, check)| check.state != CheckState::Ignored);
    let consumer_sentence = match reported.flat_map(|(outcome, _)| &outcome.consumer_groups).collect_set().len() {
        0 => None,
        1 => Some(msg!("One consumer group has a problem.")),
        count => Some(msg!("{} consumer groups have problems.", count)),
    };
    std::iter::once(health_sentence).chain(consumer_sentence).collect()
}

/// Describes the state of producers. Uses all checks, including ignored ones, so that the sentence stays accurate.
fn effect_on_producers(topology: &Topology<'_>, outcomes: &[Outcome]) -> Message {
    let blocked = outcomes.iter().flat_map(|outcome| &outcome.blocked_groups).map(String::as_str).collect_set();
    if blocked.len() == topology.groups.len() && topology.has_routes {
        return msg!("Unavailable: producers cannot send.");
    }
    if !blocked.is_empty() {
        return msg!("Degraded: producers cannot send to {}.", list(blocked.into_iter()));
    }
    let may_be_affected = || msg!("Degraded: producers may be affected.");
    let mut without_spare = Vec::new();
    for group in topology.groups.values() {
        let master = group.master().filter(|master| group.masters.len() == 1 && master.disk_percent().is_some());
        let Some(master) = master else { return may_be_affected() };
        let replication = Replication::new(topology, group, master);
        if replication.awaits_dead_replica {
            return may_be_affected();
        }
        let has_enough_replicas = replication.required.is_some_and(|required| replication.in_sync >= required);
        if replication.has_no_spare() {
            without_spare.push(group.name);
        } else if !has_enough_replicas {
            return may_be_affected();
        }
    }
    if !topology.has_routes {
        may_be_affected()
    } else if without_spare.is_empty() {
        msg!("Degraded: producers can send.")
    } else if topology.groups.len() == 1 {
        msg!("Degraded: producers can send, but one more broker failure stops them.")
    } else {
        msg!("Degraded: producers can send, but one more broker failure blocks {}.", list(without_spare.into_iter()))
    }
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
        retention_hours: master.and_then(|master| master.setting_number("fileReservedTime")),
    }
}
