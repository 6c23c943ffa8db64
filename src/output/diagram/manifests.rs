//! Builds a diagram from third-party manifests. It shows only what the manifests specify.

use std::collections::BTreeSet;

use super::hops::diagram_client;
use super::labels;
use super::model::{
    BrokerGroups, CLIENT_POSITIONS, Diagram, MAX_STANDALONE_IN_ROW, Node, Pod, PodFinding, Port, Replication, Row,
    storage_label, strip_cluster_name,
};
use crate::cluster::Role;
use crate::cluster::model::{Brokers, Model, PodGroup, WorkloadFinding};
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Severity};

impl Diagram {
    /// Builds the diagram of discovered workloads. Without `access`, the diagram has no clients.
    pub fn from_manifests(model: &Model, access: Option<&Access>, findings: &[WorkloadFinding]) -> Self {
        let builder = PodBuilder::new(model, access, findings);
        let groups: Vec<&PodGroup> = model.brokers.iter().flat_map(|workload| &workload.pod_groups).collect();
        let fits_one_row = groups.len() <= MAX_STANDALONE_IN_ROW && groups.iter().all(|group| group.pods.len() == 1);
        let nodes = assigned_node_names(&groups);
        let mut brokers: Vec<Vec<Pod>> = Vec::new();
        for workload in &model.brokers {
            match workload.known_pod_groups() {
                Ok(groups) => brokers.extend(groups.iter().map(|group| builder.build_pods(group, &nodes))),
                Err(_) => brokers.push(vec![builder.collapsed_brokers(workload)]),
            }
        }
        // Draw a few single-broker groups side by side, unless a workload was collapsed into one box.
        if fits_one_row && brokers.len() == groups.len() {
            brokers = vec![brokers.concat()];
        }
        let name_servers = &model.name_server_groups;
        let store_label = |workload: &Brokers| workload.store.as_ref().ok().map(|store| storage_label(store.value));
        let storage_type = common_value(model.brokers.iter().map(store_label));
        let storage_bytes = common_value(model.brokers.iter().map(|workload| workload.claim_size.as_deref().copied()));
        let diagram = Self {
            version: common_value(
                model.brokers.iter().map(|workload| workload.version.as_ref().ok().map(|version| version.to_string())),
            ),
            namespace: access.map(|access| access.release.namespace.clone()),
            replication: weakest_replication(model),
            may_share_node: nodes.is_empty() && may_share_node(&groups, name_servers),
            nodes: nodes.iter().map(|name| Node { name: name.clone(), address: String::new() }).collect(),
            has_placement: true,
            rows: builder.build_rows(model, &nodes),
            groups: BrokerGroups {
                mode: common_value(model.brokers.iter().map(|workload| workload.mode.as_ref().ok().copied())),
                brokers,
                store: storage_type.map(|label| (label, storage_bytes)),
                memory: common_value(memory_requests(model)),
            },
            unpinned: builder.unpinned_pods(model),
            clients: access
                .iter()
                .flat_map(|access| CLIENT_POSITIONS.map(|position| diagram_client(access, &access.reach(position))))
                .collect(),
            findings: builder.general_findings(),
            name: builder.name,
            ..Self::default()
        };
        diagram.with_errors(findings)
    }
}

/// Creates the Pods of a diagram, with their ports and findings.
struct PodBuilder<'a> {
    /// The common prefix of all workload names.
    name: String,
    access: Option<&'a Access>,
    findings: &'a [WorkloadFinding],
    /// The workload name of each container in the model, in the same order.
    workloads: Vec<String>,
}

impl<'a> PodBuilder<'a> {
    fn new(model: &Model, access: Option<&'a Access>, findings: &'a [WorkloadFinding]) -> Self {
        // In the model, a container is named after its workload, such as `Deployment mq/console`. Keep only the last
        // part.
        let name = |text: &str| text.rsplit([' ', '/']).next().unwrap_or_default().to_owned();
        let workloads: Vec<String> = model.containers.iter().map(|container| name(&container.name)).collect();
        Self { name: common_prefix(&workloads), access, findings, workloads }
    }

    /// Returns one row for the name servers and one for the standalone controllers. Empty rows are omitted.
    fn build_rows(&self, model: &Model, nodes: &[String]) -> Vec<Row> {
        let name_servers = &model.name_server_groups;
        let controllers = model.controllers.iter().map(|set| &set.pod_group);
        let is_embedded = |group: &PodGroup| name_servers.iter().any(|name_server| name_server.name == group.name);
        let has_embedded_controllers = controllers.clone().any(is_embedded);
        let name_server_title =
            if has_embedded_controllers { labels::NAME_SERVERS_WITH_CONTROLLERS } else { labels::NAME_SERVERS };
        let name_server_pods = name_servers.iter().flat_map(|group| self.build_pods(group, nodes)).collect();
        let standalone_controllers = controllers.filter(|group| !is_embedded(group));
        let controller_pods = standalone_controllers.flat_map(|group| self.build_pods(group, nodes)).collect();
        let rows = [
            Row { role: Role::NameServer, title: name_server_title, pods: name_server_pods },
            Row { role: Role::Controller, title: labels::CONTROLLERS, pods: controller_pods },
        ];
        rows.into_iter().filter(|row| !row.pods.is_empty()).collect()
    }

    /// Returns the Pods of a group. Each Pod has its ports, and is assigned to the column of its node.
    fn build_pods(&self, group: &PodGroup, nodes: &[String]) -> Vec<Pod> {
        let column = |ordinal: usize| nodes.iter().position(|node| Some(node) == group.nodes.get(ordinal));
        let pods = group.pods.iter().enumerate();
        pods.map(|(ordinal, name)| Pod { column: column(ordinal), ..self.build_pod(name, 1) }).collect()
    }

    /// Returns the box for the Pod `name`, with its ports and findings. The box represents `count` replicas.
    fn build_pod(&self, name: &str, count: u32) -> Pod {
        let endpoints = self.access.iter().flat_map(|access| access.endpoints.iter().chain(&access.services));
        let matching = endpoints.filter(|endpoint| endpoint.pod == name);
        let ports = matching.map(|endpoint| Port {
            container: endpoint.port,
            external: endpoint.outside.as_ref().map(|outside| outside.port),
        });
        Pod {
            ports: ports.collect(),
            findings: self.pod_findings(name),
            ..Pod::new(strip_cluster_name(&self.name, name), count)
        }
    }

    /// Returns all brokers of a workload as one box, for a workload whose groups are unknown.
    fn collapsed_brokers(&self, brokers: &Brokers) -> Pod {
        // The label has the form `StatefulSet mq/broker`. Keep only the workload name.
        let name = brokers.label.rsplit([' ', '/']).next().unwrap_or_default();
        self.build_pod(name, brokers.replicas.as_ref().map_or(1, |replicas| replicas.value))
    }

    /// Returns one box per workload that runs no name server, controller or broker. Sidecar containers are not drawn.
    fn unpinned_pods(&self, model: &Model) -> Vec<Pod> {
        let is_server = |role| matches!(role, Role::NameServer | Role::Controller | Role::Broker);
        let replica_count = |name: &String| {
            // Only proxies have a known replica count. `team` holds their Pods.
            let group = model.proxies.iter().map(|proxies| &proxies.pod_group).find(|group| group.name == *name);
            group.map_or(1, |group| u32::try_from(group.pods.len()).unwrap_or(u32::MAX))
        };
        // Containers are named after their workload. Server workloads are drawn elsewhere.
        let mut drawn = BTreeSet::new();
        drawn.extend(model.containers.iter().filter(|container| is_server(container.role)).map(|server| &server.name));
        let mut pods = Vec::new();
        for (container, workload_name) in model.containers.iter().zip(&self.workloads) {
            let is_new_workload = drawn.insert(&container.name);
            if is_new_workload {
                pods.push(self.build_pod(workload_name, replica_count(workload_name)));
            }
        }
        pods
    }

    fn pod_findings(&self, pod: &str) -> Vec<PodFinding> {
        let matching = self.findings.iter().filter(|entry| entry.workloads.iter().any(|name| owns_pod(name, pod)));
        PodFinding::from_diagnostics(&matching.map(|entry| (&entry.finding, entry.line)).collect::<Vec<_>>())
    }

    /// Returns the warnings and errors that concern no workload. They are shown in the broker row.
    fn general_findings(&self) -> Vec<Diagnostic> {
        let is_shown = |entry: &&WorkloadFinding| entry.workloads.is_empty() && entry.finding.severity > Severity::Info;
        self.findings.iter().filter(is_shown).map(|entry| entry.finding.clone().path(Role::Broker.section())).collect()
    }
}

/// Returns true if the Pod name is the workload name, optionally followed by an ordinal.
fn owns_pod(workload: &str, pod: &str) -> bool {
    let ordinal = pod.strip_prefix(workload).map(|rest| rest.strip_prefix('-').unwrap_or(rest));
    ordinal.is_some_and(|ordinal| ordinal.chars().all(|ch| ch.is_ascii_digit()))
}

/// Returns the longest hyphen-separated prefix that all names share. It is empty for fewer than two names.
fn common_prefix(names: &[String]) -> String {
    let [first, _, ..] = names else { return String::new() };
    let mut segments: Vec<&str> = first.split('-').collect();
    while !segments.is_empty() {
        let prefix = format!("{}-", segments.join("-"));
        if names.iter().all(|name| name.starts_with(&prefix)) {
            return segments.join("-");
        }
        segments.pop();
    }
    String::new()
}

/// Returns the sorted names of the brokers' nodes. The list is empty unless the manifests assign every broker to a
/// node.
fn assigned_node_names(groups: &[&PodGroup]) -> Vec<String> {
    let mut nodes = BTreeSet::new();
    for group in groups {
        if group.nodes.len() != group.pods.len() {
            return Vec::new();
        }
        nodes.extend(&group.nodes);
    }
    nodes.into_iter().cloned().collect()
}

/// Returns true if no anti-affinity spreads the brokers across nodes.
/// If there is only one broker, the function checks the name servers instead.
fn may_share_node(brokers: &[&PodGroup], name_servers: &[PodGroup]) -> bool {
    if let Some(replicated_group) = brokers.iter().find(|group| group.pods.len() > 1) {
        let has_anti_affinity = replicated_group.is_apart;
        return !has_anti_affinity;
    }
    match brokers {
        // Single-broker groups avoid each other's nodes only if all have the same anti-affinity scope (`circle`).
        [first, _, ..] => brokers.iter().any(|group| group.circle.is_none() || group.circle != first.circle),
        _ => name_servers.iter().any(|group| group.pods.len() > 1 && !group.is_apart),
    }
}

/// Returns the value that all items share. Returns `None` if the items differ, or if one of them is `None`.
fn common_value<T: PartialEq>(mut values: impl Iterator<Item = Option<T>>) -> Option<T> {
    let first = values.next().flatten()?;
    values.all(|other| other.as_ref() == Some(&first)).then_some(first)
}

/// Returns the memory request of each broker container in bytes, or `None` for a container without a request.
fn memory_requests(model: &Model) -> impl Iterator<Item = Option<u64>> {
    let brokers = model.containers.iter().filter(|container| container.role == Role::Broker);
    brokers.map(|broker| broker.memory.resources.requests.get("memory").map(|request| request.units()))
}

/// Returns the replication of the broker group that tolerates the fewest failures; among equals, the smallest.
/// Returns `None` if the groups, mode or write quorum of any workload are unknown.
fn weakest_replication(model: &Model) -> Option<Replication> {
    let controllers = model.controllers.iter().map(|controllers| *controllers.replicas).min();
    let mut weakest: Option<Replication> = None;
    for brokers in &model.brokers {
        let groups = brokers.known_pod_groups().ok()?;
        let mode = *brokers.mode.as_ref().ok()?;
        let write_quorum = brokers.acknowledged.as_ref().ok()?;
        for group in groups {
            let replicas = u32::try_from(group.pods.len()).ok()?;
            let replication = Replication::new(mode, replicas, write_quorum.needs, controllers);
            let strength = |candidate: Replication| (candidate.tolerated_failures, candidate.count);
            if weakest.is_none_or(|weakest| strength(replication) < strength(weakest)) {
                weakest = Some(replication);
            }
        }
    }
    weakest
}
