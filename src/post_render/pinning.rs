//! Detects Pods that cannot move to different nodes. Required anti-affinity would leave one of them Pending.

use std::collections::BTreeSet;

use super::subject::TargetWorkload;
use crate::analysis::discovery::volume::VolumeSource;
use crate::analysis::discovery::{Inventory, Workload};
use crate::diagnostic::{Message, msg};
use crate::yaml::{FieldPath, Node};

pub(super) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
const REQUIRED_AFFINITY_FIELD: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Returns why the Pods in the group of a workload may have to share a node, as a clause.
///
/// If the user has requested the `placement` pass by name, only a definite conflict is returned, not a possible one.
pub(super) fn find_anti_affinity_conflict(
    inventory: &Inventory,
    subject: &TargetWorkload<'_>,
    is_requested: bool,
) -> Option<Message> {
    let workload = subject.workload;
    let is_large = inventory.large_group(workload).is_some();
    let members = if is_large { vec![workload] } else { inventory.group_of(workload).ok()? };
    // A broker group with very many workloads is not compared pairwise, so any pinned Pod is a possible conflict.
    let unchecked = || {
        let node = pinned_nodes(inventory, workload).next().filter(|_| is_large)?;
        Some(msg!("its Pod is pinned to the node `{}`, which other members of its group may use too", node))
    };
    let possible = || {
        let why = shared_pvc_conflict(&members).or_else(|| pod_affinity_conflict(subject)).or_else(unchecked)?;
        Some(msg!("{}; list `placement` under `passes` to add anti-affinity anyway", why))
    };
    shared_node_conflict(inventory, &members)
        .or_else(|| node_count_conflict(inventory, workload))
        .or_else(|| if is_requested { None } else { possible() })
}

/// Returns the node of each Pod that is pinned by its spec or by a local `PersistentVolume`.
fn pinned_nodes<'a>(inventory: &'a Inventory, workload: &'a Workload) -> impl Iterator<Item = &'a str> {
    (0..workload.pods()).filter_map(|ordinal| inventory.node_of(workload, ordinal)).filter(|node| !node.is_empty())
}

fn shared_node_conflict(inventory: &Inventory, members: &[&Workload]) -> Option<Message> {
    let mut seen = BTreeSet::new();
    let node = members.iter().flat_map(|member| pinned_nodes(inventory, member)).find(|node| !seen.insert(*node))?;
    Some(msg!("Pods of its group are pinned to the node `{}`, so required anti-affinity would leave one Pending", node))
}

/// Describes a PVC that several Pods of the group share. A `ReadWriteOnce` volume binds them all to one node.
fn shared_pvc_conflict(members: &[&Workload]) -> Option<Message> {
    let mut seen = BTreeSet::new();
    let claim = members.iter().find_map(|member| {
        let mut claims = BTreeSet::new();
        claims.extend(member.volumes.iter().filter_map(|volume| match &volume.source {
            VolumeSource::Claim(name) => name.as_deref(),
            _ => None,
        }));
        claims.into_iter().find(|claim| member.count() > 1 || !seen.insert(*claim))
    })?;
    Some(msg!("Pods of its group share the PVC `{}`, which can bind them to one node", claim))
}

fn node_count_conflict(inventory: &Inventory, workload: &Workload) -> Option<Message> {
    (1..usize::try_from(workload.count()).ok()?).contains(&inventory.allowed_nodes(workload).len()).then(|| {
        msg!("its node affinity allows fewer nodes than it has Pods, so required anti-affinity would leave one Pending")
    })
}

fn pod_affinity_conflict(subject: &TargetWorkload<'_>) -> Option<Message> {
    let terms =
        subject.spec.at(&FieldPath::from(["affinity", "podAffinity", REQUIRED_AFFINITY_FIELD]))?.as_sequence()?;
    let is_by_node = |term: &Node| term.get("topologyKey").and_then(Node::as_str) == Some(HOSTNAME_LABEL);
    terms.iter().any(is_by_node).then(|| msg!("its required Pod affinity can bind its Pods to one node"))
}
