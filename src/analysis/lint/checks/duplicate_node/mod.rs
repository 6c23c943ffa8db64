//! One node listed twice: two members of a group would be bound to it.
//!
//! Sources:
//! - Kubernetes documentation, "Well-Known Labels, Annotations and Taints".

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check = Check::of_values(312, "duplicate-node", run, "manifests do not list the nodes");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for (index, node) in cluster.nodes.iter().enumerate() {
        let Some(first) = cluster.nodes.iter().take(index).find(|other| *other.name == *node.name) else { continue };
        diagnostics.push(
            node.name
                .error(CHECK.code, say!("node `{}` is listed twice", *node.name))
                .label(first.name.location, "first here")
                .note("member i of every group belongs to node i, and no two members of a group share a node")
                .help("list each node once, by the value of its label kubernetes.io/hostname"),
        );
    }
}
