//! Lists the node ports of a cluster and the Services that use them.

use crate::cluster::{BrokerGroup, Cluster, DEFAULT_NODE_PORT_RANGE, Fact, Listener, naming};
use crate::diagnostic::{Message, msg};
use crate::values::ServiceType;

/// The minimum port offset between two brokers, so that no main port collides with another broker's VIP port. The VIP
/// port is a broker's main port minus 2.
pub(crate) const MIN_PORT_STEP: u16 = 3;

/// A node port that the cluster uses.
pub(crate) struct NodePort {
    /// The port number. It is a `u32` so that a lint rule can report a value above 65535.
    pub(crate) port: Fact<u32>,
    /// The name of the Service that uses the port.
    pub(crate) owner: String,
    /// A note for diagnostics that explains how the number is computed.
    pub(crate) formula: Message,
}

/// Returns the node ports of the name servers, brokers, proxies and RocketMQ Dashboard, in that order.
pub(crate) fn node_ports(cluster: &Cluster) -> Vec<NodePort> {
    let (release, brokers) = (&cluster.release.name, &cluster.brokers);
    let mut ports = Vec::new();
    if let Some(first) = &cluster.name_servers.first_node_port {
        ports.extend((0..*cluster.name_servers.replicas).map(|ordinal| NodePort {
            port: first.with(u32::from(**first) + ordinal),
            owner: naming::pod(&naming::name_servers(release), ordinal),
            formula: msg!("name server i uses port {} + i", **first),
        }));
    }
    let (first, stride, step) = (&brokers.first_port, *brokers.group_port_stride, *brokers.port_step);
    let formula = msg!(
        "replica m of broker group g uses port {} + {} * g + {} * m, and that port minus 2",
        **first,
        stride,
        step
    );
    let exposed_groups = if cluster.external.exposure.has_node_ports() { cluster.groups.as_slice() } else { &[] };
    for group in exposed_groups {
        for member in &group.members {
            // Each broker uses its main port and, if it has replicas, its VIP port: the main port minus 2.
            for port in [member.port].into_iter().chain(group.vip_port(member)) {
                ports.push(NodePort { port: first.with(port), owner: member.pod.clone(), formula: formula.clone() });
            }
        }
    }
    let single_port = |port: &Fact<u16>, owner, formula: &str| NodePort {
        port: port.with(port.value.into()),
        owner,
        formula: formula.into(),
    };
    if let Some(proxies) = &cluster.proxies
        && let Some(grpc) = &proxies.node_port
    {
        let formula = "the proxies share two node ports, one for each protocol";
        ports.extend([grpc, &proxies.remoting_port].map(|port| single_port(port, naming::proxies(release), formula)));
    }
    if let Some(console) = cluster.console.as_ref().filter(|console| *console.service == ServiceType::NodePort) {
        let formula = "RocketMQ Dashboard uses its own node port";
        ports.extend(console.node_port.as_ref().map(|port| single_port(port, naming::console(release), formula)));
    }
    ports
}

/// Returns each node port with the path of the field that sets it. The cluster must be valid.
pub(crate) fn in_use(cluster: &Cluster) -> Vec<(u16, String)> {
    let ports = node_ports(cluster).into_iter().map(|node_port| node_port.port);
    let number_and_field = |port: Fact<u32>| {
        let number = u16::try_from(port.value).ok()?;
        Some((number, port.field))
    };
    ports.filter_map(number_and_field).collect()
}

/// Returns true if at least one node port is in the configured range but outside the default range of kube-apiserver.
pub(crate) fn needs_other_range(cluster: &Cluster) -> bool {
    let range = &cluster.external.node_port_range;

    let is_outside_default = |port: u16| range.contains(port) && !DEFAULT_NODE_PORT_RANGE.contains(port);
    node_ports(cluster).iter().any(|node_port| u16::try_from(node_port.port.value).is_ok_and(is_outside_default))
}

/// Returns the replication (or Raft) port and the metrics port of a broker Pod, each with a description.
pub(crate) fn auxiliary_ports(cluster: &Cluster, group: &BrokerGroup) -> impl Iterator<Item = (u32, &'static str)> {
    let metrics = cluster.metrics_port(group).map(|port| (port, "the metrics port"));
    let replication = group.copy_port().map(|(listener, port)| {
        (port, if listener == Listener::Raft { "the Raft port" } else { "the replication port" })
    });
    replication.into_iter().chain(metrics)
}
