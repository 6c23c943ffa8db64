//! What clients are told as the address of a broker or a proxy, and whether they get there.

use super::{BROKERS, Extent, Rule, Said, Scene, Server, Settings, hosts};
use crate::analysis::discovery::{Service, ServicePort};
use crate::analysis::lint::code::{BROKER_ADDRESS, INSIDE_ADDRESS, LOOPBACK_ADDRESS, NODE_PORT_DIFFERS, PROXY_ADDRESS};
use crate::analysis::lint::settings::is_open;
use crate::cluster::{ConfigEntry, Listener, Role};
use crate::diagnostic::{Diagnostic, Sentence, Severity, say};
use crate::rocketmq::ports;

pub(super) const RULES: &[Rule] = &[
    Rule::Line(no_address),
    Rule::Server(BROKERS, unresolved),
    Rule::Server(BROKERS, shared),
    Rule::Server(BROKERS, on_node),
    Rule::Service(broker_behind_door),
    Rule::Service(name_server_behind_door),
    Rule::Port(proxy_behind_door),
];

fn no_address(file: &Settings, entry: &ConfigEntry) -> Said {
    if file.role != Role::Broker {
        return None;
    }
    let address = entry.value.trim();
    if entry.key.value == "brokerIP2" && hosts::is_loopback(address) {
        let message = say!("no replica copies from this broker: each is told `{}`, and asks itself", address);
        return Some(
            entry
                .value
                .error(LOOPBACK_ADDRESS, message)
                .help("take `brokerIP2` out: it is the address of the Pod then"),
        );
    }
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    let has_port = !host.contains(':') && !hosts::is_placeholder(host) && port.parse::<u16>().is_ok();
    let (code, message) = match () {
        () if entry.key.value != "brokerIP1" => return None,
        () if hosts::is_loopback(address) || (has_port && hosts::is_loopback(host)) => {
            (LOOPBACK_ADDRESS, say!("every client is told `{}`, and connects to itself", address))
        }
        () if has_port => (
            LOOPBACK_ADDRESS,
            say!("no client finds the broker: RocketMQ puts its port behind `{}` once more", address),
        ),
        () if file.extent == Extent::Whole && hosts::is_placeholder(address) => (
            BROKER_ADDRESS,
            "clients cannot connect to the broker: `brokerIP1` is not a host name or an IP address".into(),
        ),
        () => return None,
    };
    let help = "write the address at which clients reach this broker, without a port; without `brokerIP1` it is that of its Pod";
    Some(entry.value.error(code, message).help(help))
}

/// A short name can stand in the hosts files of all clients.
fn unresolved(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let entry = server.settings.get("brokerIP1").filter(|entry| entry.value.contains(".svc"))?;
    let host = entry.value.trim();
    let (_, why, help) = hosts::of_pod(scene, server, host).or_else(|| hosts::of_service(scene, server, host))?;
    Some(entry.value.error(BROKER_ADDRESS, say!("no client finds the broker: {}", why)).help(help))
}

/// Name servers keep one broker for each address.
fn shared<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let address = |server: &Server<'_>| {
        let own = &server.settings;
        let host =
            own.says("brokerIP1").filter(|host| !host.is_empty() && !is_open(host) && own.extent != Extent::PerPod)?;
        Some(format!("{host}:{}", own.says_or("listenPort", "10911")?))
    };
    let (own, near) = (address(server)?, scene.near(server.namespace(), Role::Broker));
    let mut before = near.iter().take_while(|other| !std::ptr::eq(**other, server));
    let is_sure = matches!(server.settings.extent, Extent::Whole | Extent::Completed(Some(_)));
    let is_shared = server.workload.count() > 1 || before.any(|other| address(other).as_ref() == Some(&own));
    let message = say!("clients end at the wrong broker: several tell them `{}`", own);
    let help = "give each broker a `brokerIP1` or a `listenPort` of its own";
    (is_sure && is_shared)
        .then(|| Some(server.settings.get("brokerIP1")?.value.error(BROKER_ADDRESS, message).help(help)))?
}

/// The ports of a node are for clients outside, who need its address.
fn on_node(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let help = "set `brokerIP1` to the address of the node";
    if !server.settings.lacks("brokerIP1") {
        return None;
    }
    if let Some(field) = server.host_network() {
        let message = "clients can be told an address of Docker or of the Pod network: without `brokerIP1`, the broker takes any address of its node";
        return Some(Diagnostic::warning(BROKER_ADDRESS, message).at(field.location).help(help));
    }
    let message = "no client outside reaches the broker at this port: name servers tell them the address of its Pod";
    Some(Diagnostic::error(INSIDE_ADDRESS, message).at(server.host_port()?.location).help(help))
}

/// Returns the port of a Service that leads to the port which a broker tells clients, with that port.
fn main_port<'s>(scene: &Scene<'_>, server: &Server<'_>, service: &'s Service) -> Option<(&'s ServicePort, u16)> {
    let listens = scene.found.listens(server.part, service.ordinal(server.workload).unwrap_or(0));
    let known = listens.iter().flatten().find(|(listener, _)| *listener == Listener::Main).map(|(_, port)| *port);
    // Whatever its file says: if it does not listen at the usual port, a Service for that port is of no use either.
    let main = known.or_else(|| server.settings.says("listenPort")?.parse().ok()).unwrap_or(ports::BROKER);
    Some((service.ports.iter().find(|port| server.target(port) == Some(main))?, main))
}

/// Returns what a broker tells clients where only Pods can use it, and how sure it is that others cannot.
fn inside_address(scene: &Scene<'_>, server: &Server<'_>) -> Option<(Sentence, Severity)> {
    match server.settings.says("brokerIP1") {
        _ if server.workload.is_on_host_network => None,
        _ if server.settings.lacks("brokerIP1") => Some(("the address of its Pod".into(), Severity::Error)),
        Some(name) if name.contains(".svc") => Some((format!("`{name}`").into(), Severity::Error)),
        // Somebody can have written the name of a Service into the hosts files of all clients.
        Some(name) if scene.service(None, name).is_some() && !server.is_rendered() => {
            Some((format!("`{name}`").into(), Severity::Warning))
        }
        _ => None,
    }
}

/// Clients get `brokerIP1:listenPort`, and dial just that.
fn broker_behind_door<'a>(scene: &Scene<'a>, service: &'a Service) -> Said {
    let door = service.door()?;
    let server = scene.behind(service).find(|server| server.is_broker() && !server.workload.is_on_host_network)?;
    let ((port, main), is_node_port) = (main_port(scene, server, service)?, door.as_str() == "NodePort");
    if let Some((told, severity)) = inside_address(scene, server) {
        let message = say!("no client outside reaches the broker: name servers tell them {}, and port {}", told, main);
        let help = match door.as_str() {
            "NodePort" => {
                "set `brokerIP1` to the address of the node, and `listenPort`, `port`, `targetPort` and `nodePort` to one number"
            }
            "LoadBalancer" => "set `brokerIP1` to the address of the load balancer",
            _ => "set `brokerIP1` to this address",
        };
        return Some(door.finding(severity, INSIDE_ADDRESS, message).help(help));
    }
    let opened = if is_node_port { port.node_port.as_ref().map(|port| port.value) } else { Some(port.port) };
    // A load balancer has node ports too.
    if opened == Some(main) || port.node_port.as_ref().is_some_and(|port| port.value == main) {
        return None;
    }
    let opened: Sentence = opened.map_or_else(|| "one that Kubernetes chooses".into(), |port| port.to_string().into());
    let (message, field) = if is_node_port {
        (
            say!("no client outside reaches the broker: they are told port {}, and the nodes open {}", main, opened),
            "nodePort",
        )
    } else {
        (
            say!(
                "no client outside reaches the broker: they are told port {}, and this Service opens {}",
                main,
                opened
            ),
            "port",
        )
    };
    let help = "set `listenPort`, `port`, `targetPort` and `nodePort` to one number";
    Some(Diagnostic::error(NODE_PORT_DIFFERS, message).at(scene.place_of(service, port, field)).help(help))
}

/// A name server only tells where the brokers are.
fn name_server_behind_door<'a>(scene: &Scene<'a>, service: &'a Service) -> Said {
    let door = service.door()?;
    let registry = scene.behind(service).find(|server| server.role == Role::NameServer)?;
    service.ports.iter().find(|port| registry.target(port) == Some(ports::NAME_SERVER))?;
    let has_door = |server: &Server<'_>| {
        let mut open = scene.found.services_of(server.workload).filter(|service| service.door().is_some());
        server.host_port().is_some()
            || open.any(|service| !server.is_broker() || main_port(scene, server, service).is_some())
    };
    let [brokers, proxies] = [Role::Broker, Role::Proxy].map(|role| scene.near(registry.namespace(), role));
    if brokers.iter().chain(&proxies).any(|server| has_door(server)) {
        return None;
    }
    let told: Vec<(Sentence, Severity)> =
        brokers.iter().map(|broker| inside_address(scene, broker)).collect::<Option<_>>()?;
    let message = say!("clients outside reach the name server, and then no broker: they are told {}", told.first()?.0);
    let help = "open each broker too, and set `brokerIP1` to its address outside; if all clients are inside, close this Service";
    Some(door.warning(INSIDE_ADDRESS, message).help(help))
}

/// A proxy sends clients that speak gRPC to its own port, and others to `remotingAccessAddr` and its port.
fn proxy_behind_door<'a>(scene: &Scene<'a>, service: &'a Service, port: &ServicePort) -> Said {
    let is_node_port = service.door()?.as_str() == "NodePort";
    // Without an option and a volume, a proxy has the file of its image, which says nothing of addresses.
    let is_usual = |server: &Server<'_>| {
        let is_told = server.environment.mentions(&["-pc", "--proxyConfigPath"])
            || server.container.mounts.iter().any(|mount| ["json", "conf"].iter().any(|end| mount.path.ends_with(end)));
        !is_told
            && server.program().is_some_and(|program| program.role == Role::Proxy || program.is_broker_with_proxy())
    };
    let is_known = |server: &&Server<'_>| {
        is_usual(server) || (server.role == Role::Proxy && server.settings.extent != Extent::Unknown)
    };
    let server = scene.behind(service).find(is_known)?;
    let (file, own) = (&server.settings, server.target(port)?);
    let is = |key, default: u16| file.number(key).unwrap_or(default.into()) == u32::from(own);
    let is_same =
        if is_node_port { port.node_port.as_ref().is_some_and(|port| port.value == own) } else { port.port == own };
    let is_off = is_usual(server) || file.says_or("useEndpointPortFromRequest", "false") == Some("false");
    let (message, help) = if is("grpcServerPort", ports::PROXY_GRPC) && !is_same && is_off {
        (
            say!(
                "clients outside that speak gRPC lose the proxy after their first question: it sends them to port {}",
                own
            ),
            "set `\"useEndpointPortFromRequest\": true` in the file of the proxy",
        )
    } else if is("remotingListenPort", ports::PROXY_REMOTING)
        && (!is_same || is_usual(server) || file.lacks("remotingAccessAddr"))
    {
        (
            say!("clients outside that speak remoting are sent to port {} of the Pod, which they do not reach", own),
            "set `remotingAccessAddr` to the address outside, and `remotingListenPort` to the port that is open there",
        )
    } else {
        return None;
    };
    Some(Diagnostic::error(PROXY_ADDRESS, message).at(scene.place_of(service, port, "nodePort")).help(help))
}
