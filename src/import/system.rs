//! The topics and consumer groups that RocketMQ or `rmq` creates itself. They are neither imported nor reported.
//!
//! Sources: `TopicValidator`, `TopicConfigManager`, `MixAll` and `PopAckConstants` of RocketMQ 4.9.7 to 5.5.0.

use std::collections::{BTreeMap, BTreeSet};

use super::item::{Content, Item};
use crate::cluster::{naming, samples};
use crate::values::schema::format::DEAD_LETTER_PREFIX;

/// The default of `brokerClusterName`, and of `clusterName` in the values.
pub(super) const DEFAULT_CLUSTER: &str = "DefaultCluster";
/// Follows the cluster name in the name of the system topic for RocketMQ's request-reply messages.
pub(super) const REPLY_TOPIC_SUFFIX: &str = "_REPLY_TOPIC";
/// Precedes a consumer group's name in the name of its retry topic.
pub(super) const RETRY_PREFIX: &str = "%RETRY%";
/// The bit of a topic's `perm` that lets producers use the topic as a template for auto-created topics.
const PERM_INHERIT: i64 = 1;

const SYSTEM_TOPICS: [&str; 15] = [
    "BenchmarkTest",
    "CHECKPOINT_TOPIC",
    "DefaultCluster_REPLY_TOPIC",
    "DefaultHeartBeatSyncerTopic",
    "OFFSET_MOVED_EVENT",
    "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
    "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
    "RMQ_SYS_TRANS_HALF_TOPIC",
    "RMQ_SYS_TRANS_OP_HALF_TOPIC",
    "SCHEDULE_TOPIC_XXXX",
    "SELF_TEST_TOPIC",
    "TBW102",
    "TRANS_CHECK_MAX_TIME_TOPIC",
    "rmq_sys_INDEX",
    "rmq_sys_wheel_timer",
];
/// The prefix of the revive topic. The rest of its name is the cluster name.
const REVIVE_TOPIC_PREFIX: &str = "rmq_sys_REVIVE_LOG_";
/// The prefix of the broker member topic. The rest of its name is the broker name.
const BROKER_MEMBER_TOPIC_PREFIX: &str = "rmq_sys_SYNC_BROKER_MEMBER_";

const SYSTEM_GROUPS: [&str; 13] = [
    "CID_DefaultHeartBeatSyncerTopic",
    "CID_ONS-HTTP-PROXY",
    "CID_ONSAPI_OWNER",
    "CID_ONSAPI_PERMISSION",
    "CID_ONSAPI_PULL",
    "CID_RMQ_SYS_REVIVE_GROUP",
    "CID_RMQ_SYS_TRANS",
    "DEFAULT_CONSUMER",
    "FILTERSRV_CONSUMER",
    "SCHEDULE_CONSUMER",
    "SELF_TEST_C_GROUP",
    "TOOLS_CONSUMER",
    "__MONITOR_CONSUMER",
];

pub(super) fn is_system_group(name: &str) -> bool {
    SYSTEM_GROUPS.contains(&name) || name == naming::TOPIC_SYNC_GROUP || name.starts_with(samples::PREFIX)
}

/// Returns true for the test topic of a sample client, and for the dead letters of its consumer group.
fn is_test_topic(name: &str) -> bool {
    name.strip_prefix(DEAD_LETTER_PREFIX).unwrap_or(name).starts_with(samples::PREFIX)
}

/// Returns the system topics in one topic table.
///
/// A broker also creates topics named after its cluster and itself. The file does not state these names, so they are
/// inferred from the other system topics. An ambiguous topic counts as a user topic.
pub(super) fn find_system_topics(table: &BTreeMap<String, Item>) -> BTreeSet<String> {
    let is_known_system_topic = |name: &&String| {
        SYSTEM_TOPICS.contains(&name.as_str())
            || name.starts_with(REVIVE_TOPIC_PREFIX)
            || name.starts_with(BROKER_MEMBER_TOPIC_PREFIX)
    };
    let mut system: BTreeSet<String> = table.keys().filter(is_known_system_topic).cloned().collect();
    // `mqadmin exportMetadata` removes all system topics, including those named after the cluster and the broker.
    let includes_system_topics = !system.is_empty();
    let has_inherit_bit = |name: &str, topic| {
        !system.contains(name) && int_field(topic, "perm").is_some_and(|perm| perm & PERM_INHERIT != 0)
    };
    // The topics that are named after the cluster or the broker have the inherit bit.
    let candidates: Vec<&str> =
        table.iter().filter(|(name, topic)| has_inherit_bit(name, topic)).map(|(name, _)| &**name).collect();
    let has_topic = |prefix: &str, name: &str| table.contains_key(&format!("{prefix}{name}"));
    let has_one_queue = |name: &str| table.get(name).and_then(|topic| int_field(topic, "writeQueueNums")) == Some(1);
    // The reply topic of a cluster has one write queue, and so has the topic that is named after a broker.
    let clusters = select_certain_or_likely(
        &candidates,
        |name| name == DEFAULT_CLUSTER || has_topic(REVIVE_TOPIC_PREFIX, name),
        |name| includes_system_topics && has_one_queue(&format!("{name}{REPLY_TOPIC_SUFFIX}")),
    );
    let brokers = select_certain_or_likely(
        &candidates,
        |name| has_topic(BROKER_MEMBER_TOPIC_PREFIX, name),
        |name| includes_system_topics && !clusters.is_empty() && has_one_queue(name),
    );
    system.extend(clusters.iter().map(|name| format!("{name}{REPLY_TOPIC_SUFFIX}")));
    system.extend(clusters.into_iter().chain(brokers).map(str::to_owned));
    system.extend(table.keys().filter(|name| is_test_topic(name)).cloned());
    system
}

/// Returns the names that match `is_certain`. If there are none, as in RocketMQ 4, falls back to the name that matches
/// `is_likely`, provided that exactly one does.
fn select_certain_or_likely<'a>(
    names: &[&'a str],
    is_certain: impl Fn(&str) -> bool,
    is_likely: impl Fn(&str) -> bool,
) -> Vec<&'a str> {
    let matching = |test: &dyn Fn(&str) -> bool| names.iter().copied().filter(|name| test(name)).collect::<Vec<_>>();
    let (certain, likely) = (matching(&is_certain), matching(&is_likely));
    if certain.is_empty() && likely.len() == 1 { likely } else { certain }
}

fn int_field(topic: &Item, key: &str) -> Option<i64> {
    let Content::Map(entries) = &topic.content else { return None };
    // If the key is duplicated, the last entry wins.
    let (_, value) = entries.iter().rfind(|(name, _)| name == key)?;
    value.as_non_negative_int()
}
