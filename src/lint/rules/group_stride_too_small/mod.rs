//! A `groupPortStride` that is too small for the ports of one broker group.
//!
//! Sources:
//! - apache/rocketmq#2268: node port, listen port and container port of a broker must be equal.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::node_ports::MIN_PORT_STEP;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};

pub(crate) const CODE: Code = Code { number: 505, name: "group-stride-too-small" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not contain the ports of future broker groups")),
    manifest_checks: &[],
    suppresses: &[],
};

/// On the host network, a broker occupies the ports from `listenPort - 2` to `listenPort + 1`. The replicas of a group
/// use the same ports, on different nodes.
const HOST_PORTS_PER_GROUP: u32 = 4;

/// Reports exposed broker groups whose port ranges overlap. `stride` is the distance between the ports of two groups,
/// and `step` is the distance between those of two replicas.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let brokers = &cluster.brokers;
    let (stride, step) = (&brokers.group_port_stride, u32::from((*brokers.port_step).max(MIN_PORT_STEP)));
    let has_port_per_replica = cluster.external.exposure.has_port_per_replica();
    let ports_per_group =
        if has_port_per_replica { step.saturating_mul(*brokers.replicas) } else { HOST_PORTS_PER_GROUP };
    if cluster.external.exposure.is_exposed() && u32::from(**stride) < ports_per_group {
        diagnostics.push(
            stride
                .error(
                    CODE,
                    msg!(
                        "a broker group of size {} needs {} ports, but groups are only {} ports apart",
                        *brokers.replicas,
                        ports_per_group,
                        **stride
                    ),
                )
                .note(
                    "ports stay fixed when you add groups or replicas, so each range is reserved at the first install",
                )
                .help(msg!(
                    "set `{}` or more before the first install",
                    Edit::set("broker.groupPortStride", ports_per_group)
                )),
        );
    }
}
