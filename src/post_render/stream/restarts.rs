//! Hardening effects that depend on several objects: workloads that restart together, and the number of nodes needed.

use std::collections::BTreeSet;

use super::change::ChangedObject;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::discovery::{Inventory, SplitGroup, Workload};
use crate::k8s::documents::Identity;
use crate::post_render::{self, Effect, PlannedChange};
use crate::render::shell_quote;

/// A message names at most this many workloads.
const MAX_LISTED_WORKLOADS: usize = 6;

/// Marks changes as `FullRestart` if they restart several workloads of one broker group at the same time.
/// Returns warnings about these restarts, and about the number of nodes that the added anti-affinity needs.
pub(super) fn check_restarts(inventory: &Inventory, objects: &mut [ChangedObject]) -> Diagnostics {
    let is_restart = |change: &PlannedChange| matches!(change.effect, Effect::RollingRestart | Effect::FullRestart);
    let restarted = objects_with_change(objects, is_restart);
    let gained_anti_affinity =
        objects_with_change(objects, |change| change.pass == post_render::PLACEMENT && is_restart(change));
    // A split group is a broker group whose replicas run in several workloads.
    let split_groups = inventory.split_groups(|workload| restarted.contains(&workload.identity));
    let mut warnings = Diagnostics::new();
    for group in &split_groups {
        warnings.push(simultaneous_restart_warning(group));
    }
    let needs_more_nodes = |workload: &Workload| gained_anti_affinity.contains(&workload.identity);
    if let Some(warning) = node_count_warning(inventory, needs_more_nodes) {
        warnings.push(warning);
    }
    mark_full_restarts(inventory, &split_groups, objects);
    warnings
}

/// Raises `RollingRestart` to `FullRestart` for the workloads of `split_groups` and the ConfigMaps they mount.
fn mark_full_restarts(inventory: &Inventory, split_groups: &[SplitGroup<'_>], objects: &mut [ChangedObject]) {
    let group_workloads: BTreeSet<&Identity> =
        split_groups.iter().flat_map(|group| &group.workloads).map(|workload| &workload.identity).collect();
    if group_workloads.is_empty() {
        return;
    }
    for object in objects {
        let is_config_map = object.identity.is_kind("", "ConfigMap");
        let is_mounted_by_group =
            || inventory.mounting(&object.identity).any(|workload| group_workloads.contains(&workload.identity));
        if group_workloads.contains(&object.identity) || (is_config_map && is_mounted_by_group()) {
            let changes = object.changes.iter_mut().filter(|change| change.effect == Effect::RollingRestart);
            changes.for_each(|change| change.effect = Effect::FullRestart);
        }
    }
}

/// Returns the identities of the objects that have at least one change for which `matches` is true.
fn objects_with_change(objects: &[ChangedObject], matches: impl Fn(&PlannedChange) -> bool) -> BTreeSet<Identity> {
    let matching = objects.iter().filter(|object| object.changes.iter().any(&matches));
    matching.map(|object| object.identity.clone()).collect()
}

/// Warns that the workloads of a broker group restart together: Kubernetes rolls out each workload independently.
fn simultaneous_restart_warning(group: &SplitGroup<'_>) -> Diagnostic {
    let names: Vec<String> = group.workloads.iter().map(|workload| workload.identity.to_string()).collect();
    let names = join_names(&names);
    let message = if group.is_sure {
        msg!("{} restart at the same time, and run replicas of the same broker group", names)
    } else {
        msg!("{} restart at the same time, and may run replicas of the same broker group", names)
    };
    let location = group.workloads.first().and_then(|workload| workload.location);
    let help = match group.workloads.last().and_then(|workload| pause_command(&workload.identity)) {
        Some((pause, resume)) => {
            msg!(
                "before you apply, pause the rollout of all but one workload: `{}`; when that workload is ready, \
                 resume the next with {}",
                pause,
                resume
            )
        }
        None => "apply one workload at a time, and wait until its brokers are ready".into(),
    };
    let note = "Kubernetes sequences Pod restarts within a workload, but updates separate workloads in parallel";
    Diagnostic::warning(code::RESTARTED_AT_ONCE, message).at(location).note(note).help(help)
}

/// Joins two or more names as `a, b and c`. After `MAX_LISTED_WORKLOADS` names, the rest are only counted.
fn join_names(names: &[String]) -> Message {
    match names {
        [leading @ .., last] if (2..=MAX_LISTED_WORKLOADS).contains(&names.len()) => {
            msg!("{} and {}", leading.join(", "), last)
        }
        _ => {
            let shown: Vec<&str> = names.iter().take(MAX_LISTED_WORKLOADS).map(String::as_str).collect();
            msg!("{} and {} more", shown.join(", "), names.len().saturating_sub(shown.len()))
        }
    }
}

/// Returns the `kubectl` command that pauses a workload's rollout, and a hint on how to resume it.
/// Returns `None` unless the workload is a StatefulSet or a Deployment.
fn pause_command(workload: &Identity) -> Option<(String, &'static str)> {
    let namespace = workload.namespace.as_ref().map_or_default(|name| format!(" -n {}", shell_quote(name)));
    let name = shell_quote(&workload.name);
    // A partition above the replica count keeps the StatefulSet from updating any Pod.
    let partition = r#"{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1000}}}}"#;
    match workload.kind.as_str() {
        "StatefulSet" => {
            Some((format!("kubectl{namespace} patch statefulset {name} -p '{partition}'"), "`\"partition\":0`"))
        }
        "Deployment" => Some((format!("kubectl{namespace} rollout pause deployment {name}"), "`rollout resume`")),
        _ => None,
    }
}

/// Warns how many nodes the added anti-affinity needs. The warning names the group of Pods that needs the most nodes.
fn node_count_warning(inventory: &Inventory, gains_anti_affinity: impl Fn(&Workload) -> bool) -> Option<Diagnostic> {
    let needed_nodes = |workload: &Workload| {
        if let Some(large_group) = inventory.large_group(workload) {
            return large_group.pods;
        }
        let group_workloads = inventory.replica_workloads(workload).unwrap_or_default();
        group_workloads.iter().map(|member| member.count()).sum::<u32>()
    };
    let affected_workloads = inventory.workloads.iter().filter(|workload| gains_anti_affinity(workload));
    let needs = affected_workloads.map(|workload| (needed_nodes(workload), workload));
    // On a tie, `max_by_key` returns the last item. Reversing the order makes it return the first workload.
    let (needed, workload) = needs.rev().max_by_key(|(needed, _)| *needed)?;
    let group_workloads = inventory.replica_workloads(workload).unwrap_or_default();
    let names: Vec<String> = group_workloads.iter().map(|member| member.identity.to_string()).collect();
    let workload_list = if let [name] = names.as_slice() { name.into() } else { join_names(&names) };
    let message = msg!(
        "the `{}` pass requires {} nodes: each Pod of {} must run on a different node",
        post_render::PLACEMENT,
        needed,
        workload_list
    );
    let help =
        "if you have fewer nodes, disable this pass: list only the other passes under `passes` in the config file";
    Some(Diagnostic::warning(code::NODE_FOR_EACH_MEMBER, message).at(workload.location).help(help).note(
        "an unschedulable Pod stays Pending, blocks the rollout and exhausts the PodDisruptionBudget, which blocks \
         node drains",
    ))
}
