//! Decides whether a client can connect from a given network location, and which DNS names and ports it needs.
//!
//! A broker advertises the same `brokerIP1:listenPort` to every client. Reachability therefore depends on how that
//! address resolves and routes from the client's location, and not on any client setting.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde::Serialize;

use super::{Access, Endpoint, ExternalEndpoint, reasons};
use crate::cluster::model::ModelSource;
use crate::cluster::{Advertised, Role, naming};
use crate::i18n::Localized;
use crate::macros::string_enum;
use crate::values::{DnsStrategy, Exposure};

string_enum! {
    /// The network location of a client, ordered from nearest to farthest from the brokers.
    Position {
        /// In a Pod in the RocketMQ cluster's namespace.
        SameNamespace = "same-namespace",
        /// In a Pod in another namespace.
        OtherNamespace = "other-namespace",
        /// In a Pod in another Kubernetes cluster.
        OtherCluster = "other-cluster",
        /// On a machine outside of Kubernetes.
        Outside = "outside",
    }
}

/// Whether a client can connect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// The client can connect, unless a firewall or policy blocks it.
    Works,
    /// The client can connect once DNS is configured to resolve the advertised names.
    WorksWithNames,
    /// The client cannot connect, whatever its configuration.
    Fails,
}

/// Whether a client at one network location can connect, and the DNS names and connections that it needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reach {
    /// Where the client runs.
    pub(crate) position: Position,
    /// Whether the client can connect.
    pub verdict: Verdict,
    /// True if the verdict depends on something that the input does not show, or holds only for some clients.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_unsure: bool,
    /// The reason for the verdict.
    pub(crate) reason: &'static str,
    /// The reason in Chinese.
    #[serde(skip)]
    pub reason_zh: &'static str,
    /// How to fix the problem, or the remaining setup step.
    pub remedy: Option<&'static str>,
    /// The remedy in Chinese.
    #[serde(skip)]
    pub remedy_zh: Option<&'static str>,
    /// The `host:port` addresses to configure in the client: name servers, or proxies if the client uses one.
    pub name_servers: Vec<String>,
    /// The DNS names that the client must be able to resolve, name servers first.
    pub names: Vec<Name>,
    /// The TCP connections that the client opens.
    pub connections: Vec<Connection>,
    /// The connection that a gRPC client opens to a proxy; `None` if no proxy is reachable.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grpc: Option<Connection>,
}

/// A DNS name that the client must be able to resolve.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Name {
    /// The DNS name.
    pub name: String,
    /// What the name must resolve to: an address, a Pod or a Service.
    pub leads_to: String,
    /// The resolver that is responsible for the name.
    pub by: Resolver,
}

/// The DNS resolver that must resolve a name for the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Resolver {
    /// The cluster DNS, without extra configuration.
    ClusterDns,
    /// The cluster DNS, after it is configured with `rmq coredns`.
    ToldClusterDns,
    /// The client's hosts file or DNS server, after the name is added to it.
    HostsFile,
    /// The DNS server of the client's network. It already resolves the name of the node or load balancer.
    NetworkDns,
}

/// A TCP connection that the client opens, which firewalls and NetworkPolicies must allow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Connection {
    /// The component that accepts the connection.
    pub(crate) role: Role,
    /// The name of the Pod, or of the Service in front of it.
    pub pod: String,
    /// The address of a node or load balancer, or the DNS name of a Pod or Service.
    pub host: String,
    /// The TCP port on `host`.
    pub port: u32,
}

impl Reach {
    /// Creates a result without addresses, names or connections.
    pub(super) fn new(position: Position, verdict: Verdict, reason: Localized, remedy: Option<Localized>) -> Self {
        let Localized(reason, reason_zh) = reason;
        Self {
            position,
            verdict,
            is_unsure: false,
            reason,
            reason_zh,
            remedy: remedy.map(|Localized(english, _)| english),
            remedy_zh: remedy.map(|Localized(_, chinese)| chinese),
            name_servers: Vec::new(),
            names: Vec::new(),
            connections: Vec::new(),
            grpc: None,
        }
    }
}

impl Position {
    pub(crate) fn is_in_cluster(self) -> bool {
        matches!(self, Self::SameNamespace | Self::OtherNamespace)
    }
}

impl Access {
    /// Returns whether and how a client at `position` can connect. Falls back to a proxy if brokers are unreachable.
    ///
    /// This considers addresses only. `Connectivity::answer` also checks Services and NetworkPolicies.
    pub fn reach(&self, position: Position) -> Reach {
        let direct = self.reach_brokers(position);
        let is_uncertain_from_outside = direct.is_unsure && !position.is_in_cluster();
        let needs_proxy = direct.verdict == Verdict::Fails || is_uncertain_from_outside;
        let via_proxy = if needs_proxy { self.reach_by_proxy(position) } else { None };
        let grpc = self.reach_by_grpc(position).connections.pop();
        Reach { grpc, ..via_proxy.unwrap_or(direct) }
    }

    /// Returns whether and how a client at `position` can connect directly to the brokers.
    pub(crate) fn reach_brokers(&self, position: Position) -> Reach {
        let endpoints = &self.endpoints;
        let (verdict, reason, remedy) = self.connectivity_verdict(position);
        let reachable: &[Endpoint] = if verdict == Verdict::Fails { &[] } else { endpoints };
        let addressable = reachable.iter().filter(|endpoint| position.is_in_cluster() || endpoint.outside.is_some());
        // Clients need only one name server, so unexposed name servers are omitted if any is exposed.
        let has_exposed = name_server_endpoints(reachable).any(|server| server.outside.is_some());
        let is_listed = |server: &&Endpoint| position.is_in_cluster() || !has_exposed || server.outside.is_some();
        let may_miss_name_servers = !position.is_in_cluster() && endpoints.iter().any(Endpoint::is_shared);
        Reach {
            // If the input has no brokers, their advertised addresses are unknown, so success is uncertain.
            is_unsure: verdict != Verdict::Fails && (!self.has_brokers() || may_miss_name_servers),
            name_servers: deduplicate(
                name_server_endpoints(reachable).filter(is_listed).map(|server| name_server_address(server, position)),
            ),
            names: deduplicate(reachable.iter().filter_map(|endpoint| self.required_dns_name(endpoint, position))),
            connections: deduplicate(addressable.map(|endpoint| self.required_connection(endpoint, position))),
            ..Reach::new(position, verdict, reason, remedy)
        }
    }

    fn has_brokers(&self) -> bool {
        self.endpoints.iter().any(|endpoint| endpoint.role == Role::Broker)
    }

    /// Returns the verdict, reason and remedy when the brokers' advertised addresses are reachable only from Pods.
    fn internal_address_verdict(&self, position: Position) -> (Verdict, Localized, Option<Localized>) {
        let input_kind = self.source;
        match (input_kind, position.is_in_cluster()) {
            (ModelSource::Values, true) => (Verdict::Works, reasons::ADVERTISES_POD_FQDNS, None),
            (ModelSource::Values, false) => {
                (Verdict::Fails, reasons::POD_FQDNS_UNREACHABLE, Some(reasons::EXPOSE_BROKERS))
            }
            (ModelSource::Manifests, true) => (Verdict::Works, reasons::ADVERTISES_POD_ADDRESSES, None),
            (ModelSource::Manifests, false) => {
                (Verdict::Fails, reasons::POD_ADDRESSES_UNREACHABLE, Some(reasons::RUN_LINT))
            }
        }
    }

    /// Returns the verdict, reason and remedy for a client at `position` that connects directly to the brokers.
    fn connectivity_verdict(&self, position: Position) -> (Verdict, Localized, Option<Localized>) {
        use Position::{OtherCluster, OtherNamespace, Outside, SameNamespace};
        use Verdict::{Fails, Works, WorksWithNames};
        let advertise = *self.external.advertise;
        if advertise == Advertised::Service {
            return self.internal_address_verdict(position);
        }
        let uses_load_balancer = *self.external.exposure == Exposure::LoadBalancer;
        let lacks_address = |endpoint: &Endpoint| endpoint.role == Role::Broker && endpoint.outside.is_none();
        let input_kind = self.source;
        if input_kind == ModelSource::Values && uses_load_balancer && self.endpoints.iter().any(lacks_address) {
            return if position.is_in_cluster() {
                (Works, reasons::ADVERTISES_POD_FQDNS, None)
            } else {
                (Fails, reasons::LOAD_BALANCERS_UNKNOWN, Some(reasons::SET_LOAD_BALANCER_ADDRESSES))
            };
        }
        let has_name_servers = name_server_endpoints(&self.endpoints).next().is_some();
        let is_any_exposed = name_server_endpoints(&self.endpoints).any(|server| server.outside.is_some());
        let lacks_external_port = has_name_servers && !is_any_exposed && !position.is_in_cluster();
        // `has_chosen_ports` means that Kubernetes allocates the node ports, so the input cannot show them.
        if lacks_external_port && !self.has_chosen_ports {
            return (Fails, reasons::NAME_SERVERS_NOT_EXPOSED, Some(reasons::EXPOSE_NAME_SERVERS));
        }
        if !self.has_brokers() {
            let remedy = lacks_external_port.then_some(reasons::LOOK_UP_NODE_PORT);
            return (Works, reasons::ADVERTISED_ADDRESS_UNKNOWN, remedy);
        }
        if lacks_external_port {
            return (Works, reasons::REPLACE_NODE_PLACEHOLDER, Some(reasons::LOOK_UP_NODE_PORT));
        }
        let has_domain = !self.external.domain.is_empty();
        match (advertise, position) {
            (Advertised::Service, _) => self.internal_address_verdict(position),
            (Advertised::Address, SameNamespace | OtherNamespace) if uses_load_balancer => {
                (Works, reasons::LOAD_BALANCERS_FROM_PODS, None)
            }
            (Advertised::Address, OtherCluster | Outside) if uses_load_balancer => {
                (Works, reasons::ADVERTISES_LOAD_BALANCERS, None)
            }
            (Advertised::Address, SameNamespace | OtherNamespace) => (Works, reasons::NODE_ADDRESSES_FROM_PODS, None),
            (Advertised::Address, OtherCluster | Outside) if input_kind == ModelSource::Manifests => {
                (Works, reasons::REPLACE_NODE_PLACEHOLDER, None)
            }
            (Advertised::Address, OtherCluster | Outside) => (Works, reasons::ADVERTISES_NODE_ADDRESSES, None),
            (Advertised::Name, SameNamespace) if !has_domain => (Works, reasons::ADVERTISES_SERVICE_NAMES, None),
            (Advertised::Name, SameNamespace | OtherNamespace) => {
                (WorksWithNames, reasons::NEEDS_CLUSTER_DNS, Some(reasons::CONFIGURE_CLUSTER_DNS))
            }
            (Advertised::Name, OtherCluster) => {
                (WorksWithNames, reasons::NEEDS_OTHER_CLUSTER_DNS, Some(reasons::CONFIGURE_OTHER_CLUSTER_DNS))
            }
            (Advertised::Name, Outside) => {
                (WorksWithNames, reasons::NEEDS_EXTERNAL_DNS, Some(reasons::CONFIGURE_EXTERNAL_DNS))
            }
        }
    }

    /// Returns the DNS name that a client at `position` must resolve to reach `endpoint`, if there is one.
    fn required_dns_name(&self, endpoint: &Endpoint, position: Position) -> Option<Name> {
        let is_name_server = endpoint.role == Role::NameServer;
        if let Some(outside) = endpoint.outside.as_ref().filter(|_| endpoint.is_shared()) {
            return network_dns_name(outside);
        }
        if position.is_in_cluster() && (is_name_server || *self.external.advertise == Advertised::Service) {
            return (endpoint.fqdn != Endpoint::POD_IP).then(|| cluster_dns_name(&endpoint.fqdn, &endpoint.pod));
        }
        let outside = endpoint.outside.as_ref()?;
        let advertised = if is_name_server { None } else { outside.name.as_ref() };
        let Some(name) = advertised else { return network_dns_name(outside) };
        let service = naming::service_fqdn(&endpoint.service, &self.release.namespace, &self.cluster_domain);
        // Without a domain, the advertised name is that of a Service in the client's own namespace.
        if position == Position::SameNamespace && self.external.domain.is_empty() {
            return Some(cluster_dns_name(name, &service));
        }
        // `ToldClusterDns` is the cluster DNS after it is configured with `rmq coredns`.
        let resolver = if position == Position::Outside { Resolver::HostsFile } else { Resolver::ToldClusterDns };
        let target = if self.uses_dns_rewrite(position) { service } else { outside.address.clone() };
        Some(Name { name: name.clone(), leads_to: target, by: resolver })
    }

    /// Returns the TCP connection that a client at `position` opens to reach `endpoint`.
    fn required_connection(&self, endpoint: &Endpoint, position: Position) -> Connection {
        let connection_to = |pod: &str, host: &str, port| Connection {
            role: endpoint.role,
            pod: pod.to_owned(),
            host: host.to_owned(),
            port,
        };
        match &endpoint.outside {
            Some(outside) if self.uses_external_address(endpoint, position) => {
                connection_to(&endpoint.service, &outside.address, outside.port)
            }
            _ => connection_to(&endpoint.pod, &endpoint.fqdn, endpoint.port),
        }
    }

    /// Returns true if CoreDNS rewrites advertised names to Services for this client. Only Pods in the same Kubernetes
    /// cluster query CoreDNS.
    fn uses_dns_rewrite(&self, position: Position) -> bool {
        *self.dns_strategy == DnsStrategy::Rewrite && position.is_in_cluster()
    }

    /// Returns true if the client connects to `endpoint` through a node or load balancer. In-cluster clients reach name
    /// servers directly. The route to a broker depends on its advertised address.
    fn uses_external_address(&self, endpoint: &Endpoint, position: Position) -> bool {
        if endpoint.role == Role::NameServer {
            return !position.is_in_cluster();
        }
        let is_local_service_name = position == Position::SameNamespace && self.external.domain.is_empty();
        let resolves_to_service = is_local_service_name || self.uses_dns_rewrite(position);
        match *self.external.advertise {
            Advertised::Name => !resolves_to_service,
            Advertised::Address | Advertised::Service => true,
        }
    }
}

/// Returns the requirement that `name` resolves to the Pod or Service `leads_to`. The cluster DNS meets it without
/// extra configuration.
pub(super) fn cluster_dns_name(name: &str, leads_to: &str) -> Name {
    Name { name: name.to_owned(), leads_to: leads_to.to_owned(), by: Resolver::ClusterDns }
}

/// Returns the DNS name of a node or load balancer, if the values specify a name instead of an IP address.
pub(super) fn network_dns_name(external: &ExternalEndpoint) -> Option<Name> {
    let ExternalEndpoint { at: node_or_service, address, .. } = external;
    let is_name = address.parse::<IpAddr>().is_err() && !external.is_placeholder();
    is_name.then(|| Name { name: address.clone(), leads_to: node_or_service.clone(), by: Resolver::NetworkDns })
}

/// Removes duplicates and keeps the order. Several Pods can share one address.
fn deduplicate<T: Clone + Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = BTreeSet::new();
    items.filter(|item| seen.insert(item.clone())).collect()
}

fn name_server_endpoints(endpoints: &[Endpoint]) -> impl Iterator<Item = &Endpoint> {
    endpoints.iter().filter(|endpoint| endpoint.role == Role::NameServer)
}

/// Returns `host:port` of a name server. External clients get the node or load balancer address, not a Pod DNS name.
fn name_server_address(server: &Endpoint, position: Position) -> String {
    if position.is_in_cluster() {
        return format!("{}:{}", server.fqdn, server.port);
    }
    match &server.outside {
        Some(ExternalEndpoint { address, port, .. }) => format!("{address}:{port}"),
        // The input does not show the external address, so print placeholders for the user to replace.
        None => format!("{}:PORT", ExternalEndpoint::NODE),
    }
}
