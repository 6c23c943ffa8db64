//! Lists the required connections between RocketMQ components, and finds those that NetworkPolicies deny.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use super::policy::{DNS_PORT, Decision, Peer, Pod, Policies};
use super::route::AdvertisedHost;
use super::topology::{MAX_FAN_OUT, Resolution, Topology};
use crate::cluster::{Listener, Role};
use crate::discovery::ObjectPath;
use crate::discovery::server::Server;
use crate::k8s::dns;
use crate::k8s::documents::Identity;
use crate::rocketmq::lists;
use crate::rocketmq::ports;

/// A connection between two components that NetworkPolicies deny, or may deny.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BlockedConnection {
    /// The workload that connects.
    pub(crate) from: Identity,
    pub(crate) from_role: Role,
    /// The workload that listens.
    pub(crate) to: Identity,
    /// The role of the destination. A controller that is embedded in a name server counts as `Controller`.
    pub(crate) to_role: Role,
    /// The container port, or 53 if the DNS query for the destination is denied.
    pub(crate) port: u16,
    /// A policy that isolates one of the two Pods.
    pub(crate) policy: Identity,
    /// False if the denial depends on information that is not in the manifests, such as namespace labels.
    pub(crate) is_certain: bool,
}

/// A connection that a server must be able to open to another server.
pub(super) struct RequiredConnection {
    /// The index of the destination in `Topology::servers`.
    pub(super) to: usize,
    /// The role that the destination has in this connection.
    pub(super) role: Role,
    /// The container port, if it is known.
    pub(super) port: Option<u16>,
    /// True if the source must resolve the destination through DNS, so its DNS queries must be allowed too.
    pub(super) needs_dns: bool,
    /// True if the connection goes through a node port or a load balancer, which can apply NAT.
    may_use_nat: bool,
    /// False if the destination was inferred from the namespace, because the configuration does not name it.
    pub(super) is_certain: bool,
}

/// Lookup tables for connection destinations. Each `usize` is an index into `Topology::servers`.
#[derive(Default)]
pub(super) struct ServerIndex<'a> {
    name_servers_by_namespace: BTreeMap<Option<&'a str>, Vec<usize>>,
    /// Brokers by the name server workload that they register with.
    brokers_by_name_server: BTreeMap<&'a ObjectPath, BTreeSet<usize>>,
    /// Brokers by their `group_key`.
    brokers_by_group: BTreeMap<String, Vec<usize>>,
}

/// Returns the denied connections, one for each combination of source workload, destination workload and port.
pub(super) fn find_blocked(topology: &Topology<'_>, policies: &Policies) -> Vec<BlockedConnection> {
    if policies.is_empty() {
        return Vec::new();
    }
    let server_index = ServerIndex::new(topology);
    let pods: Vec<Pod<'_>> = topology.servers.iter().map(Pod::new).collect();
    let (mut blocked, mut seen) = (Vec::new(), BTreeSet::new());
    for (from, source_pod) in topology.servers.iter().zip(&pods) {
        let dns_decision = policies.decide_dns(source_pod);
        for link in server_index.required_links(topology, from) {
            let Some((to, destination_pod)) = topology.servers.get(link.to).zip(pods.get(link.to)) else { continue };
            // Policies do not apply inside a Pod.
            if from.component.workload == to.component.workload && from.ordinal == to.ordinal {
                continue;
            }
            let default_port = if link.role == Role::Broker { ports::BROKER } else { ports::NAME_SERVER };
            let link_decision = decide_connection(policies, source_pod, destination_pod, &link);
            let link_port = link.port.unwrap_or(default_port);
            let dns_query = link.needs_dns.then(|| (dns_decision.clone(), DNS_PORT));
            for (decision, port) in std::iter::once((link_decision, link_port)).chain(dns_query) {
                // An allowed connection has no responsible policy.
                let Some(policy) = decision.policy() else { continue };
                let is_certain = link.is_certain && matches!(decision, Decision::Denied(_));
                let key = (from.component.workload, from.role, to.component.workload, link.role, port, is_certain);
                let is_duplicate = !seen.insert(key);
                if is_duplicate {
                    continue;
                }
                blocked.push(BlockedConnection {
                    from: from.workload.identity.clone(),
                    from_role: from.role,
                    to: to.workload.identity.clone(),
                    to_role: link.role,
                    port,
                    policy: policy.clone(),
                    is_certain,
                });
            }
        }
    }
    blocked
}

/// Returns a pair of workload indexes for each connection between servers. Connected workloads form one cluster.
pub(super) fn workload_links(topology: &Topology<'_>) -> Vec<[usize; 2]> {
    let (server_index, mut pairs) = (ServerIndex::new(topology), Vec::new());
    // Dashboards and exporters are skipped, because one instance can serve several clusters.
    for from in topology.servers.iter().filter(|server| !matches!(server.role, Role::Console | Role::Exporter)) {
        let links = server_index.required_links(topology, from);
        let targets = links.iter().filter_map(|link| topology.servers.get(link.to));
        pairs.extend(targets.map(|to| [from.component.workload, to.component.workload]));
    }
    pairs
}

/// Returns the `from_role` workloads that NetworkPolicies cut off from every `to_role` server.
///
/// The result maps each workload's [`Identity::key`] to a policy that denies its connections.
pub(super) fn cut_off_workloads<'b>(
    topology: &Topology<'_>,
    blocked: &'b [BlockedConnection],
    from_role: Role,
    to_role: Role,
) -> BTreeMap<&'b Identity, &'b Identity> {
    // A workload is cut off once it is blocked from as many targets as exist.
    let default_port = if to_role == Role::Broker { ports::BROKER } else { ports::NAME_SERVER };
    let mut targets = BTreeSet::new();
    for server in topology.servers_with_role(to_role) {
        let port = server.port(Listener::Main).unwrap_or(default_port);
        targets.insert((&server.workload.identity, port));
    }
    let mut blocked_target_counts: BTreeMap<&Identity, usize> = BTreeMap::new();
    let mut cut_off = BTreeMap::new();
    let between_roles =
        blocked.iter().filter(|connection| connection.from_role == from_role && connection.to_role == to_role);
    for connection in between_roles.filter(|connection| connection.is_certain) {
        let blocked_count = blocked_target_counts.entry(&connection.from).or_default();
        if targets.contains(&(&connection.to, connection.port)) {
            *blocked_count += 1;
        }
        // Name servers are addressed by DNS name, so a denied DNS query cuts off all of them.
        let blocks_name_server_dns = connection.port == DNS_PORT && to_role == Role::NameServer;
        if *blocked_count == targets.len() || blocks_name_server_dns {
            cut_off.insert(&connection.from, &connection.policy);
        }
    }
    cut_off
}

/// Decides a connection from the egress policies of `from` and the ingress policies of `to`.
pub(super) fn decide_connection<'p>(
    policies: &'p Policies,
    from: &Pod<'_>,
    to: &Pod<'_>,
    link: &RequiredConnection,
) -> Decision<'p> {
    let (egress, ingress) = (
        policies.decide_egress(from, Peer::Pod(to), link.port),
        policies.decide_ingress(to, Peer::Pod(from), link.port),
    );
    if !link.may_use_nat {
        return egress.and(ingress);
    }
    // With NAT, each Pod may see a node or load balancer address instead of the other Pod.
    let egress = egress.merge_alternative(&policies.decide_egress(from, Peer::Address, link.port));
    egress.and(ingress.merge_alternative(&policies.decide_ingress(to, Peer::Address, link.port)))
}

impl<'a> ServerIndex<'a> {
    pub(super) fn new(topology: &Topology<'a>) -> Self {
        let mut server_index = Self::default();
        let with_role = |role| topology.servers.iter().enumerate().filter(move |(_, server)| server.role == role);
        for (index, server) in with_role(Role::NameServer) {
            server_index.name_servers_by_namespace.entry(server.namespace()).or_default().push(index);
        }
        for (index, broker) in with_role(Role::Broker) {
            for link in server_index.name_server_links(topology, broker) {
                let Some(name_server) = topology.servers.get(link.to) else { continue };
                server_index.brokers_by_name_server.entry(&name_server.workload.place).or_default().insert(index);
            }
            if let Some(group) = group_key(broker) {
                server_index.brokers_by_group.entry(group).or_default().push(index);
            }
        }
        server_index
    }

    /// Returns the connections that the server `from` must be able to open, according to its role and config.
    pub(super) fn required_links(&self, topology: &Topology<'a>, from: &Server<'a>) -> Vec<RequiredConnection> {
        let peers = |key: &str, role| {
            let list = from.setting(key).unwrap_or_default();
            let addresses = lists::peers(&list).map(|(_, address)| address);
            resolve_links(topology, from, addresses, role)
        };
        match from.role {
            Role::Broker => {
                let mut links = self.name_server_links(topology, from);
                if let Some(list) = from.setting("controllerAddr").filter(|_| from.is_enabled("enableControllerMode")) {
                    links.extend(resolve_links(topology, from, lists::addresses(&list), Role::Controller));
                }
                if from.is_enabled("enableDLegerCommitLog") {
                    links.extend(peers("dLegerPeers", Role::Broker));
                }
                links.extend(self.replication_links(topology, from));
                links
            }
            Role::NameServer if !from.is_enabled("enableControllerInNamesrv") => Vec::new(),
            Role::NameServer | Role::Controller => peers("controllerDLegerPeers", Role::Controller),
            Role::Proxy | Role::Console | Role::Exporter => {
                let mut links = self.name_server_links(topology, from);
                // These components also connect to every broker that registers with their first name server.
                let Some(first_link) = links.first() else { return links };
                let is_certain = first_link.is_certain;
                let Some(name_server) = topology.servers.get(first_link.to) else { return links };
                let brokers = self.brokers_by_name_server.get(&name_server.workload.place).into_iter().flatten();
                let to_brokers = brokers
                    .take(8 * MAX_FAN_OUT)
                    .filter_map(|to| advertised_address_link(topology, *to, Listener::Main));
                links.extend(to_brokers.map(|link| RequiredConnection { is_certain, ..link }));
                links
            }
            Role::Toolbox | Role::SmokeTest | Role::Topics => Vec::new(),
        }
    }

    /// Returns the connections from `from` to its name servers. If its name server list resolves to no server and is
    /// not a loopback address, assumes the name servers in its namespace.
    fn name_server_links(&self, topology: &Topology<'a>, from: &Server<'a>) -> Vec<RequiredConnection> {
        let list = from.name_server_list().unwrap_or_default();
        let links = resolve_links(topology, from, lists::addresses(&list), Role::NameServer);
        if !links.is_empty() || dns::is_loopback(lists::host(&list)) {
            return links;
        }
        let in_namespace =
            self.name_servers_by_namespace.get(&from.namespace()).or_else(|| self.name_servers_by_namespace.get(&None));
        let link = |to: &usize| {
            let port = topology.servers.get(*to)?.port(Listener::Main);
            let role = Role::NameServer;
            Some(RequiredConnection { to: *to, role, port, needs_dns: true, may_use_nat: false, is_certain: false })
        };
        in_namespace.into_iter().flatten().take(MAX_FAN_OUT).filter_map(link).collect()
    }

    /// Returns the connections from a slave to its master. The slave replicates messages through the HA port, and topic
    /// metadata through the VIP port.
    fn replication_links(&self, topology: &Topology<'a>, from: &Server<'a>) -> Vec<RequiredConnection> {
        // With master election, any broker of the group can become the master or a slave.
        let has_election = from.has_master_election();
        let can_be_slave = has_election || from.is_slave();
        if !can_be_slave {
            return Vec::new();
        }
        let group = group_key(from).and_then(|key| self.brokers_by_group.get(&key));
        let can_be_master = |server: &&Server<'a>| has_election || !server.is_slave();
        let mut links = Vec::new();
        for to in group.into_iter().flatten().take(MAX_FAN_OUT).copied() {
            let Some(master) = topology.servers.get(to).filter(can_be_master) else { continue };
            let needs_dns = master.setting("brokerIP2").is_some_and(|host| host.parse::<IpAddr>().is_err());
            let port = master.port(Listener::Replication);
            // A known config without a replication port means that the broker does not listen on one.
            if port.is_some() || !master.is_config_known {
                links.push(RequiredConnection {
                    to,
                    role: Role::Broker,
                    port,
                    needs_dns,
                    may_use_nat: false,
                    is_certain: true,
                });
            }
            links.extend(advertised_address_link(topology, to, Listener::Vip));
        }
        links
    }
}

/// Identifies a broker's group by namespace, `brokerClusterName` and `brokerName`; `None` without a `brokerName`.
fn group_key(broker: &Server<'_>) -> Option<String> {
    let broker_name = broker.setting("brokerName")?;
    Some(format!("{:?} {:?} {}", broker.namespace(), broker.setting("brokerClusterName"), broker_name))
}

/// Returns a connection to each server that one of the `host:port` addresses resolves to.
fn resolve_links<'a, 't>(
    topology: &Topology<'a>,
    from: &Server<'a>,
    addresses: impl Iterator<Item = &'t str>,
    role: Role,
) -> Vec<RequiredConnection> {
    let servers = addresses.take(MAX_FAN_OUT).flat_map(|address| match topology.resolve(from, address) {
        Resolution::Servers(servers) => servers,
        Resolution::Unreachable | Resolution::Unknown => Vec::new(),
    });
    let link = |(to, port)| RequiredConnection {
        to,
        role,
        port: Some(port),
        needs_dns: true,
        may_use_nat: false,
        is_certain: true,
    };
    servers.take(MAX_FAN_OUT).map(link).collect()
}

/// Returns the connection to the broker with index `to`, at the address that the broker advertises.
fn advertised_address_link(topology: &Topology<'_>, to: usize, listener: Listener) -> Option<RequiredConnection> {
    let broker = topology.servers.get(to)?;
    let advertised = topology.advertised_host(broker);
    let may_use_nat = matches!(advertised, AdvertisedHost::External(_));
    let needs_dns = match advertised {
        AdvertisedHost::Unknown | AdvertisedHost::PodIp => false,
        AdvertisedHost::Cluster(..) => true,
        AdvertisedHost::External(host) => host.parse::<IpAddr>().is_err(),
    };
    Some(RequiredConnection {
        to,
        role: Role::Broker,
        port: broker.port(listener),
        needs_dns,
        may_use_nat,
        is_certain: true,
    })
}
