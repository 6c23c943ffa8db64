//! Derives the answers to the four questions of `rmq status` from the checks.

use std::collections::BTreeSet;

use serde::Serialize;

use super::outcome::Outcome;
use super::replication::Replication;
use super::topology::Topology;
use super::{Check, CheckState};

/// The numbers of the checks that answer a question.
const REPLICATION: &[u16] = &[802, 803, 818];
const CONSUMPTION: &[u16] = &[808, 809, 810, 811, 812, 814, 821];
const RETENTION: &[u16] = &[806, 813, 820];

/// The checks without which it is unknown whether producers can send.
const PRODUCTION: &[u16] = &[801, 807];

/// The check whose findings about consumer groups also mean that consumers do not keep up.
const HOLDS: u16 = 819;

/// The check that also reports full disks from which nothing is deleted. Those findings do not concern retention.
const DISK: u16 = 806;

/// The check whose findings cast doubt on all the others.
const CONSISTENCY: u16 = 816;

/// The outcomes that matter to applications. [`CheckState::Passed`] is the good answer to each question.
#[derive(Clone, Copy, Debug, Serialize)]
#[non_exhaustive]
pub struct Answers {
    /// Can producers send?
    pub production: CheckState,
    /// Is every message replicated? Not applicable if a broker group has no replica.
    pub replication: CheckState,
    /// Are consumers keeping up?
    pub consumption: CheckState,
    /// Are unconsumed messages safe from deletion?
    pub(crate) retention: CheckState,
}

/// Whether producers can send.
pub(super) enum Production<'a> {
    Unavailable,
    /// These broker groups reject messages.
    Blocked(Vec<&'a str>),
    Uncertain,
    /// One more broker failure would block the listed groups.
    Available(Vec<&'a str>),
}

impl<'a> Production<'a> {
    /// Uses all checks, including ignored ones, so that the answer stays accurate.
    pub(super) fn new(topology: &Topology<'a>, outcomes: &'a [Outcome]) -> Self {
        let blocked: BTreeSet<_> =
            outcomes.iter().flat_map(|outcome| &outcome.blocked_groups).map(String::as_str).collect();
        let mut writable = topology
            .groups
            .values()
            .filter(|group| group.master().is_none_or(|master| master.is_read_only() != Some(true)));
        if topology.has_routes && writable.all(|group| blocked.contains(group.name)) {
            return Self::Unavailable;
        }
        if !blocked.is_empty() {
            return Self::Blocked(blocked.into_iter().collect());
        }
        if outcomes.iter().any(|outcome| {
            outcome.may_affect_producers || (PRODUCTION.contains(&outcome.code.number) && outcome.lacks_facts())
        }) {
            return Self::Uncertain;
        }
        let mut without_spare = Vec::new();
        for group in topology.groups.values() {
            let master = group.master().filter(|master| group.masters.len() == 1 && master.disk_percent().is_some());
            let Some(master) = master else { return Self::Uncertain };
            let replication = Replication::new(topology, group, master);
            if replication.awaits_dead_replica
                || replication.required.is_none_or(|required| replication.in_sync < required)
            {
                return Self::Uncertain;
            }
            if replication.has_no_spare() {
                without_spare.push(group.name);
            }
        }
        Self::Available(without_spare)
    }
}

/// `outcomes` and `checks` describe the same checks, in the same order.
pub(super) fn answer(
    topology: &Topology<'_>,
    production: &Production<'_>,
    outcomes: &[Outcome],
    checks: &[Check],
) -> Answers {
    let has_single_broker = topology.groups.values().any(|group| group.members.len() == 1);
    let has_holding_group = outcomes.iter().zip(checks).any(|(outcome, check)| {
        check.code.number == HOLDS && check.state == CheckState::Failed && !outcome.consumer_groups.is_empty()
    });
    Answers {
        production: match production {
            Production::Unavailable | Production::Blocked(_) => CheckState::Failed,
            Production::Uncertain => CheckState::Unknown,
            Production::Available(_) => CheckState::Passed,
        },
        replication: match combine(REPLICATION, outcomes, checks) {
            CheckState::Passed if has_single_broker => CheckState::NotApplicable,
            state => state,
        },
        consumption: if has_holding_group { CheckState::Failed } else { combine(CONSUMPTION, outcomes, checks) },
        retention: combine(RETENTION, outcomes, checks),
    }
}

/// Returns the worst state among the checks with these numbers.
fn combine(numbers: &[u16], outcomes: &[Outcome], checks: &[Check]) -> CheckState {
    let mut states = Vec::new();
    for (outcome, check) in outcomes.iter().zip(checks) {
        if numbers.contains(&check.code.number) {
            if check.code.number == DISK && check.state == CheckState::Failed && !outcome.may_delete_unread {
                states.extend(outcome.lacks_facts().then_some(CheckState::Unknown));
            } else {
                states.push(check.state);
            }
            states.extend(outcome.needs_newer_snapshot.then_some(CheckState::Unknown));
        } else if check.code.number == CONSISTENCY && check.state == CheckState::Failed {
            states.push(CheckState::Unknown);
        }
    }
    let worst_first = [CheckState::Failed, CheckState::Ignored, CheckState::Unknown];
    worst_first.into_iter().find(|state| states.contains(state)).unwrap_or(CheckState::Passed)
}
