//! The ports on which the containers of a Pod listen.

use std::collections::BTreeSet;

use crate::cluster::Role;
use crate::diagnostic::Message;
use crate::lint::context::LintContext;
use crate::lint::server::Server;
use crate::rocketmq::{Version, ports};

/// Returns the ports on which `server` listens, or `None` if they are unknown.
fn listening_ports(context: &LintContext<'_>, server: &Server<'_>) -> Option<Vec<u16>> {
    // Java agents and debuggers open additional ports, and so may variables that are not in the input (`has_more`).
    if server.environment.mentions(&["-javaagent", "jmxremote", "jdwp", "server.port"]) || server.environment.has_more {
        return None;
    }
    if server.role == Role::Console {
        return dashboard_port(server).map(|port| vec![port]);
    }
    let is_default_proxy = server.role == Role::Proxy
        && server.uses_official_start_scripts()
        && server.container.mounts.is_empty()
        && server.program().is_some_and(|program| !program.is_broker_with_proxy());
    if is_default_proxy {
        return Some(vec![ports::PROXY_REMOTING, ports::PROXY_GRPC]);
    }
    // Each Pod may have its own config file, and therefore its own ports.
    let ordinals = 0..u32::try_from(server.component.files().len().max(1)).ok()?;
    let per_pod: Vec<_> =
        ordinals.map(|ordinal| context.inventory.listen_ports(server.component, ordinal)).collect::<Option<_>>()?;
    Some(per_pod.into_iter().flatten().map(|(_, port)| port).collect())
}

/// Returns the default port of a known RocketMQ Dashboard image, unless a variable or a mounted file may change it.
fn dashboard_port(server: &Server<'_>) -> Option<u16> {
    let has_port_variable =
        server.environment.variables.iter().any(|variable| variable.name.to_ascii_uppercase().ends_with("PORT"));
    if has_port_variable || !server.container.mounts.is_empty() {
        return None;
    }
    let is_image = |name: &str| server.image().is_some_and(|image| image.reference.contains(name));
    if is_image("styletang/rocketmq-console-ng") || is_image("apacherocketmq/rocketmq-console") {
        return Some(8080);
    }
    // Third-party images with similar names may use other ports.
    if !is_image("apacherocketmq/rocketmq-dashboard") {
        return None;
    }
    // The RocketMQ Dashboard changed its default port in 2.1.0.
    let version = server.version()?;
    Some(if version < Version::new(2, 1, 0) { 8080 } else { 8082 })
}

fn has_only_rocketmq_containers(context: &LintContext<'_>, server: &Server<'_>) -> bool {
    server.pod.containers().all(|container| context.servers_in_pod(server).any(|other| other.runs_in(container)))
}

/// Returns all ports on which the Pod of `server` listens, or `None` if an unknown process may listen too.
pub(crate) fn pod_listening_ports(context: &LintContext<'_>, server: &Server<'_>) -> Option<BTreeSet<u16>> {
    let per_server: Vec<Vec<u16>> =
        context.servers_in_pod(server).map(|other| listening_ports(context, other)).collect::<Option<_>>()?;
    has_only_rocketmq_containers(context, server).then(|| per_server.into_iter().flatten().collect::<BTreeSet<_>>())
}

/// Returns whether the Pod of `server` listens on `port`, or `None` if that is unknown.
pub(crate) fn is_listening(context: &LintContext<'_>, server: &Server<'_>, port: u16) -> Option<bool> {
    if let Some(open) = pod_listening_ports(context, server) {
        return Some(open.contains(&port));
    }
    // Even if the config is unknown, assume that no server uses the default port of another role.
    let role = match port {
        ports::NAME_SERVER => Role::NameServer,
        ports::BROKER => Role::Broker,
        _ => return None,
    };
    let are_all_processes_known = has_only_rocketmq_containers(context, server)
        && context.servers_in_pod(server).all(|other| other.program().is_some() && other.role != Role::Proxy);
    let has_role = context.pod_has_role(server, role);
    (has_role || are_all_processes_known).then_some(has_role)
}

/// Describes the effect of a probe that always fails.
pub(crate) fn probe_failure_effect(probe_name: &str) -> Message {
    if probe_name == "readinessProbe" { "the Pod never becomes ready" } else { "the container restarts in a loop" }
        .into()
}
