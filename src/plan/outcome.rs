//! Compares the results of `rmq lint`, `rmq survives` and `rmq addresses` before and after a change, and reports
//! regressions.

use std::collections::BTreeSet;

use super::collector::{EffectCollector, Rank};
use super::comparison::{Comparison, ObjectVersion};
use super::findings::Finding;
use super::side::{Object, Side, label};
use super::transition::Transition;
use super::verdict::{Verdict, unknown};
use super::{Effect, Severity, values_findings};
use crate::cluster::Role;
use crate::cluster::reach::{self, Position};
use crate::connectivity::BlockedConnection;
use crate::diagnostic::{Message, msg};
use crate::survival::{CutOff, Messages, Sending};

/// Reports regressions in connectivity, lint findings and fault tolerance.
pub(super) fn assess(comparison: &Comparison<'_>, transition: &Transition<'_>, collector: &mut EffectCollector) {
    if let Some(version) = comparison.new.analysis.untested_version {
        let reason = msg!("`rmq` is not tested with RocketMQ {}, so this change may have other effects", version);
        collector.record("", String::new(), unknown(reason));
    }
    report_blocked_connections(comparison, collector);
    // If the live objects omit ConfigMaps or Services, the old state is incomplete and would show false regressions.
    if ["ConfigMap", "Service"]
        .iter()
        .any(|kind| comparison.live_objects_omit_kind(kind) && comparison.new.kinds.contains(*kind))
    {
        return;
    }
    report_new_findings(comparison, transition, collector);
    report_lost_access(comparison, collector);
    if transition.rejected_workloads.is_empty() {
        report_lost_fault_tolerance(comparison, collector);
    }
}

/// Adds `effect` to every broker workload of the new manifests.
fn record_on_all_brokers(comparison: &Comparison<'_>, rank: Rank, effect: &Effect, collector: &mut EffectCollector) {
    for (workload, _) in comparison.new.workloads_with_role(Role::Broker) {
        collector.add(rank, &label(&workload.identity.kind, &workload.identity.name), effect.clone());
    }
}

/// Identifies a finding across the old and the new manifests, as
/// `(code number, [kind, name] of the object, message template)`. Only errors have the template.
type FindingKey<'a> = (u16, Option<[&'a str; 2]>, Option<&'a str>);

/// Returns the key that matches `finding` to the same finding in the other manifests.
fn finding_key<'a>(side: &'a Side<'_>, finding: &'a Finding) -> FindingKey<'a> {
    let identity = finding.object.and_then(|index| side.objects.get(index)).map(|object| &object.identity);
    // Two errors with one code in one object can have different causes.
    let cause = finding.is_error.then(|| finding.message.template());
    (finding.code.number, identity.map(|identity| [identity.kind.as_str(), identity.name.as_str()]), cause)
}

/// Reports each lint warning or error that the new manifests have and the old ones do not.
fn report_new_findings(comparison: &Comparison<'_>, transition: &Transition<'_>, collector: &mut EffectCollector) {
    let (mut old_findings, mut old_codes) = (BTreeSet::new(), BTreeSet::new());
    for finding in &comparison.old.analysis.findings {
        old_findings.insert(finding_key(comparison.old, finding));
        old_codes.insert(finding.code.number);
    }
    for finding in &comparison.new.analysis.findings {
        let object = finding.object.and_then(|index| comparison.new.objects.get(index));
        // A finding in a new object is not a regression if the old manifests already had a finding with the same code.
        let is_repeated = old_codes.contains(&finding.code.number)
            && object.is_none_or(|object| comparison.old.find_matching_object(&object.identity).is_none());
        // Lint cannot attribute config files to a workload without Pods.
        let is_scaled_to_zero =
            object.and_then(|object| comparison.new.workload(object)).is_some_and(|workload| workload.count() == 0);
        if is_scaled_to_zero
            || old_findings.contains(&finding_key(comparison.new, finding))
            || is_repeated
            || finding.object.is_some_and(|index| transition.rejected_workloads.contains(&index))
        {
            continue;
        }
        let is_auxiliary = object.is_some_and(|object| ObjectVersion::new(comparison.new, object).is_auxiliary());
        let label = object.map_or_default(Object::label);
        let positions = values_findings::positions(comparison, finding.code);
        collector.add(Rank::Regression, &label, finding.to_effect(&label, is_auxiliary).with_changes(positions));
    }
}

fn describe_clients(position: Position) -> Message {
    match position {
        Position::SameNamespace => msg!("Clients in the same namespace"),
        Position::OtherNamespace => msg!("Clients in other namespaces"),
        Position::OtherCluster => msg!("Clients in other Kubernetes clusters"),
        Position::Outside => msg!("External clients"),
    }
}

/// Reports each client location, such as another namespace, from which the change prevents or may prevent connections.
fn report_lost_access(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    use reach::Verdict::{Fails, Works, WorksWithNames};
    let access_pairs = comparison.old.analysis.access.iter().zip(&comparison.new.analysis.access);
    // Other Kubernetes clusters are skipped: the result for external clients covers them.
    for (old, new) in access_pairs.filter(|(old, _)| old.position != Position::OtherCluster && old.verdict != Fails) {
        let clients = describe_clients(new.position);
        let help = msg!("`rmq addresses --from {}` gives the reason", new.position.as_str());
        let message = match (old.verdict, new.verdict) {
            (_, Fails) => msg!("{} can no longer connect", clients),
            (Works, WorksWithNames) => msg!("{} cannot connect until the broker names resolve for them", clients),
            _ if new.is_uncertain && !old.is_uncertain => {
                collector.record("", String::new(), unknown(msg!("{} may no longer connect; {}", clients, help)));
                continue;
            }
            _ => continue,
        };
        record_on_all_brokers(
            comparison,
            Rank::Regression,
            &Effect::new(Severity::Outage, message).help(help).named(&format!("network/{}", new.position.as_str())),
            collector,
        );
    }
}

/// Reports the connections between components that a NetworkPolicy newly denies.
fn report_blocked_connections(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let describe =
        |blocked: &BlockedConnection| format!("{} → {}:{}", blocked.from.name, blocked.to.name, blocked.port);
    let identify = |blocked: &BlockedConnection| format!("{} {}", describe(blocked), blocked.is_certain);
    let already_blocked: BTreeSet<_> = comparison.old.analysis.blocked.iter().map(identify).collect();
    for blocked in &comparison.new.analysis.blocked {
        if already_blocked.contains(&identify(blocked)) {
            continue;
        }
        let verdict: Verdict = if !blocked.is_certain {
            unknown(msg!("the policy may deny this connection"))
        } else if matches!(blocked.from_role, Role::Console | Role::Exporter) {
            let message =
                msg!("A NetworkPolicy blocks connections from RocketMQ Dashboard or the exporter to the servers");
            Effect::new(Severity::Orphaned, message).into()
        } else {
            Effect::new(Severity::Outage, msg!("A NetworkPolicy blocks required connections between the servers"))
                .into()
        };
        collector.record(&label(&blocked.policy.kind, &blocked.policy.name), describe(blocked), verdict);
    }
}

/// Reports the worst way in which a single node failure is more harmful after the change than before it.
fn report_lost_fault_tolerance(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let Some(old) = &comparison.old.analysis.node_failure else { return };
    let Some(new) = &comparison.new.analysis.node_failure else {
        if comparison.new.workloads_with_role(Role::Broker).any(|(workload, _)| workload.count() > 0) {
            collector.record(
                "",
                String::new(),
                unknown(msg!("the effect of a node failure cannot be determined from the new manifests")),
            );
        }
        return;
    };
    // Newly added proxies have no clients yet, so their failure is not a regression.
    let had_proxies = comparison.old.workloads_with_role(Role::Proxy).next().is_some();
    let is_newly_cut_off = |reason| {
        !old.cut_off.contains(reason) && (had_proxies || !matches!(reason, CutOff::NoProxy | CutOff::AtProxies))
    };
    // `Messages` is ordered from best to worst.
    let is_worse_for_messages = new.messages > old.messages;
    let is_loss = is_worse_for_messages && matches!(new.messages, Messages::Lost);
    let message = if is_loss {
        msg!("Fault tolerance is reduced: one node failure can then lose acknowledged messages")
    } else if old.sending == Sending::GoesOn && new.sending == Sending::Stops {
        msg!("Fault tolerance is reduced: one node failure then blocks producers")
    } else if is_worse_for_messages {
        msg!(
            "Fault tolerance is reduced: one node failure then makes some messages unavailable until the node recovers"
        )
    } else if new.cut_off.iter().any(is_newly_cut_off) {
        msg!("Fault tolerance is reduced: one node failure then disconnects some clients")
    } else {
        return;
    };
    let severity = if is_loss { Severity::Loss } else { Severity::Restart };
    let effect = Effect::new(severity, message).help(msg!("Run `rmq survives` for details"));
    let is_about_proxies = !is_worse_for_messages
        && new
            .cut_off
            .iter()
            .any(|reason| is_newly_cut_off(reason) && matches!(reason, CutOff::NoProxy | CutOff::AtProxies));
    let role = if is_about_proxies && comparison.new.workloads_with_role(Role::Proxy).next().is_some() {
        Role::Proxy
    } else {
        Role::Broker
    };
    for (workload, _) in comparison.new.workloads_with_role(role) {
        collector.add(Rank::Regression, &label(&workload.identity.kind, &workload.identity.name), effect.clone());
    }
}
