//! The routes to a port of a Pod, from inside and from outside the Kubernetes cluster.

use std::net::IpAddr;

use super::topology::{ClusterDnsName, Topology};
use crate::cluster::{Listener, Role};
use crate::discovery::Service;
use crate::discovery::server::{Server, has_placeholder};
use crate::k8s::load_balancer;

/// How in-cluster clients reach a Pod: through the DNS name of a Service, or of the Pod itself.
#[derive(Clone, Copy)]
pub(super) struct InternalRoute<'a> {
    pub(super) service: &'a Service,
    /// The port that clients connect to.
    pub(super) port: u16,
    /// True if clients use the DNS name of the Pod, and not that of the Service.
    pub(super) is_pod_name: bool,
}

/// How clients outside the Kubernetes cluster reach a Pod.
#[derive(Clone, Copy)]
pub(super) struct ExternalRoute<'a> {
    pub(super) kind: RouteKind,
    /// The Service; `None` for the host network and for a `hostPort`.
    pub(super) service: Option<&'a Service>,
    /// The port that clients connect to; `None` if Kubernetes assigns it.
    pub(super) port: Option<u16>,
}

/// How a Pod is exposed outside the Kubernetes cluster. `Host` means `hostNetwork` or `hostPort`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RouteKind {
    Host,
    NodePort,
    LoadBalancer,
    ExternalIp,
}

/// The host that a broker registers, or that a proxy returns to remoting clients.
pub(super) enum AdvertisedHost<'a> {
    /// The manifests do not show the advertised host.
    Unknown,
    /// The default: the IP of the Pod, which on the host network is that of the node.
    PodIp,
    /// A host name that the cluster DNS resolves.
    Cluster(String, ClusterDnsName<'a>),
    /// Any other name or IP address.
    External(String),
}

impl<'a> Topology<'a> {
    /// Returns the Service and port through which in-cluster clients reach a container port. Prefers the Pod's own DNS
    /// name, then a Service that targets the port, then any headless Service.
    pub(super) fn internal_route(&self, server: &Server<'a>, port: u16) -> Option<InternalRoute<'a>> {
        let services = || server.services.iter().copied();
        if server.workload.is_stateful()
            && let Some(governing_name) = &server.workload.service_name
            && let Some(service) = services().find(|service| service.identity.name == governing_name.value)
            && service.is_headless
        {
            return Some(InternalRoute { service, port, is_pod_name: true });
        }
        // The name of a headless Service resolves to Pod IPs, so its port list does not matter.
        for service in services() {
            if let Some(service_port) = self.service_ports(service, server, port).first() {
                let port = if service.is_headless { port } else { service_port.port };
                return Some(InternalRoute { service, port, is_pod_name: false });
            }
        }
        let service = services().find(|service| service.is_headless)?;
        Some(InternalRoute { service, port, is_pod_name: false })
    }

    /// Returns every route from outside to a container port.
    pub(super) fn all_external_routes(&self, server: &Server<'a>, port: u16) -> Vec<ExternalRoute<'a>> {
        let mut routes = Vec::new();
        for service in server.services.iter().copied() {
            for service_port in self.service_ports(service, server, port) {
                let route = |kind, port| ExternalRoute { kind, service: Some(service), port };
                let node_port = service_port.node_port.as_deref().copied();
                let is_load_balancer = service.kind.as_str() == "LoadBalancer";
                if is_load_balancer {
                    routes.push(route(RouteKind::LoadBalancer, Some(service_port.port)));
                }
                let has_external_ip = service.external.is_some();
                if has_external_ip {
                    routes.push(route(RouteKind::ExternalIp, Some(service_port.port)));
                }
                if service.kind.as_str() == "NodePort" || (is_load_balancer && node_port.is_some()) {
                    routes.push(route(RouteKind::NodePort, node_port));
                }
            }
        }
        let mut host_ports = server.component.container.iter().flat_map(|container| &container.host_ports);
        let host_port = host_ports.find(|(container_port, _)| *container_port == port).map(|(_, host)| *host);
        let port_on_node = if server.workload.is_on_host_network { Some(port) } else { host_port };
        if port_on_node.is_some() {
            let host_route = ExternalRoute { kind: RouteKind::Host, service: None, port: port_on_node };
            // Callers prefer earlier routes, and a broker on the host network is reached at its node.
            if server.role == Role::Broker && server.workload.is_on_host_network {
                routes.insert(0, host_route);
            } else {
                routes.push(host_route);
            }
        }
        routes
    }

    /// Returns the route that external clients use for a listener.
    ///
    /// Brokers and proxies redirect clients to their advertised address, so the route must match that address.
    pub(super) fn external_route(&self, server: &Server<'a>, listener: Listener) -> Option<ExternalRoute<'a>> {
        let port = server.port(listener)?;
        let routes = self.all_external_routes(server, port);
        let same_port = routes.iter().find(|route| route.port == Some(port)).copied();
        let any_port = || routes.iter().find(|route| route.port.is_some()).or(routes.first()).copied();
        match (server.role, listener) {
            // With this key, the proxy advertises the port that the client used, so any port works.
            (Role::Proxy, Listener::Grpc) if server.is_enabled("useEndpointPortFromRequest") => any_port(),
            (Role::Proxy, Listener::Grpc) => same_port,
            (Role::Broker | Role::Proxy, _) => match self.advertised_host(server) {
                AdvertisedHost::PodIp => same_port.filter(|_| server.workload.is_on_host_network),
                // A qualified cluster DNS name does not resolve outside the Kubernetes cluster.
                AdvertisedHost::Cluster(host, _) if host.contains('.') => None,
                AdvertisedHost::Unknown | AdvertisedHost::Cluster(..) | AdvertisedHost::External(_) => same_port,
            },
            _ => any_port(),
        }
    }

    /// Returns the host that a server tells clients to connect to: a broker's `brokerIP1`, or a proxy's
    /// `remotingAccessAddr`.
    pub(super) fn advertised_host(&self, server: &Server<'a>) -> AdvertisedHost<'a> {
        let key = if server.role == Role::Proxy { "remotingAccessAddr" } else { "brokerIP1" };
        if server.role == Role::Broker && !server.is_config_known {
            return AdvertisedHost::Unknown;
        }
        let Some(host) = server.setting(key) else {
            return if server.has_readable_config() { AdvertisedHost::PodIp } else { AdvertisedHost::Unknown };
        };
        // A start script fills in placeholders, unless the server reads the mounted file directly.
        let reads_mounted_file = !server.component.files().is_empty();
        if has_placeholder(&host) && !reads_mounted_file {
            return AdvertisedHost::Unknown;
        }
        match self.parse_cluster_dns_name(&host, server.namespace()) {
            Some(name) => AdvertisedHost::Cluster(host, name),
            None => AdvertisedHost::External(host),
        }
    }

    /// Returns the external or load balancer IP of the route's Service. An assigned IP overrides `loadBalancerIP`.
    pub(super) fn assigned_ip(&self, route: &ExternalRoute<'a>) -> Option<String> {
        let service = route.service?;
        let address = match route.kind {
            // `external` is the first of the Service's `externalIPs`.
            RouteKind::ExternalIp => service.external.as_deref().map(String::as_str),
            RouteKind::LoadBalancer => self
                .load_balancer_status(service, "ip")
                .or_else(|| self.service_spec_field(service, "loadBalancerIP")?.as_str()),
            RouteKind::Host | RouteKind::NodePort => None,
        };
        address.filter(|address| address.parse::<IpAddr>().is_ok()).map(str::to_owned)
    }

    /// Returns the DNS name of a load balancer, from the ExternalDNS annotation or else the status of its Service.
    pub(super) fn assigned_name(&self, route: &ExternalRoute<'a>) -> Option<String> {
        let service = route.service.filter(|_| route.kind == RouteKind::LoadBalancer)?;
        let keys = ["external-dns.kubernetes.io/hostname", "external-dns.alpha.kubernetes.io/hostname"];
        let names = keys.into_iter().find_map(|key| self.annotation(service, key));
        let name = names
            .and_then(|names| names.split(',').next())
            .or_else(|| self.load_balancer_status(service, "hostname"))?;
        Some(name.trim().to_owned()).filter(|name| is_host(name))
    }

    /// Returns the source CIDRs that a load balancer accepts; empty if it accepts all clients.
    pub(super) fn source_ranges(&self, service: &Service) -> Vec<String> {
        let ranges = self.object(&service.place).map_or_default(load_balancer::source_ranges);
        if ranges.contains(&"0.0.0.0/0") { Vec::new() } else { ranges.into_iter().map(str::to_owned).collect() }
    }

    fn annotation(&self, service: &Service, key: &str) -> Option<&'a str> {
        self.object(&service.place)?.get_path(&["metadata", "annotations", key])?.as_str()
    }

    /// Returns a field, `ip` or `hostname`, of the first entry in the Service's `status.loadBalancer.ingress`.
    fn load_balancer_status(&self, service: &Service, field: &str) -> Option<&'a str> {
        self.object(&service.place)?
            .get_path(&["status", "loadBalancer"])?
            .items("ingress")
            .first()?
            .get(field)?
            .as_str()
    }
}

/// Returns true if `text` is non-empty and contains only characters that are valid in host names and IP addresses.
pub(super) fn is_host(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_:".contains(&byte))
}
