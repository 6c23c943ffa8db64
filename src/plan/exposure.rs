//! Assesses NetworkPolicies by the sources that all of them together admit, before and after a change.

use super::analysis::ClientReachability;
use super::collector::EffectCollector;
use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::json::{Lookup, parse_selector, to_node};
use super::objects::assess_auxiliary_change;
use super::side::Side;
use super::verdict::{Verdict, harmful, unknown};
use super::{Effect, Severity};
use crate::cluster::Role;
use crate::connectivity::{AccessChange, compare_access, is_network_policy};
use crate::diagnostic::msg;
use crate::yaml::Node;

/// Reports new Pods that other policies select than their peers, even if no policy changes.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    if collector.has_differences()
        && !comparison.live_objects_omit_kind("NetworkPolicy")
        && comparison.access_change() > AccessChange::Unknown
    {
        collector.record("", String::new(), verdict(comparison, &[]));
    }
}

pub(super) fn find_access_change(comparison: &Comparison<'_>) -> AccessChange {
    let [old, new] = [comparison.old, comparison.new].map(|side| policies(side, &comparison.old.status.other_policies));
    if old.is_empty() && new.is_empty() {
        return AccessChange::Same;
    }
    compare_access((&comparison.old.inventory, &old), (&comparison.new.inventory, &new))
}

fn policies(side: &Side<'_>, unchanged: &[Node]) -> Vec<Node> {
    let own = side.objects.iter().filter(|object| is_network_policy(&object.identity));
    own.map(|object| to_node(&object.value())).chain(unchanged.iter().cloned()).collect()
}

pub(super) fn assess_added(comparison: &Comparison<'_>, policy: &ObjectVersion<'_>) -> Verdict {
    verdict(comparison, &[policy])
}

pub(super) fn assess_changed(pair: &ObjectPair<'_>) -> Verdict {
    let [was_closed, is_closed] = [&pair.old, &pair.new].map(|policy| policy.value.items("spec.ingress").is_empty());
    match (pair.new.component_label(), was_closed, is_closed) {
        (Some("console"), false, true) => {
            harmful(Severity::Minor, msg!("RocketMQ Dashboard is then reachable only with `kubectl port-forward`"))
        }
        (Some("console"), true, false) => {
            harmful(Severity::Orphaned, msg!("Other Pods can then connect to RocketMQ Dashboard"))
        }
        _ if pair.new.is_auxiliary() => assess_auxiliary_change(),
        _ => verdict(pair.comparison, &[&pair.old, &pair.new]),
    }
}

/// Returns `None` if pruning the policy changes nothing.
pub(super) fn assess_removed(comparison: &Comparison<'_>, policy: &ObjectVersion<'_>) -> Option<Verdict> {
    if comparison.access_change() == AccessChange::Same && !restricts_egress(policy) && !selects_dashboard(policy) {
        return None;
    }
    let help = msg!("Helm deletes removed objects, as do Argo CD and Flux with pruning; `kubectl apply` does not");
    Some(match verdict(comparison, &[policy]) {
        Verdict::Harmful(effect) => effect.help(help).into(),
        other => other,
    })
}

fn restricts_egress(policy: &ObjectVersion<'_>) -> bool {
    !policy.value.items("spec.egress").is_empty()
        || policy.value.items("spec.policyTypes").iter().any(|kind| kind == "Egress")
}

/// Returns true if a policy of another chart selects RocketMQ Dashboard, whose access is not compared.
fn selects_dashboard(policy: &ObjectVersion<'_>) -> bool {
    let selector = parse_selector(policy.value.at("spec.podSelector"));
    policy.component_label().is_none()
        && policy.side.workloads_with_role(Role::Console).any(|(workload, _)| selector.matches(&workload.labels))
}

/// `versions` holds the old and the new version of the policy that changes, as far as they exist.
fn verdict(comparison: &Comparison<'_>, versions: &[&ObjectVersion<'_>]) -> Verdict {
    let changes_egress = versions.iter().copied().any(restricts_egress);
    let depends_on_clients =
        || unknown(msg!("the effect depends on where your clients run; see `rmq addresses --from`"));
    match comparison.access_change() {
        AccessChange::Opened => {
            let message =
                msg!("Network access control is removed: any Pod, or any address, can connect to the servers");
            Effect::new(Severity::Outage, message).into()
        }
        AccessChange::Narrowed => {
            harmful(Severity::Outage, msg!("Clients that the new client list does not cover can no longer connect"))
        }
        AccessChange::Unknown | AccessChange::UnknownForNewPods => depends_on_clients(),
        _ if changes_egress && !keeps_required_connections(comparison) => depends_on_clients(),
        AccessChange::Widened => harmful(Severity::Minor, msg!("The client list admits additional sources")),
        AccessChange::Same if versions.iter().copied().any(selects_dashboard) => {
            unknown(msg!("the policy also decides who can connect to RocketMQ Dashboard"))
        }
        AccessChange::Same => Verdict::Harmless("the policies admit the same clients"),
    }
}

/// Returns true if `rmq addresses` finds no blocked connection, and gives the same certain answers as before.
fn keeps_required_connections(comparison: &Comparison<'_>) -> bool {
    let (old, new) = (&comparison.old.analysis, &comparison.new.analysis);
    let is_unchanged = |access: &ClientReachability| {
        let before = old.access.iter().find(|before| before.position == access.position);
        !access.is_uncertain && before.is_some_and(|before| before.verdict == access.verdict)
    };
    new.blocked.is_empty() && !new.access.is_empty() && new.access.iter().all(is_unchanged)
}
