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
    model: Some(ModelCheck::Values(
        check_values,
        "the API server refuses the Service itself, and only it knows its range",
    )),
    manifests: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let range = &cluster.external.node_port_range;
    let is_out_of_range = |port: u32| u16::try_from(port).map_or(true, |port| !range.contains(port));
    let mut reported: Vec<String> = Vec::new();
    for port in node_ports(cluster).into_iter().filter(|port| is_out_of_range(port.port.value)) {
        if reported.contains(&port.port.field) {
            continue;
        }
        reported.push(port.port.field.clone());
        diagnostics.push(
            port.port
                .error(CODE, msg!("node port {} of `{}` is outside the range {}-{}", port.port.value, port.owner, range.first, range.last))
                .label(range.location, "the range")
                .note(port.formula)
                .note("the API server gives out and accepts only node ports of its own range, 30000-32767 by default")
                .help(msg!("choose a port inside it, or, if kube-apiserver runs with another --service-node-port-range, set `{}` to that", range.field)),
        );
    }
}

/// Reports a node port in manifests that is outside Kubernetes' default range. The `port-clash` rule calls this, and
/// merges the results of both rules into one finding per Service.
pub(super) fn check_default_range(node_port: &Fact<u16>) -> Option<Diagnostic> {
    let range = DEFAULT_NODE_PORT_RANGE;
    let message = msg!(
        "Kubernetes refuses this Service: node ports are {} to {}, unless the API server has another range",
        range.first,
        range.last
    );
    let help = "choose one of these, and the same as `listenPort` for a broker";
    (!range.contains(node_port.value)).then(|| Diagnostic::error(CODE, message).at(node_port.location).help(help))
}
