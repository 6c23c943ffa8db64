//! A replica that is down, missing, disconnected or behind its master.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::{duration, printable, size};
use crate::status::outcome::Outcome;
use crate::status::replication::{ReplicaState, Replication};
use crate::status::snapshot::Broker;
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 803, name: "replica-out-of-sync" };

/// The config key in which the agent publishes the last source that it denied.
const DENIED_KEY: &str = "rmqDeniedReplica";

/// Brokers delete old messages independently, a batch of files at a time.
const DELETION_TOLERANCE_SECONDS: u64 = 3600;

/// Checks the replicas of each broker group. First records what the snapshot cannot show about the group.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        check_denied_replicas(topology, group, outcome);
        let Some(master) = group.master() else {
            outcome.unknown(msg!("these broker groups have no known master"), Some(group.name));
            continue;
        };
        let replication = Replication::new(topology, group, master);
        let has_controllers = master.is_enabled("enableControllerMode");
        let lists_its_replicas = has_controllers || master.is_enabled("enableDLegerCommitLog");
        if replication.required.is_none() {
            outcome.unknown(msg!("these brokers did not report their config"), Some(&topology.name(&master.address)));
        } else if has_controllers && group.sync_state.is_none() {
            // Only the controllers know the replicas that are no longer registered.
            outcome.unknown(msg!("the controllers did not report on these broker groups"), Some(group.name));
        } else if replication.expected == 1 {
            outcome.not_applicable(msg!("these broker groups have no registered replica"), Some(group.name));
        } else if group.declared_size.is_none() && !lists_its_replicas {
            let reason = msg!("a stopped slave in these groups is detected only with `RMQ_BROKER_GROUPS`");
            outcome.not_applicable(reason, Some(group.name));
        }
        for address in &group.removed {
            let message =
                msg!("the controllers still list `{}`, but its group is complete without it", topology.name(address));
            outcome.report(
                Diagnostic::info(CODE, message)
                    .help(msg!("after a scale-down, `mqadmin cleanBrokerMetadata -b ID` removes the entry")),
            );
        }
        check_group(group, &replication, outcome);
        for (address, state) in &replication.replicas {
            check_replica(&topology.name(address), *state, outcome);
            if let (ReplicaState::InSync, Some(Some(replica))) = (state, group.members.get(address)) {
                check_oldest_message(topology, master, replica, outcome);
            }
        }
    }
}

/// Names the address that a broker has denied, unless its group replicates anyway.
fn check_denied_replicas(topology: &Topology<'_>, group: &Group<'_>, outcome: &mut Outcome) {
    let replication = group.master().map(|master| Replication::new(topology, group, master));
    if replication.is_some_and(|replication| replication.in_sync >= replication.expected) {
        return;
    }
    for broker in group.brokers() {
        let Some(source) = broker.setting(DENIED_KEY).filter(|source| !source.is_empty()) else { continue };
        let message = msg!("`{}` has denied replication from {}", topology.name(&broker.address), printable(source));
        let finding = Diagnostic::warning(CODE, message)
            .note(msg!("if that is no Pod's address, the network or a service mesh translates Pod addresses"));
        outcome.report(finding.help(msg!("see \"Translated Pod addresses\" in docs/security.md")));
    }
}

/// Reports a broker group that has too few in-sync replicas, unregistered brokers, or disconnected replicas.
fn check_group(group: &Group<'_>, replication: &Replication<'_>, outcome: &mut Outcome) {
    let name = printable(group.name);
    if replication.blocks_producers()
        && let Some(required) = replication.required
    {
        let message = msg!("broker group `{}` has too few in-sync replicas: producers get errors", name);
        let finding = Diagnostic::error(CODE, message)
            .note(msg!("in sync, including the master: {}; required: {}", replication.in_sync, required))
            .help(msg!("restore a replica; do not restart the master, which may hold the only copy of some messages"));
        outcome.report_blocked(group.name, finding);
    }
    let (known, expected) = (group.members.len(), replication.expected);
    if known < expected {
        let message = msg!("broker group `{}` has only {} of {} brokers registered", name, known, expected);
        outcome.report(Diagnostic::warning(CODE, message).help(msg!("check the Pods of the missing brokers")));
    }
    if replication.disconnected > 0 {
        let message = msg!("broker group `{}` has replicas that are not connected to the master", name);
        let finding =
            Diagnostic::warning(CODE, message).note(msg!("missing connections: {}", replication.disconnected));
        outcome.report(finding.help(msg!("check that the replicas can reach the master's `haListenPort`")));
    }
}

/// Warns about a replica that lacks old messages which its master must still keep.
fn check_oldest_message(topology: &Topology<'_>, master: &Broker, replica: &Broker, outcome: &mut Outcome) {
    let [Some(on_master), Some(on_replica)] =
        [master, replica].map(|broker| topology.stat_age(broker, "earliestMessageTimeStamp"))
    else {
        return;
    };
    let promised = on_master.min(topology.message_lifetime(master).unwrap_or(on_master));
    if on_replica.saturating_add(DELETION_TOLERANCE_SECONDS) < promised {
        let name = topology.name(&replica.address);
        let message = msg!(
            "replica `{}` holds {} of messages, but its master holds {}",
            name,
            duration(on_replica),
            duration(on_master)
        );
        let finding = Diagnostic::warning(CODE, message).note(msg!("a failover to it would drop the older messages"));
        outcome.report(
            finding.help(msg!("give it the same `fileReservedTime` and as much free disk space as its master")),
        );
    }
}

/// Warns about the replica `name` if its state is known and is not in sync.
fn check_replica(name: &str, state: ReplicaState, outcome: &mut Outcome) {
    let catch_up = || msg!("check again in a minute; if it is not catching up, read its log and restart it");
    let keep_store = msg!("copy its store before you restart it: it may hold the only copy of some messages");
    if matches!(state, ReplicaState::Ahead(_)) {
        outcome.headline = Some(msg!("A master has lost messages: keep its replica's volume."));
    }
    let (message, help) = match state {
        ReplicaState::InSync => return outcome.pass(),
        ReplicaState::Unknown => {
            return outcome.unknown(msg!("these brokers did not report their statistics"), Some(name));
        }
        ReplicaState::Behind(bytes) => (msg!("replica `{}` is {} behind its master", name, size(bytes)), catch_up()),
        ReplicaState::Ahead(bytes) => (msg!("replica `{}` is {} ahead of its master", name, size(bytes)), keep_store),
        ReplicaState::SecondMaster => (msg!("`{}` acts as a second master, and replicates nothing", name), keep_store),
        ReplicaState::Excluded => (msg!("replica `{}` is not in its group's SyncStateSet", name), catch_up()),
        ReplicaState::WithoutLeader => (msg!("replica `{}` has not joined its Raft group", name), catch_up()),
        ReplicaState::Down => (msg!("replica `{}` does not respond", name), msg!("check its Pod and its node")),
    };
    outcome.report(Diagnostic::warning(CODE, message).help(help));
}
