//! Collects the ports that manifests and `RocketMQCluster` documents occupy on nodes.
//! These are node ports, host ports, and ports on the host network.

use std::collections::BTreeMap;

use super::values::checked_cluster;
use crate::cluster::{RequestedRelease, Role};
use crate::connectivity;
use crate::diagnostic::source::{Location, Sources};
use crate::discovery::{DiscoveredComponent, Inventory, NodeConstraint, Workload, is_rendered_by_rmq};
use crate::k8s::documents::{self, Document, Identity};
use crate::load::rendered;
use crate::render::render_selected;
use crate::values::resource;
use crate::yaml::{Node, write};

/// A port that a Service or a workload occupies on nodes: a node port, a host port or a port on the host network.
pub(super) struct PortClaim {
    pub(super) port: u16,
    pub(super) placement: Placement,
    /// The Service or the workload that occupies the port.
    pub(super) object: Identity,
    /// The object to name in findings: `object` itself, or the `RocketMQCluster` that renders it.
    pub(super) owner: Identity,
    pub(super) location: Option<Location>,
    /// Identifies the RocketMQ cluster that the object belongs to; `None` for a Service of another application.
    pub(super) cluster: Option<String>,
    /// The index of the workload in the manifests.
    pub(super) workload: Option<usize>,
}

/// The nodes on which a port is occupied.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Placement {
    /// Every node, because the port is the node port of a Service.
    Service,
    /// An unknown node: the Pod can be scheduled on each of them.
    AnyNode,
    /// The nodes that match this `nodeSelector` and node affinity, serialized as YAML.
    Matching(String),
    /// The single node with this name.
    Node(String),
}

/// Returns the ports that the manifests occupy on nodes, followed by the ports of the `RocketMQCluster` documents.
pub(super) fn collect_port_claims(
    sources: &Sources,
    inventory: &Inventory,
    documents: &[Document<'_>],
    trees: &[Node],
) -> Vec<PortClaim> {
    let mut claims = manifest_claims(inventory, trees);
    let is_cluster =
        |object: &documents::Object<'_>| resource::classify(object) == Ok(Some(resource::RmqResource::Cluster));
    let clusters = documents.iter().zip(trees).filter(|(_, tree)| documents::objects(tree).iter().any(is_cluster));
    let clusters: Vec<_> = clusters.collect();
    // Rendering is needed only if there is something that the ports of a cluster could conflict with.
    if clusters.len() > 1 || !claims.is_empty() {
        for (document, tree) in clusters {
            claims.extend(cluster_document_claims(sources, document, tree).into_iter().flatten());
        }
    }
    claims
}

/// Renders a `RocketMQCluster`, and returns the ports that its objects occupy. Returns `None` if rendering fails.
fn cluster_document_claims(sources: &Sources, document: &Document<'_>, tree: &Node) -> Option<Vec<PortClaim>> {
    let cluster = checked_cluster(sources, &[resource::document_input(document)], &RequestedRelease::default());
    let objects = cluster.and_then(|cluster| render_selected(&cluster, &[])).value?;
    let (inventory, trees) = rendered::discover(&objects);
    let owner = Identity::from_object(tree);
    let location = tree.get_path(&["metadata", "name"]).unwrap_or(tree).location;
    let relocate = |claim: PortClaim| PortClaim {
        object: Identity { namespace: owner.namespace.clone(), ..claim.object },
        owner: owner.clone(),
        location,
        cluster: Some(release_key(owner.namespace.as_deref(), &owner.name)),
        workload: None,
        ..claim
    };
    Some(manifest_claims(&inventory, &trees).into_iter().map(relocate).collect())
}

/// Returns `NAMESPACE/NAME`, which identifies the RocketMQ cluster of one release.
fn release_key(namespace: Option<&str>, name: &str) -> String {
    format!("{}/{name}", namespace.unwrap_or("default"))
}

/// Returns the node ports of all Services, followed by the ports that RocketMQ Pods occupy on their nodes.
fn manifest_claims(inventory: &Inventory, trees: &[Node]) -> Vec<PortClaim> {
    let occupies_host_ports = |component: &DiscoveredComponent| {
        inventory.workload(component).is_some_and(|workload| workload.is_on_host_network)
            || component.container.as_ref().is_some_and(|container| !container.host_ports.is_empty())
    };
    if inventory.node_ports.is_empty() && !inventory.parts.iter().any(occupies_host_ports) {
        return Vec::new();
    }
    let clusters = cluster_keys(inventory, trees);
    let mut claims = Vec::new();
    // The key is the Service's `place`, its path in the input.
    let mut cluster_by_service = BTreeMap::new();
    for (workload, cluster) in inventory.workloads.iter().zip(&clusters) {
        cluster_by_service.extend(inventory.services_of(workload).map(|service| (&service.place, cluster)));
    }
    for service in &inventory.services {
        let ports = service.ports.iter().filter_map(|port| port.node_port.as_ref()).filter(|port| port.value > 0);
        claims.extend(ports.map(|port| PortClaim {
            port: port.value,
            placement: Placement::Service,
            object: service.identity.clone(),
            owner: service.identity.clone(),
            location: port.location,
            cluster: cluster_by_service.get(&service.place).map(|cluster| (*cluster).clone()),
            workload: None,
        }));
    }
    for component in inventory.parts.iter().filter(|component| occupies_host_ports(component)) {
        let Some(workload) = inventory.workload(component) else { continue };
        let unpinned = unpinned_placement(workload, component, trees);
        // Only the Pods of a StatefulSet can differ from each other. For other workloads, one Pod stands for all.
        let distinct_pod_count = if workload.is_stateful() { workload.pods() } else { workload.pods().min(1) };
        for ordinal in 0..distinct_pod_count {
            let node = inventory.node_of(workload, ordinal);
            claims.extend(host_ports(inventory, workload, component, ordinal).into_iter().map(|port| PortClaim {
                port,
                placement: node.map_or_else(|| unpinned.clone(), |node| Placement::Node(node.to_owned())),
                object: workload.identity.clone(),
                owner: workload.identity.clone(),
                location: workload.location,
                cluster: clusters.get(component.workload).cloned(),
                workload: Some(component.workload),
            }));
        }
    }
    claims
}

/// Returns the ports that a component occupies on the node of the Pod with this ordinal.
fn host_ports(inventory: &Inventory, workload: &Workload, component: &DiscoveredComponent, ordinal: u32) -> Vec<u16> {
    let Some(container) = &component.container else { return Vec::new() };
    if !workload.is_on_host_network {
        return container.host_ports.iter().map(|(_, on_host)| *on_host).collect();
    }
    match inventory.listen_ports(component, ordinal) {
        Some(listeners) => listeners.into_iter().map(|(_, port)| port).collect(),
        None => container.ports.iter().map(|(_, port)| port.value).collect(),
    }
}

/// Returns the placement to use for those Pods of a workload that are not pinned to a single node.
fn unpinned_placement(workload: &Workload, component: &DiscoveredComponent, trees: &[Node]) -> Placement {
    let has_node_constraints = workload.nodes == NodeConstraint::Chosen;
    if !has_node_constraints {
        return Placement::AnyNode;
    }
    node_constraints_yaml(workload, component, trees).map_or(Placement::AnyNode, Placement::Matching)
}

/// Returns the `nodeSelector` and node affinity of a component's Pods as YAML, or `None` if neither is set.
fn node_constraints_yaml(workload: &Workload, component: &DiscoveredComponent, trees: &[Node]) -> Option<String> {
    let container = component.container.as_ref()?;
    // Go up two steps, from `containers[N]` to the Pod spec.
    let mut pod_spec_path = container.path.clone();
    pod_spec_path.pop()?;
    pod_spec_path.pop()?;
    let document = trees.get(workload.place.document)?;
    let pod_spec = document.at(&workload.place.path)?.at(&pod_spec_path)?;
    let fields = [pod_spec.get("nodeSelector"), pod_spec.get_path(&["affinity", "nodeAffinity"])];
    let yaml: String = fields.into_iter().flatten().map(write::document).collect();
    (!yaml.is_empty()).then_some(yaml)
}

/// Returns one key per workload. Workloads with the same key belong to the same RocketMQ cluster.
///
/// The key is the release name if `rmq` rendered the workload. Otherwise it identifies the workloads that share name
/// servers. The last fallback is `brokerClusterName`.
fn cluster_keys(inventory: &Inventory, trees: &[Node]) -> Vec<String> {
    let mut cluster_number_by_workload = BTreeMap::new();
    for (number, workloads) in connectivity::clusters(inventory, trees).into_iter().enumerate() {
        cluster_number_by_workload.extend(workloads.into_iter().map(|index| (index, number)));
    }
    let key = |(index, workload): (usize, &Workload)| {
        let namespace = workload.identity.namespace.as_deref();
        let object = trees.get(workload.place.document).and_then(|tree| tree.at(&workload.place.path));
        if object.is_some_and(is_rendered_by_rmq)
            && let Some(release) = workload.labels.get("app.kubernetes.io/instance")
        {
            return release_key(namespace, release);
        }
        if let Some(number) = cluster_number_by_workload.get(&index) {
            return number.to_string();
        }
        let mut brokers = inventory.components_of(workload).filter(|component| component.role == Role::Broker);
        let cluster_name = brokers.find_map(|broker| {
            let config_file = *broker.config_files_or_templates().first()?;
            inventory.setting(config_file, "brokerClusterName")
        });
        format!("{namespace:?} {cluster_name:?}")
    };
    inventory.workloads.iter().enumerate().map(key).collect()
}
