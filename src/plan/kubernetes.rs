//! What Kubernetes makes of a change: what the API server refuses, and which Pods start anew.

use std::collections::BTreeSet;

use super::change::{Change, lines};
use super::side::{Comparison, Pair};
use super::{Effect, Severity, messages};
use crate::cluster::Role;
use crate::diagnostic::say;
use crate::documents::Identity;
use crate::foreign::volume::Volume;
use crate::foreign::{ConfigText, Workload};
use crate::render::shell_word;
use crate::settings::Quantity;

/// What may change in the specification of a StatefulSet; all else is refused.
const OF_STATEFUL_SETS: [&str; 7] = [
    "replicas",
    "ordinals",
    "template",
    "updateStrategy",
    "revisionHistoryLimit",
    "persistentVolumeClaimRetentionPolicy",
    "minReadySeconds",
];

/// Fields of other kinds that stay as they were made.
const FIXED: [(&str, &str); 14] = [
    ("ClusterRoleBinding", "roleRef"),
    ("DaemonSet", "spec.selector"),
    ("Deployment", "spec.selector"),
    ("Job", "spec.completionMode"),
    ("Job", "spec.selector"),
    ("Job", "spec.template"),
    ("PersistentVolume", "spec.local"),
    ("PersistentVolume", "spec.nodeAffinity"),
    ("PersistentVolumeClaim", "spec"),
    ("RoleBinding", "roleRef"),
    ("Secret", "type"),
    ("Service", "spec.clusterIP"),
    ("StorageClass", "parameters"),
    ("StorageClass", "provisioner"),
];

/// Kinds whose Pods are made anew when their template changes.
const WITH_PODS: [&str; 3] = ["DaemonSet", "Deployment", "StatefulSet"];

pub(super) const OTHERS: &str = "Other Pods restart; no server of RocketMQ is among them";

const SIZE: &str = "spec.resources.requests.storage";

/// Returns what comes of the changes of one object.
pub(super) fn effects(sides: &Comparison<'_>, pair: &Pair<'_>) -> Vec<Effect> {
    let mut effects = Vec::new();
    let identity = &pair.new.identity;
    let refused: Vec<&Change> = pair.changes.iter().filter(|change| is_refused(identity, change)).collect();
    if !refused.is_empty() {
        effects.push(refusal(pair, &refused));
    }
    if let (Some(old), Some(new)) = (sides.old.workload(&pair.old.place), sides.new.workload(&pair.new.place)) {
        effects.extend(restart(sides, pair, old, new));
    } else if identity.kind == "ConfigMap" {
        effects.extend(unread(sides, pair));
    } else if WITH_PODS.contains(&identity.kind.as_str()) && pair.is_restarted() {
        let changes = pair.changes.iter().filter(|change| change.is_in_pods()).map(Change::text).collect();
        effects.push(Effect::new(Severity::Small, OTHERS, called(identity)).because(changes));
    }
    effects
}

fn is_refused(identity: &Identity, change: &Change) -> bool {
    let path = change.path.as_str();
    let is_below =
        |field: &str| path.strip_prefix(field).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
    if identity.kind == "StatefulSet" {
        return is_below("spec") && !OF_STATEFUL_SETS.iter().any(|field| is_below(&format!("spec.{field}")));
    }
    let has_grown = || {
        let size = |text: &Option<String>| Quantity::parse(text.as_deref()?);
        size(&change.old).zip(size(&change.new)).is_some_and(|(old, new)| new.milli() > old.milli())
    };
    let is_fixed = FIXED.iter().any(|(kind, field)| *kind == identity.kind && is_below(field));
    is_fixed && !(path == SIZE && has_grown())
}

fn refusal(pair: &Pair<'_>, refused: &[&Change]) -> Effect {
    let identity = &pair.new.identity;
    let changes = refused.iter().map(|change| change.text()).collect();
    let are_sizes = refused.iter().all(|change| change.path.ends_with(SIZE));
    let refusal = |message: &str| Effect::new(Severity::Refused, message, called(identity)).because(changes);
    match identity.kind.as_str() {
        "StatefulSet" if are_sizes => {
            refusal("Kubernetes refuses this: it does not resize the disks of a StatefulSet").guide("grow-volume.md")
        }
        "StatefulSet" => refusal("Kubernetes refuses this: a StatefulSet keeps these fields"),
        "PersistentVolume" => refusal("Kubernetes refuses this: a disk of a node stays with its node"),
        _ => refusal("Kubernetes refuses this: the object keeps these fields as it was made"),
    }
}

/// Returns what an owner calls an object.
pub(super) fn called(identity: &Identity) -> String {
    format!("{} {}", identity.kind, identity.name)
}

/// Returns what is changed in Pods, and in the files that they read; nothing where they stay as they are.
fn reasons(sides: &Comparison<'_>, pair: &Pair<'_>, old: &Workload, new: &Workload) -> Option<Vec<String>> {
    let changes: Vec<&Change> = pair.changes.iter().filter(|change| change.is_in_pods()).collect();
    if changes.is_empty() {
        return None;
    }
    // A checksum says nothing to people; the file behind it does.
    let (sums, others): (Vec<&Change>, Vec<&Change>) =
        changes.into_iter().partition(|change| change.path.contains("checksum"));
    let mut reasons: Vec<String> = others.iter().map(|change| change.text()).collect();
    if !sums.is_empty() {
        reasons.extend(files(sides, old, new));
    }
    Some(reasons)
}

/// Returns what is new in the files of `ConfigMaps` that a workload mounts.
fn files(sides: &Comparison<'_>, old: &Workload, new: &Workload) -> Vec<String> {
    let (mut files, mut seen) = (Vec::new(), BTreeSet::new());
    for source in new.volumes.iter().flat_map(Volume::config_maps).filter(|source| seen.insert(&source.name)) {
        let before = sides.old.found.config_map(old, &source.name);
        let Some((before, after)) = before.zip(sides.new.found.config_map(new, &source.name)) else { continue };
        for entry in &after.entries {
            // A new file is for a new Pod.
            let before = before.entries.iter().find(|other| other.key == entry.key);
            files.extend(before.into_iter().flat_map(|before| lines(&entry.key, &before.text, &entry.text)));
        }
    }
    files
}

fn restart(sides: &Comparison<'_>, pair: &Pair<'_>, old: &Workload, new: &Workload) -> Option<Effect> {
    let changes = reasons(sides, pair, old, new)?;
    if let Some(moved) = messages::moved(sides, old, new) {
        return Some(moved.because(changes));
    }
    let object = called(&new.identity);
    let waits = pair.new.chosen_word("spec.updateStrategy.type").is_some_and(|strategy| strategy == "OnDelete");
    if waits {
        let message = "This counts only when somebody deletes the Pods: their update strategy is `OnDelete`";
        return Some(Effect::new(Severity::Behind, message, object).because(changes));
    }
    let roles: Vec<Role> = sides.new.parts(new).map(|part| part.role).collect();
    let has = |role: Role| roles.contains(&role);
    let is_alone = old.count() < 2;
    let (severity, message) = if has(Role::Broker) {
        messages::restart(sides, old, new)
    } else if has(Role::NameServer) && is_alone {
        (Severity::Restart, "The name server restarts: clients that run go on, and new ones wait until it is back")
    } else if has(Role::NameServer) {
        (Severity::Restart, "Name servers restart one after another; clients ask the others meanwhile")
    } else if has(Role::Controller) {
        (Severity::Restart, "Controllers restart one after another; brokers go on meanwhile")
    } else if has(Role::Proxy) && is_alone {
        (Severity::Stop, "The proxy restarts: its clients wait until it is back")
    } else if has(Role::Proxy) {
        (Severity::Restart, "Proxies restart one after another; their clients connect to another one")
    } else {
        (Severity::Small, OTHERS)
    };
    let effect = Effect::new(severity, message, object).because(changes);
    let is_upgrade =
        pair.changes.iter().any(|change| change.path.rsplit('.').next() == Some("image")) && has(Role::Broker);
    Some(if is_upgrade { effect.guide("upgrade.md") } else { effect })
}

/// A config file changes, but the Pods that read it do not restart.
fn unread(sides: &Comparison<'_>, pair: &Pair<'_>) -> Option<Effect> {
    let (_, old) = sides.old.found.config_map_at(&pair.old.place)?;
    let (_, new) = sides.new.found.config_map_at(&pair.new.place)?;
    let texts = |entry: &ConfigText| {
        let before = old.entries.iter().find(|before| before.key == entry.key);
        lines(&entry.key, before.map_or("", |before| &before.text.value), &entry.text.value)
    };
    let changes: Vec<String> = new.entries.iter().flat_map(texts).collect();
    if changes.is_empty() {
        return None;
    }
    let mut readers = sides.new.found.mounting(&pair.new.identity).filter(|reader| !reader.is_reloaded);
    let reader = readers.find(|reader| sides.pair(reader).is_some_and(|pair| !pair.is_restarted()))?;
    let message =
        say!("This counts only after the next restart of {}: nothing restarts it now", called(&reader.identity));
    let command = format!(
        "kubectl rollout restart {}/{}",
        reader.identity.kind.to_lowercase(),
        shell_word(&reader.identity.name)
    );
    Some(Effect::new(Severity::Behind, message, called(&pair.new.identity)).because(changes).command(command))
}
