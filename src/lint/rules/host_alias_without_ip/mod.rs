//! A node that has no IP address in the values. `hostAliases` needs the address, so that a broker can resolve its own
//! name at startup.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerController.java`, line 217: `brokerIP1` becomes the address of the
//!   store.
//! - Kubernetes documentation, "Adding entries to Pod /etc/hosts with `HostAliases`".

use std::net::Ipv4Addr;

use super::{ModelCheck, Rule};
use crate::cluster::{Advertised, Cluster};
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 507, name: "host-alias-without-ip" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "the API server already rejects such a Pod")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports each node whose address is not an IPv4 address, if the brokers need that address in `hostAliases`.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let external = &cluster.external;
    let renders_host_aliases =
        external.exposure.is_exposed() && *external.advertise == Advertised::Name && !external.domain.is_empty();
    if !renders_host_aliases {
        return;
    }
    for node in cluster.nodes.iter() {
        if node.address.parse::<Ipv4Addr>().is_err() {
            diagnostics.push(
                node.address
                    .error(
                        CODE,
                        msg!("the address of node `{}` is a DNS name, but an IP address is required", *node.name),
                    )
                    .note(
                        "a broker must resolve its own name in `external.domain` at startup, so its Pod uses \
                         hostAliases, which accept only IP addresses",
                    )
                    .help("use the node's IP address, or remove `external.domain`"),
            );
        }
    }
}
