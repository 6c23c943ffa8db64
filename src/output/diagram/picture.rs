//! The model of a diagram, and its construction from values.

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

/// The content of a cluster diagram, independent of its layout.
#[derive(Clone, Debug, Default)]
pub struct Picture {
    /// The cluster name, which is the prefix of its Pod names. It may be empty for third-party manifests.
    pub name: String,
    pub(super) namespace: Option<String>,
    pub(super) version: Option<String>,
    pub(super) copies: Option<Copies>,
    /// The nodes, one column each.
    pub(super) nodes: Vec<Node>,
    /// True if no anti-affinity spreads the brokers of a group across nodes.
    pub(super) is_one_node: bool,
    /// False for a config file, which has no information about nodes.
    pub(super) is_placed: bool,
    /// The name servers and the controllers, one row each.
    pub(super) rows: Vec<Row>,
    pub(super) groups: Groups,
    /// Pods that can run on any node, such as proxies.
    pub(super) loose: Vec<Pod>,
    /// One entry per client position, in the order of [`POSITIONS`].
    pub(super) clients: Vec<Client>,
    /// Warnings and errors that concern no single Pod. The field path of each selects its row.
    pub(super) findings: Vec<Diagnostic>,
    /// The names of the nodes and Pods whose failure is simulated.
    pub(super) gone: Vec<String>,
}

/// The number of replicas of each message, and how many brokers can fail without stopping producers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Copies {
    pub(super) count: u32,
    pub(super) spare: u32,
    pub(super) has_heir: bool,
}

/// A Kubernetes node that the input names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) address: String,
}

/// The Pods of one role, drawn in the columns of their nodes.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) role: Role,
    pub(super) title: Said,
    pub(super) pods: Vec<Pod>,
}

/// A Pod, or several identical replicas drawn as one box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pod {
    /// The Pod name without the cluster name prefix.
    pub(super) name: String,
    pub(super) count: u32,
    pub(super) ports: Vec<Port>,
    /// The column of the Pod's node. Defaults to the Pod's index in its row.
    pub(super) at: Option<usize>,
    /// The findings about this Pod, most severe first.
    pub(super) faults: Vec<Mark>,
    pub(super) office: Option<Office>,
}

/// How the role of a broker changes in a simulated failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Office {
    /// The broker was the master, and has failed.
    Lost,
    /// The broker becomes the master.
    Won,
}

/// A finding about one Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) code: Code,
    pub(super) severity: Severity,
    pub(super) message: String,
    /// The source line of the finding.
    pub(super) line: usize,
}

impl Mark {
    /// Converts diagnostics with their line numbers: errors first, then warnings. Infos are dropped.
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

    /// Returns the name, followed by the replica count if there are several replicas.
    pub(super) fn label(&self) -> String {
        if self.count == 1 { self.name.clone() } else { format!("{} ×{}", self.name, self.count) }
    }
}

/// A container port, with its external port if it is exposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Port {
    pub(super) inside: u32,
    pub(super) outside: Option<u32>,
}

/// The broker groups. The diagram shows the same settings for all of them.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    /// The replication mode, if it is known and the same for all groups.
    pub(super) mode: Option<Mode>,
    /// The brokers of each group.
    pub(super) brokers: Vec<Vec<Pod>>,
    /// The label of a broker's storage type, and its size in bytes.
    pub(super) store: Option<(Said, Option<u64>)>,
    /// The memory request of one broker, in bytes.
    pub(super) memory: Option<u64>,
}

/// The connectivity of clients at one position.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) position: Position,
    pub(super) verdict: Verdict,
    /// True if the verdict depends on something that was not checked, or holds only for some clients.
    pub(super) is_unsure: bool,
    /// The number of DNS names that need manual configuration.
    pub(super) names: usize,
    /// The labels of the two hops: the route lookup, then the connection to a broker.
    pub(super) steps: [Said; 2],
    /// A condition that overrides the verdict.
    pub(super) outage: Option<Outage>,
}

/// Up to this many standalone brokers are drawn in one row.
pub(super) const ROW: usize = 4;

/// All client positions: the two that are drawn above the cluster, then the two below it.
pub(super) const POSITIONS: [Position; 4] =
    [Position::Outside, Position::OtherCluster, Position::SameNamespace, Position::OtherNamespace];

impl Groups {
    /// Returns true if the brokers of a group replicate their messages.
    pub(super) fn has_copies(&self) -> bool {
        self.mode.is_some_and(|mode| mode != Mode::Standalone)
    }
}

impl Picture {
    /// Builds the diagram of a cluster, and marks each finding in the row that it concerns.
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
        // Only the rendered manifests show how patches and source ranges affect clients: see `Self::checked`.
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

    /// Replaces the client verdicts with those of `rmq addresses --from`, which checks Services and NetworkPolicies.
    #[must_use]
    pub fn checked(mut self, connectivity: &Connectivity) -> Self {
        for own in &mut self.clients {
            let checked = client(&connectivity.access, &connectivity.answer(own.position).reach);
            *own = Client { outage: own.outage, ..checked };
        }
        self
    }

    /// Returns the number of columns: enough for all nodes and for the largest broker group.
    /// If no nodes are named, the longest row counts too.
    pub(super) fn columns(&self) -> usize {
        let members = self.groups.brokers.iter().map(Vec::len).max().unwrap_or(0);
        let others = self.rows.iter().map(|row| row.pods.len()).max().filter(|_| self.nodes.is_empty());
        members.max(self.nodes.len()).max(others.unwrap_or(1)).max(1)
    }

    /// Returns the number of nodes that the diagram shows.
    pub(super) fn node_count(&self) -> usize {
        if self.is_one_node { 1 } else { self.columns() }
    }

    /// Returns the index of a Pod's node, given the Pod and its index in its row.
    pub(super) fn node_of(&self, (place, pod): (usize, &Pod)) -> usize {
        pod.at.unwrap_or(place) % self.node_count()
    }

    /// Returns the name that identifies a node in a simulated failure. Unnamed nodes are `node 1`, `node 2` and so on.
    pub(super) fn node_name(&self, number: usize) -> String {
        self.nodes.get(number).map_or_else(|| format!("node {}", number + 1), |node| node.name.clone())
    }

    /// Returns the display name of a node; `None` if the diagram has no such node.
    pub fn label(&self, name: &str, language: Language) -> Option<String> {
        let number = (0..self.node_count()).find(|number| self.node_name(*number) == name);
        number.map(|number| self.node_label(number, language))
    }

    /// Returns the display name of a node, which is translated for unnamed nodes.
    pub(super) fn node_label(&self, number: usize, language: Language) -> String {
        let unnamed = || said::NODE.with(language, &[&(number + 1).to_string()]);
        self.nodes.get(number).map_or_else(unnamed, |node| node.name.clone())
    }

    /// Returns the name of a Pod with the cluster name prefix.
    pub(super) fn pod_name(&self, pod: &Pod) -> String {
        if self.name.is_empty() { pod.name.clone() } else { format!("{}-{}", self.name, pod.name) }
    }

    /// Returns the RocketMQ version and the namespace, as far as they are known.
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
    /// Failover needs the brokers that must acknowledge a message (`min_acks`), and a quorum of the controllers.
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

/// Strips the cluster name prefix from a Pod name.
pub(super) fn short(cluster: &str, name: &str) -> String {
    name.strip_prefix(cluster).and_then(|rest| rest.strip_prefix('-')).unwrap_or(name).to_owned()
}

fn pod(access: &Access, endpoint: &Endpoint) -> Pod {
    let outside = endpoint.outside.as_ref().map(|outside| outside.port);
    let ports = vec![Port { inside: endpoint.port, outside }];
    Pod { ports, ..Pod::of(short(&access.release.name, &endpoint.pod), 1) }
}

/// Returns the label of a storage type, with a placeholder for the size.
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
    // Standalone brokers usually run on different nodes, so draw them as one row.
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

/// Formats a size with the largest binary unit that keeps the number at or above 1.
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
