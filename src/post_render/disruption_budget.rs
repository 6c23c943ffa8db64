//! `disruption-budget`: a drain takes one member of a group at a time.

use super::placement::{ROLES, own_selector};
use super::selector::selector;
use super::subject::Subject;
use super::{Context, Effect, Extent, Pass, Steps};
use crate::analysis::discovery::{Found, Selector, Workload};
use crate::diagnostic::{Sentence, say};
use crate::k8s::documents::Object;
use crate::yaml::{FieldPath, Node, Value, mapping};

pub(super) const PASS: Pass = Pass {
    name: "disruption-budget",
    about: "Lets a drain take one member of a group, or one name server, at a time",
    extent: Extent::Hardening,
    run,
};

/// Kinds whose size Kubernetes knows: a budget by `maxUnavailable` counts from it.
const SCALED: [&str; 4] = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(subject) = Subject::of(context, object).filter(|subject| subject.runs(&ROLES)) else { return };
    let workload = subject.workload;
    if context.found.has_budget(workload) {
        return;
    }
    match wanted(context.found, workload) {
        Ok(Some(selector)) => steps.add(budget(object, selector), Effect::None),
        Ok(None) => {}
        Err(why) => steps.leave(why),
    }
}

/// Returns the selector of a new budget; nothing where another workload of the same selector brings it.
fn wanted<'a>(found: &'a Found, workload: &'a Workload) -> Result<Option<&'a Selector>, Sentence> {
    if !SCALED.contains(&workload.identity.kind.as_str()) {
        return Err(say!("a budget cannot count the Pods of a {}", workload.identity.kind));
    }
    let selector = own_selector(workload)?;
    let counted = found.counted(workload);
    // A Pod with two budgets cannot be evicted at all.
    if let Some(other) = counted.other {
        return Err(say!("its selector counts Pods of {} too, and a Pod may have one budget only", other.identity));
    }
    if counted.pods < 2 {
        return Err("it has one Pod, so a budget would protect nothing or stop every drain".into());
    }
    if let Some(taken) = found.namesake(workload) {
        return Err(say!("the name of {} is taken", taken.identity));
    }
    let is_first = counted.first.is_some_and(|first| first.place == workload.place);
    Ok(is_first.then_some(selector))
}

fn budget(object: &Object<'_>, of: &Selector) -> Node {
    let taken = |name: &str| object.node.at(&FieldPath::from(["metadata", name])).map(|node| node.value.clone());
    let metadata = ["name", "namespace", "labels"].into_iter().filter_map(|name| Some((name, taken(name)?)));
    Node::generated(mapping([
        ("apiVersion", "policy/v1".into()),
        ("kind", "PodDisruptionBudget".into()),
        ("metadata", mapping(metadata)),
        ("spec", mapping([("maxUnavailable", Value::Int(1)), ("selector", selector(of))])),
    ]))
}
