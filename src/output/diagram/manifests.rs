//! Builds a diagram from third-party manifests. It shows only what the manifests specify.

use std::collections::BTreeSet;

use super::picture::{Copies, Groups, Mark, Node, POSITIONS, Picture, Pod, Port, ROW, Row, short, store};
use super::said;
use super::steps::client;
use crate::cluster::Role;
use crate::cluster::model::{Brokers, Fault, Model, Team};
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Severity};

impl Picture {
    /// Builds the diagram of discovered workloads. Without `access`, the diagram has no clients.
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

/// Creates the Pods of a diagram, with their ports and findings.
struct Scene<'a> {
    /// The common prefix of all workload names.
    name: String,
    access: Option<&'a Access>,
    faults: &'a [Fault],
    workloads: Vec<String>,
}

impl<'a> Scene<'a> {
    fn of(model: &Model, access: Option<&'a Access>, faults: &'a [Fault]) -> Self {
        // A container's name is the label of its workload, such as `Deployment mq/console`.
        let name = |text: &str| text.rsplit([' ', '/']).next().unwrap_or_default().to_owned();
        let workloads: Vec<String> = model.containers.iter().map(|container| name(&container.name)).collect();
        Self { name: beginning(&workloads), access, faults, workloads }
    }

    /// Returns the Pods of a group, each with its ports and in the column of its node.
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

    /// Returns all brokers of a workload as one box, for a workload whose groups are unknown.
    fn whole(&self, brokers: &Brokers) -> Pod {
        let name = brokers.label.rsplit([' ', '/']).next().unwrap_or_default();
        self.pod(name, brokers.replicas.as_ref().map_or(1, |replicas| replicas.value))
    }

    /// Returns one box per workload that runs no name server, controller or broker. Sidecars get no box.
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

    fn faults(&self, pod: &str) -> Vec<Mark> {
        let own = self.faults.iter().filter(|fault| fault.workloads.iter().any(|name| makes(name, pod)));
        Mark::all(&own.map(|fault| (&fault.finding, fault.line)).collect::<Vec<_>>())
    }

    /// Returns the warnings and errors that concern no workload. They are shown in the broker row.
    fn rest(&self) -> Vec<Diagnostic> {
        let is_shown = |fault: &&Fault| fault.workloads.is_empty() && fault.finding.severity > Severity::Info;
        self.faults.iter().filter(is_shown).map(|fault| fault.finding.clone().path(Role::Broker.section())).collect()
    }
}

/// Returns true if the Pod name is the workload name, optionally followed by an ordinal.
fn makes(workload: &str, pod: &str) -> bool {
    let number = pod.strip_prefix(workload).map(|rest| rest.strip_prefix('-').unwrap_or(rest));
    number.is_some_and(|number| number.chars().all(|one| one.is_ascii_digit()))
}

/// Returns the longest hyphen-separated prefix that all names share. It is empty for fewer than two names.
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

/// Returns the node names, if the manifests assign every broker to a node.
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

/// Returns true if no anti-affinity spreads the brokers across nodes. With a single broker, the name servers decide.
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

/// Returns the common value, if all items are known and equal.
fn same<T: PartialEq>(mut all: impl Iterator<Item = Option<T>>) -> Option<T> {
    let first = all.next()??;
    all.all(|other| other.as_ref() == Some(&first)).then_some(first)
}

fn memories(model: &Model) -> impl Iterator<Item = Option<u64>> {
    let brokers = model.containers.iter().filter(|container| container.role == Role::Broker);
    brokers.map(|broker| Some(broker.memory.resources.requests.get("memory")?.units()))
}

/// Returns the replication of the broker group that tolerates the fewest failures.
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
