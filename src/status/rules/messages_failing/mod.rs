//! A consumer group whose messages are retried in bulk, or become dead letters or stranded retries.

use std::collections::BTreeMap;

use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::status::consumers::{self, OVERDUE_SECONDS, Wait};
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
    let mut failing = evidence_from_cleaners(topology);
    for (group, _) in consumers::assessable(topology, outcome) {
        let name = printable(&group.name);
        let evidence = evidence_of_failures(topology, group);
        let mut retries = group.queues.iter().filter(|queue| queue.is_retry() && queue.lag > 0);
        if retries
            .any(|queue| queue.has_progressed == Some(true) && queue.wait(topology, OVERDUE_SECONDS) == Wait::Unknown)
        {
            topology.record_missing(
                outcome,
                msg!("the retries of these consumer groups have an unknown age"),
                &group.name,
            );
        }
        if !evidence.is_empty() || failing.contains_key(group.name.as_str()) {
            failing.entry(&group.name).or_default().extend(evidence);
        } else if group.dead_letters > 0 {
            let message = msg!("consumer group `{}` has earlier dead letters: {}", name, group.dead_letters);
            outcome
                .report(Diagnostic::info(CODE, message).help(msg!("read the topic `%DLQ%{}`, or discard them", name)));
        } else {
            outcome.pass();
        }
    }
    for (group, evidence) in failing {
        let finding =
            Diagnostic::warning(CODE, msg!("consumer group `{}` fails to process messages", printable(group)))
                .help(msg!("read the application's log; after the fix, resend any dead letters"));
        outcome.report_consumer(group, evidence.into_iter().fold(finding, Diagnostic::note));
    }
    check_stranded(topology, outcome);
}

/// Returns a note for each master that slows a consumer group's retries, by group.
fn evidence_from_cleaners<'a>(topology: &'a Topology<'_>) -> BTreeMap<&'a str, Vec<Message>> {
    let mut evidence: BTreeMap<&str, Vec<Message>> = BTreeMap::new();
    for (master, report) in topology.master_reports() {
        for group in &report.slowed {
            evidence.entry(group).or_default().push(msg!(
                "broker `{}` slows its retries and deliveries, because unread messages hold half of the room",
                topology.name(&master.address)
            ));
        }
    }
    evidence
}

fn check_stranded(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (master, report) in topology.master_reports() {
        for retries in &report.stranded {
            let message = msg!(
                "no consumer of group `{}` reads its retries in topic `{}` on broker `{}`",
                printable(&retries.group),
                printable(&retries.topic),
                topology.name(&master.address)
            );
            let finding = Diagnostic::warning(CODE, message)
                .note(msg!(
                    "stranded retries: {}; the broker keeps them, and they hold no other message",
                    retries.messages
                ))
                .help(msg!(
                    "run a consumer of the group's former client type, or discard them with `{}`",
                    report.release_command(&retries.group, &retries.topic)
                ));
            outcome.report_consumer(&retries.group, finding);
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
