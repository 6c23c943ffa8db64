//! Assesses a changed list of Raft peers.
//!
//! DLedger does not support membership changes: each peer counts votes against the peer list that it read at startup.
//! During a rollout, old and new peers therefore disagree about the quorum. The docs of RMQ401 list test results.

use super::addresses::assess_domain_change;
use crate::diagnostic::msg;
use crate::plan::verdict::{Verdict, harmful, unknown};
use crate::plan::{Effect, Severity};
use crate::rocketmq::lists;

/// How a list of peers changes.
enum MembershipChange {
    /// Peers have different IDs or addresses, so neither list merely extends the other.
    Replaced,
    /// Peers are removed, but the rest still form a quorum of the old list, even while one of them restarts.
    ShrunkSafely,
    /// Peers are removed, and the rest lose the quorum of the old list, at least while one of them restarts.
    Shrunk,
    /// Peers are added. The new peers, which have no data, are a minority.
    Grown,
    /// The added peers are a majority, so they can elect a leader that has no data.
    GrownByMajority,
}

/// Compares two semicolon-separated lists of Raft peers.
fn classify_peer_change(old: &str, new: &str) -> MembershipChange {
    let [old, new] = [old, new].map(|peers| lists::addresses(peers).collect::<Vec<_>>());
    let (old_quorum, new_quorum) = (old.len() / 2 + 1, new.len() / 2 + 1);
    let (shorter, longer) = if old.len() < new.len() { (&old, &new) } else { (&new, &old) };
    if old.len() == new.len() || !longer.starts_with(shorter) {
        return MembershipChange::Replaced;
    }
    if new.len() < old.len() {
        let keeps_quorum_during_restart = new.len() > old_quorum;
        return if keeps_quorum_during_restart { MembershipChange::ShrunkSafely } else { MembershipChange::Shrunk };
    }
    let added_peers = new.len() - old.len();
    if added_peers >= new_quorum { MembershipChange::GrownByMajority } else { MembershipChange::Grown }
}

fn assess_replaced_peers(old: &str, new: &str) -> Verdict {
    assess_domain_change(old, new)
        .unwrap_or_else(|| unknown(msg!("old and new Raft peers may not find each other during the rollout")))
}

/// Assesses a change of `dLegerPeers`, the Raft peers of a broker group.
pub(super) fn assess_broker_peers(old: &str, new: &str) -> Verdict {
    let effect = match classify_peer_change(old, new) {
        MembershipChange::Replaced => return assess_replaced_peers(old, new),
        MembershipChange::Shrunk => Effect::new(
            Severity::Outage,
            msg!(
                "Producers cannot send during the rollout: the remaining brokers are not a quorum of the old Raft \
                 group"
            ),
        ),
        MembershipChange::GrownByMajority => Effect::new(
            Severity::Loss,
            msg!("Messages can be lost: the new, empty brokers form a Raft quorum and can elect their own leader"),
        ),
        MembershipChange::Grown | MembershipChange::ShrunkSafely => Effect::new(
            Severity::Outage,
            msg!(
                "Raft membership changes, which DLedger does not support: old and new brokers disagree about the \
                 quorum during the rollout"
            ),
        ),
    };
    effect.with_guide("move.md").into()
}

/// Assesses a change of `controllerDLegerPeers`, the Raft peers of the controllers.
pub(super) fn assess_controller_peers(old: &str, new: &str) -> Verdict {
    match classify_peer_change(old, new) {
        MembershipChange::Replaced => assess_replaced_peers(old, new),
        MembershipChange::Shrunk => harmful(
            Severity::Outage,
            msg!(
                "The controllers lose their quorum, so no master can be elected until the remaining controllers \
                 restart"
            ),
        ),
        MembershipChange::GrownByMajority => harmful(
            Severity::Outage,
            msg!(
                "The new, empty controllers elect their own leader and lose all broker metadata: the rollout stalls, \
                 and failover stops working"
            ),
        ),
        MembershipChange::Grown | MembershipChange::ShrunkSafely => harmful(
            Severity::Restart,
            msg!(
                "Controller Raft membership changes: old and new controllers disagree about the quorum until the \
                 rollout ends"
            ),
        ),
    }
}
