//! Ports at which nobody listens, Services that lead to somebody else, and ports that should stay closed.

use std::collections::BTreeSet;

use super::{Extent, Rule, Said, Scene, Server};
use crate::analysis::discovery::{Program, Service, ServicePort, TargetPort};
use crate::analysis::lint::code::{COPIES_OPEN, NO_HTTP, NOBODY_LISTENS, ROLES_BEHIND_SERVICE};
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Diagnostic, Sentence, say};
use crate::rocketmq::{Version, ports};
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Probe(probe_in_vain),
    Rule::Server(&[Role::NameServer, Role::Broker, Role::Console], declared_in_vain),
    Rule::Port(to_nobody),
    Rule::Service(to_two_roles),
    Rule::Scene(selects_nobody),
    Rule::Server(&[Role::NameServer, Role::Broker], over_http),
    Rule::Port(copies_open),
];

/// Returns the ports on which a server listens; nothing when they are not known.
fn listens(scene: &Scene<'_>, server: &Server<'_>) -> Option<Vec<u16>> {
    // Agents and debuggers open ports of their own.
    if server.environment.mentions(&["-javaagent", "jmxremote", "jdwp", "server.port"]) || server.environment.has_more {
        return None;
    }
    if server.role == Role::Console {
        // Others build images of these names with settings of their own.
        let is = |name: &str| server.image().is_some_and(|image| image.reference.contains(name));
        let is_old = is("styletang/rocketmq-console-ng") || is("apacherocketmq/rocketmq-console");
        if !is_old && !is("apacherocketmq/rocketmq-dashboard") {
            return None;
        }
        let port = if is_old || server.version()? < Version::new(2, 1, 0) { 8080 } else { 8082 };
        let is_moved =
            server.environment.variables.iter().any(|variable| variable.name.to_ascii_uppercase().ends_with("PORT"));
        return (!is_moved && server.container.mounts.is_empty()).then(|| vec![port]);
    }
    if server.role == Role::Proxy
        && server.is_stock()
        && server.container.mounts.is_empty()
        && !server.program()?.is_broker_with_proxy()
    {
        return Some(vec![ports::PROXY_REMOTING, ports::PROXY_GRPC]);
    }
    let ordinals = 0..u32::try_from(server.part.files().len().max(1)).ok()?;
    let all: Vec<_> = ordinals.map(|ordinal| scene.found.listens(server.part, ordinal)).collect::<Option<_>>()?;
    Some(all.into_iter().flatten().map(|(_, port)| port).collect())
}

/// Returns true when no container of its Pod runs anything but RocketMQ.
fn is_alone(scene: &Scene<'_>, server: &Server<'_>) -> bool {
    server
        .pod
        .items("containers")
        .iter()
        .all(|node| scene.in_pod_of(server).any(|other| std::ptr::eq(other.node, node)))
}

/// Returns all ports of the Pod of a server; nothing where somebody else may listen.
fn open_in_pod(scene: &Scene<'_>, server: &Server<'_>) -> Option<BTreeSet<u16>> {
    let all: Vec<Vec<u16>> = scene.in_pod_of(server).map(|other| listens(scene, other)).collect::<Option<_>>()?;
    is_alone(scene, server).then(|| all.into_iter().flatten().collect())
}

/// Returns whether somebody listens at a port of the Pod of a server, where that is known.
fn hears(scene: &Scene<'_>, server: &Server<'_>, port: u16) -> Option<bool> {
    if let Some(open) = open_in_pod(scene, server) {
        return Some(open.contains(&port));
    }
    // Whatever its file says, nobody gives a server the usual port of another.
    let role =
        [(ports::NAME_SERVER, Role::NameServer), (ports::BROKER, Role::Broker)].iter().find(|(own, _)| *own == port)?.1;
    let is_sure = is_alone(scene, server)
        && scene.in_pod_of(server).all(|other| other.program().is_some() && other.role != Role::Proxy);
    let is_there = scene.has_in_pod(server, role);
    (is_there || is_sure).then_some(is_there)
}

/// Returns true when a container of the Pod gives one of its ports this name.
fn has_port(server: &Server<'_>, name: &str) -> bool {
    let ports = server.pod.items("containers").iter().flat_map(|container| container.items("ports"));
    ports.filter_map(|port| port.get("name")?.as_str()).any(|own| own == name)
}

/// Says what comes of a probe that fails for ever.
pub(super) fn consequence(probe: &str) -> Sentence {
    if probe == "readinessProbe" { "the Pod never becomes ready" } else { "the Pod is restarted for ever" }.into()
}

fn way_out(scene: &Scene<'_>, server: &Server<'_>) -> Sentence {
    match open_in_pod(scene, server) {
        Some(open) => say!("it listens at {}", open.iter().map(u16::to_string).collect::<Vec<_>>().join(", ")),
        None => "write the port on which its server listens".into(),
    }
}

pub(super) fn probe_in_vain(scene: &Scene<'_>, server: &Server<'_>, name: &str, probe: &Node) -> Said {
    let port = ["tcpSocket", "httpGet"].iter().find_map(|kind| probe.get(kind)?.get("port"))?;
    let word = port.as_word()?;
    let (message, help) = match server.container.named_port(&word).or_else(|| word.parse().ok()) {
        None if has_port(server, &word) => return None,
        None => {
            (say!("{}: no port of it is called `{}`", consequence(name), word), "write the number of the port".into())
        }
        Some(number) if !hears(scene, server, number)? => {
            (say!("{}: nobody listens at port {}", consequence(name), number), way_out(scene, server))
        }
        // Metrics are the only thing that servers say over HTTP.
        Some(number)
            if probe.get("httpGet").is_some() && server.role != Role::Console && !is_for_metrics(server, number) =>
        {
            (
                say!("the probe fails for ever: nobody speaks HTTP at port {}", number),
                "write `tcpSocket` in place of `httpGet`".into(),
            )
        }
        Some(_) => return None,
    };
    Some(Diagnostic::error(NOBODY_LISTENS, message).at(port.location).help(help))
}

fn is_for_metrics(server: &Server<'_>, port: u16) -> bool {
    server.settings.number("metricsPromExporterPort").unwrap_or(ports::METRICS.into()) == u32::from(port)
}

/// A declared port opens nothing, so that only a list without any right one is worth a word.
fn declared_in_vain(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let (open, (_, first)) = (open_in_pod(scene, server)?, server.container.ports.first()?);
    let leads_there = |service: &Service| service.ports.iter().any(|port| server.target(port) == Some(first.value));
    let is_said = scene.found.services_of(server.workload).any(|service| !service.is_headless && leads_there(service));
    let message = say!("whoever trusts this port is refused: nobody listens at port {}", first.value);
    (!is_said && server.container.ports.iter().all(|(_, port)| !open.contains(port)))
        .then(|| first.warning(NOBODY_LISTENS, message).help(way_out(scene, server)))
}

/// In a headless Service ports are words only.
fn to_nobody<'a>(scene: &Scene<'a>, service: &'a Service, port: &ServicePort) -> Said {
    if service.is_headless {
        return None;
    }
    let first = scene.behind(service).next()?;
    let (message, help) = match &port.target {
        TargetPort::Name(name) if !scene.behind(service).any(|server| has_port(server, name)) => (
            say!(
                "every connection to port {} is refused: no port of {} is called `{}`",
                port.port,
                first.workload.identity,
                name
            ),
            "write the number of the port".into(),
        ),
        _ if scene
            .behind(service)
            .all(|server| server.target(port).and_then(|own| hears(scene, server, own)) == Some(false)) =>
        {
            (
                say!(
                    "every connection to port {} is refused: nobody listens at port {} of the Pod",
                    port.port,
                    first.target(port)?
                ),
                way_out(scene, first),
            )
        }
        _ => return None,
    };
    let field = if port.target == TargetPort::Number(port.port) && port.node_port.is_some() {
        "nodePort"
    } else {
        "targetPort"
    };
    Some(Diagnostic::error(NOBODY_LISTENS, message).at(scene.place_of(service, port, field)).help(help))
}

fn to_two_roles<'a>(scene: &Scene<'a>, service: &'a Service) -> Said {
    if service.is_headless {
        return None;
    }
    let (port, right, wrong) = service.ports.iter().find_map(|port| {
        let which = |wanted| {
            scene
                .behind(service)
                .find(|server| server.target(port).and_then(|own| hears(scene, server, own)) == Some(wanted))
        };
        Some((port.port, &which(true)?.workload.identity, &which(false)?.workload.identity))
    })?;
    let message =
        say!("some connections to port {} fail: behind this Service stand Pods of {} and of {}", port, right, wrong);
    Some(
        Diagnostic::error(ROLES_BEHIND_SERVICE, message)
            .at(service.selector_at)
            .help("select by a label that only one of them has"),
    )
}

/// A Service that is meant for Pods which have none, by its name or by their port. Whoever asks name servers is told of theirs.
fn selects_nobody(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    for server in scene.servers.iter().filter(|server| server.role != Role::NameServer) {
        let workload = server.workload;
        // Of Pods that do not even fit their own workload, that is said.
        let is_whole = workload.selector.as_ref().is_none_or(|own| own.matches(&workload.labels));
        let names = workload.service_name.iter().map(|name| &name.value).chain([&workload.identity.name]);
        let mut meant = names.filter_map(|name| scene.service(server.namespace(), name));
        let service = meant.find(|service| !service.selector.is_empty() && scene.behind(service).next().is_none());
        if let Some(service) = service
            && is_whole
            && scene.found.services_of(workload).next().is_none()
            && !server.is_in("Console")
        {
            let message =
                say!("nobody is behind this Service: its selector does not fit the Pods of {}", workload.identity);
            let help = "repeat the labels of the Pod template there";
            found.push(Diagnostic::error(ROLES_BEHIND_SERVICE, message).at(service.selector_at).help(help));
        }
    }
}

/// An Ingress speaks HTTP, which of all servers only proxies and dashboards understand.
fn over_http(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_only =
        scene.in_pod_of(server).all(|other| other.role == server.role) && server.pod.items("containers").len() == 1;
    let has_more = server.program().is_some_and(Program::is_broker_with_proxy)
        || server.container.ports.iter().any(|(_, port)| port.value == 8080);
    if !is_only || has_more {
        return None;
    }
    let service = scene.found.ingress_to(server.workload)?;
    let message = say!("no client gets through: an Ingress speaks HTTP, and the {} does not", server.role.word());
    Some(
        service
            .error(NO_HTTP, message)
            .help("use a Service of type `LoadBalancer` or `NodePort`, and see `rmq addresses`"),
    )
}

/// Copies and elections know no accounts.
fn copies_open<'a>(scene: &Scene<'a>, service: &'a Service, port: &ServicePort) -> Said {
    service.door()?;
    let message = scene.behind(service).find_map(|server| {
        let own = server.target(port)?;
        let is_for_copies = match scene.found.listens(server.part, service.ordinal(server.workload).unwrap_or(0)) {
            Some(all) => all
                .iter()
                .any(|(listener, port)| *port == own && matches!(listener, Listener::Replication | Listener::Raft)),
            None => [ports::REPLICATION, ports::DLEDGER].contains(&own) && server.settings.extent != Extent::PerPod,
        };
        let is_for_votes =
            server.settings.says("controllerDLegerPeers").is_some_and(|peers| peers.contains(&format!(":{own}")));
        match server.role {
            Role::Broker if is_for_copies => {
                Some("everybody outside can copy all messages: over this port brokers copy them, without any account")
            }
            Role::Controller | Role::NameServer if is_for_votes => Some(
                "everybody outside can choose the master: controllers take orders at this port, without any account",
            ),
            _ => None,
        }
    })?;
    Some(
        Diagnostic::warning(COPIES_OPEN, message)
            .at(scene.place_of(service, port, ""))
            .help("take this port out of the Service"),
    )
}
