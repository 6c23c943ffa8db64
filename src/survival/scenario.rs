//! Determines which Pods a simulated failure takes down.

use std::collections::{BTreeMap, BTreeSet};

use super::{Status, ZoneRule};
use crate::cluster::Role;
use crate::cluster::model::{Model, PodGroup};

/// A simulated failure of nodes and Pods, applied to the current state of a cluster.
pub(super) struct Scenario<'a> {
    status: &'a Status,
    /// The failed nodes and Pods whose names are known.
    names: &'a [String],
    /// How many nodes fail.
    pub(super) nodes: u32,
    /// The role whose preferred anti-affinity the scheduler is assumed to have ignored.
    colocated_role: Option<Role>,
    /// The Pods that were already unready or unschedulable before the failure.
    down: BTreeSet<&'a str>,
}

/// How many Pods of one Pod group are unavailable after a failure.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Impact {
    /// The number of Pods that the failure takes down.
    pub(crate) failed: u32,
    /// The number of Pods that were already down before the failure.
    pub(crate) down: u32,
    /// True when the first Pod of the group, which is the master in modes without failover, may be unavailable.
    pub(crate) includes_first_pod: bool,
    /// True when a node fails, and not only a Pod.
    pub(crate) is_node_failure: bool,
}

impl Impact {
    pub(super) fn unavailable_pod_count(self) -> u32 {
        self.failed + self.down
    }
}

impl<'a> Scenario<'a> {
    /// Creates a scenario in which `nodes` nodes fail. `names` lists the failed nodes and Pods; if it is empty, the
    /// worst-case nodes are chosen separately for each Pod group. Pods of `colocated_role` are assumed to ignore their
    /// preferred anti-affinity.
    pub(super) fn new(
        model: &'a Model,
        status: &'a Status,
        (names, nodes): (&'a [String], u32),
        colocated_role: Option<Role>,
    ) -> Self {
        let mut scenario = Self { status, names, nodes, colocated_role, down: unschedulable_pods(model, status) };
        scenario.down.extend(status.unready.iter().chain(&status.isolated).map(String::as_str));
        if status.unready_counts.is_empty() {
            return scenario;
        }
        // The status counts unready Pods without naming them. Assume the worst case: the unready Pods and the failed
        // Pods are different Pods.
        let mut failed = BTreeSet::new();
        for pod_group in model.pod_groups() {
            failed.extend(scenario.known_failed_pods(pod_group).map(|(pod, _)| pod));
        }
        for unready_count in &status.unready_counts {
            let pods = unready_count.candidates.iter().map(String::as_str);
            let already_down = pods.clone().filter(|pod| scenario.down.contains(pod)).count();
            let other_candidates = pods.filter(|pod| !scenario.down.contains(pod));
            let (failing, surviving): (Vec<&str>, Vec<&str>) = other_candidates.partition(|pod| failed.contains(pod));
            let unidentified_count = unready_count.count.saturating_sub(already_down);
            scenario.down.extend(surviving.into_iter().chain(failing).take(unidentified_count));
        }
        scenario
    }

    /// Returns true when this node may be among the failed ones.
    pub(super) fn may_fail_node(&self, node: &String) -> bool {
        self.nodes > 0 && (self.names.is_empty() || self.names.contains(node))
    }

    /// Returns true if nodes fail and any of the group's Pods could be on them. That is the case if the failed nodes
    /// are not named, or if no Pod of the group has a known node.
    pub(super) fn may_affect_any_pod(&self, pod_group: &PodGroup) -> bool {
        self.nodes > 0
            && (self.names.is_empty() || pod_placements(pod_group, self.status).all(|(_, node)| node.is_none()))
    }

    /// Returns the Pods of a group that are listed as failed or run on a failed node, each with its node.
    pub(super) fn known_failed_pods<'t>(
        &'t self,
        pod_group: &'a PodGroup,
    ) -> impl Iterator<Item = (&'a str, Option<&'a str>)> + 't {
        pod_placements(pod_group, self.status).filter(|(pod, node)| {
            self.is_listed_as_failed(pod) || node.is_some_and(|node| self.is_listed_as_failed(node))
        })
    }

    fn is_listed_as_failed(&self, name: &str) -> bool {
        self.names.iter().any(|known| known == name)
    }

    /// Returns the worst-case impact on a Pod group.
    pub(super) fn impact(&self, pod_group: &PodGroup, role: Role) -> Impact {
        // `is_apart` means that the group has anti-affinity. Without `circle`, it is only preferred.
        let is_preference_ignored = self.colocated_role == Some(role) && pod_group.circle.is_none();
        self.worst_case_impact(self.nodes, pod_group, pod_group.is_apart && !is_preference_ignored)
    }

    /// Returns the impact on a Pod group, assuming that none of its Pods runs on a failed node.
    pub(super) fn impact_without_node_failure(&self, pod_group: &PodGroup) -> Impact {
        self.worst_case_impact(0, pod_group, pod_group.is_apart)
    }

    /// Returns the worst impact on a Pod group if `nodes` nodes fail.
    /// With `has_anti_affinity`, each failed node takes down at most one of the Pods whose node is unknown.
    fn worst_case_impact(&self, nodes: u32, pod_group: &PodGroup, has_anti_affinity: bool) -> Impact {
        let mut impact = Impact::default();
        let mut unplaced_pods = 0;
        let mut pods_per_node = BTreeMap::new();
        for (index, (pod, node)) in pod_placements(pod_group, self.status).enumerate() {
            let is_on_failed_node = node.is_some_and(|node| self.is_listed_as_failed(node));
            if self.down.contains(pod) {
                impact.down += 1;
            } else if is_on_failed_node || self.is_listed_as_failed(pod) {
                impact.failed += 1;
                impact.is_node_failure |= is_on_failed_node;
            } else {
                // This Pod is not known to fail. Count it as a candidate if it may be on a failed node.
                let is_on_surviving_node = node.is_some() && !self.names.is_empty();
                if nodes == 0 || is_on_surviving_node {
                    continue;
                }
                match node {
                    Some(node) => *pods_per_node.entry(node).or_insert(0u32) += 1,
                    None => unplaced_pods += 1,
                }
                impact.is_node_failure = true;
            }
            impact.includes_first_pod |= index == 0;
        }
        // In the worst case, the nodes with the most Pods fail.
        for _ in 0..nodes {
            let fullest = pods_per_node.values_mut().max();
            impact.failed += fullest.map_or(0, std::mem::take);
        }
        impact.failed += if has_anti_affinity { nodes.min(unplaced_pods) } else { unplaced_pods };
        impact
    }
}

/// Returns each Pod with its node, if the live status or the manifests specify one.
pub(super) fn pod_placements<'a>(
    pod_group: &'a PodGroup,
    status: &'a Status,
) -> impl Iterator<Item = (&'a str, Option<&'a str>)> {
    let node = |index: usize, pod| status.placement.get(pod).or(pod_group.nodes.get(index)).map(String::as_str);
    pod_group.pods.iter().enumerate().map(move |(index, pod)| (pod.as_str(), node(index, pod)))
}

/// Returns the Pod groups that never run two Pods on one node.
pub(super) fn groups_with_required_anti_affinity(model: &Model) -> impl Iterator<Item = &PodGroup> {
    // `is_apart` is a required anti-affinity for brokers and controllers. For name servers and proxies,
    // it is required only if `circle` is set.
    let brokers = model.brokers.iter().flat_map(|brokers| &brokers.pod_groups);
    let quorum_groups = brokers.chain(model.controllers.iter().map(|controllers| &controllers.pod_group));
    let stateless_groups =
        model.name_server_groups.iter().chain(model.proxies.iter().map(|proxies| &proxies.pod_group));
    let quorum_groups = quorum_groups.filter(|pod_group| pod_group.is_apart);
    quorum_groups.chain(stateless_groups.filter(|pod_group| pod_group.circle.is_some()))
}

/// Returns the Pods that stay Pending. Each is pinned to a node or to zones that its anti-affinity or zone spread
/// forbids. Skips the groups for which the live status shows where a Pod runs.
pub(super) fn unschedulable_pods<'a>(model: &'a Model, status: &Status) -> BTreeSet<&'a str> {
    let mut pending = BTreeSet::new();
    for pod_group in groups_with_required_anti_affinity(model) {
        let has_live_placement = pod_group.pods.iter().any(|pod| status.placement.contains_key(pod));
        if has_live_placement {
            continue;
        }
        let mut occupied = BTreeSet::new();
        for (pod, node) in pod_group.pods.iter().zip(&pod_group.nodes) {
            let was_free = occupied.insert(node.as_str());
            if !was_free {
                pending.insert(pod.as_str());
            }
        }
    }
    // With fewer eligible zones than `minDomains`, each zone admits only `maxSkew` Pods.
    let mut admitted: BTreeMap<_, usize> = BTreeMap::new();
    for pod in model.pod_groups().flat_map(|pod_group| &pod_group.pods) {
        if let Some(ZoneRule { allowed, spread: Some(spread), .. }) = status.zone_rules.get(pod)
            && (1..spread.min_domains as usize).contains(&allowed.len())
            && !status.placement.contains_key(pod)
        {
            let count = admitted.entry((spread.id, allowed)).or_default();
            *count += 1;
            if *count > allowed.len().saturating_mul(spread.max_skew as usize) {
                pending.insert(pod.as_str());
            }
        }
    }
    pending
}

pub(super) fn saturating_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
