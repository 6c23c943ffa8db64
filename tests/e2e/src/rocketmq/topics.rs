//! Creates topics and consumer groups, and waits until they are replicated to every broker of a group.
//!
//! A replica syncs topics and consumer groups from its master every ten seconds. If the master is killed before that,
//! the new master does not have the new topic, and the topic's messages are unreachable.
//!
//! **Invariant:** this module writes only to the master. A write to a replica creates a local data version, which the
//! next sync overwrites, so the topic could disappear again. A replica with the master's data version has synced.
//! Later syncs only bring newer versions.

use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::{Value, json};

use super::cluster::{BrokerGroup, Cluster};
use super::remoting::{Request, RequestCode};

const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The `perm` value of a topic that is readable and writable.
const READ_WRITE_PERMISSION: u32 = 6;

/// A topic, consumer group or consumer offset. It is written to the master, and the replicas sync it from there.
#[derive(Clone, Debug)]
pub struct MetadataEntry {
    name: String,
    /// The request that writes this entry to a broker.
    request: Request,
    /// The request code that lists all entries of this kind on a broker.
    list_code: RequestCode,
}

impl MetadataEntry {
    /// Describes a topic with `queues` queues per broker group.
    pub fn topic(name: &str, queues: u32) -> Self {
        let request = Request::new(RequestCode::UpdateTopic)
            .with_field("topic", name)
            // `TBW102` is RocketMQ's built-in template topic.
            .with_field("defaultTopic", "TBW102")
            .with_field("readQueueNums", queues)
            .with_field("writeQueueNums", queues)
            .with_field("perm", READ_WRITE_PERMISSION)
            .with_field("topicFilterType", "SINGLE_TAG")
            .with_field("topicSysFlag", 0)
            .with_field("order", false);
        Self { name: name.to_owned(), request, list_code: RequestCode::AllTopics }
    }

    /// Describes a consumer group to create.
    pub fn consumer_group(name: &str) -> Self {
        let config = json!({
            "groupName": name,
            "consumeEnable": true,
            "consumeFromMinEnable": true,
            "consumeBroadcastEnable": true,
            "retryQueueNums": 1,
            "retryMaxTimes": 16,
            "brokerId": 0,
            "whichBrokerWhenConsumeSlowly": 1,
            "notifyConsumerIdsChangedEnable": true,
        });
        let request = Request::new(RequestCode::UpdateConsumerGroup).with_body(config.to_string().into_bytes());
        Self { name: name.to_owned(), request, list_code: RequestCode::AllConsumerGroups }
    }

    /// Describes a consumer offset in the first queue of a topic. The topic and the consumer group must exist.
    pub fn consumer_offset(topic: &str, consumer_group: &str) -> Self {
        let request = Request::new(RequestCode::UpdateConsumerOffset)
            .with_field("topic", topic)
            .with_field("consumerGroup", consumer_group)
            .with_field("queueId", 0)
            .with_field("commitOffset", 1);
        Self { name: format!("{topic}@{consumer_group}"), request, list_code: RequestCode::AllConsumerOffsets }
    }

    /// Writes this topic, consumer group or offset to one broker, without waiting for replication.
    pub fn send(&self, cluster: &Cluster, broker: &str) -> Result<()> {
        cluster.request(broker, &self.request).map(drop)
    }

    /// Returns true if the master of a broker group has this topic, consumer group or offset.
    pub fn exists(&self, cluster: &Cluster, group: &str) -> Result<bool> {
        let (_, master) = group_and_master(cluster, group)?;
        self.exists_on(cluster, &master)
    }

    /// Returns true if the broker at this address has this topic, consumer group or offset.
    pub fn exists_on(&self, cluster: &Cluster, broker: &str) -> Result<bool> {
        Ok(self.fetch_table(cluster, broker)?.names.contains_key(&self.name))
    }
}

/// Creates topics, consumer groups or offsets on a broker group. Waits until every registered broker has them, and
/// every name server has the topic routes.
///
/// Wait for the brokers to register first: unregistered brokers are not checked.
pub fn create_and_await_sync(
    cluster: &Cluster,
    group: &str,
    entries: &[MetadataEntry],
    timeout: Duration,
) -> Result<()> {
    let begin = Instant::now();
    loop {
        // Write all entries before waiting, so that one sync replicates all of them.
        let results: Vec<Result<()>> = entries.iter().map(|entry| entry.ensure_replicated(cluster, group)).collect();
        let Some(error) = results.into_iter().find_map(Result::err) else { return Ok(()) };
        if begin.elapsed() > timeout {
            let names: Vec<&str> = entries.iter().map(|entry| entry.name.as_str()).collect();
            let description = format!("{} not known to all of {group} after {timeout:?}", names.join(", "));
            return Err(error).context(description);
        }
        thread::sleep(POLL_INTERVAL);
    }
}

/// Returns a topic's number of write queues on each broker of a group.
pub fn write_queue_counts(cluster: &Cluster, group: &str, topic: &str) -> Result<Vec<u64>> {
    let (broker_group, _) = group_and_master(cluster, group)?;
    let write_queues = |address: &String| {
        let table: MetadataTable = cluster.request(address, &Request::new(RequestCode::AllTopics))?.body()?;
        let topic_config = table.names.get(topic);
        topic_config.and_then(|config| config["writeQueueNums"].as_u64()).context("a broker without the topic")
    };
    broker_group.brokers.values().map(write_queues).collect()
}

/// Returns the entries of a table of topics, consumer groups or offsets, from each broker of a group.
pub fn entries_on_brokers(cluster: &Cluster, group: &str, table: RequestCode) -> Result<Vec<(String, Value)>> {
    let mut entries = Vec::new();
    for address in group_and_master(cluster, group)?.0.brokers.values() {
        let table: MetadataTable = cluster.request(address, &Request::new(table))?.body()?;
        entries.extend(table.names);
    }
    Ok(entries)
}

impl MetadataEntry {
    /// Succeeds if every broker has synced this topic, consumer group or offset from the master.
    ///
    /// If the master lacks the entry, writes it there. After a failover, the new master may lack it.
    fn ensure_replicated(&self, cluster: &Cluster, group: &str) -> Result<()> {
        let (broker_group, master) = group_and_master(cluster, group)?;
        let mut master_table = self.fetch_table(cluster, &master)?;
        if !master_table.names.contains_key(&self.name) {
            cluster.request(&master, &self.request)?;
            master_table = self.fetch_table(cluster, &master)?;
        }
        for address in broker_group.brokers.values() {
            let replica = self.fetch_table(cluster, address)?;
            // Do not compare versions for consumer offsets: their data version changes with every consumed message.
            let is_offset_table = self.list_code == RequestCode::AllConsumerOffsets;
            let is_latest = is_offset_table || replica.version == master_table.version;
            let is_replicated = replica.names.contains_key(&self.name) && is_latest;
            ensure!(
                is_replicated,
                "{address} has version {} of the leader's {}",
                replica.version,
                master_table.version
            );
        }
        if self.list_code == RequestCode::AllTopics { self.ensure_routed(cluster, group) } else { Ok(()) }
    }

    /// Fails unless every name server has a route for this topic to the broker group.
    fn ensure_routed(&self, cluster: &Cluster, group: &str) -> Result<()> {
        for server in cluster.name_servers() {
            let groups = Cluster::topic_route(*server, &self.name)?;
            ensure!(groups.iter().any(|routed| routed == group), "{server} has no route to {} on {group}", self.name);
        }
        Ok(())
    }

    fn fetch_table(&self, cluster: &Cluster, address: &str) -> Result<MetadataTable> {
        cluster.request(address, &Request::new(self.list_code))?.body()
    }
}

/// Returns a group and its master's address, according to the first name server.
fn group_and_master(cluster: &Cluster, group: &str) -> Result<(BrokerGroup, String)> {
    let server = *cluster.name_servers().first().context("there is no name server")?;
    let brokers = Cluster::query_name_server(server)?.group(group);
    let master = brokers.master().with_context(|| format!("{group} has no leader"))?.to_owned();
    Ok((brokers, master))
}

/// A broker's table of topics, consumer groups or consumer offsets.
#[derive(Debug, Deserialize)]
struct MetadataTable {
    /// The table's data version. It is null for consumer offsets in RocketMQ 4.9.
    #[serde(rename = "dataVersion", default)]
    version: Value,
    /// The table's entries by name.
    #[serde(rename = "topicConfigTable", alias = "subscriptionGroupTable", alias = "offsetTable")]
    names: BTreeMap<String, Value>,
}
