//! One RocketMQ cluster on Kubernetes: values become a [`Cluster`], of which everything is rendered.
//!
//! The manifests of others never become one. What checks read of both is a [`model::Model`].
//!
//! **Invariant:** no field is a template's or an output format's business; a fact that a check may point at is a
//! [`Fact`].

pub(crate) mod agent;
mod console;
mod encryption;
mod external;
mod fact;
pub mod image_reference;
mod listener;
mod members;
pub mod model;
pub mod naming;
pub mod node_ports;
pub mod reach;
mod resolve;
mod role;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use console::{Console, Login};
pub use external::{Entrance, External};
pub use fact::Fact;
pub use listener::Listener;
pub use members::{Advertised, BrokerGroup, Member, Replication};
pub use resolve::{RequestedRelease, certificate_command, password_command, resolve, secret_command};
pub use role::Role;

/// Where the first release had it: programs may name it so.
#[cfg(not(test))]
#[doc(hidden)]
pub use crate::compat::cluster::*;

use crate::k8s::patch::Patch;
use crate::k8s::{PortRange, Quantity};
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;
use crate::values::{
    Acknowledge, Acl, Alerts, AntiAffinity, ConsumerGroup, Coordinator, Dashboard, DnsStrategy, Mode, OnConfigChange,
    Pairs, Persistence, PodMonitor, ServiceType, Tls, Topic, Workload,
};

/// The node ports that kube-apiserver gives out unless it is told otherwise.
pub const DEFAULT_NODE_PORT_RANGE: PortRange = PortRange { first: 30000, last: 32767 };

/// The Helm release, or what stands for it: a name and a Kubernetes namespace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Release {
    /// The prefix of every object name.
    pub name: String,
    /// The Kubernetes namespace.
    pub namespace: String,
}

/// A RocketMQ cluster on Kubernetes.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// Name and Kubernetes namespace.
    pub release: Release,
    /// What every object gets beside its own labels.
    pub labels: Pairs,
    /// What every object gets beside its own annotations.
    pub annotations: Pairs,
    /// RocketMQ's own `brokerClusterName`.
    pub cluster_name: String,
    /// How the members of a broker group stay equal.
    pub mode: Fact<Mode>,
    /// The RocketMQ version.
    pub version: Fact<Version>,
    /// The config keys that this version reads.
    pub keys: KnownKeys,
    /// True when the user accepts configurations that are known to lose acknowledged messages.
    pub accepts_data_loss: Fact<bool>,
    /// The image of name servers, brokers and tools.
    pub image: Image,
    /// The time zone of every process: `deleteWhen` is read in it.
    pub timezone: String,
    /// The DNS domain of the Kubernetes cluster.
    pub cluster_domain: String,
    /// How the cluster DNS is made to answer the names that are advertised.
    pub dns_strategy: Fact<DnsStrategy>,
    /// The nodes, in the order of the members that belong to them.
    pub nodes: Fact<Vec<ClusterNode>>,
    /// How clients outside come in.
    pub external: External,
    /// The registry of routes.
    pub name_servers: NameServers,
    /// What elects the masters, in controller mode.
    pub controllers: Option<Controllers>,
    /// What all broker groups have in common.
    pub brokers: Brokers,
    /// The broker groups.
    pub groups: Vec<BrokerGroup>,
    /// What speaks gRPC to clients.
    pub proxies: Option<Proxies>,
    /// Who may do what, where accounts are needed.
    pub acl: Option<Fact<Acl>>,
    /// The certificates, where TLS is spoken.
    pub tls: Option<Fact<Tls>>,
    /// True when Pods name their user and group; else the platform gives them some.
    pub has_fixed_ids: bool,
    /// True when Pods take only the connections that they need.
    pub has_network_policies: bool,
    /// Logging of RocketMQ's own servers.
    pub logs: Logs,
    /// The web console.
    pub console: Option<Console>,
    /// Where metrics come from.
    pub metrics: Metrics,
    /// What is made of them.
    pub monitoring: Monitoring,
    /// The Pod for `mqadmin`.
    pub toolbox: Option<Process>,
    /// The Job that sends a message and reads it back.
    pub smoke_test: SmokeTest,
    /// The Job that makes topics and groups of consumers, where the values have any.
    pub topics: Option<Topics>,
    /// What the user changes in single objects.
    pub patches: Vec<Patch>,
}

impl Cluster {
    /// Returns true when a controller runs inside each name server.
    pub fn has_embedded_controllers(&self) -> bool {
        self.controllers.as_ref().is_some_and(|controllers| controllers.process.is_none())
    }

    /// Returns the port at which the brokers of a group show their metrics, if they do.
    ///
    /// Brokers of several groups share the network of a node.
    pub fn metrics_port(&self, group: &BrokerGroup) -> Option<u32> {
        let Metrics::Brokers(port) = &self.metrics else { return None };
        Some(u32::from(*port) + if self.external.is_on_host_network() { group.index } else { 0 })
    }

    /// Returns every program that is rendered.
    pub fn processes(&self) -> impl Iterator<Item = &Process> {
        let exporter = match &self.metrics {
            Metrics::Exporter(exporter) => Some(&exporter.process),
            Metrics::None | Metrics::Brokers(_) => None,
        };
        let always = [&self.name_servers.process, &self.brokers.process, &self.smoke_test.process];
        let console = self.console.as_ref().map(|console| &console.process);
        let controllers = self.controllers.as_ref().and_then(|controllers| controllers.process.as_ref());
        let proxies = self.proxies.as_ref().map(|proxies| &proxies.process);
        let topics = self.topics.as_ref().map(|topics| &topics.process);
        let others = topics.into_iter().chain(console).chain(exporter);
        always.into_iter().chain(controllers).chain(proxies).chain(&self.toolbox).chain(others)
    }
}

/// A program in Pods of its own, with what the user may say of them.
#[derive(Clone, Debug)]
pub struct Process {
    /// What it does.
    pub role: Role,
    /// The full image reference.
    pub image: String,
    /// The reference without the mirror registry.
    pub origin: String,
    /// What it asks for and may have.
    pub memory: Memory,
    /// Kubernetes knobs.
    pub workload: Workload,
}

/// What a container asks for and may have, and the JVM in it.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// Requests and limits.
    pub resources: Resources,
    /// The memory of Java and its options; nothing where the image chooses them.
    pub jvm: Option<Jvm>,
}

/// The image of RocketMQ itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Image {
    /// The full reference, mirror registry included.
    pub reference: String,
    /// The reference without the mirror registry.
    pub origin: String,
    /// `ROCKETMQ_HOME` in the image.
    pub home: String,
    /// When the kubelet pulls it.
    pub pull_policy: String,
    /// The Secrets that it is pulled with, for every image of the cluster.
    pub pull_secrets: Vec<String>,
}

impl Image {
    /// Returns both references.
    fn pair(&self) -> (String, String) {
        (self.reference.clone(), self.origin.clone())
    }
}

/// One node of the Kubernetes cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterNode {
    /// The value of its label `kubernetes.io/hostname`.
    pub name: Fact<String>,
    /// How clients outside reach it.
    pub address: Fact<String>,
}

/// A Java process: its memory and its options.
#[derive(Clone, Debug)]
pub struct Jvm {
    /// Heap in bytes.
    pub heap: Fact<u64>,
    /// Direct memory in bytes, where the process uses much of it.
    pub direct: Option<Fact<u64>>,
    /// Further options, after those that `rmq` writes.
    pub options: Vec<String>,
}

/// Requests and limits of a container, by resource name.
#[derive(Clone, Debug, Default)]
pub struct Resources {
    /// What the scheduler reserves.
    pub requests: BTreeMap<String, Fact<Quantity>>,
    /// What the kernel enforces.
    pub limits: BTreeMap<String, Fact<Quantity>>,
}

/// The name servers.
#[derive(Clone, Debug)]
pub struct NameServers {
    /// Their program.
    pub process: Process,
    /// How many.
    pub replicas: Fact<u32>,
    /// The port that each listens on.
    pub port: Fact<u16>,
    /// The node port of the first one, when each has one; the others follow.
    pub first_node_port: Option<Fact<u16>>,
    /// All of them as `host:port;host:port`, by names that the Pods' own DNS knows.
    pub address_list: Arc<str>,
    /// Those of another cluster, as `host:port`, at which the brokers register too.
    pub joined: Vec<Fact<String>>,
}

/// The controllers: a Raft group that elects the master of each broker group.
#[derive(Clone, Debug)]
pub struct Controllers {
    /// Their program; nothing where one runs inside each name server.
    pub process: Option<Process>,
    /// The StatefulSet of their Pods.
    pub stateful_set: String,
    /// How many.
    pub replicas: Fact<u32>,
    /// All of them as `n0-host:port;n1-host:port`: each finds itself by its ordinal.
    pub peers: Arc<str>,
    /// All of them as `host:port;host:port`, for brokers.
    pub address_list: Arc<str>,
    /// The size of the volume of each.
    pub size: Quantity,
}

/// What all broker groups have in common.
#[derive(Clone, Debug)]
pub struct Brokers {
    /// Their program.
    pub process: Process,
    /// Members of each group.
    pub replicas: Fact<u32>,
    /// When a message counts as stored.
    pub acknowledge: Fact<Acknowledge>,
    /// Number of groups.
    pub groups: Fact<u32>,
    /// The main port of the first member of the first group.
    pub first_port: Fact<u32>,
    /// The distance between the ports of two members.
    pub port_step: Fact<u16>,
    /// The distance between the first ports of two groups.
    pub group_port_stride: Fact<u16>,
    /// Keys of broker.conf that the user set, checked for the version.
    pub config: Vec<ConfigEntry>,
    /// Keys of broker.conf that the user set for a custom image.
    pub config_unchecked: Vec<ConfigEntry>,
    /// The Secret with more of broker.conf; empty where there is none.
    pub config_secret: String,
    /// Where messages are stored.
    pub persistence: Fact<Persistence>,
    /// The size of the claim of each, in bytes, where there are claims.
    pub claim_size: Option<Fact<u64>>,
    /// Whether members of a group may share a node.
    pub anti_affinity: Fact<AntiAffinity>,
    /// What a changed configuration does.
    pub on_config_change: OnConfigChange,
    /// The coordinator container beside each of them.
    pub coordinator: Coordinator,
}

/// A key of broker.conf with its value.
#[derive(Clone, Debug)]
pub struct ConfigEntry {
    /// The key, at the place of the key.
    pub key: Fact<String>,
    /// The value as text, at the place of the value.
    pub value: Fact<String>,
}

/// The config keys that a RocketMQ version reads.
#[derive(Clone, Copy, Debug)]
pub struct KnownKeys {
    /// The table.
    pub table: Table,
    /// False when the table is of an older version, so that a key it lacks may be a new one.
    pub exact: bool,
}

/// The proxies: any of them serves any client.
#[derive(Clone, Debug)]
pub struct Proxies {
    /// Their program.
    pub process: Process,
    /// How many.
    pub replicas: Fact<u32>,
    /// The node port for gRPC, when they have node ports.
    pub node_port: Option<Fact<u16>>,
    /// Where they speak remoting. RocketMQ sends clients to the port on which a proxy listens, so a node port is the same.
    pub remoting_port: Fact<u16>,
    /// How they are reached.
    pub service: Fact<ServiceType>,
    /// Where clients outside come in, if they can.
    pub entrance: Option<Entrance>,
    /// The host to which RocketMQ sends clients that speak remoting, from wherever they come.
    pub remoting_host: String,
}

/// Logging of RocketMQ's own servers.
#[derive(Clone, Debug)]
pub struct Logs {
    /// True when log lines also go to standard output.
    pub stdout: bool,
    /// The size of the log volume in bytes.
    pub size_limit: Fact<u64>,
}

/// Where metrics come from.
#[derive(Clone, Debug)]
pub enum Metrics {
    /// From nowhere.
    None,
    /// From every broker itself, on this port.
    Brokers(u16),
    /// From one exporter that asks the brokers.
    Exporter(Box<Exporter>),
}

/// What Prometheus and Grafana are given; each part is rendered when it is enabled.
#[derive(Clone, Debug)]
pub struct Monitoring {
    /// Where servers serve their metrics, if they do.
    pub port: Fact<u16>,
    /// How Prometheus finds the servers.
    pub pod_monitor: Fact<PodMonitor>,
    /// The alerts.
    pub alerts: Fact<Alerts>,
    /// The dashboard.
    pub dashboard: Fact<Dashboard>,
}

/// The metrics exporter for versions without built-in metrics.
#[derive(Clone, Debug)]
pub struct Exporter {
    /// Its program.
    pub process: Process,
    /// The port that it listens on.
    pub port: u16,
}

/// The Job that sends a message and reads it back.
#[derive(Clone, Debug)]
pub struct SmokeTest {
    /// Its program.
    pub process: Process,
    /// Seconds until it gives up.
    pub timeout: u32,
}

/// The Job that makes topics and groups of consumers.
#[derive(Clone, Debug)]
pub struct Topics {
    /// Its program.
    pub process: Process,
    /// The topics.
    pub topics: Vec<Topic>,
    /// The groups of consumers.
    pub groups: Vec<ConsumerGroup>,
}
