//! Unconsumed messages that a broker has deleted, or soon will.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::consumers::{self, Wait};
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Queue;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 813, name: "unconsumed-near-deletion" };

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    let mut lifetimes = BTreeMap::new();
    for group in topology.groups.values() {
        lifetimes.extend(
            group.master().and_then(|master| topology.message_lifetime(master)).map(|seconds| (group.name, seconds)),
        );
    }
    let masters = topology.groups.values().filter_map(|group| Some((group.name, group.master()?)));
    let keeping: BTreeSet<_> = masters.filter(|(_, master)| master.keeps_unconsumed()).map(|(name, _)| name).collect();
    for (group, clients) in consumers::assessable(topology, outcome) {
        let mut backlog = group.backlog(topology);
        // `backlog-released` reports what a released group has given up.
        backlog.queues.retain(|queue| !group.is_unheld(topology, queue));
        let mut is_unknown = backlog.is_incomplete
            || (group.is_broadcasting() && clients.iter().any(|client| client.overdue != Some(0)));
        let mut worst: Option<(u64, u64, &Queue)> = None;
        for queue in backlog.queues.iter().filter(|queue| !keeping.contains(queue.broker_group.as_str())) {
            let lifetime = lifetimes.get(queue.broker_group.as_str()).copied();
            match lifetime.map(|lifetime| (lifetime, queue.wait(topology, lifetime / 5 * 4))) {
                None | Some((_, Wait::Unknown)) => is_unknown = true,
                Some((lifetime, Wait::Long(age))) if worst.is_none_or(|(other, ..)| age > other) => {
                    worst = Some((age, lifetime, queue));
                }
                Some(_) => {}
            }
        }
        if is_unknown {
            topology.record_missing(
                outcome,
                msg!("the backlog of these consumer groups has an unknown age"),
                &group.name,
            );
        }
        let name = printable(&group.name);
        let finding = if let Some(queue) = backlog.queues.iter().find(|queue| queue.has_expired) {
            Diagnostic::error(
                CODE,
                msg!("messages in {} were deleted before consumer group `{}` consumed them", queue.describe(), name),
            )
        } else if let Some((age, lifetime, queue)) = worst {
            Diagnostic::warning(CODE, msg!("consumer group `{}` has unconsumed messages that are near deletion", name))
                .note(msg!(
                    "a message in {} has waited {}; the broker keeps messages for {}",
                    queue.describe(),
                    duration(age),
                    duration(lifetime)
                ))
        } else {
            outcome.pass();
            continue;
        };
        let help = if keeping.is_empty() {
            msg!("raise `fileReservedTime` and the volume size to gain time; then let the group catch up")
        } else {
            msg!("the group was released, or lost them before the upgrade; start it, or delete it")
        };
        outcome.headline = Some(msg!("Unconsumed messages are at risk of deletion."));
        outcome.report_consumer(&group.name, finding.help(help));
    }
}
