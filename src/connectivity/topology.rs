//! The servers in the manifests, the Services that select them, and what a host name resolves to.

use std::collections::BTreeMap;

use crate::cluster::Role;
use crate::cluster::reach::Position;
use crate::discovery::server::{Server, has_placeholder};
use crate::discovery::{Inventory, ObjectPath, Service, ServicePort, Workload, is_rendered_by_rmq};
use crate::k8s::dns::{ServiceDnsName, is_loopback};
use crate::yaml::Node;

/// The maximum number of Services, peers or list entries considered per Pod. The limit keeps the running time linear.
pub(super) const MAX_FAN_OUT: usize = 32;

/// Once this many servers are collected, each remaining workload contributes only its first Pod.
const MAX_SERVERS: usize = 20_000;

/// An index of the servers in the manifests, and of the Services that route to them.
pub(super) struct Topology<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) documents: &'a [Node],
    pub(super) servers: Vec<Server<'a>>,
    pub(super) has_name_servers: bool,
    /// The indexes of the servers that each Service selects.
    backends: BTreeMap<&'a ObjectPath, Vec<usize>>,
    /// The indexes of the servers in StatefulSet Pods, by selecting Service and Pod name.
    pods: BTreeMap<(&'a ObjectPath, String), Vec<usize>>,
    /// Services by name, then by namespace.
    services: BTreeMap<&'a str, BTreeMap<Option<&'a str>, &'a Service>>,
}

/// A host name that belongs to the cluster DNS.
pub(super) struct ClusterDnsName<'a> {
    /// The Service that the host name refers to, if the manifests contain it.
    pub(super) service: Option<&'a Service>,
    /// The Pod that the host name refers to, if the name has the form `POD.SERVICE`.
    pub(super) pod: Option<String>,
    /// The namespace in the host name. A name without one resolves only in the namespace of its Service.
    pub(super) namespace: Option<String>,
}

impl ClusterDnsName<'_> {
    /// Returns true if a client at `position` can resolve the name. From another namespace, the name must include its
    /// namespace.
    pub(super) fn resolves_from(&self, position: Position) -> bool {
        position == Position::SameNamespace || (position.is_in_cluster() && self.namespace.is_some())
    }
}

/// The result of resolving `host:port` to servers.
pub(super) enum Resolution {
    /// Connections reach these servers, each given as its index and container port.
    Servers(Vec<(usize, u16)>),
    /// Connections fail: the Service is missing, selects no server, or does not have the port.
    Unreachable,
    /// The manifests do not show where connections arrive.
    Unknown,
}

impl<'a> Topology<'a> {
    pub(super) fn new(inventory: &'a Inventory, documents: &'a [Node]) -> Self {
        let (backends, pods, services) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let has_name_servers = inventory.parts.iter().any(|component| component.role == Role::NameServer);
        let mut topology =
            Self { inventory, documents, servers: Vec::new(), has_name_servers, backends, pods, services };
        for service in &inventory.services {
            let identity = &service.identity;
            topology.services.entry(&identity.name).or_default().insert(identity.namespace.as_deref(), service);
        }
        for workload in &inventory.workloads {
            topology.add_workload(workload);
        }
        topology
    }

    /// Adds a server for each component and Pod of a workload, and indexes it under the Services that select it.
    fn add_workload(&mut self, workload: &'a Workload) {
        let inventory = self.inventory;
        let has_ordinals = workload.is_stateful() && self.servers.len() < MAX_SERVERS;
        let count = if has_ordinals { workload.pods() } else { workload.pods().min(1) };
        let mut services_by_ordinal: BTreeMap<u32, Vec<&Service>> = BTreeMap::new();
        let mut shared_services = Vec::new();
        let limit = MAX_FAN_OUT.saturating_mul(usize::try_from(count).unwrap_or(1));
        for service in inventory.services_of(workload).take(limit).filter(|service| self.routes_to_pods(service)) {
            // A Service selects either one Pod of a StatefulSet, by its ordinal, or all Pods of the workload.
            let list = match service.ordinal(workload) {
                Some(ordinal) => services_by_ordinal.entry(ordinal).or_default(),
                None => &mut shared_services,
            };
            if list.len() < MAX_FAN_OUT {
                list.push(service);
            }
        }
        for component in inventory.components_of(workload) {
            for ordinal in 0..count {
                let own_services = services_by_ordinal.get(&ordinal).into_iter().flatten();
                let mut server = Server::new(inventory, component, workload, ordinal);
                server.services = own_services.chain(&shared_services).copied().collect();
                self.add_server(server);
            }
        }
    }

    /// Appends a server, and indexes it under the Services that select it.
    fn add_server(&mut self, server: Server<'a>) {
        let index = self.servers.len();
        for service in &server.services {
            self.backends.entry(&service.place).or_default().push(index);
            if let Some(pod) = server.pod_name() {
                self.pods.entry((&service.place, pod)).or_default().push(index);
            }
        }
        self.servers.push(server);
    }

    /// Returns false if the Service has type `ExternalName`, or if a later document redefines it.
    fn routes_to_pods(&self, service: &Service) -> bool {
        let last_definition = self.service(service.identity.namespace.as_deref(), &service.identity.name);
        let is_last_definition = last_definition.is_some_and(|last| last.place == service.place);
        is_last_definition && service.kind.as_str() != "ExternalName"
    }

    pub(super) fn servers_with_role(&self, role: Role) -> impl Iterator<Item = &Server<'a>> + Clone {
        self.servers.iter().filter(move |server| server.role == role)
    }

    /// Returns the parsed object at a path in the input.
    pub(super) fn object(&self, object_path: &ObjectPath) -> Option<&'a Node> {
        self.documents.get(object_path.document)?.at(&object_path.path)
    }

    /// Returns true for a server that `rmq` has rendered.
    pub(super) fn is_rendered(&self, server: &Server<'_>) -> bool {
        self.object(&server.workload.place).is_some_and(is_rendered_by_rmq)
    }

    /// Returns a field of the `spec` of a Service.
    pub(super) fn service_spec_field(&self, service: &Service, field: &str) -> Option<&'a Node> {
        self.object(&service.place)?.get_path(&["spec", field])
    }

    /// Returns true if a traffic policy of the Service is `Local`. `policy` names the field, such as
    /// `externalTrafficPolicy`.
    pub(super) fn is_traffic_policy_local(&self, service: &Service, policy: &str) -> bool {
        self.service_spec_field(service, policy).and_then(Node::as_str) == Some("Local")
    }

    /// Looks up a Service by name. Prefers the one in `namespace`, then one without a namespace. If `namespace` is
    /// `None`, a Service in any namespace matches too.
    pub(super) fn service(&self, namespace: Option<&str>, name: &str) -> Option<&'a Service> {
        let by_namespace = self.services.get(name)?;
        if let Some(service) = by_namespace.get(&namespace).or_else(|| by_namespace.get(&None)) {
            return Some(*service);
        }
        if namespace.is_none() { by_namespace.values().next().copied() } else { None }
    }

    /// Returns the servers that a Service selects, up to [`MAX_FAN_OUT`].
    pub(super) fn backends(&self, service: &Service) -> impl Iterator<Item = &Server<'a>> {
        let indexes = self.backends.get(&service.place).into_iter().flatten();
        indexes.take(MAX_FAN_OUT).filter_map(|index| self.servers.get(*index))
    }

    /// Returns the TCP ports of a Service. Reads a bounded number of ports, which keeps the running time linear.
    fn tcp_ports(&self, service: &'a Service) -> impl Iterator<Item = &'a ServicePort> + use<'a> {
        let nodes = self.service_spec_field(service, "ports").and_then(Node::as_sequence).unwrap_or_default();
        let protocol = move |port: &ServicePort| nodes.get(port.index)?.get("protocol")?.as_str();
        service.ports.iter().take(8 * MAX_FAN_OUT).filter(move |port| protocol(port).is_none_or(|name| name == "TCP"))
    }

    /// Returns the ports of a Service that target a container port of a server.
    pub(super) fn service_ports(&self, service: &'a Service, server: &Server<'a>, port: u16) -> Vec<&'a ServicePort> {
        self.tcp_ports(service).filter(|candidate| server.target_port(candidate) == Some(port)).collect()
    }

    /// Parses `host` as a cluster DNS name, as seen from `namespace`. Returns `None` for any other host.
    /// A host without an `svc` label counts only if its Service is in the input.
    pub(super) fn parse_cluster_dns_name(&self, host: &str, namespace: Option<&str>) -> Option<ClusterDnsName<'a>> {
        let resolve = |name: ServiceDnsName<'_>| ClusterDnsName {
            service: self.service(name.namespace.or(namespace), name.service),
            pod: name.pod.map(str::to_owned),
            namespace: name.namespace.map(str::to_owned),
        };
        if let Some(name) = ServiceDnsName::qualified(host) {
            return Some(resolve(name));
        }
        ServiceDnsName::short_forms(host.trim_end_matches('.'))
            .into_iter()
            .map(resolve)
            .find(|name| name.service.is_some())
    }

    /// Returns true if no other process shares the server's network namespace.
    fn runs_alone(&self, server: &Server<'a>) -> bool {
        let pod = self.object(&server.workload.place).and_then(|object| server.pod_spec(object));
        // An init container with a restart policy is a sidecar.
        pod.is_some_and(|pod| {
            pod.containers().len() == 1 && pod.init_containers().all(|init| init.get("restartPolicy").is_none())
        }) && !server.workload.is_on_host_network
            && server.program().is_some()
            && server.shell_script().is_none()
    }

    /// Resolves `host:port` as the server `from` would.
    pub(super) fn resolve(&self, from: &Server<'a>, address: &str) -> Resolution {
        if has_placeholder(address) {
            return Resolution::Unknown;
        }
        let Some((host, port)) = address.trim().rsplit_once(':') else { return Resolution::Unknown };
        let Ok(port) = port.parse::<u16>() else { return Resolution::Unknown };
        if is_loopback(host) && self.runs_alone(from) && !from.may_listen_on(port) {
            return Resolution::Unreachable;
        }
        let Some(name) = self.parse_cluster_dns_name(host, from.namespace()) else { return Resolution::Unknown };
        let Some(service) = name.service else {
            // A missing Service is certain to be a fault only if the input should contain it.
            let is_same_namespace = from.namespace().is_some() && name.namespace.as_deref() == from.namespace();
            return if is_same_namespace && self.has_services() {
                Resolution::Unreachable
            } else {
                Resolution::Unknown
            };
        };
        if service.selector.is_empty() || service.kind.as_str() == "ExternalName" {
            return Resolution::Unknown;
        }
        // These names resolve to Pod IPs, so the Service's port mapping does not apply.
        let is_direct = service.is_headless || name.pod.is_some();
        let indexes = match name.pod {
            Some(pod) if self.backends(service).all(|server| server.workload.is_stateful()) => {
                self.pods.get(&(&service.place, pod))
            }
            _ => self.backends.get(&service.place),
        };
        let service_port = self.tcp_ports(service).find(|candidate| candidate.port == port);
        let mut servers: Vec<(usize, u16)> = Vec::new();
        for &index in indexes.into_iter().flatten().take(MAX_FAN_OUT) {
            let Some(server) = self.servers.get(index) else { continue };
            let container_port =
                if is_direct { Some(port) } else { service_port.and_then(|mapping| server.target_port(mapping)) };
            if let Some(container_port) = container_port
                && server.may_listen_on(container_port)
            {
                servers.push((index, container_port));
            }
        }
        if servers.is_empty() { Resolution::Unreachable } else { Resolution::Servers(servers) }
    }

    /// Returns true if the input has at least one Service. Otherwise the user may have omitted all Services, so a
    /// missing Service is not an error.
    pub(super) fn has_services(&self) -> bool {
        !self.inventory.services.is_empty()
    }
}
