//! The released API of the public submodules of `cluster`.

use std::collections::BTreeSet;

use rmq::cluster::checks::{Check, Rule};
use rmq::cluster::model::{
    Acknowledged, Brokers, Console, Container, Controllers, Fault, Group, Known, Member, Model, Proxies, Road, Team,
};
use rmq::cluster::reach::{Access, Connection, Endpoint, Name, Outside, Position, Reach, Resolver, Tls, Verdict};
use rmq::cluster::survival::{CutOff, Fate, Loss, Messages, Outcome, Reason, Sending};
use rmq::cluster::{
    Advertised, Cluster, ClusterNode, ConfigEntry, External, Fact, KnownKeys, Listener, Memory, Release, Role, checks,
    image_reference, naming, survival,
};
use rmq::diagnostic::{Code, Diagnostic, Diagnostics, Sentence};
use rmq::foreign::Found;
use rmq::rocketmq::Version;
use rmq::source::Sources;
use rmq::values::{AntiAffinity, DnsStrategy, Exposure, Mode, PersistenceType};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Check { code: Code, rule: Rule }
    Acknowledged { needs: u32, holders: u32 }
    Brokers {
        label: String, version: Known<Fact<Version>>, keys: Known<KnownKeys>, config: Known<Vec<ConfigEntry>>,
        mode: Known<Mode>, replicas: Known<Fact<u32>>, anti_affinity: Known<Fact<AntiAffinity>>,
        store: Known<Fact<PersistenceType>>, misplaced: Option<(Fact<String>, String)>, claim_size: Option<Fact<u64>>,
        advertised: Known<Fact<Advertised>>, exposure: Exposure, teams: Vec<Team>, unknown_teams: Option<Sentence>,
        acknowledged: Known<Acknowledged>,
    }
    Console { is_outside: Fact<bool>, is_guarded: bool }
    Container { name: String, role: Role, memory: Memory }
    Controllers { replicas: Fact<u32>, store: Known<Fact<PersistenceType>>, team: Team }
    Fault { finding: Diagnostic, line: usize, workloads: Vec<String> }
    Group {
        label: String, registry: String, name: Fact<String>, members: Vec<Member>, peers: Option<Fact<String>>,
        repeated: Option<Fact<u32>>,
    }
    Member { id: String, address: Known<(String, u32)> }
    Model {
        road: Road, accepts_data_loss: bool, name_servers: Vec<Fact<u32>>, registries: Vec<Team>,
        controllers: Vec<Controllers>, brokers: Vec<Brokers>, proxies: Vec<Proxies>, nodes: Vec<String>,
        groups: Vec<Group>, containers: Vec<Container>, consoles: Vec<Console>, log_volumes: Vec<Fact<u64>>,
    }
    Proxies { team: Team, entrance: Option<String> }
    Team { name: String, pods: Vec<String>, nodes: Vec<String>, is_apart: bool, circle: Option<String> }
    Access {
        road: Road, release: Release, cluster_name: String, cluster_domain: String, dns_strategy: Fact<DnsStrategy>,
        nodes: Fact<Vec<ClusterNode>>, external: External, endpoints: Vec<Endpoint>, services: Vec<Endpoint>,
        has_chosen_ports: bool, has_toolbox: bool, has_accounts: bool, tls: Tls, topic: Option<String>,
    }
    Connection { role: Role, pod: String, host: String, port: u32 }
    Endpoint {
        role: Role, pod: String, service: String, fqdn: String, port: u32, inner: Vec<(Listener, u32)>,
        outside: Option<Outside>,
    }
    Name { name: String, leads_to: String, by: Resolver }
    Outside { name: Option<String>, at: String, address: String, port: u32, is_node: bool }
    Reach {
        position: Position, verdict: Verdict, is_unsure: bool, reason: &'static str, reason_zh: &'static str,
        remedy: Option<&'static str>, remedy_zh: Option<&'static str>, name_servers: Vec<String>, names: Vec<Name>,
        connections: Vec<Connection>, grpc: Option<Connection>,
    }
    Fate {
        group: String, count: usize, brokers: u32, left: u32, sending: Sending, pause: u32, messages: Messages,
        reason: Reason,
    }
    Outcome { sending: Sending, pause: u32, messages: Messages, cut_off: Vec<CutOff>, groups: Vec<Fate> }
}

enums! {
    Rule {
        Model { 0: fn(&Model, &mut Diagnostics) }, Values { 0: fn(&Cluster, &mut Diagnostics), 1: &'static str },
        Both { 0: fn(&Model, &mut Diagnostics), 1: fn(&Cluster, &mut Diagnostics) },
    }
    Road { Values, Manifests }
    Position { SameNamespace, OtherNamespace, OtherCluster, Outside }
    Resolver { ClusterDns, ToldClusterDns, HostsFile, NetworkDns }
    Tls { Nowhere, Offered, Required }
    Verdict { Works, WorksWithNames, Fails }
    CutOff { AtBrokers, AtProxies, NoProxy, NoNameServer }
    Loss { OneNode, TwoNodes, Named { 0: Vec<String> } }
    Messages { Kept, Wait, Lost }
    Reason { Untouched, TakenOver, MasterLeft, TooFewLeft, NoHeir, NoElection, HeirGone, NoNameServer, AddressGone }
    Sending { GoesOn, Stops }
}

aliases! {
    Known<String> = Result<String, Sentence>;
}

constants! {
    checks::ALL: &[&Check];
    naming::CONFIG_DIR: &str;
    naming::CONTENT_HASH_LENGTH: usize;
    naming::JOINED_CONFIG_DIR: &str;
    naming::LABEL_LIMIT: usize;
    naming::STATEFUL_SET_NAME_LIMIT: usize;
    Outside::NODE: &str;
    Outside::LOAD_BALANCER: &str;
    Position::ALL: &'static [Position];
    Position::WORDS: &'static [&'static str];
    CutOff::ALL: &'static [CutOff];
    CutOff::WORDS: &'static [&'static str];
    Messages::ALL: &'static [Messages];
    Messages::WORDS: &'static [&'static str];
    Reason::ALL: &'static [Reason];
    Reason::WORDS: &'static [&'static str];
    Sending::ALL: &'static [Sending];
    Sending::WORDS: &'static [&'static str];
}

functions! {
    checks::is_derived(key: &str) -> bool;
    checks::judge(model: &Model) -> Diagnostics;
    checks::needs_other_range(cluster: &Cluster) -> bool;
    checks::node_ports(cluster: &Cluster) -> Vec<(u16, String)>;
    checks::run(cluster: &Cluster) -> Diagnostics;
    ['a] image_reference::behind(registry: &str, reference: &'a str) -> Option<&'a str>;
    image_reference::mirrored(registry: &str, reference: &str) -> String;
    Brokers::is_in(this: &Brokers, mode: Mode) -> bool;
    Model::unseen(this: &Model) -> Vec<String>;
    Model::has(this: &Model, name: &str) -> bool;
    Model::names(this: &Model) -> impl Iterator<Item = &str>;
    Model::of_manifests(found: &Found, sources: &Sources) -> Model;
    Road::words(this: Road, values: impl Into<String>, manifests: impl Into<String>) -> String;
    naming::broker_group(release: &str, group: u32) -> String;
    naming::certificate(release: &str) -> String;
    naming::claim(template: &str, pod: &str) -> String;
    naming::config(stateful_set: &str, kind: &str) -> String;
    naming::console(release: &str) -> String;
    naming::controllers(release: &str) -> String;
    naming::dashboard(release: &str) -> String;
    naming::exporter(release: &str) -> String;
    naming::headless(stateful_set: &str) -> String;
    naming::local_volume(namespace: &str, pod: &str) -> String;
    naming::metrics(release: &str) -> String;
    naming::monitoring(release: &str) -> String;
    naming::name_servers(release: &str) -> String;
    naming::node_folder(path: &str, namespace: &str, pod: &str) -> String;
    naming::outside(pod: &str, domain: &str) -> String;
    naming::pod(stateful_set: &str, ordinal: u32) -> String;
    naming::pod_fqdn(pod: &str, headless: &str, namespace: &str, cluster_domain: &str) -> String;
    naming::proxies(release: &str) -> String;
    naming::service_fqdn(service: &str, namespace: &str, cluster_domain: &str) -> String;
    naming::smoke_test(release: &str, content_hash: &str) -> String;
    naming::toolbox(release: &str) -> String;
    naming::topics(release: &str, content_hash: &str) -> String;
    Access::hosts(this: &Access) -> BTreeSet<String>;
    Access::reach(this: &Access, position: Position) -> Reach;
    Access::reach_brokers(this: &Access, position: Position) -> Reach;
    Access::reach_by_grpc(this: &Access, position: Position) -> Reach;
    Endpoint::is_grpc(this: &Endpoint) -> bool;
    Outside::host(this: &Outside) -> &str;
    Position::word(this: Position) -> &'static str;
    Position::parse(word: &str) -> Option<Position>;
    CutOff::word(this: CutOff) -> &'static str;
    CutOff::parse(word: &str) -> Option<CutOff>;
    Messages::word(this: Messages) -> &'static str;
    Messages::parse(word: &str) -> Option<Messages>;
    Outcome::is_survived(this: &Outcome) -> bool;
    Outcome::usual_pause(this: &Outcome, model: &Model) -> Option<u32>;
    Reason::word(this: Reason) -> &'static str;
    Reason::parse(word: &str) -> Option<Reason>;
    Sending::word(this: Sending) -> &'static str;
    Sending::parse(word: &str) -> Option<Sending>;
    survival::survive(model: &Model, loss: &Loss) -> Result<Outcome, String>;
}

traits! {
    Brokers, Console, Container, Controllers, Fault, Group, Member, Model, Proxies, Access: Common, Clone;
    Team: Common, Clone, Default;
    Endpoint, Outside, Loss: Common, Clone, Eq;
    Reach, Fate, Outcome: Common, Clone, Eq, Serialize;
    Connection, Name: Common, Clone, Ord, Serialize;
    Check, Rule: Common, Copy;
    Position, CutOff, Messages, Reason, Sending: Common, Copy, DeserializeOwned, Ord, Serialize;
    Acknowledged, Road, Tls: Common, Copy, Eq;
    Verdict: Common, Copy, Eq, Serialize;
    Resolver: Common, Copy, Ord, Serialize;
}
