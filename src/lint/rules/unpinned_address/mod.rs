//! A broker that advertises the address of one node, but can be scheduled on any node.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.
//! - apache/rocketmq#2268, node port and listen port of brokers in Kubernetes.

use super::{ModelCheck, Rule};
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::values::{Exposure, PersistenceType};

pub(crate) const CODE: Code = Code { number: 501, name: "unpinned-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(
        check_values,
        "a volume can pin a Pod to a node, which the Pod's manifest does not show",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

const UNPINNED_ADDRESS_MESSAGE: &str =
    "brokers can be rescheduled to other nodes, but keep advertising the old node's address";

/// Reports brokers that advertise a node's address, although no local volume pins them to that node.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let is_pinned = cluster.brokers.persistence.r#type == PersistenceType::Local;
    let advertises_nodes =
        cluster.external.exposure.uses_node_addresses() && *cluster.external.advertise != Advertised::Service;
    if is_pinned || !advertises_nodes {
        return;
    }
    if *cluster.external.exposure == Exposure::HostNetwork {
        diagnostics.push(
            cluster
                .external
                .exposure
                .error(CODE, UNPINNED_ADDRESS_MESSAGE)
                .note(
                    "with `external.type: hostNetwork`, a broker is reachable only at the address of the node it \
                     runs on",
                )
                .help(msg!("set `{}` to pin each broker to its node", Edit::set("broker.persistence.type", "local"))),
        );
    } else if !has_floating_address(cluster) {
        diagnostics.push(
            cluster
                .external
                .advertise
                .warning(CODE, UNPINNED_ADDRESS_MESSAGE)
                .note("if a node fails, external clients cannot reach its broker, even after it is rescheduled")
                .help(msg!(
                    "set `{}` to pin each broker to its node, or use one floating IP as \
                     the address of all `nodes`",
                    Edit::set("broker.persistence.type", "local")
                )),
        );
    }
}

/// Returns true if all nodes have the same address, which suggests a virtual IP that moves between them.
fn has_floating_address(cluster: &Cluster) -> bool {
    let mut addresses = cluster.nodes.iter().map(|node| &node.address.value);
    let first = addresses.next();
    cluster.nodes.len() > 1 && addresses.all(|address| Some(address) == first)
}
