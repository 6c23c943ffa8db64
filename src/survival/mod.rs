//! The effect of a zone, node or Pod failure on producers and on acknowledged messages.
//!
//! The result is the worst case: the failed broker is the master, a failed node loses power, and brokers and
//! controllers without anti-affinity share a node. [`Setup::assess`] also reports the assumptions behind a result.

mod assessment;
mod availability;
mod durability;
mod evaluation;
mod example_zones;
mod group;
mod manifests;
mod pause;
mod scenario;
mod setup;
mod status;
mod zones;

use serde::Serialize;

pub use assessment::Assessment;
pub(crate) use assessment::{AnyZone, Assumption, AssumptionKind, PauseBasis};
pub(crate) use availability::Availability;
pub(crate) use durability::LossCause;
pub(crate) use manifests::find_untested_version;
pub(crate) use pause::{has_slow_timers, is_measured};
pub(crate) use scenario::Impact;
pub use setup::Setup;
pub(crate) use status::{Status, UnreadyPodCount};

use crate::cluster::model::{Known, Model, PodGroup};
use crate::discovery::live::NodeStatus;
use crate::discovery::zones::{ZoneRule, ZoneSpread};
use crate::macros::string_enum;

/// The nodes or Pods that fail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// Any one node.
    OneNode,
    /// Any two nodes at once.
    TwoNodes,
    /// All nodes of any one zone.
    AnyZone,
    /// The nodes and Pods with the listed names.
    Named(Vec<String>),
}

string_enum! {
    /// Whether producers can still send after a failure, ordered from best to worst.
    Sending {
        /// Sending continues, possibly after a pause.
        GoesOn = "goes-on",
        /// Sending stops until the failed nodes or Pods recover.
        Stops = "stops",
    }
    /// What happens to acknowledged messages after a failure, ordered from best to worst.
    Messages {
        /// All messages can be consumed.
        Kept = "kept",
        /// Some messages are unavailable until the failed nodes or Pods recover.
        Wait = "wait",
        /// Some messages are lost.
        Lost = "lost",
    }
    /// Why some clients cannot connect even if brokers accept messages.
    CutOff {
        /// A broker that is not pinned to a node advertises the address of a node that may have failed (RMQ501).
        AtBrokers = "at-brokers",
        /// External clients lose the proxies, because they connect to the address of a failed node.
        AtProxies = "at-proxies",
        /// No proxy is available until Kubernetes starts another one.
        NoProxy = "no-proxy",
        /// No name server is available, so new clients cannot look up routes.
        NoNameServer = "no-name-server",
    }
}

/// The effect of a failure on a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The effect on producers.
    pub sending: Sending,
    /// The longest pause in sending, in seconds. It is an estimate unless [`Assessment::is_pause_measured`].
    pub(crate) pause: u32,
    /// The effect on acknowledged messages.
    pub(crate) messages: Messages,
    /// Why some clients may be unable to connect even if brokers accept messages.
    pub(crate) cut_off: Vec<CutOff>,
    /// The effect on each broker group. Groups with the same outcome share one entry.
    pub groups: Vec<GroupOutcome>,
}

/// The effect of a failure on a broker group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupOutcome {
    /// The name of the group's workload.
    pub(crate) group: String,
    /// The number of groups with this outcome.
    pub count: usize,
    /// The number of brokers in the group.
    pub(crate) brokers: u32,
    /// The number of brokers that are still running after the failure.
    pub left: u32,
    /// The effect on producers.
    pub(crate) sending: Sending,
    /// The longest pause in sending, in seconds.
    pub(crate) pause: u32,
    /// The effect on acknowledged messages.
    pub(crate) messages: Messages,
    /// Why the group keeps or stops accepting messages.
    pub(crate) reason: Reason,
}

string_enum! {
    /// The reason for a broker group's outcome.
    Reason {
        /// The failure does not affect the group.
        Untouched = "untouched",
        /// Failover: another broker becomes master.
        TakenOver = "taken-over",
        /// The master remains: it is still running, with enough replicas to acknowledge messages.
        MasterLeft = "master-left",
        /// Too few brokers remain to acknowledge a message.
        TooFewLeft = "too-few-left",
        /// No successor: the master has failed, and this configuration has no automatic failover.
        NoHeir = "no-heir",
        /// The controllers have lost their quorum and cannot elect a master.
        NoElection = "no-election",
        /// Failed successor: the controllers may elect a broker that has also failed. The group then has no master
        /// until that broker recovers.
        HeirGone = "heir-gone",
        /// No name server remains, so clients cannot discover the new master.
        NoNameServer = "no-name-server",
        /// The master may run on a healthy node, but it advertises the address of a failed node.
        AddressGone = "address-gone",
    }
}

/// Returns the worst-case outcome of a failure, or the reason why it is unknown. Some Pods may already be down.
pub(crate) fn outcome_from(model: &Model, status: &Status, failure: &Failure) -> Known<Outcome> {
    Ok(evaluation::evaluate_worst_case(model, status, failure, None)?.outcome)
}

impl Outcome {
    /// Returns true when sending continues, all messages can be consumed and no client is cut off.
    pub fn is_survived(&self) -> bool {
        self.sending == Sending::GoesOn && self.messages == Messages::Kept && self.cut_off.is_empty()
    }

    /// Returns true when no broker fails.
    pub(crate) fn affects_no_broker(&self) -> bool {
        self.groups.iter().all(|group| group.reason == Reason::Untouched)
    }
}

impl Model {
    /// Returns the Pod groups of all brokers, controllers, name servers and proxies.
    pub(crate) fn pod_groups(&self) -> impl Iterator<Item = &PodGroup> {
        let brokers = self.brokers.iter().flat_map(|brokers| &brokers.pod_groups);
        let controllers = self.controllers.iter().map(|controllers| &controllers.pod_group);
        let name_servers = &self.name_server_groups;
        let proxies = self.proxies.iter().map(|proxies| &proxies.pod_group);
        brokers.chain(controllers).chain(name_servers).chain(proxies)
    }

    /// Returns true if the cluster has a node or a Pod with this name.
    pub fn has(&self, name: &str) -> bool {
        self.names().any(|known| known == name)
    }

    /// Returns the names of all nodes and Pods in the cluster.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().chain(self.pod_groups().flat_map(|pod_group| &pod_group.pods)).map(String::as_str)
    }
}
