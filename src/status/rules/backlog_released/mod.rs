//! Holds that ended although their consumer groups had not read the messages.

use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::status::cleaner::Release;
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 820, name: "backlog-released" };

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (master, report) in topology.require_reports(outcome) {
        let Some(releases) = &report.releases else {
            outcome
                .not_collected(msg!("the agents of these broker groups do not report releases"), Some(&master.group));
            continue;
        };
        outcome.pass();
        for release in releases {
            let finding = describe(topology, &master.group, release);
            if finding.severity > Severity::Info {
                outcome.headline = Some(msg!("Brokers have given up unconsumed messages."));
            }
            outcome.report(finding);
        }
    }
}

fn describe(topology: &Topology<'_>, broker_group: &str, release: &Release) -> Diagnostic {
    let (is_automatic, cause) = match release.cause.as_str() {
        "command" => (false, msg!("an operator ran `release`")),
        "deleted" => (false, msg!("the consumer group was deleted")),
        "transient" => (false, msg!("the group was added to `transientGroups`")),
        "unsubscribed" => (true, msg!("the disk was almost full, and the group's consumers no longer read this topic")),
        "abandoned" => (true, msg!("the disk was almost full, and the group had already lost earlier messages")),
        other => (true, msg!("the broker reports: `{}`", printable(other))),
    };
    let (severity, help) = if is_automatic && release.messages > 0 {
        (Severity::Warning, msg!("if you need them, consume the topic with this group now, or send them again"))
    } else {
        (Severity::Info, msg!("if this was intended, no action is needed; the finding ends after 7 days"))
    };
    let message = msg!(
        "consumer group `{}` was released from topic `{}` on `{}`; messages given up: {}",
        printable(&release.group),
        printable(&release.topic),
        printable(broker_group),
        release.messages
    );
    let note = match topology.age(release.time) {
        Some(seconds) => msg!("{} ago: {}", duration(seconds), cause),
        None => cause,
    };
    Diagnostic::new(severity, CODE, message).note(note).help(help)
}
