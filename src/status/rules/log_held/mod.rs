//! What keeps the agent's cleaner from deleting messages: a backlog, an open transaction, or a fault of its own.

use serde::Deserialize;

use crate::cluster::naming::AGENT_DIR;
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 819, name: "log-held" };

/// A hold is listed from this share of the room for messages on.
const INFO_PERCENT: u64 = 10;
const WARNING_PERCENT: u64 = 50;

/// A cleaner decides at least every 20 s.
const STALLED_SECONDS: u64 = 120;

const OLD_TRANSACTION_SECONDS: u64 = 3600;

/// The value of the config key `rmqRetention`, which the agent's `Report` writes. Times are Unix milliseconds.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Report {
    pod: String,
    namespace: String,
    checked_at: i64,
    failure: String,
    /// The error that producers get, or empty.
    rejection: String,
    /// Oldest first. Only a master has them.
    holds: Vec<Hold>,
    transaction_since: i64,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Hold {
    kind: String,
    /// Empty for messages that the broker itself has yet to deliver.
    group: String,
    topic: String,
    percent: u64,
    stored_at: i64,
}

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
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
                Some(broker) if broker.keeps_unconsumed() => check_broker(topology, &name, broker, outcome),
                Some(_) => {
                    outcome.not_applicable(msg!("these brokers delete messages regardless of consumers"), Some(&name));
                }
                None => outcome.unknown(msg!("these brokers did not report their config"), Some(&name)),
            }
        }
    }
}

fn check_broker(topology: &Topology<'_>, name: &str, broker: &Broker, outcome: &mut Outcome) {
    let stalled = || {
        let message =
            msg!("the cleaner of broker `{}` does not work: no message is deleted, so its disk fills up", name);
        Diagnostic::warning(CODE, message).help(msg!("search its log for `rmq-agent:`, which gives the cause"))
    };
    let Some(text) = broker.setting("rmqRetention") else { return outcome.report(stalled()) };
    let Ok(report) = serde_json::from_str::<Report>(text) else {
        return outcome.unknown(msg!("the cleaners of these brokers sent an unreadable report"), Some(name));
    };
    outcome.pass();

    if topology.age(report.checked_at).is_none_or(|seconds| seconds >= STALLED_SECONDS) {
        let cause = (!report.failure.is_empty()).then(|| msg!("the broker reports: `{}`", printable(&report.failure)));
        outcome.report(cause.into_iter().fold(stalled(), Diagnostic::note));
    }
    if !report.rejection.is_empty() {
        let message = msg!("broker `{}` rejects new messages", name);
        let help = msg!("let the consumers catch up, remove other data from the disk, or expand the volume");
        let error = msg!("the broker reports: `{}`", printable(&report.rejection));
        outcome.report_blocked(&broker.group, Diagnostic::error(CODE, message).note(error).help(help));
    }
    for hold in report.holds.iter().filter(|hold| hold.percent >= INFO_PERCENT) {
        let mut finding = describe_hold(topology, name, &report, hold);
        if hold.percent < WARNING_PERCENT {
            finding.severity = Severity::Info;
        }
        outcome.report(finding);
    }
    if let Some(seconds @ OLD_TRANSACTION_SECONDS..) = topology.age(report.transaction_since) {
        let message = msg!("a transaction on broker `{}` has been open for {}", name, duration(seconds));
        let help = msg!("start its producer; `rmq explain RocketMQTransactionOpen` shows how to find and end it");
        outcome.report(Diagnostic::warning(CODE, message).help(help));
    }
}

fn describe_hold(topology: &Topology<'_>, name: &str, report: &Report, hold: &Hold) -> Diagnostic {
    let (group, topic) = (printable(&hold.group), printable(&hold.topic));
    let holder = match hold.kind.as_str() {
        "delayed" => msg!("pending delayed messages and retries"),
        "timer" => msg!("pending timer messages"),
        "transactional" => msg!("open transactions"),
        "dead-letter" => msg!("the dead letters of consumer group `{}`", group),
        "unacknowledged" => msg!("the unacknowledged messages of consumer group `{}` in topic `{}`", group, topic),
        _ => msg!("the unread messages of consumer group `{}` in topic `{}`", group, topic),
    };
    let message =
        msg!("{} hold {}% of the room on broker `{}`; it rejects new messages at 100%", holder, hold.percent, name);
    let age = topology.age(hold.stored_at).map(|seconds| msg!("the oldest was stored {} ago", duration(seconds)));
    let finding = age.into_iter().fold(Diagnostic::warning(CODE, message), Diagnostic::note);
    if group.is_empty() || hold.kind == "broadcast" {
        return finding.help(msg!("wait until they are delivered, or expand the volumes"));
    }

    let [namespace, pod, group, topic] =
        [&report.namespace, &report.pod, &hold.group, &hold.topic].map(|word| shell_quote(&printable(word)));
    let command =
        format!("kubectl -n {namespace} exec {pod} -c broker -- bash {AGENT_DIR}/run.sh release {group} {topic}");
    finding.help(msg!("let the group read them, or give them up with `{}`", command))
}
