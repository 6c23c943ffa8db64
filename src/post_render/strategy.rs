//! The order in which a Deployment starts and stops Pods during a rollout.
//!
//! `Recreate` would wait for the old Pod to terminate, but cannot be set here. The API server has defaulted
//! `rollingUpdate` on an existing Deployment, and rejects the two together in a server-side apply.

use super::{Context, Effect, Steps};
use crate::analysis::discovery::Workload;
use crate::k8s::documents::Object;
use crate::k8s::view::WorkloadKind;
use crate::yaml::{FieldPath, Node, Value, mapping};

/// The first step of a rollout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FirstRolloutStep {
    /// An old Pod stops.
    Stop,
    /// A new Pod starts, by default.
    Start,
    /// A new Pod starts, because the manifest specifies that.
    ExplicitStart,
}

impl FirstRolloutStep {
    pub(super) fn from_workload(object: &Object<'_>, workload: &Workload) -> Self {
        let strategy = object.node.at(&FieldPath::from(["spec", "strategy"]));
        let field = |name: &str| strategy.and_then(|strategy| strategy.get(name));
        if workload.kind() != Some(WorkloadKind::Deployment) || field("type").and_then(Node::as_str) == Some("Recreate")
        {
            return Self::Stop;
        }
        match field("rollingUpdate").filter(|rolling| rolling.value != Value::Null) {
            Some(rolling) if allows_unavailable(rolling, workload.count()) => Self::Stop,
            Some(_) => Self::ExplicitStart,
            None => Self::Start,
        }
    }
}

/// Returns true if `maxUnavailable` allows at least one unavailable Pod.
fn allows_unavailable(rolling: &Node, count: u32) -> bool {
    match rolling.get("maxUnavailable").map(|amount| &amount.value) {
        Some(Value::Int(amount)) => *amount > 0,
        Some(Value::String(text)) => {
            let percent = text.strip_suffix('%').and_then(|text| text.parse::<u32>().ok());
            percent.is_some_and(|percent| u64::from(count) * u64::from(percent) >= 100)
        }
        // The default is 25%, rounded down.
        _ => count >= 4,
    }
}

/// Makes a Deployment stop a Pod before it starts another.
pub(super) fn disable_surge(steps: &mut Steps, why: &str) {
    let one_by_one = mapping([("maxSurge", Value::Int(0)), ("maxUnavailable", Value::Int(1))]);
    steps.set_because(FieldPath::from(["spec", "strategy", "rollingUpdate"]), one_by_one, Effect::None, why);
}

/// Makes a single-Pod broker or controller Deployment stop its old Pod before the new one needs the same store.
/// If the manifest explicitly starts the new Pod first, the changes that would restart it are skipped instead.
pub(super) fn prevent_concurrent_store_use(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let stateful = context.components(object).find(|component| context.found.needs_persistent_store(component));
    let workload =
        stateful.and_then(|component| context.found.workload(component)).filter(|workload| workload.count() == 1);
    let Some(workload) = workload else { return };
    if !steps.restarts_pods(object.node) {
        return;
    }
    match FirstRolloutStep::from_workload(object, workload) {
        FirstRolloutStep::Stop => {}
        FirstRolloutStep::Start => {
            disable_surge(steps, "the new Pod needs the store of the old one, and could wait for it for ever");
        }
        FirstRolloutStep::ExplicitStart => steps.skip_risky_restart(object.node, || {
            Some(
                "its strategy starts the new Pod before it stops the old one, and both need one store; set \
                 spec.strategy.type to Recreate"
                    .into(),
            )
        }),
    }
}
