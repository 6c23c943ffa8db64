//! Additional facts about a workload that affect the outcome of a failure.

use super::live::ready_replicas;
use super::pinned::{self, HOSTNAME_LABEL};
use super::zones::ZoneConstraints;
use super::{Inventory, Selector, Workload, agent, is_rendered_by_rmq};
use crate::cluster::naming::NO_AGENT_ANNOTATION;
use crate::k8s::view::{Container, PodSpec};
use crate::rocketmq::Version;
use crate::yaml::Node;

/// Scheduling constraints and live status of a workload, which failure analysis needs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct WorkloadFacts {
    /// The node names that required node affinity allows; `None` unless it lists nodes by name.
    allowed_nodes: Option<Vec<String>>,
    /// The selectors of the required Pod affinity terms whose topology key is the hostname.
    affinity_selectors: Vec<Selector>,
    zones: ZoneConstraints,
    /// True if the Pods run `rmq`'s coordinator sidecar with all features enabled.
    has_coordinator: bool,
    /// True if `rmq` rendered these servers with `agent.enabled: false`.
    is_agent_disabled: bool,
    /// The RocketMQ version in the workload's version label, if `rmq` rendered the workload.
    rendered_version: Option<Version>,
    /// The number of ready Pods, if the workload has a live status.
    ready_replicas: Option<u32>,
}

impl WorkloadFacts {
    pub(super) fn new(object: &Node, spec: PodSpec<'_>) -> Self {
        let affinity = spec.get_path(&["affinity", "podAffinity"]);
        let terms = affinity.iter().flat_map(|rules| rules.items("requiredDuringSchedulingIgnoredDuringExecution"));
        let by_node = terms.filter(|term| term.get("topologyKey").and_then(Node::as_str) == Some(HOSTNAME_LABEL));
        let version = object.get_path(&["metadata", "labels", "app.kubernetes.io/version"]);
        Self {
            allowed_nodes: pinned::allowed_nodes(spec),
            affinity_selectors: by_node.filter_map(|term| Selector::from_node(term.get("labelSelector")?)).collect(),
            zones: ZoneConstraints::new(spec),
            has_coordinator: spec.containers().any(is_coordinator),
            is_agent_disabled: object
                .get_path(&["spec", "template", "metadata", "annotations", NO_AGENT_ANNOTATION])
                .is_some(),
            rendered_version: version
                .filter(|_| is_rendered_by_rmq(object))
                .and_then(|label| Version::parse(label.as_str()?)),
            ready_replicas: object.get("status").and_then(ready_replicas),
        }
    }
}

/// Returns true for `rmq`'s coordinator sidecar with no feature disabled.
fn is_coordinator(container: Container<'_>) -> bool {
    let words = container.command_line().filter_map(Node::as_str);
    agent::arguments(words).is_some_and(|mut arguments| {
        arguments.next() == Some("watch") && arguments.all(|argument| agent::disabled_tasks(argument).is_empty())
    })
}

impl Inventory {
    /// Returns the node names that required node affinity allows; empty unless it lists nodes by name.
    pub(crate) fn allowed_nodes(&self, workload: &Workload) -> &[String] {
        self.workload_facts
            .get(&workload.place)
            .and_then(|workload_facts| workload_facts.allowed_nodes.as_deref())
            .unwrap_or(&[])
    }

    /// Returns true when required Pod affinity puts all Pods of a workload on one node.
    pub(super) fn is_colocated(&self, workload: &Workload) -> bool {
        let mut affinity_selectors = self
            .workload_facts
            .get(&workload.place)
            .into_iter()
            .flat_map(|workload_facts| &workload_facts.affinity_selectors);
        affinity_selectors.any(|selector| selector.matches(&workload.labels))
    }

    /// Returns true if the workload's Pods run `rmq`'s coordinator sidecar with all features enabled.
    pub(crate) fn has_coordinator(&self, workload: &Workload) -> bool {
        self.workload_facts.get(&workload.place).is_some_and(|workload_facts| workload_facts.has_coordinator)
    }

    pub(crate) fn is_agent_disabled(&self, workload: &Workload) -> bool {
        self.workload_facts.get(&workload.place).is_some_and(|workload_facts| workload_facts.is_agent_disabled)
    }

    pub(super) fn zone_constraints(&self, workload: &Workload) -> Option<&ZoneConstraints> {
        Some(&self.workload_facts.get(&workload.place)?.zones)
    }

    /// Returns the RocketMQ version in the workload's version label; `None` unless `rmq` rendered the workload.
    pub(crate) fn rendered_version(&self, workload: &Workload) -> Option<Version> {
        self.workload_facts.get(&workload.place)?.rendered_version
    }

    /// Returns the number of ready Pods from the workload's live `status`; `None` if the input has no such status.
    pub(crate) fn ready_replicas(&self, workload: &Workload) -> Option<u32> {
        self.workload_facts.get(&workload.place)?.ready_replicas
    }
}
