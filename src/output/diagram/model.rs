//! The model of a diagram, and its construction from values.

use crate::clients::connectivity::Connectivity;
use crate::cluster::model::WriteQuorum;
use crate::cluster::reach::{Access, Endpoint, Position, Reach, Verdict};
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Severity};
use crate::i18n::{Language, Localized};
use crate::k8s::size::{Scaled, scale};
use crate::values::{AntiAffinity, Mode, PersistenceType};

use super::hops::diagram_client;
use super::labels;
use super::outage::Outage;
use super::zones::zone_name;

/// The content of a cluster diagram, independent of its layout.
#[derive(Clone, Debug, Default)]
pub struct Diagram {
    /// The cluster name, which is the prefix of its Pod names. It may be empty for third-party manifests.
    pub(crate) name: String,
    pub(super) namespace: Option<String>,
    pub(super) version: Option<String>,
    pub(super) replication: Option<Replication>,
    /// The nodes, one column each.
    pub(super) nodes: Vec<Node>,
    /// The number of zones, or 0 if the values do not set `zones`.
    pub(super) zone_count: usize,
    /// The number of nodes that the spread across zones needs, or 0 without zones.
    pub(super) zoned_node_count: usize,
    /// True if no anti-affinity spreads the brokers of a group across nodes.
    pub(super) may_share_node: bool,
    /// False for a diagram of a single `broker.conf`, which has no node information.
    pub(super) has_placement: bool,
    /// The name servers and the controllers, one row each.
    pub(super) rows: Vec<Row>,
    pub(super) groups: BrokerGroups,
    /// Pods that can run on any node, such as proxies.
    pub(super) unpinned: Vec<Pod>,
    /// One entry per client position, in the order of [`CLIENT_POSITIONS`].
    pub(super) clients: Vec<Client>,
    /// Warnings and errors that concern no single Pod. The field path of a finding decides which row shows it.
    pub(super) findings: Vec<Diagnostic>,
    /// The names of the zones, nodes and Pods whose failure is simulated.
    pub(super) failed: Vec<String>,
}

/// The number of replicas of each message, and how many brokers can fail without stopping producers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Replication {
    pub(super) count: u32,
    pub(super) tolerated_failures: u32,
    pub(super) has_failover: bool,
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
    pub(super) title: Localized,
    pub(super) pods: Vec<Pod>,
}

/// A Pod, or several identical replicas drawn as one box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pod {
    /// The Pod name without the cluster name prefix.
    pub(super) name: String,
    /// The number of replicas that the box represents.
    pub(super) count: u32,
    pub(super) ports: Vec<Port>,
    /// The column of the Pod's node. Defaults to the Pod's index in its row.
    pub(super) column: Option<usize>,
    /// The findings about this Pod, most severe first.
    pub(super) findings: Vec<PodFinding>,
    pub(super) role_change: Option<RoleChange>,
}

/// How the role of a broker changes in a simulated failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RoleChange {
    /// The broker was the master, and has failed.
    Demoted,
    /// The broker becomes the master.
    Promoted,
}

/// A finding about one Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PodFinding {
    pub(super) code: Code,
    pub(super) severity: Severity,
    pub(super) message: String,
    /// The source line of the finding.
    pub(super) line: usize,
}

impl PodFinding {
    /// Converts diagnostics with their line numbers: errors first, then warnings. Infos are dropped.
    pub(super) fn from_diagnostics(findings: &[(&Diagnostic, usize)]) -> Vec<Self> {
        let with_severity = |severity| findings.iter().filter(move |(finding, _)| finding.severity == severity);
        let convert = |(finding, line): &(&Diagnostic, usize)| Self {
            code: finding.code,
            severity: finding.severity,
            message: finding.message.to_string(),
            line: *line,
        };
        with_severity(Severity::Error).chain(with_severity(Severity::Warning)).map(convert).collect()
    }
}

impl Pod {
    pub(super) fn new(name: String, count: u32) -> Self {
        Self { name, count, ports: Vec::new(), column: None, findings: Vec::new(), role_change: None }
    }

    /// Returns the name, followed by the replica count if there are several replicas.
    pub(super) fn label(&self) -> String {
        if self.count == 1 { self.name.clone() } else { format!("{} ×{}", self.name, self.count) }
    }
}

/// A container port, with its external port if it is exposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Port {
    pub(super) container: u32,
    pub(super) external: Option<u32>,
}

/// The broker groups. The diagram shows the same settings for all of them.
#[derive(Clone, Debug, Default)]
pub(super) struct BrokerGroups {
    /// The replication mode, if it is known and the same for all groups.
    pub(super) mode: Option<Mode>,
    /// The brokers of each group.
    pub(super) brokers: Vec<Vec<Pod>>,
    /// The label of the storage type, and the storage size of one broker in bytes.
    pub(super) store: Option<(Localized, Option<u64>)>,
    /// The memory request of one broker, in bytes.
    pub(super) memory: Option<u64>,
}

/// The connectivity of the clients in one location, such as another namespace.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) position: Position,
    pub(super) verdict: Verdict,
    /// True if the verdict depends on an unchecked setting, or if it holds only for some clients.
    pub(super) is_uncertain: bool,
    /// The number of DNS names that need manual configuration.
    pub(super) unconfigured_names: usize,
    /// The labels of the two hops: the route lookup, then the connection to a broker.
    pub(super) hops: [Localized; 2],
    /// An error or simulated failure that is shown instead of the connectivity verdict.
    pub(super) outage: Option<Outage>,
}

/// The maximum number of standalone brokers that are drawn in one row.
pub(super) const MAX_STANDALONE_IN_ROW: usize = 4;

/// All client positions: the two that are drawn above the cluster, then the two below it.
pub(super) const CLIENT_POSITIONS: [Position; 4] =
    [Position::Outside, Position::OtherCluster, Position::SameNamespace, Position::OtherNamespace];

impl BrokerGroups {
    /// Returns true if the brokers of a group replicate their messages.
    pub(super) fn is_replicated(&self) -> bool {
        self.mode.is_some_and(|mode| mode != Mode::Standalone)
    }
}

impl Diagram {
    /// Builds the diagram of a cluster, and marks each finding in the row that it concerns.
    pub fn from_cluster(cluster: &Cluster, findings: &Diagnostics) -> Self {
        let access = Access::from(cluster);
        let pods = |role| -> Vec<Pod> {
            let all = access.endpoints.iter().chain(&access.services).filter(|endpoint| endpoint.role == role);
            all.map(|endpoint| diagram_pod(&access, endpoint)).collect()
        };
        let name_servers = if cluster.has_embedded_controllers() {
            labels::NAME_SERVERS_WITH_CONTROLLERS
        } else {
            labels::NAME_SERVERS
        };
        let rows = [(Role::NameServer, name_servers), (Role::Controller, labels::CONTROLLERS)];
        let rows = rows.map(|(role, title)| Row { role, title, pods: pods(role) });
        // This function does not evaluate patches or load balancer source ranges. If the cluster has either, the
        // clients are marked as uncertain. `Self::with_connectivity` provides the checked verdicts.
        let is_restricted = !cluster.patches.is_empty() || !cluster.external.load_balancer.source_ranges.is_empty();
        let unchecked_client = |position| {
            let reach = access.reach(position);
            diagram_client(&access, &Reach { is_unsure: reach.is_unsure || is_restricted, ..reach })
        };
        Self {
            name: cluster.release.name.clone(),
            namespace: Some(cluster.release.namespace.clone()),
            version: Some(cluster.version.to_string()),
            replication: Some(cluster_replication(cluster)),
            nodes: cluster.nodes.iter().map(diagram_node).collect(),
            may_share_node: cluster.nodes.is_empty() && fits_one_node(cluster),
            has_placement: true,
            rows: rows.into_iter().filter(|row| !row.pods.is_empty()).collect(),
            groups: diagram_groups(cluster, &pods(Role::Broker)),
            unpinned: unpinned_pods(cluster, &access),
            clients: CLIENT_POSITIONS.map(unchecked_client).into(),
            findings: findings
                .iter()
                .filter(|finding| finding.severity > Severity::Info && finding.path.is_some())
                .cloned()
                .collect(),
            ..Self::default()
        }
        .with_zones_of(cluster)
    }

    /// Replaces each client's verdict with the result of `rmq addresses --from`.
    /// That command also checks Services and NetworkPolicies.
    #[must_use]
    pub fn with_connectivity(mut self, connectivity: &Connectivity) -> Self {
        for current in &mut self.clients {
            let checked = diagram_client(&connectivity.access, &connectivity.answer(current.position).reach);
            *current = Client { outage: current.outage, ..checked };
        }
        self
    }

    /// Returns the number of columns: enough for all nodes, for all zones and for the largest broker group.
    /// If the input names no nodes, there are also enough columns for all name servers and for all controllers.
    pub(super) fn column_count(&self) -> usize {
        let largest_group = self.groups.brokers.iter().map(Vec::len).max().unwrap_or(0);
        let longest_row = self.rows.iter().map(|row| row.pods.len()).max().unwrap_or(0);
        let node_columns = if self.nodes.is_empty() { longest_row } else { self.nodes.len() };
        largest_group.max(node_columns).max(self.zoned_node_count).max(1)
    }

    /// Returns the number of nodes that the diagram shows.
    pub(super) fn node_count(&self) -> usize {
        if self.may_share_node { 1 } else { self.column_count() }
    }

    /// Returns the index of a Pod's node, given the Pod and its index in its row.
    pub(super) fn node_index(&self, (index, pod): (usize, &Pod)) -> usize {
        pod.column.unwrap_or(index) % self.node_count()
    }

    /// Returns the name that identifies a node in a simulated failure. Unnamed nodes are `node 1`, `node 2` and so on.
    pub(super) fn node_name(&self, node_index: usize) -> String {
        self.nodes.get(node_index).map_or_else(|| format!("node {}", node_index + 1), |node| node.name.clone())
    }

    /// Returns the display name of the node or zone `name`, or `None` if the diagram has neither.
    pub fn label(&self, name: &str, language: Language) -> Option<String> {
        let node_index = (0..self.node_count()).find(|node_index| self.node_name(*node_index) == name);
        let zone = (0..self.zone_count).find(|zone| zone_name(*zone) == name);
        node_index.map(|node| self.node_label(node, language)).or(zone.map(|zone| self.zone_label(zone, language)))
    }

    /// Returns the display name of a node. For an unnamed node, this is a translation of `node 1`, `node 2` and so on.
    pub(super) fn node_label(&self, node_index: usize, language: Language) -> String {
        let unnamed = || labels::NODE.format(language, &[&(node_index + 1).to_string()]);
        self.nodes.get(node_index).map_or_else(unnamed, |node| node.name.clone())
    }

    /// Returns the name of a Pod with the cluster name prefix.
    pub(super) fn pod_name(&self, pod: &Pod) -> String {
        if self.name.is_empty() { pod.name.clone() } else { format!("{}-{}", self.name, pod.name) }
    }

    /// Returns the RocketMQ version and the namespace, as far as they are known.
    pub(super) fn subtitle(&self, language: Language) -> String {
        match (&self.version, &self.namespace) {
            (Some(version), Some(namespace)) => labels::VERSION_AND_NAMESPACE.format(language, &[version, namespace]),
            (None, Some(namespace)) => labels::NAMESPACE_ONLY.format(language, &[namespace]),
            (Some(version), None) => format!("RocketMQ {version}"),
            (None, None) => "RocketMQ".to_owned(),
        }
    }
}

impl Replication {
    /// Computes how many failures a group of `count` brokers tolerates.
    ///
    /// Failover needs `min_acks` remaining brokers. In controller mode, it also needs a quorum of the `controllers`.
    pub(super) fn new(mode: Mode, count: u32, min_acks: u32, controllers: Option<u32>) -> Self {
        let has_failover = matches!(mode, Mode::Dledger | Mode::Controller);
        let spare_brokers = if has_failover { count.saturating_sub(min_acks) } else { 0 };
        let spare_controllers = match controllers {
            Some(controllers) if mode == Mode::Controller => controllers.saturating_sub(1) / 2,
            _ => u32::MAX,
        };
        Self { count, tolerated_failures: spare_brokers.min(spare_controllers), has_failover }
    }

    pub(super) fn text(self, language: Language) -> String {
        let (count, tolerated_failures) = (self.count.to_string(), self.tolerated_failures.to_string());
        match (self.count, self.tolerated_failures) {
            (1, _) => labels::SINGLE_REPLICA.text(language).to_owned(),
            _ if !self.has_failover => labels::REPLICAS_WITHOUT_FAILOVER.format(language, &[&count]),
            (_, 0) => labels::REPLICAS_TOLERATE_NONE.format(language, &[&count]),
            (_, 1) => labels::REPLICAS_TOLERATE_ONE.format(language, &[&count]),
            _ => labels::REPLICAS_TOLERATE_MANY.format(language, &[&count, &tolerated_failures]),
        }
    }
}

/// Returns true if anti-affinity lets all brokers share a node, or if a standalone cluster has a single broker.
fn fits_one_node(cluster: &Cluster) -> bool {
    let is_single = *cluster.mode == Mode::Standalone && cluster.groups.len() == 1;
    is_single || *cluster.brokers.anti_affinity == AntiAffinity::None
}

/// Returns the replica count and fault tolerance of the cluster's broker groups.
fn cluster_replication(cluster: &Cluster) -> Replication {
    let controllers = cluster.controllers.as_ref().map(|controllers| *controllers.replicas);
    let min_acks = WriteQuorum::from(cluster).needs;
    Replication::new(*cluster.mode, *cluster.brokers.replicas, min_acks, controllers)
}

fn diagram_node(node: &crate::cluster::ClusterNode) -> Node {
    Node { name: node.name.value.clone(), address: node.address.value.clone() }
}

/// Strips the cluster name prefix from a Pod name.
pub(super) fn strip_cluster_name(cluster: &str, name: &str) -> String {
    name.strip_prefix(cluster).and_then(|rest| rest.strip_prefix('-')).unwrap_or(name).to_owned()
}

fn diagram_pod(access: &Access, endpoint: &Endpoint) -> Pod {
    let external = endpoint.outside.as_ref().map(|outside| outside.port);
    let ports = vec![Port { container: endpoint.port, external }];
    Pod { ports, ..Pod::new(strip_cluster_name(&access.release.name, &endpoint.pod), 1) }
}

/// Returns the label of a storage type, with a placeholder for the size.
pub(super) fn storage_label(kind: PersistenceType) -> Localized {
    match kind {
        PersistenceType::Claim => labels::VOLUME,
        PersistenceType::Local | PersistenceType::HostPath => labels::DIRECTORY,
        PersistenceType::EmptyDir => labels::EPHEMERAL,
    }
}

/// Splits `brokers`, which lists all broker Pods in group order, into the rows of the diagram.
fn diagram_groups(cluster: &Cluster, brokers: &[Pod]) -> BrokerGroups {
    let persistence = &cluster.brokers.persistence;
    let memory = cluster.brokers.process.memory.resources.requests.get("memory");
    let group_size = cluster.groups.first().map_or(1, |group| group.members.len()).max(1);
    // Standalone brokers usually run on different nodes, so draw them as one row.
    let is_single_row =
        *cluster.mode == Mode::Standalone && cluster.nodes.is_empty() && brokers.len() <= MAX_STANDALONE_IN_ROW;
    let row_length = if is_single_row { brokers.len() } else { group_size };
    BrokerGroups {
        mode: Some(*cluster.mode),
        brokers: brokers.chunks(row_length).map(<[Pod]>::to_vec).collect(),
        store: Some((storage_label(persistence.r#type), Some(persistence.size.units()))),
        memory: memory.map(|memory| memory.units()),
    }
}

/// Returns the Pods that are drawn outside the node columns: proxies, dashboard, exporter and toolbox.
fn unpinned_pods(cluster: &Cluster, access: &Access) -> Vec<Pod> {
    let ports = |role| -> Vec<Port> {
        let endpoints = access.services.iter().filter(|endpoint| endpoint.role == role);
        endpoints.flat_map(|endpoint| diagram_pod(access, endpoint).ports).collect()
    };
    let workload_pod = |role: Role, name: String, count: u32| Pod {
        ports: ports(role),
        ..Pod::new(strip_cluster_name(&access.release.name, &name), count)
    };
    let release = &cluster.release.name;
    let proxies =
        cluster.proxies.iter().map(|workload| workload_pod(Role::Proxy, naming::proxies(release), *workload.replicas));
    let console_replicas = cluster.console.as_ref().map(|console| *console.replicas);
    let console = console_replicas.map(|replicas| workload_pod(Role::Console, naming::console(release), replicas));
    let is_exporter = matches!(cluster.metrics, crate::cluster::Metrics::Exporter(_));
    let exporter = is_exporter.then(|| workload_pod(Role::Exporter, naming::exporter(release), 1));
    let toolbox = cluster.toolbox.iter().map(|_| workload_pod(Role::Toolbox, naming::toolbox(release), 1));
    proxies.chain(console).chain(exporter).chain(toolbox).collect()
}

/// Formats a size with the largest binary unit that keeps the number at or above 1, such as `1.5Gi` or `20Gi`.
/// The number is rounded down, and has one decimal only below 10.
pub(super) fn format_bytes(bytes: u64) -> String {
    match scale(bytes) {
        None => bytes.to_string(),
        Some(Scaled { whole, tenth, unit }) if whole < 10 && tenth > 0 => format!("{whole}.{tenth}{unit}"),
        Some(Scaled { whole, unit, .. }) => format!("{whole}{unit}"),
    }
}
