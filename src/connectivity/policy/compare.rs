//! Compares whom two sets of NetworkPolicies admit to the ports of RocketMQ's servers.

use std::collections::{BTreeMap, BTreeSet};

use super::sources::Sources;
use super::{Pod, Policies};
use crate::cluster::{Listener, Role};
use crate::discovery::Inventory;
use crate::discovery::server::Server;
use crate::yaml::Node;

/// How the admitted sources change, from the least important change to the most important one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AccessChange {
    Same,
    /// Sources are only added.
    Widened,
    Unknown,
    /// As `Unknown`, for Pods with new labels. Their access can change although no policy does.
    UnknownForNewPods,
    /// Some source can no longer reach a port for clients.
    Narrowed,
    /// Every Pod or most addresses can then reach a port.
    Opened,
}

/// The servers of one set of manifests, and the policies that apply to them.
struct Protected<'a> {
    policies: Policies,
    servers: Vec<Server<'a>>,
}

impl<'a> Protected<'a> {
    fn new((inventory, policies): (&'a Inventory, &[Node])) -> Self {
        let mut servers = Vec::new();
        for component in &inventory.parts {
            if matches!(component.role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy)
                && let Some(workload) = inventory.workload(component)
            {
                let count = if workload.is_stateful() { workload.pods() } else { workload.pods().min(1) };
                servers.extend((0..count).map(|ordinal| Server::new(inventory, component, workload, ordinal)));
            }
        }
        Self { policies: Policies::new(policies, servers.len()), servers }
    }

    fn sources(&self, server: &Server<'_>, listener: Listener) -> Option<Sources<'_>> {
        self.policies.admitted_sources(&Pod::new(server), server.port(listener))
    }
}

/// The result for each kind of port, namespace, old sources and new sources. Most ports admit the same sources.
type ComparedPorts<'a> = BTreeMap<(Listener, &'a str, Sources<'a>, Sources<'a>), AccessChange>;

/// Returns the most important change. Each side is an inventory with its policies. A new server is compared with the
/// first old server of its role, or else with the first old broker.
pub(crate) fn compare_access(old: (&Inventory, &[Node]), new: (&Inventory, &[Node])) -> AccessChange {
    let (old, new) = (Protected::new(old), Protected::new(new));
    let (mut by_pod, mut by_role) = (BTreeMap::new(), BTreeMap::new());
    for server in &old.servers {
        for namespace in [server.namespace(), None] {
            by_pod.insert((server.role, namespace, &server.workload.identity.name, server.ordinal), server);
        }
        by_role.entry(server.role).or_insert(server);
    }
    let mut compared = ComparedPorts::new();
    let mut worst = AccessChange::Same;
    for server in &new.servers {
        let keys = [server.namespace(), None]
            .map(|namespace| (server.role, namespace, &server.workload.identity.name, server.ordinal));
        let peer = [server.role, Role::Broker].iter().find_map(|role| by_role.get(role));
        let Some(before) = keys.iter().find_map(|key| by_pod.get(key)).or(peer) else { continue };
        worst = worst.max(match compare_server((&old, before), (&new, server), &mut compared) {
            AccessChange::Unknown if before.workload.labels != server.workload.labels => {
                AccessChange::UnknownForNewPods
            }
            change => change,
        });
    }
    worst
}

/// Returns the names of the workloads that admit more than named applications, or that may do so.
///
/// A proxy authenticates its clients, so it may admit what the `reference` admits. Ports for other servers must not
/// admit more than that.
pub(crate) fn open_workloads(reference: (&Inventory, &[Node]), actual: (&Inventory, &[Node])) -> BTreeSet<String> {
    let reference = Protected::new(reference);
    let actual = Protected::new(actual);
    let by_pod: BTreeMap<_, _> =
        reference.servers.iter().map(|server| ((&server.workload.identity.name, server.ordinal), server)).collect();

    let mut open = BTreeSet::new();
    for server in &actual.servers {
        let name = &server.workload.identity.name;
        let namespace = server.namespace().unwrap_or_default();
        for &(listener, _) in server.ports().iter().filter(|(listener, _)| *listener != Listener::Metrics) {
            let allowed = by_pod.get(&(name, server.ordinal)).and_then(|before| reference.sources(before, listener));
            let is_closed = actual.sources(server, listener).is_some_and(|sources| {
                let is_allowed = allowed.and_then(|allowed| allowed.covers(&sources, namespace)) == Some(true);
                let is_narrow = sources.is_broad() == Some(false);
                match (server.role, listener) {
                    (Role::Proxy, _) => is_narrow || is_allowed,
                    (Role::NameServer | Role::Broker, Listener::Main) => is_narrow,
                    _ => is_narrow && is_allowed,
                }
            });
            if !is_closed {
                open.insert(name.clone());
            }
        }
    }
    open
}

fn compare_server<'a>(
    (old, before): (&'a Protected<'a>, &Server<'a>),
    (new, server): (&'a Protected<'a>, &Server<'a>),
    compared: &mut ComparedPorts<'a>,
) -> AccessChange {
    let namespace = server.namespace().or(before.namespace()).unwrap_or_default();
    let is_unknown = server.ports().is_empty()
        || old.policies.has_third_party_policy_for(&Pod::new(before))
        || new.policies.has_third_party_policy_for(&Pod::new(server));
    let mut worst = if is_unknown { AccessChange::Unknown } else { AccessChange::Same };
    for &(listener, _) in server.ports() {
        // A new port has no clients to lose, but it can admit sources that the main port did not.
        let is_new = before.role != server.role || before.port(listener).is_none();
        if is_new && listener == Listener::Metrics {
            continue;
        }
        // The VIP port accepts the same requests as the main port.
        if listener == Listener::Vip && old.sources(before, Listener::Main).is_some_and(|sources| sources.is_everyone) {
            continue;
        }
        let old_listener = if is_new { Listener::Main } else { listener };
        let change = match (old.sources(before, old_listener), new.sources(server, listener)) {
            (Some(old), Some(new)) => {
                *compared.entry((listener, namespace, old, new)).or_insert_with_key(|(_, _, old, new)| {
                    compare_port(listener, old, new, namespace).unwrap_or(AccessChange::Unknown)
                })
            }
            _ => AccessChange::Unknown,
        };
        if !is_new || matches!(change, AccessChange::Unknown | AccessChange::Opened) {
            worst = worst.max(change);
        }
    }
    worst
}

fn compare_port<'a>(
    listener: Listener,
    old: &Sources<'a>,
    new: &Sources<'a>,
    namespace: &'a str,
) -> Option<AccessChange> {
    if old == new {
        return Some(AccessChange::Same);
    }
    if listener == Listener::Metrics {
        // Metrics hold no messages, and only a Pod scrapes them.
        return (new.has_all_pods(namespace)? || new.covers(old, namespace)?).then_some(AccessChange::Same);
    }
    let mut is_opened = new.has_all_pods(namespace)? && !old.has_all_pods(namespace)?;
    for is_ipv4 in [true, false] {
        is_opened |= new.has_most_addresses(is_ipv4)? && !old.has_most_addresses(is_ipv4)?;
    }
    // The connections between servers are checked one by one, by `blocked_connections`.
    let is_for_clients = matches!(listener, Listener::Main | Listener::Grpc);
    Some(if is_opened {
        AccessChange::Opened
    } else if is_for_clients && !new.covers(old, namespace)? {
        AccessChange::Narrowed
    } else if old.covers(new, namespace)? {
        AccessChange::Same
    } else {
        AccessChange::Widened
    })
}
