//! A broker that is exposed to external clients, but advertises an address that only Pods can reach.

use super::{Check, LintContext, Rule, Server, broker_address, node_port_differs};
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Code, Diagnostic, Message, Severity, msg};
use crate::discovery::{Service, ServicePort};
use crate::k8s::dns;
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 511, name: "inside-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Service(check_broker_service), Check::Service(check_name_server_service)],
    suppresses: &[],
};

/// Reports the `hostPort` of a broker that has no `brokerIP1`. The `broker-address` rule calls this for brokers that
/// are not on the host network.
pub(super) fn check_host_port(server: &Server<'_>) -> Option<Diagnostic> {
    let message = "the broker advertises its Pod IP: external clients cannot reach it through this `hostPort`";
    Some(Diagnostic::error(CODE, message).at(server.host_port()?.location).help(broker_address::NODE_ADDRESS_HELP))
}

/// Reports an exposed broker that advertises a cluster-internal address. For any other address, this function runs the
/// `node-port-differs` check, because clients connect to exactly `brokerIP1:listenPort`.
fn check_broker_service<'a>(context: &LintContext<'a>, service: &'a Service) -> Option<Diagnostic> {
    let exposure = service.external_exposure()?;
    let server = context.backends(service).find(|server| server.is_broker() && !server.workload.is_on_host_network)?;
    let (port, listen_port) = broker_service_port(context, server, service)?;
    if let Some((address, severity)) = describe_internal_address(context, server) {
        let message =
            msg!("the broker advertises {} and port {}, which external clients cannot reach", address, listen_port);
        let help = match exposure.as_str() {
            "NodePort" => {
                "set `brokerIP1` to the node's address, and use the same number for `listenPort`, `port`, \
                 `targetPort` and `nodePort`"
            }
            "LoadBalancer" => "set `brokerIP1` to the address of the load balancer",
            _ => "set `brokerIP1` to this address",
        };
        return Some(exposure.finding(severity, CODE, message).help(help));
    }
    node_port_differs::check_exposed_port(context, service, port, listen_port)
}

/// Reports exposed name servers whose brokers are not exposed: external clients get routes to brokers that they cannot
/// reach.
fn check_name_server_service<'a>(context: &LintContext<'a>, service: &'a Service) -> Option<Diagnostic> {
    let exposure = service.external_exposure()?;
    let name_server = context.backends(service).find(|server| server.role == Role::NameServer)?;
    let exposes_name_server_port =
        service.ports.iter().any(|port| name_server.target_port(port) == Some(ports::NAME_SERVER));
    if !exposes_name_server_port {
        return None;
    }
    let is_exposed_server = |server: &Server<'_>| {
        let mut exposed =
            context.inventory.services_of(server.workload).filter(|service| service.external_exposure().is_some());
        server.host_port().is_some()
            || exposed.any(|service| !server.is_broker() || broker_service_port(context, server, service).is_some())
    };
    let [brokers, proxies] =
        [Role::Broker, Role::Proxy].map(|role| context.servers_in_namespace(name_server.namespace(), role));
    if brokers.iter().chain(&proxies).any(|server| is_exposed_server(server)) {
        return None;
    }
    let addresses: Vec<(Message, Severity)> =
        brokers.iter().map(|broker| describe_internal_address(context, broker)).collect::<Option<_>>()?;
    let (address, _) = addresses.first()?;
    let message = msg!("external clients can reach the name server but no broker: a broker advertises {}", *address);
    let help = "expose each broker too, and set `brokerIP1` to its external address; if all clients are in-cluster, \
         stop exposing this Service";
    Some(exposure.warning(CODE, message).help(help))
}

/// Returns the Service port that targets the broker's `listenPort`, together with the value of `listenPort`.
fn broker_service_port<'s>(
    context: &LintContext<'_>,
    server: &Server<'_>,
    service: &'s Service,
) -> Option<(&'s ServicePort, u16)> {
    let listeners = context.inventory.listen_ports(server.component, service.ordinal(server.workload).unwrap_or(0));
    let discovered =
        listeners.iter().flatten().find(|(listener, _)| *listener == Listener::Main).map(|(_, port)| *port);
    // If `listenPort` is unknown, assume the default port: a Service that targets it suggests that the broker uses it.
    let listen_port = discovered.or_else(|| server.config.value("listenPort")?.parse().ok()).unwrap_or(ports::BROKER);
    let service_port = service.ports.iter().find(|port| server.target_port(port) == Some(listen_port))?;
    Some((service_port, listen_port))
}

/// Describes the broker's advertised address if it is cluster-internal. The severity is an error if external clients
/// certainly cannot reach the address, and a warning otherwise.
fn describe_internal_address(context: &LintContext<'_>, server: &Server<'_>) -> Option<(Message, Severity)> {
    if server.workload.is_on_host_network {
        return None;
    }
    if server.config.lacks_key("brokerIP1") {
        return Some(("its Pod IP".into(), Severity::Error));
    }
    let name = server.config.value("brokerIP1")?;
    let severity = if dns::is_cluster_name(name) {
        Severity::Error
    } else if context.service(None, name).is_some() && !server.is_rendered_by_rmq() {
        // External clients may have the name of the Service in their hosts files.
        Severity::Warning
    } else {
        return None;
    };
    Some((format!("`{name}`").into(), severity))
}
