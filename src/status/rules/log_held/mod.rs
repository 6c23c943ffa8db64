//! What keeps the agent's cleaner from deleting messages: a backlog, other data, a transaction, or a fault of its own.

mod holds;
mod idle;
mod patterns;

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::cleaner::Report;
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;
use patterns::Patterns;

pub(super) const CODE: Code = Code { number: 819, name: "log-held" };

const OLD_TRANSACTION_SECONDS: u64 = 3600;

/// With this share of other data, a broker deletes every consumed file at once, and little room is left.
const OTHER_DATA_PERCENT: u64 = 75;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    let patterns = Patterns::new(topology);
    for group in topology.groups.values() {
        let mut with_config = group.brokers().filter(|broker| broker.config.is_some()).peekable();
        if with_config.peek().is_some() && !with_config.any(Broker::keeps_unconsumed) {
            outcome
                .not_applicable(msg!("these broker groups delete messages regardless of consumers"), Some(group.name));
            continue;
        }
        for (address, broker) in &group.members {
            let name = topology.name(address);
            match broker.filter(|broker| broker.config.is_some()) {
                Some(broker) if broker.keeps_unconsumed() => check_broker(topology, &patterns, broker, outcome),
                Some(_) => {
                    outcome.not_applicable(msg!("these brokers delete messages regardless of consumers"), Some(&name));
                }
                None => outcome.unknown(msg!("these brokers did not report their config"), Some(&name)),
            }
        }
    }
    idle::check(topology, &patterns, outcome);
}

fn check_broker(topology: &Topology<'_>, patterns: &Patterns<'_>, broker: &Broker, outcome: &mut Outcome) {
    let name = topology.name(&broker.address);
    let stalled = || {
        let message =
            msg!("the cleaner of broker `{}` does not work: no message is deleted, so its disk fills up", name);
        Diagnostic::warning(CODE, message).help(msg!("search its log for `rmq-agent:`, which gives the cause"))
    };
    let Some(report) = topology.report(broker) else {
        if Report::read(broker).is_none() {
            return outcome.report(stalled());
        }
        return outcome.unknown(msg!("the cleaners of these brokers sent an unreadable report"), Some(&name));
    };
    outcome.pass();

    if report.is_stale(topology) {
        let cause = (!report.failure.is_empty()).then(|| msg!("the broker reports: `{}`", printable(&report.failure)));
        outcome.report(cause.into_iter().fold(stalled(), Diagnostic::note));
    }
    if !report.rejection.is_empty() {
        outcome.report_blocked(&broker.group, describe_rejection(&name, broker, report));
    } else if let Some(percent @ OTHER_DATA_PERCENT..) = report.other_percent {
        let message = msg!("data other than the commit log takes {}% of the disk of `{}`", percent, name);
        let help = msg!("remove other data from the disk, or expand the volume");
        outcome.report(Diagnostic::warning(CODE, message).help(help));
    }
    holds::check(topology, patterns, broker, report, outcome);
    if let Some(seconds @ OLD_TRANSACTION_SECONDS..) = topology.age(report.transaction_since) {
        let message = msg!("a transaction on broker `{}` has been open for {}", name, duration(seconds));
        let help = msg!("start its producer; `rmq explain RocketMQTransactionOpen` shows how to find and end it");
        outcome.report(Diagnostic::warning(CODE, message).help(help));
    }
}

/// Names what fills the volume. Working consumers do not free the space of other data, timers or dead letters.
fn describe_rejection(name: &str, broker: &Broker, report: &Report) -> Diagnostic {
    let mut finding = Diagnostic::error(CODE, msg!("broker `{}` rejects new messages", name))
        .note(msg!("the broker reports: `{}`", printable(&report.rejection)));
    let oldest = report.holds.first().filter(|hold| hold.percent >= holds::WARNING_PERCENT);
    let is_mostly_other_data = |percent| broker.disk_percent().is_some_and(|used| percent >= used / 2);
    if let Some(percent) = report.other_percent.filter(|percent| is_mostly_other_data(*percent)) {
        finding = finding.note(msg!("data other than the commit log takes {}% of the disk of `{}`", percent, name));
        if percent >= OTHER_DATA_PERCENT || oldest.is_none() {
            return finding.help(msg!("remove other data from the disk, or expand the volume"));
        }
    }
    finding.help(match oldest.map(|hold| hold.kind.as_str()) {
        Some("timer") => msg!("timer messages fill the volume, and stay until they are due: expand it"),
        Some("dead-letter") => msg!("dead letters fill the volume: read or discard them, or expand it"),
        Some("delayed") if report.blocks_retries(broker) => holds::no_recovery_help(),
        _ => msg!("let the consumers catch up, remove other data from the disk, or expand the volume"),
    })
}
