//! Node ports that need a non-default `--service-node-port-range` on kube-apiserver.
//!
//! Sources:
//! - Kubernetes documentation, "kube-apiserver" (flag `--service-node-port-range`).

use super::{ModelCheck, Rule};
use crate::cluster::node_ports::needs_other_range;
use crate::cluster::{Cluster, DEFAULT_NODE_PORT_RANGE};
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::k8s::PortRange;

pub(crate) const CODE: Code = Code { number: 506, name: "node-port-range-changed" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not show the API server's node port range")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reminds the user to configure kube-apiserver if the values use node ports outside Kubernetes' default range.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let range = &cluster.external.node_port_range;
    let PortRange { first, last } = DEFAULT_NODE_PORT_RANGE;
    if needs_other_range(cluster) {
        diagnostics.push(
            range
                .info(
                    CODE,
                    msg!("kube-apiserver must run with --service-node-port-range={}-{}", range.first, range.last),
                )
                .note(msg!("by default, it rejects Services with node ports outside {}-{}", first, last))
                .help("set the flag on every control plane node first, or use node ports in the default range"),
        );
    }
}
