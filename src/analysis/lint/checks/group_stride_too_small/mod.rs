//! A distance between groups that their members do not fit into.
//!
//! Sources:
//! - apache/rocketmq#2268: node port, listen port and container port of a broker must be equal.

use super::Check;
use crate::cluster::Cluster;
use crate::cluster::node_ports::LEAST_STEP;
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check =
    Check::of_values(505, "group-stride-too-small", run, "the ports of groups that will come stand in no manifest");

/// In the network of its node a broker takes its port, the one above it and the two below. Members of one group have one port,
/// and no two of them one node.
const PORTS_ON_NODE: u32 = 4;

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let brokers = &cluster.brokers;
    let (stride, step) = (&brokers.group_port_stride, u32::from((*brokers.port_step).max(LEAST_STEP)));
    let is_numbered = cluster.external.exposure.numbers_members();
    let needed = if is_numbered { step.saturating_mul(*brokers.replicas) } else { PORTS_ON_NODE };
    if cluster.external.exposure.is_open() && u32::from(**stride) < needed {
        diagnostics.push(
            stride
                .error(
                    CHECK.code,
                    say!("a group of {} takes {} ports, but the next group begins {} ports further on", *brokers.replicas, needed, **stride),
                )
                .note("ports never move when groups or members are added, so every group needs its room from the first install")
                .help(say!("set `broker.groupPortStride: {}` or more before the first install", needed)),
        );
    }
}
