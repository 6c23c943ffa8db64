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
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not list the nodes")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for (index, node) in cluster.nodes.iter().enumerate() {
        let Some(first) = cluster.nodes.iter().take(index).find(|other| *other.name == *node.name) else { continue };
        diagnostics.push(
            node.name
                .error(CODE, msg!("node `{}` is listed twice", *node.name))
                .label(first.name.location, "first listed here")
                .note("replica i of each group runs on node i, and replicas of a group must not share a node")
                .help("list each node once, using the value of its kubernetes.io/hostname label"),
        );
    }
}
