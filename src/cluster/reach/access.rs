//! The client-facing view of a cluster, used to generate address lists, DNS configuration and sample clients.

use std::collections::BTreeSet;

use super::{Endpoint, ExternalEndpoint};
use crate::cluster::Listener;
use crate::cluster::model::ModelSource;
use crate::cluster::publication::Publication;
use crate::cluster::{
    Advertised, Cluster, ClusterNode, Controllers, External, ExternalAddress, Fact, Member, Metrics, Release, Role,
    naming,
};
use crate::k8s::dns;
use crate::rocketmq::ports;
use crate::values::{DnsStrategy, Exposure, ServiceType};

/// The endpoints of a cluster, and the settings that clients need to connect to them.
#[derive(Clone, Debug)]
pub struct Access {
    /// Whether the cluster was described by values or by manifests.
    pub(crate) source: ModelSource,
    /// The release name and the namespace.
    pub release: Release,
    /// RocketMQ's `brokerClusterName`.
    pub cluster_name: String,
    /// The DNS domain of the Kubernetes cluster.
    pub cluster_domain: String,
    /// How the cluster DNS is configured to resolve the advertised names.
    pub(crate) dns_strategy: Fact<DnsStrategy>,
    /// The Kubernetes nodes, with their addresses.
    pub nodes: Fact<Vec<ClusterNode>>,
    /// How the cluster is exposed to external clients.
    pub(crate) external: External,
    /// The name servers, followed by the brokers in the order of group and ordinal.
    pub endpoints: Vec<Endpoint>,
    /// The other endpoints: standalone controllers, proxies, RocketMQ Dashboard and metrics.
    pub services: Vec<Endpoint>,
    /// True if Kubernetes allocates the name servers' node ports. The port numbers are then not in the input.
    pub(crate) has_chosen_ports: bool,
    /// True if there is a toolbox Pod for `mqadmin`.
    pub has_toolbox: bool,
    /// True if ACL is enabled, so that clients need credentials.
    pub has_accounts: bool,
    /// Whether clients use TLS.
    pub tls: Tls,
}

/// Whether clients use TLS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tls {
    /// No server supports TLS.
    Nowhere,
    /// Servers accept both TLS and plaintext.
    Offered,
    /// Servers reject plaintext.
    Required,
}

impl From<&Cluster> for Access {
    fn from(cluster: &Cluster) -> Self {
        let name_servers = (0..*cluster.name_servers.replicas).map(|ordinal| name_server_endpoint(cluster, ordinal));
        let members = cluster.groups.iter().flat_map(|group| group.members.iter().map(move |member| (group, member)));
        let brokers = members.map(|(group, member)| {
            let vip_port = group.vip_port(member).map(|port| (Listener::Vip, port));
            let replication_port =
                group.copy_port().map(|(listener, _)| (listener, group.copy_port_of(member, *cluster.version)));
            broker_endpoint(cluster, member, vip_port.into_iter().chain(replication_port).collect())
        });
        Self {
            // The kind of input.
            source: ModelSource::Values,
            release: cluster.release.clone(),
            cluster_name: cluster.cluster_name.clone(),
            cluster_domain: cluster.cluster_domain.clone(),
            dns_strategy: cluster.dns_strategy.clone(),
            nodes: cluster.nodes.clone(),
            external: cluster.external.clone(),
            endpoints: name_servers.chain(shared_name_servers(cluster)).chain(brokers).collect(),
            services: controller_endpoints(cluster)
                .into_iter()
                .chain(proxy_endpoints(cluster))
                .chain(console_endpoint(cluster))
                .chain(metrics_endpoint(cluster))
                .collect(),
            // Values fix all node ports, so Kubernetes chooses none.
            has_chosen_ports: false,
            has_toolbox: cluster.toolbox.is_some(),
            has_accounts: cluster.acl.is_some(),
            tls: match cluster.tls {
                None => Tls::Nowhere,
                Some(_) if cluster.requires_tls() => Tls::Required,
                Some(_) => Tls::Offered,
            },
        }
    }
}

impl Access {
    /// Returns the hosts that a TLS certificate must cover. Wildcards replace Pod names, so new Pods are covered too.
    pub(crate) fn hosts(&self) -> BTreeSet<String> {
        // A Pod's FQDN, `POD.SERVICE.…`, becomes `*.SERVICE.…`.
        let wildcard = |endpoint: &Endpoint| endpoint.fqdn.split_once('.').map(|(_, service)| format!("*.{service}"));
        let service_names = |endpoint: &Endpoint| {
            let in_cluster = format!("{}.{}", endpoint.service, self.release.namespace);
            [endpoint.service.clone(), format!("{in_cluster}.svc"), in_cluster, endpoint.fqdn.clone()]
        };
        let own = self.endpoints.iter().filter(|endpoint| !endpoint.is_shared());
        let endpoints = own.clone().chain(&self.services);
        let external_hosts =
            endpoints.filter_map(|endpoint| endpoint.outside.as_ref()).map(|outside| outside.host().to_owned());
        let proxies = self.services.iter().filter(|endpoint| endpoint.role == Role::Proxy);
        let pod_wildcards = own.filter_map(wildcard);
        pod_wildcards.chain(proxies.flat_map(service_names)).chain(external_hosts).collect()
    }
}

/// Returns the endpoint of one name server. With load balancers, all name servers share one external Service.
fn name_server_endpoint(cluster: &Cluster, ordinal: u32) -> Endpoint {
    let stateful_set = naming::name_servers(&cluster.release.name);
    let pod = naming::pod(&stateful_set, ordinal);
    let headless = naming::headless(&stateful_set);
    let port = u32::from(*cluster.name_servers.port);
    let (service, outside) = match *cluster.external.exposure {
        Exposure::Inside => (pod.clone(), None),
        Exposure::NodePort | Exposure::HostNetwork => (pod.clone(), name_server_node_endpoint(cluster, &pod, ordinal)),
        Exposure::LoadBalancer => {
            let address = cluster.external.load_balancer_at(&stateful_set);
            (stateful_set, address.map(|address| external_endpoint(cluster, &pod, &address, port)))
        }
    };
    let server_to_server_ports = if cluster.has_embedded_controllers() {
        vec![(Listener::Controller, u32::from(ports::CONTROLLER))]
    } else {
        Vec::new()
    };
    Endpoint {
        role: Role::NameServer,
        fqdn: naming::pod_fqdn(&pod, &headless, &cluster.release.namespace, &cluster.cluster_domain),
        port,
        listener: Listener::Main,
        inner: server_to_server_ports,
        outside,
        service,
        pod,
    }
}

/// Returns the name servers of `namesrv.join`, if the cluster has none of its own.
fn shared_name_servers(cluster: &Cluster) -> Vec<Endpoint> {
    let mut endpoints = Vec::new();
    for address in cluster.name_servers.joined.iter().filter(|_| cluster.shares_name_servers()) {
        let Some((host, Ok(port))) = address.rsplit_once(':').map(|(host, port)| (host.to_owned(), port.parse()))
        else {
            continue;
        };
        let is_cluster_name = !host.contains('.')
            || dns::is_cluster_name(&host)
            || host.split('.').any(|label| label.ends_with("-headless"));
        let external = ExternalAddress { at: host.clone(), address: host.clone(), is_node: false };
        let outside = (!is_cluster_name).then(|| ExternalEndpoint::from_address(external, port));
        endpoints.push(Endpoint {
            role: Role::NameServer,
            pod: host.clone(),
            service: host.clone(),
            fqdn: host,
            port,
            listener: Listener::Main,
            inner: Vec::new(),
            outside,
        });
    }
    endpoints
}

/// Returns a name server's node port endpoint. Nodes are assigned round-robin, because every node serves the port.
fn name_server_node_endpoint(cluster: &Cluster, pod: &str, ordinal: u32) -> Option<ExternalEndpoint> {
    let node_index = usize::try_from(ordinal).ok()?;
    let node = cluster.nodes.iter().cycle().nth(node_index)?;
    let first_port = cluster.name_servers.first_node_port.as_ref()?;
    Some(external_endpoint(cluster, pod, &node_address(node), u32::from(first_port.value) + ordinal))
}

fn node_address(node: &ClusterNode) -> ExternalAddress {
    let node_name = node.name.value.clone();
    ExternalAddress { at: node_name, address: node.address.value.clone(), is_node: true }
}

/// Returns one endpoint per controller Pod. Controllers that are embedded in the name servers have none.
fn controller_endpoints(cluster: &Cluster) -> Vec<Endpoint> {
    let standalone = cluster.controllers.iter().filter(|controllers| controllers.process.is_some());
    let pods = standalone.flat_map(|controllers| {
        (0..*controllers.replicas).map(move |ordinal| (controllers, naming::pod(&controllers.stateful_set, ordinal)))
    });
    let endpoint = |(controllers, pod): (&Controllers, String)| {
        let (headless, release) = (naming::headless(&controllers.stateful_set), &cluster.release);
        let fqdn = naming::pod_fqdn(&pod, &headless, &release.namespace, &cluster.cluster_domain);
        let port = u32::from(ports::CONTROLLER);
        Endpoint {
            role: Role::Controller,
            service: pod.clone(),
            pod,
            fqdn,
            port,
            listener: Listener::Controller,
            inner: Vec::new(),
            outside: None,
        }
    };
    pods.map(endpoint).collect()
}

/// Returns the endpoint of a broker. `inner` lists the ports for traffic between the replicas of its group.
fn broker_endpoint(cluster: &Cluster, member: &Member, inner: Vec<(Listener, u32)>) -> Endpoint {
    let external_address = member.entrance.as_ref();
    Endpoint {
        role: Role::Broker,
        pod: member.pod.clone(),
        service: member.pod.clone(),
        fqdn: member.fqdn.clone(),
        port: member.port,
        listener: Listener::Main,
        inner,
        outside: external_address.map(|address| external_endpoint(cluster, &member.pod, address, member.port)),
    }
}

/// Returns the external endpoint of a Pod. It includes the Pod's DNS name if the cluster advertises names.
fn external_endpoint(cluster: &Cluster, pod: &str, address: &ExternalAddress, port: u32) -> ExternalEndpoint {
    let advertises_names = *cluster.external.advertise == Advertised::Name;
    let name = advertises_names.then(|| naming::external_name(pod, &cluster.external.domain));
    ExternalEndpoint { name, ..ExternalEndpoint::from_address(address.clone(), port) }
}

/// Returns one endpoint for gRPC and one for the remoting protocol.
fn proxy_endpoints(cluster: &Cluster) -> Vec<Endpoint> {
    let Some(proxies) = &cluster.proxies else { return Vec::new() };
    let name = naming::proxies(&cluster.release.name);
    let external_address = proxies.entrance.as_ref();
    let endpoint = |port: u16, external_port: u16| Endpoint {
        outside: external_address.map(|address| ExternalEndpoint::from_address(address.clone(), external_port.into())),
        ..service_endpoint(cluster, Role::Proxy, name.clone(), port)
    };
    let external_grpc_port = proxies.node_port.as_ref().map_or(ports::PROXY_GRPC, |port| **port);
    let remoting_port = *proxies.remoting_port;
    let mut grpc = Endpoint { listener: Listener::Grpc, ..endpoint(ports::PROXY_GRPC, external_grpc_port) };
    if let Some(Publication { host, port, .. }) = cluster.proxy_publications().first() {
        let address = ExternalAddress { at: name.clone(), address: host.value.to_owned(), is_node: false };
        grpc.outside = Some(ExternalEndpoint::from_address(address, u32::from(*port)));
    }
    vec![grpc, endpoint(remoting_port, remoting_port)]
}

/// Returns the endpoint of RocketMQ Dashboard, if it has one. Its external address is its host name, else that of
/// the first node or the load balancer.
fn console_endpoint(cluster: &Cluster) -> Option<Endpoint> {
    let console = cluster.console.as_ref().filter(|console| !console.is_on_loopback())?;
    let name = naming::console(&cluster.release.name);
    let outside = match (console.publications().first(), *console.service) {
        (Some(Publication { host, port, .. }), _) => {
            Some((ExternalAddress { at: name.clone(), address: host.value.to_owned(), is_node: false }, *port))
        }
        (None, ServiceType::ClusterIp) => None,
        (None, ServiceType::NodePort) => {
            let node_port = console.node_port.as_deref().copied();
            cluster.nodes.first().map(node_address).zip(node_port)
        }
        (None, ServiceType::LoadBalancer) => {
            cluster.external.load_balancer_at(&name).map(|address| (address, console.port))
        }
    };
    let outside = outside.map(|(address, port)| ExternalEndpoint::from_address(address, u32::from(port)));
    Some(Endpoint { outside, ..service_endpoint(cluster, Role::Console, name, console.port) })
}

fn metrics_endpoint(cluster: &Cluster) -> Option<Endpoint> {
    let port = match &cluster.metrics {
        Metrics::None => return None,
        Metrics::Brokers(port) => *port,
        Metrics::Exporter(exporter) => exporter.port,
    };
    Some(service_endpoint(cluster, Role::Exporter, naming::metrics(&cluster.release.name), port))
}

/// Returns an in-cluster endpoint that any Pod of the Service `name` can serve. Its `pod` field is the Service name.
fn service_endpoint(cluster: &Cluster, role: Role, name: String, port: u16) -> Endpoint {
    let fqdn = naming::service_fqdn(&name, &cluster.release.namespace, &cluster.cluster_domain);
    Endpoint {
        role,
        pod: name.clone(),
        service: name,
        fqdn,
        port: u32::from(port),
        listener: if role == Role::Exporter { Listener::Metrics } else { Listener::Main },
        inner: Vec::new(),
        outside: None,
    }
}
