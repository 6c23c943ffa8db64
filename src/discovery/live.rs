//! Pods, Nodes and the status of workloads, as the API server reports them.

use super::labels::Labels;
use super::workload::controlling_owner;
use crate::k8s::documents::{Identity, Object};
use crate::k8s::topology::{REGION_LABEL, ZONE_LABEL};
use crate::yaml::{Node, Value, string_map};

/// The Pods and Nodes in the input.
#[derive(Clone, Debug, Default)]
pub(crate) struct LiveObjects {
    pub(crate) pods: Vec<LivePod>,
    pub(crate) nodes: Vec<NodeStatus>,
}

#[derive(Clone, Debug)]
pub(crate) struct LivePod {
    pub(crate) namespace: Option<String>,
    pub(crate) name: String,
    /// The kind and name of the Pod's controlling owner.
    pub(crate) owner: Option<(String, String)>,
    pub(crate) node: Option<String>,
    /// `None` if the Pod has no status.
    pub(crate) is_ready: Option<bool>,
}

/// A Node object.
#[derive(Clone, Debug)]
pub(crate) struct NodeStatus {
    pub(crate) name: String,
    pub(crate) zone: Option<String>,
    pub(crate) region: Option<String>,
    pub(crate) is_cordoned: bool,
    pub(crate) is_ready: bool,
    pub(crate) labels: Labels,
}

impl LiveObjects {
    /// Records a Pod or a Node, and ignores other kinds.
    pub(crate) fn add(&mut self, Object { identity, node, .. }: &Object<'_>) {
        if identity.is_kind("", "Pod") {
            self.pods.push(LivePod::new(identity, node));
        } else if identity.is_kind("", "Node") {
            self.nodes.push(NodeStatus::new(identity, node));
        }
    }
}

impl LivePod {
    /// Reads a Pod. A terminating Pod counts as not ready.
    pub(crate) fn new(identity: &Identity, pod: &Node) -> Self {
        let is_terminating = pod.get_path(&["metadata", "deletionTimestamp"]).is_some_and(|time| !time.is_omitted());
        let node = pod.get_path(&["spec", "nodeName"]).and_then(Node::scalar_to_string);
        Self {
            namespace: identity.namespace.clone(),
            name: identity.name.clone(),
            owner: controlling_owner(pod),
            node: node.filter(|name| !name.is_empty()),
            is_ready: if is_terminating { Some(false) } else { pod.get("status").and_then(is_pod_ready) },
        }
    }
}

impl NodeStatus {
    /// Reads a Node. It counts as ready unless its `Ready` condition says otherwise.
    pub(crate) fn new(identity: &Identity, node: &Node) -> Self {
        let label = |key: &str| node.get_path(&["metadata", "labels", key])?.scalar_to_string();
        let unschedulable = node.get_path(&["spec", "unschedulable"]);
        Self {
            name: identity.name.clone(),
            labels: string_map(node.get_path(&["metadata", "labels"])),
            zone: label(ZONE_LABEL),
            region: label(REGION_LABEL),
            is_cordoned: unschedulable.is_some_and(|flag| flag.value == Value::Bool(true)),
            is_ready: node.get("status").and_then(ready_condition) != Some(false),
        }
    }
}

/// Returns whether the `Ready` condition of a Pod or Node is true; `None` if the condition is absent.
fn ready_condition(status: &Node) -> Option<bool> {
    let is_ready = |condition: &&Node| condition.get("type").and_then(Node::as_str) == Some("Ready");
    let value = status.items("conditions").iter().find(is_ready)?.get("status")?;
    Some(value.as_str() == Some("True") || value.value == Value::Bool(true))
}

/// Returns whether a Pod is ready. Falls back to the phase, because an unscheduled Pod has no `Ready` condition.
fn is_pod_ready(status: &Node) -> Option<bool> {
    let is_ready = |container: &Node| container.get("ready").is_some_and(|flag| flag.value == Value::Bool(true));
    let by_phase = |phase| phase == "Running" && status.items("containerStatuses").iter().all(is_ready);
    ready_condition(status).or_else(|| status.get("phase")?.as_str().map(by_phase))
}

/// Returns the kind and name of a Pod's owner. For a `ReplicaSet`, also returns its Deployment, inferred from the name.
pub(crate) fn owner_chain((kind, name): &(String, String)) -> impl Iterator<Item = (String, String)> {
    let deployment = name.rsplit_once('-').filter(|_| kind == "ReplicaSet");
    let deployment = deployment.map(|(name, _)| ("Deployment".to_owned(), name.to_owned()));
    std::iter::once((kind.clone(), name.clone())).chain(deployment)
}

/// Returns the ready Pod count of a live workload. The API server omits `readyReplicas` when it is 0. A `status`
/// without `observedGeneration` or Pods comes from a manifest generator, not from a live object.
pub(crate) fn ready_replicas(status: &Node) -> Option<u32> {
    let number = |field| status.get(field)?.scalar_to_string()?.parse::<u32>().ok();
    let is_observed = number("observedGeneration") > Some(0) || number("replicas") > Some(0);
    // A DaemonSet reports `numberReady` instead, so a missing `readyReplicas` does not mean 0.
    let is_daemon_set = status.get("numberReady").is_some();
    let default = if is_observed && !is_daemon_set { Some(0) } else { None };
    number("readyReplicas").or(default)
}
