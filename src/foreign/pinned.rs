//! On which node a Pod runs, where manifests name it.

use super::volume::VolumeSource;
use super::{Found, Workload};
use crate::yaml::{FieldPath, Node};

/// The label by which a node is known.
const HOSTNAME: &str = "kubernetes.io/hostname";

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
        let node = chosen(spec.at(&FieldPath::from(["nodeAffinity", "required"]))?)?;
        Some(Self { namespace: claim("namespace"), claim: claim("name")?, node })
    }
}

/// Returns the only node on which the Pods of a workload may run, given their specification.
pub(super) fn node(spec: &Node) -> Option<String> {
    let own = spec.get("nodeName").or_else(|| spec.get("nodeSelector")?.get(HOSTNAME));
    let rule = FieldPath::from(["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]);
    own.and_then(Node::as_str).map(str::to_owned).or_else(|| chosen(spec.at(&rule)?))
}

/// Returns the node of a rule that lets only one in.
fn chosen(rule: &Node) -> Option<String> {
    let [term] = rule.get("nodeSelectorTerms")?.as_sequence()? else { return None };
    let mut rules = term.get("matchExpressions")?.as_sequence()?.iter();
    rules.find_map(|rule| {
        let is_of_name = rule.get("key")?.as_str() == Some(HOSTNAME) && rule.get("operator")?.as_str() == Some("In");
        match rule.get("values")?.as_sequence()? {
            [only] if is_of_name => only.as_str().map(str::to_owned),
            _ => None,
        }
    })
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
