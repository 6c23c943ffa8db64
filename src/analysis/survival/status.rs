//! The live state of a cluster, as `kubectl get -o yaml` reports it.

use std::collections::{BTreeMap, BTreeSet};

/// The state of Pods and nodes before a failure. It is empty for values, and for manifests without a `status`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Status {
    /// The node of each scheduled Pod.
    pub(crate) placement: BTreeMap<String, String>,
    /// The Pods that are not ready, or run on a node that is not ready.
    pub(crate) unready: BTreeSet<String>,
    pub(crate) unready_counts: Vec<UnreadyPodCount>,
    /// The Node objects of the input.
    pub(crate) nodes: Vec<NodeStatus>,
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
    /// The zone and the region of the node, from its topology labels.
    pub(crate) failure_domains: Vec<String>,
    pub(crate) is_cordoned: bool,
    pub(crate) is_ready: bool,
}
