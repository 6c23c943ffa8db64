//! Assesses the objects other than RocketMQ workloads.

mod budget;
mod fields;
mod lifecycle;
pub(super) mod metadata;
mod service;

use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::diff::Change;
use super::ledger::{EffectCollector, Rank};
use super::rejection::{self, NodePorts};
use super::related::is_related;
use super::side::Object;
use super::transition::Transition;
use super::verdict::{UNKNOWN, Verdict};
use super::{Effect, Severity, agent};
use crate::diagnostic::msg;

pub(super) fn assess(sides: &Comparison<'_>, transition: &mut Transition<'_>, ledger: &mut EffectCollector) {
    let mut node_ports = NodePorts(sides.old.status.node_ports.clone());
    for (old, new) in sides.objects_to_apply() {
        match old {
            Some(old) if sides.old.workload(old).is_some() && sides.new.workload(new).is_some() => {}
            Some(old) if old.json == new.json => ledger.result.plan.same += 1,
            Some(old) => assess_update(&ObjectPair::new(sides, old, new), transition, &mut node_ports, ledger),
            None => assess_creation(sides, new, transition, &mut node_ports, ledger),
        }
    }
    for old in sides.removed_objects() {
        let old = ObjectVersion::new(sides.old, old);
        // Finished Jobs are harmless, whether they are pruned or not.
        if old.kind() == "Job" {
            continue;
        }
        ledger.other_differences += 1;
        if is_related(old.side, old.object, &old.value) {
            lifecycle::assess_removed(sides, &old, transition, ledger);
        } else {
            ledger.result.unrelated += 1;
        }
    }
}

fn assess_update(
    pair: &ObjectPair<'_>,
    transition: &Transition<'_>,
    node_ports: &mut NodePorts,
    ledger: &mut EffectCollector,
) {
    let label = pair.new.object.label();
    let (rejected, changes): (Vec<Change<'_>>, _) =
        pair.changes().into_iter().partition(|change| rejection::is_rejected(pair, change));
    let is_unreadable = pair.old.value.is_null() || pair.new.value.is_null();
    if rejected.is_empty() && changes.is_empty() && !is_unreadable {
        ledger.result.plan.same += 1;
        return;
    }
    ledger.changed.push(label.clone());
    let rejection = (!rejected.is_empty()).then(|| rejection::describe_rejection(pair, &rejected));
    if is_unreadable {
        ledger.record(&label, String::new(), UNKNOWN);
    } else if let Some(effect) = rejection.or_else(|| find_api_rejection(Some(&pair.old), &pair.new, node_ports)) {
        ledger.add(Rank::Direct, &label, effect);
    } else if [&pair.old, &pair.new].iter().any(|view| is_related(view.side, view.object, &view.value)) {
        record_changes(pair, &changes, transition, ledger);
    } else {
        ledger.result.unrelated += 1;
    }
}

fn record_changes(
    pair: &ObjectPair<'_>,
    changes: &[Change<'_>],
    transition: &Transition<'_>,
    ledger: &mut EffectCollector,
) {
    let label = pair.new.object.label();
    let (restarting, others): (Vec<&Change<'_>>, _) =
        changes.iter().partition(|change| pair.new.is_auxiliary() && change.path().starts_with(&["spec", "template"]));
    if !restarting.is_empty() {
        ledger.result.restarts.push(label.clone());
        ledger.add(
            Rank::Routine,
            &label,
            auxiliary_restart_effect().with_changes(restarting.into_iter().map(Change::text).collect()),
        );
    }
    for change in others {
        fields::record_field_change(pair, change, transition, ledger);
    }
}

pub(super) fn assess_auxiliary_change() -> Verdict {
    Effect::new(
        Severity::Small,
        msg!("The dashboard, metrics or toolbox change, which can affect their users; no message passes through them"),
    )
    .into()
}

pub(super) fn auxiliary_restart_effect() -> Effect {
    Effect::new(Severity::Small, msg!("Dashboard, exporter or toolbox Pods restart; no message passes through them"))
}

fn assess_creation(
    sides: &Comparison<'_>,
    new: &Object,
    transition: &Transition<'_>,
    node_ports: &mut NodePorts,
    ledger: &mut EffectCollector,
) {
    let (label, view) = (new.label(), ObjectVersion::new(sides.new, new));
    let is_unlisted = sides.live_objects_omit_kind(view.kind());
    *(if is_unlisted { &mut ledger.other_differences } else { &mut ledger.result.plan.added }) += 1;
    if let Some(effect) = find_api_rejection(None, &view, node_ports) {
        return ledger.add(Rank::Direct, &label, effect);
    }
    // A new ConfigMap with `rmq`'s agent JAR is harmless: the workloads that mount it report their own restart.
    if agent::is_config_map(&view.value) && !is_unlisted {
        return ledger.record(&label, String::new(), Verdict::Harmless("only new Pods use it"));
    }
    if let Some(old) = transition.renamed.get(&new.place.document).and_then(|index| sides.old.objects.get(*index)) {
        let pair = ObjectPair::new(sides, old, new);
        let mut changes = pair.changes();
        changes.retain(|change| change.path().first() != Some(&"metadata"));
        return record_changes(&pair, &changes, transition, ledger);
    }
    if !is_related(sides.new, new, &view.value) {
        ledger.result.unrelated += usize::from(!is_unlisted);
        return;
    }
    match lifecycle::assess_added(sides, &view) {
        verdict if !is_unlisted => ledger.record(&label, String::new(), verdict),
        // The live objects omit this kind. A harmless new object needs no old state, except for the kinds below.
        Verdict::Harmless(_)
            if !matches!(
                view.kind(),
                "ConfigMap" | "Service" | "PersistentVolume" | "PersistentVolumeClaim" | "Secret"
            ) =>
        {
            if !ledger.result.not_compared.iter().any(|kind| kind == view.kind()) {
                ledger.result.not_compared.push(view.kind().to_owned());
            }
        }
        _ => {
            let reason = msg!("the live objects include no {}; add this kind to `kubectl get`", view.kind());
            ledger.record(&label, String::new(), Verdict::NotAssessed(Some(reason)));
        }
    }
}

/// Returns the API server's rejection of an object that violates its schema or requests a node port that is in use.
fn find_api_rejection(
    old: Option<&ObjectVersion<'_>>,
    new: &ObjectVersion<'_>,
    node_ports: &mut NodePorts,
) -> Option<Effect> {
    rejection::find_schema_violation(old, new)
        .or_else(|| (new.kind() == "Service").then(|| node_ports.apply(old, new))?)
}
