//! `rmq status`: assesses the health of a running cluster from a snapshot that the collector (`agent/`) printed.
//!
//! - `read` finds the snapshot in the input, and `snapshot` defines its format.
//! - `topology` and `replication` derive the broker groups, their masters and the state of their replicas.
//! - `cleaner` reads the reports of the agent's cleaners.
//! - `rules` has one directory for each check, `questions` combines their results, and `summary` words them.
//!
//! **Invariant:** a check whose facts are missing is unknown, never passed.

mod broker;
mod cleaner;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod collector;
mod consumers;
mod failures;
pub(crate) mod format;
mod outcome;
mod questions;
mod read;
mod replication;
mod rules;
mod snapshot;
mod summary;
mod topology;

use std::collections::BTreeMap;

use serde::Serialize;

use crate::diagnostic::{Code, Diagnostics, Message};
use crate::macros::string_enum;
use crate::sys::failed_start::FailedStart;
pub use questions::Answers;
#[cfg(feature = "cli")]
pub(crate) use read::MAX_SNAPSHOT_BYTES;
pub(crate) use read::{is_collector_script, is_snapshot};
pub use rules::CODES;
#[cfg(feature = "cli")]
pub(crate) use rules::guard_missing::describe_failed_start;
use topology::Topology;

string_enum! {
    /// The overall health of a cluster.
    Health {
        /// Every applicable check passed.
        Healthy = "healthy",
        /// At least one check found a problem. Other checks may be unknown.
        Problem = "problem",
        /// No check found a problem, but at least one lacks the facts that it needs.
        Unknown = "unknown",
    }

    /// The result of one check.
    CheckState {
        /// The check had all its facts and found no problem.
        Passed = "passed",
        /// The check reported a warning or an error.
        Failed = "failed",
        /// The check found no problem, but some of its facts are missing.
        Unknown = "unknown",
        /// The cluster has nothing that the check applies to.
        NotApplicable = "notApplicable",
        /// The caller asked to ignore the check.
        Ignored = "ignored",
    }
}

/// The health of a cluster at the time of a snapshot.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Status {
    /// The overall verdict.
    pub health: Health,
    /// The verdict in a few sentences.
    pub(crate) summary: Vec<Message>,
    /// The time of the snapshot, in milliseconds since the Unix epoch.
    pub(crate) time: i64,
    /// The broker groups, sorted by name.
    pub broker_groups: Vec<BrokerGroupStatus>,
    /// The answers to the four questions.
    pub answers: Answers,
    /// The consumer groups that have a backlog or dead letters, with the oldest backlog first.
    pub(crate) consumer_groups: Vec<ConsumerGroupStatus>,
    /// Whether each proxy address responded.
    pub(crate) proxies: BTreeMap<String, bool>,
    /// The findings, errors first.
    pub findings: Diagnostics,
    /// The result of each check, in the order of [`CODES`].
    pub checks: Vec<Check>,
    /// The collector's failed requests, grouped by server and cause.
    pub(crate) failed_requests: Vec<FailedRequests>,
    /// How to avoid the failed requests.
    pub(crate) hints: Vec<Message>,
}

/// The state of one broker group. A field is `None` if the snapshot does not determine it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerGroupStatus {
    /// The `brokerName`.
    pub(crate) name: String,
    /// The `brokerClusterName`.
    pub(crate) cluster: String,
    /// The short names of the brokers that act as master. A healthy group has exactly one.
    pub(crate) masters: Option<Vec<String>>,
    /// True if the master's `brokerPermission` forbids writes.
    pub(crate) read_only: Option<bool>,
    /// The number of in-sync brokers, including the master.
    pub(crate) in_sync: Option<usize>,
    /// The number of known or expected brokers, including the master.
    pub replicas: usize,
    /// The highest commit log disk usage of the group's brokers.
    pub(crate) disk_percent: Option<u64>,
    /// The age of the master's oldest message.
    pub(crate) oldest_message_seconds: Option<u64>,
    /// The master's `fileReservedTime`.
    pub(crate) retention_hours: Option<u64>,
}

/// The backlog of one consumer group. A field is `None` if the snapshot does not determine it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ConsumerGroupStatus {
    /// The group's name.
    pub(crate) name: String,
    /// The number of unconsumed messages, including `retries`.
    pub(crate) lag: Option<i64>,
    /// The age of the oldest unconsumed message; also `None` without a lag.
    pub(crate) oldest_unconsumed_seconds: Option<u64>,
    /// The number of retries that are due.
    pub(crate) retries: Option<i64>,
    /// The number of messages in the group's dead-letter topic.
    pub(crate) dead_letters: Option<u64>,
}

/// The result of one health check, with the objects that it could not assess.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Check {
    /// The code of the check's findings.
    pub code: Code,
    /// The result.
    pub state: CheckState,
    /// What the check could not determine.
    pub(crate) unknown: Vec<Gap>,
    /// What the check does not apply to.
    pub(crate) not_applicable: Vec<Gap>,
}

/// A gap in a check's coverage: the reason why it left out some servers, broker groups or consumer groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Gap {
    /// The reason.
    pub(crate) reason: Message,
    /// The names of the affected objects. Empty if the reason applies to the whole cluster.
    pub(crate) subjects: Vec<String>,
}

/// The requests to one server that failed for the same reason.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FailedRequests {
    /// The server's address. Empty if the failure concerns no single server.
    pub(crate) address: String,
    /// The collector's name for the cause, such as `timeout` or `denied`.
    pub(crate) kind: String,
    /// The number of failed requests.
    pub(crate) count: usize,
    /// The name of the first failed request.
    pub(crate) request: String,
    /// The error text of the first failed request.
    pub(crate) detail: String,
}

/// Reads the snapshot in `text`, and runs all checks except the `ignored` ones. `name` identifies the input in errors.
pub(crate) fn assess(
    name: &str,
    text: &str,
    failed_starts: Vec<FailedStart>,
    ignored: &[Code],
) -> Result<Status, Diagnostics> {
    let snapshot = snapshot::Snapshot { failed_starts, ..read::read(name, text)? };
    let topology = Topology::new(&snapshot);
    let outcomes = rules::run(&topology);
    let checks: Vec<Check> = outcomes.iter().map(|outcome| outcome.to_check(ignored)).collect();
    let has = |state| checks.iter().any(|check| check.state == state);
    let health = match (has(CheckState::Failed), has(CheckState::Unknown)) {
        (true, _) => Health::Problem,
        (false, true) => Health::Unknown,
        (false, false) => Health::Healthy,
    };
    let production = questions::Production::new(&topology, &outcomes);
    Ok(Status {
        health,
        summary: summary::sentences(&topology, health, &production, &outcomes, &checks),
        answers: questions::answer(&topology, &production, &outcomes, &checks),
        consumer_groups: summary::consumer_rows(&topology),
        proxies: snapshot
            .proxies
            .iter()
            .map(|proxy| (format::printable(&proxy.address), proxy.responded))
            .collect::<BTreeMap<_, _>>(),
        time: snapshot.time,
        broker_groups: topology.groups.values().map(|group| summary::row(&topology, group)).collect(),
        findings: outcome::findings(&outcomes, ignored),
        checks,
        failed_requests: failures::group(&snapshot),
        hints: failures::hints(&snapshot),
    })
}
