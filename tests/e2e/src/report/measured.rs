//! The measurements of a scenario.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::rocketmq::ledger::reconciliation::Reconciliation;

/// A duration in seconds.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Serialize)]
pub struct Seconds(pub f64);

/// The measurements of one scenario. A missing value was not measured.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Measurements {
    /// The time from applying the manifests until all Pods are ready and their Services have endpoints.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub boot: Option<Seconds>,
    /// The time from applying the manifests until all brokers and one master are registered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub one_leader: Option<Seconds>,
    /// Acknowledged messages per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<f64>,
    /// The number of acknowledged messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<usize>,
    /// The number of distinct messages that were read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub read: Option<usize>,
    /// The number of acknowledged messages that cannot be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost: Option<usize>,
    /// The number of queue offsets that were acknowledged for more than one message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub positions_twice: Option<usize>,
    /// The number of messages that were read more than once. RocketMQ guarantees at-least-once delivery.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub read_again: Option<usize>,
    /// The number of redeliveries to the running consumer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub given_again: Option<u64>,
    /// The longest time between two acknowledged messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longest_gap: Option<Seconds>,
    /// The injected faults and their effect on the producer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<FaultImpact>,
    /// The processes that were stopped.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stops: Vec<ContainerStop>,
    /// The highest peak RSS of a Pod's containers in MiB, by Pod name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub memory: BTreeMap<String, u64>,
    /// Free-form notes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
}

impl Measurements {
    /// Records the counts from comparing the acknowledged messages with the messages that were read back.
    /// A position is a queue offset. Messages that retention deleted, and unacknowledged messages, become notes.
    pub fn record_reconciliation(&mut self, reconciliation: &Reconciliation) {
        self.acknowledged = Some(reconciliation.acknowledged);
        self.read = Some(reconciliation.read);
        self.lost = Some(reconciliation.lost.len());
        self.positions_twice = Some(reconciliation.duplicate_positions.len());
        self.read_again = Some(reconciliation.read_again);
        if !reconciliation.deleted.is_empty() {
            self.notes
                .push(format!("{} acknowledged messages were in files that are deleted", reconciliation.deleted.len()));
        }
        if reconciliation.unacknowledged > 0 {
            self.notes.push(format!("{} messages are stored that nobody acknowledged", reconciliation.unacknowledged));
        }
    }

    /// Records a container's memory use, and keeps the maximum.
    pub fn record_memory(&mut self, container: &str, mebibytes: u64) {
        let peak = self.memory.entry(container.to_owned()).or_default();
        *peak = (*peak).max(mebibytes);
    }
}

/// The effect of one injected fault.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FaultImpact {
    /// The description of the fault.
    pub name: String,
    /// The longest pause in acknowledgements that this fault accounts for.
    pub gap: Seconds,
}

/// The termination of one container.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ContainerStop {
    /// The Pod and its container.
    pub container: String,
    pub signal: String,
    /// The container's exit code: 143 after SIGTERM, 137 after SIGKILL.
    pub exit_code: i32,
    /// The time from the signal to the exit.
    pub took: Seconds,
    /// Whether the broker left an `abort` file, which marks an unclean shutdown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub has_abort_file: Option<bool>,
}
