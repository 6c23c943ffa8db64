//! A consumer group that has unconsumed messages, but no connected client.

use std::collections::BTreeSet;

use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::status::cleaner::is_sample_group;
use crate::status::consumers::{self, Wait};
use crate::status::format::{duration, list, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::ConsumerGroup;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 808, name: "lag-without-consumer" };

/// The backlog age from which lag without a consumer is a warning. A younger backlog is only an info finding, because
/// the consumers may be restarting.
const GRACE_SECONDS: u64 = 60;

/// Reports each consumer group that has lag, but no connected client.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (group, clients) in consumers::assessable(topology, outcome) {
        let name = Some(group.name.as_str());
        let unsubscribed = group.backlog(topology).unsubscribed;
        if !unsubscribed.is_empty() {
            let message = msg!(
                "consumer group `{}` no longer subscribes to {}, but has a lag there",
                printable(&group.name),
                list(unsubscribed.into_iter())
            );
            outcome.report(
                Diagnostic::info(CODE, message).help(msg!("subscribe again if the application needs those messages")),
            );
        }
        if !clients.is_empty()
            || group.has_unregistered_consumer
            || group.is_broadcasting()
            || is_sample_group(&group.name)
        {
            outcome.pass();
            continue;
        }
        match group.lag {
            None => outcome.unknown(msg!("the lag of these consumer groups is unknown"), name),
            Some(..=0) => outcome.pass(),
            // Clients of a proxy in cluster mode are not connected to the brokers.
            Some(_) if group.queues.iter().any(|queue| queue.has_progressed == Some(true)) => {
                outcome.not_applicable(msg!("these consumer groups consume without a connection to the brokers"), name);
            }
            Some(lag) => report(topology, group, lag, outcome),
        }
    }
}

/// Reports the lag of a consumer group without clients: as info if the whole backlog is recent or holds nothing, and
/// otherwise as a warning. Only the warning counts as a problem of the group in the summary.
fn report(topology: &Topology<'_>, group: &ConsumerGroup, lag: i64, outcome: &mut Outcome) {
    let waits = || group.queues.iter().map(|queue| queue.wait(topology, GRACE_SECONDS));
    let is_recent = !group.queues.is_empty() && waits().all(|wait| wait == Wait::Short);
    let is_unheld = group.queues.iter().any(|queue| group.is_unheld(topology, queue))
        && group.queues.iter().all(|queue| topology.holds_nothing(&queue.broker_group, &group.name));
    let severity = if is_recent || is_unheld { Severity::Info } else { Severity::Warning };
    let message = msg!("consumer group `{}` has no connected consumer, and a lag of {}", printable(&group.name), lag);
    let mut finding = Diagnostic::new(severity, CODE, message);
    let topics: BTreeSet<_> = group.queues.iter().map(|queue| queue.topic.as_str()).collect();
    if !topics.is_empty() {
        finding = finding.note(msg!("lagging topics: {}", list(topics.into_iter())));
    }
    if let Some(seconds) = waits().filter_map(|wait| if let Wait::Long(age) = wait { Some(age) } else { None }).max() {
        finding = finding.note(msg!("the oldest unconsumed message is {} old", duration(seconds)));
    }
    if is_unheld {
        let help =
            msg!("the group is transient or released, so it holds nothing; start it soon if you need the messages");
        return outcome.report(finding.help(help));
    }
    let finding = finding.help(msg!("start the consuming application, or delete the consumer group if it is obsolete"));
    if is_recent { outcome.report(finding) } else { outcome.report_consumer(&group.name, finding) }
}
