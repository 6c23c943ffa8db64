//! NetworkPolicies that cannot protect the controllers, because the brokers use the host network.
//!
//! An `ipBlock` with the node addresses would not be safe: some network plugins use a tunnel address as the source, or
//! do not match nodes by `ipBlock`. The brokers would then lose their controllers.
//!
//! Sources:
//! - Kubernetes documentation, "Network Policies", section "NetworkPolicy and hostNetwork pods".

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 709, name: "controller-port-open" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(
        check_values,
        "manifests do not say which ports a policy is meant to protect",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

/// Warns that NetworkPolicies cannot restrict the controller port if the brokers use the host network.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.network_policies != Some(true) || !cluster.external.is_on_host_network() || cluster.controllers.is_none()
    {
        return;
    }
    let message = msg!(
        "with `hostNetwork`, the NetworkPolicy leaves controller port {} open: without ACL, any Pod can trigger a failover",
        ports::CONTROLLER
    );
    diagnostics.push(
        cluster
            .external
            .exposure
            .warning(CODE, message)
            .note(
                "brokers connect from node addresses, which a Pod selector does not match; their replication port \
                 is open too",
            )
            .help("use `external.type: nodePort`, or restrict these ports with a firewall or a CNI-specific policy"),
    );
}
