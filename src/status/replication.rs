//! Determines which replicas of a broker group are in sync, and how many the master needs.

use std::collections::BTreeSet;

use super::snapshot::Broker;
use super::topology::{Group, Topology};
use crate::rocketmq::lists;

/// The broker statistic that holds the end offset of the commit log, in bytes.
const OFFSET_KEY: &str = "commitLogMaxOffset";

/// RocketMQ's default for `haMaxGapNotInSync`.
const MAX_IN_SYNC_BYTES: u64 = 256 << 20;

/// The state of a broker other than the master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReplicaState {
    InSync,
    /// The replica lacks this many bytes of the master's commit log.
    Behind(u64),
    /// The replica has this many bytes more than the master, which has therefore lost messages.
    Ahead(u64),
    /// The broker also acts as master, so its commit log may differ at any length.
    SecondMaster,
    /// The controllers do not count the replica as in sync, although no lag is known.
    Excluded,
    /// The DLedger peer has the broker ID -1: it follows no leader.
    WithoutLeader,
    Down,
    Unknown,
}

/// The replication state of a broker group that has a master.
pub(super) struct Replication<'a> {
    /// The address and state of each known broker other than the master.
    pub(super) replicas: Vec<(&'a str, ReplicaState)>,
    /// The number of brokers that the group should have. The master's config can name more than are registered.
    pub(super) expected: usize,
    /// The number of in-sync brokers, including the master.
    pub(super) in_sync: usize,
    /// The number of replicas whose state is unknown.
    pub(super) unknown: usize,
    /// The number of replicas that have all messages, but no replication connection to the master.
    pub(super) disconnected: usize,
    /// True if the master may still wait for a replica that is down or stuck, so that sends time out.
    pub(super) awaits_dead_replica: bool,
    /// The number of in-sync brokers that the master needs to acknowledge a message; `None` without its config.
    pub(super) required: Option<usize>,
}

impl<'a> Replication<'a> {
    /// Determines the state of each replica in `group`, and how many brokers the group has and needs.
    pub(super) fn new(topology: &Topology<'a>, group: &Group<'a>, master: &Broker) -> Self {
        let sync_set = group.sync_state.map(|state| state.in_sync.iter().map(String::as_str).collect::<BTreeSet<_>>());
        let others = group.members.iter().filter(|(address, _)| **address != master.address);
        let replicas: Vec<(&str, ReplicaState)> = others
            .map(|(address, broker)| (*address, replica_state(topology, master, address, *broker, sync_set.as_ref())))
            .collect();
        let count = |wanted| replicas.iter().filter(|(_, state)| *state == wanted).count();
        let (caught_up, unknown) = (count(ReplicaState::InSync), count(ReplicaState::Unknown));
        // On an idle cluster, a disconnected replica has the master's offset, so count the connections too.
        let is_dledger = dledger_peer_count(master) > 0;
        let disconnected = match master.ha.as_ref().and_then(|ha| ha.replicas.as_ref()) {
            Some(connections) if !is_dledger => caught_up.saturating_sub(connections.len()),
            _ => 0,
        };
        let required = required_in_sync(master);
        let configured = setting_as_usize(master, "totalReplicas").max(required).max(group.declared_size).unwrap_or(1);
        let is_awaited = |(address, state): &(&str, ReplicaState)| {
            !matches!(state, ReplicaState::InSync | ReplicaState::Unknown)
                && sync_set.as_ref().is_some_and(|set| set.contains(address))
        };
        let expected = group.members.len().max(dledger_peer_count(master)).max(configured);
        // Only controllers with a leader report the SyncStateSet, and only they can remove a replica from it.
        let may_await_any =
            sync_set.is_none() && master.is_enabled("enableControllerMode") && 1 + caught_up - disconnected < expected;
        Self {
            awaits_dead_replica: master.is_enabled("allAckInSyncStateSet")
                && (may_await_any || replicas.iter().any(is_awaited)),
            expected,
            in_sync: 1 + caught_up - disconnected,
            replicas,
            unknown,
            disconnected,
            required,
        }
    }

    /// Returns true if the master certainly has too few in-sync replicas to acknowledge a message.
    pub(super) fn blocks_producers(&self) -> bool {
        self.required.is_some_and(|required| self.in_sync + self.unknown < required)
    }

    /// Returns true if the group has lost a replica, and losing another broker would block producers.
    pub(super) fn has_no_spare(&self) -> bool {
        self.unknown == 0 && self.in_sync < self.expected && Some(self.in_sync) == self.required
    }
}

/// Returns the state of the replica at `address`. Uses the controllers' `SyncStateSet` (`sync_set`) if the snapshot has
/// one, and otherwise the commit log offsets. `replica` is `None` if the snapshot only lists the address.
fn replica_state(
    topology: &Topology<'_>,
    master: &Broker,
    address: &str,
    replica: Option<&Broker>,
    sync_set: Option<&BTreeSet<&str>>,
) -> ReplicaState {
    if topology.is_broker_down(address) {
        return ReplicaState::Down;
    }
    // The controllers keep a lost replica in the SyncStateSet if the master cannot do without it.
    if topology.is_silent(address) {
        return ReplicaState::Unknown;
    }
    if replica.is_some_and(|replica| replica.is_master() == Some(true)) {
        return ReplicaState::SecondMaster;
    }
    if let Some(bytes) = replica.and_then(|replica| bytes_ahead(master, replica)) {
        return ReplicaState::Ahead(bytes);
    }
    // A DLedger peer has the broker ID -1 while it follows no leader.
    let has_no_leader =
        |peer: &Broker| peer.is_enabled("enableDLegerCommitLog") && peer.setting("brokerId") == Some("-1");
    let by_offsets = replica.and_then(|replica| compare_offsets(master, replica));
    match (sync_set.map(|set| set.contains(address)), by_offsets) {
        // The controllers learn of a stuck replica only from the master, and with a delay.
        (Some(true), Some(behind @ ReplicaState::Behind(bytes)))
            if bytes > MAX_IN_SYNC_BYTES || replica.is_some_and(stands_still) =>
        {
            behind
        }
        (Some(true), _) => ReplicaState::InSync,
        (Some(false), Some(behind @ ReplicaState::Behind(_))) => behind,
        (Some(false), _) => ReplicaState::Excluded,
        (None, _) if replica.is_some_and(has_no_leader) => ReplicaState::WithoutLeader,
        (None, state) => state.unwrap_or(ReplicaState::Unknown),
    }
}

/// Compares the replica's second sample with the master's first one. Under load, a replica is always slightly behind,
/// so it counts as in sync if it has the messages that the master had a few seconds earlier. Returns `None` if a
/// required sample is missing.
fn compare_offsets(master: &Broker, replica: &Broker) -> Option<ReplicaState> {
    let earlier_master_offset = master.stats.as_ref()?.number(OFFSET_KEY)?;
    let replica_offset = replica.stat(OFFSET_KEY)?;
    if replica_offset >= earlier_master_offset {
        return Some(ReplicaState::InSync);
    }
    let latest_master_offset = master.stat(OFFSET_KEY)?.max(earlier_master_offset);
    // With only one sample, the replica may just not have had time to catch up.
    replica.later_stats.is_some().then_some(ReplicaState::Behind(latest_master_offset - replica_offset))
}

fn stands_still(broker: &Broker) -> bool {
    broker.samples(OFFSET_KEY).is_some_and(|[first, second]| first == second)
}

/// The brokers are sampled at different times, so only a replica whose offset stands still can count as ahead.
fn bytes_ahead(master: &Broker, replica: &Broker) -> Option<u64> {
    let replica_offset = replica.stat(OFFSET_KEY).filter(|_| stands_still(replica))?;
    replica_offset.checked_sub(master.later_stats.as_ref()?.number(OFFSET_KEY)?).filter(|bytes| *bytes > 0)
}

/// Returns the size of the master's Raft group, or 0 if it does not use DLedger.
fn dledger_peer_count(master: &Broker) -> usize {
    let peers = master.setting("dLegerPeers").filter(|_| master.is_enabled("enableDLegerCommitLog"));
    peers.map_or(0, |peers| lists::addresses(peers).count())
}

fn setting_as_usize(broker: &Broker, key: &str) -> Option<usize> {
    usize::try_from(broker.setting_number(key)?).ok()
}

/// Returns how many in-sync brokers, including the master, are needed to acknowledge a message; `None` if the master's
/// config is unknown.
fn required_in_sync(master: &Broker) -> Option<usize> {
    let role = master.setting("brokerRole")?;
    Some(if dledger_peer_count(master) > 0 {
        dledger_peer_count(master) / 2 + 1
    } else if master.is_enabled("enableControllerMode") {
        setting_as_usize(master, "minInSyncReplicas")?
    } else if role == "SYNC_MASTER" {
        // RocketMQ 4.9 has no such key, and always waits for one slave.
        setting_as_usize(master, "inSyncReplicas").unwrap_or(2)
    } else {
        1
    })
}
