//! Assigns broker Pods to broker groups, and finds the groups that never share a node.

use crate::diagnostic::Message;
use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::Role;
use crate::cluster::model::{Known, PodGroup};
use crate::discovery::{DiscoveredComponent, Inventory, Membership, Selector, Workload};

/// The broker groups, indexed by the component that runs each group's master.
pub(super) struct BrokerGroups {
    /// Keyed by the component's index in `Inventory::parts`. An error holds the reason why the groups are unknown.
    groups: BTreeMap<usize, Known<Vec<Group>>>,
}

/// A broker group: its Pods, and the number of distinct `brokerId` values among them.
#[derive(Clone, Debug)]
pub(super) struct Group {
    /// The Pods of the group, with the master first.
    pub(super) pod_group: PodGroup,
    /// The number of Pods with a distinct `brokerId`.
    pub(super) distinct_ids: u32,
}

impl Group {
    /// Returns the number of Pods.
    pub(super) fn size(&self) -> u32 {
        u32::try_from(self.pod_group.pods.len()).unwrap_or(u32::MAX)
    }
}

/// One broker Pod, identified by its workload and ordinal.
#[derive(Clone, Copy)]
struct BrokerPod<'a> {
    /// The index of the Pod's component in `Inventory::parts`.
    component: usize,
    workload: &'a Workload,
    ordinal: u32,
    /// True if the Pod is configured as a slave.
    is_replica: bool,
    /// False if the Pod has the same `brokerName` and `brokerId` as the previous Pod of its workload.
    has_distinct_id: bool,
}

/// A broker component whose `brokerName` is unknown.
struct UnnamedBroker<'a> {
    /// The index of `component` in `Inventory::parts`.
    index: usize,
    component: &'a DiscoveredComponent,
    workload: &'a Workload,
    /// Why the name is unknown.
    reason: Message,
}

impl BrokerGroups {
    pub(super) fn new(inventory: &Inventory) -> Self {
        let mut builder =
            GroupBuilder { inventory, groups: Vec::new(), index_by_name: BTreeMap::new(), unnamed: BTreeMap::new() };
        // The RocketMQ operator generates the Pods of its custom resources, so its brokers are modelled separately.
        let is_broker =
            |component: &DiscoveredComponent| component.role == Role::Broker && component.container.is_some();
        let brokers = inventory.parts.iter().enumerate().filter(|(_, component)| is_broker(component));
        for (index, component) in brokers.clone() {
            if let Some(workload) = inventory.workload(component) {
                builder.add_component(index, component, workload);
            }
        }
        let unknown = builder.group_unnamed_brokers();
        let node_usage = BrokerPodsPerNode::new(inventory);
        let mut groups: BTreeMap<usize, Known<Vec<Group>>> = BTreeMap::new();
        groups.extend(brokers.map(|(index, _)| (index, Ok(Vec::new()))));
        for mut pods in builder.groups {
            if let Some(master_index) = pods.iter().position(|pod| !pod.is_replica) {
                let master = pods.remove(master_index);
                pods.insert(0, master);
            }
            if let Some(first_pod) = pods.first()
                && let Some(Ok(groups_of_component)) = groups.get_mut(&first_pod.component)
            {
                groups_of_component.push(build_group(inventory, &pods, &node_usage));
            }
        }
        groups.extend(unknown.into_iter().map(|(index, reason)| (index, Err(reason))));
        Self { groups }
    }

    /// Returns the groups whose master runs in the component with this index, or the reason why they are unknown.
    pub(super) fn groups(&self, component: usize) -> Known<&[Group]> {
        self.groups.get(&component).map_or(Ok(&[]), |groups| groups.as_deref().map_err(Clone::clone))
    }
}

/// Collects broker Pods into groups.
struct GroupBuilder<'a> {
    inventory: &'a Inventory,
    groups: Vec<Vec<BrokerPod<'a>>>,
    index_by_name: BTreeMap<String, usize>,
    /// The brokers whose `brokerName` is unknown, keyed by Kubernetes namespace.
    unnamed: BTreeMap<Option<&'a str>, Vec<UnnamedBroker<'a>>>,
}

impl<'a> GroupBuilder<'a> {
    /// Adds each Pod of a broker component to the group for its `brokerName`. If the name is unknown, stores the
    /// component in `unnamed`. `index` is the component's index in `Inventory::parts`.
    fn add_component(&mut self, index: usize, component: &'a DiscoveredComponent, workload: &'a Workload) {
        let pod = |ordinal, has_distinct_id| {
            let is_replica = self.inventory.is_replica(component, ordinal);
            BrokerPod { component: index, workload, ordinal, is_replica, has_distinct_id }
        };
        let namespace = workload.identity.namespace.as_deref();
        match self.inventory.membership(component, workload) {
            Membership::Together(name) => {
                // The Pods share one `brokerId`, so only the first counts as having a distinct ID.
                let pods: Vec<BrokerPod<'a>> = (0..workload.pods()).map(|ordinal| pod(ordinal, ordinal == 0)).collect();
                self.add_pods(format!("{namespace:?} {name}"), pods);
            }
            Membership::Each(names) => {
                let pods: Vec<BrokerPod<'a>> = (0..).zip(&names).map(|(ordinal, _)| pod(ordinal, true)).collect();
                for (name, pod) in names.into_iter().zip(pods) {
                    let default_name = || format!("{} {}", workload.identity.key(), pod.ordinal);
                    self.add_pods(format!("{namespace:?} {}", name.unwrap_or_else(default_name)), [pod]);
                }
            }
            Membership::Unknown(reason) => {
                self.unnamed.entry(namespace).or_default().push(UnnamedBroker { index, component, workload, reason });
            }
        }
    }

    /// Appends Pods to the group with this name. Creates the group if it is new.
    fn add_pods(&mut self, name: String, pods: impl IntoIterator<Item = BrokerPod<'a>>) {
        let index = *self.index_by_name.entry(name).or_insert(self.groups.len());
        if index == self.groups.len() {
            self.groups.push(Vec::new());
        }
        if let Some(group) = self.groups.get_mut(index) {
            group.extend(pods);
        }
    }

    /// Groups the brokers whose `brokerName` a script or the image generates. Returns the component index of each
    /// broker that stays ungrouped, with the reason.
    ///
    /// If a namespace has only one such Pod, that Pod is its own group. Otherwise, workloads that mount the same files
    /// are grouped only if each sets a different `brokerId`. The Pods of one workload share that ID, so they must be in
    /// different groups. Pods with the same ordinal therefore form a group.
    fn group_unnamed_brokers(&mut self) -> Vec<(usize, Message)> {
        let mut unknown = Vec::new();
        for (namespace, brokers) in std::mem::take(&mut self.unnamed) {
            let is_single_pod = brokers.iter().map(|broker| broker.workload.pods()).sum::<u32>() == 1;
            let mut by_config: BTreeMap<String, Vec<UnnamedBroker<'a>>> = BTreeMap::new();
            for broker in brokers {
                by_config.entry(format!("{:?}", broker.component.mounted)).or_default().push(broker);
            }
            for (files, brokers) in by_config {
                let can_be_grouped = is_single_pod || have_distinct_broker_ids(&brokers);
                if !can_be_grouped {
                    unknown.extend(brokers.into_iter().map(|broker| (broker.index, broker.reason)));
                    continue;
                }
                for UnnamedBroker { index, component, workload, .. } in brokers {
                    for ordinal in 0..workload.pods() {
                        let is_replica = self.inventory.is_replica(component, ordinal);
                        let pod = BrokerPod { component: index, workload, ordinal, is_replica, has_distinct_id: true };
                        self.add_pods(format!("{namespace:?} {files} {ordinal}"), [pod]);
                    }
                }
            }
        }
        unknown
    }
}

/// Returns true if each broker sets a `brokerId` in its environment, and no two set the same one.
fn have_distinct_broker_ids(brokers: &[UnnamedBroker<'_>]) -> bool {
    let mut ids = BTreeSet::new();
    ids.extend(brokers.iter().filter_map(|broker| broker.component.env_setting("brokerId")).map(str::to_owned));
    ids.len() == brokers.len()
}

/// Builds a broker group from its Pods, which start with the master. Determines its name, its nodes, and whether its
/// Pods run on separate nodes.
fn build_group(inventory: &Inventory, pods: &[BrokerPod<'_>], node_usage: &BrokerPodsPerNode<'_>) -> Group {
    let nodes: Option<Vec<String>> =
        pods.iter().map(|pod| inventory.node_of(pod.workload, pod.ordinal).map(str::to_owned)).collect();
    let anti_affinity_key = node_usage.anti_affinity_key(pods, nodes.as_deref());
    let avoids_all_members =
        |pod: &BrokerPod<'_>| pods.iter().all(|other| pod.workload.has_anti_affinity(other.workload));
    let first = pods.first();
    let is_single_pod = pods.len() <= 1;
    let name = first.map(|first| {
        // A workload that has only one of its Pods in this group spans several groups, so its name would be ambiguous.
        let pods_in_first_component = pods.iter().filter(|pod| pod.component == first.component).count();
        let uses_workload_name = first.workload.pods() == 1 || pods_in_first_component > 1;
        if uses_workload_name { first.workload.identity.name.clone() } else { first.workload.pod_name(first.ordinal) }
    });
    // `is_apart` means that the Pods run on separate nodes. `circle` is the group's anti-affinity key.
    let mut pod_group = PodGroup {
        name: name.unwrap_or_default(),
        pods: pods.iter().map(|pod| pod.workload.pod_name(pod.ordinal)).collect(),
        is_apart: is_single_pod || anti_affinity_key.is_some() || pods.iter().all(avoids_all_members),
        nodes: nodes.unwrap_or_default(),
        circle: anti_affinity_key,
    };
    // The node affinity of a workload applies to the group only if all Pods of the group belong to that workload.
    if let Some(first) = first
        && pods.iter().all(|pod| pod.component == first.component)
    {
        pod_group.restrict_to_nodes(inventory.allowed_nodes(first.workload));
    }
    Group { pod_group, distinct_ids: pods.iter().map(|pod| u32::from(pod.has_distinct_id)).sum() }
}

/// Counts the broker Pods pinned to each node, to find the broker groups that share no node with another broker.
struct BrokerPodsPerNode<'a> {
    /// The number of broker Pods that are pinned to each node.
    nodes: BTreeMap<&'a str, u32>,
}

impl<'a> BrokerPodsPerNode<'a> {
    fn new(inventory: &'a Inventory) -> Self {
        let mut nodes: BTreeMap<&str, u32> = BTreeMap::new();
        for component in inventory.parts.iter().filter(|component| component.role == Role::Broker) {
            let Some(workload) = inventory.workload(component) else { continue };
            for node in (0..workload.pods()).filter_map(|ordinal| inventory.node_of(workload, ordinal)) {
                *nodes.entry(node).or_default() += 1;
            }
        }
        Self { nodes }
    }

    /// Returns the anti-affinity key of a broker group. Two Pods never share a node if their groups have the same key.
    /// Returns `None` if nothing keeps `pods` on separate nodes. `nodes` holds their nodes if all are pinned.
    fn anti_affinity_key(&self, pods: &[BrokerPod<'_>], nodes: Option<&[String]>) -> Option<String> {
        let has_one_broker_pod = |node: &String| self.nodes.get(node.as_str()) == Some(&1);
        if nodes.is_some_and(|nodes| nodes.iter().all(has_one_broker_pod)) {
            return Some("node".to_owned());
        }
        // Pods never share a node if each one matches a selector and has required anti-affinity to it (`apart`).
        let matches_and_avoids = |pod: &BrokerPod<'_>, selector: &Selector| {
            selector.matches(&pod.workload.labels) && pod.workload.apart.contains(selector)
        };
        let workload = pods.first()?.workload;
        let selector =
            workload.apart.iter().find(|selector| pods.iter().all(|pod| matches_and_avoids(pod, selector)))?;
        Some(format!("{:?} {selector:?}", workload.identity.namespace))
    }
}
