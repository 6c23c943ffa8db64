//! `placement`: no two members of a broker group, and no two name servers or controllers, on one node.

use super::selector::selector;
use super::strategy::{First, stop_first};
use super::subject::Subject;
use super::{Context, Extent, Pass, Steps, pinning};
use crate::analysis::discovery::{Selector, Workload, required};
use crate::cluster::Role;
use crate::diagnostic::{Sentence, say};
use crate::k8s::documents::Object;
use crate::yaml::{Value, mapping};

pub(super) const PASS: Pass = Pass {
    name: "placement",
    about: "Keeps the members of a group, and the name servers, on different nodes",
    extent: Extent::Hardening,
    run,
};

/// Parts of which another takes over when a node is gone.
pub(super) const ROLES: [Role; 3] = [Role::NameServer, Role::Broker, Role::Controller];

const HOSTNAME: &str = "kubernetes.io/hostname";

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(subject) = Subject::of(context, object).filter(|subject| subject.runs(&ROLES)) else { return };
    if subject.workload.identity.kind == "DaemonSet" {
        return;
    }
    match missing(context, &subject) {
        Ok(missing) if missing.is_empty() => {}
        Ok(_) if gives_way(context, subject.workload) => steps.leave(CHOSEN),
        Ok(missing) => {
            if let Some(why) = pinning::conflict(context.found, &subject, is_requested(context)) {
                return steps.leave(why);
            }
            if let Err(why) = give_way(object, subject.workload, steps) {
                return steps.leave(why);
            }
            let field = ["affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"];
            let place = field.iter().fold(subject.path.clone(), |path, name| path.key(*name));
            let before = required(Some(subject.spec)).len();
            for (offset, selector) in missing.into_iter().enumerate() {
                steps.set(place.clone().index(before + offset), term(selector), subject.effect);
            }
        }
        Err(why) => steps.leave(why),
    }
}

/// Why a workload keeps its nodes.
const CHOSEN: &str = "its chart brings a disruption budget, so somebody has thought of its nodes; name the pass under \
                      `passes` of the configuration to keep its Pods apart all the same";

/// A rule that nobody asked for can leave Pods without a node: on one node, all but one.
fn gives_way(context: &Context<'_>, workload: &Workload) -> bool {
    !is_requested(context) && context.found.has_budget(workload)
}

/// Returns true if the configuration lists this pass by name.
fn is_requested(context: &Context<'_>) -> bool {
    context.config.passes.iter().any(|name| name == PASS.name)
}

/// Returns the selectors whose Pods no rule keeps apart from these.
fn missing<'a>(context: &Context<'a>, subject: &Subject<'a>) -> Result<Vec<&'a Selector>, Sentence> {
    if let Some(large_group) = context.found.large_group(subject.workload) {
        let selector = large_group.selector.as_ref().ok_or_else(|| {
            let count = large_group.workloads;
            say!("its group has members in {} workloads; give their Pods a label that no others have", count)
        })?;
        let is_there = subject.workload.apart.iter().any(|rule| rule.covers(selector));
        return Ok(if is_there { Vec::new() } else { vec![selector] });
    }
    let members = context.found.group_of(subject.workload)?;
    if members.iter().map(|member| member.count()).sum::<u32>() < 2 {
        return Err("there is one member, so there is nothing to keep apart".into());
    }
    let mut selectors: Vec<&Selector> = Vec::new();
    for member in &members {
        let selector = own_selector(member)?;
        let is_member = |other: &Workload| members.iter().any(|member| member.identity == other.identity);
        if let Some(other) = context.found.workloads_of(member, selector).find(|other| !is_member(other)) {
            return Err(say!("its selector counts Pods of {} too, which are no members", other.identity));
        }
        if !subject.workload.keeps_apart(member) && !selectors.contains(&selector) {
            selectors.push(selector);
        }
    }
    Ok(selectors)
}

/// Returns the selector by which a workload knows its Pods.
pub(super) fn own_selector(workload: &Workload) -> Result<&Selector, Sentence> {
    let selector = workload.selector.as_ref().filter(|selector| selector.matches(&workload.labels));
    let is_some = |selector: &&Selector| !selector.labels.is_empty() || !selector.expressions.is_empty();
    selector.filter(is_some).ok_or_else(|| say!("{} has no selector that fits its Pods", workload.identity))
}

fn term(of: &Selector) -> Value {
    mapping([("labelSelector", selector(of)), ("topologyKey", HOSTNAME.into())])
}

/// A Deployment starts a new Pod before it stops an old one: with a node for each there would be none for it.
fn give_way(object: &Object<'_>, workload: &Workload, steps: &mut Steps) -> Result<(), String> {
    match First::of(object, workload) {
        First::Stop => {}
        First::Start => {
            stop_first(steps, "with a node for each Pod, none is left for one that starts before another stops");
        }
        First::ChosenStart => {
            return Err("its strategy starts a new Pod before it stops an old one, and no node would be left for it; \
                        set spec.strategy.rollingUpdate.maxUnavailable to 1"
                .to_owned());
        }
    }
    Ok(())
}
