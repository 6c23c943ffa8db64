//! A name with a domain that must resolve when Java starts, and a node without an IP address to resolve it to.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerController.java`, line 217: `brokerIP1` becomes the address of the
//!   store.
//! - Kubernetes documentation, "Adding entries to Pod /etc/hosts with `HostAliases`".

use std::net::Ipv4Addr;

use super::Check;
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check =
    Check::of_values(507, "host-alias-without-ip", run, "the API server refuses the Pod itself");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let external = &cluster.external;
    let aliases = external.exposure.is_open() && *external.advertise == Advertised::Name && !external.domain.is_empty();
    if !aliases {
        return;
    }
    for node in cluster.nodes.iter() {
        if node.address.parse::<Ipv4Addr>().is_err() {
            diagnostics.push(
                node.address
                    .error(CHECK.code, say!("node `{}` has a DNS name as its address where an IP address is needed", *node.name))
                    .note("a broker must resolve its own name in `external.domain` when it starts, so its Pod gets hostAliases, which take only IP addresses")
                    .help("write the IP address of the node, or take `external.domain` out"),
            );
        }
    }
}
