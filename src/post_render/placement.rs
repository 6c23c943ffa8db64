//! `placement`: adds required Pod anti-affinity, so that replicas run on different nodes.
//! It applies to each broker group, to the name servers, and to the controllers.

use super::selector::selector_to_yaml;
use super::strategy::{FirstRolloutStep, disable_surge};
use super::target::TargetWorkload;
use super::{Context, Pass, Steps, Trigger, pinning};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::{Selector, Workload, required_anti_affinity};
use crate::k8s::documents::Object;
use crate::k8s::view::WorkloadKind;
use crate::yaml::{Value, mapping};

pub(super) const PASS: Pass = Pass { name: "placement", trigger: Trigger::Hardening, run: add_anti_affinity };

/// The roles whose replicas must survive a node failure.
pub(super) const ANTI_AFFINITY_ROLES: [Role; 3] = [Role::NameServer, Role::Broker, Role::Controller];

/// Adds the required anti-affinity terms that a name server, broker or controller workload lacks.
/// Ignores a `DaemonSet`, which already runs one Pod per node.
fn add_anti_affinity(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(target) = TargetWorkload::new(context, object) else { return };
    if !target.runs_any_role(&ANTI_AFFINITY_ROLES) {
        return;
    }
    if target.workload.kind() == Some(WorkloadKind::DaemonSet) {
        return;
    }
    let missing = match missing_selectors(context, &target) {
        Ok(missing) => missing,
        Err(reason) => return steps.skip(reason),
    };
    if missing.is_empty() {
        return;
    }
    if keeps_chart_placement(context, target.workload) {
        return steps.skip(HAS_PDB_SKIP_REASON);
    }
    if let Some(reason) = pinning::find_anti_affinity_conflict(context.inventory, &target, is_pass_requested(context)) {
        return steps.skip(reason);
    }
    if let Err(reason) = avoid_surge(object, target.workload, steps) {
        return steps.skip(reason);
    }
    let anti_affinity_path = target.path.clone().key("affinity").key("podAntiAffinity");
    let terms_path = anti_affinity_path.key("requiredDuringSchedulingIgnoredDuringExecution");
    let existing_terms = required_anti_affinity(Some(&target.spec)).len();
    for (offset, selector) in missing.into_iter().enumerate() {
        steps.set(terms_path.clone().index(existing_terms + offset), anti_affinity_term(selector), target.effect);
    }
}

/// Why a workload with a PodDisruptionBudget is skipped.
const HAS_PDB_SKIP_REASON: &str = "the chart has its own PodDisruptionBudget, so its Pod placement is kept; list \
     `placement` under `passes` to add anti-affinity anyway";

/// Returns true if the chart has its own PodDisruptionBudget and the user has not requested this pass by name.
/// The chart's placement is then kept, because required anti-affinity leaves Pods Pending on a single node.
fn keeps_chart_placement(context: &Context<'_>, workload: &Workload) -> bool {
    let inventory = context.inventory;
    !is_pass_requested(context) && inventory.has_budget(workload)
}

/// Returns true if the configuration lists this pass by name.
fn is_pass_requested(context: &Context<'_>) -> bool {
    context.config.passes.iter().any(|name| name == PASS.name)
}

/// Returns the Pod selectors for which the target still needs an anti-affinity term. An error is the skip reason.
/// Together with the existing terms, they cover all workloads in the target's replica group.
fn missing_selectors<'a>(context: &Context<'a>, target: &TargetWorkload<'a>) -> Result<Vec<&'a Selector>, Message> {
    let inventory = context.inventory;
    // A broker group with very many workloads gets one shared selector, instead of one for each workload.
    if let Some(large_group) = inventory.large_group(target.workload) {
        let selector = large_group.selector.as_ref().ok_or_else(|| {
            let count = large_group.workloads;
            msg!("its broker group spans {} workloads; add a label that only their Pods have", count)
        })?;
        let anti_affinity_selectors = &target.workload.apart;
        let is_covered = anti_affinity_selectors.iter().any(|existing| existing.covers(selector));
        return Ok(if is_covered { Vec::new() } else { vec![selector] });
    }
    let group = inventory.replica_workloads(target.workload)?;
    if group.iter().map(|member| member.count()).sum::<u32>() < 2 {
        return Err("a single replica needs no anti-affinity".into());
    }
    let mut selectors: Vec<&Selector> = Vec::new();
    for member in &group {
        let selector = pod_selector(member)?;
        let is_in_group = |other: &Workload| group.iter().any(|member| member.identity == other.identity);
        if let Some(other) = inventory.workloads_of(member, selector).find(|other| !is_in_group(other)) {
            return Err(msg!("its selector also matches Pods of {}, which are outside its group", other.identity));
        }
        if !target.workload.has_anti_affinity(member) && !selectors.contains(&selector) {
            selectors.push(selector);
        }
    }
    Ok(selectors)
}

/// Returns the `spec.selector` of a workload. Fails if the selector is empty or does not match the workload's Pods.
pub(super) fn pod_selector(workload: &Workload) -> Result<&Selector, Message> {
    let selector = workload.selector.as_ref().filter(|selector| selector.matches(&workload.labels));
    let is_not_empty = |selector: &&Selector| !selector.labels.is_empty() || !selector.expressions.is_empty();
    selector.filter(is_not_empty).ok_or_else(|| msg!("{} has no selector that matches its Pods", workload.identity))
}

fn anti_affinity_term(selector: &Selector) -> Value {
    mapping([("labelSelector", selector_to_yaml(selector)), ("topologyKey", pinning::HOSTNAME_LABEL.into())])
}

/// Sets `maxSurge: 0` on a Deployment, because with required anti-affinity a surge Pod may have no node to run on.
/// Returns a skip reason if the manifest explicitly starts the new Pod first.
fn avoid_surge(object: &Object<'_>, workload: &Workload, steps: &mut Steps) -> Result<(), String> {
    match FirstRolloutStep::from_workload(object, workload) {
        FirstRolloutStep::StopOldPod => {}
        FirstRolloutStep::SurgeByDefault => {
            disable_surge(steps, "with one Pod per node, a surge Pod may have no node to run on");
        }
        FirstRolloutStep::ExplicitSurge => {
            return Err(
                "its update strategy starts a new Pod before stopping an old one, and no node may be free for \
                 it; set spec.strategy.rollingUpdate.maxUnavailable to 1"
                    .to_owned(),
            );
        }
    }
    Ok(())
}
