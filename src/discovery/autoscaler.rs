//! `HorizontalPodAutoscalers`, which override the replica count of a workload.

use super::Workload;
use super::by_namespace::ByNamespace;
use super::fact::fact;
use crate::cluster::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::documents::Identity;
use crate::yaml::{FieldPath, Node, Value};

/// A `HorizontalPodAutoscaler`.
#[derive(Debug)]
pub(super) struct Autoscaler {
    identity: Identity,
    /// The kind of the workload that is scaled.
    target_kind: String,
    /// The name of the workload that is scaled.
    target_name: String,
    /// The autoscaler's `minReplicas`, if specified.
    min_replicas: Option<Fact<u32>>,
    /// The location of the autoscaler's `metadata.name`.
    location: Option<Location>,
}

impl Autoscaler {
    pub(super) fn new(identity: Identity, node: &Node) -> Option<Self> {
        let spec = node.get("spec")?;
        let target = spec.get("scaleTargetRef")?;
        let text = |key: &str| Some(target.get(key)?.as_str()?.to_owned());
        let min_replicas = spec.get("minReplicas").and_then(|field| {
            let Value::Int(count) = field.value else { return None };
            Some(fact(u32::try_from(count).ok()?, &FieldPath::from(["spec", "minReplicas"]), field))
        });
        let location = node.get_path(&["metadata", "name"]).and_then(|name| name.location);
        Some(Self { identity, target_kind: text("kind")?, target_name: text("name")?, min_replicas, location })
    }
}

/// Links each workload to its autoscaler, and raises its replica count to `minReplicas`.
pub(super) fn apply_to_workloads<'a>(autoscalers: &[Autoscaler], workloads: impl Iterator<Item = &'a mut Workload>) {
    let mut targets = ByNamespace::default();
    for (index, autoscaler) in autoscalers.iter().enumerate() {
        targets.add(autoscaler.identity.namespace.as_deref(), &autoscaler.target_name, index);
    }
    for workload in workloads {
        let indexes = targets.get(workload.identity.namespace.as_deref(), [workload.identity.name.clone()]);
        let mut candidates = indexes.filter_map(|index| autoscalers.get(index));
        let Some(autoscaler) = candidates.find(|autoscaler| autoscaler.target_kind == workload.identity.kind) else {
            continue;
        };
        workload.scaler = autoscaler.location;
        let Some(min_replicas) = &autoscaler.min_replicas else { continue };
        if workload.replicas.as_ref().is_none_or(|replicas| replicas.value < min_replicas.value) {
            workload.replicas = Some(min_replicas.clone());
        }
    }
}
