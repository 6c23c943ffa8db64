//! A consumer group whose messages are retried in bulk, or become dead letters.

use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::status::consumers::{self, OVERDUE_SECONDS};
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::ConsumerGroup;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 812, name: "messages-failing" };

/// A dead letter of this age or more is no evidence that messages still fail.
const RECENT_SECONDS: u64 = 900;

/// Fewer retries between two samples can be the few failures that every application has.
const MIN_RETRIES: i64 = 10;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if topology.snapshot.revision == 0 && topology.snapshot.consumer_group_count.is_some_and(|count| count > 0) {
        outcome.not_collected(msg!("this older snapshot has neither dead letters nor retry rates"), None);
    }
    for (group, _) in consumers::assessable(topology, outcome) {
        let name = printable(&group.name);
        let evidence = evidence_of_failures(topology, group);
        if !evidence.is_empty() {
            let finding = Diagnostic::warning(CODE, msg!("consumer group `{}` fails to process messages", name))
                .help(msg!("read the application's log; after the fix, resend any dead letters"));
            outcome.report_consumer(&group.name, evidence.into_iter().fold(finding, Diagnostic::note));
        } else if group.dead_letters > 0 {
            let message = msg!("consumer group `{}` has earlier dead letters: {}", name, group.dead_letters);
            outcome
                .report(Diagnostic::info(CODE, message).help(msg!("read the topic `%DLQ%{}`, or discard them", name)));
        } else {
            outcome.pass();
        }
    }
}

fn evidence_of_failures(topology: &Topology<'_>, group: &ConsumerGroup) -> Vec<Message> {
    let mut evidence = Vec::new();
    if let Some(flow) = group.flow
        && flow.retried >= MIN_RETRIES.max(flow.produced / 4)
    {
        evidence.push(msg!(
            "during the snapshot, there were {} retries and {} new messages",
            flow.retried,
            flow.produced
        ));
    }
    let mut retries = group.backlog(topology).queues;
    retries.retain(|queue| queue.is_retry() && queue.has_progressed == Some(true));
    if let Some((seconds @ OVERDUE_SECONDS.., queue)) = consumers::oldest(topology, &retries) {
        evidence.push(msg!("waiting retries: {}; the oldest is {} old", queue.lag, duration(seconds)));
    }
    if let Some(seconds @ ..RECENT_SECONDS) = group.newest_dead_letter.and_then(|time| topology.age(time)) {
        evidence.push(msg!("dead letters: {}; the newest is {} old", group.dead_letters, duration(seconds)));
    }
    evidence
}
