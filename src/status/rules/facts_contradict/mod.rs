//! Facts in a snapshot that cannot all be true of a stable cluster.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::replication::Replication;
use crate::status::snapshot::{Broker, Snapshot};
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 816, name: "facts-contradict" };

/// The collector runs for up to 30 s after it reads its clock.
const CLOCK_TOLERANCE_SECONDS: u64 = 60;

/// The first snapshot revision whose collector reads the brokers' epochs.
const EPOCH_REVISION: u64 = 3;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    outcome.pass();
    let snapshot = topology.snapshot;
    if let Ok(seconds @ CLOCK_TOLERANCE_SECONDS..) =
        u64::try_from(latest_time(snapshot).saturating_sub(snapshot.time) / 1000)
    {
        let message =
            msg!("the clocks differ: a broker's clock is at least {} ahead of the collector's", duration(seconds));
        outcome.report(
            Diagnostic::warning(CODE, message)
                .note(msg!("the ages in this report can be too low"))
                .help(msg!("synchronize the clocks of the nodes, and check again")),
        );
    }
    let mut contradictions = Vec::new();
    for group in topology.groups.values() {
        compare_brokers(topology, group, &mut contradictions);
        if let [master] = group.masters.as_slice()
            && snapshot.revision >= EPOCH_REVISION
            && master.is_enabled("enableControllerMode")
            && master.epoch.is_none()
        {
            outcome.unknown(msg!("these masters did not report their epoch"), Some(&topology.name(&master.address)));
        }
    }
    let mut leaders_by_peers = BTreeMap::new();
    for leader in snapshot.controllers.iter().filter(|controller| controller.is_leader == Some(true)) {
        // A Service address and a Pod address can lead to the same controller.
        let own = leader.leader.as_ref().unwrap_or(&leader.address);
        if let Some(other) = leaders_by_peers.insert(leader.peers.iter().collect::<BTreeSet<_>>(), own)
            && other != own
            && !leader.peers.is_empty()
        {
            contradictions.push(msg!(
                "both `{}` and `{}` report being the leader of the controllers",
                topology.name(other),
                topology.name(own)
            ));
        }
    }
    outcome.may_affect_producers = !contradictions.is_empty();
    for group in snapshot.consumer_groups.iter().flatten() {
        if group.lag.is_some_and(|lag| lag < 0) || group.queues.iter().any(|queue| queue.lag < 0) {
            contradictions
                .push(msg!("consumer group `{}` has an offset beyond the end of a queue", printable(&group.name)));
        }
    }
    for message in contradictions {
        let help = msg!("check again after 30 s; if this persists, copy the brokers' stores before you restart any");
        outcome.report(Diagnostic::warning(CODE, message).help(help));
    }
}

/// Returns the latest time that any broker reported.
fn latest_time(snapshot: &Snapshot) -> i64 {
    let mut latest = None;
    for broker in &snapshot.brokers {
        let time = broker.stat("bootTimestamp").max(broker.stat("earliestMessageTimeStamp"));
        latest = latest.max(time.and_then(|time| i64::try_from(time).ok()));
    }
    for group in snapshot.consumer_groups.iter().flatten() {
        latest = latest.max(group.newest_dead_letter);
        for queue in &group.queues {
            latest = latest.max(queue.oldest_unconsumed).max(queue.last_consumed);
        }
    }
    latest.unwrap_or(snapshot.time)
}

fn compare_brokers(topology: &Topology<'_>, group: &Group<'_>, contradictions: &mut Vec<Message>) {
    for broker in group.brokers() {
        let name = topology.name(&broker.address);
        if broker.samples("bootTimestamp").is_some_and(|[first, second]| first != second) {
            contradictions
                .push(msg!("`{}` restarted during the snapshot, or its address leads to several brokers", name));
        } else if broker.samples("commitLogMaxOffset").is_some_and(|[first, second]| second < first) {
            contradictions.push(msg!("the commit log of `{}` became shorter during the snapshot", name));
        }
    }
    let clusters: BTreeSet<_> =
        group.brokers().map(|broker| broker.cluster.as_str()).filter(|name| !name.is_empty()).collect();
    if clusters.len() > 1 {
        contradictions.push(msg!(
            "broker group `{}` has brokers of several clusters: {}",
            printable(group.name),
            list(clusters.into_iter())
        ));
    }
    // Other checks report a group without exactly one master.
    let [master] = group.masters.as_slice() else { return };
    let name = topology.name(&master.address);
    if group
        .sync_state
        .is_some_and(|state| state.master.as_ref() != Some(&master.address) || !state.in_sync.contains(&master.address))
    {
        let elected =
            group.sync_state.and_then(|state| state.master.as_ref()).filter(|elected| **elected != master.address);
        contradictions.push(match elected {
            Some(elected) => {
                msg!("`{}` acts as master, but the controllers elected `{}`", name, topology.name(elected))
            }
            None => msg!("`{}` acts as master, but the controllers do not list it as such", name),
        });
    }
    compare_epochs(topology, group, master, contradictions);
    if let Some(connections) = master.ha.as_ref().and_then(|ha| ha.replicas.as_ref())
        && !master.is_enabled("enableDLegerCommitLog")
    {
        let confirmed = connections.iter().filter(|connection| connection.in_sync != Some(false)).count();
        if confirmed + 1 < Replication::new(topology, group, master).in_sync {
            contradictions.push(msg!("`{}` counts fewer replicas as in sync than the other servers report", name));
        }
    }
}

/// A replica may be in an older epoch than its master, but nothing may be in a newer one.
fn compare_epochs(topology: &Topology<'_>, group: &Group<'_>, master: &Broker, contradictions: &mut Vec<Message>) {
    let Some(epoch) = master.epoch else { return };
    let name = topology.name(&master.address);
    if let Some(elected) = group.sync_state.and_then(|state| state.master_epoch).filter(|elected| *elected != epoch) {
        contradictions.push(msg!(
            "`{}` is master in epoch {}, but the controllers are in epoch {}",
            name,
            epoch,
            elected
        ));
    }
    for replica in group.brokers().filter(|broker| broker.epoch > master.epoch) {
        let replica = topology.name(&replica.address);
        contradictions.push(msg!("replica `{}` is in a later epoch than its master, `{}`", replica, name));
    }
}
