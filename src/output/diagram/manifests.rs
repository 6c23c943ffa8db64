//! What a map shows of manifests that anyone wrote: what they say, and nothing else.

use std::collections::BTreeSet;

use super::picture::{Copies, Groups, Mark, Node, POSITIONS, Picture, Pod, Port, ROW, Row, short, store};
use super::said;
use super::steps::client;
use crate::cluster::Role;
use crate::cluster::model::{Brokers, Fault, Model, Team};
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Severity};

impl Picture {
    /// Takes the picture of what manifests describe; without `access` they do not tell who comes in.
    pub fn of_manifests(model: &Model, access: Option<&Access>, faults: &[Fault]) -> Self {
        let scene = Scene::of(model, access, faults);
        let teams: Vec<&Team> = model.brokers.iter().flat_map(|one| &one.teams).collect();
        let is_row = teams.len() <= ROW && teams.iter().all(|team| team.pods.len() == 1);
        let nodes = named_nodes(&teams);
        let rows = [
            (Role::NameServer, said::NAME_SERVERS, model.registries.iter().collect::<Vec<&Team>>()),
            (Role::Controller, said::CONTROLLERS, model.controllers.iter().map(|found| &found.team).collect()),
        ];
        let is_elsewhere = |team: &&Team| model.registries.iter().all(|other| other.name != team.name);
        let rows = rows.map(|(role, title, teams)| {
            let own = teams.into_iter().filter(|team| role == Role::NameServer || is_elsewhere(team));
            let title = if role == Role::NameServer && model.controllers.iter().any(|one| !is_elsewhere(&&one.team)) {
                said::NAME_SERVERS_ELECT
            } else {
                title
            };
            Row { role, title, pods: own.flat_map(|team| scene.pods(team, &nodes)).collect() }
        });
        let mut brokers: Vec<Vec<Pod>> = Vec::new();
        for one in &model.brokers {
            match one.known_teams() {
                Ok(teams) => brokers.extend(teams.iter().map(|team| scene.pods(team, &nodes))),
                Err(_) => brokers.push(vec![scene.whole(one)]),
            }
        }
        if is_row && brokers.len() == teams.len() {
            brokers = vec![brokers.concat()];
        }
        let picture = Self {
            version: same(model.brokers.iter().map(|one| one.version.as_ref().ok().map(|version| version.to_string()))),
            namespace: access.map(|access| access.release.namespace.clone()),
            copies: copies(model),
            is_one_node: nodes.is_empty() && may_share(&teams, &model.registries),
            nodes: nodes.iter().map(|name| Node { name: name.clone(), address: String::new() }).collect(),
            is_placed: true,
            rows: rows.into_iter().filter(|row| !row.pods.is_empty()).collect(),
            groups: Groups {
                mode: same(model.brokers.iter().map(|one| one.mode.as_ref().ok().copied())),
                brokers,
                store: same(model.brokers.iter().map(|one| Some(store(**one.store.as_ref().ok()?))))
                    .map(|store| (store, same(model.brokers.iter().map(|one| one.claim_size.as_deref().copied())))),
                memory: same(memories(model)),
            },
            loose: scene.loose(model),
            clients: access
                .iter()
                .flat_map(|access| POSITIONS.map(|from| client(access, &access.reach(from))))
                .collect(),
            findings: scene.rest(),
            gone: Vec::new(),
            name: scene.name,
        };
        picture.despite(faults)
    }
}

/// What is looked up while the picture is taken.
struct Scene<'a> {
    /// What all names begin with.
    name: String,
    access: Option<&'a Access>,
    faults: &'a [Fault],
    workloads: Vec<String>,
}

impl<'a> Scene<'a> {
    fn of(model: &Model, access: Option<&'a Access>, faults: &'a [Fault]) -> Self {
        // A container goes by what makes it: `Deployment mq/console`.
        let name = |text: &str| text.rsplit([' ', '/']).next().unwrap_or_default().to_owned();
        let workloads: Vec<String> = model.containers.iter().map(|container| name(&container.name)).collect();
        Self { name: beginning(&workloads), access, faults, workloads }
    }

    /// Returns the Pods of a team, each with its ports and in the column of its node.
    fn pods(&self, team: &Team, nodes: &[String]) -> Vec<Pod> {
        let at = |number: usize| nodes.iter().position(|node| Some(node) == team.nodes.get(number));
        let pods = team.pods.iter().enumerate();
        pods.map(|(number, name)| Pod { at: at(number), ..self.pod(name, 1) }).collect()
    }

    fn pod(&self, name: &str, count: u32) -> Pod {
        let ends = self.access.iter().flat_map(|access| access.endpoints.iter().chain(&access.services));
        let own = ends.filter(|end| end.pod == name);
        let ports = own.map(|end| Port { inside: end.port, outside: end.outside.as_ref().map(|outside| outside.port) });
        Pod { ports: ports.collect(), faults: self.faults(name), ..Pod::of(short(&self.name, name), count) }
    }

    /// Returns all brokers of a workload as one box, because their groups are not known.
    fn whole(&self, brokers: &Brokers) -> Pod {
        let name = brokers.label.rsplit([' ', '/']).next().unwrap_or_default();
        self.pod(name, brokers.replicas.as_ref().map_or(1, |replicas| replicas.value))
    }

    /// Returns one box for each workload without a server. A sidecar of a server has no box of its own.
    fn loose(&self, model: &Model) -> Vec<Pod> {
        let is_server = |role| matches!(role, Role::NameServer | Role::Controller | Role::Broker);
        let mut drawn = BTreeSet::new();
        drawn.extend(model.containers.iter().filter(|one| is_server(one.role)).map(|server| &server.name));
        let own = model.containers.iter().zip(&self.workloads).filter(|(container, _)| drawn.insert(&container.name));
        let count = |name: &String| {
            let team = model.proxies.iter().map(|proxies| &proxies.team).find(|team| team.name == *name);
            team.map_or(1, |team| u32::try_from(team.pods.len()).unwrap_or(u32::MAX))
        };
        own.map(|(_, name)| self.pod(name, count(name))).collect()
    }

    /// Returns what was found about a Pod.
    fn faults(&self, pod: &str) -> Vec<Mark> {
        let own = self.faults.iter().filter(|fault| fault.workloads.iter().any(|name| makes(name, pod)));
        Mark::all(&own.map(|fault| (&fault.finding, fault.line)).collect::<Vec<_>>())
    }

    /// Returns what hurts no Pod of its own: it stands at the brokers.
    fn rest(&self) -> Vec<Diagnostic> {
        let is_shown = |fault: &&Fault| fault.workloads.is_empty() && fault.finding.severity > Severity::Info;
        self.faults.iter().filter(is_shown).map(|fault| fault.finding.clone().path(Role::Broker.section())).collect()
    }
}

/// Returns true for the workload that makes a Pod: its name is that of the Pod, without the number.
fn makes(workload: &str, pod: &str) -> bool {
    let number = pod.strip_prefix(workload).map(|rest| rest.strip_prefix('-').unwrap_or(rest));
    number.is_some_and(|number| number.chars().all(|one| one.is_ascii_digit()))
}

/// Returns the words with which all names begin, when there are several names.
fn beginning(names: &[String]) -> String {
    let [first, rest @ ..] = names else { return String::new() };
    let mut words: Vec<&str> = first.split('-').collect();
    while !words.is_empty() {
        let begin = format!("{}-", words.join("-"));
        if !rest.is_empty() && names.iter().all(|name| name.starts_with(&begin)) {
            return words.join("-");
        }
        words.pop();
    }
    String::new()
}

/// Returns the nodes, where every broker has one that the manifests name.
fn named_nodes(teams: &[&Team]) -> Vec<String> {
    let mut nodes = BTreeSet::new();
    for team in teams {
        if team.nodes.len() != team.pods.len() {
            return Vec::new();
        }
        nodes.extend(&team.nodes);
    }
    nodes.into_iter().cloned().collect()
}

/// Returns true when nothing keeps brokers on different nodes. With a single broker, the name servers decide.
fn may_share(brokers: &[&Team], name_servers: &[Team]) -> bool {
    let is_several = |team: &&&Team| team.pods.len() > 1;
    if let Some(several) = brokers.iter().find(is_several) {
        return !several.is_apart;
    }
    match brokers {
        [first, _, ..] => brokers.iter().any(|team| team.circle.is_none() || team.circle != first.circle),
        _ => name_servers.iter().any(|team| team.pods.len() > 1 && !team.is_apart),
    }
}

/// Returns what all of them say, if all say the same.
fn same<T: PartialEq>(mut all: impl Iterator<Item = Option<T>>) -> Option<T> {
    let first = all.next()??;
    all.all(|other| other.as_ref() == Some(&first)).then_some(first)
}

fn memories(model: &Model) -> impl Iterator<Item = Option<u64>> {
    let brokers = model.containers.iter().filter(|container| container.role == Role::Broker);
    brokers.map(|broker| Some(broker.memory.resources.requests.get("memory")?.units()))
}

/// The group with the fewest to spare counts.
fn copies(model: &Model) -> Option<Copies> {
    let controllers = model.controllers.iter().map(|found| *found.replicas).min();
    let mut least: Option<Copies> = None;
    for brokers in &model.brokers {
        let (teams, mode) = (brokers.known_teams().ok()?, *brokers.mode.as_ref().ok()?);
        let needs = brokers.acknowledged.as_ref().ok()?.needs;
        for team in teams {
            let copies = Copies::of(mode, u32::try_from(team.pods.len()).ok()?, needs, controllers);
            if least.is_none_or(|known| (copies.spare, copies.count) < (known.spare, known.count)) {
                least = Some(copies);
            }
        }
    }
    least
}
