//! Which brokers of manifests stand in for one another, and which groups never share a node.

use crate::diagnostic::Sentence;
use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::discovery::{Found, Membership, Part, Selector, Workload};
use crate::cluster::Role;
use crate::cluster::model::{Known, Team};

/// The groups of brokers, each with the part that makes its master.
pub(super) struct Lineup {
    /// By the number of the part.
    groups: BTreeMap<usize, Known<Vec<Group>>>,
}

/// A group of brokers.
#[derive(Clone, Debug)]
pub(super) struct Group {
    /// Its Pods, the master first.
    pub(super) team: Team,
    /// How many of them have an id of their own.
    pub(super) members: u32,
}

impl Group {
    /// Returns how many Pods it has.
    pub(super) fn size(&self) -> u32 {
        u32::try_from(self.team.pods.len()).unwrap_or(u32::MAX)
    }
}

/// A Pod with a broker.
#[derive(Clone, Copy)]
struct Seat<'a> {
    part: usize,
    workload: &'a Workload,
    ordinal: u32,
    is_replica: bool,
    /// False for a Pod with the name and the id of the one before it.
    has_own_id: bool,
}

/// A part of which nothing tells the names of its groups.
struct Nameless<'a> {
    number: usize,
    part: &'a Part,
    workload: &'a Workload,
    why: Sentence,
}

impl Lineup {
    pub(super) fn of(found: &Found) -> Self {
        let mut lineup = Seats { found, groups: Vec::new(), numbers: BTreeMap::new(), nameless: BTreeMap::new() };
        // The operator makes the Pods of its own resources.
        let is_broker = |part: &Part| part.role == Role::Broker && part.container.is_some();
        let brokers = found.parts.iter().enumerate().filter(|(_, part)| is_broker(part));
        for (number, part) in brokers.clone() {
            if let Some(workload) = found.workload(part) {
                lineup.part(number, part, workload);
            }
        }
        let unknown = lineup.nameless();
        let circles = Circles::of(found);
        let mut groups: BTreeMap<usize, Known<Vec<Group>>> = BTreeMap::new();
        groups.extend(brokers.map(|(number, _)| (number, Ok(Vec::new()))));
        for mut seats in lineup.groups {
            if let Some(master) = seats.iter().position(|seat| !seat.is_replica) {
                seats.get_mut(..=master).unwrap_or_default().rotate_right(1);
            }
            let own = seats.first().and_then(|first| groups.get_mut(&first.part)?.as_mut().ok());
            if let Some(own) = own {
                own.push(group(found, &seats, &circles));
            }
        }
        groups.extend(unknown.into_iter().map(|(number, why)| (number, Err(why))));
        Self { groups }
    }

    /// Returns the groups whose master a part makes.
    pub(super) fn groups(&self, part: usize) -> Known<&[Group]> {
        self.groups.get(&part).map_or(Ok(&[]), |groups| groups.as_deref().map_err(Clone::clone))
    }
}

/// The Pods by their groups.
struct Seats<'a> {
    found: &'a Found,
    groups: Vec<Vec<Seat<'a>>>,
    numbers: BTreeMap<String, usize>,
    /// By their Kubernetes namespaces.
    nameless: BTreeMap<Option<&'a str>, Vec<Nameless<'a>>>,
}

impl<'a> Seats<'a> {
    fn part(&mut self, number: usize, part: &'a Part, workload: &'a Workload) {
        let seat = |ordinal, has_own_id| {
            let is_replica = self.found.is_replica(part, ordinal);
            Seat { part: number, workload, ordinal, is_replica, has_own_id }
        };
        let namespace = workload.identity.namespace.as_deref();
        match self.found.membership(part, workload) {
            Membership::Together(name) => {
                let seats: Vec<Seat<'a>> = (0..workload.pods()).map(|ordinal| seat(ordinal, ordinal == 0)).collect();
                self.take(format!("{namespace:?} {name}"), seats);
            }
            Membership::Each(names) => {
                let seats: Vec<Seat<'a>> = (0..).zip(&names).map(|(ordinal, _)| seat(ordinal, true)).collect();
                for (name, seat) in names.into_iter().zip(seats) {
                    let own = || format!("{} {}", workload.identity.key(), seat.ordinal);
                    self.take(format!("{namespace:?} {}", name.unwrap_or_else(own)), [seat]);
                }
            }
            Membership::Unknown(why) => {
                self.nameless.entry(namespace).or_default().push(Nameless { number, part, workload, why });
            }
        }
    }

    fn take(&mut self, name: String, seats: impl IntoIterator<Item = Seat<'a>>) {
        let number = *self.numbers.entry(name).or_insert(self.groups.len());
        if number == self.groups.len() {
            self.groups.push(Vec::new());
        }
        if let Some(group) = self.groups.get_mut(number) {
            group.extend(seats);
        }
    }

    /// Seats the brokers whose names a script or an image makes, and returns the others, each with the reason.
    ///
    /// One alone is a group. Where each workload has one `brokerId` for all its Pods, these are of different groups, or
    /// they would be one broker; so the first Pods of all workloads are one group, and so on.
    fn nameless(&mut self) -> Vec<(usize, Sentence)> {
        let mut unknown = Vec::new();
        for (namespace, parts) in std::mem::take(&mut self.nameless) {
            let is_alone = parts.iter().map(|one| one.workload.pods()).sum::<u32>() == 1;
            let mut kin: BTreeMap<String, Vec<Nameless<'a>>> = BTreeMap::new();
            for one in parts {
                kin.entry(format!("{:?}", one.part.mounted)).or_default().push(one);
            }
            for (files, parts) in kin {
                let mut ids = BTreeSet::new();
                let has_own_id =
                    |one: &Nameless<'_>| one.part.told("brokerId").is_some_and(|id| ids.insert(id.to_owned()));
                if !is_alone && !parts.iter().all(has_own_id) {
                    unknown.extend(parts.into_iter().map(|one| (one.number, one.why)));
                    continue;
                }
                for Nameless { number, part, workload, .. } in parts {
                    for ordinal in 0..workload.pods() {
                        let is_replica = self.found.is_replica(part, ordinal);
                        let seat = Seat { part: number, workload, ordinal, is_replica, has_own_id: true };
                        self.take(format!("{namespace:?} {files} {ordinal}"), [seat]);
                    }
                }
            }
        }
        unknown
    }
}

fn group(found: &Found, seats: &[Seat<'_>], circles: &Circles<'_>) -> Group {
    let nodes: Option<Vec<String>> =
        seats.iter().map(|seat| found.node_of(seat.workload, seat.ordinal).map(str::to_owned)).collect();
    let circle = circles.circle(seats, nodes.as_deref());
    let is_apart = |one: &Seat<'_>| seats.iter().all(|other| one.workload.keeps_apart(other.workload));
    let first = seats.first();
    let is_alone = seats.iter().all(|seat| first.is_some_and(|first| first.part == seat.part && seats.len() == 1));
    let name = first.map(|first| {
        let is_only = first.workload.pods() == 1 || seats.iter().filter(|seat| seat.part == first.part).count() > 1;
        if is_only { first.workload.identity.name.clone() } else { first.workload.pod_name(first.ordinal) }
    });
    let mut team = Team {
        name: name.unwrap_or_default(),
        pods: seats.iter().map(|seat| seat.workload.pod_name(seat.ordinal)).collect(),
        is_apart: is_alone || circle.is_some() || seats.iter().all(is_apart),
        nodes: nodes.unwrap_or_default(),
        circle,
    };
    if let Some(first) = first.filter(|first| seats.iter().all(|seat| seat.part == first.part)) {
        team.confine(found.allowed_nodes(first.workload));
    }
    Group { team, members: seats.iter().map(|seat| u32::from(seat.has_own_id)).sum() }
}

/// What keeps Pods of different groups on different nodes.
struct Circles<'a> {
    /// How many Pods with a broker each node has that a manifest names.
    nodes: BTreeMap<&'a str, u32>,
}

impl<'a> Circles<'a> {
    fn of(found: &'a Found) -> Self {
        let mut nodes: BTreeMap<&str, u32> = BTreeMap::new();
        for part in found.parts.iter().filter(|part| part.role == Role::Broker) {
            let Some(workload) = found.workload(part) else { continue };
            for node in (0..workload.pods()).filter_map(|ordinal| found.node_of(workload, ordinal)) {
                *nodes.entry(node).or_default() += 1;
            }
        }
        Self { nodes }
    }

    /// Returns a word for those of whom no two share a node.
    fn circle(&self, seats: &[Seat<'_>], nodes: Option<&[String]>) -> Option<String> {
        if nodes.is_some_and(|nodes| nodes.iter().all(|node| self.nodes.get(node.as_str()) == Some(&1))) {
            return Some("node".to_owned());
        }
        // Whoever keeps away from all that a selector matches, and is matched himself, is alone on his node.
        let workload = seats.first()?.workload;
        let is_shared = |selector: &&Selector| {
            let keeps =
                |seat: &Seat<'_>| seat.workload.apart.contains(selector) && selector.matches(&seat.workload.labels);
            seats.iter().all(keeps)
        };
        let selector = workload.apart.iter().find(is_shared)?;
        Some(format!("{:?} {selector:?}", workload.identity.namespace))
    }
}
