//! Describes each hold of a master, with the next step for its kind and state.

use super::CODE;
use super::patterns::Patterns;
use crate::diagnostic::{Diagnostic, Message, Severity, msg};
use crate::status::cleaner::{Hold, HoldState, Report, yaml_name};
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;

/// A hold is listed from this share of the room for messages on.
const INFO_PERCENT: u64 = 10;
pub(super) const WARNING_PERCENT: u64 = 50;

pub(super) fn check(
    topology: &Topology<'_>,
    patterns: &Patterns<'_>,
    broker: &Broker,
    report: &Report,
    outcome: &mut Outcome,
) {
    let name = topology.name(&broker.address);
    for hold in &report.holds {
        // No other check sees the backlog behind a broadcast consumer. An uncommitted one never shrinks by itself.
        let severity = match hold.state {
            _ if hold.percent >= WARNING_PERCENT => Severity::Warning,
            HoldState::Broadcast => Severity::Warning,
            _ if hold.percent >= INFO_PERCENT => Severity::Info,
            HoldState::Uncommitted => Severity::Info,
            _ => continue,
        };
        let message = msg!(
            "{} hold {}% of the room on broker `{}`; it rejects new messages at 100%",
            describe_holder(hold),
            hold.percent,
            name
        );
        let age = topology.age(hold.stored_at).map(|seconds| msg!("the oldest was stored {} ago", duration(seconds)));
        let finding = age.into_iter().fold(Diagnostic::new(severity, CODE, message), Diagnostic::note);
        if hold.group.is_empty() {
            outcome.report(finding.help(help_for_broker(broker, report, hold)));
        } else if severity == Severity::Info || hold.kind == "dead-letter" {
            outcome.report(advise_group(finding, patterns, report, hold));
        } else {
            outcome.report_consumer(&hold.group, advise_group(finding, patterns, report, hold));
        }
    }
}

fn describe_holder(hold: &Hold) -> Message {
    let (group, topic) = (printable(&hold.group), printable(&hold.topic));
    match hold.kind.as_str() {
        "delayed" => msg!("pending delayed messages and retries"),
        "timer" => msg!("pending timer messages"),
        "transactional" => msg!("open transactions"),
        "dead-letter" => msg!("the dead letters of consumer group `{}`", group),
        "unacknowledged" => msg!("the unacknowledged messages of consumer group `{}` in topic `{}`", group, topic),
        _ => msg!("the unread messages of consumer group `{}` in topic `{}`", group, topic),
    }
}

pub(super) fn no_recovery_help() -> Message {
    msg!("expand the volume, or remove other data from the disk: the broker does not recover by itself")
}

/// Returns the next step for messages that the broker itself has yet to deliver.
fn help_for_broker(broker: &Broker, report: &Report, hold: &Hold) -> Message {
    if report.blocks_retries(broker) {
        return no_recovery_help();
    }
    match hold.kind.as_str() {
        "transactional" => {
            msg!("start its producer; `rmq explain RocketMQTransactionOpen` shows how to find and end it")
        }
        "timer" => msg!("timer messages fill the volume, and stay until they are due: expand it"),
        _ if report.waiting_since.is_some_and(|since| since > 0) => {
            msg!("they wait for room: end the older holds, remove other data from the disk, or expand the volume")
        }
        _ if !report.slowed.is_empty() => msg!(
            "repair the consumers of {}, which keep failing; or expand the volumes",
            list(report.slowed.iter().map(String::as_str))
        ),
        _ => {
            msg!("they are delivered when they are due; repair any consumer that keeps failing, or expand the volumes")
        }
    }
}

fn advise_group(finding: Diagnostic, patterns: &Patterns<'_>, report: &Report, hold: &Hold) -> Diagnostic {
    let release = report.release_command(&hold.group, &hold.topic);
    let state = match hold.kind.as_str() {
        "broadcast" => {
            return finding.help(msg!("repair or stop the broadcast consumer that lags, or expand the volumes"));
        }
        "dead-letter" => return finding.help(msg!("read them, or discard them with `{}`", release)),
        _ => hold.state,
    };
    match state {
        HoldState::Unknown => finding.help(msg!("let the group read them, or give them up with `{}`", release)),
        HoldState::Moving => {
            finding.help(msg!("the group is consuming: add consumers or threads, or expand the volumes"))
        }
        HoldState::Absent => {
            let shared = patterns.find(&hold.group).map(|pattern| {
                let release = report.release_command(&pattern, "*");
                msg!(
                    "several stopped groups match `{}`; to give up the backlog of all that match, run `{}`",
                    pattern,
                    release
                )
            });
            let help = msg!("start the group's consumers, or give the messages up with `{}`", release);
            shared.into_iter().fold(finding.note(msg!("no consumer is connected")), Diagnostic::note).help(help)
        }
        HoldState::Retrying => finding
            .note(msg!("the group keeps failing, so the broker slows its retries and deliveries"))
            .help(msg!("find the failure in the application's log, and repair the consumers")),
        HoldState::Broadcast => finding
            .note(msg!("only broadcast consumers use this group name, and they do not move its consumer offsets"))
            .help(msg!("start the clustering consumers; if the group now broadcasts for good, run `{}`", release)),
        HoldState::Uncommitted => finding
            .note(msg!("the consumers fetch messages, but do not commit their offsets"))
            .note(msg!("to give up the messages now, run `{}`", release))
            .help(msg!(
                "if the group never commits, add `- {}` to `transientGroups` in the values; otherwise, look for a \
                 blocked thread",
                yaml_name(&hold.group)
            )),
        HoldState::Stalled => finding
            .note(msg!("consumers are connected, but this consumer offset does not move"))
            .help(msg!("repair or restart the consumers, or give up the stalled queues with `{}`", release)),
    }
}
