//! A node port outside the API server's `--service-node-port-range`.
//!
//! Sources:
//! - Kubernetes documentation, "Service" (type NodePort); KEP-3668 for the static band.

use super::{ModelCheck, Rule};
use crate::cluster::node_ports::node_ports;
use crate::cluster::{Cluster, DEFAULT_NODE_PORT_RANGE, Fact};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 503, name: "node-port-out-of-range" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(
        check_values,
        "`rmq` cannot see the API server's node port range; a Service with a port outside it is rejected",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports the node ports that the values assign outside the configured node port range.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let range = &cluster.external.node_port_range;
    let is_out_of_range = |port: u32| u16::try_from(port).map_or(true, |port| !range.contains(port));
    // One values field can determine many ports. Report only the first port of each field.
    let mut reported_fields: Vec<String> = Vec::new();
    for node_port in node_ports(cluster).into_iter().filter(|assigned| is_out_of_range(assigned.port.value)) {
        if reported_fields.contains(&node_port.port.field) {
            continue;
        }
        reported_fields.push(node_port.port.field.clone());
        diagnostics.push(
            node_port
                .port
                .error(
                    CODE,
                    msg!(
                        "node port {} of `{}` is outside the range {}-{}",
                        node_port.port.value,
                        node_port.owner,
                        range.first,
                        range.last
                    ),
                )
                .label(range.location, "the allowed range")
                .note(node_port.formula)
                .note("the API server accepts only node ports in its configured range, 30000-32767 by default")
                .help(msg!(
                    "use a port in the range; if kube-apiserver has a different --service-node-port-range, set \
                     `{}` to match",
                    range.field
                )),
        );
    }
}

/// Reports a node port in manifests that is outside Kubernetes' default range. The `port-clash` rule calls this
/// function, and merges the results of both rules into one finding per Service.
pub(super) fn check_default_range(node_port: &Fact<u16>) -> Option<Diagnostic> {
    let range = DEFAULT_NODE_PORT_RANGE;
    let message = msg!(
        "Kubernetes rejects this Service: the node port is outside {}-{}, unless the API server has a custom range",
        range.first,
        range.last
    );
    let help = "use a port in this range; for a broker, it must equal `listenPort`";
    (!range.contains(node_port.value)).then(|| Diagnostic::error(CODE, message).at(node_port.location).help(help))
}
