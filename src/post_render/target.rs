//! The RocketMQ workload that a hardening pass is working on.

use super::{Context, Effect};
use crate::cluster::Role;
use crate::discovery::{Container, DiscoveredComponent, Workload};
use crate::k8s::documents::Object;
use crate::k8s::view::{self, PodSpec, WorkloadKind};
use crate::yaml::{FieldPath, Node};

/// A workload that runs RocketMQ components.
pub(super) struct TargetWorkload<'a> {
    /// The workload as discovered, before any pass.
    pub(super) workload: &'a Workload,
    /// The RocketMQ components in the workload's Pods.
    pub(super) components: Vec<&'a DiscoveredComponent>,
    /// The path of the workload's Pod spec.
    pub(super) path: FieldPath,
    /// The workload's Pod spec, with the changes of the previous passes.
    pub(super) spec: PodSpec<'a>,
    /// The effect of changing the workload's Pod template.
    pub(super) effect: Effect,
}

impl<'a> TargetWorkload<'a> {
    /// Returns the object as a hardening target if its Pods run RocketMQ components.
    pub(super) fn new(context: &Context<'a>, object: &'a Object<'_>) -> Option<Self> {
        let components: Vec<&DiscoveredComponent> =
            context.components(object).filter(|component| component.container.is_some()).collect();
        let workload = context.inventory.workload(components.first()?)?;
        let (path, spec) = PodSpec::find(object.node)?;
        Some(Self { workload, components, path, spec, effect: template_change_effect(object) })
    }

    /// Returns each component with two versions of its container: as discovered, and after the previous passes.
    pub(super) fn containers<'o>(
        &self,
        object: &'o Object<'_>,
    ) -> Vec<(&'a DiscoveredComponent, &'a Container, view::Container<'o>)> {
        let with_containers = |component: &&'a DiscoveredComponent| {
            let discovered = component.container.as_ref()?;
            let current = object.node.at(&discovered.path)?;
            Some((*component, discovered, view::Container::new(current)))
        };
        self.components.iter().filter_map(with_containers).collect()
    }

    /// Returns true if the workload's Pods run one of these roles.
    pub(super) fn runs_any_role(&self, roles: &[Role]) -> bool {
        self.components.iter().any(|component| roles.contains(&component.role))
    }
}

/// Returns the effect of changing the Pod template.
fn template_change_effect(object: &Object<'_>) -> Effect {
    let strategy_type = |field: &str| object.node.get_path(&["spec", field, "type"]).and_then(Node::as_str);
    // A Deployment has `strategy`. A StatefulSet or a `DaemonSet` has `updateStrategy`.
    let is_recreate = strategy_type("strategy") == Some("Recreate");
    let is_on_delete = strategy_type("updateStrategy") == Some("OnDelete");
    match WorkloadKind::from_name(&object.identity.kind) {
        Some(WorkloadKind::Pod) => Effect::Immutable,
        Some(WorkloadKind::PodTemplate | WorkloadKind::ReplicaSet | WorkloadKind::ReplicationController) => {
            Effect::None
        }
        _ if is_on_delete => Effect::None,
        Some(WorkloadKind::Deployment) if is_recreate => Effect::FullRestart,
        _ => Effect::RollingRestart,
    }
}
