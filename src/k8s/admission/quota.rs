//! What a ResourceQuota charges for an object.

use serde_json::Value;

use super::pod::{Bound, Pod};
use super::{Violation, entries};
use crate::diagnostic::{Message, msg};
use crate::k8s::json::{Lookup, milli};

/// One object, in the thousandths in which all amounts are counted.
const ONE: u64 = 1000;

const STORAGE_CLASS_INFIX: &str = ".storageclass.storage.k8s.io/";

/// The resources whose objects are created by controllers that are not modelled.
const GENERATED_RESOURCES: [&str; 4] = ["controllerrevisions", "endpoints", "endpointslices", "events"];

#[derive(Clone, Copy)]
pub(crate) struct Quota<'a>(pub(crate) &'a Value);

/// Something that a quota can count.
#[derive(Clone, Copy)]
pub(crate) enum Consumer<'a> {
    Pod(&'a Pod),
    /// A PVC or a claim template.
    Claim(&'a Value),
    /// An object of any other kind.
    Object(&'a Value),
}

/// The meaning of a key in `spec.hard`.
enum Key<'a> {
    Compute(Bound, &'a str),
    /// The number of objects of a resource, such as `services` or `jobs.batch`.
    Count(&'a str),
    /// The size or the number of PVCs, optionally of one StorageClass.
    Storage {
        class: Option<&'a str>,
        is_size: bool,
    },
    NodePorts,
    LoadBalancers,
}

impl<'a> Key<'a> {
    fn parse(key: &'a str) -> Option<Self> {
        if let Some((class, rest)) = key.split_once(STORAGE_CLASS_INFIX) {
            let Self::Storage { is_size, .. } = Self::parse(rest)? else { return None };
            return Some(Self::Storage { class: Some(class), is_size });
        }
        let is_compute =
            |name: &str| matches!(name, "cpu" | "memory" | "ephemeral-storage") || name.starts_with("hugepages-");
        Some(match key {
            "requests.storage" => Self::Storage { class: None, is_size: true },
            "persistentvolumeclaims" | "count/persistentvolumeclaims" => Self::Storage { class: None, is_size: false },
            "services.nodeports" => Self::NodePorts,
            "services.loadbalancers" => Self::LoadBalancers,
            "pods" | "services" | "configmaps" | "secrets" | "replicationcontrollers" | "resourcequotas" => {
                Self::Count(key)
            }
            _ if is_compute(key) => Self::Compute(Bound::Request, key),
            _ => match (key.strip_prefix("count/"), key.split_once('.')) {
                (Some(resource), _) if !GENERATED_RESOURCES.contains(&resource.split('.').next()?) => {
                    Self::Count(resource)
                }
                (_, Some(("requests", name))) if is_compute(name) || name.contains('/') => {
                    Self::Compute(Bound::Request, name)
                }
                (_, Some(("limits", name))) if is_compute(name) => Self::Compute(Bound::Limit, name),
                _ => return None,
            },
        })
    }
}

impl<'a> Quota<'a> {
    /// Returns each key with its limit, in thousandths.
    pub(crate) fn limits(self) -> impl Iterator<Item = (&'a str, Option<u64>)> {
        entries(self.0.at("spec.hard")).map(|(key, hard)| (key.as_str(), milli(hard)))
    }

    /// Returns how much of `key` a consumer uses, in thousandths.
    ///
    /// # Errors
    /// The amount is unknown, for the returned reason.
    pub(crate) fn charge(self, key: &str, consumer: Consumer<'_>) -> Result<u64, Message> {
        if !self.covers(consumer).map_err(super::not_evaluated)? {
            return Ok(0);
        }
        match (Key::parse(key).ok_or_else(|| super::not_evaluated(key))?, consumer) {
            (Key::Count("pods"), Consumer::Pod(_)) => Ok(ONE),
            (Key::Compute(bound, resource), Consumer::Pod(pod)) => {
                let overhead = pod.overhead.as_ref().ok_or_else(|| super::not_evaluated("runtimeClassName"))?;
                let total = pod.total(bound, resource).unwrap_or(0);
                let has_overhead = bound == Bound::Request || total > 0;
                Ok(total.saturating_add(overhead.get(resource).copied().filter(|_| has_overhead).unwrap_or(0)))
            }
            (Key::Storage { class, is_size }, Consumer::Claim(claim)) => {
                let size = milli(claim.at("spec.resources.requests.storage")).unwrap_or(0);
                let own_class = claim
                    .annotation("volume.beta.kubernetes.io/storage-class")
                    .or_else(|| claim.text("spec.storageClassName"));
                match (class, own_class) {
                    (Some(_), None) => Err(msg!("the input does not show which StorageClass is the default")),
                    (Some(class), Some(own)) if class != own => Ok(0),
                    _ => Ok(if is_size { size } else { ONE }),
                }
            }
            (Key::Count(resource), Consumer::Object(object)) if resource == resource_name(object) => Ok(ONE),
            (Key::LoadBalancers, Consumer::Object(object)) if service_type(object) == Some("LoadBalancer") => Ok(ONE),
            (Key::NodePorts, Consumer::Object(object)) => Ok(node_port_count(object).saturating_mul(ONE)),
            _ => Ok(0),
        }
    }

    /// Adds a violation for each container that omits a CPU or memory amount which the quota counts.
    pub(super) fn check_required_amounts(self, pod: &Pod, violations: &mut Vec<Violation<'a>>) {
        if self.covers(Consumer::Pod(pod)) != Ok(true) {
            return;
        }
        for container in &pod.containers {
            let mut missing = Vec::new();
            for (key, _) in self.limits() {
                if let Some(Key::Compute(bound, resource @ ("cpu" | "memory"))) = Key::parse(key)
                    && container.amount(bound, resource).is_none()
                {
                    missing.push(if key == resource { format!("requests.{key}") } else { key.to_owned() });
                }
            }
            if !missing.is_empty() {
                let reason = msg!("the container does not set {}", missing.join(", "));
                violations.push(Violation::certain(self.0, Some(&container.name), reason));
            }
        }
    }

    /// Returns true if the consumer is in all scopes of the quota. The error is the name of an unknown scope or field.
    fn covers(self, consumer: Consumer<'_>) -> Result<bool, &'a str> {
        let spec = self.0.at("spec");
        let is_known = |field: &str| matches!(field, "hard" | "scopes" | "scopeSelector");
        if let Some((field, _)) = entries(spec).find(|(field, _)| !is_known(field)) {
            return Err(field);
        }
        let mut is_covered = true;
        for scope in spec.items("scopes") {
            is_covered &= is_in_scope(consumer, scope.as_str().unwrap_or_default(), "Exists", &[])?;
        }
        for term in spec.items("scopeSelector.matchExpressions") {
            let [name, operator] = ["scopeName", "operator"].map(|field| term.text(field).unwrap_or_default());
            is_covered &= is_in_scope(consumer, name, operator, term.items("values"))?;
        }
        Ok(is_covered)
    }
}

fn is_in_scope<'a>(consumer: Consumer<'_>, scope: &'a str, operator: &str, values: &[Value]) -> Result<bool, &'a str> {
    let pod = if let Consumer::Pod(pod) = consumer { Some(pod) } else { None };
    let class = pod.and_then(|pod| pod.priority_class.as_deref());
    let is_listed = class.is_some_and(|class| values.iter().any(|value| value == class));
    let matches = match (scope, operator) {
        ("Terminating", _) => pod.is_some_and(|pod| pod.has_deadline),
        ("NotTerminating", _) => pod.is_some_and(|pod| !pod.has_deadline),
        ("BestEffort", _) => pod.is_some_and(Pod::is_best_effort),
        ("NotBestEffort", _) => pod.is_some_and(|pod| !pod.is_best_effort()),
        ("CrossNamespacePodAffinity", _) => pod.is_some_and(|pod| pod.has_cross_namespace_affinity),
        ("PriorityClass", "Exists") => class.is_some(),
        ("PriorityClass", "DoesNotExist") => class.is_none(),
        ("PriorityClass", "In") => is_listed,
        ("PriorityClass", "NotIn") => !is_listed,
        _ => return Err(scope),
    };
    Ok(matches && pod.is_some())
}

/// Returns the name of an object's resource as `count/` uses it, such as `networkpolicies.networking.k8s.io`.
fn resource_name(object: &Value) -> String {
    let kind = object.text("kind").unwrap_or_default().to_ascii_lowercase();
    let plural = match kind.strip_suffix('y') {
        Some(stem) if !stem.ends_with('a') => format!("{stem}ies"),
        _ if kind.ends_with('s') => format!("{kind}es"),
        _ => format!("{kind}s"),
    };
    match object.text("apiVersion").and_then(|version| version.split_once('/')) {
        Some((group, _)) => format!("{plural}.{group}"),
        None => plural,
    }
}

fn service_type(object: &Value) -> Option<&str> {
    object.text("spec.type").filter(|_| object.at("kind") == "Service")
}

fn node_port_count(service: &Value) -> u64 {
    let ports = service.items("spec.ports");
    let count = match service_type(service) {
        Some("LoadBalancer") if service.at("spec.allocateLoadBalancerNodePorts") == false => {
            ports.iter().filter(|port| port.at("nodePort").as_u64().is_some_and(|number| number > 0)).count()
        }
        Some("LoadBalancer" | "NodePort") => ports.len(),
        _ => 0,
    };
    u64::try_from(count).unwrap_or(u64::MAX)
}
