//! A consumer whose group does not exist. Most clients keep running, and receive nothing.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::cleaner::{is_group_name, yaml_name};
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 821, name: "unknown-consumer-group" };

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    // The time of the last attempt and the rejecting broker groups, by consumer group.
    let mut rejections: BTreeMap<&str, (i64, BTreeSet<&str>)> = BTreeMap::new();
    for (master, report) in topology.require_reports(outcome) {
        let Some(rejected) = &report.rejected else {
            let reason = msg!("the agents of these broker groups do not report rejected consumer groups");
            outcome.not_applicable(reason, Some(&master.group));
            continue;
        };
        outcome.pass();
        for attempt in rejected {
            let (time, broker_groups) = rejections.entry(&attempt.group).or_default();
            *time = attempt.time.max(*time);
            broker_groups.insert(&master.group);
        }
    }
    for (group, (time, broker_groups)) in rejections {
        let message = msg!(
            "consumer group `{}` does not exist on {}, so its consumers receive nothing",
            printable(group),
            list(broker_groups.into_iter())
        );
        let age = topology.age(time).map(|seconds| msg!("a consumer last used it {} ago", duration(seconds)));
        // Any client chooses this name. As a line of `transientGroups`, a name such as `*` would release other groups.
        let help = if is_group_name(group) {
            msg!(
                "add `- name: {}` to `groups` in the values, or `- {}` to `transientGroups` if it needs no backlog",
                yaml_name(group),
                yaml_name(group)
            )
        } else {
            msg!("RocketMQ does not accept this name: correct it in the application")
        };
        outcome.report_consumer(
            group,
            age.into_iter().fold(Diagnostic::error(CODE, message), Diagnostic::note).help(help),
        );
    }
}
