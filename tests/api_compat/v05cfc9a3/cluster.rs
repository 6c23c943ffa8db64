//! The released API of `cluster`.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::Arc;

use rmq::cluster;
use rmq::cluster::model::{Acknowledged, Model};
use rmq::cluster::reach::Access;
use rmq::cluster::{
    Advertised, BrokerGroup, Brokers, Cluster, ClusterNode, ConfigEntry, Console, Controllers, Entrance, Exporter,
    External, Fact, Image, Jvm, KnownKeys, Listener, Login, Logs, Member, Memory, Metrics, Monitoring, NameServers,
    Process, Proxies, Release, Replication, RequestedRelease, Resources, Role, SmokeTest, Topics,
};
use rmq::diagnostic::{Code, Diagnostic, Report, Sentence, Severity};
use rmq::patches::Patch;
use rmq::rocketmq::Version;
use rmq::rocketmq::keys::Table;
use rmq::settings::{PortRange, Quantity};
use rmq::source::Location;
use rmq::values::{
    Acknowledge, Acl, Alerts, AntiAffinity, ConsumerGroup, Coordinator, Dashboard, DnsStrategy, Exposure, Ingress,
    LoadBalancer, Loaded, Mode, OnConfigChange, Pairs, Persistence, PodMonitor, ServiceType, Tls, Topic, Workload,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    BrokerGroup {
        index: u32, stateful_set: String, broker_name: Fact<String>, replication: Replication, store_path: String,
        uid: i64, copy_port: u32, members: Vec<Member>,
    }
    Brokers {
        process: Process, replicas: Fact<u32>, acknowledge: Fact<Acknowledge>, groups: Fact<u32>, first_port: Fact<u32>,
        port_step: Fact<u16>, group_port_stride: Fact<u16>, config: Vec<ConfigEntry>,
        config_unchecked: Vec<ConfigEntry>, config_secret: String, persistence: Fact<Persistence>,
        claim_size: Option<Fact<u64>>, anti_affinity: Fact<AntiAffinity>, on_config_change: OnConfigChange,
        coordinator: Coordinator,
    }
    Cluster {
        release: Release, labels: Pairs, annotations: Pairs, cluster_name: String, mode: Fact<Mode>,
        version: Fact<Version>, keys: KnownKeys, accepts_data_loss: Fact<bool>, image: Image, timezone: String,
        cluster_domain: String, dns_strategy: Fact<DnsStrategy>, nodes: Fact<Vec<ClusterNode>>, external: External,
        name_servers: NameServers, controllers: Option<Controllers>, brokers: Brokers, groups: Vec<BrokerGroup>,
        proxies: Option<Proxies>, acl: Option<Fact<Acl>>, tls: Option<Fact<Tls>>, has_fixed_ids: bool,
        has_network_policies: bool, logs: Logs, console: Option<Console>, metrics: Metrics, monitoring: Monitoring,
        toolbox: Option<Process>, smoke_test: SmokeTest, topics: Option<Topics>, patches: Vec<Patch>,
    }
    ClusterNode { name: Fact<String>, address: Fact<String> }
    ConfigEntry { key: Fact<String>, value: Fact<String> }
    Console {
        process: Process, replicas: Fact<u32>, port: u16, service: Fact<ServiceType>, node_port: Option<Fact<u16>>,
        ingress: Option<Fact<Ingress>>, login: Login, open: bool,
    }
    Controllers {
        process: Option<Process>, stateful_set: String, replicas: Fact<u32>, peers: Arc<str>, address_list: Arc<str>,
        size: Quantity,
    }
    Entrance { at: String, address: String, is_node: bool }
    Exporter { process: Process, port: u16 }
    External {
        exposure: Fact<Exposure>, advertise: Fact<Advertised>, domain: Fact<String>, node_port_range: Fact<PortRange>,
        load_balancer: LoadBalancer,
    }
    Fact<String> { value: String, field: String, location: Option<Location>, section: Option<Location> }
    Image { reference: String, origin: String, home: String, pull_policy: String, pull_secrets: Vec<String> }
    Jvm { heap: Fact<u64>, direct: Option<Fact<u64>>, options: Vec<String> }
    KnownKeys { table: Table, exact: bool }
    Logs { stdout: bool, size_limit: Fact<u64> }
    Member {
        ordinal: u32, pod: String, fqdn: String, advertised: String, port: u32, node: Option<usize>,
        entrance: Option<Entrance>,
    }
    Memory { resources: Resources, jvm: Option<Jvm> }
    Monitoring { port: Fact<u16>, pod_monitor: Fact<PodMonitor>, alerts: Fact<Alerts>, dashboard: Fact<Dashboard> }
    NameServers {
        process: Process, replicas: Fact<u32>, port: Fact<u16>, first_node_port: Option<Fact<u16>>,
        address_list: Arc<str>, joined: Vec<Fact<String>>,
    }
    Process { role: Role, image: String, origin: String, memory: Memory, workload: Workload }
    Proxies {
        process: Process, replicas: Fact<u32>, node_port: Option<Fact<u16>>, remoting_port: Fact<u16>,
        service: Fact<ServiceType>, entrance: Option<Entrance>, remoting_host: String,
    }
    Release { name: String, namespace: String }
    RequestedRelease { name: Option<String>, namespace: Option<String>, helm_namespace: Option<String> }
    Resources { requests: BTreeMap<String, Fact<Quantity>>, limits: BTreeMap<String, Fact<Quantity>> }
    SmokeTest { process: Process, timeout: u32 }
    Topics { process: Process, topics: Vec<Topic>, groups: Vec<ConsumerGroup> }
}

enums! {
    Advertised { Service, Address, Name }
    Listener { Main, Vip, Replication, Raft, Controller, Grpc, Metrics }
    Login { Nobody, Users { 0: String }, Accounts }
    Metrics { None, Brokers { 0: u16 }, Exporter { 0: Box<Exporter> } }
    Replication { Controller, Replicated, Dledger { 0: Fact<String> }, Standalone }
    Role { NameServer, Broker, Controller, Proxy, Console, Exporter, Toolbox, SmokeTest, Topics }
}

constants! {
    Advertised::ALL: &'static [Advertised];
    Advertised::WORDS: &'static [&'static str];
    cluster::DEFAULT_NODE_PORT_RANGE: PortRange;
    Listener::ALL: &'static [Listener];
    Listener::WORDS: &'static [&'static str];
    Role::ALL: &'static [Role];
}

functions! {
    Advertised::word(this: Advertised) -> &'static str;
    Advertised::parse(word: &str) -> Option<Advertised>;
    BrokerGroup::copy_port(this: &BrokerGroup) -> Option<(Listener, u32)>;
    BrokerGroup::topic_port(this: &BrokerGroup, member: &Member) -> Option<u32>;
    BrokerGroup::has_one_port(this: &BrokerGroup) -> bool;
    Cluster::refuses_plaintext(this: &Cluster) -> bool;
    Cluster::speaks_tls(this: &Cluster) -> bool;
    Cluster::has_embedded_controllers(this: &Cluster) -> bool;
    Cluster::metrics_port(this: &Cluster, group: &BrokerGroup) -> Option<u32>;
    Cluster::processes(this: &Cluster) -> impl Iterator<Item = &Process>;
    Console::is_outside(this: &Console) -> bool;
    Console::has_sessions(this: &Console) -> bool;
    External::is_on_host_network(this: &External) -> bool;
    External::brokers_meet_outside(this: &External) -> bool;
    External::load_balancer_at(this: &External, service: &str) -> Option<Entrance>;
    [T] Fact::finding(this: &Fact<T>, severity: Severity, code: Code, message: impl Into<Sentence>) -> Diagnostic;
    [T] Fact::error(this: &Fact<T>, code: Code, message: impl Into<Sentence>) -> Diagnostic;
    [T] Fact::warning(this: &Fact<T>, code: Code, message: impl Into<Sentence>) -> Diagnostic;
    [T] Fact::info(this: &Fact<T>, code: Code, message: impl Into<Sentence>) -> Diagnostic;
    [T, U] Fact::with(this: &Fact<T>, value: U) -> Fact<U>;
    Listener::word(this: Listener) -> &'static str;
    Listener::parse(word: &str) -> Option<Listener>;
    Listener::is_internal(this: Listener) -> bool;
    RequestedRelease::known_namespace(this: &RequestedRelease) -> Option<&str>;
    Role::word(this: Role) -> &'static str;
    Role::label(this: Role) -> &'static str;
    Role::section(this: Role) -> &'static str;
    cluster::certificate_command(namespace: &str, secret: &str) -> String;
    cluster::password_command() -> &'static str;
    cluster::resolve(loaded: &Loaded, requested: &RequestedRelease) -> Report<Cluster>;
    cluster::secret_command(namespace: &str, secret: &str, is_admin: bool) -> String;
}

traits! {
    Model: From<&'static Cluster>;
    Acknowledged: From<&'static Cluster>;
    Access: From<&'static Cluster>;
    Fact<String>: Deref<Target = String>;
    BrokerGroup, Brokers, Cluster, ConfigEntry, Console, Controllers, Exporter, External, Jvm, Logs, Member, Metrics,
        Monitoring, NameServers, Process, Proxies, Replication, SmokeTest, Topics: Common, Clone;
    Memory, Resources: Common, Clone, Default;
    RequestedRelease: Common, Clone, Default, Eq;
    ClusterNode, Entrance, Fact<String>, Image, Login, Release: Common, Clone, Eq;
    KnownKeys: Common, Copy;
    Advertised, Listener: Common, Copy, DeserializeOwned, Ord, Serialize;
    Role: Common, Copy, Ord, Serialize;
}
