//! Splits an input into independent RocketMQ clusters. Workloads that connect to each other form one cluster.

use std::collections::BTreeMap;

use super::connections;
use super::topology::Topology;
use crate::analysis::discovery::Inventory;
use crate::cluster::Role;

/// Returns the workload indexes of each cluster, in input order. Empty unless there are several clusters.
///
/// A cluster has brokers and name servers. Brokers whose name servers are not in the input form one extra cluster. Each
/// remaining workload joins the cluster in its namespace, if that namespace has exactly one cluster.
pub(super) fn split(topology: &Topology<'_>) -> Vec<Vec<usize>> {
    let inventory = topology.inventory;
    let subgraphs = connected_components(inventory.workloads.len(), connections::workload_links(topology));
    let (mut clusters, mut brokers_without_name_server, mut unconnected) = (Vec::new(), Vec::new(), Vec::new());
    for members in subgraphs {
        if !has_role(inventory, &members, Role::Broker) {
            unconnected.extend(members);
        } else if has_role(inventory, &members, Role::NameServer) {
            clusters.push(members);
        } else {
            brokers_without_name_server.extend(members);
        }
    }
    if clusters.len() < 2 {
        return Vec::new();
    }
    clusters.extend((!brokers_without_name_server.is_empty()).then_some(brokers_without_name_server));
    let namespace =
        |index: usize| inventory.workloads.get(index).and_then(|workload| workload.identity.namespace.as_deref());
    // Maps each namespace to the index of its only cluster. `usize::MAX` marks a namespace with several clusters.
    let mut cluster_by_namespace = BTreeMap::new();
    for (cluster_index, cluster) in clusters.iter().enumerate() {
        for index in cluster {
            let only_cluster =
                cluster_by_namespace.entry(namespace(*index).unwrap_or_default()).or_insert(cluster_index);
            *only_cluster = if *only_cluster == cluster_index { cluster_index } else { usize::MAX };
        }
    }
    for index in unconnected {
        let only_cluster = cluster_by_namespace.get(namespace(index).unwrap_or_default());
        if let Some(cluster) = only_cluster.and_then(|cluster_index| clusters.get_mut(*cluster_index)) {
            cluster.push(index);
        }
    }
    for cluster in &mut clusters {
        cluster.sort_unstable();
    }
    clusters
}

fn has_role(inventory: &Inventory, workloads: &[usize], role: Role) -> bool {
    let workloads = workloads.iter().filter_map(|index| inventory.workloads.get(*index));
    workloads.flat_map(|workload| inventory.components_of(workload)).any(|component| component.role == role)
}

/// Returns the connected components of a graph, ordered by their first vertex.
fn connected_components(vertex_count: usize, edges: Vec<[usize; 2]>) -> Vec<Vec<usize>> {
    let mut neighbours = vec![Vec::new(); vertex_count];
    for (from, to) in edges.into_iter().flat_map(|[left, right]| [(left, right), (right, left)]) {
        if let Some(list) = neighbours.get_mut(from) {
            list.push(to);
        }
    }
    // A depth-first search. Visiting a vertex takes its neighbour list, so `None` marks a visited vertex.
    let mut unvisited: Vec<Option<Vec<usize>>> = neighbours.into_iter().map(Some).collect();
    let mut subgraphs = Vec::new();
    for start in 0..vertex_count {
        let (mut members, mut pending) = (Vec::new(), vec![start]);
        while let Some(vertex) = pending.pop() {
            if let Some(next) = unvisited.get_mut(vertex).and_then(Option::take) {
                members.push(vertex);
                pending.extend(next);
            }
        }
        subgraphs.extend((!members.is_empty()).then_some(members));
    }
    subgraphs
}
