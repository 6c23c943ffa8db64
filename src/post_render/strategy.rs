//! In what order a Deployment starts and stops Pods when its template changes.
//!
//! `Recreate` would wait until the old Pod is gone, but cannot be set here: on a Deployment that runs, the API server has
//! filled in `rollingUpdate`, and refuses both together when the change is applied on the server.

use super::{Context, Effect, Steps};
use crate::analysis::discovery::Workload;
use crate::k8s::documents::Object;
use crate::yaml::{FieldPath, Node, Value, mapping};

/// What happens first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum First {
    /// A Pod stops.
    Stop,
    /// A new Pod starts, as nobody has said anything.
    Start,
    /// A new Pod starts, as the manifest says.
    ChosenStart,
}

impl First {
    /// Returns what a workload does first.
    pub(super) fn of(object: &Object<'_>, workload: &Workload) -> Self {
        let strategy = object.node.at(&FieldPath::from(["spec", "strategy"]));
        let field = |name: &str| strategy.and_then(|strategy| strategy.get(name));
        if workload.identity.kind != "Deployment" || field("type").and_then(Node::as_str) == Some("Recreate") {
            return Self::Stop;
        }
        match field("rollingUpdate").filter(|rolling| rolling.value != Value::Null) {
            Some(rolling) if may_miss(rolling, workload.count()) => Self::Stop,
            Some(_) => Self::ChosenStart,
            None => Self::Start,
        }
    }
}

/// Returns true when a Pod may be missing during an update.
fn may_miss(rolling: &Node, count: u32) -> bool {
    match rolling.get("maxUnavailable").map(|amount| &amount.value) {
        Some(Value::Int(amount)) => *amount > 0,
        Some(Value::String(text)) => {
            let percent = text.strip_suffix('%').and_then(|text| text.parse::<u32>().ok());
            percent.is_some_and(|percent| u64::from(count) * u64::from(percent) >= 100)
        }
        // Kubernetes takes a quarter, rounded down.
        _ => count >= 4,
    }
}

/// Lets a Deployment stop a Pod before it starts another.
pub(super) fn stop_first(steps: &mut Steps, why: &str) {
    let one_by_one = mapping([("maxSurge", Value::Int(0)), ("maxUnavailable", Value::Int(1))]);
    steps.set_because(FieldPath::from(["spec", "strategy", "rollingUpdate"]), one_by_one, Effect::None, why);
}

/// Lets the only Pod of a broker or controller stop before the next one needs its store.
pub(super) fn hand_over(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let keeping = context.parts(object).find(|part| context.found.keeps_files(part));
    let workload = keeping.and_then(|part| context.found.workload(part)).filter(|workload| workload.count() == 1);
    let Some(workload) = workload else { return };
    if !steps.restarts(object.node) {
        return;
    }
    match First::of(object, workload) {
        First::Stop => {}
        First::Start => stop_first(steps, "the new Pod needs the store of the old one, and could wait for it for ever"),
        First::ChosenStart => steps.spare(object.node, || {
            Some(
                "its strategy starts the new Pod before it stops the old one, and both need one store; set \
                 spec.strategy.type to Recreate"
                    .into(),
            )
        }),
    }
}
