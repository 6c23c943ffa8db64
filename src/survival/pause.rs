//! The measured durations of a failover (docs/modes.md), and the check that a cluster matches the benchmark
//! configuration.

use crate::cluster::ConfigEntry;
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::rocketmq::{FAILOVER_TIMERS, Version};
use crate::values::Mode;

/// The longest measured pause in sending after a node lost its power or its network, in seconds, rounded up.
pub(super) const NODE_FAILURE_SECONDS: u32 = 20;

/// The longest measured pause in sending after a process crashed or was stopped, in seconds, rounded up.
pub(super) const POD_FAILURE_SECONDS: u32 = 15;

/// The config keys of timers that affect failover. The benchmark left these keys at RocketMQ's defaults.
const DEFAULTED_TIMER_KEYS: [&str; 5] = [
    "brokerHeartbeatInterval",
    "brokerNotActiveTimeoutMillis",
    "controllerHeartBeatTimeoutMills",
    "sendHeartbeatTimeoutMillis",
    "syncBrokerMetadataPeriod",
];

/// Returns the median pause that belongs to a measured maximum pause, both in seconds.
/// Returns `None` unless `longest_seconds` is `NODE_FAILURE_SECONDS` or `POD_FAILURE_SECONDS`.
pub(super) fn median_seconds(longest_seconds: u32) -> Option<u32> {
    match longest_seconds {
        NODE_FAILURE_SECONDS => Some(6),
        POD_FAILURE_SECONDS => Some(2),
        _ => None,
    }
}

/// Returns true if a cluster has the topology in which the failover pauses were measured: RocketMQ 5.5 with three
/// brokers per group and three separate controllers.
///
/// The measured brokers also ran `rmq`'s coordinator sidecar, which a [`Model`] does not describe.
pub(crate) fn is_measured(model: &Model) -> bool {
    let [controllers] = model.controllers.as_slice() else { return false };
    let (name_servers, controller_group) = (&model.name_server_groups, &controllers.pod_group);
    let are_controllers_in_name_servers = name_servers.iter().any(|pod_group| pod_group.name == controller_group.name);
    let is_as_measured = |brokers: &Brokers| {
        let versions = Version::new(5, 5, 0)..Version::new(5, 6, 0);
        brokers.has_mode(Mode::Controller)
            && brokers.version.as_ref().is_ok_and(|version| versions.contains(&version.value))
            && brokers.pod_groups.iter().all(|pod_group| pod_group.pods.len() == 3)
            && brokers.config.as_ref().is_ok_and(|config| has_measured_timers(config, model.source))
    };
    controller_group.pods.len() == 3 && !are_controllers_in_name_servers && model.brokers.iter().all(is_as_measured)
}

/// Returns true if the failover timers are set as they were when the pauses were measured.
/// A config from values lists only overridden keys; a config from manifests must list every timer.
fn has_measured_timers(config: &[ConfigEntry], source: ModelSource) -> bool {
    let is_unchanged = |(key, value): &(&str, &str)| {
        let mut entries = config.iter().filter(|entry| entry.key.value == *key).peekable();
        if entries.peek().is_none() {
            return source == ModelSource::Values;
        }
        entries.all(|entry| entry.value.trim() == *value)
    };
    FAILOVER_TIMERS.iter().all(is_unchanged)
        && !config.iter().any(|entry| DEFAULTED_TIMER_KEYS.contains(&entry.key.as_str()))
}

/// The timers that can prolong a failover, with RocketMQ's defaults in milliseconds.
const STOCK_TIMERS: [(&str, u64); 11] = [
    ("brokerHeartbeatInterval", 1000),
    ("brokerNotActiveTimeoutMillis", 10_000),
    ("checkSyncStateSetPeriod", 5000),
    ("controllerHeartBeatTimeoutMills", 10_000),
    ("haHousekeepingInterval", 20_000),
    ("haMaxTimeSlaveNotCatchup", 15_000),
    ("jRaftElectionTimeoutMs", 1000),
    ("registerNameServerPeriod", 30_000),
    ("scanNotActiveBrokerInterval", 5000),
    ("syncBrokerMetadataPeriod", 5000),
    ("syncControllerMetadataPeriod", 10_000),
];

/// Returns true if a server's config, which `setting` reads, prolongs failovers beyond RocketMQ's defaults.
pub(crate) fn has_slow_timers(setting: impl Fn(&str) -> Option<String>) -> bool {
    STOCK_TIMERS.iter().any(|(key, default)| setting(key).and_then(|value| value.trim().parse().ok()) > Some(*default))
}
