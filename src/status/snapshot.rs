//! Version 1 of the snapshot format. A fact that the collector could not read is absent. Unknown keys are ignored.
//!
//! Times are milliseconds since the Unix epoch. Every string is untrusted.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::sys::failed_start::FailedStart;

/// The newest format version that this module describes.
pub(super) const VERSION: u64 = 1;

/// The state of a running cluster, as the collector read it from the name servers, controllers and brokers.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Snapshot {
    /// 0 if the collector could not yet read proxies, dead letters, message flow and broadcasting offsets.
    /// 1 if it could not yet read the state of the replication guard.
    /// 2 if it could not yet read the brokers' epochs.
    /// 3 if it could not yet compare queue offsets.
    #[serde(default)]
    pub(super) revision: u64,
    /// The collector's clock, which may differ from the brokers' clocks.
    pub(super) time: i64,
    /// The number of brokers that each broker group should have. Empty if the collector was not told.
    #[serde(default)]
    pub(super) expected_groups: BTreeMap<String, u16>,
    pub(super) name_servers: Vec<NameServer>,
    #[serde(default)]
    pub(super) proxies: Vec<Proxy>,
    #[serde(default)]
    pub(super) controllers: Vec<Controller>,
    #[serde(default)]
    pub(super) sync_states: Vec<SyncState>,
    #[serde(default)]
    pub(super) brokers: Vec<Broker>,
    /// The number of consumer groups that the collector examined.
    pub(super) consumer_group_count: Option<u64>,
    /// The consumer groups that lag or have clients.
    pub(super) consumer_groups: Option<Vec<ConsumerGroup>>,
    #[serde(default)]
    pub(super) failures: Vec<Failure>,
    /// The collector cannot read these: `--live` takes them from the status of the Pods.
    #[serde(skip)]
    pub(super) failed_starts: Vec<FailedStart>,
}

#[derive(Debug, Deserialize)]
pub(super) struct NameServer {
    pub(super) address: String,
    /// The registered broker groups; `None` if the name server did not list them.
    pub(super) groups: Option<Vec<Registration>>,
}

/// A proxy, or the Service of several proxies.
#[derive(Debug, Deserialize)]
pub(super) struct Proxy {
    pub(super) address: String,
    pub(super) responded: bool,
}

/// A broker group as one name server lists it.
#[derive(Debug, Deserialize)]
pub(super) struct Registration {
    #[serde(default)]
    pub(super) cluster: String,
    pub(super) name: String,
    /// The addresses by broker ID. The master has the ID 0.
    pub(super) brokers: BTreeMap<String, String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Controller {
    pub(super) address: String,
    #[serde(default)]
    pub(super) responded: bool,
    /// The address of the Raft leader; `None` if this controller knows none.
    pub(super) leader: Option<String>,
    pub(super) is_leader: Option<bool>,
    /// The addresses of all controllers in this controller's Raft group.
    #[serde(default)]
    pub(super) peers: Vec<String>,
}

/// A broker group as the controllers see it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SyncState {
    pub(super) group: String,
    pub(super) master: Option<String>,
    pub(super) master_epoch: Option<i64>,
    #[serde(default)]
    pub(super) in_sync: Vec<String>,
    #[serde(default)]
    pub(super) out_of_sync: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Broker {
    pub(super) address: String,
    #[serde(default)]
    pub(super) cluster: String,
    pub(super) group: String,
    #[serde(default)]
    pub(super) responded: bool,
    pub(super) config: Option<Properties>,
    pub(super) stats: Option<Properties>,
    /// A second sample of `stats`, taken a few seconds later.
    pub(super) later_stats: Option<Properties>,
    /// The replication state. RocketMQ 4.9 and DLedger do not report it.
    pub(super) ha: Option<Ha>,
    /// The latest epoch in the commit log, in controller mode.
    pub(super) epoch: Option<i64>,
    /// True if the collector read the consumer offsets of all consumer groups from this master.
    pub(super) has_consumer_stats: Option<bool>,
    /// Only a master with replicas has it.
    pub(super) queue_comparison: Option<QueueComparison>,
}

/// The comparison of a master's queue offsets with those of its replicas.
#[derive(Debug, Deserialize)]
pub(super) struct QueueComparison {
    /// The addresses of the replicas on which the collector compared every queue.
    pub(super) compared: BTreeSet<String>,
    /// The differing queues, up to the collector's limit.
    pub(super) queues: Vec<DivergedQueue>,
}

/// A queue whose offsets differ for a reason other than lag.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct DivergedQueue {
    pub(super) topic: String,
    #[serde(rename = "queue")]
    pub(super) id: i64,
    /// The offset of the next message, by broker address. The brokers are read one after another.
    pub(super) next_offsets: BTreeMap<String, i64>,
    /// The addresses of the replicas that differ from the master.
    pub(super) diverged: BTreeSet<String>,
}

/// A broker's config or statistics, as the strings that the broker sent.
#[derive(Debug, Deserialize)]
pub(super) struct Properties(BTreeMap<String, String>);

impl Properties {
    pub(super) fn text(&self, key: &str) -> Option<&str> {
        self.0.get(key).map(|value| value.trim())
    }

    /// Returns a non-negative integer. RocketMQ reports an unknown amount as -1, which gives `None`.
    pub(super) fn number(&self, key: &str) -> Option<u64> {
        self.text(key)?.parse().ok()
    }
}

/// A broker's replication state. RocketMQ calls replication "HA" (high availability).
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Ha {
    pub(super) is_master: Option<bool>,
    /// A master's replication connections.
    pub(super) replicas: Option<Vec<HaConnection>>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct HaConnection {
    pub(super) in_sync: Option<bool>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ConsumerGroup {
    pub(super) name: String,
    /// RocketMQ's `ConsumeType`, such as `CONSUME_ACTIVELY` (pull) or `CONSUME_POP`.
    pub(super) consume_type: Option<String>,
    /// `CLUSTERING` or `BROADCASTING`.
    pub(super) message_model: Option<String>,
    pub(super) lag: Option<i64>,
    /// The queues with the highest lag.
    #[serde(default)]
    pub(super) queues: Vec<Queue>,
    /// One entry for each connection to a master; `None` if the collector could not ask.
    pub(super) clients: Option<Vec<Client>>,
    /// True if a consumer recently fetched messages without registering with the broker, as the clients of a proxy do.
    #[serde(default)]
    pub(super) has_unregistered_consumer: bool,
    /// Measured only for a group with an old backlog or recent retries.
    pub(super) flow: Option<Flow>,
    #[serde(default)]
    pub(super) dead_letters: u64,
    pub(super) newest_dead_letter: Option<i64>,
}

/// The numbers of a consumer group's messages between the collector's two samples.
#[derive(Clone, Copy, Debug, Deserialize)]
pub(super) struct Flow {
    pub(super) produced: i64,
    /// The retries that became due.
    pub(super) retried: i64,
    /// Includes retries.
    pub(super) consumed: i64,
}

/// The progress of a consumer group in one message queue.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Queue {
    pub(super) topic: String,
    pub(super) broker_group: String,
    #[serde(rename = "queue")]
    pub(super) id: i64,
    pub(super) lag: i64,
    /// The store time of the message at the consumer offset.
    pub(super) oldest_unconsumed: Option<i64>,
    /// The store time of the last consumed message.
    pub(super) last_consumed: Option<i64>,
    /// True if the consumer offset moved between the collector's two samples.
    pub(super) has_progressed: Option<bool>,
    /// True if the broker has deleted the message at the consumer offset.
    #[serde(default)]
    pub(super) has_expired: bool,
}

/// One connection from a consumer to a master.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Client {
    pub(super) id: String,
    pub(super) address: String,
    /// The broker group of the master that has this connection.
    pub(super) broker_group: String,
    /// The filter expression for each topic.
    pub(super) subscriptions: Option<BTreeMap<String, String>>,
    /// The queues that are assigned to the client.
    pub(super) queues: Option<Vec<AssignedQueue>>,
    /// For a broadcasting client: the number of unconsumed messages that are older than five minutes.
    pub(super) overdue: Option<u64>,
}

/// A message queue that rebalancing has assigned to a consumer.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct AssignedQueue {
    pub(super) topic: String,
    pub(super) broker_group: String,
    #[serde(rename = "queue")]
    pub(super) id: i64,
}

/// A request of the collector that failed.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Failure {
    #[serde(default)]
    pub(super) address: String,
    #[serde(default)]
    pub(super) request: String,
    /// `timeout`, `unreachable`, `dns`, `tls`, `denied`, `unsupported`, `skipped` or `error`.
    pub(super) kind: String,
    #[serde(default)]
    pub(super) detail: String,
    /// The number of similar failures that this entry stands for; `None` for a single one.
    pub(super) count: Option<usize>,
}
