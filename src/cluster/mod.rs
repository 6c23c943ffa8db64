//! The description of one RocketMQ cluster: values resolve to a [`Cluster`], from which all manifests are rendered.
//!
//! Third-party manifests are never converted to a `Cluster`. Lint rules read a [`model::Model`] instead, which is built
//! from either values or manifests.
//!
//! **Invariant:** no field is specific to a template or an output format. Every value that a diagnostic may point at is
//! a [`Fact`].

pub(crate) mod access_control;
pub(crate) mod acl_users;
pub(crate) mod agent;
pub(crate) mod agent_command;
pub(crate) mod config;
pub(crate) mod console;
pub(crate) mod consumer_groups;
mod encryption;
mod external;
pub(crate) mod image_reference;
mod listener;
mod load_balancers;
mod members;
pub(crate) mod memory;
pub mod model;
pub mod naming;
pub(crate) mod node_ports;
pub(crate) mod publication;
pub mod reach;
mod resolve;
pub(crate) mod retention;
mod role;
pub(crate) mod samples;
pub(crate) mod scripts;
pub(crate) mod secrets;
pub(crate) mod store_size;
pub(crate) mod threads;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use console::Console;
pub(crate) use console::Login;
pub use external::External;
pub(crate) use external::ExternalAddress;
pub use listener::Listener;
pub use members::{Advertised, BrokerGroup, Member, Replication};
pub(crate) use resolve::tls_secret_command;
pub use resolve::{RequestedRelease, resolve};
pub(crate) use resolve::{certificate_command, password_command, secret_command};
pub use role::Role;
use secrets::GeneratedSecret;

pub use crate::diagnostic::fact::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::patch::Patch;
use crate::k8s::{PortRange, Quantity};
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;
use crate::values::{
    Acknowledge, Acl, Agent, Alerts, AllowedClient, AntiAffinity, ConsumerGroup, Dashboard, DnsStrategy, Gateway,
    IpFamilyPolicy, Mode, OnConfigChange, Persistence, PodMonitor, ProxyIngress, Rebuild, ServiceType, StringMap, Tls,
    Topic, Traffic, Values, Workload,
};
use crate::yaml::Node;

/// The default `--service-node-port-range` of kube-apiserver.
pub(crate) const DEFAULT_NODE_PORT_RANGE: PortRange = PortRange { first: 30000, last: 32767 };

/// The name and namespace of a cluster, as in a Helm release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Release {
    /// The prefix of every object name.
    pub(crate) name: String,
    /// The Kubernetes namespace.
    pub(crate) namespace: String,
}

/// A RocketMQ cluster on Kubernetes.
#[derive(Clone, Debug)]
#[expect(clippy::struct_field_names, reason = "RocketMQ and Kubernetes each have their own cluster")]
pub struct Cluster {
    /// The typed values. A setting that needs no source location and derives from no other is read here.
    pub(crate) values: Arc<Values>,
    /// The name and Kubernetes namespace.
    pub(crate) release: Release,
    /// Extra labels for every object.
    pub(crate) labels: StringMap,
    /// Extra annotations for every object.
    pub(crate) annotations: StringMap,
    /// RocketMQ's `brokerClusterName`.
    pub(crate) cluster_name: String,
    /// The replication mode of the broker groups.
    pub(crate) mode: Fact<Mode>,
    /// The RocketMQ version.
    pub version: Fact<Version>,
    /// The config keys that this version reads.
    pub(crate) keys: KnownKeys,
    /// True when the user accepts configurations that are known to lose acknowledged messages.
    pub(crate) accepts_data_loss: Fact<bool>,
    /// The image of name servers, brokers and tools.
    pub(crate) image: Image,
    /// The agent's settings.
    pub(crate) agent: Fact<Agent>,
    /// `agent.inImage`, if it is true.
    pub(crate) jars_in_image: Option<Fact<()>>,
    /// The DNS domain of the Kubernetes cluster.
    pub(crate) cluster_domain: String,
    /// How CoreDNS is configured to resolve the advertised names.
    pub(crate) dns_strategy: Fact<DnsStrategy>,
    /// The Kubernetes nodes, in the order in which brokers are assigned to them.
    pub(crate) nodes: Fact<Vec<ClusterNode>>,
    /// The settings for external clients.
    pub external: External,
    /// The name servers.
    pub name_servers: NameServers,
    /// The controllers, in controller mode.
    pub controllers: Option<Controllers>,
    /// The settings shared by all broker groups.
    pub brokers: Brokers,
    /// The broker groups.
    pub groups: Vec<BrokerGroup>,
    /// The proxies, if enabled.
    pub proxies: Option<Proxies>,
    /// The ACL settings, if enabled.
    pub(crate) acl: Option<Fact<Acl>>,
    /// The TLS settings, if enabled.
    pub(crate) tls: Option<Fact<Tls>>,
    /// The image, resources and Pod settings of the ACL sync and the Secrets Job, if either is rendered.
    pub(crate) acl_process: Option<Process>,
    /// True if the values set `acl.users`, even to an empty list.
    pub(crate) lists_acl_users: bool,
    /// The Secrets that a Job creates. The administrator's comes last, because the brokers start as soon as it exists.
    pub(crate) generated_secrets: Vec<GeneratedSecret>,
    /// `networkPolicy.clients`; `None` if every source may connect.
    pub(crate) allowed_clients: Option<Fact<Vec<AllowedClient>>>,
    /// The `ipFamilyPolicy` of every Service, if the values set one.
    pub(crate) ip_family_policy: Option<IpFamilyPolicy>,
    /// The size of each kind of PVC that a StorageClass provisions, with the name of that class.
    pub(crate) provisioned_claims: Vec<(Fact<Quantity>, Fact<String>)>,
    /// The resources of `rmq`'s init containers.
    pub(crate) init_resources: Resources,
    /// Whether the values ask for NetworkPolicies; `None` for the default.
    pub(crate) network_policies: Option<bool>,
    /// The size of each server's log volume in bytes.
    pub(crate) log_size_limit: Fact<u64>,
    /// RocketMQ Dashboard, if enabled.
    pub console: Option<Console>,
    /// The source of metrics.
    pub metrics: Metrics,
    /// The PodMonitor, the alerts and the Grafana dashboard.
    pub(crate) monitoring: Monitoring,
    /// The Pod for running `mqadmin`, if enabled.
    pub(crate) toolbox: Option<Process>,
    /// The Job that produces and consumes a test message.
    pub(crate) smoke_test: SmokeTest,
    /// The Job that creates topics and consumer groups, if the values declare any or a user has a test topic.
    pub(crate) topics: Option<Topics>,
    /// The user's patches for individual objects.
    pub patches: Vec<Patch>,
}

impl Cluster {
    /// Returns true if the cluster has no name servers of its own, and uses those in `namesrv.join`.
    pub(crate) fn shares_name_servers(&self) -> bool {
        *self.name_servers.replicas == 0
    }

    /// Returns true if brokers register with their own name servers and with those of another cluster.
    pub(crate) fn is_migrating(&self) -> bool {
        !self.name_servers.joined.is_empty() && !self.shares_name_servers()
    }

    /// Returns true when a controller runs inside each name server.
    pub(crate) fn has_embedded_controllers(&self) -> bool {
        self.controllers.as_ref().is_some_and(|controllers| controllers.process.is_none())
    }

    /// Returns the metrics port of a group's brokers, if they serve built-in metrics.
    ///
    /// On the host network each group needs its own port, because several groups can share a node.
    pub(crate) fn metrics_port(&self, group: &BrokerGroup) -> Option<u32> {
        let Metrics::Brokers(port) = &self.metrics else { return None };
        let group_offset = if self.external.is_on_host_network() { group.index } else { 0 };
        Some(u32::from(*port) + group_offset)
    }

    /// Returns the resources of `rmq`'s containers that belong to none of the [`processes`](Self::processes).
    pub(crate) fn helper_resources(&self) -> impl Iterator<Item = &Resources> {
        let of_acl = self.acl_process.as_ref().map(|process| &process.memory.resources);
        [&self.brokers.coordinator_resources, &self.init_resources].into_iter().chain(of_acl)
    }

    /// Returns the image, resources and Pod settings of every enabled component.
    pub(crate) fn processes(&self) -> impl Iterator<Item = &Process> {
        let exporter = match &self.metrics {
            Metrics::Exporter(exporter) => Some(&exporter.process),
            Metrics::None | Metrics::Brokers(_) => None,
        };
        let required = [&self.name_servers.process, &self.brokers.process, &self.smoke_test.process];
        let console = self.console.as_ref().map(|console| &console.process);
        let controllers = self.controllers.as_ref().and_then(|controllers| controllers.process.as_ref());
        let proxies = self.proxies.as_ref().map(|proxies| &proxies.process);
        let topics = self.topics.as_ref().map(|topics| &topics.process);
        let tools = self.toolbox.iter().chain(topics).chain(console).chain(exporter);
        required.into_iter().skip(self.shares_name_servers().into()).chain(controllers).chain(proxies).chain(tools)
    }
}

/// The image, resources and Pod settings of one component.
#[derive(Clone, Debug)]
pub struct Process {
    /// The component's role.
    pub(crate) role: Role,
    /// The full image reference.
    pub(crate) image: String,
    /// The upstream image reference, before `image.registry` is applied.
    pub(crate) origin: String,
    /// The container resources and JVM settings.
    pub(crate) memory: Memory,
    /// The user's Pod settings, such as affinity and sidecars.
    pub(crate) workload: Workload,
    /// The number of zones that the Pods are spread across, for a server.
    pub(crate) zones: Option<Fact<u32>>,
    /// The source location of each entry of `jvm.options`.
    pub(crate) jvm_option_locations: Vec<Option<Location>>,
    /// The resources of the user's init containers and sidecars.
    pub(crate) user_container_resources: Vec<Resources>,
    /// The key by which the Pods ask to join a service mesh.
    pub(crate) mesh_request: Option<Fact<&'static str>>,
}

impl Process {
    /// Returns the user's JVM options in the order in which the JVM applies them: each item of `jvm.options`, and the
    /// text of each variable that the JVM reads. `None` is a variable that has a `valueFrom`.
    pub(crate) fn user_jvm_options(&self) -> impl Iterator<Item = Option<&str>> {
        let variable = |name| self.user_variable(name).map(|variable| variable.get("value").and_then(Node::as_str));
        let options = self.memory.jvm.iter().flat_map(|jvm| &jvm.options).map(|option| Some(option.as_str()));
        let before = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"].into_iter().filter_map(variable);
        before.chain(options).chain(variable("_JAVA_OPTIONS"))
    }

    /// Returns the last item of `extraEnv` with this name.
    pub(crate) fn user_variable(&self, name: &str) -> Option<&Node> {
        self.workload.extra_env.iter().rfind(|variable| variable.get("name").and_then(Node::as_str) == Some(name))
    }
}

/// The resources of a container and the settings of its JVM.
#[derive(Clone, Debug, Default)]
pub(crate) struct Memory {
    /// Requests and limits.
    pub(crate) resources: Resources,
    /// The JVM settings; `None` if the image chooses them.
    pub(crate) jvm: Option<Jvm>,
}

/// The RocketMQ image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Image {
    /// The full reference, mirror registry included.
    pub(crate) reference: String,
    /// The upstream reference, before `image.registry` is applied.
    pub(crate) origin: String,
    /// `ROCKETMQ_HOME` in the image.
    pub(crate) home: String,
    /// The `imagePullPolicy`.
    pub(crate) pull_policy: String,
    /// The `imagePullSecrets`, which apply to every image of the cluster.
    pub(crate) pull_secrets: Vec<String>,
}

impl Image {
    /// Returns `(reference with the mirror registry, upstream reference)`.
    pub(crate) fn mirrored_and_original(&self) -> (String, String) {
        (self.reference.clone(), self.origin.clone())
    }
}

/// One node of the Kubernetes cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterNode {
    /// The value of the node's label `kubernetes.io/hostname`.
    pub(crate) name: Fact<String>,
    /// The address at which external clients reach the node.
    pub address: Fact<String>,
}

/// The memory settings and options of a JVM.
#[derive(Clone, Debug)]
pub(crate) struct Jvm {
    /// The heap size in bytes.
    pub(crate) heap: Fact<u64>,
    /// The direct memory limit in bytes, for components that use a lot of direct memory.
    pub(crate) direct: Option<Fact<u64>>,
    /// Extra JVM options, appended to those that `rmq` sets.
    pub(crate) options: Vec<String>,
}

/// Requests and limits of a container, by resource name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Resources {
    /// The resource requests.
    pub(crate) requests: BTreeMap<String, Fact<Quantity>>,
    /// The resource limits.
    pub(crate) limits: BTreeMap<String, Fact<Quantity>>,
}

/// The name servers.
#[derive(Clone, Debug)]
pub struct NameServers {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The number of replicas.
    pub(crate) replicas: Fact<u32>,
    /// The container port.
    pub(crate) port: Fact<u16>,
    /// The node port of the first name server, if exposed by node port. Further name servers use consecutive ports.
    pub first_node_port: Option<Fact<u16>>,
    /// The in-cluster addresses of all name servers, as `host:port;host:port`.
    pub address_list: Arc<str>,
    /// The name servers of another cluster (`namesrv.join`), as `host:port`. Brokers also register with them.
    pub(crate) joined: Vec<Fact<String>>,
    /// The user's config entries.
    pub(crate) config: Vec<ConfigEntry>,
}

/// The controllers: a Raft group that elects the master of each broker group.
#[derive(Clone, Debug)]
pub struct Controllers {
    /// The image, resources and Pod settings; `None` if the controllers are embedded in the name servers.
    pub process: Option<Process>,
    /// The name of the StatefulSet that runs the controllers.
    pub(crate) stateful_set: String,
    /// The number of replicas.
    pub(crate) replicas: Fact<u32>,
    /// The Raft peers, as `n0-host:port;n1-host:port`. Each controller's ID is derived from its ordinal.
    pub(crate) peers: Arc<str>,
    /// The addresses that brokers connect to, as `host:port;host:port`.
    pub address_list: Arc<str>,
    /// The size of each controller's volume.
    pub(crate) size: Quantity,
    /// The user's config entries.
    pub(crate) config: Vec<ConfigEntry>,
}

/// The settings shared by all broker groups.
#[derive(Clone, Debug)]
pub struct Brokers {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The number of brokers in each group.
    pub replicas: Fact<u32>,
    /// How many replicas must store a message before it is acknowledged.
    pub(crate) acknowledge: Fact<Acknowledge>,
    /// The number of groups.
    pub(crate) groups: Fact<u32>,
    /// The main port (`listenPort`) of the first broker in the first group.
    pub(crate) first_port: Fact<u32>,
    /// The port offset between consecutive brokers of a group.
    pub(crate) port_step: Fact<u16>,
    /// The port offset between consecutive groups.
    pub(crate) group_port_stride: Fact<u16>,
    /// The user's broker.conf entries, which are validated against the RocketMQ version.
    pub(crate) config: Vec<ConfigEntry>,
    /// The user's unvalidated broker.conf entries, for a custom image.
    pub(crate) config_unchecked: Vec<ConfigEntry>,
    /// The name of a Secret with additional broker.conf entries. May be empty.
    pub(crate) config_secret: String,
    /// Where messages are stored.
    pub(crate) persistence: Fact<Persistence>,
    /// The size of each broker's PVC in bytes, if the persistence type is `claim`.
    pub(crate) claim_size: Option<Fact<u64>>,
    /// Whether the values ask for RocketMQ's own retention, which ignores consumers.
    pub(crate) deletes_unconsumed: bool,
    /// The Pod anti-affinity between the brokers of a group.
    pub(crate) anti_affinity: Fact<AntiAffinity>,
    /// Whether a config change restarts the brokers.
    pub(crate) on_config_change: OnConfigChange,
    /// The resources of the coordinator sidecar.
    pub(crate) coordinator_resources: Resources,
    /// `broker.rollout.forward`, if it is set.
    pub(crate) forward: Option<Fact<bool>>,
    /// The expected load.
    pub(crate) traffic: Fact<Traffic>,
    /// The existing PVC of each broker group that has one.
    pub(crate) existing_claims: BTreeMap<u32, Fact<String>>,
    /// The entry of `broker.rebuild` for each broker group that has one.
    pub(crate) rebuilds: BTreeMap<u32, Rebuild>,
}

/// A key of broker.conf with its value.
#[derive(Clone, Debug)]
pub(crate) struct ConfigEntry {
    /// The key, with its location.
    pub(crate) key: Fact<String>,
    /// The value as a string, with its location.
    pub(crate) value: Fact<String>,
}

/// The config keys that a RocketMQ version reads.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KnownKeys {
    /// The table of keys.
    pub(crate) table: Table,
    /// True if the table is for exactly this version. If false, a key missing from the table may still be valid.
    pub(crate) exact: bool,
}

/// The proxies. They are interchangeable: every replica can serve every client.
#[derive(Clone, Debug)]
pub struct Proxies {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The number of replicas.
    pub(crate) replicas: Fact<u32>,
    /// The gRPC node port, if the Service is of type NodePort.
    pub node_port: Option<Fact<u16>>,
    /// The remoting port. Proxies advertise the port that they listen on, so the node port has the same number.
    pub(crate) remoting_port: Fact<u16>,
    /// The type of the Service.
    pub(crate) service: Fact<ServiceType>,
    /// The external address, for clients outside Kubernetes; `None` if it is unknown or the proxies are not exposed.
    pub(crate) entrance: Option<ExternalAddress>,
    /// The host that proxies advertise to all remoting clients, in-cluster or external.
    pub(crate) remoting_host: String,
    /// The user's config entries.
    pub(crate) config: Vec<ConfigEntry>,
    /// The Ingress, if the values set a host for it.
    pub(crate) ingress: Option<Fact<ProxyIngress>>,
    /// The Gateway, if the values set a host for it.
    pub(crate) gateway: Option<Fact<Gateway>>,
}

/// The source of metrics.
#[derive(Clone, Debug)]
pub enum Metrics {
    /// Metrics are disabled or unavailable.
    None,
    /// Each broker serves its built-in metrics on this port.
    Brokers(u16),
    /// An exporter collects metrics from the brokers.
    Exporter(Box<Exporter>),
}

/// The objects for Prometheus and Grafana. Each is rendered only if it is enabled.
#[derive(Clone, Debug)]
pub(crate) struct Monitoring {
    /// The metrics port, if metrics are enabled.
    pub(crate) port: Fact<u16>,
    /// The PodMonitor.
    pub(crate) pod_monitor: Fact<PodMonitor>,
    /// The PrometheusRule with the alerts.
    pub(crate) alerts: Fact<Alerts>,
    /// The Grafana dashboard.
    pub(crate) dashboard: Fact<Dashboard>,
}

/// The metrics exporter, for RocketMQ versions that have no built-in metrics.
#[derive(Clone, Debug)]
pub struct Exporter {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The container port.
    pub(crate) port: u16,
}

/// The Job that produces and consumes a test message.
#[derive(Clone, Debug)]
pub(crate) struct SmokeTest {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The time limit for the whole smoke test, in seconds.
    pub(crate) timeout: u32,
}

/// The Job that creates topics and consumer groups.
#[derive(Clone, Debug)]
#[expect(clippy::struct_field_names, reason = "the Job is named after its main content")]
pub(crate) struct Topics {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The topics that must exist.
    pub(crate) topics: Vec<Topic>,
    /// The declared consumer groups: those in `groups`, and then those that only an ACL rule names.
    pub(crate) groups: Vec<ConsumerGroup>,
    /// The test topics and consumer groups of the ACL users.
    pub(crate) samples: Vec<samples::Sample>,
    /// The names of the topics to delete.
    pub(crate) absent_topics: Vec<String>,
    /// The names of the consumer groups to delete.
    pub(crate) absent_groups: Vec<String>,
}
