//! A name server that is down, or that lacks a registration which another name server has.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::rocketmq::lists;
use crate::status::format::list;
use crate::status::outcome::Outcome;
use crate::status::snapshot::{Broker, Registration};
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 805, name: "name-servers-disagree" };

/// Brokers register every 30 s, so a broker that started within two such periods may not be listed everywhere yet.
const REGISTRATION_SECONDS: u64 = 60;

/// A broker's registration: its group, its ID and its address.
type Route<'a> = (&'a str, &'a str, &'a str);

/// Reports each name server that does not respond, or that lacks a route which another name server has.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    let servers = &topology.snapshot.name_servers;
    if !topology.has_routes {
        for server in servers.iter().filter(|server| topology.is_refusing(&server.address)) {
            let finding =
                Diagnostic::error(CODE, msg!("name server `{}` refuses connections", topology.name(&server.address)));
            outcome.report(
                finding.help(msg!("check that the name servers are running, and check their addresses (`--namesrv`)")),
            );
        }
        return outcome.unknown(msg!("no name server responded"), None);
    }
    check_unregistered_replicas(topology, outcome);
    if servers.len() == 1 {
        return outcome.not_applicable(msg!("the collector was given only one name server"), None);
    }
    // Name servers remove a dead broker at different times. The other checks report that broker.
    let mut all_routes: BTreeMap<Route<'_>, &str> = BTreeMap::new();
    for registration in servers.iter().flat_map(|server| server.groups.iter().flatten()) {
        let live =
            routes(registration).filter(|route| !topology.is_broker_down(route.2) && !is_outdated(topology, route));
        all_routes.extend(live.map(|route| (route, registration.cluster.as_str())));
    }
    for server in servers {
        let name = topology.name(&server.address);
        check_masters(topology, &name, server.groups.as_deref().unwrap_or_default(), outcome);
        match &server.groups {
            Some(registrations) => check_routes(topology, &server.address, registrations, &all_routes, outcome),
            None if topology.is_down(&server.address) => {
                let finding = Diagnostic::warning(CODE, msg!("name server `{}` does not respond", name));
                outcome.report(finding.help(msg!("check its Pod and its node")));
            }
            None => outcome.unknown(msg!("these name servers did not list their brokers"), Some(&name)),
        }
    }
}

/// Reports the running replicas that no name server lists. Another check reports such a master.
fn check_unregistered_replicas(topology: &Topology<'_>, outcome: &mut Outcome) {
    let snapshot = topology.snapshot;
    let registrations = snapshot.name_servers.iter().flat_map(|server| server.groups.iter().flatten());
    let listed: BTreeSet<_> = registrations.flat_map(|registration| registration.brokers.values()).collect();
    let mut missing = BTreeSet::new();
    for broker in
        snapshot.brokers.iter().filter(|broker| broker.is_master() == Some(false) && !listed.contains(&broker.address))
    {
        let name = topology.name(&broker.address);
        if topology.stat_age(broker, "bootTimestamp").is_some_and(|seconds| seconds < REGISTRATION_SECONDS) {
            outcome.unknown(msg!("these brokers have just started, and are still registering"), Some(&name));
        } else {
            missing.insert(name);
        }
    }
    if !missing.is_empty() {
        let message = msg!("no name server lists {}", list(missing.iter().map(String::as_str)));
        let help = msg!("check again after 30 s; then check that each broker's `namesrvAddr` lists every name server");
        outcome.report(
            Diagnostic::warning(CODE, message).note(msg!("clients would not find them after a failover")).help(help),
        );
    }
}

/// Returns true for a route that contradicts the broker's own role, while the group has one registered master.
fn is_outdated(topology: &Topology<'_>, (group, id, address): &Route<'_>) -> bool {
    let Some(group) = topology.groups.get(group) else { return false };
    let has_master = group.master().is_some_and(|master| group.registered_masters.contains(master.address.as_str()));
    has_master && group.is_master(address).is_some_and(|is_master| is_master != (*id == "0"))
}

/// Reports a name server that sends its producers to a replica.
fn check_masters(topology: &Topology<'_>, server: &str, registrations: &[Registration], outcome: &mut Outcome) {
    for route @ (group, id, address) in registrations.iter().flat_map(routes) {
        if id == "0" && is_outdated(topology, &route) {
            let message = msg!(
                "name server `{}` lists the replica `{}` as the master: its producers cannot send to that group",
                server,
                topology.name(address)
            );
            let help =
                msg!("check again after 30 s; then check that each broker's `namesrvAddr` lists every name server");
            outcome.report_blocked(group, Diagnostic::error(CODE, message).help(help));
        }
    }
}

fn routes(registration: &Registration) -> impl Iterator<Item = Route<'_>> {
    registration.brokers.iter().map(|(id, address)| (registration.name.as_str(), id.as_str(), address.as_str()))
}

/// Reports the routes that one name server lacks. `all_routes` maps the routes of all name servers to their clusters.
fn check_routes(
    topology: &Topology<'_>,
    server: &str,
    registrations: &[Registration],
    all_routes: &BTreeMap<Route<'_>, &str>,
    outcome: &mut Outcome,
) {
    let own_routes: BTreeSet<_> = registrations.iter().flat_map(routes).collect();
    let own_clusters: BTreeSet<_> = registrations.iter().map(|registration| registration.cluster.as_str()).collect();
    let all_servers: BTreeSet<_> = topology.snapshot.name_servers.iter().map(|other| other.address.as_str()).collect();
    let mut missing = BTreeSet::new();
    let mut checked_addresses = BTreeSet::new();
    for (route @ (group, _, address), cluster) in all_routes {
        if own_routes.contains(route) {
            continue;
        }
        // A broker can appear in several routes, such as under its old and its new ID. Report it only once.
        let is_first_missing_route = checked_addresses.insert(address);
        if !is_first_missing_route {
            continue;
        }
        let broker = topology.groups.get(group).and_then(|group| group.members.get(address).copied().flatten());
        let uptime = broker.and_then(|broker| topology.stat_age(broker, "bootTimestamp"));
        let is_other_cluster = !own_clusters.is_empty() && !own_clusters.contains(cluster);
        if is_other_cluster && broker.is_some_and(|broker| uses_only_other_name_servers(broker, server, &all_servers)) {
            outcome.not_applicable(msg!("these clusters use only some of the name servers"), Some(cluster));
        } else if uptime.is_some_and(|seconds| seconds < REGISTRATION_SECONDS) {
            outcome.unknown(
                msg!("these brokers have just started, and are still registering"),
                Some(&topology.name(address)),
            );
        } else {
            missing.insert(topology.name(address));
        }
    }
    if missing.is_empty() {
        return outcome.pass();
    }
    let brokers = list(missing.iter().map(String::as_str));
    let message = msg!("name server `{}` has a missing or outdated route for {}", topology.name(server), brokers);
    let finding = Diagnostic::warning(CODE, message)
        .note(msg!("brokers register every 30 s, so this is normal just after a restart or a failover"))
        .help(msg!("check again after 30 s; then check that each broker's `namesrvAddr` lists every name server"));
    outcome.report(finding);
}

/// Returns true if the broker's `namesrvAddr` names some of `all_servers`, but not `server`.
fn uses_only_other_name_servers(broker: &Broker, server: &str, all_servers: &BTreeSet<&str>) -> bool {
    let configured = || lists::addresses(broker.setting("namesrvAddr").unwrap_or_default());
    configured().any(|address| all_servers.contains(address)) && configured().all(|address| address != server)
}
