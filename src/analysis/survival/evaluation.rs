//! The effect of a failure on a whole cluster, and the search for the worst nodes to lose.

use std::collections::{BTreeMap, BTreeSet};

use super::failure::{Failure, count, placed};
use super::group::Group;
use super::{Cause, CutOff, Fate, Loss, Messages, Outcome, Sending, Status};
use crate::cluster::model::{Brokers, Known, Model, Team};
use crate::cluster::{Advertised, Role};
use crate::values::Exposure;

/// The outcome of a failure, with what explains it.
pub(super) struct Evaluation {
    pub(super) outcome: Outcome,
    pub(super) causes: Vec<Cause>,
    /// The nodes that the search chose.
    pub(super) nodes: Vec<String>,
}

/// The search stops at this many Pods times sets of nodes. Beyond it, each team loses its own worst nodes, which can
/// only overstate the effect.
const MOST_STEPS: usize = 200_000;

/// Returns the worst outcome of a loss; the Pods of `colocated` share a node despite preferred anti-affinity.
pub(super) fn worst(model: &Model, status: &Status, loss: &Loss, colocated: Option<Role>) -> Known<Evaluation> {
    let fail = |names: &[String], nodes| evaluate(model, &Failure::new(model, status, (names, nodes), colocated));
    let nodes = match loss {
        Loss::OneNode => 1,
        Loss::TwoNodes => 2,
        Loss::Named(names) => {
            let mut nodes = BTreeSet::new();
            nodes.extend(names.iter().map(String::as_str));
            for pod in model.teams().flat_map(|team| &team.pods) {
                nodes.remove(pod.as_str());
            }
            return fail(names, count(nodes.len()));
        }
    };
    let mut worst: Option<Evaluation> = None;
    for names in node_sets(model, status, nodes) {
        let next = Evaluation { nodes: names.clone(), ..fail(&names, nodes)? };
        worst = Some(match worst {
            Some(worst) => worst.or_worse(next),
            None => next,
        });
    }
    worst.map_or_else(|| fail(&[], nodes), Ok)
}

/// Returns the sets of known nodes to try. Pods without a known node may be on any of them, so no other node is worse.
fn node_sets(model: &Model, status: &Status, size: u32) -> Vec<Vec<String>> {
    let mut known = BTreeSet::new();
    known.extend(model.teams().flat_map(|team| placed(team, status)).filter_map(|(_, node)| node));
    if !known.is_empty() {
        known.extend(model.proxies.iter().filter_map(|proxies| proxies.entrance.as_deref()));
    }
    let pods: usize = model.teams().map(|team| team.pods.len()).sum();
    if known.len().saturating_pow(size).saturating_mul(pods) > MOST_STEPS {
        return Vec::new();
    }
    let mut sets = Vec::new();
    for (number, first) in known.iter().enumerate() {
        if size == 1 || known.len() == 1 {
            sets.push(vec![(*first).to_owned()]);
        } else {
            sets.extend(known.iter().skip(number + 1).map(|second| vec![(*first).to_owned(), (*second).to_owned()]));
        }
    }
    sets
}

impl Outcome {
    /// Returns a key that orders outcomes from mild to severe.
    pub(super) fn weight(&self) -> impl Ord + use<> {
        (self.messages, self.sending, self.cut_off.len(), self.pause, !self.spares_brokers())
    }
}

impl Evaluation {
    /// Returns the worse of two. One node can be the worst for producers and another for messages, so both count.
    fn or_worse(self, other: Self) -> Self {
        let (mut worse, milder) =
            if other.outcome.weight() > self.outcome.weight() { (other, self) } else { (self, other) };
        let (outcome, milder) = (&mut worse.outcome, milder.outcome);
        outcome.sending = outcome.sending.max(milder.sending);
        outcome.pause = if outcome.sending == Sending::Stops { 0 } else { outcome.pause.max(milder.pause) };
        let is_in_either = |why: &CutOff| outcome.cut_off.contains(why) || milder.cut_off.contains(why);
        outcome.cut_off = CutOff::ALL.iter().copied().filter(is_in_either).collect();
        worse
    }
}

/// A group with its fate, and the cause of its message loss.
type Row<'a> = (Group<'a>, (Fate, Option<Cause>));

fn evaluate(model: &Model, failure: &Failure<'_>) -> Known<Evaluation> {
    let has_controller_quorum = has_controller_quorum(model, failure);
    let has_name_server = !are_wiped_out(model.registries.iter(), Role::NameServer, failure);
    let mut rows: Vec<Row<'_>> = Vec::new();
    for brokers in &model.brokers {
        let is_address_gone = is_address_gone(brokers, failure);
        for team in brokers.known_teams()? {
            let group = Group { brokers, team, has_controller_quorum, has_name_server, is_address_gone };
            rows.push((group, group.fate(failure.hit(team, Role::Broker))?));
        }
    }
    spare(&mut rows, failure)?;
    let (mut groups, mut causes): (Vec<Fate>, Vec<Cause>) = (Vec::new(), Vec::new());
    for (_, (fate, cause)) in rows {
        causes.extend(cause.filter(|cause| !causes.contains(cause)));
        match groups.iter_mut().find(|known| is_like(known, &fate)) {
            Some(known) => known.count += 1,
            None => groups.push(fate),
        }
    }
    let outcome = Outcome {
        // Clients send to any group that takes messages.
        sending: groups.iter().map(|fate| fate.sending).min().ok_or("no brokers are described")?,
        pause: groups.iter().filter(|fate| fate.sending == Sending::GoesOn).map(|fate| fate.pause).max().unwrap_or(0),
        messages: groups.iter().map(|fate| fate.messages).max().unwrap_or(Messages::Kept),
        cut_off: cut_off(model, failure, has_name_server),
        groups,
    };
    Ok(Evaluation { outcome, causes, nodes: Vec::new() })
}

fn is_like(one: &Fate, other: &Fate) -> bool {
    let effect = |fate: &Fate| (fate.brokers, fate.left, fate.sending, fate.pause, fate.messages, fate.reason);
    effect(one) == effect(other)
}

/// Spares groups that share no node: each dead node hits one of them at most, and the worst ones are taken.
fn spare(rows: &mut [Row<'_>], failure: &Failure<'_>) -> Known<()> {
    let mut circles: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (number, (group, _)) in rows.iter().enumerate().filter(|(_, (group, _))| failure.may_hit_any(group.team)) {
        // A group that is down already has no Pod that a failed node could take.
        let is_up = failure.spared(group.team).down < count(group.team.pods.len());
        if let Some(circle) = group.team.circle.as_ref().filter(|_| is_up) {
            circles.entry(circle).or_default().push(number);
        }
    }
    for mut circle in circles.into_values() {
        for _ in 0..failure.nodes {
            let weight = |number: &usize| rows.get(*number).map(|(_, (fate, _))| (fate.messages, fate.sending));
            // Among equally bad ones, the first is taken.
            let worst = (0..circle.len()).rev().max_by_key(|place| circle.get(*place).and_then(weight));
            worst.map(|place| circle.remove(place));
        }
        for number in circle {
            if let Some((group, fate)) = rows.get_mut(number) {
                *fate = group.fate(failure.spared(group.team))?;
            }
        }
    }
    Ok(())
}

/// Workloads of one controller each form one Raft group; any larger workload is a Raft group of its own.
fn has_controller_quorum(model: &Model, failure: &Failure<'_>) -> bool {
    let (mut singles, mut singles_left) = (0, 0);
    for team in model.controllers.iter().map(|controllers| &controllers.team) {
        let all = count(team.pods.len());
        let left = all - failure.hit(team, Role::Controller).lost();
        if all == 1 {
            singles += 1;
            singles_left += left;
        } else if left <= all / 2 {
            return false;
        }
    }
    singles == 0 || singles_left > singles / 2
}

fn cut_off(model: &Model, failure: &Failure<'_>, has_name_server: bool) -> Vec<CutOff> {
    let mut entrances = model.proxies.iter().filter_map(|proxies| proxies.entrance.as_ref());
    let all = [
        (model.brokers.iter().any(|brokers| is_address_gone(brokers, failure)), CutOff::AtBrokers),
        (entrances.any(|node| failure.includes(node)), CutOff::AtProxies),
        (are_wiped_out(model.proxies.iter().map(|proxies| &proxies.team), Role::Proxy, failure), CutOff::NoProxy),
        (!has_name_server, CutOff::NoNameServer),
    ];
    all.into_iter().filter(|(is_so, _)| *is_so).map(|(_, why)| why).collect()
}

/// Returns true when there are such teams, and no Pod of them remains.
fn are_wiped_out<'a>(teams: impl Iterator<Item = &'a Team>, role: Role, failure: &Failure<'_>) -> bool {
    let mut teams = teams.peekable();
    teams.peek().is_some() && teams.all(|team| failure.hit(team, role).lost() == count(team.pods.len()))
}

/// A broker without a node of its own can run on another one than that whose address clients dial.
fn is_address_gone(brokers: &Brokers, failure: &Failure<'_>) -> bool {
    let is_of_node = matches!(brokers.advertised.as_deref(), Ok(Advertised::Address | Advertised::Name));
    let is_free = brokers.teams.iter().any(|team| team.nodes.is_empty());
    failure.nodes > 0 && is_of_node && is_free && brokers.exposure == Exposure::NodePort
}
