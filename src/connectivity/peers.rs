//! Finds the servers that run, but that cannot work with the other servers of their cluster.

use std::collections::{BTreeMap, BTreeSet};

use super::connections::{RequiredConnection, ServerIndex, decide_connection};
use super::obstacles::is_routable;
use super::policy::{Decision, Pod, Policies};
use super::topology::{MAX_FAN_OUT, Resolution, Topology};
use crate::cluster::{Listener, Role};
use crate::discovery::server::{Server, has_placeholder};
use crate::rocketmq::lists;

/// Whether a connection works, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Link {
    Broken,
    Unknown,
    Open,
}

/// The state of the best connection that each server has with each role. `usize` indexes `Topology::servers`.
#[derive(Default)]
pub(super) struct Peers {
    pub(super) outgoing: BTreeMap<(usize, Role), Link>,
    pub(super) incoming: BTreeMap<(usize, Role), Link>,
}

/// A Pod whose server is cut off from its peers, or may be.
#[derive(Clone, Debug)]
pub(crate) struct IsolatedPod {
    pub(crate) namespace: Option<String>,
    pub(crate) name: String,
    pub(crate) is_certain: bool,
}

impl Peers {
    pub(super) fn new(topology: &Topology<'_>, policies: &Policies) -> Self {
        let server_index = ServerIndex::new(topology);
        let mut peers = Self::default();
        let (mut listed_workloads, mut listed_servers) = (BTreeSet::new(), BTreeSet::new());
        for (index, from) in topology.servers.iter().enumerate() {
            if matches!(from.role, Role::Console | Role::Exporter) {
                continue;
            }
            let mut complete_lists = Vec::new();
            for (role, list) in address_lists(from) {
                if topology.is_unreachable(from, &list, role) {
                    peers.outgoing.insert((index, role), Link::Broken);
                } else if from.role == Role::Broker && is_resolved(topology, from, &list) {
                    complete_lists.push(role);
                }
            }
            for connection in server_index.required_links(topology, from) {
                let Some(to) = topology.servers.get(connection.to) else { continue };
                if complete_lists.contains(&connection.role) {
                    listed_workloads.insert((to.component.workload, to.role, connection.role));
                    listed_servers.insert((connection.to, connection.role));
                }
                let is_same_pod = from.component.workload == to.component.workload && from.ordinal == to.ordinal;
                // The VIP port carries only metadata.
                if (is_same_pod && from.role == to.role)
                    || (connection.port.is_some() && connection.port == to.port(Listener::Vip))
                {
                    continue;
                }
                let link = if is_same_pod { Link::Open } else { evaluate(policies, from, to, &connection) };
                keep_best(&mut peers.outgoing, (index, connection.role), link);
                if from.role != Role::Proxy {
                    keep_best(&mut peers.incoming, (connection.to, from.role), link);
                }
            }
        }
        // Brokers register with, and send heartbeats to, only the servers that they list.
        for (index, server) in
            topology.servers.iter().enumerate().filter(|(_, server)| (server.ordinal as usize) < MAX_FAN_OUT)
        {
            for role in [Role::NameServer, Role::Controller] {
                if listed_workloads.contains(&(server.component.workload, server.role, role))
                    && !listed_servers.contains(&(index, role))
                {
                    peers.incoming.insert((index, Role::Broker), Link::Broken);
                }
            }
        }
        peers
    }

    pub(super) fn isolated_pods(&self, topology: &Topology<'_>) -> Vec<IsolatedPod> {
        let mut pods = Vec::new();
        for (index, server) in topology.servers.iter().enumerate() {
            let shares_pod = topology.inventory.components_of(server.workload).count() > 1;
            let mut worst = if server.binds_loopback() && !shares_pod { Link::Broken } else { Link::Open };
            // A fixed master keeps working without its slaves.
            let needs_incoming = server.role != Role::Broker || server.has_master_election();
            for role in [Role::NameServer, Role::Controller, Role::Broker] {
                let incoming = self.incoming.get(&(index, role)).filter(|_| needs_incoming);
                for link in self.outgoing.get(&(index, role)).into_iter().chain(incoming) {
                    worst = worst.min(*link);
                }
            }
            if worst == Link::Open {
                continue;
            }
            let workload = server.workload;
            let ordinals = if workload.is_stateful() { server.ordinal..server.ordinal + 1 } else { 0..workload.pods() };
            for ordinal in ordinals {
                let namespace = workload.identity.namespace.clone();
                pods.push(IsolatedPod {
                    namespace,
                    name: workload.pod_name(ordinal),
                    is_certain: worst == Link::Broken,
                });
            }
        }
        pods
    }
}

fn keep_best(links: &mut BTreeMap<(usize, Role), Link>, key: (usize, Role), link: Link) {
    let best = links.entry(key).or_insert(link);
    *best = link.max(*best);
}

fn address_lists(server: &Server<'_>) -> Vec<(Role, String)> {
    let mut lists = Vec::new();
    if matches!(server.role, Role::Broker | Role::Proxy) {
        lists.extend(server.name_server_list().map(|list| (Role::NameServer, list)));
    }
    if server.is_enabled("enableControllerMode") {
        lists.extend(server.setting("controllerAddr").map(|list| (Role::Controller, list)));
    }
    lists
}

/// Returns true if the manifests show where every address of `list` leads.
fn is_resolved<'a>(topology: &Topology<'a>, from: &Server<'a>, list: &str) -> bool {
    let addresses = lists::addresses(list);
    addresses.take(MAX_FAN_OUT).all(|address| !matches!(topology.resolve(from, address), Resolution::Unknown))
}

fn evaluate(policies: &Policies, from: &Server<'_>, to: &Server<'_>, connection: &RequiredConnection) -> Link {
    let broken = if connection.is_certain { Link::Broken } else { Link::Unknown };
    let is_replication = connection.port.is_some() && connection.port == to.port(Listener::Replication);
    if to.binds_loopback()
        || (is_replication
            && to.setting("brokerIP2").is_some_and(|host| !has_placeholder(&host) && !is_routable(&host)))
    {
        return broken;
    }
    if !policies.is_empty() {
        let source = Pod::new(from);
        let mut decision = decide_connection(policies, &source, &Pod::new(to), connection);
        if connection.needs_dns {
            decision = decision.and(policies.decide_dns(&source));
        }
        match decision {
            Decision::Allowed => {}
            Decision::Denied(_) => return broken,
            Decision::Restricted(..) | Decision::Unknown(_) => return Link::Unknown,
        }
    }
    // Behind one Service address, only one controller receives a broker's heartbeats.
    let is_balanced = from.role == Role::Broker
        && connection.role == Role::Controller
        && to.workload.count() > 1
        && !from.is_enabled("fetchControllerAddrByDnsLookup")
        && from.setting("controllerAddr").is_some_and(|list| {
            !list.trim_end_matches(';').contains(';') && to.pod_name().is_none_or(|pod| !list.contains(&pod))
        });
    if is_balanced { Link::Unknown } else { Link::Open }
}
