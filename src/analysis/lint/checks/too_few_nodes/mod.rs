//! Fewer nodes than members of a group.
//!
//! Sources:
//! - Kubernetes documentation, "Assigning Pods to Nodes" and "Volumes" (local).

use super::Check;
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostics, say};
use crate::values::{AntiAffinity, PersistenceType};

pub(super) const CHECK: Check = Check::of_values(310, "too-few-nodes", run, "manifests do not list the nodes");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let is_local = cluster.brokers.persistence.r#type == PersistenceType::Local;
    let controllers = cluster.controllers.iter().filter(|_| is_local).map(|all| *all.replicas).max();
    let (members, nodes) = (*cluster.brokers.replicas, cluster.nodes.len());
    let (members, whose) = match controllers {
        Some(controllers) if controllers > members => (controllers as usize, "controller"),
        _ => (members as usize, "member of a broker group"),
    };
    if nodes >= members {
        return;
    }
    match reason(cluster) {
        Some((reason, location)) => diagnostics.push(
            cluster
                .nodes
                .error(CHECK.code, say!("expected {} nodes, one for each {}, found {}", members, whose, nodes))
                .at(cluster.nodes.location.or(location))
                .note(reason)
                .help(say!("list {} entries with name and address under `nodes`", members)),
        ),
        None if nodes > 0 && *cluster.brokers.anti_affinity == AntiAffinity::Required => {
            pending(cluster, nodes, diagnostics);
        }
        None => {}
    }
}

/// Why every member needs a node in the values, if it does, and where that is said.
fn reason(cluster: &Cluster) -> Option<(&'static str, Option<Location>)> {
    let (external, persistence) = (&cluster.external, &cluster.brokers.persistence);
    let is_open = external.exposure.leads_to_nodes();
    let reason = match (persistence.r#type, *external.advertise) {
        (PersistenceType::Local, _) => {
            return Some(("a local volume lies on the node of its member", persistence.location));
        }
        (_, Advertised::Address) if is_open => "each broker is advertised at the address of its node",
        (_, Advertised::Name) if is_open => {
            "clients outside resolve the name of each broker to the address of its node"
        }
        _ => return None,
    };
    Some((reason, external.exposure.location))
}

fn pending(cluster: &Cluster, nodes: usize, diagnostics: &mut Diagnostics) {
    let pods: Vec<&str> =
        cluster.groups.iter().flat_map(|group| group.members.iter().skip(nodes)).map(|m| m.pod.as_str()).collect();
    let shown = match pods.as_slice() {
        [a, b, c, rest @ ..] if !rest.is_empty() => format!("{a}, {b}, {c} and {} more", rest.len()),
        _ => pods.join(", "),
    };
    diagnostics.push(
        cluster
            .nodes
            .warning(
                CHECK.code,
                say!("expected {} nodes, found {}: {} cannot start", *cluster.brokers.replicas, nodes, shown),
            )
            .note("no two members of a group share a node, so those Pods stay Pending")
            .help("add nodes, lower `broker.replicas`, or set `broker.antiAffinity: preferred`"),
    );
}
