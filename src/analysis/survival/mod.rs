//! The effect of a node or Pod failure on producers and on acknowledged messages.
//!
//! The result is the worst case: the failed broker is the master, a failed node loses power, and broker and controller
//! Pods that may share a node do share one. [`Setup::assess`] also reports the assumptions behind a result.

mod assessment;
mod durability;
mod evaluation;
mod failure;
mod group;
mod pause;
mod setup;
mod status;

use serde::Serialize;

pub use assessment::Assessment;
pub(crate) use assessment::{Assumption, Premise};
pub(crate) use durability::Cause;
pub(crate) use pause::is_measured;
pub use setup::Setup;
pub(crate) use status::{NodeStatus, Shortfall, Status};

use crate::cluster::model::{Known, Model, Road, Team};
use crate::macros::words;

/// What dies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Loss {
    /// One node, whichever it is.
    OneNode,
    /// Two nodes at once, whichever they are.
    TwoNodes,
    /// These nodes and Pods.
    Named(Vec<String>),
}

words! {
    /// What comes of sending, the best first.
    Sending {
        /// It goes on, perhaps after a pause.
        GoesOn = "goes-on",
        /// It stops until what has died is back.
        Stops = "stops",
    }
    /// What comes of acknowledged messages, the best first.
    Messages {
        /// Every one can be read.
        Kept = "kept",
        /// Some can be read only when what has died is back.
        Wait = "wait",
        /// Some are gone.
        Lost = "lost",
    }
    /// Why clients are cut off although messages are taken.
    CutOff {
        /// Those outside know a broker by the address of a node, and it can run on another one (RMQ501).
        AtBrokers = "at-brokers",
        /// Those outside know the proxies by the address of a node that has died.
        AtProxies = "at-proxies",
        /// No proxy is left until Kubernetes starts another one.
        NoProxy = "no-proxy",
        /// No name server is left to tell new clients where the brokers are.
        NoNameServer = "no-name-server",
    }
}

/// What comes of a loss.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// What comes of sending.
    pub sending: Sending,
    /// The longest pause before it goes on, in seconds. It is an estimate unless [`Assessment::is_pause_measured`].
    pub pause: u32,
    /// What comes of messages.
    pub messages: Messages,
    /// Why clients may be cut off although messages are taken.
    pub cut_off: Vec<CutOff>,
    /// What comes of the groups of brokers, those alike together.
    pub groups: Vec<Fate>,
}

/// What comes of a group of brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Fate {
    /// The group, by the workload that makes it.
    pub group: String,
    /// How many groups share this fate.
    pub count: usize,
    /// How many brokers there were.
    pub brokers: u32,
    /// How many are left.
    pub left: u32,
    /// What comes of sending.
    pub sending: Sending,
    /// The longest pause before it goes on, in seconds.
    pub pause: u32,
    /// What comes of messages.
    pub messages: Messages,
    /// Why.
    pub reason: Reason,
}

words! {
    /// Why a group fares as it does.
    Reason {
        /// Nothing of it has died.
        Untouched = "untouched",
        /// Another broker takes over.
        TakenOver = "taken-over",
        /// The master is still there, and enough copies are.
        MasterLeft = "master-left",
        /// Too few brokers are left for a message to count as stored.
        TooFewLeft = "too-few-left",
        /// No broker takes over from a master in this mode.
        NoHeir = "no-heir",
        /// Too few controllers are left to elect a master.
        NoElection = "no-election",
        /// Controllers may elect a broker that has died in the same moment; no other can be elected until it is back.
        HeirGone = "heir-gone",
        /// No name server is left to tell clients of the new master.
        NoNameServer = "no-name-server",
        /// Clients know the master by the address of a node that has died, though it may run on another.
        AddressGone = "address-gone",
    }
}

/// Returns what comes of a loss.
///
/// # Errors
///
/// Why that cannot be told, as a clause: manifests do not say everything.
pub fn survive(model: &Model, loss: &Loss) -> Result<Outcome, String> {
    outcome(model, loss).map_err(String::from)
}

/// As [`survive`], with a clause that is known in Chinese.
pub(crate) fn outcome(model: &Model, loss: &Loss) -> Known<Outcome> {
    Ok(evaluation::worst(model, &Status::default(), loss, None)?.outcome)
}

impl Outcome {
    /// Returns true when messages are taken and none is missing.
    pub fn is_survived(&self) -> bool {
        self.sending == Sending::GoesOn && self.messages == Messages::Kept && self.cut_off.is_empty()
    }

    /// Returns the usual pause. It was measured only for controller mode as `rmq` renders it.
    pub fn usual_pause(&self, model: &Model) -> Option<u32> {
        pause::median(self.pause).filter(|_| model.road == Road::Values && pause::is_measured(model))
    }

    /// Returns true when no broker fails.
    pub(crate) fn spares_brokers(&self) -> bool {
        self.groups.iter().all(|fate| fate.reason == Reason::Untouched)
    }
}

impl Model {
    pub(crate) fn teams(&self) -> impl Iterator<Item = &Team> {
        let of_brokers = self.brokers.iter().flat_map(|brokers| &brokers.teams);
        let controllers = self.controllers.iter().map(|controllers| &controllers.team);
        of_brokers.chain(controllers).chain(&self.registries).chain(self.proxies.iter().map(|proxies| &proxies.team))
    }

    /// Returns true for the name of a node or a Pod.
    pub fn has(&self, name: &str) -> bool {
        self.names().any(|known| known == name)
    }

    /// Returns the names of nodes and Pods.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().chain(self.teams().flat_map(|team| &team.pods)).map(String::as_str)
    }
}
