//! What a map shows, whoever described the cluster.

use crate::clients::connectivity::Connectivity;
use crate::cluster::model::Acknowledged;
use crate::cluster::reach::{Access, Endpoint, Position, Reach, Verdict};
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Severity};
use crate::i18n::{Language, Said};
use crate::values::{AntiAffinity, Mode, PersistenceType};

use super::loss::Outage;
use super::said;
use super::steps::client;

/// What a map shows.
#[derive(Clone, Debug, Default)]
pub struct Picture {
    /// The name of the cluster, with which the names of its Pods begin; manifests of others may have none.
    pub name: String,
    pub(super) namespace: Option<String>,
    pub(super) version: Option<String>,
    pub(super) copies: Option<Copies>,
    /// The nodes, one column each.
    pub(super) nodes: Vec<Node>,
    /// True when nothing keeps the brokers of a group on different nodes.
    pub(super) is_one_node: bool,
    /// False for a config file, which says nothing of nodes.
    pub(super) is_placed: bool,
    /// What runs beside the brokers on these nodes, a row each.
    pub(super) rows: Vec<Row>,
    pub(super) groups: Groups,
    /// Pods without a place of their own.
    pub(super) loose: Vec<Pod>,
    /// Who comes in from where, the farthest first.
    pub(super) clients: Vec<Client>,
    /// Warnings and errors about no single Pod. The path of each says in which row it stands.
    pub(super) findings: Vec<Diagnostic>,
    /// The nodes and Pods that are taken away.
    pub(super) gone: Vec<String>,
}

/// How many copies of a message there are, and how many brokers may fail while messages are taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Copies {
    pub(super) count: u32,
    pub(super) spare: u32,
    /// True when another broker takes over.
    pub(super) has_heir: bool,
}

/// A node, as far as the values name it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) address: String,
}

/// Pods of one kind, each on its node.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) role: Role,
    pub(super) title: Said,
    pub(super) pods: Vec<Pod>,
}

/// A Pod, or several that are the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pod {
    /// Its name without that of the cluster.
    pub(super) name: String,
    pub(super) count: u32,
    pub(super) ports: Vec<Port>,
    /// Its column, where that is not its place in its row.
    pub(super) at: Option<usize>,
    /// What was found about it, the worst first.
    pub(super) faults: Vec<Mark>,
    /// How its role changes when a node is taken away.
    pub(super) office: Option<Office>,
}

/// How the role of a broker changes when a node is taken away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Office {
    /// It has died as the master.
    Lost,
    /// It takes over.
    Won,
}

/// A finding about one Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) code: Code,
    pub(super) severity: Severity,
    pub(super) message: String,
    /// Where it stands.
    pub(super) line: usize,
}

impl Mark {
    /// Returns the marks of errors, and then those of warnings.
    pub(super) fn all(found: &[(&Diagnostic, usize)]) -> Vec<Self> {
        let of = |severity| found.iter().filter(move |(one, _)| one.severity == severity);
        let mark = |(one, line): &(&Diagnostic, usize)| Self {
            code: one.code,
            severity: one.severity,
            message: one.message.clone(),
            line: *line,
        };
        of(Severity::Error).chain(of(Severity::Warning)).map(mark).collect()
    }
}

impl Pod {
    pub(super) fn of(name: String, count: u32) -> Self {
        Self { name, count, ports: Vec::new(), at: None, faults: Vec::new(), office: None }
    }

    /// Returns its name, and how many there are of several.
    pub(super) fn label(&self) -> String {
        if self.count == 1 { self.name.clone() } else { format!("{} ×{}", self.name, self.count) }
    }
}

/// A port, and what it is outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Port {
    pub(super) inside: u32,
    pub(super) outside: Option<u32>,
}

/// The broker groups: all of them are alike.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    /// How the members stay equal, where that is known and the same for all.
    pub(super) mode: Option<Mode>,
    /// The members of each.
    pub(super) brokers: Vec<Vec<Pod>>,
    /// What one broker keeps its messages in, with the size in bytes.
    pub(super) store: Option<(Said, Option<u64>)>,
    /// The memory that one broker asks for, in bytes.
    pub(super) memory: Option<u64>,
}

/// Clients at one position.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) position: Position,
    pub(super) verdict: Verdict,
    /// True if the verdict depends on something that was not checked, or holds only for some clients.
    pub(super) is_unsure: bool,
    /// How many names somebody must make resolve.
    pub(super) names: usize,
    /// What it asks or reaches first, and then.
    pub(super) steps: [Said; 2],
    /// What keeps it from the cluster, if anything does.
    pub(super) outage: Option<Outage>,
}

/// So many brokers that stand alone are one row.
pub(super) const ROW: usize = 4;

/// Everywhere, the farthest first.
pub(super) const POSITIONS: [Position; 4] =
    [Position::Outside, Position::OtherCluster, Position::SameNamespace, Position::OtherNamespace];

impl Groups {
    /// Returns true when the members of a group have the same messages.
    pub(super) fn has_copies(&self) -> bool {
        self.mode.is_some_and(|mode| mode != Mode::Standalone)
    }
}

impl Picture {
    /// Takes the picture of a cluster; what was found about it is marked where it belongs.
    pub fn of(cluster: &Cluster, found: &Diagnostics) -> Self {
        let access = Access::from(cluster);
        let pods = |role| -> Vec<Pod> {
            let all = access.endpoints.iter().chain(&access.services).filter(|one| one.role == role);
            all.map(|one| pod(&access, one)).collect()
        };
        let name_servers =
            if cluster.has_embedded_controllers() { said::NAME_SERVERS_ELECT } else { said::NAME_SERVERS };
        let rows = [(Role::NameServer, name_servers), (Role::Controller, said::CONTROLLERS)];
        let rows = rows.map(|(role, title)| Row { role, title, pods: pods(role) });
        // Only the rendered manifests show what these do to clients: see `Self::checked`.
        let is_restricted = !cluster.patches.is_empty() || !cluster.external.load_balancer.source_ranges.is_empty();
        let unchecked = |position| {
            let reach = access.reach(position);
            client(&access, &Reach { is_unsure: reach.is_unsure || is_restricted, ..reach })
        };
        Self {
            name: cluster.release.name.clone(),
            namespace: Some(cluster.release.namespace.clone()),
            version: Some(cluster.version.to_string()),
            copies: Some(copies(cluster)),
            nodes: cluster.nodes.iter().map(node).collect(),
            is_one_node: cluster.nodes.is_empty() && fits_one_node(cluster),
            is_placed: true,
            rows: rows.into_iter().filter(|row| !row.pods.is_empty()).collect(),
            groups: groups(cluster, &pods(Role::Broker)),
            loose: loose(cluster, &access),
            clients: POSITIONS.map(unchecked).into(),
            findings: found.iter().filter(|one| one.severity > Severity::Info && one.path.is_some()).cloned().collect(),
            gone: Vec::new(),
        }
    }

    /// Returns the picture with the verdicts of `rmq addresses --from`, which checks Services and NetworkPolicies.
    #[must_use]
    pub fn checked(mut self, connectivity: &Connectivity) -> Self {
        for own in &mut self.clients {
            let checked = client(&connectivity.access, &connectivity.answer(own.position).reach);
            *own = Client { outage: own.outage, ..checked };
        }
        self
    }

    /// Returns how many Pods of a row stand beside each other: one a node, or as many as there are.
    pub(super) fn columns(&self) -> usize {
        let members = self.groups.brokers.iter().map(Vec::len).max().unwrap_or(0);
        let others = self.rows.iter().map(|row| row.pods.len()).max().filter(|_| self.nodes.is_empty());
        members.max(self.nodes.len()).max(others.unwrap_or(1)).max(1)
    }

    /// Returns how many nodes the map shows.
    pub(super) fn node_count(&self) -> usize {
        if self.is_one_node { 1 } else { self.columns() }
    }

    /// Returns the node of a Pod by its place in its row.
    pub(super) fn node_of(&self, (place, pod): (usize, &Pod)) -> usize {
        pod.at.unwrap_or(place) % self.node_count()
    }

    /// Returns the name by which a node is taken away: one that Kubernetes picks has a number.
    pub(super) fn node_name(&self, number: usize) -> String {
        self.nodes.get(number).map_or_else(|| format!("node {}", number + 1), |node| node.name.clone())
    }

    /// Returns what people call a node of the map; nothing for one that is not there.
    pub fn label(&self, name: &str, language: Language) -> Option<String> {
        let number = (0..self.node_count()).find(|number| self.node_name(*number) == name);
        number.map(|number| self.node_label(number, language))
    }

    /// Returns the name of a node for people.
    pub(super) fn node_label(&self, number: usize, language: Language) -> String {
        let unnamed = || said::NODE.with(language, &[&(number + 1).to_string()]);
        self.nodes.get(number).map_or_else(unnamed, |node| node.name.clone())
    }

    /// Returns the whole name of a Pod.
    pub(super) fn pod_name(&self, pod: &Pod) -> String {
        if self.name.is_empty() { pod.name.clone() } else { format!("{}-{}", self.name, pod.name) }
    }

    /// Returns what is known of it, in one line.
    pub(super) fn about(&self, language: Language) -> String {
        match (&self.version, &self.namespace) {
            (Some(version), Some(namespace)) => said::ABOUT.with(language, &[version, namespace]),
            (None, Some(namespace)) => said::ABOUT_NAMESPACE.with(language, &[namespace]),
            (Some(version), None) => format!("RocketMQ {version}"),
            (None, None) => "RocketMQ".to_owned(),
        }
    }
}

impl Copies {
    /// As many brokers must be left as a message needs, and a majority of the controllers.
    pub(super) fn of(mode: Mode, count: u32, needs: u32, controllers: Option<u32>) -> Self {
        let has_heir = matches!(mode, Mode::Dledger | Mode::Controller);
        let brokers = if has_heir { count.saturating_sub(needs) } else { 0 };
        let controllers = controllers.filter(|_| mode == Mode::Controller).map(|all| all.saturating_sub(1) / 2);
        Self { count, spare: brokers.min(controllers.unwrap_or(brokers)), has_heir }
    }

    pub(super) fn text(self, language: Language) -> String {
        let (count, spare) = (self.count.to_string(), self.spare.to_string());
        match (self.count, self.spare) {
            (1, _) => said::ONE_COPY.text(language).to_owned(),
            _ if !self.has_heir => said::COPIES_TO_READ.with(language, &[&count]),
            (_, 0) => said::COPIES_NONE_SPARE.with(language, &[&count]),
            (_, 1) => said::COPIES_ONE_SPARE.with(language, &[&count]),
            _ => said::COPIES.with(language, &[&count, &spare]),
        }
    }
}

/// Returns true if anti-affinity lets all brokers share a node, or if a standalone cluster has a single broker.
fn fits_one_node(cluster: &Cluster) -> bool {
    let is_single = *cluster.mode == Mode::Standalone && cluster.groups.len() == 1;
    is_single || *cluster.brokers.anti_affinity == AntiAffinity::None
}

fn copies(cluster: &Cluster) -> Copies {
    let controllers = cluster.controllers.as_ref().map(|found| *found.replicas);
    Copies::of(*cluster.mode, *cluster.brokers.replicas, Acknowledged::from(cluster).needs, controllers)
}

fn node(node: &crate::cluster::ClusterNode) -> Node {
    Node { name: node.name.value.clone(), address: node.address.value.clone() }
}

/// Returns the name of a Pod without that of its cluster.
pub(super) fn short(cluster: &str, name: &str) -> String {
    name.strip_prefix(cluster).and_then(|rest| rest.strip_prefix('-')).unwrap_or(name).to_owned()
}

fn pod(access: &Access, endpoint: &Endpoint) -> Pod {
    let outside = endpoint.outside.as_ref().map(|outside| outside.port);
    let ports = vec![Port { inside: endpoint.port, outside }];
    Pod { ports, ..Pod::of(short(&access.release.name, &endpoint.pod), 1) }
}

/// Returns what messages lie in, with a gap for its size.
pub(super) fn store(kind: PersistenceType) -> Said {
    match kind {
        PersistenceType::Claim => said::VOLUME,
        PersistenceType::Local | PersistenceType::HostPath => said::FOLDER,
        PersistenceType::EmptyDir => said::NOTHING_KEPT,
    }
}

fn groups(cluster: &Cluster, brokers: &[Pod]) -> Groups {
    let persistence = &cluster.brokers.persistence;
    let memory = cluster.brokers.process.memory.resources.requests.get("memory");
    let members = cluster.groups.first().map_or(1, |group| group.members.len()).max(1);
    // Brokers that stand alone mostly have a node each: they are drawn as one row.
    let is_row = *cluster.mode == Mode::Standalone && cluster.nodes.is_empty() && brokers.len() <= ROW;
    let members = if is_row { brokers.len() } else { members };
    Groups {
        mode: Some(*cluster.mode),
        brokers: brokers.chunks(members).map(<[Pod]>::to_vec).collect(),
        store: Some((store(persistence.r#type), Some(persistence.size.units()))),
        memory: memory.map(|memory| memory.units()),
    }
}

fn loose(cluster: &Cluster, access: &Access) -> Vec<Pod> {
    let ports = |role| -> Vec<Port> {
        let own = access.services.iter().filter(|one| one.role == role);
        own.flat_map(|one| pod(access, one).ports).collect()
    };
    let part = |role: Role, name: String, count: u32| Pod {
        ports: ports(role),
        ..Pod::of(short(&access.release.name, &name), count)
    };
    let release = &cluster.release.name;
    let proxies = cluster.proxies.iter().map(|found| part(Role::Proxy, naming::proxies(release), *found.replicas));
    let consoles = cluster.console.iter().map(|found| part(Role::Console, naming::console(release), *found.replicas));
    let is_exporter = matches!(cluster.metrics, crate::cluster::Metrics::Exporter(_));
    let exporter = is_exporter.then(|| part(Role::Exporter, naming::exporter(release), 1));
    let toolbox = cluster.toolbox.iter().map(|_| part(Role::Toolbox, naming::toolbox(release), 1));
    proxies.chain(consoles).chain(exporter).chain(toolbox).collect()
}

/// Returns an amount of bytes with the largest unit that leaves a number before the point.
pub(super) fn amount(bytes: u64) -> String {
    let units = [("Pi", 50), ("Ti", 40), ("Gi", 30), ("Mi", 20), ("Ki", 10)];
    let Some((unit, shift)) = units.into_iter().find(|(_, shift)| bytes >> shift > 0) else { return bytes.to_string() };
    let tenths = (u128::from(bytes) * 10) >> shift;
    match (tenths / 10, tenths % 10) {
        (whole, 0) => format!("{whole}{unit}"),
        (whole, _) if whole >= 10 => format!("{whole}{unit}"),
        (whole, tenth) => format!("{whole}.{tenth}{unit}"),
    }
}
