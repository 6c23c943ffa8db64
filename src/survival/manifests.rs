//! Builds a [`Setup`] from manifests and their live status.

use std::collections::{BTreeMap, BTreeSet};

use super::{Assumption, AssumptionKind, Setup, Status, UnreadyPodCount, ZoneRule, has_slow_timers};
use crate::cluster::Role;
use crate::cluster::model::Model;
use crate::connectivity::IsolatedPod;
use crate::diagnostic::source::Sources;
use crate::discovery::live::{self, LivePod};
use crate::discovery::model::cluster_models;
use crate::discovery::zones::ZoneRuleResolver;
use crate::discovery::{Inventory, Workload};
use crate::rocketmq::Version;
use crate::values::ServiceType;

impl Setup {
    /// Builds the input of the failure analysis: the [`Model`], plus the status of Pods, workloads and Nodes.
    ///
    /// `clusters` lists the workload indexes of each independent cluster. It is empty unless there are several.
    pub(crate) fn from_manifests(
        inventory: &Inventory,
        sources: &Sources,
        clusters: &[Vec<usize>],
        isolated: &[IsolatedPod],
    ) -> Self {
        let workloads_with_role = |role| {
            inventory
                .parts
                .iter()
                .filter(move |component| component.role == role)
                .filter_map(|component| inventory.workload(component))
        };
        let mut setup = Self::from(Model::from_manifests(inventory, sources));
        setup.has_coordinator = workloads_with_role(Role::Broker).all(|workload| inventory.has_coordinator(workload));
        if workloads_with_role(Role::Broker).any(|workload| inventory.is_agent_disabled(workload)) {
            setup.add_risk_without_agent();
        }
        let has_node_port = |workload: &&Workload| {
            inventory.services_of(workload).any(|service| service.kind.value == ServiceType::NodePort.as_str())
        };
        let exposed = workloads_with_role(Role::Proxy).filter(has_node_port).map(|workload| &workload.identity.name);
        setup.assumptions.extend(Assumption::with_subjects(AssumptionKind::ProxyAddress, exposed));

        let mut reader = StatusReader::new(inventory);
        let is_server = |role| matches!(role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy);
        for workload in &inventory.workloads {
            if inventory.components_of(workload).any(|component| is_server(component.role)) {
                reader.add_workload(workload);
            }
        }
        apply_live_pod_names(&mut setup.model, &reader.live_names);
        for (workload_indexes, mut model) in clusters.iter().zip(cluster_models(inventory, sources, clusters)) {
            apply_live_pod_names(&mut model, &reader.live_names);
            let cluster_name = inventory.first_broker(workload_indexes).map(Workload::qualified_name);
            setup.clusters.push((cluster_name.unwrap_or_default(), model));
        }
        setup.status = reader.status;
        setup.untested_version = find_untested_version(inventory);
        setup.has_slow_timers =
            inventory.parts.iter().any(|component| has_slow_timers(|key| inventory.pod_setting(component, 0, key)));
        let unknown = inventory
            .unsure
            .iter()
            .filter(|container| container.may_be_server())
            .map(|container| &container.identity.name);
        setup.assumptions.extend(Assumption::with_subjects(AssumptionKind::UnknownWorkloads, unknown));
        let mut uncertain = BTreeSet::new();
        for pod in isolated {
            let list = if pod.is_certain { &mut setup.status.isolated } else { &mut uncertain };
            list.insert(reader.live_names.get(&pod.name).unwrap_or(&pod.name).clone());
        }
        setup.assumptions.extend(Assumption::with_subjects(AssumptionKind::PeersReachable, uncertain));
        setup
    }
}

/// Returns a later minor version of RocketMQ than `rmq` knows, if a broker's image or version label names one.
pub(crate) fn find_untested_version(inventory: &Inventory) -> Option<Version> {
    let brokers = inventory.parts.iter().filter(|component| component.role == Role::Broker);
    let versions = brokers.flat_map(|broker| {
        let image = broker.image();
        [
            image.and_then(|image| if image.is_official() { image.version() } else { image.likely_version() }),
            inventory.workload(broker).and_then(|workload| inventory.rendered_version(workload)),
        ]
    });
    versions.flatten().find(|version| version.is_untested_minor())
}

/// The namespace, kind and name of a Pod or of its owner.
type ObjectKey = (Option<String>, String, String);

/// Collects the placement and readiness of Pods from the live objects in the input.
struct StatusReader<'a> {
    inventory: &'a Inventory,
    /// The live Pods, each indexed under its own name and under the names of its owners.
    pods: BTreeMap<ObjectKey, Vec<&'a LivePod>>,
    unready_nodes: BTreeSet<&'a str>,
    /// Maps the model's `NAME-ORDINAL` Pod names to live Pod names. Holds only names that differ, as in a Deployment.
    live_names: BTreeMap<String, String>,
    seen_pod_names: BTreeSet<String>,
    zone_rules: ZoneRuleResolver,
    status: Status,
}

impl<'a> StatusReader<'a> {
    fn new(inventory: &'a Inventory) -> Self {
        let mut pods: BTreeMap<ObjectKey, Vec<&LivePod>> = BTreeMap::new();
        for pod in &inventory.live.pods {
            for (kind, name) in
                pod.owner.iter().flat_map(live::owner_chain).chain([("Pod".to_owned(), pod.name.clone())])
            {
                pods.entry((pod.namespace.clone(), kind, name)).or_default().push(pod);
            }
        }
        let nodes = &inventory.live.nodes;
        Self {
            inventory,
            pods,
            unready_nodes: nodes
                .iter()
                .filter(|node| !node.is_ready)
                .map(|node| node.name.as_str())
                .collect::<BTreeSet<_>>(),
            live_names: BTreeMap::new(),
            seen_pod_names: BTreeSet::new(),
            zone_rules: ZoneRuleResolver::default(),
            status: Status { nodes: nodes.clone(), ..Status::default() },
        }
    }

    /// Returns true if the Pod or its node is not ready.
    fn is_down(&self, pod: &LivePod) -> bool {
        pod.is_ready == Some(false) || pod.node.as_deref().is_some_and(|node| self.unready_nodes.contains(node))
    }

    /// Returns the live Pod for each ordinal of a workload. An entry is `None` if the input has no such Pod.
    fn pods_of(&self, workload: &Workload) -> Vec<Option<&'a LivePod>> {
        let identity = &workload.identity;
        let get = |kind: &str, name| self.pods.get(&(identity.namespace.clone(), kind.to_owned(), name));
        let ordinals = 0..workload.pods();
        if workload.is_stateful() {
            return ordinals.map(|ordinal| get("Pod", workload.pod_name(ordinal))?.last().copied()).collect();
        }
        // A Deployment can have surplus Pods after a rolling update or an eviction. Ready Pods get ordinals first.
        let owned = get(&identity.kind, identity.name.clone()).into_iter().flatten().copied();
        let (down, up): (Vec<&LivePod>, Vec<&LivePod>) = owned.partition(|pod| self.is_down(pod));
        let mut owned = up.into_iter().chain(down);
        ordinals.map(|_| owned.next()).collect()
    }

    /// Records the node and the zone rule of the Pod that the model calls `ordinal_name`. Returns the name under which
    /// they are recorded: the Pod's live name, if that is known.
    fn record_placement(
        &mut self,
        ordinal_name: String,
        pod: Option<&LivePod>,
        zone_rule: Option<&ZoneRule>,
    ) -> String {
        let is_duplicate = !self.seen_pod_names.insert(ordinal_name.clone());
        if is_duplicate {
            // The model identifies Pods by name only. If two namespaces have a Pod of the same name, leave its
            // placement unknown.
            let name = self.live_names.get(&ordinal_name).cloned().unwrap_or(ordinal_name);
            self.status.placement.remove(&name);
            self.status.zone_rules.remove(&name);
            return name;
        }
        let name = match pod {
            Some(pod) if pod.name != ordinal_name => {
                self.live_names.insert(ordinal_name, pod.name.clone());
                pod.name.clone()
            }
            _ => ordinal_name,
        };
        match pod.and_then(|pod| pod.node.clone()) {
            Some(node) => self.status.placement.insert(name.clone(), node),
            None => self.status.placement.remove(&name),
        };
        match zone_rule {
            Some(rule) => self.status.zone_rules.insert(name.clone(), rule.clone()),
            None => self.status.zone_rules.remove(&name),
        };
        name
    }

    /// Records the node, the zone rule and the readiness of each Pod of a workload in `status`.
    fn add_workload(&mut self, workload: &Workload) {
        let mut unknown_readiness = Vec::new();
        let mut known_unready = 0;
        let zone_rule = self.zone_rules.resolve(self.inventory, workload);
        for (ordinal, pod) in (0..).zip(self.pods_of(workload)) {
            let name = self.record_placement(workload.pod_name(ordinal), pod, zone_rule.as_ref());
            let readiness = pod.and_then(|pod| pod.is_ready);
            if readiness == Some(false) {
                known_unready += 1;
            }
            if pod.is_some_and(|pod| self.is_down(pod)) {
                self.status.unready.insert(name);
            } else if readiness.is_none() {
                unknown_readiness.push(name);
            }
        }
        // The workload status may count more unready Pods than were identified. They are among the Pods whose readiness
        // is unknown.
        let Some(ready) = self.inventory.ready_replicas(workload) else { return };
        let missing = usize::try_from(workload.count().saturating_sub(ready)).unwrap_or(usize::MAX);
        let count = missing.saturating_sub(known_unready);
        if count >= unknown_readiness.len() {
            self.status.unready.extend(unknown_readiness);
        } else if count > 0 {
            self.status.unready_counts.push(UnreadyPodCount {
                workload: workload.identity.name.clone(),
                candidates: unknown_readiness,
                count,
            });
        }
    }
}

/// Replaces the `NAME-ORDINAL` Pod names of all brokers, controllers, proxies and name servers with their live names.
fn apply_live_pod_names(model: &mut Model, live_names: &BTreeMap<String, String>) {
    // Each `team` is a group of Pods.
    let brokers = model.brokers.iter_mut().flat_map(|brokers| &mut brokers.pod_groups);
    let controllers = model.controllers.iter_mut().map(|controllers| &mut controllers.pod_group);
    let proxies = model.proxies.iter_mut().map(|proxies| &mut proxies.pod_group);
    let name_servers = &mut model.name_server_groups;
    for pod in brokers.chain(controllers).chain(proxies).chain(name_servers).flat_map(|group| &mut group.pods) {
        if let Some(name) = live_names.get(pod) {
            pod.clone_from(name);
        }
    }
}
