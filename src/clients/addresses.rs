//! Lists every address and port of a cluster, as needed for firewall rules.

use serde::Serialize;

use crate::cluster::Listener;
use crate::cluster::Role;
use crate::cluster::reach::{Access, Endpoint, ExternalEndpoint};
use crate::diagnostic::shell::shell_quote;

/// A row of the address table: one listening port of a RocketMQ component.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Address {
    /// The value of the label `app.kubernetes.io/component`.
    pub component: &'static str,
    /// The Pod name. If all Pods of a Service can serve the request, this is the Service name.
    pub(crate) name: String,
    /// The in-cluster `host:port`.
    pub inside: String,
    /// The host and port for external clients; `None` if the port is not exposed to them.
    pub(crate) outside: Option<String>,
    /// The node or load balancer on which the firewall must allow the traffic.
    pub node: Option<ExternalPort>,
    /// The components or clients that connect.
    pub(crate) source: &'static str,
    /// The purpose of the connection.
    pub purpose: &'static str,
    /// A shell command that tests whether the port is reachable.
    pub(crate) test: String,
}

/// A port of a node or a load balancer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ExternalPort {
    /// The name of the node or the Service.
    pub(crate) name: String,
    /// The address, as specified in the values.
    pub address: String,
    /// The TCP port.
    pub(crate) port: u32,
    /// True for a node; false for a load balancer.
    #[serde(skip)]
    pub(crate) is_node: bool,
}

/// Returns every address of a cluster: name servers, brokers, console, metrics.
pub fn addresses(access: &Access) -> Vec<Address> {
    access.endpoints.iter().chain(&access.services).flat_map(|endpoint| endpoint_addresses(access, endpoint)).collect()
}

/// The source and the purpose of connections to a port.
type SourceAndPurpose = (&'static str, &'static str);

const ROUTE_TRAFFIC: SourceAndPurpose = ("clients, brokers, Dashboard", "route lookup");
const MESSAGE_TRAFFIC: SourceAndPurpose = ("clients, brokers, Dashboard", "produce and consume");
const TOPIC_SYNC_TRAFFIC: SourceAndPurpose = ("brokers in the same group", "topic sync from the master");
const RAFT_TRAFFIC: SourceAndPurpose = ("brokers in the same group", "Raft replication");
const REPLICATION_TRAFFIC: SourceAndPurpose = ("brokers in the same group", "replication from the master");
const CONTROLLER_TRAFFIC: SourceAndPurpose = ("brokers, other controllers", "master election");
const GRPC_TRAFFIC: SourceAndPurpose = ("gRPC clients", "produce and consume");
const REMOTING_TRAFFIC: SourceAndPurpose = ("remoting clients", "produce and consume");
const CONSOLE_TRAFFIC: SourceAndPurpose = ("browsers", "RocketMQ Dashboard");
const METRICS_TRAFFIC: SourceAndPurpose = ("Prometheus", "metrics");

impl Address {
    /// Creates a row that has only the in-cluster address.
    fn in_cluster(endpoint: &Endpoint, (source, purpose): SourceAndPurpose, port: u32) -> Self {
        Self {
            component: endpoint.role.label(),
            name: endpoint.pod.clone(),
            inside: format!("{}:{port}", endpoint.fqdn),
            outside: None,
            node: None,
            source,
            purpose,
            test: port_test_command(&endpoint.fqdn, port),
        }
    }

    /// Adds the address for external clients, who connect to `host` and `port`.
    fn with_external(self, host: &str, external: &ExternalEndpoint, port: u32) -> Self {
        let ExternalEndpoint { at: node_or_service, address, is_node, .. } = external;
        let name = node_or_service.clone();
        Self {
            outside: Some(format!("{host}:{port}")),
            test: port_test_command(address, port),
            node: Some(ExternalPort { name, address: address.clone(), port, is_node: *is_node }),
            ..self
        }
    }
}

fn port_test_command(host: &str, port: u32) -> String {
    format!("nc -vz -w 3 {} {port}", shell_quote(host))
}

/// Returns the rows for one endpoint: its main port, followed by the ports that other RocketMQ servers use.
fn endpoint_addresses(access: &Access, endpoint: &Endpoint) -> Vec<Address> {
    let in_cluster_row = |traffic: SourceAndPurpose, port: u32| Address::in_cluster(endpoint, traffic, port);
    let outside = endpoint.outside.as_ref();
    let main_row = in_cluster_row(main_port_traffic(endpoint), endpoint.port);
    let mut rows = vec![match outside {
        Some(outside) => {
            // Clients reach a name server by its address, but a broker by the host that the broker advertises.
            let host = if endpoint.role == Role::Broker { outside.host() } else { &outside.address };
            main_row.with_external(host, outside, outside.port)
        }
        None => main_row,
    }];
    // On the host network, brokers reach each other only through node addresses.
    let is_on_host_network = access.external.is_on_host_network();
    let server_to_server_ports = endpoint.inner.iter().filter(|_| endpoint.role != Role::Proxy);
    rows.extend(server_to_server_ports.map(|(listener, port)| {
        let (traffic, uses_external_address) = match listener {
            Listener::Vip => (TOPIC_SYNC_TRAFFIC, access.external.brokers_use_external_addresses()),
            Listener::Controller => (CONTROLLER_TRAFFIC, false),
            Listener::Replication => (REPLICATION_TRAFFIC, is_on_host_network),
            _ => (RAFT_TRAFFIC, is_on_host_network),
        };
        match outside {
            Some(outside) if uses_external_address => {
                // The firewall must allow this port, but clients never use it, so the row has no client address.
                Address { outside: None, ..in_cluster_row(traffic, *port).with_external("", outside, *port) }
            }
            _ => in_cluster_row(traffic, *port),
        }
    }));
    rows
}

fn main_port_traffic(endpoint: &Endpoint) -> SourceAndPurpose {
    match endpoint.role {
        Role::NameServer => ROUTE_TRAFFIC,
        Role::Controller => CONTROLLER_TRAFFIC,
        Role::Console => CONSOLE_TRAFFIC,
        Role::Exporter => METRICS_TRAFFIC,
        Role::Proxy if endpoint.is_grpc() => GRPC_TRAFFIC,
        Role::Proxy => REMOTING_TRAFFIC,
        _ => MESSAGE_TRAFFIC,
    }
}
