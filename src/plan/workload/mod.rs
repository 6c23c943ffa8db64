//! Assesses the RocketMQ workloads that exist before and after a change, with the config files that they read.

mod agent_switch;
mod container;
mod image;
mod jvm;
mod placement;
mod pod;
pub(super) mod scaling;
mod scheduling;
mod storage;
mod zones;

use serde_json::Value;

use super::collector::{EffectCollector, Rank};
use super::comparison::{Comparison, ObjectPair};
use super::diff::Change;
use super::json::Lookup;
use super::objects::{assess_auxiliary_change, auxiliary_restart_effect, metadata};
use super::rollout::{Rollout, Strategy};
use super::transition::Transition;
use super::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if, unknown};
use super::{Effect, Severity, autoscaling, config, expansion, rejection, retention};
use crate::diagnostic::msg;
use crate::discovery::Workload;
pub(super) use jvm::is_tls_switched;
pub(super) use storage::StoreChange;

/// The old and the new version of a workload, with the facts that the checks of its fields share.
pub(super) struct Context<'a> {
    pub(super) pair: &'a ObjectPair<'a>,
    pub(super) old: &'a Workload,
    pub(super) new: &'a Workload,
    pub(super) store: storage::StoreChange,
    /// True if the old and the new config files of all servers in the workload are known.
    pub(super) has_known_config: bool,
}

/// The verdicts on the changes of one workload, each paired with the description of its change.
type Verdicts = Vec<(String, Verdict)>;

/// Assesses each RocketMQ workload that exists on both sides. Returns the state that later stages of the plan need.
pub(super) fn assess<'a>(comparison: &'a Comparison<'a>, collector: &mut EffectCollector) -> Transition<'a> {
    let mut transition = Transition::default();
    for (old, new) in comparison.objects_to_apply() {
        let Some(old) = old else { continue };
        if comparison.old.workload(old).is_some() && comparison.new.workload(new).is_some() {
            assess_workload(&ObjectPair::new(comparison, old, new), &mut transition, collector);
        }
    }
    transition
}

/// Returns the verdicts on a workload's changed fields, and on their combined effect on its zone spread and its store.
fn assess_fields(context: &Context<'_>, template_changes: &[&Change<'_>], other_changes: &[&Change<'_>]) -> Verdicts {
    let mut verdicts: Verdicts =
        other_changes.iter().map(|change| (change.text(), assess_field(context, change))).collect();
    if !context.pair.new.is_auxiliary() && !template_changes.is_empty() {
        verdicts.extend(template_changes.iter().map(|change| (change.text(), pod::assess_change(context, change))));
        verdicts.extend(zones::assess_weaker_spread(context).map(|verdict| (String::new(), verdict)));
    }
    if let storage::StoreChange::Moved(effect) = &context.store {
        verdicts.push((String::new(), effect.clone().into()));
    }
    verdicts
}

/// Records the verdicts on the changed fields and config keys of one workload, or its rejection by the API server. If
/// its servers restart, adds the rollout to `transition`.
fn assess_workload<'a>(pair: &ObjectPair<'a>, transition: &mut Transition<'a>, collector: &mut EffectCollector) {
    let Some([old, new]) = pair.workloads() else { return };
    let label = pair.new.object.label();
    let (rejected, changes): (Vec<Change<'_>>, _) =
        pair.changes().into_iter().partition(|change| rejection::changes_immutable_field(pair, change));
    if rejected.is_empty() && changes.is_empty() {
        collector.result.same += 1;
    } else {
        collector.changed.push(label.clone());
    }
    let files = config::file_pairs(pair, transition);
    let context = Context { pair, old, new, store: storage::compare(pair), has_known_config: files.is_some() };
    let config_verdicts = files.map_or_else(Vec::new, |files| config::assess_settings(&context, &files));
    let (template_changes, other_changes): (Vec<&Change<'_>>, Vec<_>) =
        changes.iter().partition(|change| path_in_pod_template(pair, &change.path()).is_some());
    let mut verdicts = assess_fields(&context, &template_changes, &other_changes);
    // An expansion can be accepted, so the other changes of the workload need their own verdicts.
    let expansion = expansion::assess(pair, &rejected);
    let rejection =
        (!rejected.is_empty() && expansion.is_none()).then(|| rejection::describe_rejection(pair, &rejected));
    if let Some(effect) = expansion {
        collector.add(Rank::Direct, &label, effect);
    }
    if let Some(mut effect) = rejection.or_else(|| rejection::find_schema_violation(Some(&pair.old), &pair.new)) {
        transition.rejected_workloads.insert(new.place.document);
        // A ConfigMap that keeps its name is still applied, and the old Pods read it when they next start.
        if config::is_updated_in_place(pair) {
            record_verdicts(&label, mark_as_deferred(config_verdicts), collector);
            effect.help.extend(retention::unexpanded_volume_warning(pair));
        } else {
            verdicts.extend(config_verdicts);
        }
        return collector.add(Rank::Direct, &label, add_workaround_warning(effect, &verdicts));
    }
    record_verdicts(&label, verdicts, collector);
    transition.rollouts.extend(assess_restart(pair, &context, &template_changes, config_verdicts, collector));
}

/// Records whether the changes to the Pod template and the config restart the Pods now.
/// Returns the rollout if RocketMQ servers restart.
/// `settings` holds the verdicts on the changed config keys, which are recorded too.
fn assess_restart<'a>(
    pair: &ObjectPair<'a>,
    context: &Context<'_>,
    template_changes: &[&Change<'_>],
    settings: Verdicts,
    collector: &mut EffectCollector,
) -> Option<Rollout<'a>> {
    let label = pair.new.object.label();
    // If config keys changed, list them as the reason for the restart instead of the checksum annotation.
    let is_checksum = |change: &Change<'_>| change.path().last().is_some_and(|key| metadata::is_checksum(key));
    let effective = settings.iter().filter(|(_, verdict)| !matches!(verdict, Verdict::Harmless(config::SAME_VALUE)));
    let keys: Vec<String> = effective.map(|(text, _)| text.clone()).collect();
    let listed = template_changes.iter().filter(|change| keys.is_empty() || !is_checksum(change));
    let reasons: Vec<String> = listed.map(|change| change.text()).chain(keys.iter().cloned()).collect();
    // `is_reloaded` means that Stakater Reloader restarts the Pods when a ConfigMap changes.
    let triggers_rollout = !template_changes.is_empty() || (context.new.is_reloaded && !settings.is_empty());
    let strategy = Strategy::new(&pair.new.value, context.new.count());
    let is_restarted = triggers_rollout && strategy != Strategy::Manual;
    record_verdicts(&label, if is_restarted { settings } else { mark_as_deferred(settings) }, collector);
    let keeps_old_pods = !is_restarted || strategy.is_partial();
    if keeps_old_pods && !reasons.is_empty() {
        let message =
            msg!("Some or all of these Pods are not restarted, so the change takes effect only at their next restart");
        collector.add(Rank::Routine, &label, Effect::new(Severity::Orphaned, message).with_changes(reasons.clone()));
    }
    if !is_restarted {
        return None;
    }
    collector.result.restarts.push(label.clone());
    if pair.new.is_auxiliary() {
        collector.add(Rank::Routine, &label, auxiliary_restart_effect().with_changes(reasons));
        return None;
    }
    let risks = [storage::assess_restart_data_loss(context), scheduling::assess(pair.comparison, &pair.new)];
    for verdict in risks.into_iter().flatten() {
        collector.record(&label, String::new(), verdict);
    }
    let workloads = pair.workloads()?;
    Some(Rollout::new(pair, workloads, strategy, template_changes, reasons))
}

fn record_verdicts(label: &str, verdicts: Verdicts, collector: &mut EffectCollector) {
    for (text, verdict) in verdicts {
        collector.record(label, text, verdict);
    }
}

/// Prefixes each effect with "When the Pods next restart", for config keys that running Pods have not read yet.
fn mark_as_deferred(mut settings: Verdicts) -> Verdicts {
    for (_, verdict) in &mut settings {
        if let Verdict::Harmful(effect) = verdict {
            effect.message = msg!("When the Pods next restart: {}", effect.message);
        }
    }
    settings
}

/// Adds a warning to a rejection effect: the worst effect that the change would have if the user recreated the object.
fn add_workaround_warning(rejection: Effect, verdicts: &Verdicts) -> Effect {
    let effects = verdicts
        .iter()
        .filter_map(|(_, verdict)| if let Verdict::Harmful(effect) = verdict { Some(effect) } else { None });
    match effects.rev().max_by_key(|effect| effect.severity) {
        Some(worst) if worst.severity > Severity::Rejected => Effect {
            message: msg!("Kubernetes will reject this. If you work around the rejection: {}", worst.message),
            help: worst.help.clone(),
            guide: worst.guide,
            ..rejection
        },
        Some(worst) if worst.severity >= Severity::Restart => {
            rejection.help(msg!("If you work around the rejection: {}", worst.message))
        }
        _ => rejection,
    }
}

/// Returns `path` relative to the Pod template; `None` if changing that field does not replace the Pods.
fn path_in_pod_template<'p, 's>(pair: &ObjectPair<'_>, path: &'p [&'s str]) -> Option<&'p [&'s str]> {
    match path {
        // A custom resource of the RocketMQ operator (`operated`) has no Pod template.
        ["spec", "template", rest @ ..] if pair.new.workload()?.operated.is_none() => Some(rest),
        ["spec", ..] if pair.new.kind() == "Pod" => Some(path),
        _ => None,
    }
}

/// Assesses a changed field of a workload outside its Pod template.
fn assess_field(context: &Context<'_>, change: &Change<'_>) -> Verdict {
    let pair = context.pair;
    let path = change.path();
    let non_rolling_type = if context.new.identity.kind == "Deployment" { "Recreate" } else { "OnDelete" };
    match path.as_slice() {
        ["apiVersion"] => metadata::assess_api_version(pair),
        ["metadata", rest @ ..] => metadata::object_verdict(pair, rest),
        _ if pair.new.is_auxiliary() && context.new.operated.is_none() => assess_auxiliary_change(),
        _ if !matches!(pair.new.kind(), "StatefulSet" | "Deployment" | "DaemonSet") => {
            unknown(msg!("an operator manages these Pods"))
        }
        ["spec", "replicas"] => autoscaling::assess_removed_replicas(context, change)
            .unwrap_or_else(|| scaling::assess_replica_change(context)),
        ["spec", "revisionHistoryLimit" | "progressDeadlineSeconds"] => {
            Verdict::Harmless("it does not affect the Pods")
        }
        ["spec", "minReadySeconds"] if agent_switch::is_switched(context) && change.new == 10 => Verdict::Covered,
        ["spec", "minReadySeconds"] => harmless_if(change.is_increased(), "rollouts only become slower"),
        ["spec", "persistentVolumeClaimRetentionPolicy", _] if change.new == "Delete" => deletes_claims(),
        ["spec", "persistentVolumeClaimRetentionPolicy", _] => {
            harmless_if(change.old == "Delete", "it protects the data")
        }
        // The `type` of `strategy` or `updateStrategy` has a value that this kind does not support.
        ["spec", _, "type"] if !change.is_unset_or_in(&["RollingUpdate", non_rolling_type]) => NOT_ASSESSED,
        ["spec", "updateStrategy" | "strategy" | "paused", ..] => assess_update_strategy(context),
        _ => NOT_ASSESSED,
    }
}

fn deletes_claims() -> Verdict {
    harmful(Severity::Loss, msg!("From now on, scaling down or deleting this StatefulSet deletes PVCs and their data"))
}

/// Returns `None` unless the retention policy of a new workload deletes its PVCs.
fn assess_added_claims(workload: &Value) -> Option<Verdict> {
    let policy = workload.at("spec.persistentVolumeClaimRetentionPolicy").as_object()?;
    policy.values().any(|action| action == "Delete").then(deletes_claims)
}

/// Assesses what a changed update strategy means for later rollouts. The `rollout` module assesses the current one.
fn assess_update_strategy(context: &Context<'_>) -> Verdict {
    let pair = context.pair;
    let [old, new] = [&pair.old, &pair.new].map(|resource| Strategy::new(&resource.value, context.new.count()));
    if old == new {
        return Verdict::Harmless("rollouts replace the Pods in the same way");
    }
    let becomes_partial = new.is_partial() && !old.is_partial();
    if new == Strategy::Manual || becomes_partial {
        let message = msg!("From now on, Pod template changes no longer restart all of these Pods");
        return harmful(Severity::Orphaned, message);
    }
    let deferred_updates = old == Strategy::Manual || old.is_partial();
    if deferred_updates && !pair.old.side.status.is_up_to_date(&context.old.identity) {
        return unknown(msg!("Pods with a pending update restart now"));
    }
    if new.max_unavailable() > old.max_unavailable().max(1) {
        let message = msg!("From now on, a rollout stops {} of these Pods at once", new.max_unavailable());
        return harmful(Severity::Orphaned, message);
    }
    let stops_old_pod_first = new.max_unavailable() > 0;
    let is_stateless = context.store == storage::StoreChange::None;
    harmless_if(stops_old_pod_first || is_stateless, "rollouts stop at most as many Pods as before")
}
