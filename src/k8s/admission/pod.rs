//! The properties of a Pod that admission reads.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::entries;
use crate::k8s::json::{Lookup, milli};

/// Amounts in thousandths, by resource name.
pub(super) type Amounts = BTreeMap<String, u64>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Bound {
    Request,
    Limit,
}

#[derive(Clone, Debug)]
pub(super) struct Container {
    pub(super) name: String,
    /// False for an init container that ends before the next container starts.
    keeps_running: bool,
    pub(super) requests: Amounts,
    pub(super) limits: Amounts,
}

#[derive(Clone, Debug)]
pub(crate) struct Pod {
    /// In the order in which they start.
    pub(super) containers: Vec<Container>,
    /// What the Pod's `RuntimeClass` adds; `None` if only the API server knows that.
    pub(super) overhead: Option<Amounts>,
    pub(super) priority_class: Option<String>,
    pub(super) has_deadline: bool,
    pub(super) has_cross_namespace_affinity: bool,
    /// True if the Pod sets `spec.resources`, whose effect depends on a feature gate.
    pub(super) has_own_resources: bool,
}

impl Container {
    fn new(container: &Value, keeps_running: bool) -> Self {
        let limits = read_amounts(container.at("resources.limits"));
        // A request defaults to the limit.
        let mut requests = limits.clone();
        requests.extend(read_amounts(container.at("resources.requests")));
        Self { name: container.text("name").unwrap_or_default().to_owned(), keeps_running, requests, limits }
    }

    pub(super) fn amount(&self, bound: Bound, resource: &str) -> Option<u64> {
        if bound == Bound::Request { &self.requests } else { &self.limits }.get(resource).copied()
    }
}

impl Pod {
    /// Returns a container's memory limit in bytes.
    pub(crate) fn memory_limit(&self, container: &str) -> Option<u64> {
        Some(self.containers.iter().find(|other| other.name == container)?.amount(Bound::Limit, "memory")? / 1000)
    }

    /// Reads a Pod spec.
    pub(crate) fn new(spec: &Value) -> Self {
        let mut containers = Vec::new();
        for container in spec.items("initContainers") {
            containers.push(Container::new(container, container.at("restartPolicy") == "Always"));
        }
        containers.extend(spec.items("containers").iter().map(|container| Container::new(container, true)));
        let is_overhead_known = spec.at("runtimeClassName").is_null() || !spec.at("overhead").is_null();
        Self {
            containers,
            overhead: is_overhead_known.then(|| read_amounts(spec.at("overhead"))),
            priority_class: spec.text("priorityClassName").filter(|name| !name.is_empty()).map(str::to_owned),
            has_deadline: !spec.at("activeDeadlineSeconds").is_null(),
            has_cross_namespace_affinity: has_cross_namespace_affinity(spec.at("affinity")),
            has_own_resources: entries(spec.at("resources")).next().is_some(),
        }
    }

    /// Adds what the cluster added to `live`, a Pod that it created from `template`: injected containers, and the
    /// default PriorityClass.
    pub(crate) fn inherit(&mut self, live: &Self, template: &Self) {
        let names: BTreeSet<String> =
            template.containers.iter().chain(&self.containers).map(|container| container.name.clone()).collect();
        self.containers.extend(live.containers.iter().filter(|container| !names.contains(&container.name)).cloned());
        if template.priority_class.is_none() && self.priority_class.is_none() {
            self.priority_class.clone_from(&live.priority_class);
        }
    }

    /// Returns the Pod's effective request, in thousandths.
    pub(crate) fn request(&self, resource: &str) -> u64 {
        self.total(Bound::Request, resource).unwrap_or(0)
    }

    /// Returns the highest sum of the containers that run at the same time; `None` if no container sets the amount.
    pub(super) fn total(&self, bound: Bound, resource: &str) -> Option<u64> {
        let (mut running, mut highest) = (0_u64, None);
        for container in &self.containers {
            let Some(amount) = container.amount(bound, resource) else { continue };
            let sum = running.saturating_add(amount);
            highest = highest.max(Some(sum));
            if container.keeps_running {
                running = sum;
            }
        }
        highest
    }

    pub(super) fn is_best_effort(&self) -> bool {
        let mut amounts =
            self.containers.iter().flat_map(|container| container.requests.iter().chain(&container.limits));
        !amounts.any(|(resource, amount)| matches!(resource.as_str(), "cpu" | "memory") && *amount > 0)
    }
}

fn read_amounts(amounts: &Value) -> Amounts {
    let mut read = Amounts::new();
    read.extend(entries(amounts).filter_map(|(resource, amount)| Some((resource.clone(), milli(amount)?))));
    read
}

fn has_cross_namespace_affinity(affinity: &Value) -> bool {
    for rules in [affinity.at("podAffinity"), affinity.at("podAntiAffinity")] {
        let preferred = rules.items("preferredDuringSchedulingIgnoredDuringExecution");
        let required = rules.items("requiredDuringSchedulingIgnoredDuringExecution");
        let mut terms = preferred.iter().map(|weighted| weighted.at("podAffinityTerm")).chain(required);
        if terms.any(|term| !term.items("namespaces").is_empty() || !term.at("namespaceSelector").is_null()) {
            return true;
        }
    }
    false
}
