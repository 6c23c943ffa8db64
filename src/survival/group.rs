//! The effect of a failure on one broker group.

use super::durability::{self, FlushMode, LossCause};
use super::scenario::{Impact, saturating_u32};
use super::{Availability, GroupOutcome, Messages, Reason, Sending, pause};
use crate::cluster::Advertised;
use crate::cluster::model::{Brokers, Known, PodGroup};
use crate::values::Mode;

/// A broker group, with the state of its controllers, name servers and advertised address after a failure.
#[derive(Clone, Copy)]
pub(super) struct Group<'a> {
    pub(super) brokers: &'a Brokers,
    pub(super) workload: &'a PodGroup,
    pub(super) has_controller_quorum: bool,
    pub(super) has_name_server: bool,
    /// True when the brokers may advertise the address of a failed node.
    pub(super) is_address_lost: bool,
}

impl Group<'_> {
    /// Returns the outcome for the group, and the cause of any message loss.
    pub(super) fn outcome(&self, impact: Impact) -> Known<(GroupOutcome, Option<LossCause>)> {
        let mode = self.brokers.mode.clone()?;
        let quorum = self.brokers.acknowledged.clone()?;
        let brokers = saturating_u32(self.workload.pods.len());
        let remaining = brokers - impact.unavailable_pod_count();
        let availability = Availability {
            mode,
            brokers,
            required: quorum.needs,
            has_learners: durability::is_key_enabled(self.brokers, "asyncLearner"),
            has_controller_quorum: self.has_controller_quorum,
            has_name_server: self.has_name_server,
        };
        let reason_if_reachable = availability.after(impact);
        // If brokers advertise a name, in-cluster clients still reach them through their Services.
        let advertises_address = matches!(self.brokers.advertised.as_deref(), Ok(Advertised::Address));
        let reason = if reason_if_reachable.keeps_sending() && advertises_address && self.is_address_lost {
            Reason::AddressGone
        } else {
            reason_if_reachable
        };
        let sending = if reason.keeps_sending() { Sending::GoesOn } else { Sending::Stops };
        let pause = match (reason, impact.is_node_failure) {
            (Reason::TakenOver | Reason::MasterLeft, true) => pause::NODE_FAILURE_SECONDS,
            (Reason::TakenOver | Reason::MasterLeft, false) => pause::POD_FAILURE_SECONDS,
            _ => 0,
        };
        let min_replicas = quorum.holders;
        let (messages, cause) = self.assess_message_loss(impact, mode, min_replicas, reason_if_reachable)?;
        let group = self.workload.name.clone();
        Ok((GroupOutcome { group, count: 1, brokers, left: remaining, sending, pause, messages, reason }, cause))
    }

    /// Returns the effect of a failure on the group's acknowledged messages, and the cause of any loss.
    /// `min_replicas` is the number of brokers that have stored a message when it is acknowledged.
    fn assess_message_loss(
        &self,
        impact: Impact,
        mode: Mode,
        min_replicas: u32,
        reason: Reason,
    ) -> Known<(Messages, Option<LossCause>)> {
        let has_failover = matches!(mode, Mode::Controller | Mode::Dledger);
        // Without failover, the master has every message, so the failure of a replica loses none.
        if reason == Reason::Untouched || (!has_failover && !impact.includes_first_pod) {
            return Ok((Messages::Kept, None));
        }
        let defect = if impact.failed > 0 { durability::message_loss_defects(self.brokers).next() } else { None };
        // A replication defect loses messages only on failover. Without failover, the messages are only unavailable
        // until the master returns.
        if defect.is_some_and(|defect| has_failover || defect == LossCause::EphemeralStore) {
            return Ok((Messages::Lost, defect));
        }
        // With a defect, only the master is certain to have a message.
        let reliable_replicas = if defect.is_some() { 1 } else { min_replicas };
        if impact.unavailable_pod_count() < reliable_replicas {
            return Ok((Messages::Kept, None));
        }
        // The remaining cases depend on the store, so fail if its type is unknown.
        self.brokers.store.as_ref().map_err(Clone::clone)?;
        // When the old master returns, it truncates the messages that the new master lacks.
        if matches!(reason, Reason::TakenOver | Reason::NoNameServer) && impact.failed >= reliable_replicas {
            return Ok((Messages::Lost, Some(LossCause::Unreplicated)));
        }
        let ready = saturating_u32(self.workload.pods.len()) - impact.down;
        let all_replicas_fail = impact.failed > 0 && impact.failed >= reliable_replicas.min(ready);
        // Unflushed messages in the page cache survive a process crash; those in the transient store pool do not.
        let is_memory_lost =
            impact.is_node_failure || durability::is_key_enabled(self.brokers, "transientStorePoolEnable");
        if all_replicas_fail && is_memory_lost && durability::flush_mode(self.brokers) != FlushMode::Sync {
            return Ok((Messages::Lost, Some(LossCause::Unflushed)));
        }
        // Without a failover, the messages are unavailable (`Wait`) until their brokers return.
        let messages = if reason == Reason::TakenOver { Messages::Kept } else { Messages::Wait };
        Ok((messages, None))
    }
}
