//! A `nodes` list that has fewer entries than a broker group has replicas.
//!
//! Sources:
//! - Kubernetes documentation, "Assigning Pods to Nodes" and "Volumes" (local).

use super::{ModelCheck, Rule};
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::source::Location;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::values::{AntiAffinity, PersistenceType};

pub(crate) const CODE: Code = Code { number: 310, name: "too-few-nodes" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not list the nodes")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports a `nodes` list that is too short. That is an error if the Pods are tied to the listed nodes, and a warning
/// if only anti-affinity needs more nodes.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let is_local = cluster.brokers.persistence.r#type == PersistenceType::Local;
    // With local volumes, each controller needs a listed node too.
    let pinned_controllers = match &cluster.controllers {
        Some(controllers) if is_local => *controllers.replicas,
        _ => 0,
    };
    let (replicas, nodes) = (*cluster.brokers.replicas, cluster.nodes.len());
    let (needed_nodes, explanation) = if pinned_controllers > replicas {
        (pinned_controllers as usize, msg!("one per controller"))
    } else {
        (replicas as usize, msg!("one per replica of a broker group"))
    };
    if nodes >= needed_nodes {
        return;
    }
    match pinning_reason(cluster) {
        Some((reason, location)) => diagnostics.push(
            cluster
                .nodes
                .error(CODE, msg!("expected {} nodes ({}), found {}", needed_nodes, explanation, nodes))
                .at(cluster.nodes.location.or(location))
                .note(reason)
                .help(msg!("list {} entries under `nodes`, each with a name and an address", needed_nodes)),
        ),
        None if nodes > 0 && *cluster.brokers.anti_affinity == AntiAffinity::Required => {
            report_pending_pods(cluster, nodes, diagnostics);
        }
        // Nothing ties the replicas to the listed nodes.
        None => {}
    }
}

/// Returns why each replica needs an entry in `nodes`, and the location of the setting that creates this requirement.
fn pinning_reason(cluster: &Cluster) -> Option<(&'static str, Option<Location>)> {
    let (external, persistence) = (&cluster.external, &cluster.brokers.persistence);
    let is_exposed_on_nodes = external.exposure.uses_node_addresses();
    let reason = match (persistence.r#type, *external.advertise) {
        (PersistenceType::Local, _) => {
            return Some(("each local volume is tied to one node", persistence.location));
        }
        (_, Advertised::Address) if is_exposed_on_nodes => "each broker advertises the address of its node",
        (_, Advertised::Name) if is_exposed_on_nodes => {
            "external clients resolve each broker's name to the address of its node"
        }
        _ => return None,
    };
    Some((reason, external.exposure.location))
}

/// Warns about the broker Pods that stay Pending, because required anti-affinity allows one replica per node.
fn report_pending_pods(cluster: &Cluster, node_count: usize, diagnostics: &mut Diagnostics) {
    let pending_pods: Vec<&str> = cluster
        .groups
        .iter()
        .flat_map(|group| group.members.iter().skip(node_count))
        .map(|member| member.pod.as_str())
        .collect();
    let names = match pending_pods.as_slice() {
        [a, b, c, rest @ ..] if !rest.is_empty() => msg!("{} and {} more", format!("{a}, {b}, {c}"), rest.len()),
        _ => pending_pods.join(", ").into(),
    };
    diagnostics.push(
        cluster
            .nodes
            .warning(
                CODE,
                msg!(
                    "expected {} nodes, found {}: {} cannot be scheduled",
                    *cluster.brokers.replicas,
                    node_count,
                    names
                ),
            )
            .note("required anti-affinity allows one replica of a group per node, so these Pods stay Pending")
            .help("add nodes, lower `broker.replicas`, or set `broker.antiAffinity: preferred`"),
    );
}
