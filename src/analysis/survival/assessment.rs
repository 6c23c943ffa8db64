//! An outcome together with its causes and assumptions.

use serde::Serialize;

use super::{Cause, Outcome, pause};
use crate::diagnostic::Code;

/// The outcome of a failure, and what it is based on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    pub(crate) outcome: Outcome,
    pub(crate) is_pause_measured: bool,
    /// Why this failure can lose messages.
    pub(crate) causes: Vec<Cause>,
    /// The findings that report message loss in this cluster, by this failure or otherwise.
    pub(crate) risks: Vec<Code>,
    /// The worst nodes to lose. Empty unless the failure names no node and the placement of some Pods is known.
    pub(crate) worst_nodes: Vec<String>,
    /// The failed Pods that cordoned nodes keep from being scheduled again.
    pub(crate) pending: Vec<String>,
    pub(crate) assumptions: Vec<Assumption>,
}

impl Assessment {
    /// Returns the outcome.
    pub fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    /// Returns true when [`Outcome::pause`] was measured in this configuration, with the recommended client settings.
    pub fn is_pause_measured(&self) -> bool {
        self.is_pause_measured
    }

    /// Returns the median pause, if it was measured.
    pub fn median_pause(&self) -> Option<u32> {
        pause::median(self.outcome.pause).filter(|_| self.is_pause_measured)
    }
}

/// A premise of an outcome, with the objects that it is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Assumption {
    #[serde(rename = "kind")]
    pub(crate) premise: Premise,
    pub(crate) subjects: Vec<String>,
}

impl Assumption {
    pub(crate) fn new(premise: Premise) -> Self {
        Self { premise, subjects: Vec::new() }
    }

    /// Returns an assumption about these objects, or `None` if there are none.
    pub(crate) fn with_subjects<S: Into<String>>(
        premise: Premise,
        subjects: impl IntoIterator<Item = S>,
    ) -> Option<Self> {
        let subjects: Vec<String> = subjects.into_iter().map(Into::into).collect();
        (!subjects.is_empty()).then_some(Self { premise, subjects })
    }
}

/// What an outcome is based on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Premise {
    /// These names are Pods.
    Pod,
    /// These names are nodes.
    Node,
    /// These nodes are those of a named zone or region.
    Zone,
    /// These names are unknown, and each is counted as one node.
    UnknownName,
    /// Replicas are in sync, and volumes outlast the failure.
    InSync,
    /// Brokers flush after they acknowledge.
    AsyncFlush,
    /// Brokers flush before they acknowledge.
    SyncFlush,
    /// DLedger flushes after it acknowledges.
    DledgerFlush,
    /// The flush mode is unknown, and counted as asynchronous.
    UnknownFlush,
    /// The scheduler has honoured the preferred anti-affinity of these name servers.
    NameServersSpread,
    /// The scheduler has honoured the preferred anti-affinity of these proxies.
    ProxiesSpread,
    /// The name servers are not in the input.
    NameServersElsewhere,
    /// The controllers are not in the input.
    ControllersElsewhere,
    /// External clients do not reach these proxies through a failed node.
    ProxyAddress,
    /// The version of these brokers is unknown, and counted as free of defects.
    UnknownVersion,
    /// These lint errors do not affect the result.
    LintErrors,
    /// These values were not evaluated.
    UnreadValues,
    /// The input has several clusters, and the one with this broker workload is affected most.
    WorstCluster,
    /// Pods run on the nodes that the input reports.
    LivePlacement,
    /// These Pods are not ready.
    Unready,
    /// These workloads have unready Pods that the input does not name.
    UnreadyUnnamed,
    /// These Pods cannot be scheduled.
    Unschedulable,
    /// These nodes are cordoned.
    Cordoned,
}
