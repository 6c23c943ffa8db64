//! What a hardened stream costs as a whole: no object tells alone who restarts beside it, and how many nodes are needed.

use std::collections::BTreeSet;

use super::change::Changed;
use crate::analysis::discovery::{Found, Spread, Workload};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};
use crate::k8s::documents::Identity;
use crate::post_render::{self, Effect, Planned};
use crate::render::shell_word;

/// So many workloads are named in one message.
const MOST_NAMES: usize = 6;

/// Corrects what the changes cost beside one another, and warns of what their user has to know before applying them.
pub(super) fn judge(found: &Found, objects: &mut [Changed]) -> Diagnostics {
    let is_restart = |change: &Planned| matches!(change.effect, Effect::RollingRestart | Effect::FullRestart);
    let restarted = having(objects, is_restart);
    let apart = having(objects, |change| change.pass == post_render::PLACEMENT && is_restart(change));
    let spread = found.spread(|workload| restarted.contains(&workload.identity.key()));
    let mut warnings = Diagnostics::new();
    for group in &spread {
        warnings.push(at_once(group));
    }
    warnings.extend(nodes(found, |workload| apart.contains(&workload.identity.key())).into_iter().collect());
    let mut members = BTreeSet::new();
    members.extend(spread.iter().flat_map(|group| &group.workloads).map(|workload| workload.identity.key()));
    if members.is_empty() {
        return warnings;
    }
    for object in objects {
        let is_map = object.identity.is_kind("", "ConfigMap");
        let is_read = || found.mounting(&object.identity).any(|workload| members.contains(&workload.identity.key()));
        if members.contains(&object.identity.key()) || (is_map && is_read()) {
            let changes = object.changes.iter_mut().filter(|change| change.effect == Effect::RollingRestart);
            changes.for_each(|change| change.effect = Effect::FullRestart);
        }
    }
    warnings
}

/// Returns the objects with such a change.
fn having(objects: &[Changed], is_meant: impl Fn(&Planned) -> bool) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let objects = objects.iter().filter(|object| object.changes.iter().any(&is_meant));
    found.extend(objects.map(|object| object.identity.key()));
    found
}

/// Kubernetes rolls each workload out by itself and waits for no other one.
fn at_once(group: &Spread<'_>) -> Diagnostic {
    let names: Vec<String> = group.workloads.iter().map(|workload| workload.identity.to_string()).collect();
    let names = listed(&names);
    let message = if group.is_sure {
        say!("{} restart at the same time, and hold members of one broker group", names)
    } else {
        say!("{} restart at the same time, and may hold members of one broker group", names)
    };
    let place = group.workloads.first().and_then(|workload| workload.location);
    let help = match group.workloads.last().and_then(|workload| hold_back(&workload.identity)) {
        Some((hold, release)) => {
            say!("before you apply, hold all but one back: `{}`; when that one is ready, go on with {}", hold, release)
        }
        None => "apply one of them at a time, and wait until its brokers are back".into(),
    };
    let note = "Kubernetes waits between the Pods of one workload, and not between workloads";
    Diagnostic::warning(code::RESTARTED_AT_ONCE, message).at(place).note(note).help(help)
}

fn listed(names: &[String]) -> Sentence {
    match names {
        [names @ .., last] if !names.is_empty() && names.len() < MOST_NAMES => {
            say!("{} and {}", names.join(", "), last)
        }
        _ => {
            let shown: Vec<&str> = names.iter().take(MOST_NAMES).map(String::as_str).collect();
            say!("{} and {} more", shown.join(", "), names.len().saturating_sub(shown.len()))
        }
    }
}

/// Returns the command by which a workload keeps its Pods when its manifest changes, and what lets them go.
fn hold_back(workload: &Identity) -> Option<(String, &'static str)> {
    let namespace = workload.namespace.as_ref().map(|name| format!(" -n {}", shell_word(name))).unwrap_or_default();
    let name = shell_word(&workload.name);
    let partition = r#"{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1000}}}}"#;
    match workload.kind.as_str() {
        "StatefulSet" => {
            Some((format!("kubectl{namespace} patch statefulset {name} -p '{partition}'"), "`\"partition\":0`"))
        }
        "Deployment" => Some((format!("kubectl{namespace} rollout pause deployment {name}"), "`rollout resume`")),
        _ => None,
    }
}

/// Warns of the largest set of Pods that each get a node of their own now.
fn nodes(found: &Found, is_apart: impl Fn(&Workload) -> bool) -> Option<Diagnostic> {
    let count = |workload: &&Workload| {
        if let Some(large_group) = found.large_group(workload) {
            return large_group.pods;
        }
        let members = found.group_of(workload).unwrap_or_default();
        members.iter().map(|member| member.count()).sum::<u32>()
    };
    let apart = found.workloads.iter().filter(|workload| is_apart(workload));
    // Of several the first.
    let (needed, workload) =
        apart.rev().map(|workload| (count(&workload), workload)).max_by_key(|(needed, _)| *needed)?;
    let members = found.group_of(workload).unwrap_or_default();
    let names: Vec<String> = members.iter().map(|member| member.identity.to_string()).collect();
    let names = if let [name] = names.as_slice() { name.into() } else { listed(&names) };
    let message =
        say!("`{}` needs {} nodes: each Pod of {} gets one of its own", post_render::PLACEMENT, needed, names);
    let help = "with fewer nodes leave this pass out: name the others under `passes` of the configuration";
    Some(Diagnostic::warning(code::NODE_FOR_EACH_MEMBER, message).at(workload.location).help(help).note(
        "a Pod without a node stays Pending, holds the rollout up, and uses up the disruption budget: no node can be \
         drained then",
    ))
}
