//! A broker that advertises the address of one node, but can be scheduled on any node.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.
//! - apache/rocketmq#2268, node port and listen port of brokers in Kubernetes.

use super::{ModelCheck, Rule};
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::{Code, Diagnostics};
use crate::values::{Exposure, PersistenceType};

pub(crate) const CODE: Code = Code { number: 501, name: "unpinned-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Values(
        check_values,
        "a volume can bind a Pod to its node, and it stands in no manifest of the Pod",
    )),
    manifests: &[],
    suppresses: &[],
};

const UNPINNED_ADDRESS_MESSAGE: &str =
    "brokers can move to other nodes, and clients are still sent to the old addresses";

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let pinned = cluster.brokers.persistence.r#type == PersistenceType::Local;
    let at_nodes =
        cluster.external.exposure.uses_node_addresses() && *cluster.external.advertise != Advertised::Service;
    if at_nodes && !pinned && *cluster.external.exposure == Exposure::HostNetwork {
        diagnostics.push(
            cluster
                .external
                .exposure
                .error(CODE, UNPINNED_ADDRESS_MESSAGE)
                .note("with `external.type: hostNetwork` only what runs on a node answers at its address")
                .help("set `broker.persistence.type: local`, so that a broker stays on the node of its address"),
        );
    } else if at_nodes && !pinned && !has_floating_address(cluster) {
        diagnostics.push(
            cluster
                .external
                .advertise
                .warning(CODE, UNPINNED_ADDRESS_MESSAGE)
                .note("when a node dies, clients outside lose its broker, even if Kubernetes starts it again on another node")
                .help("set `broker.persistence.type: local`, so that each broker stays on the node of its address, or give all `nodes` one address that moves to a live node"),
        );
    }
}

/// Returns true if all nodes have the same address, which suggests a virtual IP that moves between them.
fn has_floating_address(cluster: &Cluster) -> bool {
    let mut addresses = cluster.nodes.iter().map(|node| &node.address.value);
    let first = addresses.next();
    cluster.nodes.len() > 1 && addresses.all(|address| Some(address) == first)
}
