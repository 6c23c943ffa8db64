//! On which node a Pod runs, where manifests name it.

use std::collections::BTreeSet;

use super::volume::VolumeSource;
use super::{Found, Workload};
use crate::yaml::{FieldPath, Node};

/// The label by which a node is known.
pub(super) const HOSTNAME: &str = "kubernetes.io/hostname";

/// A volume of one node that is reserved for a claim.
#[derive(Clone, Debug)]
pub(super) struct NodeVolume {
    namespace: Option<String>,
    claim: String,
    node: String,
}

impl NodeVolume {
    /// Reads a `PersistentVolume`.
    pub(super) fn of(object: &Node) -> Option<Self> {
        let spec = object.get("spec")?;
        let claim = |field| spec.get("claimRef")?.get(field)?.as_str().map(str::to_owned);
        let node = only(named(spec.at(&FieldPath::from(["nodeAffinity", "required"]))?)?)?;
        Some(Self { namespace: claim("namespace"), claim: claim("name")?, node })
    }
}

/// Returns the only node on which the Pods of a workload may run, given their specification.
pub(super) fn node(spec: &Node) -> Option<String> {
    let own = spec.get("nodeName").or_else(|| spec.get("nodeSelector")?.get(HOSTNAME));
    own.and_then(Node::as_str).map(str::to_owned).or_else(|| only(allowed(spec)?))
}

/// Returns the nodes to which required node affinity restricts Pods by name.
pub(super) fn allowed(spec: &Node) -> Option<Vec<String>> {
    named(spec.at(&FieldPath::from(["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]))?)
}

fn only(mut nodes: Vec<String>) -> Option<String> {
    nodes.pop().filter(|_| nodes.is_empty())
}

/// Returns the nodes that a node selector admits, if each of its terms lists them by name.
fn named(selector: &Node) -> Option<Vec<String>> {
    let lists_names = |rule: &&Node| {
        let text = |field| rule.get(field).and_then(Node::as_str);
        matches!(text("key"), Some(HOSTNAME | "metadata.name")) && text("operator") == Some("In")
    };
    let mut nodes = BTreeSet::new();
    for term in selector.items("nodeSelectorTerms") {
        let rules = term.items("matchExpressions").iter().chain(term.items("matchFields"));
        let names = rules.filter(lists_names).map(|rule| rule.items("values")).min_by_key(|names| names.len())?;
        nodes.extend(names.iter().filter_map(Node::as_str));
    }
    Some(nodes.into_iter().map(str::to_owned).collect())
}

impl Found {
    /// Returns the node on which a Pod of a workload runs, where there is only one for it.
    pub fn node_of<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a str> {
        if workload.node.is_some() {
            return workload.node.as_deref();
        }
        let own = workload.volumes.iter().filter(|volume| volume.source == VolumeSource::Claim(None));
        let claims: Vec<String> = own.map(|volume| format!("{}-{}", volume.name, workload.pod_name(ordinal))).collect();
        let is_its = |volume: &&NodeVolume| {
            let is_near = volume.namespace.is_none() || volume.namespace == workload.identity.namespace;
            is_near && claims.contains(&volume.claim)
        };
        self.node_volumes.iter().find(is_its).map(|volume| volume.node.as_str())
    }
}
