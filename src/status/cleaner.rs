//! The report of the agent's cleaner: the JSON in a broker's config key `rmqRetention`.
//!
//! Times are Unix milliseconds, and every string is untrusted. A field that is an `Option` is unknown if it is absent.

use serde::Deserialize;

use super::format::printable;
use super::outcome::Outcome;
use super::snapshot::Broker;
use super::topology::Topology;
use crate::cluster::naming::AGENT_DIR;
use crate::cluster::samples;
use crate::diagnostic::msg;
use crate::diagnostic::shell::shell_quote;
use crate::yaml::write::scalar;

/// A cleaner decides at least every 20 s.
const STALLED_SECONDS: u64 = 120;

/// The number of holds that a report lists at most.
const MAX_HOLDS: usize = 20;

/// Only a master reports the fields from `holds` on.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Report {
    pod: String,
    namespace: String,
    checked_at: i64,
    pub(super) failure: String,
    /// The error that producers get, or empty.
    pub(super) rejection: String,
    /// Oldest first.
    pub(super) holds: Vec<Hold>,
    pub(super) transaction_since: i64,
    /// The holding groups that have had no consumer for ten minutes, oldest first.
    pub(super) idle: Option<Vec<IdleGroup>>,
    /// The number of such groups, including those that are not listed.
    pub(super) idle_count: usize,
    pub(super) releases: Option<Vec<Release>>,
    /// The groups that consumers used in the last ten minutes, and that do not exist.
    pub(super) rejected: Option<Vec<RejectedGroup>>,
    /// The groups whose retries are being slowed.
    pub(super) slowed: Vec<String>,
    /// Since when due delayed messages, timers or retries have been waiting for room, or 0.
    pub(super) waiting_since: Option<i64>,
    pub(super) stranded: Vec<StrandedRetries>,
    /// The share of the volume that is not the commit log.
    pub(super) other_percent: Option<u64>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Hold {
    pub(super) kind: String,
    /// Empty for messages that the broker itself has yet to deliver.
    pub(super) group: String,
    pub(super) topic: String,
    /// The share of the room.
    pub(super) percent: u64,
    pub(super) stored_at: i64,
    #[serde(default)]
    pub(super) state: HoldState,
}

/// Why a consumer group's hold does not move.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum HoldState {
    #[serde(rename = "")]
    Moving,
    /// No consumer is connected.
    Absent,
    /// The group's retries are being slowed.
    Retrying,
    /// Only broadcast consumers use the group's name.
    Broadcast,
    /// The group's pulls are far ahead of a constant offset.
    Uncommitted,
    /// Consumers are connected, but the offset does not move.
    Stalled,
    #[default]
    #[serde(other)]
    Unknown,
}

#[derive(Deserialize)]
pub(super) struct IdleGroup {
    pub(super) group: String,
    pub(super) since: i64,
    /// The number of unread messages.
    pub(super) messages: u64,
}

/// A hold that ended although the group had not read its messages.
#[derive(Deserialize)]
pub(super) struct Release {
    pub(super) time: i64,
    pub(super) group: String,
    pub(super) topic: String,
    pub(super) messages: u64,
    pub(super) cause: String,
}

#[derive(Deserialize)]
pub(super) struct RejectedGroup {
    pub(super) group: String,
    pub(super) time: i64,
}

/// Retries in a topic that no connected consumer of the group reads.
#[derive(Deserialize)]
pub(super) struct StrandedRetries {
    pub(super) group: String,
    pub(super) topic: String,
    pub(super) messages: u64,
}

impl Report {
    /// Returns `None` if the broker has no report, and an error if the report is unreadable.
    pub(super) fn read(broker: &Broker) -> Option<serde_json::Result<Self>> {
        broker.setting("rmqRetention").map(serde_json::from_str)
    }

    pub(super) fn is_stale(&self, topology: &Topology<'_>) -> bool {
        topology.age(self.checked_at).is_none_or(|seconds| seconds >= STALLED_SECONDS)
    }

    /// Returns true if the broker has stopped all writes, including the retries that hold its log.
    ///
    /// A cleaner that reports `waitingSince` reserves room for them. Any other stops at a fixed disk usage.
    pub(super) fn blocks_retries(&self, broker: &Broker) -> bool {
        let is_stock_limit = broker.is_enabled("enableDLegerCommitLog") || broker.is_version_4();
        let limit = if is_stock_limit { 90 } else { 96 };
        self.waiting_since.is_none() && broker.disk_percent().is_some_and(|percent| percent >= limit)
    }

    /// Returns the command that gives up a group's messages in a topic. Either name can end in `*`.
    pub(super) fn release_command(&self, group: &str, topic: &str) -> String {
        let [namespace, pod, group, topic] =
            [self.namespace.as_str(), &self.pod, group, topic].map(|word| shell_quote(&printable(word)));
        format!("kubectl -n {namespace} exec {pod} -c broker -- bash {AGENT_DIR}/run.sh release {group} {topic}")
    }
}

/// Formats a group name or a pattern for a line of the values.
pub(super) fn yaml_name(name: &str) -> String {
    scalar(&printable(name)).into_owned()
}

/// Returns true for a name that RocketMQ accepts for a consumer group. Such a name is never a pattern.
pub(super) fn is_group_name(name: &str) -> bool {
    (1..=255).contains(&name.len()) && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"%|_-".contains(&byte))
}

/// Returns true for the group of a sample program, which is always transient.
pub(super) fn is_sample_group(name: &str) -> bool {
    name.starts_with(samples::PREFIX)
}

impl<'a> Topology<'a> {
    pub(super) fn report(&self, broker: &Broker) -> Option<&Report> {
        self.reports.get(broker.address.as_str())
    }

    /// Returns each master that has a readable report.
    pub(super) fn master_reports(&self) -> impl Iterator<Item = (&'a Broker, &Report)> {
        let masters = self.groups.values().filter_map(super::topology::Group::master);
        masters.filter_map(|master| Some((master, self.report(master)?)))
    }

    /// Like [`Self::master_reports`], and records the other broker groups in `outcome`.
    pub(super) fn require_reports(&self, outcome: &mut Outcome) -> Vec<(&'a Broker, &Report)> {
        for master in self.masters(outcome) {
            let group = Some(master.group.as_str());
            if master.config.is_some() && !master.keeps_unconsumed() {
                outcome.not_applicable(msg!("these broker groups delete messages regardless of consumers"), group);
            } else if self.report(master).is_none() {
                outcome.unknown(msg!("the cleaners of these broker groups sent no readable report"), group);
            }
        }
        self.master_reports().collect()
    }

    /// Returns true if a broker group's cleaner lists all its holds, and this consumer group has none. A group with an
    /// old backlog is then transient or released.
    pub(super) fn holds_nothing(&self, broker_group: &str, consumer_group: &str) -> bool {
        let report = self.groups.get(broker_group).and_then(|group| self.report(group.master()?));
        report.is_some_and(|report| {
            let is_complete = report.idle.is_some() && report.holds.len() < MAX_HOLDS && !report.is_stale(self);
            is_complete && report.holds.iter().all(|hold| hold.group != consumer_group)
        })
    }
}
