//! Brokers of one group that disagree on the next offset of a queue.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::printable;
use crate::status::outcome::Outcome;
use crate::status::replication::{ReplicaState, Replication};
use crate::status::snapshot::{Broker, DivergedQueue};
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 818, name: "queue-offsets-differ" };

/// The first snapshot revision whose collector compares queue offsets.
const FIRST_REVISION: u64 = 4;

const MAX_LISTED_QUEUES: usize = 5;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        if group.members.len() == 1 {
            outcome.not_applicable(msg!("these broker groups have no registered replica"), Some(group.name));
        } else if topology.snapshot.revision < FIRST_REVISION {
            outcome.not_collected(msg!("this older snapshot does not compare queue offsets"), None);
        } else if let Some(master) = group.master() {
            check_group(topology, group, master, outcome);
        } else {
            outcome.unknown(msg!("these broker groups have no known master"), Some(group.name));
        }
    }
}

/// Assesses only connected, in-sync replicas. The queues of another replica may still catch up.
fn check_group(topology: &Topology<'_>, group: &Group<'_>, master: &Broker, outcome: &mut Outcome) {
    let replication = Replication::new(topology, group, master);
    let comparison = master.queue_comparison.as_ref();
    let mut in_sync = Vec::new();
    for (address, state) in replication.replicas {
        let name = topology.name(address);
        if state != ReplicaState::InSync || replication.disconnected > 0 {
            outcome.unknown(msg!("these replicas are not known to be in sync"), Some(&name));
            continue;
        }
        in_sync.push(address);
        if comparison.is_some_and(|comparison| comparison.compared.contains(address)) {
            outcome.pass();
        } else {
            outcome.unknown(msg!("the collector did not compare every queue of these replicas"), Some(&name));
        }
    }
    let queues = comparison.iter().flat_map(|comparison| &comparison.queues);
    let queues: Vec<_> =
        queues.filter(|queue| in_sync.iter().any(|address| queue.diverged.contains(*address))).collect();
    if !queues.is_empty() {
        outcome.headline = Some(msg!("Queue offsets differ between brokers."));
        outcome.report(finding(topology, group, queues));
    }
}

fn finding(topology: &Topology<'_>, group: &Group<'_>, mut queues: Vec<&DivergedQueue>) -> Diagnostic {
    let message = msg!(
        "the brokers of group `{}` disagree on queue offsets: after a failover, consumers can skip acknowledged messages",
        printable(group.name)
    );
    let mut finding = Diagnostic::error(CODE, message);
    queues.sort_by_key(|queue| (&queue.topic, queue.id));
    for queue in queues.iter().take(MAX_LISTED_QUEUES) {
        let offsets = queue.next_offsets.iter().map(|(address, next)| format!("`{}` {next}", topology.name(address)));
        let offsets = offsets.collect::<Vec<_>>().join(", ");
        finding =
            finding.note(msg!("next offset in queue {} of topic `{}`: {}", queue.id, printable(&queue.topic), offsets));
    }
    if queues.len() > MAX_LISTED_QUEUES {
        finding = finding.note(msg!("other differing queues in the snapshot: {}", queues.len() - MAX_LISTED_QUEUES));
    }
    finding.help(msg!("repair them before skipped messages expire: docs/guides/recover.md#repair-queue-offsets"))
}
