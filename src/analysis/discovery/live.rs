//! Pods and Nodes as the API server reports them.

use super::workload::controlling_owner;
use crate::analysis::survival::NodeStatus;
use crate::k8s::documents::Object;
use crate::k8s::topology::{REGION_LABEL, ZONE_LABEL};
use crate::yaml::{FieldPath, Node, Value};

/// The Pods and Nodes in the input.
#[derive(Clone, Debug, Default)]
pub(super) struct LiveObjects {
    pub(super) pods: Vec<LivePod>,
    pub(super) nodes: Vec<NodeStatus>,
}

#[derive(Clone, Debug)]
pub(super) struct LivePod {
    pub(super) namespace: Option<String>,
    pub(super) name: String,
    /// The kind and name of the Pod's controlling owner.
    pub(super) owner: Option<(String, String)>,
    pub(super) node: Option<String>,
    /// `None` if the Pod has no status.
    pub(super) is_ready: Option<bool>,
}

impl LiveObjects {
    /// Records a Pod or a Node, and ignores other kinds. A terminating Pod counts as not ready. A Node counts as ready
    /// unless its `Ready` condition says otherwise.
    pub(super) fn add(&mut self, Object { identity, node: object, .. }: &Object<'_>) {
        let at = |path: [&str; 2]| object.at(&FieldPath::from(path));
        if identity.is_kind("", "Pod") {
            let is_terminating = at(["metadata", "deletionTimestamp"]).is_some_and(|time| !time.is_omitted());
            self.pods.push(LivePod {
                namespace: identity.namespace.clone(),
                name: identity.name.clone(),
                owner: controlling_owner(object),
                node: at(["spec", "nodeName"]).and_then(Node::scalar_to_string).filter(|name| !name.is_empty()),
                is_ready: if is_terminating { Some(false) } else { object.get("status").and_then(is_pod_ready) },
            });
        } else if identity.is_kind("", "Node") {
            let label = |key: &str| at(["metadata", "labels"])?.get(key)?.scalar_to_string();
            self.nodes.push(NodeStatus {
                name: identity.name.clone(),
                zone: label(ZONE_LABEL),
                region: label(REGION_LABEL),
                is_cordoned: at(["spec", "unschedulable"]).is_some_and(|flag| flag.value == Value::Bool(true)),
                is_ready: object.get("status").and_then(ready_condition) != Some(false),
            });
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
pub(super) fn owner_chain((kind, name): &(String, String)) -> impl Iterator<Item = (String, String)> {
    let deployment = name.rsplit_once('-').filter(|_| kind == "ReplicaSet");
    let deployment = deployment.map(|(name, _)| ("Deployment".to_owned(), name.to_owned()));
    std::iter::once((kind.clone(), name.clone())).chain(deployment)
}
