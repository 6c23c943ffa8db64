//! broker.conf of one broker.

use std::collections::BTreeMap;

use super::own_metrics::OwnMetrics;
use crate::cluster::model::Acknowledged;
use crate::cluster::{BrokerGroup, Cluster, Member, Replication};
use crate::rocketmq::FAILOVER_TIMERS;
use crate::rocketmq::properties;
use crate::rocketmq::timer::Timer;
use crate::values::Mode;

/// Returns the file: first what `rmq` derives, then everything else by name.
pub(super) fn text(cluster: &Cluster, group: &BrokerGroup, member: &Member) -> String {
    let (port, id, ordinal) = (member.port.to_string(), format!("n{}", member.ordinal), member.ordinal.to_string());
    let needs = Acknowledged::from(cluster).needs;
    let (copy_port, least_copies) = (group.copy_port.to_string(), needs.to_string());
    let registries = &cluster.name_servers;
    let joined = registries.joined.iter().map(|address| address.as_str());
    let registries = [&*registries.address_list].into_iter().chain(joined).collect::<Vec<_>>().join(";");
    let mut derived = vec![
        ("brokerClusterName", cluster.cluster_name.as_str()),
        ("brokerName", &group.broker_name),
        ("brokerIP1", &member.advertised),
        ("brokerIP2", &member.fqdn),
        ("listenPort", &port),
        ("namesrvAddr", &registries),
    ];
    match &group.replication {
        // Until its first election is over, a member is a replica. As a master, which it is by default, it would take
        // messages that an older one, not yet in the consume queue, then hides (4.9.7, after `kill -9` of a whole group).
        // The id only has to be one that RocketMQ allows a replica.
        Replication::Dledger(peers) => derived.extend([
            ("brokerId", "1"),
            ("brokerRole", "SLAVE"),
            ("enableDLegerCommitLog", "true"),
            ("dLegerGroup", &group.broker_name),
            ("dLegerPeers", peers),
            ("dLegerSelfId", &id),
        ]),
        Replication::Controller => {
            // A broker starts without a role; the controllers give it one.
            derived.extend([("brokerId", "-1"), ("brokerRole", "SLAVE"), ("enableControllerMode", "true")]);
            derived.extend(cluster.controllers.iter().map(|all| ("controllerAddr", &*all.address_list)));
            derived.extend([("haListenPort", copy_port.as_str()), ("allAckInSyncStateSet", "true")]);
            derived.push(("minInSyncReplicas", &least_copies));
        }
        // Acting masters are left out: they wait for connections from the addresses of their replicas, and with names those
        // never match, so that the master stays offline (run on 5.5.0).
        Replication::Replicated => {
            let role = match member.ordinal {
                0 if needs > 1 => "SYNC_MASTER",
                0 => "ASYNC_MASTER",
                _ => "SLAVE",
            };
            derived.extend([("brokerId", ordinal.as_str()), ("brokerRole", role), ("haListenPort", &copy_port)]);
            derived.push(("inSyncReplicas", &least_copies));
        }
        Replication::Standalone => derived.extend([("brokerId", "0"), ("brokerRole", "ASYNC_MASTER")]),
    }
    derived.push(("storePathRootDir", &group.store_path));
    let settings = settings(cluster, group);
    properties::write(derived.into_iter().chain(settings.iter().map(|(key, value)| (key.as_str(), value.as_str()))))
}

/// Returns the number that the user gives a key of broker.conf; as in the file, `configUnchecked` wins.
pub(super) fn number(cluster: &Cluster, key: &str) -> Option<u32> {
    let mut config = cluster.brokers.config.iter().chain(&cluster.brokers.config_unchecked);
    config.rfind(|entry| entry.key.value == key)?.value.parse().ok()
}

fn settings(cluster: &Cluster, group: &BrokerGroup) -> BTreeMap<String, String> {
    let mut settings = BTreeMap::new();
    let of_mode: &[_] = match *cluster.mode {
        Mode::Controller => &FAILOVER_TIMERS,
        Mode::Replicated => &REPLICATED,
        Mode::Standalone | Mode::Dledger => &[],
    };
    let of_disk: &[_] = if *cluster.mode == Mode::Dledger { &[] } else { &FLUSH };
    let of_version: &[_] = if cluster.version.is_busy_without_work() { &IDLE } else { &[] };
    let of_v5: &[_] = if cluster.version.is_v5() { &POOLS } else { &[] };
    let of_accounts: &[_] = if cluster.acl.is_some() { &ACCOUNTS } else { &[] };
    let of_timer: &[_] = if cluster.version.can_retry_timer_messages() { &TIMER_RETRY } else { &[] };
    let defaults = [&ALWAYS, of_mode, of_disk, of_version, of_v5, of_accounts, of_timer].into_iter().flatten().copied();
    settings.extend(defaults.map(|(key, value)| (key.to_owned(), value.to_owned())));
    settings.extend(roll_window(cluster).map(|slots| ("timerRollWindowSlot".to_owned(), slots.to_string())));

    settings.extend(OwnMetrics::of_group(cluster, group).settings().map(|(key, value)| (key.to_owned(), value)));
    for entry in cluster.brokers.config.iter().chain(&cluster.brokers.config_unchecked) {
        settings.insert(entry.key.value.clone(), entry.value.value.clone());
    }
    settings
}

/// Returns a shorter `timerRollWindowSlot` if timer messages would otherwise expire before they are due.
fn roll_window(cluster: &Cluster) -> Option<u64> {
    let timer = Timer::new(|key| number(cluster, key));
    timer.safe_slots().filter(|_| cluster.version.is_v5() && !timer.rolls_in_time())
}

/// Keeps a due timer message until the broker can write it.
///
/// By default, a broker discards the message after one second of a full or stalled disk. Retries of gRPC consumers are timer
/// messages too. The cost is duplicates: a demoted master keeps retrying, and writes the message if it is elected again.
const TIMER_RETRY: [(&str, &str); 1] = [("timerEnableRetryUntilSuccess", "true")];

/// Settings whose default hurts, or that everyone should see.
///
/// A typo must not create a topic; a queue that waits only 200 ms rejects sends at every stall;
/// files are deleted after three days, at four in the time zone of the values.
const ALWAYS: [(&str, &str); 4] = [
    ("autoCreateTopicEnable", "false"),
    ("deleteWhen", "04"),
    ("fileReservedTime", "72"),
    ("waitTimeMillsInSendQueue", "1000"),
];

/// Makes a broker flush every message to disk within half a second.
///
/// RocketMQ looks twice a second, but leaves up to four pages for ten seconds: all messages of a quiet topic, which are gone
/// when the power fails. Under load there are always more, so nothing is written more often. DLedger writes by itself.
const FLUSH: [(&str, &str); 1] = [("flushCommitLogLeastPages", "0")];

/// While the master is down, nobody else has its messages, so replicas are read.
///
/// A master waits for a replica as long as it does for its disk. By default that is 3 s, after which clients give up, too: some
/// were told of an error, others got a status that programs mostly do not look at, of a message that is in one place only.
const REPLICATED: [(&str, &str); 2] = [("slaveReadEnable", "true"), ("slaveTimeout", "5000")];

/// The threads that store messages, as many on every node.
///
/// RocketMQ makes two more for each core, and from 5.0 on each keeps 4 MiB of direct memory for good. On a node with 64 cores
/// there was not enough for all: the broker went on, and gRPC clients got nothing.
const POOLS: [(&str, &str); 3] = [
    ("endTransactionThreadPoolNums", "24"),
    ("processReplyMessageThreadPoolNums", "24"),
    ("pullMessageThreadPoolNums", "32"),
];

/// What spares a broker a twentieth of a core while it has nothing to do, and a whole one for ten seconds after its start.
///
/// After a crash, delayed messages of the last seconds can be delivered again, which is so with the defaults too.
const IDLE: [(&str, &str); 2] = [("timerFlushIntervalMs", "5000"), ("transactionMetricFlushInterval", "3000")];

/// The codes of the requests for a queue's offset at a time, its last offset and its first. A new consumer group sends them once the
/// oldest messages are deleted. The ACL file of RocketMQ 4 cannot grant them, so they are allowed for every account.
pub(super) const ASKED_BY_READERS: (&str, &str) = ("authorizationWhitelist", "29,30,31");

/// A broker keeps accounts in its store. Those of the values reach it in the form of RocketMQ 4.
const ACCOUNTS: [(&str, &str); 6] = [
    ("authenticationEnabled", "true"),
    (
        "authenticationMetadataProvider",
        "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider",
    ),
    ("authorizationEnabled", "true"),
    (
        "authorizationMetadataProvider",
        "org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider",
    ),
    ASKED_BY_READERS,
    ("migrateAuthFromV1Enabled", "true"),
];
