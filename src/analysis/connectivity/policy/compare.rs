//! Compares whom two sets of NetworkPolicies admit to the ports of RocketMQ's servers.

use std::collections::BTreeMap;

use super::sources::Sources;
use super::{Pod, Policies};
use crate::analysis::discovery::Inventory;
use crate::analysis::discovery::server::Server;
use crate::cluster::{Listener, Role};
use crate::yaml::Node;

/// How the admitted sources change, from the least important change to the most important one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AccessChange {
    Same,
    /// Sources are only added.
    Widened,
    Unknown,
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

/// Returns the most important change. Each side is an inventory with its policies. A new server is compared with the
/// first old server of its role.
pub(crate) fn compare_access(old: (&Inventory, &[Node]), new: (&Inventory, &[Node])) -> AccessChange {
    let (old, new) = (Protected::new(old), Protected::new(new));
    let (mut by_pod, mut by_role) = (BTreeMap::new(), BTreeMap::new());
    for server in &old.servers {
        for namespace in [server.namespace(), None] {
            by_pod.insert((server.role, namespace, &server.workload.identity.name, server.ordinal), server);
        }
        by_role.entry(server.role).or_insert(server);
    }
    // Most ports admit the same sources, so each pair is compared once.
    let mut compared = BTreeMap::new();
    let mut worst = AccessChange::Same;
    for server in &new.servers {
        let keys = [server.namespace(), None]
            .map(|namespace| (server.role, namespace, &server.workload.identity.name, server.ordinal));
        let Some(before) = keys.iter().find_map(|key| by_pod.get(key)).or_else(|| by_role.get(&server.role)) else {
            continue;
        };
        let namespace = server.namespace().or(before.namespace()).unwrap_or_default();
        if server.ports().is_empty() || new.policies.has_third_party_policy_for(&Pod::new(server)) {
            worst = worst.max(AccessChange::Unknown);
        }
        for (listener, _) in server.ports().iter().filter(|(listener, _)| before.port(*listener).is_some()) {
            // The VIP port accepts the same requests as the main port.
            let is_main_open = || old.sources(before, Listener::Main).is_some_and(|sources| sources.is_everyone);
            if *listener == Listener::Vip && is_main_open() {
                continue;
            }
            let change = match (old.sources(before, *listener), new.sources(server, *listener)) {
                (Some(old), Some(new)) => {
                    *compared.entry((*listener, namespace, old, new)).or_insert_with_key(|(_, _, old, new)| {
                        compare_port(*listener, old, new, namespace).unwrap_or(AccessChange::Unknown)
                    })
                }
                _ => AccessChange::Unknown,
            };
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
