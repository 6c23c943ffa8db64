//! An exposed proxy that advertises an address or port that external clients cannot reach.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::{Service, ServicePort};
use crate::lint::settings::Completeness;
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 515, name: "proxy-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Port(check_exposed_port)],
    suppresses: &[],
};

/// Reports an exposed proxy port that external clients cannot use. A proxy advertises its container port to gRPC
/// clients. To remoting clients, it advertises `remotingAccessAddr` and its container port.
fn check_exposed_port<'a>(context: &LintContext<'a>, service: &'a Service, port: &ServicePort) -> Option<Diagnostic> {
    let is_node_port = service.external_exposure()?.as_str() == "NodePort";
    let has_known_proxy_config = |server: &&Server<'_>| {
        uses_image_config(server) || (server.role == Role::Proxy && server.config.completeness != Completeness::Unknown)
    };
    let server = context.backends(service).find(has_known_proxy_config)?;
    let config = &server.config;
    let container_port = server.target_port(port)?;
    let targets_configured_port =
        |key, default: u16| config.number(key).unwrap_or(default.into()) == u32::from(container_port);
    let exposes_target_port = if is_node_port {
        port.node_port.as_ref().is_some_and(|port| port.value == container_port)
    } else {
        port.port == container_port
    };
    let ignores_request_port =
        uses_image_config(server) || config.value_or("useEndpointPortFromRequest", "false") == Some("false");
    let lacks_remoting_address = uses_image_config(server) || config.lacks_key("remotingAccessAddr");
    let is_grpc_port = targets_configured_port("grpcServerPort", ports::PROXY_GRPC);
    let is_remoting_port = targets_configured_port("remotingListenPort", ports::PROXY_REMOTING);
    let (message, help) = if is_grpc_port && !exposes_target_port && ignores_request_port {
        let message = msg!(
            "the proxy advertises port {}, which external gRPC clients cannot reach: they fail after the route query",
            container_port
        );
        (message, "set `\"useEndpointPortFromRequest\": true` in the proxy config")
    } else if is_remoting_port && (!exposes_target_port || lacks_remoting_address) {
        (
            msg!("the proxy advertises Pod port {}, which external remoting clients cannot reach", container_port),
            "set `remotingAccessAddr` to the external address, and `remotingListenPort` to the external port",
        )
    } else {
        return None;
    };
    Some(Diagnostic::error(CODE, message).at(context.port_location(service, port, "nodePort")).help(help))
}

/// Returns true for a proxy without `-pc` or a mounted config. It uses the file in its image, which sets no addresses.
fn uses_image_config(server: &Server<'_>) -> bool {
    let has_custom_config = server.environment.mentions(&["-pc", "--proxyConfigPath"])
        || server.container.mounts.iter().any(|mount| ["json", "conf"].iter().any(|end| mount.path.ends_with(end)));
    let runs_proxy =
        server.program().is_some_and(|program| program.role == Role::Proxy || program.is_broker_with_proxy());
    runs_proxy && !has_custom_config
}
