//! A node that is listed twice, so two replicas of a group would be pinned to it.
//!
//! Sources:
//! - Kubernetes documentation, "Well-Known Labels, Annotations and Taints".

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 312, name: "duplicate-node" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Values(check_values, "manifests do not list the nodes")),
    manifests: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for (index, node) in cluster.nodes.iter().enumerate() {
        let Some(first) = cluster.nodes.iter().take(index).find(|other| *other.name == *node.name) else { continue };
        diagnostics.push(
            node.name
                .error(CODE, msg!("node `{}` is listed twice", *node.name))
                .label(first.name.location, "first here")
                .note("member i of every group belongs to node i, and no two members of a group share a node")
                .help("list each node once, by the value of its label kubernetes.io/hostname"),
        );
    }
}
