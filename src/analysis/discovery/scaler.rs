//! Autoscalers: who decides how many Pods a workload has, beside its own manifest.

use super::Workload;
use super::by_namespace::ByNamespace;
use super::container::fact;
use crate::cluster::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::documents::Identity;
use crate::yaml::{FieldPath, Node, Value};

/// A `HorizontalPodAutoscaler`.
#[derive(Debug)]
pub(super) struct Scaler {
    identity: Identity,
    /// Kind and name of the workload.
    target: (String, String),
    /// How many Pods there are at the least, where it says so.
    least: Option<Fact<u32>>,
    /// Where its name stands.
    location: Option<Location>,
}

impl Scaler {
    pub(super) fn of(identity: Identity, node: &Node) -> Option<Self> {
        let spec = node.get("spec")?;
        let target = spec.get("scaleTargetRef")?;
        let text = |key: &str| Some(target.get(key)?.as_str()?.to_owned());
        let least = spec.get("minReplicas").and_then(|number| {
            let Value::Int(count) = number.value else { return None };
            Some(fact(u32::try_from(count).ok()?, &FieldPath::from(["spec", "minReplicas"]), number))
        });
        let location = node.at(&FieldPath::from(["metadata", "name"])).and_then(|name| name.location);
        Some(Self { identity, target: (text("kind")?, text("name")?), least, location })
    }
}

/// Gives workloads the Pods that they have at the least.
pub(super) fn scale<'a>(scalers: &[Scaler], workloads: impl Iterator<Item = &'a mut Workload>) {
    let mut targets = ByNamespace::default();
    for (number, scaler) in scalers.iter().enumerate() {
        targets.add(scaler.identity.namespace.as_deref(), &scaler.target.1, number);
    }
    for workload in workloads {
        let named = targets.of(workload.identity.namespace.as_deref(), [workload.identity.name.clone()]);
        let mut own = named.filter_map(|number| scalers.get(number));
        let Some(scaler) = own.find(|scaler| scaler.target.0 == workload.identity.kind) else { continue };
        workload.scaler = scaler.location;
        let Some(least) = &scaler.least else { continue };
        if workload.replicas.as_ref().is_none_or(|replicas| replicas.value < least.value) {
            workload.replicas = Some(least.clone());
        }
    }
}
