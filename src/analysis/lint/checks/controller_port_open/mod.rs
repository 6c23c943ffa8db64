//! NetworkPolicies that cannot protect the controllers, because the brokers use the host network.
//!
//! An `ipBlock` with the node addresses would not be safe: some network plugins use a tunnel address as the source, or do
//! not match nodes by `ipBlock`. The brokers would then lose their controllers.
//!
//! Sources:
//! - Kubernetes documentation, "Network Policies", section "NetworkPolicy and hostNetwork pods".

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};
use crate::rocketmq::ports;

pub(super) const CHECK: Check =
    Check::of_values(709, "controller-port-open", run, "manifests do not say which ports a policy is meant to protect");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if !cluster.has_network_policies || !cluster.external.is_on_host_network() || cluster.controllers.is_none() {
        return;
    }
    let message = say!(
        "with `hostNetwork`, the NetworkPolicy leaves controller port {} open: any Pod can trigger a failover",
        ports::CONTROLLER
    );
    diagnostics.push(
        cluster
            .external
            .exposure
            .warning(CHECK.code, message)
            .note("brokers connect from node addresses, which a Pod selector does not match; their replication port is open too")
            .help("use `external.type: nodePort`, or restrict these ports with a firewall or a policy of your network plugin"),
    );
}
