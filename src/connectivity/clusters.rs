//! Splits an input into independent RocketMQ clusters. Workloads that connect to each other form one cluster.

use std::collections::BTreeMap;

use super::connections;
use super::topology::Topology;
use crate::cluster::Role;
use crate::discovery::Inventory;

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
    if !brokers_without_name_server.is_empty() {
        clusters.push(brokers_without_name_server);
    }
    join_cluster_in_namespace(inventory, &mut clusters, &unconnected);
    for cluster in &mut clusters {
        cluster.sort_unstable();
    }
    clusters
}

/// Adds each of the `unconnected` workloads to the cluster in its namespace, if that namespace has exactly one cluster.
fn join_cluster_in_namespace(inventory: &Inventory, clusters: &mut [Vec<usize>], unconnected: &[usize]) {
    // Marks a namespace with several clusters. No cluster has this index.
    const SEVERAL_CLUSTERS: usize = usize::MAX;
    let namespace_of = |workload_index: usize| {
        let workload = inventory.workloads.get(workload_index);
        workload.and_then(|workload| workload.identity.namespace.as_deref()).unwrap_or_default()
    };
    let mut cluster_by_namespace = BTreeMap::new();
    for (cluster_index, cluster) in clusters.iter().enumerate() {
        for &workload_index in cluster {
            let recorded = cluster_by_namespace.entry(namespace_of(workload_index)).or_insert(cluster_index);
            if *recorded != cluster_index {
                *recorded = SEVERAL_CLUSTERS;
            }
        }
    }
    for &workload_index in unconnected {
        let cluster_index = cluster_by_namespace.get(namespace_of(workload_index));
        if let Some(cluster) = cluster_index.and_then(|index| clusters.get_mut(*index)) {
            cluster.push(workload_index);
        }
    }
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
        if !members.is_empty() {
            subgraphs.push(members);
        }
    }
    subgraphs
}
