//! A Service whose external port differs from the `listenPort` that the broker advertises.

use super::{LintContext, Rule};
use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::discovery::{Service, ServicePort};

pub(crate) const CODE: Code = Code { number: 512, name: "node-port-differs" };

pub(super) const RULE: Rule =
    Rule { code: CODE, blocks_production: false, model_check: None, manifest_checks: &[], suppresses: &[] };

/// Reports a Service whose external port differs from the broker's `listenPort`. The `inside-address` rule calls this
/// unless the advertised address is already unreachable.
pub(super) fn check_exposed_port(
    context: &LintContext<'_>,
    service: &Service,
    port: &ServicePort,
    listen_port: u16,
) -> Option<Diagnostic> {
    let is_node_port = service.external_exposure()?.as_str() == "NodePort";
    let node_port = port.node_port.as_ref().map(|port| port.value);
    let exposed_port = if is_node_port { node_port } else { Some(port.port) };
    // A LoadBalancer Service has node ports too.
    if exposed_port == Some(listen_port) || node_port == Some(listen_port) {
        return None;
    }
    let exposed_text: Message = exposed_port.map_or_else(|| "a random port".into(), |port| port.to_string().into());
    let message = if is_node_port {
        msg!(
            "external clients cannot reach the broker: it advertises port {}, but the nodes expose {}",
            listen_port,
            exposed_text
        )
    } else {
        msg!(
            "external clients cannot reach the broker: it advertises port {}, but this Service exposes {}",
            listen_port,
            exposed_text
        )
    };
    let location = context.port_location(service, port, if is_node_port { "nodePort" } else { "port" });
    let help = "set `listenPort`, `port`, `targetPort` and `nodePort` to the same value";
    Some(Diagnostic::error(CODE, message).at(location).help(help))
}
