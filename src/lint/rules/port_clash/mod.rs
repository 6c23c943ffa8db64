//! Two Services with the same node port, or two listeners on the same port in one Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Service" (type NodePort).
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerController.java`, lines 274-276: the second port of a broker.

use std::collections::{BTreeMap, BTreeSet};

use super::{Check, LintContext, ModelCheck, Rule, node_port_out_of_range};
use crate::cluster::node_ports::{MIN_PORT_STEP, NodePort, auxiliary_ports, node_ports};
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, Message, msg};
use crate::discovery::{ObjectPath, Service, ServicePort, is_rendered_by_rmq};
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 504, name: "port-clash" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "the API server itself rejects the second Service")),
    manifest_checks: &[Check::Global(check_services)],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check_node_ports(cluster, diagnostics);
    check_broker_ports(cluster, diagnostics);
    check_name_server_port(cluster, diagnostics);
    check_metrics_port(cluster, diagnostics);
}

/// Reports the first node port that the values assign twice.
fn check_node_ports(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut first_use_by_number: BTreeMap<u32, NodePort> = BTreeMap::new();
    for port in node_ports(cluster) {
        let Some(first) = first_use_by_number.get(&port.port.value) else {
            first_use_by_number.insert(port.port.value, port);
            continue;
        };
        let (cause, help) = suggest_fix(cluster, first, &port);
        diagnostics.push(
            cause
                .error(CODE, msg!("`{}` and `{}` have the same node port {}", first.owner, port.owner, port.port.value))
                .label(first.port.location, msg!("the ports of `{}`", first.owner))
                .note(describe_port_allocation(first, &port))
                .help(help),
        );
        return;
    }
}

/// Reports a name server port that clashes with the port of the controller embedded in the name server.
fn check_name_server_port(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let port = &cluster.name_servers.port;
    if cluster.has_embedded_controllers() && **port == ports::CONTROLLER {
        diagnostics.push(
            port.error(CODE, msg!("name server port {} conflicts with the embedded controller's port", **port))
                .help(msg!("set `namesrv.port` to another port, such as {}", ports::NAME_SERVER)),
        );
    }
}

/// Reports a metrics port that clashes with another port of a proxy or controller.
fn check_metrics_port(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    // `Metrics::Brokers` selects RocketMQ's built-in metrics, which the servers expose on their own Pods.
    if !matches!(cluster.metrics, Metrics::Brokers(_)) {
        return;
    }
    let metrics_port = &cluster.monitoring.port;
    let proxy_ports = cluster.proxies.iter().flat_map(|proxies| [ports::PROXY_GRPC, *proxies.remoting_port]);
    let controller_ports = cluster.controllers.iter().map(|_| ports::CONTROLLER);
    let name_server_port = cluster.has_embedded_controllers().then_some(*cluster.name_servers.port);
    let used_by_proxies = proxy_ports.map(|port| (port, "a proxy"));
    let used_by_controllers = controller_ports.chain(name_server_port).map(|port| (port, "a controller"));
    let mut used_ports = used_by_proxies.chain(used_by_controllers);
    let Some((port, owner)) = used_ports.find(|(port, _)| *port == metrics_port.value) else { return };
    let message = msg!("the metrics port conflicts with another port: {} already listens on {}", owner, port);
    let help = msg!("set `metrics.port` to another port, such as {}", ports::METRICS);
    diagnostics.push(metrics_port.error(CODE, message).help(help));
}

/// Reports a broker port that clashes with another port in the Pod. The broker also listens on `listenPort - 2`, the
/// VIP channel.
fn check_broker_ports(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let first_port = &cluster.brokers.first_port;
    let members = cluster.groups.iter().flat_map(|group| group.members.iter().map(move |member| (group, member)));
    for (group, member) in members {
        if member.port <= 2 {
            diagnostics.push(
                first_port
                    .error(
                        CODE,
                        msg!(
                            "port {} of `{}` is too low: the VIP channel port (port - 2) is invalid",
                            member.port,
                            member.pod
                        ),
                    )
                    .note("a broker exits at startup if it cannot listen on the VIP channel port")
                    .help("set `broker.port` to 1024 or more"),
            );
            return;
        }
        let is_broker_port = |port: u32| port == member.port || port.checked_add(2) == Some(member.port);
        let Some((port, purpose)) = auxiliary_ports(cluster, group).find(|(port, _)| is_broker_port(*port)) else {
            continue;
        };
        diagnostics.push(
            first_port
                .error(CODE, msg!("a broker port in Pod `{}` conflicts with {} {}", member.pod, purpose, port))
                .note(msg!("the broker listens on port {} and on that port minus 2 (VIP channel)", member.port))
                .help("change `broker.port`"),
        );
        return;
    }
}

/// Returns the formulas that produce the two node ports, or one formula if both are the same.
fn describe_port_allocation(first: &NodePort, second: &NodePort) -> Message {
    if first.formula == second.formula {
        return first.formula.clone();
    }
    msg!("{}; {}", first.formula, second.formula)
}

/// Returns the values field that causes a node port clash, and the help text. If two brokers clash, the field is the
/// port step or the group stride. Otherwise it is one of the base ports. The `Fact<()>` carries only the field's name
/// and location.
fn suggest_fix(cluster: &Cluster, first: &NodePort, second: &NodePort) -> (Fact<()>, Message) {
    let brokers = &cluster.brokers;
    if first.port.field != second.port.field {
        let help =
            msg!("change `{}` or `{}` so that the port ranges do not overlap", first.port.field, second.port.field);
        return (second.port.with(()), help);
    }
    if *brokers.replicas > 1 && *brokers.port_step < MIN_PORT_STEP {
        return (brokers.port_step.with(()), msg!("set `{}` or more", Edit::set("broker.portStep", MIN_PORT_STEP)));
    }
    let help = "increase `broker.groupPortStride` to fit the ports of all replicas in a group";
    (brokers.group_port_stride.with(()), help.into())
}

/// Reports node ports that are in use or out of range. Each Service gets at most one finding, which points at the first
/// such port and labels the others.
fn check_services(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let rocketmq_services: BTreeSet<&ObjectPath> = context.services().map(|service| &service.place).collect();
    let components = &context.inventory.parts;
    let is_relevant = |service: &&Service| {
        let has_rocketmq_port =
            service.ports.iter().any(|port| matches!(port.port, ports::NAME_SERVER | ports::BROKER));
        // Skip Services that `rmq` rendered: the values may configure another node port range, and are validated
        // separately.
        let is_rendered = context.object(&service.place).is_some_and(is_rendered_by_rmq);
        !is_rendered && (rocketmq_services.contains(&service.place) || (has_rocketmq_port && !components.is_empty()))
    };
    for service in context.inventory.services.iter().filter(is_relevant) {
        let mut seen_node_ports = BTreeSet::new();
        let mut problems =
            service.ports.iter().filter_map(|port| check_service_port(context, service, port, &mut seen_node_ports));
        let Some(first_problem) = problems.next() else { continue };
        findings.push(problems.fold(first_problem, |finding, next| finding.label(next.location, "the same here")));
    }
}

/// Reports a node port that is in use or out of range. `seen_node_ports` holds the node ports already checked in this
/// Service.
fn check_service_port(
    context: &LintContext<'_>,
    service: &Service,
    port: &ServicePort,
    seen_node_ports: &mut BTreeSet<(u16, String)>,
) -> Option<Diagnostic> {
    // 0 lets Kubernetes allocate a port.
    let number = port.node_port.as_ref().filter(|number| number.value > 0)?;
    let protocol = context.port_node(service, port).and_then(|node| node.get("protocol")?.as_str()).unwrap_or("TCP");
    let is_duplicate = !seen_node_ports.insert((number.value, protocol.to_owned()));
    if let Some(owner) = context.inventory.node_ports.get(number)
        && (is_duplicate || *owner != service.identity)
    {
        let message =
            msg!("Kubernetes rejects this Service: node port {} is already used by `{}`", number.value, owner);
        return Some(Diagnostic::error(CODE, message).at(number.location).help("choose a different value"));
    }
    node_port_out_of_range::check_default_range(number)
}
