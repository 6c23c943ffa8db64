//! A consumer group that consumes, but does not keep up.

use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::status::consumers::{self, OVERDUE_SECONDS};
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::{Client, ConsumerGroup, Flow};
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 811, name: "consumer-behind" };

/// The age from which a backlog is a warning even if it shrinks.
const FAR_BEHIND_SECONDS: u64 = 3600;

/// A consumer group is keeping up only if its backlog drains within this time.
const MAX_DRAIN_SECONDS: u64 = 3600;

/// The least time between the two samples from which the collector takes the flow.
const FLOW_SECONDS: u64 = 6;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (group, clients) in consumers::assessable(topology, outcome) {
        if group.is_broadcasting() {
            check_broadcasting(topology, group, clients, outcome);
        } else {
            check_backlog(topology, group, outcome);
        }
    }
}

fn check_backlog(topology: &Topology<'_>, group: &ConsumerGroup, outcome: &mut Outcome) {
    // Other checks report retries, and queues that do not move.
    let mut queues = group.backlog(topology).queues;
    queues.retain(|queue| !queue.is_retry());
    let is_moving = queues.iter().any(|queue| queue.has_progressed == Some(true));
    queues.retain(|queue| queue.has_progressed == Some(true) || (is_moving && group.shares_queues()));
    let Some((seconds, queue)) = consumers::oldest(topology, &queues).filter(|(age, _)| *age >= OVERDUE_SECONDS) else {
        return outcome.pass();
    };
    let drain_seconds = group.flow.and_then(|flow| drain_seconds(group, flow));
    let drains_too_slowly = group.flow.is_some() && drain_seconds.is_none_or(|seconds| seconds > MAX_DRAIN_SECONDS);
    let is_problem = seconds >= FAR_BEHIND_SECONDS || drains_too_slowly;
    let severity = if is_problem { Severity::Warning } else { Severity::Info };
    let message =
        msg!("consumer group `{}` is {} behind in {}", printable(&group.name), duration(seconds), queue.describe());
    let mut finding = Diagnostic::new(severity, CODE, message)
        .help(msg!("add consumers or consumer threads, or find out what slows them down"));
    if let Some(flow) = group.flow {
        finding = finding.note(msg!(
            "during the snapshot, {} messages arrived and {} were consumed",
            flow.produced.saturating_add(flow.retried),
            flow.consumed
        ));
        if let Some(seconds) = drain_seconds {
            finding = finding.note(msg!("at this rate, the backlog drains in about {}", duration(seconds)));
        }
    } else if !is_problem {
        let reason = msg!("the snapshot does not show whether these consumer groups are catching up");
        topology.record_missing(outcome, reason, &group.name);
    }
    if is_problem { outcome.report_consumer(&group.name, finding) } else { outcome.report(finding) }
}

/// Returns `None` if the backlog does not shrink.
fn drain_seconds(group: &ConsumerGroup, flow: Flow) -> Option<u64> {
    let surplus = u64::try_from(flow.consumed.saturating_sub(flow.produced).saturating_sub(flow.retried)).ok()?;
    let listed = group.queues.iter().fold(0, |sum: i64, queue| sum.saturating_add(queue.lag));
    u64::try_from(group.lag.unwrap_or(0).max(listed)).unwrap_or(0).saturating_mul(FLOW_SECONDS).checked_div(surplus)
}

fn check_broadcasting(topology: &Topology<'_>, group: &ConsumerGroup, clients: &[Client], outcome: &mut Outcome) {
    if clients.iter().any(|client| client.overdue.is_none()) {
        let reason = msg!("the offsets of these broadcasting consumer groups are unknown");
        topology.record_missing(outcome, reason, &group.name);
    }
    match clients.iter().filter_map(|client| Some((client.overdue?, &client.id))).max() {
        None => {}
        Some((0, _)) => outcome.pass(),
        Some((count, id)) => {
            let message = msg!(
                "broadcasting client `{}` of consumer group `{}` is more than {} behind",
                printable(id),
                printable(&group.name),
                duration(OVERDUE_SECONDS)
            );
            let finding = Diagnostic::warning(CODE, message).note(msg!("overdue messages: {}", count)).help(msg!(
                "look for a blocked thread or a message that keeps failing: `{}`",
                group.mqadmin("consumerStatus") + " -s"
            ));
            outcome.report_consumer(&group.name, finding);
        }
    }
}
