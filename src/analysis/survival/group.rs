//! The effect of a failure on one broker group.

use super::durability::{self, Cause, Flush};
use super::failure::{Hit, count};
use super::{Fate, Messages, Reason, Sending, pause};
use crate::cluster::Advertised;
use crate::cluster::model::{Acknowledged, Brokers, Known, Team};
use crate::values::Mode;

/// A broker group, and what it can still rely on after the failure.
#[derive(Clone, Copy)]
pub(super) struct Group<'a> {
    pub(super) brokers: &'a Brokers,
    pub(super) team: &'a Team,
    pub(super) has_controller_quorum: bool,
    pub(super) has_name_server: bool,
    /// True when the brokers may advertise the address of a failed node.
    pub(super) is_address_gone: bool,
}

impl Group<'_> {
    /// Returns the fate of the group, and why it loses messages if it does.
    pub(super) fn fate(&self, hit: Hit) -> Known<(Fate, Option<Cause>)> {
        let (mode, acknowledged) = (self.brokers.mode.clone()?, self.brokers.acknowledged.clone()?);
        let brokers = count(self.team.pods.len());
        let left = brokers - hit.lost();
        let own = self.reason(hit, mode, acknowledged, left);
        let goes_on = |reason| matches!(reason, Reason::Untouched | Reason::TakenOver | Reason::MasterLeft);
        // By a name, clients inside reach the Service of the broker.
        let is_by_address = matches!(self.brokers.advertised.as_deref(), Ok(Advertised::Address));
        let reason = if goes_on(own) && is_by_address && self.is_address_gone { Reason::AddressGone } else { own };
        let sending = if goes_on(reason) { Sending::GoesOn } else { Sending::Stops };
        let pause = match (reason, hit.is_node) {
            (Reason::TakenOver | Reason::MasterLeft, true) => pause::OF_NODE,
            (Reason::TakenOver | Reason::MasterLeft, false) => pause::OF_POD,
            _ => 0,
        };
        let (messages, cause) = self.messages(hit, mode, acknowledged.holders, own)?;
        let group = self.team.name.clone();
        Ok((Fate { group, count: 1, brokers, left, sending, pause, messages, reason }, cause))
    }

    /// Returns how the group itself fares.
    fn reason(&self, hit: Hit, mode: Mode, acknowledged: Acknowledged, left: u32) -> Reason {
        // A group that is scaled to zero accepts nothing, even if none of its Pods fails.
        if hit.lost() == 0 && left > 0 {
            return Reason::Untouched;
        }
        if left < acknowledged.needs {
            return if mode == Mode::Standalone { Reason::NoHeir } else { Reason::TooFewLeft };
        }
        match mode {
            Mode::Replicated | Mode::Standalone if hit.has_first => Reason::NoHeir,
            _ if hit.failed == 0 => Reason::Untouched,
            Mode::Replicated | Mode::Standalone => Reason::MasterLeft,
            Mode::Controller if durability::is_on(self.brokers, "asyncLearner") => Reason::NoHeir,
            Mode::Controller if !self.has_controller_quorum => Reason::NoElection,
            // Seen with 5.5.0: the one that is elected counts as the only copy until others have caught up with it.
            Mode::Controller if hit.failed > 1 => Reason::HeirGone,
            Mode::Controller | Mode::Dledger if !self.has_name_server => Reason::NoNameServer,
            Mode::Controller | Mode::Dledger => Reason::TakenOver,
        }
    }

    /// `holders` is the number of brokers that have a message when it is acknowledged.
    fn messages(&self, hit: Hit, mode: Mode, holders: u32, reason: Reason) -> Known<(Messages, Option<Cause>)> {
        let is_elected = matches!(mode, Mode::Controller | Mode::Dledger);
        // A master that is never replaced has every message itself.
        if reason == Reason::Untouched || (!is_elected && !hit.has_first) {
            return Ok((Messages::Kept, None));
        }
        let defect = durability::defects(self.brokers).next().filter(|_| hit.failed > 0);
        // Without failover, a defective replica never becomes master: it only fails to deliver some messages meanwhile.
        if defect.is_some_and(|defect| is_elected || defect == Cause::EphemeralStore) {
            return Ok((Messages::Lost, defect));
        }
        let holders = if defect.is_some() { 1 } else { holders };
        if hit.lost() < holders {
            return Ok((Messages::Kept, None));
        }
        self.brokers.store.as_ref().map_err(Clone::clone)?;
        // A master that comes back drops what the next one does not have.
        if matches!(reason, Reason::TakenOver | Reason::NoNameServer) && hit.failed >= holders {
            return Ok((Messages::Lost, Some(Cause::Unreplicated)));
        }
        let ready = count(self.team.pods.len()) - hit.down;
        let are_all_holders_hit = hit.failed > 0 && hit.failed >= holders.min(ready);
        // The page cache outlasts a process, but the transient store pool does not.
        let is_memory_lost = hit.is_node || durability::is_on(self.brokers, "transientStorePoolEnable");
        if are_all_holders_hit && is_memory_lost && durability::flush(self.brokers) != Flush::Sync {
            return Ok((Messages::Lost, Some(Cause::Unflushed)));
        }
        Ok((if reason == Reason::TakenOver { Messages::Kept } else { Messages::Wait }, None))
    }
}
