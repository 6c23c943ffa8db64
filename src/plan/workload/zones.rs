//! Assesses changes to the required rules that spread Pods across zones: topology spread and Pod anti-affinity.
//!
//! Source: Kubernetes documentation, "Pod Topology Spread Constraints". A restarted Pod with a zonal volume must return
//! to its zone. The scheduler admits it only if that zone then has at most `maxSkew` more Pods than the emptiest zone.

use std::collections::BTreeMap;

use serde_json::Value;

use super::Context;
use crate::diagnostic::{Message, msg};
use crate::discovery::volume::VolumeSource;
use crate::discovery::zones::SpreadConstraint;
use crate::discovery::{NodeConstraint, Selector, Workload};
use crate::k8s::topology::ZONE_LABEL;
use crate::plan::comparison::ObjectVersion;
use crate::plan::json::{Lookup, to_node};
use crate::plan::rollout::Strategy;
use crate::plan::verdict::{Verdict, unknown};
use crate::plan::{Effect, Severity};

pub(super) const SPREAD_PATH: &str = "topologySpreadConstraints";
pub(super) const ANTI_AFFINITY_PATH: &str = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";

/// The page in docs/guides that the effects about zones link to.
const GUIDE: &str = "zones.md";

/// A required topology spread constraint or Pod anti-affinity term whose topology key is the zone.
pub(super) struct ZoneRule<'a> {
    /// The constraint or term, as it appears in the manifest.
    fields: &'a Value,
    spread: SpreadConstraint,
}

impl<'a> ZoneRule<'a> {
    /// Reads a topology spread constraint. Returns `None` unless it is valid, required and about zones.
    pub(super) fn from_spread(fields: &'a Value) -> Option<Self> {
        Some(Self { fields, spread: SpreadConstraint::from_node(&to_node(fields))? })
    }

    /// Reads a required Pod anti-affinity term. Returns `None` unless it is about zones.
    pub(super) fn from_anti_affinity(fields: &'a Value) -> Option<Self> {
        if fields.at("topologyKey") != ZONE_LABEL {
            return None;
        }
        let selector = Selector::from_node(&to_node(fields.at("labelSelector")));
        Some(Self { fields, spread: SpreadConstraint::one_pod_per_zone(selector) })
    }

    fn all_in_pod_spec(resource: &'a ObjectVersion<'_>) -> impl Iterator<Item = Self> {
        let pod = resource.value.pod_spec();
        let terms = pod.items(ANTI_AFFINITY_PATH).iter().filter_map(Self::from_anti_affinity);
        terms.chain(pod.items(SPREAD_PATH).iter().filter_map(Self::from_spread))
    }

    fn has_field(&self, field: &str) -> bool {
        !self.fields.at(field).is_null()
    }

    /// Returns true if this rule equals `old`, has a higher `maxSkew`, or newly tolerates the outage of a zone.
    fn relaxes(&self, old: &Self) -> bool {
        let tolerates_outage =
            self.fields.at("nodeTaintsPolicy") == "Honor" && self.spread.min_domains < old.spread.min_domains;
        let fields_except_max_skew = |rule: &Self| {
            let mut fields = rule.fields.as_object().cloned().unwrap_or_default();
            fields.remove("maxSkew");
            if tolerates_outage {
                fields.remove("minDomains");
                fields.remove("nodeTaintsPolicy");
            }
            fields
        };
        self.spread.max_skew >= old.spread.max_skew && fields_except_max_skew(self) == fields_except_max_skew(old)
    }

    /// Returns how many of `pods` Pods can share a zone if the nodes span `assumed_zones` zones. If the rule sets
    /// `minDomains`, that number of zones is used instead.
    fn max_pods_per_zone(&self, pods: u32, assumed_zones: u32) -> u64 {
        let zones = u64::from(if self.spread.min_domains > 1 { self.spread.min_domains } else { assumed_zones });
        // The fullest zone has at most `max_skew` more Pods than each other zone.
        ((u64::from(pods) + (zones - 1) * u64::from(self.spread.max_skew)) / zones).min(pods.into())
    }
}

/// Assesses a zone rule that the old Pod template does not have in this form.
pub(super) fn assess_new_rule(context: &Context<'_>, rule: &ZoneRule<'_>) -> Verdict {
    let (old, status) = (&context.pair.old, &context.pair.old.side.status);
    // Even a spread constraint that selects no Pods excludes the nodes without a zone label.
    let had_spread_rule = ZoneRule::all_in_pod_spec(old).any(|old_rule| !old_rule.spread.is_anti_affinity());
    let is_spread_rule = !rule.spread.is_anti_affinity();
    let newly_needs_zone_labels = is_spread_rule && !had_spread_rule;
    if newly_needs_zone_labels && status.has_nodes() && status.zone_count() == 0 {
        let message = msg!("The rollout stalls with a Pending Pod: no node has the label `{}`", ZONE_LABEL);
        return stall_effect(message).into();
    }
    if rule.spread.selector.is_none() {
        return if newly_needs_zone_labels && !status.are_all_nodes_in_zones() {
            unknown(msg!("it selects no Pods, but Pods stay Pending unless nodes have the label `{}`", ZONE_LABEL))
        } else {
            Verdict::Harmless("it selects no Pods")
        };
    }
    if ZoneRule::all_in_pod_spec(old).any(|old_rule| rule.relaxes(&old_rule)) {
        return Verdict::Harmless("it allows every placement that the old constraint allows");
    }
    if context.new.volumes.iter().any(|volume| matches!(volume.source, VolumeSource::Claim(_))) {
        return assess_live_placement(context, rule).unwrap_or_else(|| {
            unknown(msg!(
                "existing zonal volumes stay in their zone: if two volumes of a group share a zone, a restarted Pod \
                 can stay Pending, which stalls the rollout; see docs/guides/zones.md"
            ))
        });
    }
    assess_stateless_pods(context, rule)
}

fn stall_effect(message: Message) -> Effect {
    Effect::new(Severity::Outage, message).with_guide(GUIDE)
}

/// Returns true if the rule may ignore some nodes, so that the Node objects do not show which zones count.
fn may_ignore_nodes(context: &Context<'_>, rule: &ZoneRule<'_>) -> bool {
    context.new.nodes == NodeConstraint::Chosen || rule.fields.at("nodeTaintsPolicy") == "Honor"
}

/// Returns the RocketMQ workloads whose Pods the rule counts. Returns `None` if it does not count the workload's own
/// Pods, or if it reaches into other namespaces.
fn selected_workloads<'a>(context: &Context<'a>, rule: &ZoneRule<'_>) -> Option<Vec<&'a Workload>> {
    let has_other_scope =
        ["namespaces", "namespaceSelector", "mismatchLabelKeys"].into_iter().any(|field| rule.has_field(field));
    if has_other_scope || !rule.spread.selects(context.new) {
        return None;
    }
    let is_selected =
        |other: &&Workload| other.identity.namespace == context.new.identity.namespace && rule.spread.selects(other);
    Some(context.pair.new.side.inventory.workloads.iter().filter(is_selected).collect())
}

/// Checks whether each Pod can return to its current zone. Returns `None` if the live objects do not decide that.
fn assess_live_placement(context: &Context<'_>, rule: &ZoneRule<'_>) -> Option<Verdict> {
    let status = &context.pair.old.side.status;
    if status.zone_count() == 0 || rule.has_field("matchLabelKeys") {
        return None;
    }
    let zone_of = |workload: &Workload, ordinal| {
        status.zone_of_pod(context.old.identity.namespace.as_deref(), &workload.pod_name(ordinal))
    };
    let mut pods_by_zone: BTreeMap<&str, u32> = BTreeMap::new();
    for workload in selected_workloads(context, rule)? {
        for ordinal in 0..workload.pods() {
            *pods_by_zone.entry(zone_of(workload, ordinal)?).or_default() += 1;
        }
    }
    let own_zones = (0..context.new.pods()).filter_map(|ordinal| zone_of(context.new, ordinal));
    let (most_pods, zone) = own_zones.filter_map(|zone| Some((*pods_by_zone.get(zone)?, zone))).max()?;
    // With fewer zones than `minDomains`, the scheduler compares with an empty zone.
    let has_enough_zones = u32::try_from(pods_by_zone.len()).is_ok_and(|zones| zones >= rule.spread.min_domains);
    let fewest_in_used_zone = if has_enough_zones { pods_by_zone.values().copied().min().unwrap_or(0) } else { 0 };
    let has_empty_zone = status.zone_count() > pods_by_zone.len();
    let fewest_in_any_zone = if has_empty_zone { 0 } else { fewest_in_used_zone };
    if most_pods.saturating_sub(fewest_in_any_zone) <= rule.spread.max_skew {
        return Some(Verdict::Harmless("the live Pods are already spread across zones"));
    }
    // Only an empty zone violates the rule, and the scheduler may not count that zone's nodes.
    if most_pods.saturating_sub(fewest_in_used_zone) <= rule.spread.max_skew && may_ignore_nodes(context, rule) {
        return None;
    }
    let message = msg!(
        "The rollout stalls with a Pending Pod: {} Pods run in zone `{}`, and existing zonal volumes stay in their \
         zone",
        most_pods,
        zone
    );
    Some(stall_effect(message).help(msg!("Move the volumes to different zones first, one replica at a time")).into())
}

/// Checks whether the nodes span enough zones for Pods that can move to any zone.
fn assess_stateless_pods(context: &Context<'_>, rule: &ZoneRule<'_>) -> Verdict {
    let status = &context.pair.old.side.status;
    let Some(workloads) = selected_workloads(context, rule) else {
        return unknown(msg!("the constraint depends on the zones of other Pods; see docs/guides/zones.md"));
    };
    // A surge Pod counts together with the old Pods, unless `matchLabelKeys` separates the revisions.
    let strategy = Strategy::new(&context.pair.new.value, context.new.count());
    let has_surge = matches!(strategy, Strategy::Rolling { unavailable: 0, .. }) && !rule.has_field("matchLabelKeys");
    let surge_pods = u32::from(has_surge);
    let pods = workloads.iter().map(|workload| workload.count()).fold(surge_pods, u32::saturating_add);
    // With fewer zones than `minDomains`, each zone accepts only `maxSkew` Pods.
    let needed_zones = pods.div_ceil(rule.spread.max_skew).min(rule.spread.min_domains).max(1);
    let has_enough_zones = u32::try_from(status.zone_count()).is_ok_and(|zones| zones >= needed_zones);
    if !has_enough_zones && status.are_all_nodes_in_zones() {
        let message = msg!(
            "The rollout stalls with a Pending Pod: these Pods need nodes in {} zones, but the nodes span only {}",
            needed_zones,
            status.zone_count()
        );
        return stall_effect(message).into();
    }
    if has_enough_zones && !status.has_cordoned_zone() && context.new.nodes != NodeConstraint::Chosen {
        return Verdict::Harmless("the nodes span enough zones");
    }
    if needed_zones == 1 {
        return unknown(msg!("Pods stay Pending unless schedulable nodes have the label `{}`", ZONE_LABEL));
    }
    unknown(msg!("Pods stay Pending unless schedulable nodes span at least {} zones", needed_zones))
}

/// Reports that more Pods of a workload can share a zone than before.
pub(super) fn assess_weaker_spread(context: &Context<'_>) -> Option<Verdict> {
    // A single Pod can be spread together with the Pods of other workloads.
    let pods = context.new.count().max(2);
    let max_pods_per_zone = |resource, workload, assumed_zones| {
        let rules = ZoneRule::all_in_pod_spec(resource).filter(|rule| rule.spread.selects(workload));
        rules.map(|rule| rule.max_pods_per_zone(pods, assumed_zones)).min().unwrap_or(pods.into())
    };
    // Without `minDomains`, the limit depends on the nodes. Check one zone (the worst case), and the usual three zones.
    let is_weaker_with = |zones| {
        let old_limit = max_pods_per_zone(&context.pair.old, context.old, zones);
        let new_limit = max_pods_per_zone(&context.pair.new, context.new, zones);
        // One proxy is enough to serve clients.
        let keeps_a_proxy = context.pair.new.component_label() == Some("proxy") && new_limit < u64::from(pods);
        new_limit > old_limit && !keeps_a_proxy
    };
    (is_weaker_with(1) || is_weaker_with(3)).then(|| {
        let message = msg!(
            "Fault tolerance is reduced: more of these Pods can share a zone, so the cluster is no longer certain to \
             survive a zone outage"
        );
        Effect::new(Severity::Restart, message).help(msg!("Run `rmq survives` for details")).with_guide(GUIDE).into()
    })
}
