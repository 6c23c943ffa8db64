//! `disruption-budget`: adds a PodDisruptionBudget, so that a node drain evicts one replica at a time.

use super::placement::{ANTI_AFFINITY_ROLES, pod_selector};
use super::selector::selector_to_yaml;
use super::target::TargetWorkload;
use super::{Context, Effect, Pass, Steps, Trigger};
use crate::diagnostic::{Message, msg};
use crate::discovery::{Inventory, Selector, Workload};
use crate::k8s::documents::Object;
use crate::k8s::view::WorkloadKind;
use crate::yaml::{Node, Value, mapping};

pub(super) const PASS: Pass = Pass { name: "disruption-budget", trigger: Trigger::Hardening, run: add_pdb };

/// Returns true if Kubernetes knows the replica count of this workload kind. `maxUnavailable` requires that count.
fn has_scale_subresource(kind: WorkloadKind) -> bool {
    use WorkloadKind::{Deployment, ReplicaSet, ReplicationController, StatefulSet};
    matches!(kind, Deployment | StatefulSet | ReplicaSet | ReplicationController)
}

/// Adds a PodDisruptionBudget for a name server, broker or controller workload that has none.
fn add_pdb(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(target) = TargetWorkload::new(context, object) else { return };
    if !target.runs_any_role(&ANTI_AFFINITY_ROLES) {
        return;
    }
    let workload = target.workload;
    let inventory = context.inventory;
    if inventory.has_budget(workload) {
        return;
    }
    match pdb_selector(inventory, workload) {
        Ok(Some(selector)) => steps.add(build_pdb(object, selector), Effect::None),
        // An earlier workload gets the PodDisruptionBudget that covers these Pods.
        Ok(None) => {}
        Err(reason) => steps.skip(reason),
    }
}

/// Returns the selector for a new PodDisruptionBudget, or the reason to skip the workload.
/// Returns `Ok(None)` if an earlier workload gets the PodDisruptionBudget for these Pods.
fn pdb_selector<'a>(inventory: &'a Inventory, workload: &'a Workload) -> Result<Option<&'a Selector>, Message> {
    if !workload.kind().is_some_and(has_scale_subresource) {
        return Err(msg!("a PodDisruptionBudget cannot count the replicas of a {}", workload.identity.kind));
    }
    let selector = pod_selector(workload)?;
    let selected = inventory.selected_pods(workload);
    // Kubernetes cannot evict a Pod that is selected by two `PodDisruptionBudgets`.
    if let Some(other) = selected.other {
        return Err(msg!(
            "its selector also matches Pods of {}, and a Pod must have only one PodDisruptionBudget",
            other.identity
        ));
    }
    if selected.pods < 2 {
        return Err("with one Pod, a PodDisruptionBudget would protect nothing or block every node drain".into());
    }
    if let Some(existing) = inventory.budget_with_same_name(workload) {
        return Err(msg!("{} already exists", existing.identity));
    }
    let is_first_selected_workload = selected.first.is_some_and(|first| first.place == workload.place);
    Ok(is_first_selected_workload.then_some(selector))
}

/// Returns a PodDisruptionBudget with `maxUnavailable: 1`, and the name, namespace and labels of the workload `object`.
fn build_pdb(object: &Object<'_>, selector: &Selector) -> Node {
    let field = |name: &str| object.node.get_path(&["metadata", name]).map(|node| node.value.clone());
    let metadata = ["name", "namespace", "labels"].into_iter().filter_map(|name| Some((name, field(name)?)));
    Node::generated(mapping([
        ("apiVersion", "policy/v1".into()),
        ("kind", "PodDisruptionBudget".into()),
        ("metadata", mapping(metadata)),
        ("spec", mapping([("maxUnavailable", Value::Int(1)), ("selector", selector_to_yaml(selector))])),
    ]))
}
