//! Finds the servers that clients outside Kubernetes can use without credentials.

use std::collections::BTreeMap;

use super::acl::reads_acl_file;
use crate::cluster::publication::{Publication, Route};
use crate::cluster::{Cluster, Fact, Listener, Role};
use crate::diagnostic::{Message, msg};
use crate::discovery::Service;
use crate::k8s::load_balancer::{self, SOURCE_RANGES_ANNOTATION, is_internal_annotation, restricts_sources};
use crate::lint::context::LintContext;
use crate::lint::server::Server;
use crate::rocketmq::{Version, ports};
use crate::values::{Exposure, ServiceType};
use crate::yaml::{Mapping, Node};

/// How a port is exposed.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Entrance {
    /// A load balancer that any address can reach.
    PublicLoadBalancer,
    InternalLoadBalancer,
    NodePort,
    HostNetwork,
    HostPort,
    ExternalIp,
    Ingress,
    /// A route of the Gateway API.
    Route,
    Gateway,
}

/// A kind of server that does not, or may not, authenticate its clients.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum OpenServer {
    NameServer,
    Broker,
    Proxy,
    /// A broker or proxy whose config is not in the input.
    Unknown,
}

/// One exposed, unauthenticated kind of server.
pub(crate) struct OpenPort {
    pub(crate) entrance: Entrance,
    pub(crate) server: OpenServer,
    /// The field that exposes it.
    pub(crate) field: Fact<()>,
}

impl OpenPort {
    pub(crate) fn message(&self) -> Message {
        let entrance = match self.entrance {
            Entrance::PublicLoadBalancer => msg!("a load balancer that any address can reach"),
            Entrance::InternalLoadBalancer => msg!("an internal load balancer"),
            Entrance::NodePort => msg!("a node port"),
            Entrance::HostNetwork => msg!("the host network"),
            Entrance::HostPort => msg!("a host port"),
            Entrance::ExternalIp => msg!("an external IP address"),
            Entrance::Ingress => msg!("an Ingress"),
            Entrance::Route => msg!("a Gateway"),
            Entrance::Gateway => msg!("a TCP gateway"),
        };
        match self.server {
            OpenServer::NameServer => {
                msg!(
                    "name servers are exposed through {}: any client can read their routes, and change them unless rmq's ACL is on",
                    entrance
                )
            }
            OpenServer::Broker => {
                msg!("brokers without ACL are exposed through {}: any client can read and delete messages", entrance)
            }
            OpenServer::Proxy => {
                msg!("proxies without ACL are exposed through {}: any client can produce and consume", entrance)
            }
            OpenServer::Unknown => {
                msg!("servers are exposed through {}, and the input does not show whether they have ACL", entrance)
            }
        }
    }
}

pub(crate) fn in_values(cluster: &Cluster) -> Vec<OpenPort> {
    let exposure = &cluster.external.exposure;
    let (to_name_servers, to_brokers) = match **exposure {
        Exposure::Inside => (None, None),
        Exposure::NodePort => (Some(Entrance::NodePort), Some(Entrance::NodePort)),
        Exposure::HostNetwork => (Some(Entrance::NodePort), Some(Entrance::HostNetwork)),
        Exposure::LoadBalancer => {
            (widest_load_balancer(cluster, Role::NameServer), widest_load_balancer(cluster, Role::Broker))
        }
    };
    let mut open = Vec::new();
    if let Some(entrance) = to_name_servers.filter(|_| !cluster.shares_name_servers()) {
        open.push(OpenPort { entrance, server: OpenServer::NameServer, field: exposure.with(()) });
    }
    let has_acl = cluster.brokers.config_switch("authenticationEnabled").unwrap_or(cluster.enforces_acl())
        || (cluster.version.reads_acl_file() && cluster.brokers.config_switch("aclEnable") == Some(true));
    if !has_acl && let Some(entrance) = to_brokers {
        let server = if cluster.brokers.config_secret.is_empty() { OpenServer::Broker } else { OpenServer::Unknown };
        open.push(OpenPort { entrance, server, field: exposure.with(()) });
    }
    if let Some(proxies) = cluster.proxies.as_ref().filter(|_| !cluster.enforces_acl()) {
        let entrance = match *proxies.service {
            ServiceType::ClusterIp => proxies.entrance.as_ref().map(|_| Entrance::Gateway),
            ServiceType::NodePort => Some(Entrance::NodePort),
            ServiceType::LoadBalancer => widest_load_balancer(cluster, Role::Proxy),
        };
        let field = proxies.service.with(());
        open.extend(entrance.map(|entrance| OpenPort { entrance, server: OpenServer::Proxy, field }));
        for Publication { host, route, .. } in cluster.proxy_publications() {
            let entrance = if matches!(route, Route::Ingress { .. }) { Entrance::Ingress } else { Entrance::Route };
            open.push(OpenPort { entrance, server: OpenServer::Proxy, field: host.with(()) });
        }
    }
    open
}

/// Returns the entrance of the component's load balancer that the most clients can reach.
fn widest_load_balancer(cluster: &Cluster, role: Role) -> Option<Entrance> {
    let mut widest = None;
    for service in cluster.load_balancers(role) {
        let annotations = cluster.load_balancer_annotations(&service);
        let mut ranges: Vec<&str> = cluster.external.load_balancer.source_ranges.iter().map(String::as_str).collect();
        if ranges.is_empty()
            && let Some(list) = annotations.get(SOURCE_RANGES_ANNOTATION)
        {
            ranges.extend(list.split(','));
        }
        let is_internal = annotations.iter().any(|(key, value)| is_internal_annotation(key, value));
        if widest != Some(Entrance::PublicLoadBalancer) {
            widest = load_balancer_entrance(&ranges, is_internal).or(widest);
        }
    }
    widest
}

/// Lists each way in which a server is exposed once, even if each of its Pods has a Service.
pub(crate) fn in_manifests(context: &LintContext<'_>) -> Vec<OpenPort> {
    let mut open = Vec::new();
    let backends = ingress_backends(context);
    for server in &context.servers {
        let Some(kind) = open_server(server) else { continue };
        let mut found: Vec<(Entrance, Fact<()>)> = Vec::new();
        for service in context.inventory.services_of(server.workload) {
            if server.role == Role::Proxy {
                let backend = backends.get(&(service.identity.namespace.clone(), service.identity.name.clone()));
                found.extend(backend.cloned());
            }
            if let Some(field) = service.external_exposure()
                && let Some(entrance) = service_entrance(context, service)
                && found.iter().all(|(earlier, _)| *earlier != entrance)
            {
                let ports = client_ports(context, server, service.ordinal(server.workload).unwrap_or(0));
                if service.ports.iter().filter_map(|port| server.target_port(port)).any(|port| ports.contains(&port)) {
                    found.push((entrance, field.with(())));
                }
            }
        }
        found.extend(host_entrance(context, server));
        open.extend(found.into_iter().map(|(entrance, field)| OpenPort { entrance, server: kind, field }));
    }
    open
}

/// Returns the Services to which an Ingress or a Gateway routes anything but metrics, by namespace and name.
fn ingress_backends(context: &LintContext<'_>) -> BTreeMap<(Option<String>, String), (Entrance, Fact<()>)> {
    let mut services = BTreeMap::new();
    for object in context.objects() {
        let Some(spec) = object.node.get("spec").filter(|_| object.identity.is_kind("networking.k8s.io", "Ingress"))
        else {
            continue;
        };
        let paths = spec.items("rules").iter().filter_map(|rule| rule.get("http")).flat_map(|http| http.items("paths"));
        for backend in paths.filter_map(|path| path.get("backend")).chain(spec.get("defaultBackend")) {
            if let Some(service) = backend.get("service")
                && let Some(node) = service.get("name")
                && let Some(name) = node.as_str()
                && service.get_path(&["port", "name"]).and_then(Node::as_str) != Some("metrics")
            {
                let field = Fact { value: (), field: "backend".to_owned(), location: node.location, section: None };
                services.insert((object.identity.namespace.clone(), name.to_owned()), (Entrance::Ingress, field));
            }
        }
    }
    for route in context.inventory.ingresses.iter().filter(|route| route.identity.kind == "GRPCRoute") {
        for backend in &route.services {
            services
                .insert((route.identity.namespace.clone(), backend.value.clone()), (Entrance::Route, backend.with(())));
        }
    }
    services
}

fn host_entrance(context: &LintContext<'_>, server: &Server<'_>) -> Option<(Entrance, Fact<()>)> {
    let (entrance, name, node) = if let Some(node) = server.pod.host_network() {
        (Entrance::HostNetwork, "hostNetwork", node)
    } else {
        let node = server.container_spec.ports().find_map(|port| {
            let host_port = port.host_port()?;
            let number = port.container_port()?.scalar_to_string()?.parse().ok()?;
            client_ports(context, server, 0).contains(&number).then_some(host_port)
        })?;
        (Entrance::HostPort, "hostPort", node)
    };
    Some((entrance, Fact { value: (), field: name.to_owned(), location: node.location, section: None }))
}

/// Returns `None` for a load balancer with source ranges.
fn load_balancer_entrance(ranges: &[&str], is_internal: bool) -> Option<Entrance> {
    if restricts_sources(ranges) {
        return None;
    }
    Some(if is_internal { Entrance::InternalLoadBalancer } else { Entrance::PublicLoadBalancer })
}

fn service_entrance(context: &LintContext<'_>, service: &Service) -> Option<Entrance> {
    match service.kind.as_str() {
        "NodePort" => Some(Entrance::NodePort),
        "LoadBalancer" => {
            let object = context.object(&service.place)?;
            let annotations = object.get_path(&["metadata", "annotations"]).and_then(Node::as_mapping);
            let is_internal = annotations
                .into_iter()
                .flat_map(Mapping::iter)
                .any(|entry| is_internal_annotation(&entry.key, &entry.value.scalar_to_string().unwrap_or_default()));
            load_balancer_entrance(&load_balancer::source_ranges(object), is_internal)
        }
        _ => Some(Entrance::ExternalIp),
    }
}

/// Returns `None` if the server authenticates its clients, or serves none.
fn open_server(server: &Server<'_>) -> Option<OpenServer> {
    let config = &server.config;
    let supports_acl_file = server.version().is_none_or(Version::reads_acl_file);
    let (kind, file_key, has_acl_file) = match server.role {
        Role::NameServer => return Some(OpenServer::NameServer),
        Role::Broker => (OpenServer::Broker, "aclEnable", reads_acl_file(server)),
        Role::Proxy => (OpenServer::Proxy, "enableACL", supports_acl_file && config.is_on("enableACL")),
        _ => return None,
    };
    let supports_acl_2 = server.version().is_none_or(|version| version >= Version::new(5, 3, 0));
    if has_acl_file || (supports_acl_2 && config.is_on("authenticationEnabled")) {
        return None;
    }
    let is_known = ["authenticationEnabled", file_key].iter().all(|key| config.value_or(key, "false").is_some());
    Some(if is_known { kind } else { OpenServer::Unknown })
}

/// Returns the ports on which one Pod of a server accepts clients. Assumes the defaults where the config is unknown.
fn client_ports(context: &LintContext<'_>, server: &Server<'_>, ordinal: u32) -> Vec<u16> {
    if let Some(mut listeners) = context.inventory.listen_ports(server.component, ordinal) {
        listeners.retain(|(listener, _)| matches!(listener, Listener::Main | Listener::Vip | Listener::Grpc));
        return listeners.into_iter().map(|(_, port)| port).collect();
    }
    let configured = server.config.value("listenPort").and_then(|port| port.trim().parse().ok());
    if server.role == Role::NameServer {
        return vec![configured.unwrap_or(ports::NAME_SERVER)];
    }
    let main = configured.unwrap_or(ports::BROKER);
    [main, ports::PROXY_GRPC, ports::PROXY_REMOTING].into_iter().chain(ports::vip(main)).collect()
}
