//! The state of a running cluster: its Nodes, its Pods and the objects that admit new Pods.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::json::{Lookup, parse_labels, to_u32};
use super::quota::pod_amount;
use super::side::label;
use crate::analysis::discovery::{Labels, Workload};
use crate::k8s::documents::Identity;
use crate::k8s::topology::ZONE_LABEL;

/// The resources whose requests are compared with the capacity of nodes.
pub(super) const RESOURCES: [&str; 3] = ["cpu", "memory", "ephemeral-storage"];

#[derive(Clone, Debug)]
pub(super) struct LiveNode {
    pub(super) labels: Labels,
    pub(super) taints: Vec<Value>,
    pub(super) allocatable: Value,
    pub(super) is_cordoned: bool,
    pub(super) is_ready: bool,
}

#[derive(Clone, Debug)]
pub(super) struct LivePod {
    pub(super) node: Option<String>,
    is_ready: bool,
    /// The amounts of [`RESOURCES`], in thousandths.
    pub(super) requests: [u64; 3],
}

/// Returns false if the `Ready` condition of a Pod or Node says so.
fn is_ready(object: &Value) -> bool {
    let condition = object.items("status.conditions").iter().find(|condition| condition.at("type") == "Ready");
    condition.is_none_or(|condition| condition.at("status") == "True" || condition.at("status") == true)
}

/// The state of a running cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Status {
    /// The number of ready Pods of each workload that reports it.
    ready: BTreeMap<Identity, u32>,
    /// The workloads with an unfinished rollout: `currentRevision` differs from `updateRevision`.
    outdated: BTreeSet<Identity>,
    /// The Pods, by namespace and name.
    pods: BTreeMap<(Option<String>, String), LivePod>,
    pub(super) nodes: BTreeMap<String, LiveNode>,
    /// The requests of all Pods on each node, as in [`LivePod::requests`].
    pub(super) requested: BTreeMap<String, [u64; 3]>,
    /// The ResourceQuotas and LimitRanges.
    pub(super) quotas: BTreeMap<Identity, Value>,
    /// The ServiceAccounts and PriorityClasses, as `KIND NAME`.
    pub(super) referable: BTreeSet<String>,
    /// The zone of each node that has a zone label.
    pub(super) zone_by_node: BTreeMap<String, String>,
    /// For each zone, whether one of its nodes accepts new Pods.
    is_zone_schedulable: BTreeMap<String, bool>,
    has_node_without_zone: bool,
    /// The Service that holds each node port.
    pub(super) node_ports: BTreeMap<u32, Identity>,
}

impl Status {
    /// Records the live state of an object.
    pub(super) fn record_object(&mut self, identity: &Identity, object: &Value) {
        match identity.kind.as_str() {
            "Node" => self.record_node(&identity.name, object),
            "Pod" => self.record_pod(identity, object),
            "ResourceQuota" | "LimitRange" => {
                self.quotas.insert(identity.clone(), object.clone());
            }
            "ServiceAccount" | "PriorityClass" => {
                self.referable.insert(label(&identity.kind, &identity.name));
            }
            "Service" => {
                let ports = object.items("spec.ports").iter().filter_map(|port| to_u32(port.at("nodePort")));
                self.node_ports.extend(ports.map(|port| (port, identity.clone())));
            }
            "StatefulSet" | "Deployment" => {
                // The API server omits `readyReplicas` when it is 0.
                let has_pods = to_u32(object.at("status.replicas")).is_some_and(|pods| pods > 0);
                let ready = to_u32(object.at("status.readyReplicas")).or(has_pods.then_some(0));
                self.ready.extend(ready.map(|ready| (identity.clone(), ready)));
                if object.at("status.currentRevision") != object.at("status.updateRevision") {
                    self.outdated.insert(identity.clone());
                }
            }
            _ => {}
        }
    }

    fn record_node(&mut self, name: &str, node: &Value) {
        self.record_zone(name, node);
        let mut labels = parse_labels(node.at("metadata.labels"));
        labels.entry("kubernetes.io/hostname".to_owned()).or_insert_with(|| name.to_owned());
        // `matchFields` selects by this key.
        labels.insert("metadata.name".to_owned(), name.to_owned());
        let node = LiveNode {
            labels,
            taints: node.items("spec.taints").to_vec(),
            allocatable: node.at("status.allocatable").clone(),
            is_cordoned: node.at("spec.unschedulable") == true,
            is_ready: is_ready(node),
        };
        self.nodes.insert(name.to_owned(), node);
    }

    fn record_pod(&mut self, identity: &Identity, pod: &Value) {
        let phase = pod.text("status.phase").unwrap_or("Running");
        let node = pod.text("spec.nodeName").map(str::to_owned);
        let requests = RESOURCES.map(|resource| pod_amount(pod.pod_spec(), "requests", resource));
        if let Some(node) = node.clone().filter(|_| !matches!(phase, "Succeeded" | "Failed")) {
            for (total, amount) in self.requested.entry(node).or_default().iter_mut().zip(requests) {
                *total = total.saturating_add(amount);
            }
        }
        let is_ready = phase == "Running" && is_ready(pod) && pod.at("metadata.deletionTimestamp").is_null();
        self.pods.insert((identity.namespace.clone(), identity.name.clone()), LivePod { node, is_ready, requests });
    }

    pub(super) fn pod(&self, workload: &Workload, ordinal: u32) -> Option<&LivePod> {
        self.pods.get(&(workload.identity.namespace.clone(), workload.pod_name(ordinal)))
    }

    /// Records the zone of the Node `name`, and whether that zone has a schedulable node.
    fn record_zone(&mut self, name: &str, node: &Value) {
        let Some(zone) = node.at("metadata.labels").field(ZONE_LABEL).as_str() else {
            self.has_node_without_zone = true;
            return;
        };
        self.zone_by_node.insert(name.to_owned(), zone.to_owned());
        let is_node_schedulable = node.at("spec.unschedulable") != true;
        *self.is_zone_schedulable.entry(zone.to_owned()).or_default() |= is_node_schedulable;
    }

    pub(super) fn has_nodes(&self) -> bool {
        self.has_node_without_zone || !self.zone_by_node.is_empty()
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
        self.zone_by_node.get(node).map(String::as_str)
    }

    /// Returns the ordinals of a workload's unready Pods, and how many more its status counts without naming them.
    pub(super) fn unready_pods(&self, workload: &Workload) -> (BTreeSet<u32>, u32) {
        let mut unnamed = self.ready.get(&workload.identity).map_or(0, |ready| workload.count().saturating_sub(*ready));
        let mut ordinals = BTreeSet::new();
        for ordinal in 0..workload.pods() {
            let Some(pod) = self.pod(workload, ordinal) else { continue };
            let node = pod.node.as_ref().and_then(|name| self.nodes.get(name));
            if !pod.is_ready || node.is_some_and(|node| !node.is_ready) {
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
