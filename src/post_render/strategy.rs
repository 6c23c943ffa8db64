//! The order in which a Deployment starts and stops Pods during a rollout.
//!
//! The `Recreate` strategy would wait for the old Pod to terminate, but a pass cannot set it. On an existing
//! Deployment, the API server has already filled in a default `rollingUpdate`. It rejects a server-side apply that
//! combines `rollingUpdate` with `Recreate`.

use super::{Context, Effect, Steps};
use crate::discovery::Workload;
use crate::k8s::documents::Object;
use crate::k8s::view::WorkloadKind;
use crate::yaml::{FieldPath, Node, Value, mapping};

/// Whether a rollout first stops an old Pod or first starts a new (surge) Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FirstRolloutStep {
    /// An old Pod stops.
    StopOldPod,
    /// A new Pod starts, because the manifest does not set `rollingUpdate`.
    SurgeByDefault,
    /// A new Pod starts, because the manifest's `rollingUpdate` allows no unavailable Pod.
    ExplicitSurge,
}

impl FirstRolloutStep {
    pub(super) fn from_workload(object: &Object<'_>, workload: &Workload) -> Self {
        let strategy = object.node.get_path(&["spec", "strategy"]);
        let field = |name: &str| strategy.and_then(|strategy| strategy.get(name));
        let is_deployment = workload.kind() == Some(WorkloadKind::Deployment);
        let uses_recreate = field("type").and_then(Node::as_str) == Some("Recreate");
        let can_surge = is_deployment && !uses_recreate;
        if !can_surge {
            return Self::StopOldPod;
        }
        match field("rollingUpdate").filter(|rolling_update| rolling_update.value != Value::Null) {
            Some(rolling_update) if allows_unavailable(rolling_update, workload.count()) => Self::StopOldPod,
            Some(_) => Self::ExplicitSurge,
            None => Self::SurgeByDefault,
        }
    }
}

/// Returns true if `maxUnavailable` allows at least one unavailable Pod.
fn allows_unavailable(rolling_update: &Node, replicas: u32) -> bool {
    match rolling_update.get("maxUnavailable").map(|amount| &amount.value) {
        Some(Value::Int(amount)) => *amount > 0,
        Some(Value::String(text)) => {
            let percent = text.strip_suffix('%').and_then(|text| text.parse::<u32>().ok());
            // Kubernetes rounds the percentage down, so it must amount to at least one whole Pod.
            percent.is_some_and(|percent| u64::from(replicas) * u64::from(percent) >= 100)
        }
        // The default is 25%, rounded down.
        _ => replicas >= 4,
    }
}

/// Makes a Deployment stop a Pod before it starts another.
pub(super) fn disable_surge(steps: &mut Steps, reason: &str) {
    let no_surge = mapping([("maxSurge", Value::Int(0)), ("maxUnavailable", Value::Int(1))]);
    steps.set_because(FieldPath::from(["spec", "strategy", "rollingUpdate"]), no_surge, Effect::None, reason);
}

/// Keeps the old and the new Pod of a single-Pod broker or controller Deployment from using the store at the same time.
///
/// If the pass restarts the Pod, the Deployment is changed to stop the old Pod first.
/// If the manifest explicitly starts the new Pod first, the pass's changes are skipped instead.
pub(super) fn prevent_concurrent_store_use(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let inventory = context.inventory;
    let mut components = context.components(object);
    let Some(store_owner) = components.find(|component| inventory.needs_persistent_store(component)) else { return };
    let Some(workload) = inventory.workload(store_owner) else { return };
    let restarts_only_pod = workload.count() == 1 && steps.restarts_pods(object.node);
    if !restarts_only_pod {
        return;
    }
    match FirstRolloutStep::from_workload(object, workload) {
        FirstRolloutStep::StopOldPod => {}
        FirstRolloutStep::SurgeByDefault => {
            disable_surge(steps, "the new Pod needs the old Pod's store, and could otherwise block forever");
        }
        FirstRolloutStep::ExplicitSurge => steps.skip_risky_restart(object.node, || {
            Some(
                "its update strategy starts the new Pod before stopping the old one, and both need the same store; \
                 set spec.strategy.type to Recreate"
                    .into(),
            )
        }),
    }
}
