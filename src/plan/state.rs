//! The state of a running cluster: its Nodes, its Pods and the objects that admit new Pods.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::json::{Lookup, parse_labels, to_u32, visit_fields};
use super::side::label;
use crate::discovery::live::{self, NodeStatus};
use crate::discovery::{Labels, Workload};
use crate::k8s::admission::Pod;
use crate::k8s::documents::Identity;
use crate::k8s::mesh;
use crate::yaml::Node;

/// The resources whose requests are compared with the capacity of nodes.
pub(super) const RESOURCES: [&str; 3] = ["cpu", "memory", "ephemeral-storage"];

#[derive(Clone, Debug)]
pub(super) struct LiveNode {
    pub(super) labels: Labels,
    pub(super) taints: Vec<Value>,
    pub(super) allocatable: Value,
    pub(super) status: NodeStatus,
}

#[derive(Clone, Debug)]
pub(super) struct ScheduledPod {
    pub(super) node: Option<String>,
    is_ready: bool,
    /// The amounts of [`RESOURCES`], in thousandths.
    pub(super) requests: [u64; 3],
}

/// The unfinished Pods of one workload.
#[derive(Clone, Debug)]
pub(super) struct RunningPods {
    /// Can differ from the Pod template, because admission adds defaults and sidecars.
    pub(super) first: Pod,
    pub(super) count: u32,
    pub(super) is_in_mesh: bool,
}

/// The state of a running cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Status {
    /// The number of ready Pods of each workload that reports it.
    ready: BTreeMap<Identity, u32>,
    /// The workloads with an unfinished rollout: `currentRevision` differs from `updateRevision`.
    outdated: BTreeSet<Identity>,
    /// The Pods, by namespace and name.
    pods: BTreeMap<(Option<String>, String), ScheduledPod>,
    pub(super) nodes: BTreeMap<String, LiveNode>,
    /// The requests of all Pods on each node, as in [`ScheduledPod::requests`].
    pub(super) requested: BTreeMap<String, [u64; 3]>,
    /// The ResourceQuotas and LimitRanges.
    pub(super) quotas: BTreeMap<Identity, Value>,
    /// The unfinished Pods, by the namespace and the `KIND NAME` of their workload.
    pub(super) running_pods: BTreeMap<(Option<String>, String), RunningPods>,
    /// The PVCs, by name, each with its namespaces.
    claims: BTreeMap<String, BTreeSet<Option<String>>>,
    /// The live network policies that an apply leaves in place, because they belong to something else.
    pub(super) other_policies: Vec<Node>,
    /// The Pod labels by which unrelated live objects select, as key and value. `None` stands for any value.
    pub(super) other_selectors: BTreeSet<(String, Option<String>)>,
    /// The ServiceAccounts and PriorityClasses, as `KIND NAME`.
    pub(super) referable: BTreeSet<String>,
    /// For each zone, whether one of its nodes accepts new Pods.
    is_zone_schedulable: BTreeMap<String, bool>,
    has_node_without_zone: bool,
    /// The Service that holds each node port.
    pub(super) node_ports: BTreeMap<u32, Identity>,
}

impl Status {
    /// Records the live state of an object.
    pub(super) fn record_object(&mut self, identity: &Identity, tree: &Node, object: &Value) {
        match identity.kind.as_str() {
            "Node" => self.record_node(NodeStatus::new(identity, tree), object),
            "Pod" => self.record_pod(live::LivePod::new(identity, tree), object),
            "ResourceQuota" | "LimitRange" => {
                self.quotas.insert(identity.clone(), object.clone());
            }
            "ServiceAccount" | "PriorityClass" => {
                self.referable.insert(label(&identity.kind, &identity.name));
            }
            "PersistentVolumeClaim" => {
                self.claims.entry(identity.name.clone()).or_default().insert(identity.namespace.clone());
            }
            "Service" => {
                let ports = object.items("spec.ports").iter().filter_map(|port| to_u32(port.at("nodePort")));
                self.node_ports.extend(ports.map(|port| (port, identity.clone())));
            }
            "StatefulSet" | "Deployment" => {
                let ready = tree.get("status").and_then(live::ready_replicas);
                self.ready.extend(ready.map(|ready| (identity.clone(), ready)));
                if object.at("status.currentRevision") != object.at("status.updateRevision") {
                    self.outdated.insert(identity.clone());
                }
            }
            _ => {}
        }
    }

    /// Records the selectors of an object that an apply leaves in place. A workload selects only Pods that it owns.
    pub(super) fn record_other_selectors(&mut self, identity: &Identity, object: &Value) {
        if !matches!(identity.kind.as_str(), "Service" | "NetworkPolicy" | "PodDisruptionBudget") {
            return;
        }
        visit_fields(object.at("spec"), &mut |key, field| match key {
            "matchLabels" | "selector" => {
                self.other_selectors.extend(parse_labels(field).into_iter().map(|(key, value)| (key, Some(value))));
            }
            "key" => self.other_selectors.extend(field.as_str().map(|key| (key.to_owned(), None))),
            _ => {}
        });
    }

    fn record_node(&mut self, status: NodeStatus, node: &Value) {
        let name = status.name.clone();
        match &status.zone {
            Some(zone) => *self.is_zone_schedulable.entry(zone.clone()).or_default() |= !status.is_cordoned,
            None => self.has_node_without_zone = true,
        }
        let mut labels = parse_labels(node.at("metadata.labels"));
        labels.entry("kubernetes.io/hostname".to_owned()).or_insert_with(|| name.clone());
        // `matchFields` selects by this key.
        labels.insert("metadata.name".to_owned(), name.clone());
        let node = LiveNode {
            labels,
            taints: node.items("spec.taints").to_vec(),
            allocatable: node.at("status.allocatable").clone(),
            status,
        };
        self.nodes.insert(name, node);
    }

    fn record_pod(&mut self, live: live::LivePod, pod: &Value) {
        let (node, is_ready) = (live.node, live.is_ready != Some(false));
        let admitted = Pod::new(pod.pod_spec());
        let requests = RESOURCES.map(|resource| admitted.request(resource));
        let is_running = !matches!(pod.text("status.phase"), Some("Succeeded" | "Failed"));
        if let Some(owner) = owning_workload(pod).filter(|_| is_running && !pod.items("spec.containers").is_empty()) {
            let new = RunningPods { first: admitted, count: 0, is_in_mesh: false };
            let pods = self.running_pods.entry((live.namespace.clone(), owner)).or_insert(new);
            pods.count += 1;
            pods.is_in_mesh |= mesh::is_member(pod);
        }
        if let Some(node) = node.clone().filter(|_| is_running) {
            for (total, amount) in self.requested.entry(node).or_default().iter_mut().zip(requests) {
                *total = total.saturating_add(amount);
            }
        }
        self.pods.insert((live.namespace, live.name), ScheduledPod { node, is_ready, requests });
    }

    pub(super) fn pod(&self, workload: &Workload, ordinal: u32) -> Option<&ScheduledPod> {
        self.pods.get(&(workload.identity.namespace.clone(), workload.pod_name(ordinal)))
    }

    /// Returns true if the input has this PVC. An omitted namespace matches any other.
    pub(super) fn has_claim(&self, namespace: Option<&String>, name: &str) -> bool {
        let Some(namespaces) = self.claims.get(name) else { return false };
        namespace.is_none() || namespaces.contains(&None) || namespaces.contains(&namespace.cloned())
    }

    pub(super) fn has_nodes(&self) -> bool {
        !self.nodes.is_empty()
    }

    /// Returns true if the input has Nodes, and each of them has a zone label.
    pub(super) fn are_all_nodes_in_zones(&self) -> bool {
        self.has_nodes() && !self.has_node_without_zone
    }

    pub(super) fn zone_count(&self) -> usize {
        self.is_zone_schedulable.len()
    }

    /// Returns true if all nodes of some zone are cordoned.
    pub(super) fn has_cordoned_zone(&self) -> bool {
        self.is_zone_schedulable.values().any(|is_schedulable| !is_schedulable)
    }

    pub(super) fn zone_of_pod(&self, namespace: Option<&str>, pod: &str) -> Option<&str> {
        let node = self.pods.get(&(namespace.map(str::to_owned), pod.to_owned()))?.node.as_ref()?;
        self.nodes.get(node)?.status.zone.as_deref()
    }

    /// Returns the ordinals of a workload's unready Pods, and how many more its status counts without naming them.
    pub(super) fn unready_pods(&self, workload: &Workload) -> (BTreeSet<u32>, u32) {
        let mut unnamed = self.ready.get(&workload.identity).map_or(0, |ready| workload.count().saturating_sub(*ready));
        let mut ordinals = BTreeSet::new();
        for ordinal in 0..workload.pods() {
            let Some(pod) = self.pod(workload, ordinal) else { continue };
            let node = pod.node.as_ref().and_then(|name| self.nodes.get(name));
            if !pod.is_ready || node.is_some_and(|node| !node.status.is_ready) {
                ordinals.insert(ordinal);
                unnamed = unnamed.saturating_sub(u32::from(!pod.is_ready));
            }
        }
        (ordinals, unnamed)
    }

    /// Returns true if the status shows that no Pod of the workload is waiting for an update.
    pub(super) fn is_up_to_date(&self, workload: &Identity) -> bool {
        self.ready.contains_key(workload) && !self.outdated.contains(workload)
    }
}

/// Returns `KIND NAME` of the StatefulSet or Deployment that created a Pod.
fn owning_workload(pod: &Value) -> Option<String> {
    let owner = pod.items("metadata.ownerReferences").first()?;
    match (owner.text("kind")?, owner.text("name")?) {
        // A Deployment names its ReplicaSets `NAME-HASH`.
        ("ReplicaSet", name) => Some(label("Deployment", name.rsplit_once('-')?.0)),
        (kind, name) => Some(label(kind, name)),
    }
}
