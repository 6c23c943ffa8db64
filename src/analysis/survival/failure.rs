//! Which Pods a failure takes down.

use std::collections::{BTreeMap, BTreeSet};

use super::Status;
use crate::cluster::Role;
use crate::cluster::model::{Model, Team};

/// One failure of nodes and Pods.
pub(super) struct Failure<'a> {
    status: &'a Status,
    /// The failed nodes and Pods whose names are known.
    names: &'a [String],
    /// How many nodes fail.
    pub(super) nodes: u32,
    /// The role whose preferred anti-affinity the scheduler is assumed to have ignored.
    colocated: Option<Role>,
    /// The Pods that were down before.
    down: BTreeSet<&'a str>,
}

/// The Pods that a team has lost.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Hit {
    /// How many this failure takes down.
    pub(super) failed: u32,
    /// How many were down before.
    pub(super) down: u32,
    /// True when the first Pod may be among either.
    pub(super) has_first: bool,
    /// True when a node fails, and not only a Pod.
    pub(super) is_node: bool,
}

impl Hit {
    pub(super) fn lost(self) -> u32 {
        self.failed + self.down
    }
}

impl<'a> Failure<'a> {
    /// Without names, the worst nodes for each team fail.
    pub(super) fn new(
        model: &'a Model,
        status: &'a Status,
        (names, nodes): (&'a [String], u32),
        colocated: Option<Role>,
    ) -> Self {
        let mut failure = Self { status, names, nodes, colocated, down: unschedulable(model, status) };
        failure.down.extend(status.unready.iter().map(String::as_str));
        if status.shortfalls.is_empty() {
            return failure;
        }
        // At worst, the Pods that are not ready are those that this failure spares.
        let mut failed = BTreeSet::new();
        failed.extend(model.teams().flat_map(|team| failure.named_pods(team)).map(|(pod, _)| pod));
        for shortfall in &status.shortfalls {
            let pods = shortfall.candidates.iter().map(String::as_str);
            let known = pods.clone().filter(|pod| failure.down.contains(pod)).count();
            let others = pods.filter(|pod| !failure.down.contains(pod));
            let (hit, spared): (Vec<&str>, Vec<&str>) = others.partition(|pod| failed.contains(pod));
            failure.down.extend(spared.into_iter().chain(hit).take(shortfall.count.saturating_sub(known)));
        }
        failure
    }

    /// Returns true when this node may be among the failed ones.
    pub(super) fn includes(&self, node: &String) -> bool {
        self.nodes > 0 && (self.names.is_empty() || self.names.contains(node))
    }

    /// Returns true when any Pod of a team may be on a failed node.
    pub(super) fn may_hit_any(&self, team: &Team) -> bool {
        self.nodes > 0 && (self.names.is_empty() || placed(team, self.status).all(|(_, node)| node.is_none()))
    }

    /// Returns the Pods that fail by their own name or that of their node.
    pub(super) fn named_pods<'t>(&'t self, team: &'a Team) -> impl Iterator<Item = (&'a str, Option<&'a str>)> + 't {
        placed(team, self.status).filter(|(pod, node)| self.is_named(pod) || node.is_some_and(|it| self.is_named(it)))
    }

    fn is_named(&self, name: &str) -> bool {
        self.names.iter().any(|known| known == name)
    }

    /// Returns what a team loses at worst.
    pub(super) fn hit(&self, team: &Team, role: Role) -> Hit {
        let is_ignored = self.colocated == Some(role) && team.circle.is_none();
        self.hit_by(self.nodes, team, team.is_apart && !is_ignored)
    }

    /// Returns what a team loses if the failed nodes are those of other teams.
    pub(super) fn spared(&self, team: &Team) -> Hit {
        self.hit_by(0, team, team.is_apart)
    }

    fn hit_by(&self, nodes: u32, team: &Team, is_apart: bool) -> Hit {
        let (mut hit, mut unplaced, mut per_node) = (Hit::default(), 0, BTreeMap::new());
        for (number, (pod, node)) in placed(team, self.status).enumerate() {
            let is_on_failed_node = node.is_some_and(|node| self.is_named(node));
            if self.down.contains(pod) {
                hit.down += 1;
            } else if is_on_failed_node || self.is_named(pod) {
                hit.failed += 1;
                hit.is_node |= is_on_failed_node;
            } else {
                match node {
                    _ if nodes == 0 => continue,
                    None => unplaced += 1,
                    Some(node) if self.names.is_empty() => *per_node.entry(node).or_insert(0u32) += 1,
                    Some(_) => continue,
                }
                hit.is_node = true;
            }
            hit.has_first |= number == 0;
        }
        for _ in 0..nodes {
            let fullest = per_node.values_mut().max();
            hit.failed += fullest.map_or(0, std::mem::take);
        }
        hit.failed += if is_apart { nodes.min(unplaced) } else { unplaced };
        hit
    }
}

/// Returns each Pod with its node, where the live status or the manifests name it.
pub(super) fn placed<'a>(team: &'a Team, status: &'a Status) -> impl Iterator<Item = (&'a str, Option<&'a str>)> {
    let node = |number: usize, pod| status.placement.get(pod).or(team.nodes.get(number)).map(String::as_str);
    team.pods.iter().enumerate().map(move |(number, pod)| (pod.as_str(), node(number, pod)))
}

/// Returns the teams that have required anti-affinity.
pub(super) fn exclusive_teams(model: &Model) -> impl Iterator<Item = &Team> {
    let brokers = model.brokers.iter().flat_map(|brokers| &brokers.teams);
    let strict = brokers.chain(model.controllers.iter().map(|controllers| &controllers.team));
    let others = model.registries.iter().chain(model.proxies.iter().map(|proxies| &proxies.team));
    strict.filter(|team| team.is_apart).chain(others.filter(|team| team.circle.is_some()))
}

/// Returns the Pods that stay Pending: they are restricted to a node on which anti-affinity admits only one of them.
pub(super) fn unschedulable<'a>(model: &'a Model, status: &Status) -> BTreeSet<&'a str> {
    let mut pending = BTreeSet::new();
    for team in exclusive_teams(model).filter(|team| team.pods.iter().all(|pod| !status.placement.contains_key(pod))) {
        let mut taken = BTreeSet::new();
        let later = team.pods.iter().zip(&team.nodes).filter(|(_, node)| !taken.insert(node.as_str()));
        pending.extend(later.map(|(pod, _)| pod.as_str()));
    }
    pending
}

pub(super) fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
