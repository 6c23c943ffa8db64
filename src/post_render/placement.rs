//! `placement`: adds required Pod anti-affinity between the replicas of a broker group, name servers and controllers.

use super::selector::selector_to_yaml;
use super::strategy::{FirstRolloutStep, disable_surge};
use super::subject::TargetWorkload;
use super::{Context, Pass, Steps, Trigger, pinning};
use crate::analysis::discovery::{Selector, Workload, required_anti_affinity};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::k8s::documents::Object;
use crate::k8s::view::WorkloadKind;
use crate::yaml::{Value, mapping};

pub(super) const PASS: Pass = Pass {
    name: "placement",
    about: "Keeps the members of a group, and the name servers, on different nodes",
    extent: Trigger::Hardening,
    run,
};

/// The roles whose replicas must survive a node failure.
pub(super) const ANTI_AFFINITY_ROLES: [Role; 3] = [Role::NameServer, Role::Broker, Role::Controller];

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(subject) =
        TargetWorkload::new(context, object).filter(|subject| subject.runs_any_role(&ANTI_AFFINITY_ROLES))
    else {
        return;
    };
    if subject.workload.kind() == Some(WorkloadKind::DaemonSet) {
        return;
    }
    match missing_selectors(context, &subject) {
        Ok(missing) if missing.is_empty() => {}
        Ok(_) if keeps_chart_placement(context, subject.workload) => steps.skip(HAS_PDB_SKIP_REASON),
        Ok(missing) => {
            if let Some(why) = pinning::find_anti_affinity_conflict(context.found, &subject, is_requested(context)) {
                return steps.skip(why);
            }
            if let Err(why) = avoid_surge(object, subject.workload, steps) {
                return steps.skip(why);
            }
            let field = ["affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"];
            let terms_path = field.iter().fold(subject.path.clone(), |path, name| path.key(*name));
            let existing = required_anti_affinity(Some(&subject.spec)).len();
            for (offset, selector) in missing.into_iter().enumerate() {
                steps.set(terms_path.clone().index(existing + offset), anti_affinity_term(selector), subject.effect);
            }
        }
        Err(why) => steps.skip(why),
    }
}

/// Why a workload with a PodDisruptionBudget is skipped.
const HAS_PDB_SKIP_REASON: &str = "its chart brings a disruption budget, so somebody has thought of its nodes; name the pass under \
                      `passes` of the configuration to keep its Pods apart all the same";

/// Returns true if the chart has its own PodDisruptionBudget and the user has not requested this pass by name.
/// The chart's placement is then kept, because required anti-affinity leaves Pods Pending on a single node.
fn keeps_chart_placement(context: &Context<'_>, workload: &Workload) -> bool {
    !is_requested(context) && context.found.has_budget(workload)
}

/// Returns true if the configuration lists this pass by name.
fn is_requested(context: &Context<'_>) -> bool {
    context.config.passes.iter().any(|name| name == PASS.name)
}

/// Returns the selectors of the workloads in the same group for which this workload has no anti-affinity rule yet.
fn missing_selectors<'a>(context: &Context<'a>, subject: &TargetWorkload<'a>) -> Result<Vec<&'a Selector>, Message> {
    if let Some(large_group) = context.found.large_group(subject.workload) {
        let selector = large_group.selector.as_ref().ok_or_else(|| {
            let count = large_group.workloads;
            msg!("its group has members in {} workloads; give their Pods a label that no others have", count)
        })?;
        let is_covered = subject.workload.apart.iter().any(|rule| rule.covers(selector));
        return Ok(if is_covered { Vec::new() } else { vec![selector] });
    }
    let members = context.found.group_of(subject.workload)?;
    if members.iter().map(|member| member.count()).sum::<u32>() < 2 {
        return Err("there is one member, so there is nothing to keep apart".into());
    }
    let mut selectors: Vec<&Selector> = Vec::new();
    for member in &members {
        let selector = pod_selector(member)?;
        let is_member = |other: &Workload| members.iter().any(|member| member.identity == other.identity);
        if let Some(other) = context.found.workloads_of(member, selector).find(|other| !is_member(other)) {
            return Err(msg!("its selector counts Pods of {} too, which are no members", other.identity));
        }
        if !subject.workload.has_anti_affinity(member) && !selectors.contains(&selector) {
            selectors.push(selector);
        }
    }
    Ok(selectors)
}

/// Returns the `spec.selector` of a workload, if it is not empty and matches its own Pods.
pub(super) fn pod_selector(workload: &Workload) -> Result<&Selector, Message> {
    let selector = workload.selector.as_ref().filter(|selector| selector.matches(&workload.labels));
    let is_not_empty = |selector: &&Selector| !selector.labels.is_empty() || !selector.expressions.is_empty();
    selector.filter(is_not_empty).ok_or_else(|| msg!("{} has no selector that fits its Pods", workload.identity))
}

fn anti_affinity_term(pods: &Selector) -> Value {
    mapping([("labelSelector", selector_to_yaml(pods)), ("topologyKey", pinning::HOSTNAME_LABEL.into())])
}

/// Makes a Deployment stop a Pod first. With one node per Pod, a surge Pod would have no node to run on.
fn avoid_surge(object: &Object<'_>, workload: &Workload, steps: &mut Steps) -> Result<(), String> {
    match FirstRolloutStep::from_workload(object, workload) {
        FirstRolloutStep::Stop => {}
        FirstRolloutStep::Start => {
            disable_surge(steps, "with a node for each Pod, none is left for one that starts before another stops");
        }
        FirstRolloutStep::ExplicitStart => {
            return Err("its strategy starts a new Pod before it stops an old one, and no node would be left for it; \
                        set spec.strategy.rollingUpdate.maxUnavailable to 1"
                .to_owned());
        }
    }
    Ok(())
}
