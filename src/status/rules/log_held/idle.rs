//! Consumer groups that hold the log and have had no consumer for a day, whatever their share of the room.

use std::collections::{BTreeMap, BTreeSet};

use super::CODE;
use super::patterns::Patterns;
use crate::diagnostic::{Diagnostic, msg};
use crate::status::cleaner::{Report, yaml_name};
use crate::status::consumers;
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::topology::Topology;

const ABANDONED_SECONDS: u64 = 24 * 3600;

/// One consumer group, or all that match a pattern, on all masters.
struct Abandoned<'a> {
    groups: BTreeSet<&'a str>,
    /// The shortest time without a consumer.
    seconds: u64,
    messages: u64,
    /// The report of a master that has one of the groups.
    report: &'a Report,
}

pub(super) fn check(topology: &Topology<'_>, patterns: &Patterns<'_>, outcome: &mut Outcome) {
    let connected = consumers::connected(topology);
    let mut abandoned = BTreeMap::new();
    for (master, report) in topology.master_reports() {
        let Some(idle) = &report.idle else {
            outcome.not_collected(
                msg!("the agents of these broker groups do not report idle consumer groups"),
                Some(&master.group),
            );
            continue;
        };
        let age = |since| topology.age(since).filter(|seconds| *seconds >= ABANDONED_SECONDS);
        for group in idle.iter().filter(|group| !connected.contains(group.group.as_str())) {
            let Some(seconds) = age(group.since) else { continue };
            let subject = patterns.find(&group.group).unwrap_or_else(|| group.group.clone());
            let entry =
                abandoned.entry(subject).or_insert(Abandoned { groups: BTreeSet::new(), seconds, messages: 0, report });
            entry.groups.insert(&group.group);
            entry.seconds = entry.seconds.min(seconds);
            entry.messages = entry.messages.saturating_add(group.messages);
        }
        // The list starts with the oldest, so the groups after a younger one are younger too.
        if report.idle_count > idle.len() && idle.last().is_some_and(|last| age(last.since).is_some()) {
            let message = msg!(
                "broker `{}` lists only {} of its {} consumer groups without a consumer",
                topology.name(&master.address),
                idle.len(),
                report.idle_count
            );
            outcome.report(Diagnostic::info(CODE, message).help(msg!("resolve these, and run `rmq status` again")));
        }
    }
    for (subject, abandoned) in &abandoned {
        outcome.report(describe(subject, abandoned));
    }
}

fn describe(subject: &str, abandoned: &Abandoned<'_>) -> Diagnostic {
    let Abandoned { groups, seconds, messages, report } = abandoned;
    let (subject, message) = match groups.first() {
        Some(group) if groups.len() == 1 => (
            *group,
            msg!(
                "consumer group `{}` holds the log, and has had no consumer for {}",
                printable(group),
                duration(*seconds)
            ),
        ),
        _ => (
            subject,
            msg!(
                "consumer groups {} hold the log, and have had no consumer for {}",
                list(groups.iter().copied()),
                duration(*seconds)
            ),
        ),
    };
    let release = report.release_command(subject, "*");
    Diagnostic::warning(CODE, message)
        .note(msg!("unread messages: {}; each new message adds to the hold, until brokers reject sends", messages))
        .note(msg!("if no backlog is ever needed, add `- {}` to `transientGroups` in the values", yaml_name(subject)))
        .help(if groups.len() == 1 {
            msg!("start the group's consumers, or give the messages up with `{}`", release)
        } else {
            msg!("start their consumers, or give up the backlog of every group that matches with `{}`", release)
        })
}
