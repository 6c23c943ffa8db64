//! A range of node ports that kube-apiserver must be told about.
//!
//! Sources:
//! - Kubernetes documentation, "kube-apiserver" (flag `--service-node-port-range`).

use super::Check;
use crate::cluster::node_ports::needs_other_range;
use crate::cluster::{Cluster, DEFAULT_NODE_PORT_RANGE};
use crate::diagnostic::{Diagnostics, say};
use crate::k8s::PortRange;

pub(super) const CHECK: Check =
    Check::of_values(506, "node-port-range-changed", run, "the range of the API server stands in no manifest");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let range = &cluster.external.node_port_range;
    let PortRange { first, last } = DEFAULT_NODE_PORT_RANGE;
    if needs_other_range(cluster) {
        diagnostics.push(
            range
                .info(
                    CHECK.code,
                    say!("kube-apiserver must run with --service-node-port-range={}-{}", range.first, range.last),
                )
                .note(say!("with its default range {}-{} it refuses Services with other node ports", first, last))
                .help(
                    "change the flag on every control plane node first, or choose node ports inside the default range",
                ),
        );
    }
}
