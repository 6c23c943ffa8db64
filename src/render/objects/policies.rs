//! The NetworkPolicies. They allow exactly the connections that `rmq addresses` lists.

use minijinja::context;

use super::metadata::{Metadata, pod_selector, release_selector, selector, string_map_subtree, string_map_yaml};
use super::{Object, ObjectRenderer, object};
use crate::cluster::access_control::ENFORCING_LABEL;
use crate::cluster::{BrokerGroup, Cluster, Member, Metrics, Replication, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::rocketmq::ports;
use crate::values::{AllowedClient, StringMap};
use crate::yaml;

/// The allowed source of a connection.
#[derive(Clone, Copy, PartialEq)]
enum IngressPeer {
    Anywhere,
    /// The clients that may connect to name servers and brokers, and the cluster's own Pods.
    DirectClients,
    /// All clients, and the cluster's own Pods.
    ProxyClients,
    /// Pods in any namespace.
    AllPods,
    BrokerGroup(u32),
    Roles(&'static [Role]),
}

/// Each allowed port, with the peers that may connect to it.
type AllowedPorts = Vec<(u32, IngressPeer)>;

/// The component that a policy selects, the policy's name, and the allowed ports.
type Policy = (Component, String, AllowedPorts);

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    if !cluster.has_network_policy(Role::Broker) {
        return Ok(());
    }
    // NetworkPolicies do not apply to Pods on the host network.
    let groups = if cluster.external.is_on_host_network() { &[] } else { cluster.groups.as_slice() };
    let broker_policies = groups
        .iter()
        .map(|group| (Component::Broker(group.index), group.stateful_set.clone(), broker_ports(cluster, group)));
    let policies =
        name_server_policies(cluster).into_iter().chain(broker_policies).chain(other_component_policies(cluster));
    for policy in policies.filter(|policy| policy.0.role().is_some_and(|role| cluster.has_network_policy(role))) {
        renderer.emit(policy_object(cluster, selector(cluster, policy.0), policy))?;
    }
    for group in groups {
        let component = Component::Broker(group.index);
        let replication_ports = replication_ports(cluster, group);
        for member in &group.members {
            // The group's policy would open this number on every broker, including the one that replicates on it.
            let mut ports = member_ports(cluster, group, member);
            ports.retain(|(port, _)| replication_ports.contains(port));
            if !ports.is_empty() {
                let policy = (component, format!("{}-vip", member.pod), ports);
                renderer.emit(policy_object(cluster, pod_selector(cluster, component, &member.pod), policy))?;
            }
        }
    }
    Ok(())
}

fn policy_object(cluster: &Cluster, mut selector: StringMap, (component, name, ports): Policy) -> Object {
    // An open cluster's Pods keep running if its upgrade stops. A policy must not expose them.
    if cluster.network_policies.is_none() {
        selector.insert(ENFORCING_LABEL.0.to_owned(), ENFORCING_LABEL.1.to_owned());
    }
    let ingress = ports.into_iter().map(|(port, from)| ingress_rule(cluster, port, from));
    let extra_context = context! { selector => string_map_subtree(selector), ingress => subtree(sequence(ingress)) };
    object("network-policy.yaml.j2", Metadata::new(cluster, component, name), extra_context)
}

/// Returns the NetworkPolicy settings for a role. `policy_name` derives the policy's name from the release name.
fn policy(cluster: &Cluster, role: Role, policy_name: fn(&str) -> String, ports: AllowedPorts) -> Policy {
    (Component::Part(role), policy_name(&cluster.release.name), ports)
}

/// Returns the policies for name servers and controllers. Without ACL, anyone who can reach a controller can
/// trigger an election.
fn name_server_policies(cluster: &Cluster) -> Vec<Policy> {
    let metrics = BuiltinMetrics::for_controllers(cluster).port().map(|(_, port)| (port, IngressPeer::AllPods));
    let controller_ports = |roles| {
        // Connections from a broker on the host network come from the node's address.
        let from =
            if cluster.external.is_on_host_network() { IngressPeer::Anywhere } else { IngressPeer::Roles(roles) };
        [(u32::from(ports::CONTROLLER), from)].into_iter().chain(metrics).collect::<AllowedPorts>()
    };
    let mut name_server_ports: AllowedPorts = vec![(u32::from(*cluster.name_servers.port), IngressPeer::DirectClients)];
    if cluster.has_embedded_controllers() {
        name_server_ports.extend(controller_ports(&[Role::NameServer, Role::Broker, Role::Toolbox]));
    }
    let mut policies = Vec::new();
    if !cluster.shares_name_servers() {
        policies.push(policy(cluster, Role::NameServer, naming::name_servers, name_server_ports));
    }
    let has_dedicated_controllers =
        cluster.controllers.as_ref().is_some_and(|controllers| controllers.process.is_some());
    if has_dedicated_controllers {
        let ports = controller_ports(&[Role::Controller, Role::Broker, Role::Toolbox]);
        policies.push(policy(cluster, Role::Controller, naming::controllers, ports));
    }
    policies
}

/// Returns the policies for the proxies, RocketMQ Dashboard, the exporter and the toolbox.
fn other_component_policies(cluster: &Cluster) -> Vec<Policy> {
    let mut policies: Vec<Policy> = Vec::new();
    if let Some(proxies) = &cluster.proxies {
        let clients =
            [ports::PROXY_GRPC, *proxies.remoting_port].map(|port| (u32::from(port), IngressPeer::ProxyClients));
        let metrics = BuiltinMetrics::new(cluster).port().map(|(_, port)| (port, IngressPeer::AllPods));
        policies.push(policy(cluster, Role::Proxy, naming::proxies, clients.into_iter().chain(metrics).collect()));
    }
    if let Some(console) = &cluster.console {
        // Many ingress controllers use the host network, so their traffic comes from a node, not from a Pod.
        let from = if console.is_outside() { IngressPeer::Anywhere } else { IngressPeer::AllPods };
        // `kubectl port-forward` connects through the Pod's loopback interface, which no policy affects.
        let is_closed = console.is_on_loopback() || (!console.is_outside() && cluster.allowed_clients.is_some());
        let ports = if is_closed { Vec::new() } else { vec![(u32::from(console.port), from)] };
        policies.push(policy(cluster, Role::Console, naming::console, ports));
    }
    if let Metrics::Exporter(exporter) = &cluster.metrics {
        let ports = vec![(u32::from(exporter.port), IngressPeer::AllPods)];
        policies.push(policy(cluster, Role::Exporter, naming::exporter, ports));
    }
    if cluster.toolbox.is_some() {
        // A policy without ports denies all incoming connections.
        policies.push(policy(cluster, Role::Toolbox, naming::toolbox, Vec::new()));
    }
    policies
}

/// Returns the ports that are open on all brokers of a group. Only the group itself may reach a replication port,
/// because replication has no authentication.
fn broker_ports(cluster: &Cluster, group: &BrokerGroup) -> AllowedPorts {
    let replication_ports = replication_ports(cluster, group);
    let distinct_port_count = if group.has_one_port() { 1 } else { group.members.len() };
    let members = group.members.iter().take(distinct_port_count);
    let mut ports: AllowedPorts = members.flat_map(|member| member_ports(cluster, group, member)).collect();
    ports.retain(|(port, _)| !replication_ports.contains(port));
    // Without failover, only the first broker is ever the master.
    let master_count = if matches!(group.replication, Replication::Replicated) { 1 } else { group.members.len() };
    let same_group = IngressPeer::BrokerGroup(group.index);
    ports.extend(replication_ports.into_iter().take(master_count).map(|port| (port, same_group)));
    ports.extend(cluster.metrics_port(group).map(|port| (port, IngressPeer::AllPods)));
    ports
}

/// Returns a broker's main port, which is for clients, and its VIP channel port, which is for the group's brokers.
fn member_ports(cluster: &Cluster, group: &BrokerGroup, member: &Member) -> AllowedPorts {
    // Traffic through a node port or a load balancer has a node's source address, even if a broker sent it.
    let is_external = cluster.external.brokers_use_external_addresses();
    let vip_peer = if is_external { IngressPeer::DirectClients } else { IngressPeer::BrokerGroup(group.index) };
    let vip_rule = group.vip_port(member).map(|port| (port, vip_peer));
    [(member.port, IngressPeer::DirectClients)].into_iter().chain(vip_rule).collect()
}

/// Returns the replication or Raft ports of a group. Each broker may have one of its own, and a slave listens too.
fn replication_ports(cluster: &Cluster, group: &BrokerGroup) -> Vec<u32> {
    if matches!(group.replication, Replication::Standalone) {
        return Vec::new();
    }
    let mut ports: Vec<u32> = group.members.iter().map(|member| group.copy_port_of(member, *cluster.version)).collect();
    ports.dedup();
    ports
}

fn ingress_rule(cluster: &Cluster, port: u32, from: IngressPeer) -> yaml::Value {
    let pods = |component| mapping([("podSelector", label_selector(&selector(cluster, component)))]);
    let from = match from {
        IngressPeer::Anywhere => yaml::Value::Null,
        IngressPeer::DirectClients | IngressPeer::ProxyClients => client_peers(cluster, from),
        IngressPeer::AllPods => sequence([mapping([("namespaceSelector", mapping::<&str>([]))])]),
        IngressPeer::BrokerGroup(index) => sequence([pods(Component::Broker(index))]),
        IngressPeer::Roles(roles) => sequence(roles.iter().map(|role| pods(Component::Part(*role)))),
    };
    let port = mapping([("port", yaml::Value::Int(i64::from(port))), ("protocol", "TCP".into())]);
    mapping([("from", from), ("ports", sequence([port]))])
}

/// Returns the `from` list of a client port. Without `networkPolicy.clients` it is null, which allows every source.
fn client_peers(cluster: &Cluster, from: IngressPeer) -> yaml::Value {
    let Some(clients) = cluster.allowed_clients.as_ref() else { return yaml::Value::Null };
    let mut peers = vec![mapping([("podSelector", label_selector(&release_selector(cluster)))])];
    for client in clients.iter() {
        if from == IngressPeer::ProxyClients || !client.proxies_only {
            peers.push(client_peer(client));
        }
    }
    sequence(peers)
}

fn client_peer(client: &AllowedClient) -> yaml::Value {
    if !client.cidr.is_empty() {
        let mut block = vec![("cidr", client.cidr.as_str().into())];
        if !client.except.is_empty() {
            block.push(("except", sequence(client.except.iter().map(|cidr| cidr.as_str().into()))));
        }
        return mapping([("ipBlock", mapping(block))]);
    }
    let namespaces = match client.namespace.as_str() {
        "*" => mapping::<&str>([]),
        "" => label_selector(&client.namespace_labels),
        name => mapping([("matchLabels", mapping([("kubernetes.io/metadata.name", name.into())]))]),
    };
    mapping([("namespaceSelector", namespaces), ("podSelector", label_selector(&client.pod_labels))])
}

/// Returns null if there are no labels, because an empty selector would match everything.
fn label_selector(labels: &StringMap) -> yaml::Value {
    if labels.is_empty() { yaml::Value::Null } else { mapping([("matchLabels", string_map_yaml(labels))]) }
}
