//! The live state of a cluster, as `kubectl get -o yaml` reports it.

use std::collections::{BTreeMap, BTreeSet};

/// The state of Pods and nodes before a failure. Only `zone_rules` is known without live objects.
#[derive(Clone, Debug, Default)]
pub(crate) struct Status {
    /// The node of each scheduled Pod.
    pub(crate) placement: BTreeMap<String, String>,
    /// The Pods that are not ready, or run on a node that is not ready.
    pub(crate) unready: BTreeSet<String>,
    /// The Pods that run, but are cut off from their peers.
    pub(crate) isolated: BTreeSet<String>,
    pub(crate) unready_counts: Vec<UnreadyPodCount>,
    /// The Node objects of the input.
    pub(crate) nodes: Vec<NodeStatus>,
    /// The scheduling rules of each Pod that has a rule about zones.
    pub(crate) zone_rules: BTreeMap<String, ZoneRule>,
}

/// The required scheduling rules that determine the zone of a Pod.
#[derive(Clone, Debug, Default)]
pub(crate) struct ZoneRule {
    /// The zones that the node selector or node affinity allows; empty if it allows all.
    pub(crate) allowed: Vec<String>,
    /// True if the Pod may run only on certain nodes, which may not exist in every zone.
    pub(crate) has_node_constraint: bool,
    pub(crate) spread: Option<ZoneSpread>,
}

/// A required topology spread constraint or Pod anti-affinity across zones.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ZoneSpread {
    /// Identifies the constraint. Pods with the same ID count each other.
    pub(crate) id: usize,
    /// The number of Pods that the constraint counts.
    pub(crate) pods: u32,
    pub(crate) max_skew: u32,
    /// `minDomains`. Anti-affinity is `u32::MAX`, which allows one Pod per zone for any number of zones.
    pub(crate) min_domains: u32,
}

/// The number of unready Pods in the status of a workload, when the input does not show which Pods they are.
#[derive(Clone, Debug)]
pub(crate) struct UnreadyPodCount {
    pub(crate) workload: String,
    /// The Pods that may be the unready ones.
    pub(crate) candidates: Vec<String>,
    pub(crate) count: usize,
}

/// A Node object.
#[derive(Clone, Debug)]
pub(crate) struct NodeStatus {
    pub(crate) name: String,
    pub(crate) zone: Option<String>,
    pub(crate) region: Option<String>,
    pub(crate) is_cordoned: bool,
    pub(crate) is_ready: bool,
}
