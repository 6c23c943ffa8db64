//! Decides whether a broker group accepts messages while Pods are down. `survives` and `plan` share this rule.

use super::{Impact, Reason};
use crate::values::Mode;

/// A broker group, with the state of its controllers and name servers.
pub(crate) struct Availability {
    pub(crate) mode: Mode,
    pub(crate) brokers: u32,
    /// The number of brokers that the group needs to acknowledge a message.
    pub(crate) required: u32,
    /// True if the replicas set `asyncLearner`, so that they cannot be elected.
    pub(crate) has_learners: bool,
    pub(crate) has_controller_quorum: bool,
    pub(crate) has_name_server: bool,
}

impl Availability {
    /// Returns why the group keeps or stops accepting messages.
    pub(crate) fn after(&self, impact: Impact) -> Reason {
        let (mode, remaining) = (self.mode, self.brokers.saturating_sub(impact.unavailable_pod_count()));
        // A group with zero replicas cannot accept messages, so it is not `Untouched` even though no Pod fails.
        if impact.unavailable_pod_count() == 0 && remaining > 0 {
            return Reason::Untouched;
        }
        if remaining < self.required {
            return if mode == Mode::Standalone { Reason::NoHeir } else { Reason::TooFewLeft };
        }
        match mode {
            Mode::Replicated | Mode::Standalone if impact.includes_first_pod => Reason::NoHeir,
            _ if impact.failed == 0 => Reason::Untouched,
            Mode::Replicated | Mode::Standalone => Reason::MasterLeft,
            Mode::Controller if self.has_learners => Reason::NoHeir,
            Mode::Controller if !self.has_controller_quorum => Reason::NoElection,
            // Observed on 5.5.0: a new master is the only member of the SyncStateSet until other replicas catch up.
            Mode::Controller if impact.failed > 1 => Reason::HeirGone,
            Mode::Controller | Mode::Dledger if !self.has_name_server => Reason::NoNameServer,
            Mode::Controller | Mode::Dledger => Reason::TakenOver,
        }
    }
}

impl Reason {
    pub(crate) fn keeps_sending(self) -> bool {
        matches!(self, Self::Untouched | Self::TakenOver | Self::MasterLeft)
    }
}
