//! The released API of `values`.

use std::collections::BTreeMap;

use rmq::diagnostic::Report;
use rmq::settings::{Field, Fields, Language, PortRange, Quantity};
use rmq::source::{Location, SourceId, Sources, Span};
use rmq::values;
use rmq::values::{
    AccessRule, Acknowledge, Acl, Advertise, Alerts, AntiAffinity, Broker, BrokerJvm, ClusterNode, Console,
    ConsoleAuth, ConsumerGroup, Controller, Coordinator, Dashboard, Dns, DnsStrategy, Encryption, Exporter, Exposure,
    External, GroupOverride, Image, Ingress, Input, IssuerKind, Jvm, LoadBalancer, Loaded, Located, Logs, MessageType,
    Metrics, Mode, Namesrv, NetworkPolicy, OnConfigChange, Pairs, Permission, Persistence, PersistenceType, Placement,
    PodMonitor, PodSecurity, Probes, Proxy, PullPolicy, Resources, Rollout, ServiceType, SmokeTest, Starter, Storage,
    Tls, Toolbox, Topic, TopicAccess, TopicsJob, TrafficPolicy, User, Values, Workload,
};
use rmq::yaml::{Node, Value};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Loaded {
        values: Values, tree: Node, name: Option<Located>, namespace: Option<Located>, labels: Pairs,
        annotations: Pairs,
    }
    Located { text: String, location: Option<Location> }
    Starter {
        language: Language, name: String, namespace: String, file: String, mode: Mode, nodes: Vec<(String, String)>,
        registry: String, storage: Storage, external: Exposure, schema: Option<String>,
    }
}

open_structs! {
    AccessRule { topic: String, group: String, allow: Permission }
    Acl { enabled: bool, admin_secret: String, users: Vec<User> }
    Alerts { enabled: bool, consumer_delay: String, labels: Pairs }
    Broker {
        groups: u32, replicas: u32, acknowledge: Acknowledge, port: u16, port_step: u16, group_port_stride: u16,
        group_overrides: BTreeMap<u32, GroupOverride>, config: Pairs, config_unchecked: Pairs, config_secret: String,
        jvm: BrokerJvm, persistence: Persistence, anti_affinity: AntiAffinity, rollout: Rollout,
        coordinator: Coordinator, workload: Workload,
    }
    BrokerJvm { heap: Quantity, direct: Quantity, options: Vec<String> }
    ClusterNode { name: String, address: String }
    Console {
        enabled: bool, replicas: u32, image: String, service: ServiceType, node_port: u16, ingress: Ingress,
        auth: ConsoleAuth, workload: Workload,
    }
    ConsoleAuth { existing_secret: String, open: bool }
    ConsumerGroup { name: String, ordered: bool }
    Controller { placement: Placement, replicas: u32, size: Quantity, jvm: Jvm, workload: Workload }
    Coordinator { enabled: bool, election: bool, copying: bool, masters: bool, epochs: bool }
    Dashboard { enabled: bool, labels: Pairs }
    Dns { cluster_domain: String, strategy: DnsStrategy }
    Exporter { image: String, workload: Workload }
    External {
        r#type: Exposure, advertise: Advertise, domain: String, node_port_range: PortRange, load_balancer: LoadBalancer,
    }
    GroupOverride { broker_name: String, peers: Vec<String>, store_path: String, uid: Option<i64> }
    Image {
        registry: String, repository: String, tag: String, home: String, pull_policy: PullPolicy,
        pull_secrets: Vec<String>,
    }
    Ingress { host: String, class_name: String, tls_secret: String, annotations: Pairs }
    Jvm { heap: Quantity, options: Vec<String> }
    LoadBalancer {
        addresses: Pairs, class: String, source_ranges: Vec<String>, traffic_policy: TrafficPolicy, annotations: Pairs,
    }
    Logs { stdout: bool, size_limit: Quantity }
    Metrics {
        enabled: bool, port: u16, exporter: Exporter, pod_monitor: PodMonitor, alerts: Alerts, dashboard: Dashboard,
    }
    Namesrv { replicas: u32, port: u16, node_port: u16, join: Vec<String>, jvm: Jvm, workload: Workload }
    NetworkPolicy { enabled: bool }
    Persistence { r#type: PersistenceType, size: Quantity, storage_class: String, path: String }
    PodMonitor { enabled: bool, interval: String, labels: Pairs }
    PodSecurity { fixed_ids: bool }
    Probes { startup: Node, liveness: Node, readiness: Node }
    Proxy {
        enabled: bool, replicas: u32, service: ServiceType, node_port: u16, remoting_node_port: u16, address: String,
        jvm: Jvm, workload: Workload,
    }
    Resources { requests: BTreeMap<String, Quantity>, limits: BTreeMap<String, Quantity> }
    Rollout { on_config_change: OnConfigChange }
    SmokeTest { timeout: u32, workload: Workload }
    Tls { enabled: bool, mode: Encryption, secret: String, issuer: String, issuer_kind: IssuerKind }
    Toolbox { enabled: bool, workload: Workload }
    Topic { name: String, queues: u32, r#type: MessageType, allow: TopicAccess }
    TopicsJob { workload: Workload }
    User { name: String, secret: String, rules: Vec<AccessRule> }
    Values {
        mode: Mode, version: String, accept_known_data_loss: bool, cluster_name: String, image: Image, timezone: String,
        pod_security: PodSecurity, nodes: Vec<ClusterNode>, namesrv: Namesrv, controller: Controller, broker: Broker,
        proxy: Proxy, acl: Acl, tls: Tls, console: Console, metrics: Metrics, logs: Logs, toolbox: Toolbox,
        smoke_test: SmokeTest, topics: Vec<Topic>, groups: Vec<ConsumerGroup>, topics_job: TopicsJob,
        external: External, network_policy: NetworkPolicy, dns: Dns, patches: Vec<Node>,
    }
    Workload {
        labels: Pairs, annotations: Pairs, pod_annotations: Pairs, node_selector: Pairs, tolerations: Vec<Node>,
        affinity: Node, topology_spread: Vec<Node>, priority_class_name: String, extra_env: Vec<Node>,
        extra_volumes: Vec<Node>, extra_volume_mounts: Vec<Node>, init_containers: Vec<Node>, sidecars: Vec<Node>,
        service_account: String, resources: Resources, probes: Option<Probes>,
    }
}

enums! {
    Acknowledge { TwoCopies, OneCopy }
    Advertise { ByType, Service, Address, Name }
    AntiAffinity { Required, Preferred, None }
    DnsStrategy { ByCommand, Hosts, Zone, Rewrite }
    Encryption { Offered, Preferred, Required }
    Exposure { Inside, NodePort, LoadBalancer, HostNetwork }
    Input {
        File { 0: SourceId }, Document { source: SourceId, span: Span }, Item { source: SourceId, node: Node },
        Set { 0: SourceId }, SetString { 0: SourceId }, SetJson { 0: SourceId },
        SetFile { source: SourceId, contents: Vec<(String, String)> },
    }
    IssuerKind { ClusterIssuer, Issuer }
    MessageType { Normal, Fifo, Delay, Transaction }
    Mode { Controller, Replicated, Standalone, Dledger }
    OnConfigChange { Restart, Manual }
    Permission { Publish, Subscribe, Both }
    PersistenceType { Claim, Local, HostPath, EmptyDir }
    Placement { Own, NameServers }
    PullPolicy { Always, IfNotPresent, Never }
    ServiceType { ClusterIp, NodePort, LoadBalancer }
    Storage { Claim { 0: String }, Local { 0: String } }
    TopicAccess { Unchanged, Publish, Subscribe, Both }
    TrafficPolicy { Cluster, Local }
}

aliases! {
    Pairs = BTreeMap<String, String>;
}

constants! {
    values::API_VERSION: &str;
    Acknowledge::ALL: &'static [Acknowledge];
    Acknowledge::WORDS: &'static [&'static str];
    Advertise::ALL: &'static [Advertise];
    Advertise::WORDS: &'static [&'static str];
    AntiAffinity::ALL: &'static [AntiAffinity];
    AntiAffinity::WORDS: &'static [&'static str];
    values::COMMON: &[Field];
    DnsStrategy::ALL: &'static [DnsStrategy];
    DnsStrategy::WORDS: &'static [&'static str];
    Encryption::ALL: &'static [Encryption];
    Encryption::WORDS: &'static [&'static str];
    Exposure::ALL: &'static [Exposure];
    Exposure::WORDS: &'static [&'static str];
    IssuerKind::ALL: &'static [IssuerKind];
    IssuerKind::WORDS: &'static [&'static str];
    values::KIND: &str;
    MessageType::ALL: &'static [MessageType];
    MessageType::WORDS: &'static [&'static str];
    Mode::ALL: &'static [Mode];
    Mode::WORDS: &'static [&'static str];
    OnConfigChange::ALL: &'static [OnConfigChange];
    OnConfigChange::WORDS: &'static [&'static str];
    Permission::ALL: &'static [Permission];
    Permission::WORDS: &'static [&'static str];
    PersistenceType::ALL: &'static [PersistenceType];
    PersistenceType::WORDS: &'static [&'static str];
    Placement::ALL: &'static [Placement];
    Placement::WORDS: &'static [&'static str];
    PullPolicy::ALL: &'static [PullPolicy];
    PullPolicy::WORDS: &'static [&'static str];
    values::ROOT: Fields;
    ServiceType::ALL: &'static [ServiceType];
    ServiceType::WORDS: &'static [&'static str];
    TopicAccess::ALL: &'static [TopicAccess];
    TopicAccess::WORDS: &'static [&'static str];
    TrafficPolicy::ALL: &'static [TrafficPolicy];
    TrafficPolicy::WORDS: &'static [&'static str];
}

functions! {
    Acknowledge::word(this: Acknowledge) -> &'static str;
    Acknowledge::parse(word: &str) -> Option<Acknowledge>;
    Advertise::word(this: Advertise) -> &'static str;
    Advertise::parse(word: &str) -> Option<Advertise>;
    AntiAffinity::word(this: AntiAffinity) -> &'static str;
    AntiAffinity::parse(word: &str) -> Option<AntiAffinity>;
    DnsStrategy::word(this: DnsStrategy) -> &'static str;
    DnsStrategy::parse(word: &str) -> Option<DnsStrategy>;
    Encryption::word(this: Encryption) -> &'static str;
    Encryption::parse(word: &str) -> Option<Encryption>;
    Exposure::word(this: Exposure) -> &'static str;
    Exposure::parse(word: &str) -> Option<Exposure>;
    Exposure::is_open(this: Exposure) -> bool;
    Exposure::numbers_members(this: Exposure) -> bool;
    Exposure::has_node_ports(this: Exposure) -> bool;
    Exposure::leads_to_nodes(this: Exposure) -> bool;
    Ingress::port(this: &Ingress) -> u16;
    IssuerKind::word(this: IssuerKind) -> &'static str;
    IssuerKind::parse(word: &str) -> Option<IssuerKind>;
    Loaded::location(this: &Loaded, path: &str) -> Option<Location>;
    Loaded::key_location(this: &Loaded, path: &str) -> Option<Location>;
    Loaded::is_set(this: &Loaded, path: &str) -> bool;
    MessageType::word(this: MessageType) -> &'static str;
    MessageType::parse(word: &str) -> Option<MessageType>;
    Mode::word(this: Mode) -> &'static str;
    Mode::parse(word: &str) -> Option<Mode>;
    OnConfigChange::word(this: OnConfigChange) -> &'static str;
    OnConfigChange::parse(word: &str) -> Option<OnConfigChange>;
    Permission::word(this: Permission) -> &'static str;
    Permission::parse(word: &str) -> Option<Permission>;
    PersistenceType::word(this: PersistenceType) -> &'static str;
    PersistenceType::parse(word: &str) -> Option<PersistenceType>;
    Placement::word(this: Placement) -> &'static str;
    Placement::parse(word: &str) -> Option<Placement>;
    PullPolicy::word(this: PullPolicy) -> &'static str;
    PullPolicy::parse(word: &str) -> Option<PullPolicy>;
    ServiceType::word(this: ServiceType) -> &'static str;
    ServiceType::parse(word: &str) -> Option<ServiceType>;
    Starter::render(this: &Starter) -> String;
    TopicAccess::word(this: TopicAccess) -> &'static str;
    TopicAccess::parse(word: &str) -> Option<TopicAccess>;
    TrafficPolicy::word(this: TrafficPolicy) -> &'static str;
    TrafficPolicy::parse(word: &str) -> Option<TrafficPolicy>;
    values::default_at(mode: Mode, path: &str) -> Option<Value>;
    values::defaults_of_mode(mode: Mode) -> Vec<(String, Value)>;
    values::load(sources: &Sources, inputs: &[Input]) -> Report<Loaded>;
    values::mode_of(mode: Option<&str>, version: Option<&str>) -> Mode;
    values::schema(language: Language) -> String;
    values::secret_locations(sources: &Sources, inputs: &[Input]) -> Vec<Location>;
    values::show(loaded: &Loaded, sources: &Sources) -> String;
    values::starter(starter: &Starter) -> String;
}

traits! {
    Input, Loaded, Starter, Storage: Common, Clone;
    Resources: Common, Clone, Default, DeserializeOwned, PartialEq, Serialize;
    AccessRule, Acl, Alerts, Broker, BrokerJvm, ClusterNode, Console, ConsoleAuth, ConsumerGroup, Controller, Dashboard,
        Dns, Exporter, External, GroupOverride, Image, Ingress, Jvm, LoadBalancer, Logs, Metrics, Namesrv,
        NetworkPolicy, Persistence, PodMonitor, PodSecurity, Probes, Proxy, Rollout, SmokeTest, Tls, Toolbox, Topic,
        TopicsJob, User, Values, Workload: Common, Clone, DeserializeOwned, PartialEq, Serialize;
    Located: Common, Clone, Eq;
    Acknowledge, Advertise, AntiAffinity, DnsStrategy, Encryption, Exposure, IssuerKind, MessageType, Mode,
        OnConfigChange, Permission, PersistenceType, Placement, PullPolicy, ServiceType, TopicAccess, TrafficPolicy:
        Common, Copy, DeserializeOwned, Ord, Serialize;
    Coordinator: Common, Copy, DeserializeOwned, PartialEq, Serialize;
}
