//! The live state of a cluster, as `kubectl get -o yaml` reports it.

use super::{NodeStatus, ZoneRule};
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

/// The number of unready Pods in the status of a workload, when the input does not show which Pods they are.
#[derive(Clone, Debug)]
pub(crate) struct UnreadyPodCount {
    pub(crate) workload: String,
    /// The Pods that may be the unready ones.
    pub(crate) candidates: Vec<String>,
    pub(crate) count: usize,
}
