//! Reports node port and host port conflicts between two clusters, or between two workloads pinned to the same node.

use std::collections::{BTreeMap, BTreeSet};

use super::port_claims::{Placement, PortClaim};
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, msg};
use crate::discovery::{Inventory, Workload};
use crate::lint::{code_sets, rules};

/// A finding lists at most this many ports.
const MAX_LISTED_PORTS: usize = 8;

/// Each use of a port is compared with at most this many earlier uses on the same nodes, which keeps the check linear.
const MAX_COMPARED_PORT_USES: usize = 8;

/// Returns one finding for each pair of clusters whose ports conflict.
/// Conflicts that `existing_findings` already reports are skipped.
pub(super) fn report_clashes(
    inventory: &Inventory,
    claims: &[PortClaim],
    existing_findings: &Diagnostics,
) -> Diagnostics {
    let reported = rejected_node_port_locations(existing_findings);
    // The claims seen so far, by port and placement. The key `(port, None)` lists the claims of all placements.
    let mut earlier: BTreeMap<(u16, Option<&Placement>), Vec<&PortClaim>> = BTreeMap::new();
    // For each pair of clusters and kind of conflict: the first two conflicting uses, and all conflicting ports.
    let mut clashes: BTreeMap<String, (&PortClaim, &PortClaim, BTreeSet<u16>)> = BTreeMap::new();
    for claim in claims {
        // A claim that applies to any node overlaps with every placement, so it is also compared with the `None` list.
        let is_anywhere = matches!(claim.placement, Placement::Service | Placement::AnyNode);
        let overlapping = [Some(&claim.placement), Some(&Placement::Service), Some(&Placement::AnyNode)];
        let placement_keys = overlapping.into_iter().chain(is_anywhere.then_some(None));
        let mut candidates = placement_keys.filter_map(|placement| earlier.get(&(claim.port, placement))).flatten();
        let is_reported = claim.owner == claim.object && reported.contains(&claim.location);
        if !is_reported && let Some(other) = candidates.find(|other| is_clash(inventory, claim, other)) {
            let key = clash_key(claim, other);
            let (_, _, ports) = clashes.entry(key).or_insert_with(|| (claim, other, BTreeSet::new()));
            ports.insert(claim.port);
        }
        for placement in [Some(&claim.placement), None] {
            let list = earlier.entry((claim.port, placement)).or_default();
            let is_other_object = list.last().is_none_or(|last| last.object != claim.object);
            if is_other_object && list.len() < MAX_COMPARED_PORT_USES {
                list.push(claim);
            }
        }
    }
    clashes.into_values().map(|(claim, other, ports)| clash_finding(claim, other, &ports)).collect()
}

/// Returns every location that a finding about a rejected node port points at, including its labels.
fn rejected_node_port_locations(findings: &Diagnostics) -> BTreeSet<Option<Location>> {
    let mut locations = BTreeSet::new();
    for finding in findings.iter().filter(|finding| code_sets::REJECTED_NODE_PORT_CODES.contains(&finding.code)) {
        let labels = finding.labels.iter().map(|label| Some(label.location));
        locations.extend(labels.chain([finding.location]));
    }
    locations
}

/// Returns the key that groups conflicts into one finding: both clusters, and whether both ports are node ports.
/// A Service of another application has no cluster, so its own identity is used.
fn clash_key(claim: &PortClaim, other: &PortClaim) -> String {
    let cluster_of = |claim: &PortClaim| claim.cluster.clone().unwrap_or_else(|| claim.owner.key());
    format!("{}\n{}\n{}", cluster_of(claim), cluster_of(other), are_both_node_ports(claim, other))
}

/// Returns the finding for `claim`, which conflicts with the earlier use `other`. It lists all conflicting `ports`.
fn clash_finding(claim: &PortClaim, other: &PortClaim, ports: &BTreeSet<u16>) -> Diagnostic {
    let [_, node_port_clash] = code_sets::REJECTED_NODE_PORT_CODES;
    let mut listed: Vec<String> = ports.iter().take(MAX_LISTED_PORTS).map(u16::to_string).collect();
    listed.extend((ports.len() > MAX_LISTED_PORTS).then(|| "…".to_owned()));
    let diagnostic = if are_both_node_ports(claim, other) {
        // A conflict between two files is only a warning, because they may target different Kubernetes clusters.
        let is_one_file = claim.location.map(|at| at.source) == other.location.map(|at| at.source);
        let message = msg!("the API server rejects node ports that are already in use: {}", listed.join(", "));
        Diagnostic::new(if is_one_file { Severity::Error } else { Severity::Warning }, node_port_clash, message)
            .help("choose other node ports for one of the two")
    } else {
        let message = msg!(
            "these ports conflict with those of another workload or Service on the same node: {}",
            listed.join(", ")
        );
        Diagnostic::warning(rules::host_port_clash::CODE, message)
            .help("choose other ports or other nodes for one of the two")
    };
    diagnostic.at(claim.location).label(other.location, msg!("first used by {}", other.owner))
}

fn are_both_node_ports(claim: &PortClaim, other: &PortClaim) -> bool {
    claim.placement == Placement::Service && other.placement == Placement::Service
}

/// Returns true if two uses of a port conflict. The caller has checked that the port is the same, and that their nodes
/// overlap.
fn is_clash(inventory: &Inventory, claim: &PortClaim, other: &PortClaim) -> bool {
    let namespaces = claim.object.namespace.as_ref().zip(other.object.namespace.as_ref());
    let is_same_namespace = namespaces.is_none_or(|(ours, theirs)| ours == theirs);
    // An object can be in the input twice, such as in a `RocketMQCluster` document and in the output of `rmq render`.
    let is_same_object =
        is_same_namespace && (&claim.object.kind, &claim.object.name) == (&other.object.kind, &other.object.name);
    let involves_rocketmq = claim.cluster.is_some() || other.cluster.is_some();
    if is_same_object || !involves_rocketmq {
        return false;
    }
    let is_pinned_to_same_node = matches!(claim.placement, Placement::Node(_)) && claim.placement == other.placement;
    if are_both_node_ports(claim, other) || is_pinned_to_same_node {
        return true;
    }
    // The replicas of one cluster are expected to use the same ports on different nodes.
    if claim.cluster == other.cluster {
        return false;
    }
    let are_on_distinct_nodes = is_same_namespace && are_separated_by_anti_affinity(inventory, claim, other);
    !are_on_distinct_nodes
}

/// Returns true if both claims belong to workloads, and one workload has anti-affinity to the other's Pods.
fn are_separated_by_anti_affinity(inventory: &Inventory, claim: &PortClaim, other: &PortClaim) -> bool {
    let Some(ours) = claim.workload.and_then(|index| inventory.workloads.get(index)) else { return false };
    let Some(theirs) = other.workload.and_then(|index| inventory.workloads.get(index)) else { return false };
    let has_anti_affinity = |from: &Workload, to: &Workload| {
        let anti_affinity_selectors = &from.apart;
        anti_affinity_selectors.iter().any(|selector| selector.matches(&to.labels))
    };
    has_anti_affinity(ours, theirs) || has_anti_affinity(theirs, ours)
}
