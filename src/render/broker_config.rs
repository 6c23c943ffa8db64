//! Generates the broker.conf of one broker.

use std::collections::BTreeMap;

use super::builtin_metrics::BuiltinMetrics;
use crate::cluster::access_control::{PROVIDER_CLASS, PROVIDER_KEY};
use crate::cluster::agent::GUARD_MARKER;
use crate::cluster::config::MIXED_TOPICS_KEY;
use crate::cluster::consumer_groups::{AUTO_CREATE_KEY, GROUPS_FILE_KEY, groups_file_path};
use crate::cluster::model::WriteQuorum;
use crate::cluster::retention::{BATCH_KEY, RESERVED_HOURS_KEY, Retention, STOCK_CLEANER_OFF};
use crate::cluster::{BrokerGroup, Cluster, Member, Replication, Role};
use crate::rocketmq::FAILOVER_TIMERS;
use crate::rocketmq::properties;
use crate::rocketmq::timer::TimerConfig;
use crate::values::Mode;

/// Returns the text of `broker.conf`: first the keys that `rmq` derives, then all other keys in alphabetical order.
pub(super) fn generate(cluster: &Cluster, group: &BrokerGroup, member: &Member) -> String {
    let (port, ordinal) = (member.port.to_string(), member.ordinal.to_string());
    let raft_id = format!("n{}", member.ordinal);
    let required_replicas = WriteQuorum::from(cluster).needs;
    let replication_port = group.copy_port_of(member, *cluster.version).to_string();
    let min_replicas = required_replicas.to_string();
    let name_servers = &cluster.name_servers;
    // During a migration, brokers also register with the name servers of the other cluster.
    let other_cluster = name_servers.joined.iter().filter(|_| cluster.is_migrating()).map(|address| address.as_str());
    let namesrv_addr = [&*name_servers.address_list].into_iter().chain(other_cluster).collect::<Vec<_>>().join(";");
    let mut derived = vec![
        ("brokerClusterName", cluster.cluster_name.as_str()),
        ("brokerName", &group.broker_name),
        ("brokerIP1", &member.advertised),
        ("brokerIP2", &member.fqdn),
        ("listenPort", &port),
        ("namesrvAddr", &namesrv_addr),
    ];
    match &group.replication {
        // A broker must be a slave until its first election ends. As a master (the default), it would accept new
        // messages before older ones are in the consume queue, and consumers would miss some messages (seen on
        // 4.9.7 after `kill -9` of a whole group). Any valid slave `brokerId` works.
        Replication::Dledger(peers) => derived.extend([
            ("brokerId", "1"),
            ("brokerRole", "SLAVE"),
            ("enableDLegerCommitLog", "true"),
            ("dLegerGroup", &group.broker_name),
            ("dLegerPeers", peers),
            ("dLegerSelfId", &raft_id),
        ]),
        Replication::Controller => {
            // A broker starts without a role; the controllers assign it one.
            derived.extend([("brokerId", "-1"), ("brokerRole", "SLAVE"), ("enableControllerMode", "true")]);
            derived
                .extend(cluster.controllers.iter().map(|controllers| ("controllerAddr", &*controllers.address_list)));
            derived.extend([("haListenPort", replication_port.as_str()), ("allAckInSyncStateSet", "true")]);
            derived.push(("minInSyncReplicas", &min_replicas));
        }
        // `enableSlaveActingMaster` stays off. If it is on, the master waits for connections from the slaves'
        // addresses. Those addresses are DNS names, which never match a source IP, so the master stays offline
        // (observed on 5.5.0).
        Replication::Replicated => {
            let role = match member.ordinal {
                0 if required_replicas > 1 => "SYNC_MASTER",
                0 => "ASYNC_MASTER",
                _ => "SLAVE",
            };
            derived.extend([("brokerId", ordinal.as_str()), ("brokerRole", role)]);
            if cluster.version.is_v5() {
                derived.extend([("haListenPort", replication_port.as_str()), ("inSyncReplicas", &min_replicas)]);
            }
        }
        Replication::Standalone => derived.extend([("brokerId", "0"), ("brokerRole", "ASYNC_MASTER")]),
    }
    derived.push(("storePathRootDir", &group.store_path));
    let settings = non_derived_settings(cluster, group);
    properties::write(derived.into_iter().chain(settings.iter().map(|(key, value)| (key.as_str(), value.as_str()))))
}

/// Returns the line that limits how many files a broker deletes at once, if `rmq` derives that limit.
///
/// The limit follows the volume size. It is left out of the config checksum, so that expanding a volume restarts no
/// broker. Until its next restart, a broker keeps the earlier, lower limit.
pub(super) fn deletion_batch_line(cluster: &Cluster) -> Option<String> {
    Retention::derived_batch_files(cluster).map(|files| format!("{BATCH_KEY}={files}\n"))
}

/// Returns the settings that follow the derived keys: the defaults of `rmq`, overridden by the user's config.
fn non_derived_settings(cluster: &Cluster, group: &BrokerGroup) -> BTreeMap<String, String> {
    let mut settings = BTreeMap::new();
    let mode_keys: &[_] = match *cluster.mode {
        Mode::Controller => &FAILOVER_TIMERS,
        Mode::Replicated => &REPLICATED_SETTINGS,
        Mode::Standalone | Mode::Dledger => &[],
    };
    let flush_keys: &[_] = if *cluster.mode == Mode::Dledger { &[] } else { &FLUSH_SETTINGS };
    let idle_keys: &[_] = if cluster.version.has_high_idle_cpu() { &IDLE_CPU_SETTINGS } else { &[] };
    let pool_keys: &[_] = if cluster.version.is_v5() { &THREAD_POOL_SIZES } else { &[] };
    let acl_keys: &[_] = if cluster.acl.is_some() { &ACL_SETTINGS } else { &[] };
    let timer_keys: &[_] = if cluster.version.can_retry_timer_messages() { &TIMER_RETRY_SETTINGS } else { &[] };
    let defaults = [&COMMON_BROKER_SETTINGS, mode_keys, flush_keys, idle_keys, pool_keys, acl_keys, timer_keys]
        .into_iter()
        .flatten()
        .copied()
        .chain(retry_topic_settings(cluster).iter().copied())
        .chain(cluster.default_flush_type())
        .chain(cluster.version.limits_recovery().then_some(FULL_RECOVERY))
        .chain((*cluster.mode == Mode::Controller).then_some(CONSUMER_EXPIRY))
        .chain(cluster.proxies.is_some().then_some(ACK_QUEUE_WAIT))
        .chain(cluster.broker_pool_sizes())
        .chain(cluster.expects_replication_guard().then_some(GUARD_MARKER))
        .chain(cluster.keeps_unconsumed().then_some((AUTO_CREATE_KEY, "false")))
        .chain(cluster.has_mixed_topic().then_some((MIXED_TOPICS_KEY, "true")))
        .chain(shared_acl_settings(cluster, Role::Broker));
    settings.extend(defaults.map(|(key, value)| (key.to_owned(), value.to_owned())));
    settings.extend(timer_roll_window(cluster).map(|slots| ("timerRollWindowSlot".to_owned(), slots.to_string())));

    settings.extend(BuiltinMetrics::for_group(cluster, group).settings().map(|(key, value)| (key.to_owned(), value)));
    for entry in cluster.brokers.config.iter().chain(&cluster.brokers.config_unchecked) {
        settings.insert(entry.key.value.clone(), entry.value.value.clone());
    }
    if cluster.keeps_unconsumed() {
        settings.insert(RESERVED_HOURS_KEY.to_owned(), Retention::new(cluster).hours.to_string());
        settings.insert(GROUPS_FILE_KEY.to_owned(), groups_file_path());
        settings.extend(STOCK_CLEANER_OFF.map(|(key, value)| (key.to_owned(), value.to_owned())));
    }
    settings
}

/// Returns the ACL settings that brokers and proxies have in common.
pub(super) fn shared_acl_settings(cluster: &Cluster, role: Role) -> Vec<(&'static str, &'static str)> {
    let Some(acl) = &cluster.acl else { return Vec::new() };
    let enforce = if acl.enforce { "true" } else { "false" };
    let mut settings =
        vec![("authenticationEnabled", enforce), ("authorizationEnabled", enforce), OFFSET_QUERY_ALLOWLIST];
    if cluster.loads_acl_provider(role) {
        settings.push((PROVIDER_KEY, PROVIDER_CLASS));
    }
    settings
}

/// Returns the settings that give each gRPC consumer group retry topics of its own.
///
/// By default, group `a` on topic `b_c` and group `a_b` on topic `c` share `%RETRY%a_b_c`. The agent moves the retries
/// out of such topics. Without it, consumers must go on reading them.
fn retry_topic_settings(cluster: &Cluster) -> &'static [(&'static str, &'static str)] {
    match (cluster.version.has_unique_retry_topics(), cluster.has_agent()) {
        (false, _) => &[],
        (true, false) => &[("enableRetryTopicV2", "true")],
        (true, true) => &[("enableRetryTopicV2", "true"), ("retrieveMessageFromPopRetryTopicV1", "false")],
    }
}

/// Returns a shorter `timerRollWindowSlot` if timer messages would otherwise expire before they are due.
fn timer_roll_window(cluster: &Cluster) -> Option<u64> {
    let timer = TimerConfig::new(|key| cluster.brokers.config_number(key));
    if !cluster.version.is_v5() || cluster.keeps_unconsumed() || timer.rolls_within_retention() {
        return None;
    }
    timer.safe_roll_window_slots()
}

/// Makes a broker retry writing a due timer (delayed) message until it succeeds.
///
/// By default, a broker discards the message if the disk is full or stalled for one second. This also affects gRPC
/// consumers, whose retries are timer messages. The setting can cause duplicates: a demoted master keeps retrying, and
/// writes the message if it is elected again.
const TIMER_RETRY_SETTINGS: [(&str, &str); 1] = [("timerEnableRetryUntilSuccess", "true")];

/// Lets a broker rebuild its consume queues from their last flush, however many log files it has written since.
///
/// By default, it reads only the last ten. A replica that refills its volume can write more between two flushes. After
/// a power loss, its queues would then have wrong offsets, and consumers would skip messages.
const FULL_RECOVERY: (&str, &str) = ("commitLogRecoverMaxNum", "1000000");

/// Drops a consumer's connection after 70 s without a heartbeat, instead of 120 s. Clients send one every 30 s.
///
/// A broker lists a reconnected consumer once per connection, so some queues have no consumer until the old one expires.
const CONSUMER_EXPIRY: (&str, &str) = ("channelExpiredTimeout", "70000");

/// Rejects a queued acknowledgement before its proxy gives up on it, which takes 2 s.
///
/// With the default of 3 s, an overloaded broker answers every acknowledgement too late. gRPC clients repeat them all,
/// which sustains the overload.
const ACK_QUEUE_WAIT: (&str, &str) = ("waitTimeMillsInAckQueue", "1000");

/// The broker.conf keys that every broker gets, to replace a harmful default or to make a setting explicit.
///
/// A misspelt topic name must not create a topic. The default send queue timeout of 200 ms rejects sends at every disk
/// stall. Retention is three days, and files are deleted at 04:00 in the configured time zone. A broker counts
/// the checks of an open transaction even if they reach no producer, and would discard it after 15.
const COMMON_BROKER_SETTINGS: [(&str, &str); 5] = [
    ("autoCreateTopicEnable", "false"),
    ("deleteWhen", "04"),
    ("fileReservedTime", "72"),
    ("transactionCheckMax", "2147483647"),
    ("waitTimeMillsInSendQueue", "1000"),
];

/// Makes a broker with `ASYNC_FLUSH` flush every message to disk within half a second.
///
/// By default, RocketMQ checks twice a second, but leaves up to four pages unflushed for ten seconds. On a quiet topic,
/// a power failure would lose all those messages. Under load, more than four pages are always dirty, so this setting
/// adds no writes. It is not used with DLedger, which does its own flushing.
const FLUSH_SETTINGS: [(&str, &str); 1] = [("flushCommitLogLeastPages", "0")];

/// Settings for `replicated` mode. Slaves serve reads, because there is no failover while the master is down.
///
/// `slaveTimeout` is raised to match the disk flush timeout. Its default of 3 s equals the client timeout. With that
/// default, clients saw a replication timeout inconsistently: some got an error, and others got only a send status,
/// which applications rarely check.
const REPLICATED_SETTINGS: [(&str, &str); 2] = [("slaveReadEnable", "true"), ("slaveTimeout", "5000")];

/// Fixed sizes for the thread pools that store messages, independent of the node's core count.
///
/// By default RocketMQ adds two threads per core, and from 5.0 each holds 4 MiB of direct memory permanently. On a
/// 64-core node, direct memory ran out: the broker kept running, but gRPC clients received nothing.
const THREAD_POOL_SIZES: [(&str, &str); 3] = [
    ("endTransactionThreadPoolNums", "24"),
    ("processReplyMessageThreadPoolNums", "24"),
    ("pullMessageThreadPoolNums", "32"),
];

/// Longer flush intervals that reduce CPU usage: by 0.05 cores when idle, and by one core for 10 s after startup.
///
/// After a crash, delayed messages from the last seconds may be redelivered, as they may be with the defaults.
const IDLE_CPU_SETTINGS: [(&str, &str); 2] =
    [("timerFlushIntervalMs", "5000"), ("transactionMetricFlushInterval", "3000")];

/// Lets every ACL user query queue offsets. Request codes 29, 30 and 31 ask for an offset by timestamp, the maximum
/// offset and the minimum offset.
///
/// A new consumer group sends these requests once the oldest messages have expired. The ACL 1.0 file cannot grant them.
const OFFSET_QUERY_ALLOWLIST: (&str, &str) = ("authorizationWhitelist", "29,30,31");

/// Makes ACL 2.0 keep users in the broker's store. The broker migrates the declared users from an ACL 1.0
/// file.
const ACL_SETTINGS: [(&str, &str); 3] = [
    (
        "authenticationMetadataProvider",
        "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider",
    ),
    (
        "authorizationMetadataProvider",
        "org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider",
    ),
    ("migrateAuthFromV1Enabled", "true"),
];
