//! Detects Pods that cannot move to different nodes. Required anti-affinity would leave one of them Pending.

use std::collections::BTreeSet;

use super::target::TargetWorkload;
use crate::diagnostic::{Message, msg};
use crate::discovery::volume::VolumeSource;
use crate::discovery::{Inventory, Workload};
use crate::yaml::{FieldPath, Node};

pub(super) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
const REQUIRED_AFFINITY_FIELD: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Returns the reason why replicas in the workload's group may have to share a node. Anti-affinity would forbid that.
///
/// If the user has requested the `placement` pass by name, only a definite conflict is returned, not a possible one.
pub(super) fn find_anti_affinity_conflict(
    inventory: &Inventory,
    target: &TargetWorkload<'_>,
    is_pass_requested: bool,
) -> Option<Message> {
    let workload = target.workload;
    let is_large_group = inventory.large_group(workload).is_some();
    // Comparing all workloads of a very large broker group is too slow, so check only this workload's own Pods.
    let group = if is_large_group { vec![workload] } else { inventory.replica_workloads(workload).ok()? };
    let definite_conflict =
        shared_node_conflict(inventory, &group).or_else(|| node_count_conflict(inventory, workload));
    if definite_conflict.is_some() || is_pass_requested {
        return definite_conflict;
    }
    let mut possible_conflict = shared_pvc_conflict(&group).or_else(|| pod_affinity_conflict(target));
    // The workloads of a very large broker group are not compared, so every pinned Pod is a possible conflict.
    if is_large_group && possible_conflict.is_none() {
        possible_conflict = pinned_nodes(inventory, workload)
            .next()
            .map(|node| msg!("its Pod is pinned to node `{}`, which other replicas in its group may also use", node));
    }
    possible_conflict.map(|reason| msg!("{}; list `placement` under `passes` to add anti-affinity anyway", reason))
}

/// Returns the node of each Pod that is pinned by its spec or by a local `PersistentVolume`.
fn pinned_nodes<'a>(inventory: &'a Inventory, workload: &'a Workload) -> impl Iterator<Item = &'a str> {
    (0..workload.pods()).filter_map(|ordinal| inventory.node_of(workload, ordinal)).filter(|node| !node.is_empty())
}

/// Returns a skip reason if two Pods of the group are pinned to the same node.
fn shared_node_conflict(inventory: &Inventory, group: &[&Workload]) -> Option<Message> {
    let mut seen = BTreeSet::new();
    let mut nodes = group.iter().flat_map(|workload| pinned_nodes(inventory, workload));
    let repeated_node = nodes.find(|node| !seen.insert(*node))?;
    Some(msg!(
        "several Pods of its group are pinned to node `{}`, so required anti-affinity would leave one Pending",
        repeated_node
    ))
}

/// Returns a skip reason if several Pods of the group share a PVC. A `ReadWriteOnce` volume binds them to one node.
fn shared_pvc_conflict(group: &[&Workload]) -> Option<Message> {
    let mut earlier_pvcs = BTreeSet::new();
    for workload in group {
        let pvcs = workload.volumes.iter().filter_map(|volume| match &volume.source {
            VolumeSource::Claim(name) => name.as_deref(),
            _ => None,
        });
        let has_several_pods = workload.count() > 1;
        for pvc in pvcs.collect::<BTreeSet<_>>() {
            let is_used_by_earlier_workload = !earlier_pvcs.insert(pvc);
            if has_several_pods || is_used_by_earlier_workload {
                return Some(msg!("Pods of its group share the PVC `{}`, which can bind them to one node", pvc));
            }
        }
    }
    None
}

/// Returns a skip reason if the node affinity allows fewer nodes than the workload has Pods.
fn node_count_conflict(inventory: &Inventory, workload: &Workload) -> Option<Message> {
    let pod_count = usize::try_from(workload.count()).ok()?;
    let node_count = inventory.allowed_nodes(workload).len();
    // An empty list means that the node affinity names no nodes, which is no conflict.
    let has_too_few_nodes = node_count > 0 && node_count < pod_count;
    has_too_few_nodes.then(|| {
        msg!("its node affinity allows fewer nodes than it has Pods, so required anti-affinity would leave one Pending")
    })
}

/// Returns a skip reason if required Pod affinity can bind the Pods to one node.
fn pod_affinity_conflict(target: &TargetWorkload<'_>) -> Option<Message> {
    let path = FieldPath::from(["affinity", "podAffinity", REQUIRED_AFFINITY_FIELD]);
    let terms = target.spec.at(&path).and_then(Node::as_sequence)?;
    let is_by_node = |term: &Node| term.get("topologyKey").and_then(Node::as_str) == Some(HOSTNAME_LABEL);
    terms.iter().any(is_by_node).then(|| msg!("its required Pod affinity can bind its Pods to one node"))
}
