//! Assesses changed scheduling constraints.

use serde_json::Value;

use super::Context;
use super::scheduling::selects_all_nodes;
use super::zones::{self, ANTI_AFFINITY_PATH, SPREAD_PATH, ZoneRule};
use crate::diagnostic::msg;
use crate::discovery::NodeConstraint;
use crate::plan::Severity;
use crate::plan::diff::Change;
use crate::plan::json::Lookup;
use crate::plan::verdict::{Verdict, harmful, harmless_if, unknown};
use crate::values::PersistenceType;

const PREFERRED_AFFINITY_FIELD: &str = "preferredDuringSchedulingIgnoredDuringExecution";
const REQUIRED_AFFINITY_FIELD: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Assesses a changed scheduling field, such as `affinity` or `tolerations`. `path` is relative to the Pod spec.
pub(super) fn assess_change(context: &Context<'_>, path: &[&str], change: &Change<'_>) -> Verdict {
    // List items are keyed by their index, unless they have an invalid `name` field.
    let is_index = |key: &str| key.parse::<usize>().is_ok();
    match path {
        ["affinity", _, PREFERRED_AFFINITY_FIELD, ..] => {
            Verdict::Harmless("preferred affinity never blocks scheduling")
        }
        ["affinity", "podAntiAffinity", REQUIRED_AFFINITY_FIELD, index, ..] if is_index(index) => {
            match new_list_item(context, ANTI_AFFINITY_PATH, index) {
                None => Verdict::Harmless("`rmq survives` assesses the relaxed anti-affinity"),
                Some(term) => assess_new_rule(context, ZoneRule::from_anti_affinity(term).as_ref()),
            }
        }
        ["tolerations", ..] if !change.is_addition() && is_placement_known(context) => Verdict::Covered,
        ["tolerations", _] => harmless_if(change.is_addition(), "the Pods can run on more nodes"),
        [SPREAD_PATH, index, ..] if is_index(index) => match new_list_item(context, SPREAD_PATH, index) {
            Some(constraint) if constraint.at("whenUnsatisfiable") != "ScheduleAnyway" => {
                assess_new_rule(context, ZoneRule::from_spread(constraint).as_ref())
            }
            None if !change.is_removal() => Verdict::Harmless("the constraint only moves within the list"),
            _ => Verdict::Harmless("it never blocks scheduling"),
        },
        ["nodeSelector" | "nodeName", ..] | ["affinity", "nodeAffinity", ..] => assess_node_constraint(context, change),
        _ => unknown_scheduling_verdict(),
    }
}

/// Returns the item at `index` of a list in the new Pod spec. Returns `None` if there is no such item, or if the old
/// list has the same item at any position. Such an item has only moved: for example, `rmq` appends its zone spread
/// after the user's constraints.
fn new_list_item<'a>(context: &Context<'a>, list: &str, index: &str) -> Option<&'a Value> {
    let [old, new] = [&context.pair.old, &context.pair.new].map(|resource| resource.value.pod_spec().items(list));
    let position: usize = index.parse().ok()?;
    new.get(position).filter(|item| !old.contains(item))
}

/// Assesses a new required scheduling rule. `zone_rule` is `None` if the rule is not about zones, and its effect is
/// then unknown.
fn assess_new_rule(context: &Context<'_>, zone_rule: Option<&ZoneRule<'_>>) -> Verdict {
    zone_rule.map_or_else(unknown_scheduling_verdict, |rule| zones::assess_new_rule(context, rule))
}

/// Returns true if the input has the Nodes and Pods with which the `scheduling` module decides.
fn is_placement_known(context: &Context<'_>) -> bool {
    let (status, old) = (&context.pair.old.side.status, context.old);
    status.has_nodes() && (!old.is_stateful() || (0..old.pods()).all(|ordinal| status.pod(old, ordinal).is_some()))
}

fn unknown_scheduling_verdict() -> Verdict {
    unknown(msg!(
        "Pods stay Pending if no node satisfies this constraint, and existing volumes remain bound to their zone or \
         node"
    ))
}

/// Assesses a change in the set of nodes on which the Pods may run.
fn assess_node_constraint(context: &Context<'_>, change: &Change<'_>) -> Verdict {
    let (old, new) = (context.old, context.new);
    let inventory = &context.pair.old.side.inventory;
    let has_local_store = context.pair.old.components().any(|component| {
        inventory.needs_persistent_store(component)
            && matches!(inventory.store_volume(component), Ok((PersistenceType::Local, Some(_))))
    });
    if has_local_store && old.node.is_some() && old.node != new.node {
        return harmful(
            Severity::Unreadable,
            msg!("The data stays on the old node, so a Pod that starts on another node cannot access it"),
        );
    }
    let Some(node) = &new.node else {
        return if change.is_removal() && !has_local_store && new.nodes == NodeConstraint::Any {
            Verdict::Harmless("the Pods can run on more nodes")
        } else if is_placement_known(context) {
            Verdict::Covered
        } else if selects_all_nodes(&context.pair.old.side.status, context.pair.new.value.pod_spec()) {
            Verdict::Harmless("every node satisfies it")
        } else {
            unknown_scheduling_verdict()
        };
    };
    let is_bound_elsewhere = old.node.is_none()
        && (0..old.pods()).any(|ordinal| inventory.node_of(old, ordinal).is_some_and(|bound| bound != node));
    let needs_several_nodes = new.count() > 1 && new.has_anti_affinity(new);
    if is_bound_elsewhere || needs_several_nodes {
        let message = msg!(
            "The rollout stalls with a Pending Pod: its volume or anti-affinity prevents scheduling on node `{}`",
            node
        );
        return harmful(Severity::Outage, message);
    }
    unknown_scheduling_verdict()
}
