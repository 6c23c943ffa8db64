//! Joins what the name servers, the controllers and the brokers report about each broker group.

use std::collections::{BTreeMap, BTreeSet};

use super::cleaner::Report;
use super::format::printable;
use super::outcome::Outcome;
use super::snapshot::{Broker, Snapshot, SyncState};
use crate::diagnostic::{Message, msg};

/// The failure kinds which mean that a server sent no response at all.
const NO_RESPONSE_KINDS: [&str; 3] = ["timeout", "unreachable", "dns"];

/// A snapshot, indexed for the checks.
pub(super) struct Topology<'a> {
    pub(super) snapshot: &'a Snapshot,
    /// The broker groups by name. Name servers key their routes by that name, so it is unique across clusters.
    pub(super) groups: BTreeMap<&'a str, Group<'a>>,
    /// True if at least one name server listed its brokers.
    pub(super) has_routes: bool,
    /// The readable reports of the brokers' cleaners, by address.
    pub(super) reports: BTreeMap<&'a str, Report>,
    /// The addresses of the servers that did not respond.
    silent: BTreeSet<&'a str>,
    /// The silent servers that accepted the connection, which proves that the collector's network works.
    hung: BTreeSet<&'a str>,
    /// The addresses that refused a connection. Unlike a timeout, that is an answer from the server's host.
    refusing: BTreeSet<&'a str>,
    /// The addresses to which no connection could be made, and that no other server reports as lost. A NetworkPolicy
    /// may block only the collector.
    timed_out: BTreeSet<&'a str>,
    /// True if any broker responded. If none did, the fault may be the collector's network instead of the brokers.
    reaches_brokers: bool,
    /// The addresses that share each short name.
    short_names: BTreeMap<&'a str, BTreeSet<&'a str>>,
}

/// One broker group.
#[derive(Default)]
pub(super) struct Group<'a> {
    pub(super) name: &'a str,
    pub(super) cluster: &'a str,
    /// The brokers by address; `None` if the snapshot only lists the address.
    pub(super) members: BTreeMap<&'a str, Option<&'a Broker>>,
    /// The addresses that at least one name server lists with the broker ID 0.
    pub(super) registered_masters: BTreeSet<&'a str>,
    /// The brokers that report being the master.
    pub(super) masters: Vec<&'a Broker>,
    pub(super) sync_state: Option<&'a SyncState>,
    /// The number of brokers that the collector was told to expect.
    pub(super) declared_size: Option<usize>,
    /// The brokers that a scale-down removed. The controllers keep listing them.
    pub(super) removed: BTreeSet<&'a str>,
}

impl<'a> Topology<'a> {
    /// Indexes a snapshot. A server is silent if a request to it got no response, and it responded to no other request.
    pub(super) fn new(snapshot: &'a Snapshot) -> Self {
        let mut groups = join_groups(snapshot);
        let servers = snapshot.name_servers.iter().map(|server| (server.address.as_str(), server.groups.is_some()));
        let servers = servers
            .chain(snapshot.controllers.iter().map(|server| (server.address.as_str(), server.responded)))
            .chain(snapshot.brokers.iter().map(|server| (server.address.as_str(), server.responded)));
        let failures = snapshot.failures.iter().filter(|failure| NO_RESPONSE_KINDS.contains(&failure.kind.as_str()));
        let mut silent: BTreeSet<_> = failures.map(|failure| failure.address.as_str()).collect();
        let mut short_names: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for (address, has_responded) in servers {
            short_names.entry(short_name(address)).or_default().insert(address);
            if has_responded {
                silent.remove(address);
            }
        }
        let timeouts = snapshot.failures.iter().filter(|failure| failure.kind == "timeout" && snapshot.revision > 0);
        let hung: BTreeSet<_> =
            timeouts.map(|failure| failure.address.as_str()).filter(|address| silent.contains(address)).collect();
        let refusals = snapshot.failures.iter().filter(|failure| failure.detail == "connection refused");
        let refusing: BTreeSet<_> = refusals.map(|failure| failure.address.as_str()).collect();
        let unreachable = snapshot.failures.iter().filter(|failure| failure.detail == "cannot connect to the host");
        let mut timed_out: BTreeSet<_> = unreachable.map(|failure| failure.address.as_str()).collect();
        for address in snapshot.sync_states.iter().flat_map(|state| &state.out_of_sync) {
            timed_out.remove(address.as_str());
        }
        for group in groups.values_mut() {
            group.drop_removed_replicas(&silent);
        }
        let reports = snapshot.brokers.iter().filter(|broker| broker.keeps_unconsumed());
        Self {
            snapshot,
            reports: reports
                .filter_map(|broker| Some((broker.address.as_str(), Report::read(broker)?.ok()?)))
                .collect(),
            groups,
            has_routes: snapshot.name_servers.iter().any(|server| server.groups.is_some()),
            silent,
            hung,
            refusing,
            timed_out,
            reaches_brokers: snapshot.brokers.iter().any(|broker| broker.responded),
            short_names,
        }
    }

    /// Returns true if a server did not respond. A server that rejected a request is not silent.
    pub(super) fn is_silent(&self, address: &str) -> bool {
        self.silent.contains(address)
    }

    /// Returns true if a server refused the connection, and responded to no request.
    pub(super) fn is_refusing(&self, address: &str) -> bool {
        self.refusing.contains(address) && self.is_silent(address)
    }

    /// Returns true if a server is silent, and more than a connection timeout shows that it has failed.
    pub(super) fn is_down(&self, address: &str) -> bool {
        self.is_refusing(address)
            || self.is_hung(address)
            || (self.is_silent(address) && !self.timed_out.contains(address))
    }

    /// Returns true if a broker refused or accepted the connection without responding, or is down while other brokers
    /// respond.
    pub(super) fn is_broker_down(&self, address: &str) -> bool {
        self.is_hung(address) || self.is_refusing(address) || (self.reaches_brokers && self.is_down(address))
    }

    pub(super) fn is_hung(&self, address: &str) -> bool {
        self.hung.contains(address)
    }

    /// Returns a server's name for messages: the first label of its host name if that is unique, else its address.
    pub(super) fn name(&self, address: &str) -> String {
        let short = short_name(address);
        let is_unique = self.short_names.get(short).is_none_or(|all| all.len() == 1 && all.contains(address));
        printable(if is_unique { short } else { address })
    }

    /// Returns true if there are brokers to check. Otherwise records the check as unknown.
    pub(super) fn require_brokers(&self, outcome: &mut Outcome) -> bool {
        if !self.has_routes {
            outcome.unknown(msg!("no name server responded"), None);
        } else if self.groups.is_empty() {
            outcome.unknown(msg!("no broker is registered"), None);
        }
        self.has_routes && !self.groups.is_empty()
    }

    /// Returns the master of each broker group, and records the groups without one as unknown.
    pub(super) fn masters(&self, outcome: &mut Outcome) -> Vec<&'a Broker> {
        let mut masters = Vec::new();
        if self.require_brokers(outcome) {
            for group in self.groups.values() {
                match group.master() {
                    Some(master) => masters.push(master),
                    None => outcome.unknown(msg!("these broker groups have no known master"), Some(group.name)),
                }
            }
        }
        masters
    }

    /// Records a missing fact that was not required of the first snapshots, which keep their exit code.
    pub(super) fn record_missing(&self, outcome: &mut Outcome, reason: Message, subject: &str) {
        if self.snapshot.revision == 0 {
            outcome.not_collected(reason, Some(subject));
        } else {
            outcome.unknown(reason, Some(subject));
        }
    }

    /// Returns for how many seconds a master keeps messages: its retention, or less if its disk forces deletions.
    pub(super) fn message_lifetime(&self, master: &Broker) -> Option<u64> {
        let retention = master.setting_number("fileReservedTime")?.saturating_mul(3600);
        if master.may_delete_early() {
            return Some(retention.min(self.stat_age(master, "earliestMessageTimeStamp")?));
        }
        Some(retention)
    }

    /// Returns the seconds from `time`, in Unix milliseconds, to the snapshot. Returns `None` for a missing time, which
    /// RocketMQ reports as 0 or -1.
    pub(super) fn age(&self, time: i64) -> Option<u64> {
        (time > 0).then(|| u64::try_from(self.snapshot.time.saturating_sub(time) / 1000).unwrap_or(0))
    }

    /// Returns the age of a timestamp in a broker's statistics, in seconds.
    pub(super) fn stat_age(&self, broker: &Broker, key: &str) -> Option<u64> {
        self.age(i64::try_from(broker.stat(key)?).ok()?)
    }
}

/// Builds the broker groups from the name servers' registrations, the controllers' sync states, the brokers' own
/// reports and the expected group sizes.
fn join_groups(snapshot: &Snapshot) -> BTreeMap<&str, Group<'_>> {
    let mut groups: BTreeMap<&str, Group<'_>> = BTreeMap::new();
    for registration in snapshot.name_servers.iter().flat_map(|server| server.groups.iter().flatten()) {
        let group = groups.entry(&registration.name).or_default();
        group.cluster = &registration.cluster;
        group.members.extend(registration.brokers.values().map(|address| (address.as_str(), None)));
        // The master has the broker ID 0.
        group.registered_masters.extend(registration.brokers.get("0").map(String::as_str));
    }
    for state in &snapshot.sync_states {
        let group = groups.entry(&state.group).or_default();
        let addresses = state.in_sync.iter().chain(&state.out_of_sync).chain(&state.master);
        group.members.extend(addresses.map(|address| (address.as_str(), None)));
        group.sync_state = Some(state);
    }
    for broker in &snapshot.brokers {
        let group = groups.entry(&broker.group).or_default();
        group.members.insert(&broker.address, Some(broker));
        if group.cluster.is_empty() {
            group.cluster = &broker.cluster;
        }
    }
    // A cluster without any broker gets one finding instead of one for each expected group.
    if !groups.is_empty() {
        for (name, size) in &snapshot.expected_groups {
            groups.entry(name).or_default().declared_size = Some(usize::from(*size));
        }
    }
    for (name, group) in &mut groups {
        group.name = name;
        group.masters = group.brokers().filter(|broker| broker.is_master() == Some(true)).collect();
    }
    groups
}

/// Returns the first label of a host name, which is the Pod name in Kubernetes. Keeps an IP address with its port.
fn short_name(address: &str) -> &str {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    let is_ip = host.contains(':') || host.chars().all(|character| character.is_ascii_digit() || character == '.');
    if is_ip { address } else { host.split('.').next().unwrap_or(host) }
}

impl<'a> Group<'a> {
    /// Moves silent out-of-sync replicas to `removed` if the group has its declared size without them.
    fn drop_removed_replicas(&mut self, silent: &BTreeSet<&str>) {
        let (Some(state), Some(size)) = (self.sync_state, self.declared_size) else { return };
        let gone: BTreeSet<_> =
            state.out_of_sync.iter().map(String::as_str).filter(|address| silent.contains(address)).collect();
        if self.members.len() >= size + gone.len() {
            self.members.retain(|address, _| !gone.contains(address));
            self.removed = gone;
        }
    }

    pub(super) fn brokers(&self) -> impl Iterator<Item = &'a Broker> {
        self.members.values().flatten().copied()
    }

    /// Returns the master. Among several, prefers the one that the controllers elected, then a registered one.
    pub(super) fn master(&self) -> Option<&'a Broker> {
        let masters = || self.masters.iter().copied();
        let elected = self.sync_state.and_then(|state| state.master.as_ref());
        masters()
            .find(|broker| Some(&broker.address) == elected)
            .or_else(|| masters().find(|broker| self.registered_masters.contains(broker.address.as_str())))
            .or_else(|| masters().next())
    }

    /// Returns whether a member reports being the master; `None` if its role is unknown.
    pub(super) fn is_master(&self, address: &str) -> Option<bool> {
        self.members.get(address).copied().flatten()?.is_master()
    }
}
