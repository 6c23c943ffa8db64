//! Finds the node that a Pod is pinned to, by its spec or by a local `PersistentVolume`.

use std::collections::{BTreeMap, BTreeSet};

use super::volume::{Volume, VolumeSource};
use super::{Inventory, Workload};
use crate::k8s::view::PodSpec;
use crate::yaml::{FieldPath, Node};

/// The label that holds the name of a node.
pub(super) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// The label and the field by which a node selector names nodes.
const NODE_NAME_KEYS: [&str; 2] = [HOSTNAME_LABEL, "metadata.name"];

/// Maps `NAMESPACE/NAME` of a PVC to the node of the local `PersistentVolume` that is reserved for it.
#[derive(Clone, Debug, Default)]
pub(super) struct LocalVolumeNodes(BTreeMap<String, String>);

impl LocalVolumeNodes {
    /// Records the node of a `PersistentVolume`. Returns `None` if it has no `claimRef` or is not tied to one node.
    pub(super) fn add(&mut self, object: &Node) -> Option<()> {
        let spec = object.get("spec")?;
        let claim_ref = spec.get("claimRef")?;
        let pvc_namespace = claim_ref.get("namespace").and_then(Node::as_str).unwrap_or("");
        let pvc_name = claim_ref.get("name")?.as_str()?;
        let node_selector = spec.get_path(&["nodeAffinity", "required"])?;
        let allowed_nodes = listed_values(node_selector, &NODE_NAME_KEYS)?;
        let node = only_node(allowed_nodes)?;
        self.0.entry(format!("{pvc_namespace}/{pvc_name}")).or_insert(node);
        Some(())
    }

    /// Returns the node of the volume that is reserved for a PVC. A `claimRef` without a namespace matches every
    /// namespace.
    fn node_of_pvc(&self, namespace: Option<&str>, pvc: &str) -> Option<&str> {
        let node_in = |namespace: &str| self.0.get(&format!("{namespace}/{pvc}"));
        let node = namespace.and_then(node_in).or_else(|| node_in(""));
        node.map(String::as_str)
    }
}

/// Returns the only node that a Pod spec allows, if there is one.
pub(super) fn required_node(spec: PodSpec<'_>) -> Option<String> {
    let pinned = spec.get("nodeName").or_else(|| spec.get_path(&["nodeSelector", HOSTNAME_LABEL]));
    pinned.and_then(Node::as_str).map(str::to_owned).or_else(|| only_node(allowed_nodes(spec)?))
}

/// Returns the node names that required node affinity allows; `None` unless it lists nodes by name.
pub(super) fn allowed_nodes(spec: PodSpec<'_>) -> Option<Vec<String>> {
    allowed_label_values(spec, &NODE_NAME_KEYS)
}

/// Returns the values that required node affinity allows for one of the Node labels in `keys`; `None` unless it lists
/// them.
pub(crate) fn allowed_label_values(spec: PodSpec<'_>, keys: &[&str]) -> Option<Vec<String>> {
    let path = FieldPath::from(["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]);
    listed_values(spec.at(&path)?, keys)
}

/// Returns the node if the list has exactly one.
fn only_node(mut nodes: Vec<String>) -> Option<String> {
    if nodes.len() == 1 { nodes.pop() } else { None }
}

/// Returns the values that a node selector allows for one of `keys`; `None` unless every term lists such values.
fn listed_values(selector: &Node, keys: &[&str]) -> Option<Vec<String>> {
    let lists_values = |rule: &&Node| {
        let text = |field| rule.get(field).and_then(Node::as_str);
        text("key").is_some_and(|key| keys.contains(&key)) && text("operator") == Some("In")
    };
    let mut allowed = BTreeSet::new();
    for term in selector.items("nodeSelectorTerms") {
        // All rules of a term must hold, so use the one with the fewest values. The terms are alternatives.
        let rules = term.items("matchExpressions").iter().chain(term.items("matchFields"));
        let values = rules.filter(lists_values).map(|rule| rule.items("values")).min_by_key(|values| values.len())?;
        allowed.extend(values.iter().filter_map(Node::as_str));
    }
    Some(allowed.into_iter().map(str::to_owned).collect())
}

impl Inventory {
    /// Returns the node that a Pod is pinned to, by its spec or by a local `PersistentVolume`.
    pub(crate) fn node_of<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a str> {
        if workload.node.is_some() {
            return workload.node.as_deref();
        }
        let pvc = |volume: &Volume| match &volume.source {
            VolumeSource::Claim(name) => {
                // A volume without a PVC name comes from `volumeClaimTemplates`, whose PVCs are named `VOLUME-POD`.
                Some(name.clone().unwrap_or_else(|| format!("{}-{}", volume.name, workload.pod_name(ordinal))))
            }
            _ => None,
        };
        let mut pvcs = workload.volumes.iter().filter_map(pvc);
        pvcs.find_map(|pvc| self.node_volumes.node_of_pvc(workload.identity.namespace.as_deref(), &pvc))
    }
}
