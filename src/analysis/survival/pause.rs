//! The failover pauses of docs/modes.md, and the configuration in which they were measured.

use crate::cluster::ConfigEntry;
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::rocketmq::{FAILOVER_TIMERS, Version};
use crate::values::Mode;

/// The longest measured pause after a node lost its power or its network, rounded up.
pub(super) const NODE_FAILURE: u32 = 20;

/// The longest measured pause after a process crashed or was stopped, rounded up.
pub(super) const POD_FAILURE: u32 = 15;

/// Timers that also affect failover, and had RocketMQ's defaults during the measurement.
const DEFAULT_TIMERS: [&str; 5] = [
    "brokerHeartbeatInterval",
    "brokerNotActiveTimeoutMillis",
    "controllerHeartBeatTimeoutMills",
    "sendHeartbeatTimeoutMillis",
    "syncBrokerMetadataPeriod",
];

/// Returns the median that belongs to a longest pause.
pub(super) fn median(longest: u32) -> Option<u32> {
    match longest {
        NODE_FAILURE => Some(6),
        POD_FAILURE => Some(2),
        _ => None,
    }
}

/// Returns true for the measured topology: RocketMQ 5.5 with three brokers per group and three separate controllers.
///
/// The measurement also had the coordinator, which a [`Model`] does not describe.
pub(crate) fn is_measured(model: &Model) -> bool {
    let [controllers] = model.controllers.as_slice() else { return false };
    let is_embedded = model.registries.iter().any(|pod_group| pod_group.name == controllers.team.name);
    let is_as_measured = |brokers: &Brokers| {
        let versions = Version::new(5, 5, 0)..Version::new(5, 6, 0);
        brokers.has_mode(Mode::Controller)
            && brokers.version.as_ref().is_ok_and(|version| versions.contains(&version.value))
            && brokers.teams.iter().all(|pod_group| pod_group.pods.len() == 3)
            && brokers.config.as_ref().is_ok_and(|config| has_measured_timers(config, model.road))
    };
    controllers.team.pods.len() == 3 && !is_embedded && model.brokers.iter().all(is_as_measured)
}

/// Returns true for the failover timers of the measurement. Values list only overridden keys; manifests list all.
fn has_measured_timers(config: &[ConfigEntry], input_kind: ModelSource) -> bool {
    let is_unchanged = |(key, value): &(&str, &str)| {
        let mut entries = config.iter().filter(|entry| entry.key.value == *key).peekable();
        (input_kind == ModelSource::Values || entries.peek().is_some())
            && entries.all(|entry| entry.value.trim() == *value)
    };
    FAILOVER_TIMERS.iter().all(is_unchanged) && !config.iter().any(|entry| DEFAULT_TIMERS.contains(&entry.key.as_str()))
}
