//! Assesses PodDisruptionBudgets by how many Pods they let a node drain evict.

use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::discovery::Workload;
use crate::plan::Severity;
use crate::plan::comparison::{Comparison, ObjectVersion};
use crate::plan::json::{self, Lookup};
use crate::plan::related::selected_workloads;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful};

/// Assesses the new state of a PodDisruptionBudget.
pub(super) fn assess(pdb: &ObjectVersion<'_>) -> Verdict {
    let selector = json::parse_selector(pdb.value.at("spec.selector"));
    let workloads: Vec<&Workload> = selected_workloads(pdb.side, pdb.object, &selector).collect();
    let pods = workloads.iter().fold(0, |sum: u32, workload| sum.saturating_add(workload.count()));
    if pods == 0 {
        return NOT_ASSESSED;
    }
    let Some(allowed_evictions) = max_evictions(pdb, pods) else { return NOT_ASSESSED };
    let is_tolerated = |workload: &&Workload| match pdb.side.analysis.group_of_pod(workload, &workload.pod_name(0)) {
        Some((_, group)) => allowed_evictions <= group.size().saturating_sub(group.quorum),
        // The quorum of these brokers is unknown.
        None if pdb.side.component(workload, Role::Broker).is_some() => false,
        // Other servers must keep a majority of their Pods.
        None => allowed_evictions <= (workload.count().saturating_sub(1)) / 2,
    };
    if allowed_evictions == 0 {
        harmful(
            Severity::Orphaned,
            msg!("The PodDisruptionBudget allows no evictions, so `kubectl drain` blocks on these Pods"),
        )
    } else if allowed_evictions == 1 || workloads.iter().all(is_tolerated) {
        Verdict::Harmless("it allows only as many evictions as the servers tolerate")
    } else {
        harmful(
            Severity::Orphaned,
            msg!("The PodDisruptionBudget lets node drains evict {} of {} Pods at once", allowed_evictions, pods),
        )
    }
}

/// Returns how many of its `pods` a PodDisruptionBudget lets a drain evict at once; `None` if it sets no valid limit.
fn max_evictions(pdb: &ObjectVersion<'_>, pods: u32) -> Option<u32> {
    // Kubernetes rounds the percentages of a PodDisruptionBudget up.
    let rounds_up = true;
    let resolve_field = |field| json::resolve_int_or_percent(pdb.value.at(field), pods, rounds_up);
    if let Some(max_unavailable) = resolve_field("spec.maxUnavailable") {
        return Some(max_unavailable);
    }
    let min_available = resolve_field("spec.minAvailable")?;
    Some(pods.saturating_sub(min_available))
}

/// Assesses the new `unhealthyPodEvictionPolicy`.
pub(super) fn assess_eviction_policy(pdb: &ObjectVersion<'_>) -> Verdict {
    let selector = json::parse_selector(pdb.value.at("spec.selector"));
    let brokers = selected_workloads(pdb.side, pdb.object, &selector)
        .filter(|workload| pdb.side.component(workload, Role::Broker).is_some())
        .fold(0, |sum: u32, workload| sum.saturating_add(workload.count()));
    match pdb.value.text("spec.unhealthyPodEvictionPolicy") {
        None | Some("IfHealthyBudget") => Verdict::Harmless("evictions only become stricter"),
        Some("AlwaysAllow") if brokers > 1 => harmful(
            Severity::Orphaned,
            msg!("Node drains can evict unready brokers even if their group has no spare replica"),
        ),
        Some("AlwaysAllow") => Verdict::Harmless("node drains can evict Pods that serve no requests"),
        Some(_) => NOT_ASSESSED,
    }
}

/// Returns true if an old PodDisruptionBudget protects Pods that still exist after the change.
pub(super) fn still_selects_pods(comparison: &Comparison<'_>, pdb: &ObjectVersion<'_>) -> bool {
    selected_workloads(comparison.new, pdb.object, &json::parse_selector(pdb.value.at("spec.selector")))
        .next()
        .is_some()
}
