//! What is left of a cluster when nodes or Pods die: whether messages are taken, after how long, and which may be gone.
//!
//! Before the loss all is well, and then the worst happens: the broker that dies is the master, and what Kubernetes may have
//! put on one node is on that node. So a promise of this module holds for every case, and a real loss can be milder.

use std::collections::BTreeMap;

use serde::Serialize;

use super::Advertised;
use super::model::{Acknowledged, Brokers, Known, Model, Road, Team};
use crate::values::{Exposure, Mode, PersistenceType};
use crate::words::words;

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
    /// The longest pause before it goes on, in seconds.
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

/// The longest pause that was measured when a node lost its power or its network, rounded up: docs/modes.md.
const PAUSE_OF_NODE: u32 = 20;

/// The same when a process died or was stopped.
const PAUSE_OF_POD: u32 = 15;

/// The medians of the same, as docs/modes.md has them.
const USUAL: [(u32, u32); 2] = [(PAUSE_OF_NODE, 6), (PAUSE_OF_POD, 2)];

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
    let gone = &Gone::of(model, loss);
    let mut fates = Vec::new();
    for brokers in &model.brokers {
        for team in brokers.known_teams()? {
            let case = Case { model, brokers, team, gone };
            let fate = case.fate(hit(team, gone))?;
            fates.push((case, fate));
        }
    }
    spare(&mut fates, gone)?;
    let mut groups: Vec<Fate> = Vec::new();
    for (_, fate) in fates {
        match groups.iter_mut().find(|known| known.is_like(&fate)) {
            Some(known) => known.count += 1,
            None => groups.push(fate),
        }
    }

    Ok(Outcome {
        // Clients send to any group that takes messages.
        sending: groups.iter().map(|fate| fate.sending).min().ok_or("no brokers are described")?,
        pause: groups.iter().filter(|fate| fate.sending == Sending::GoesOn).map(|fate| fate.pause).max().unwrap_or(0),
        messages: groups.iter().map(|fate| fate.messages).max().unwrap_or(Messages::Kept),
        cut_off: cut_off(model, gone),
        groups,
    })
}

/// Spares groups that share no node: each dead node hits one of them at most, and the worst ones are taken.
fn spare(fates: &mut [(Case<'_>, Fate)], gone: &Gone) -> Known<()> {
    let mut circles: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (number, (case, _)) in fates.iter().enumerate().filter(|(_, (case, _))| gone.is_anywhere(case.team)) {
        if let Some(circle) = &case.team.circle {
            circles.entry(circle).or_default().push(number);
        }
    }
    for mut circle in circles.into_values() {
        for _ in 0..gone.nodes {
            let weight = |number: &usize| fates.get(*number).map(|(_, fate)| (fate.messages, fate.sending));
            // Among equally bad ones, the first is taken.
            let worst = (0..circle.len()).rev().max_by_key(|place| circle.get(*place).and_then(weight));
            worst.map(|place| circle.remove(place));
        }
        for number in circle {
            if let Some((case, fate)) = fates.get_mut(number) {
                *fate = case.fate(named(case.team, gone))?;
            }
        }
    }
    Ok(())
}

impl Outcome {
    /// Returns true when messages are taken and none is missing.
    pub fn is_survived(&self) -> bool {
        self.sending == Sending::GoesOn && self.messages == Messages::Kept && self.cut_off.is_empty()
    }

    /// Returns the usual pause. It was measured only for controller mode as `rmq` renders it.
    pub fn usual_pause(&self, model: &Model) -> Option<u32> {
        let is_measured = model.road == Road::Values && model.brokers.iter().all(|one| one.is_in(Mode::Controller));
        USUAL.iter().find(|(most, _)| is_measured && *most == self.pause).map(|(_, usual)| *usual)
    }
}

impl Fate {
    fn is_like(&self, other: &Self) -> bool {
        let same = |one: &Self| Self { group: String::new(), count: 0, ..one.clone() };
        same(self) == same(other)
    }
}

/// What has died.
struct Gone<'a> {
    /// The names of nodes and Pods, where they are given.
    names: &'a [String],
    /// How many nodes.
    nodes: u32,
}

impl<'a> Gone<'a> {
    fn of(model: &Model, loss: &'a Loss) -> Self {
        match loss {
            Loss::OneNode => Self { names: &[], nodes: 1 },
            Loss::TwoNodes => Self { names: &[], nodes: 2 },
            Loss::Named(names) => {
                let is_node = |name: &&String| !model.teams().any(|team| team.pods.contains(name));
                Self { names, nodes: count(names.iter().filter(is_node).count()) }
            }
        }
    }

    /// Returns true when a node has died that any Pod of a team may have been on.
    fn is_anywhere(&self, team: &Team) -> bool {
        self.nodes > 0 && (team.nodes.is_empty() || self.names.is_empty())
    }
}

/// What has died of a team.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Hit {
    lost: u32,
    /// True when the first of them may be among the lost.
    has_first: bool,
    /// True when a whole node has died, and not a Pod alone.
    is_node: bool,
}

/// Returns what dies of a team with so many nodes, at worst.
fn on_nodes_unknown(team: &Team, gone: &Gone) -> Hit {
    let all = count(team.pods.len());
    let lost = if team.is_apart { all.min(gone.nodes + named(team, gone).lost) } else { all };
    Hit { lost, has_first: lost > 0, is_node: true }
}

/// Returns what has died of a team, at worst.
fn hit(team: &Team, gone: &Gone) -> Hit {
    if gone.is_anywhere(team) { on_nodes_unknown(team, gone) } else { named(team, gone) }
}

/// Returns what has died of a team by its name.
fn named(team: &Team, gone: &Gone) -> Hit {
    let is_named = |name: &String| gone.names.contains(name);
    let is_on_node = |number: usize| team.nodes.get(number).is_some_and(is_named);
    let is_lost = |number: usize| team.pods.get(number).is_some_and(is_named) || is_on_node(number);
    let all = 0..team.pods.len();
    let lost = count(all.clone().filter(|number| is_lost(*number)).count());
    Hit { lost, has_first: is_lost(0), is_node: all.into_iter().any(is_on_node) }
}

fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// One group of brokers, and what dies.
#[derive(Clone, Copy)]
struct Case<'a> {
    model: &'a Model,
    brokers: &'a Brokers,
    team: &'a Team,
    gone: &'a Gone<'a>,
}

impl Case<'_> {
    fn fate(&self, hit: Hit) -> Known<Fate> {
        let (mode, acknowledged) = (self.brokers.mode.clone()?, self.brokers.acknowledged.clone()?);
        let brokers = count(self.team.pods.len());
        let left = brokers - hit.lost;
        let own = self.reason(hit, mode, acknowledged, left);
        let goes_on = matches!(own, Reason::Untouched | Reason::TakenOver | Reason::MasterLeft);
        // By a name, clients inside reach the Service of the broker.
        let is_by_address = matches!(self.brokers.advertised.as_deref(), Ok(Advertised::Address));
        let is_gone = is_by_address && is_address_gone(self.brokers, self.gone);
        let reason = if goes_on && is_gone { Reason::AddressGone } else { own };
        let sending = match reason {
            Reason::Untouched | Reason::TakenOver | Reason::MasterLeft => Sending::GoesOn,
            _ => Sending::Stops,
        };
        let pause = match (reason, hit.is_node) {
            (Reason::TakenOver | Reason::MasterLeft, true) => PAUSE_OF_NODE,
            (Reason::TakenOver | Reason::MasterLeft, false) => PAUSE_OF_POD,
            _ => 0,
        };
        // A master that nobody replaces has every message itself.
        let has_master = matches!(mode, Mode::Replicated | Mode::Standalone) && !hit.has_first;
        let is_kept = has_master || hit.lost < acknowledged.holders;
        let messages = if is_kept { Messages::Kept } else { self.missing(own)? };
        let group = self.team.name.clone();
        Ok(Fate { group, count: 1, brokers, left, sending, pause, messages, reason })
    }

    /// Returns how the group itself fares.
    fn reason(&self, hit: Hit, mode: Mode, acknowledged: Acknowledged, left: u32) -> Reason {
        if hit.lost == 0 {
            return Reason::Untouched;
        }
        if left < acknowledged.needs {
            return if mode == Mode::Standalone { Reason::NoHeir } else { Reason::TooFewLeft };
        }
        match mode {
            Mode::Replicated | Mode::Standalone if hit.has_first => Reason::NoHeir,
            Mode::Replicated | Mode::Standalone => Reason::MasterLeft,
            Mode::Controller if !self.has_majority() => Reason::NoElection,
            // Seen with 5.5.0: the one that is elected counts as the only copy until others have caught up with it.
            Mode::Controller if hit.lost > 1 => Reason::HeirGone,
            Mode::Controller | Mode::Dledger if is_without_name_servers(self.model, self.gone) => Reason::NoNameServer,
            Mode::Controller | Mode::Dledger => Reason::TakenOver,
        }
    }

    fn has_majority(&self) -> bool {
        self.model.controllers.iter().all(|controllers| {
            let all = count(controllers.team.pods.len());
            all - hit(&controllers.team, self.gone).lost > all / 2
        })
    }

    /// Returns what comes of messages that only the lost brokers may have.
    fn missing(&self, reason: Reason) -> Known<Messages> {
        let is_kept = **self.brokers.store.as_ref().map_err(Clone::clone)? != PersistenceType::EmptyDir;
        // A master that comes back drops what the next one does not have.
        Ok(if is_kept && reason != Reason::TakenOver { Messages::Wait } else { Messages::Lost })
    }
}

fn cut_off(model: &Model, gone: &Gone) -> Vec<CutOff> {
    let at_brokers = model.brokers.iter().any(|brokers| is_address_gone(brokers, gone));
    let is_entrance = |node: &String| gone.nodes > 0 && (gone.names.is_empty() || gone.names.contains(node));
    let at_proxies = model.proxies.iter().any(|proxies| proxies.entrance.as_ref().is_some_and(is_entrance));
    let no_proxy = !model.proxies.is_empty() && model.proxies.iter().all(|proxies| is_wiped_out(&proxies.team, gone));
    let all = [
        (at_brokers, CutOff::AtBrokers),
        (at_proxies, CutOff::AtProxies),
        (no_proxy, CutOff::NoProxy),
        (is_without_name_servers(model, gone), CutOff::NoNameServer),
    ];
    all.into_iter().filter(|(is_so, _)| *is_so).map(|(_, why)| why).collect()
}

fn is_without_name_servers(model: &Model, gone: &Gone) -> bool {
    !model.registries.is_empty() && model.registries.iter().all(|team| is_wiped_out(team, gone))
}

fn is_wiped_out(team: &Team, gone: &Gone) -> bool {
    hit(team, gone).lost == count(team.pods.len())
}

/// A broker without a node of its own can run on another one than that whose address clients dial.
fn is_address_gone(brokers: &Brokers, gone: &Gone) -> bool {
    let is_of_node = matches!(brokers.advertised.as_deref(), Ok(Advertised::Address | Advertised::Name));
    let is_free = brokers.teams.iter().any(|team| team.nodes.is_empty());
    gone.nodes > 0 && is_of_node && is_free && brokers.exposure == Exposure::NodePort
}

impl Model {
    fn teams(&self) -> impl Iterator<Item = &Team> {
        let of_brokers = self.brokers.iter().flat_map(|brokers| &brokers.teams);
        let controllers = self.controllers.iter().map(|controllers| &controllers.team);
        of_brokers.chain(controllers).chain(&self.registries)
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
