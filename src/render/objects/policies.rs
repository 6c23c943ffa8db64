//! The NetworkPolicies. They allow exactly the connections that `rmq addresses` lists.

use minijinja::context;

use super::metadata::{Metadata, pairs, pairs_node, selector};
use super::{Sink, object};
use crate::cluster::{BrokerGroup, Cluster, Member, Metrics, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::own_metrics::OwnMetrics;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::rocketmq::ports;
use crate::yaml;

/// The allowed source of a connection.
#[derive(Clone, Copy)]
enum Peer {
    Anybody,
    /// Pods in any namespace.
    Pods,
    Group(u32),
    Parts(&'static [Role]),
}

type Ports = Vec<(u32, Peer)>;

/// The component that a policy selects, the policy's name, and the allowed ports.
type Policy = (Component, String, Ports);

pub(super) fn each(cluster: &Cluster, sink: &mut Sink) -> Result<(), Diagnostics> {
    if !cluster.has_network_policies {
        return Ok(());
    }
    // NetworkPolicies do not apply to Pods on the host network.
    let groups = if cluster.external.is_on_host_network() { &[] } else { cluster.groups.as_slice() };
    let of_groups = groups
        .iter()
        .map(|group| (Component::Broker(group.index), group.stateful_set.clone(), of_group(cluster, group)));
    let all = of_name_servers(cluster).into_iter().chain(of_groups).chain(of_others(cluster));
    all.into_iter().try_for_each(|(component, name, ports)| {
        let ingress = ports.into_iter().map(|(port, from)| rule(cluster, port, from));
        let own = context! { selector => pairs(selector(cluster, component)), ingress => subtree(sequence(ingress)) };
        sink.put(object("network-policy.yaml.j2", Metadata::new(cluster, component, name), own))
    })
}

fn part(cluster: &Cluster, role: Role, name: fn(&str) -> String, ports: Ports) -> Policy {
    (Component::Part(role), name(&cluster.release.name), ports)
}

/// Returns the policies for name servers and controllers. Controllers have no authentication: anyone who can reach them
/// can trigger an election.
fn of_name_servers(cluster: &Cluster) -> Vec<Policy> {
    let metrics = OwnMetrics::of_controllers(cluster).port().map(|(_, port)| (port, Peer::Pods));
    let controller = |parts| {
        // Connections from a broker on the host network come from the node's address.
        let from = if cluster.external.is_on_host_network() { Peer::Anybody } else { Peer::Parts(parts) };
        [(u32::from(ports::CONTROLLER), from)].into_iter().chain(metrics).collect::<Ports>()
    };
    let mut registry: Ports = vec![(u32::from(*cluster.name_servers.port), Peer::Anybody)];
    if cluster.has_embedded_controllers() {
        registry.extend(controller(&[Role::NameServer, Role::Broker, Role::Toolbox]));
    }
    let own = cluster.controllers.iter().filter(|controllers| controllers.process.is_some());
    let own = own.map(|_| controller(&[Role::Controller, Role::Broker, Role::Toolbox]));
    [part(cluster, Role::NameServer, naming::name_servers, registry)]
        .into_iter()
        .chain(own.map(|ports| part(cluster, Role::Controller, naming::controllers, ports)))
        .collect()
}

fn of_others(cluster: &Cluster) -> Vec<Policy> {
    let mut all: Vec<Policy> = Vec::new();
    all.extend(cluster.proxies.iter().map(|proxies| {
        let clients = [ports::PROXY_GRPC, *proxies.remoting_port].map(|port| (u32::from(port), Peer::Anybody));
        let metrics = OwnMetrics::of(cluster).port().map(|(_, port)| (port, Peer::Pods));
        part(cluster, Role::Proxy, naming::proxies, clients.into_iter().chain(metrics).collect())
    }));
    all.extend(cluster.console.iter().map(|console| {
        // Many ingress controllers use the host network, so their traffic comes from a node, not from a Pod.
        let from = if console.is_outside() { Peer::Anybody } else { Peer::Pods };
        part(cluster, Role::Console, naming::console, vec![(u32::from(console.port), from)])
    }));
    if let Metrics::Exporter(exporter) = &cluster.metrics {
        let ports = vec![(u32::from(exporter.port), Peer::Pods)];
        all.push(part(cluster, Role::Exporter, naming::exporter, ports));
    }
    all.extend(cluster.toolbox.iter().map(|_| part(cluster, Role::Toolbox, naming::toolbox, Vec::new())));
    all
}

fn of_group(cluster: &Cluster, group: &BrokerGroup) -> Ports {
    let own = Peer::Group(group.index);
    // Traffic through a node port or a load balancer has a node's source address, even if a broker sent it.
    let for_topics = if cluster.external.brokers_meet_outside() { Peer::Anybody } else { own };
    let members = group.members.iter().take(if group.has_one_port() { 1 } else { group.members.len() });
    let of_member = |member: &Member| {
        let topics = group.topic_port(member).map(|port| (port, for_topics));
        [(member.port, Peer::Anybody)].into_iter().chain(topics)
    };
    let mut ports: Ports = members.flat_map(of_member).collect();
    ports.extend(group.copy_port().map(|(_, port)| (port, own)));
    ports.extend(cluster.metrics_port(group).map(|port| (port, Peer::Pods)));
    ports
}

fn rule(cluster: &Cluster, port: u32, from: Peer) -> yaml::Value {
    let pods =
        |component| mapping([("podSelector", mapping([("matchLabels", pairs_node(selector(cluster, component)))]))]);
    let from = match from {
        Peer::Anybody => yaml::Value::Null,
        Peer::Pods => sequence([mapping([("namespaceSelector", mapping::<&str>([]))])]),
        Peer::Group(index) => sequence([pods(Component::Broker(index))]),
        Peer::Parts(roles) => sequence(roles.iter().map(|role| pods(Component::Part(*role)))),
    };
    let port = mapping([("port", yaml::Value::Int(i64::from(port))), ("protocol", "TCP".into())]);
    mapping([("from", from), ("ports", sequence([port]))])
}
