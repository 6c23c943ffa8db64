//! A probe, container port or Service that targets a port on which no process listens.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::discovery::{Service, ServicePort, TargetPort};
use crate::k8s::view::Container;
use crate::lint::shared::ports::{is_listening, pod_listening_ports, probe_failure_effect};
use crate::rocketmq::ports;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 516, name: "nobody-listens" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Probe(check_probe),
        Check::Server(&[Role::NameServer, Role::Broker, Role::Console], check_container_ports),
        Check::Port(check_service_port),
    ],
    suppresses: &[],
};

/// Reports a probe whose port is undefined or has no listener, and an HTTP probe on a port that does not serve HTTP.
pub(super) fn check_probe(
    context: &LintContext<'_>,
    server: &Server<'_>,
    probe_name: &str,
    probe: &Node,
) -> Option<Diagnostic> {
    let port = ["tcpSocket", "httpGet"].iter().find_map(|kind| probe.get(kind)?.get("port"))?;
    let port_text = port.scalar_to_string()?;
    let error = |message| Diagnostic::error(CODE, message).at(port.location);
    let Some(number) = server.container.named_port(&port_text).or_else(|| port_text.parse().ok()) else {
        // Skip a port name that another container of the Pod declares.
        if has_named_port(server, &port_text) {
            return None;
        }
        let message = msg!("{}: the container has no port named `{}`", probe_failure_effect(probe_name), port_text);
        return Some(error(message).help("use the port number"));
    };
    let has_listener = is_listening(context, server, number)?;
    if !has_listener {
        let message = msg!("{}: no process listens on port {}", probe_failure_effect(probe_name), number);
        return Some(error(message).help(listening_ports_help(context, server)));
    }
    // Apart from the dashboard, RocketMQ servers serve HTTP only on the metrics port.
    let serves_http = server.role == Role::Console || is_metrics_port(server, number);
    if probe.get("httpGet").is_some() && !serves_http {
        let message = msg!("port {} does not serve HTTP: the probe always fails", number);
        return Some(error(message).help("replace `httpGet` with `tcpSocket`"));
    }
    None
}

/// Reports a container that listens on none of its declared ports. A single wrong `containerPort` is harmless, because
/// the field is only informational.
fn check_container_ports(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let listening_ports = pod_listening_ports(context, server)?;
    if server.container.ports.iter().any(|(_, port)| listening_ports.contains(port)) {
        return None;
    }
    let (_name, first_port) = server.container.ports.first()?;
    let targets_port =
        |service: &Service| service.ports.iter().any(|port| server.target_port(port) == Some(first_port.value));
    let is_reported_at_service =
        context.inventory.services_of(server.workload).any(|service| !service.is_headless && targets_port(service));
    if is_reported_at_service {
        return None;
    }
    let message = msg!("no process listens on container port {}: connections to it are refused", first_port.value);
    Some(first_port.warning(CODE, message).help(listening_ports_help(context, server)))
}

/// Reports a Service port if no process listens on its `targetPort`.
/// Skips headless Services, because their ports are only informational.
fn check_service_port<'a>(context: &LintContext<'a>, service: &'a Service, port: &ServicePort) -> Option<Diagnostic> {
    if service.is_headless {
        return None;
    }
    let first_backend = context.backends(service).next()?;
    let has_no_listener = |server: &Server<'a>| {
        server.target_port(port).is_some_and(|target| is_listening(context, server, target) == Some(false))
    };
    let (message, help) = if let TargetPort::Name(name) = &port.target
        && !context.backends(service).any(|server| has_named_port(server, name))
    {
        let workload = &first_backend.workload.identity;
        let message = msg!("connections to port {} are refused: {} has no port named `{}`", port.port, workload, name);
        (message, "use the port number".into())
    } else if context.backends(service).all(has_no_listener) {
        let target = first_backend.target_port(port)?;
        let message =
            msg!("connections to port {} are refused: no process listens on target port {}", port.port, target);
        (message, listening_ports_help(context, first_backend))
    } else {
        return None;
    };
    // The field of the Service port that the finding points at.
    let field = if port.target == TargetPort::Number(port.port) && port.node_port.is_some() {
        "nodePort"
    } else {
        "targetPort"
    };
    Some(Diagnostic::error(CODE, message).at(context.port_location(service, port, field)).help(help))
}

/// Returns true if any container in the server's Pod declares a port with this name.
fn has_named_port(server: &Server<'_>, name: &str) -> bool {
    let ports = server.pod.containers().flat_map(Container::ports);
    ports.filter_map(|port| port.name()?.as_str()).any(|port_name| port_name == name)
}

fn listening_ports_help(context: &LintContext<'_>, server: &Server<'_>) -> Message {
    match pod_listening_ports(context, server) {
        Some(open) => msg!(
            "use a port that the Pod listens on: {}",
            open.iter().map(u16::to_string).collect::<Vec<_>>().join(", ")
        ),
        None => "use the port that the server listens on".into(),
    }
}

fn is_metrics_port(server: &Server<'_>, port: u16) -> bool {
    server.config.number("metricsPromExporterPort").unwrap_or(ports::METRICS.into()) == u32::from(port)
}
