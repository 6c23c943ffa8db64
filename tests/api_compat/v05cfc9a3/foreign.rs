//! The released API of `foreign`, `import`, `lint`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::ops::Range;
use std::panic::UnwindSafe;

use rmq::cluster::{ConfigEntry, Fact, Listener, Memory, Role};
use rmq::diagnostic::{Code, Diagnostic, Diagnostics, Report, Sentence};
use rmq::documents::{Document, Identity, Object};
use rmq::foreign::evidence::{Verdict, Weight};
use rmq::foreign::shell::{Command, End, Script};
use rmq::foreign::volume::{ConfigMapSource, Mount, Mounted, Volume, VolumeSource};
use rmq::foreign::{
    Budget, Call, Config, ConfigMap, ConfigText, Container, Counted, Environment, Evidence, Expression, FileId, Finder,
    Found, Ingress, Labels, LargeGroup, Line, Listens, Membership, Nodes, Operated, Part, Place, Program, Scripts,
    Selector, Service, ServicePort, Sign, Spread, Start, TargetPort, Unsure, Variable, Variables, Workload, evidence,
    shell, volume,
};
use rmq::import::Imported;
use rmq::lint::{Judged, Left};
use rmq::rocketmq::Image;
use rmq::rocketmq::properties::Entry;
use rmq::source::{Location, SourceId, Sources};
use rmq::values::PersistenceType;
use rmq::yaml::{FieldPath, Node};
use rmq::{foreign, import, lint};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Budget { identity: Identity, selector: Option<Selector> }
    ConfigMap { place: Place, identity: Identity, entries: Vec<ConfigText>, binary: Vec<(String, String)> }
    Counted<'static> { first: Option<&'static Workload>, other: Option<&'static Workload>, pods: u32 }
    Evidence { sign: Sign, weight: Weight, role: Option<Role>, text: Sentence, location: Option<Location> }
    Expression { key: String, operator: String, values: Vec<String> }
    FileId { map: usize, entry: usize }
    Ingress { place: Place, identity: Identity, services: Vec<Fact<String>> }
    LargeGroup { workloads: usize, pods: u32, selector: Option<Selector> }
    Line { field: FieldPath, text: String, is_plain: bool, has_background: bool }
    Operated {
        role: Role, groups: u32, replicas: u32, is_synchronous: bool, store: Fact<PersistenceType>,
        image: Option<Fact<Image>>, environment: Environment, memory: Memory,
    }
    Part {
        role: Role, workload: usize, container: Option<Container>, evidence: Vec<Evidence>, config: Config,
        mounted: Vec<FileId>, can_read_mounted: bool, program: Option<usize>,
    }
    Place { document: usize, path: FieldPath }
    Program {
        role: Role, word: String, before: Vec<String>, arguments: Vec<String>, call: Call, is_exec: bool, is_last: bool,
        range: Range<usize>, behind: usize, has_assignments: bool,
    }
    Selector { labels: Labels, expressions: Vec<Expression> }
    Service {
        place: Place, identity: Identity, selector: Labels, selector_at: Option<Location>, kind: Fact<String>,
        external: Option<Fact<String>>, is_headless: bool, publishes_unready: bool, ports: Vec<ServicePort>,
    }
    ServicePort { index: usize, name: Option<String>, port: u16, target: TargetPort, node_port: Option<Fact<u16>> }
    Spread<'static> { workloads: Vec<&'static Workload>, is_sure: bool }
    Start {
        programs: Vec<Program>, line: Option<Line>, has_command: bool, entrypoint_words: Vec<String>, is_idle: bool,
    }
    Unsure { identity: Identity, template: Option<String>, container: String, evidence: Vec<Evidence> }
    Workload {
        place: Place, identity: Identity, location: Option<Location>, owner: Option<(String, String)>,
        template: Option<String>, replicas: Option<Fact<u32>>, labels: Labels, selector: Option<Selector>,
        service_name: Option<Fact<String>>, is_on_host_network: bool, has_cluster_dns: bool, volumes: Vec<Volume>,
        variables: Vec<String>, nodes: Nodes, node: Option<String>, apart: Vec<Selector>, avoided: Vec<Selector>,
        affinity: Option<Location>, is_reloaded: bool, scaler: Option<Location>, operated: Option<Operated>,
        loss: Option<Sentence>,
    }
    Command { words: Vec<String>, places: Vec<Range<usize>>, range: Range<usize>, end: End }
    Script { commands: Vec<Command>, is_plain: bool }
    ConfigMapSource { name: String, items: Vec<(String, String)> }
    Mount { volume: String, path: String, sub_path: Option<String>, is_read_only: bool, location: Option<Location> }
    Volume {
        name: String, source: VolumeSource, size_limit: Option<Fact<u64>>, claim_size: Option<Fact<u64>>,
        address: String, location: Option<Location>,
    }
    Imported { values: String, secrets: String }
    Judged { findings: Diagnostics, unmounted: usize, unseen: Vec<Sentence> }
}

open_structs! {
    ConfigText { key: String, text: Fact<String> }
    Container {
        name: String, path: FieldPath, image: Option<Fact<Image>>, start: Start, environment: Environment,
        ports: Vec<(Option<String>, Fact<u16>)>, mounts: Vec<Mount>, home: Option<String>, has_usual_layout: bool,
        starts_in: Option<String>, asks_for_login: bool, memory: Memory, broker_name: Option<String>,
        told: Vec<(&'static str, String)>,
    }
    Environment { words: Vec<Fact<String>>, variables: Vec<Variable>, has_more: bool }
    Found {
        parts: Vec<Part>, unsure: Vec<Unsure>, workloads: Vec<Workload>, services: Vec<Service>,
        ingresses: Vec<Ingress>, betas: Vec<(Fact<String>, Identity)>, disks: BTreeSet<String>, budgets: Vec<Budget>,
        config_maps: Vec<ConfigMap>, unmounted: Vec<Place>, node_ports: BTreeMap<u16, Identity>,
    }
    Scripts { started: Option<Fact<String>> }
    Variable { name: String, value: Option<Fact<String>>, location: Option<Location> }
}

enums! {
    Call { Java, Script, Wrapped }
    Config { None, Files { 0: Vec<FileId> }, Unknown { 0: Sentence } }
    Membership { Together { 0: String }, Each { 0: Vec<Option<String>> }, Unknown { 0: Sentence } }
    Nodes { Any, Chosen }
    Sign { Resource, Command, Image, Config, Entrypoint, Port, Variable, Name }
    TargetPort { Number { 0: u16 }, Name { 0: String } }
    Verdict { Roles { 0: Vec<Role> }, Unsure, Stranger }
    Weight { Weak, Middling, Strong }
    End { Line, Condition, Pipe, Background }
    Mounted<'static> { ConfigMaps { 0: &'static [ConfigMapSource], 1: String }, Volume { 0: &'static Volume }, Image }
    VolumeSource {
        ConfigMaps { 0: Vec<ConfigMapSource> }, Claim { 0: Option<String> }, EmptyDir, HostPath { 0: String }, Remote,
        Other,
    }
    Left { Template, ChartValues, Compose, Kustomization, Settings }
}

aliases! {
    Labels = BTreeMap<String, String>;
    Listens = Vec<(Listener, u16)>;
}

constants! {
    FileId::SHIPPED: FileId;
    foreign::LOSS: &str;
    foreign::MOST_PODS: u32;
    foreign::POD_NAME: &str;
    Sign::ALL: &'static [Sign];
    Sign::WORDS: &'static [&'static str];
    volume::POD: char;
    lint::CODES: &[Code];
}

functions! {
    Budget::selects(this: &Budget, workload: &Workload) -> bool;
    ConfigMap::of(place: Place, identity: Identity, node: &Node) -> ConfigMap;
    ConfigText::new(key: &str, text: Fact<String>) -> ConfigText;
    ConfigText::settings(this: &ConfigText) -> &[Entry];
    ConfigText::lines(this: &ConfigText) -> Vec<(usize, String, String)>;
    ConfigText::is_binary(this: &ConfigText) -> bool;
    ConfigText::telling_keys(this: &ConfigText) -> Option<(Role, Vec<String>)>;
    Container::is_copy(this: &Container) -> bool;
    Container::folder(this: &Container, program: &Program) -> Option<String>;
    ['s] Environment::get(this: &'s Environment, name: &str) -> Option<&'s Variable>;
    Environment::texts(this: &Environment) -> impl Iterator<Item = &Fact<String>>;
    Environment::mentions(this: &Environment, words: &[&str]) -> bool;
    Environment::uses(this: &Environment, name: &str) -> bool;
    Finder::missing_maps(this: &Finder) -> Vec<Identity>;
    Finder::add_map(this: &mut Finder, number: usize, map: Identity) -> ();
    Finder::look(this: &mut Finder, number: usize, document: &Document<'_>, node: &Node) -> ();
    Finder::finish(this: Finder, read: &mut dyn FnMut(usize) -> Option<Node>) -> Found;
    Found::file(this: &Found, id: FileId) -> Option<&ConfigText>;
    Found::setting(this: &Found, id: FileId, key: &str) -> Option<String>;
    Found::common_setting(this: &Found, part: &Part, key: &str) -> Option<String>;
    Found::membership(this: &Found, broker: &Part, workload: &Workload) -> Membership;
    Found::is_replica(this: &Found, broker: &Part, ordinal: u32) -> bool;
    ['a] Found::group(this: &'a Found, workload: &'a Workload) -> Result<Vec<&'a Workload>, String>;
    Found::is_repeated(this: &Found, broker: &Part, workload: &Workload) -> bool;
    ['s] Found::spread(this: &'s Found, is_meant: impl Fn(&Workload) -> bool) -> Vec<Spread<'s>>;
    Found::is_in(this: &Found, document: usize) -> bool;
    ['a] Found::parts_at(this: &'a Found, place: &Place) -> impl Iterator<Item = &'a Part>;
    ['a] Found::parts_of(this: &'a Found, workload: &Workload) -> impl Iterator<Item = &'a Part>;
    ['a] Found::workloads_of(
        this: &'a Found, near: &Workload, selector: &'a Selector,
    ) -> impl Iterator<Item = &'a Workload>;
    ['s] Found::counted(this: &'s Found, workload: &Workload) -> Counted<'s>;
    ['s] Found::config_map(this: &'s Found, workload: &Workload, name: &str) -> Option<&'s ConfigMap>;
    ['s] Found::config_map_at(this: &'s Found, place: &Place) -> Option<(usize, &'s ConfigMap)>;
    ['s] Found::mounting(this: &'s Found, map: &Identity) -> impl Iterator<Item = &'s Workload>;
    Found::readers(this: &Found, id: FileId) -> impl Iterator<Item = &Part>;
    Found::holder(this: &Found, id: FileId) -> Option<&Part>;
    ['s] Found::service_at(this: &'s Found, place: &Place) -> Option<&'s Service>;
    ['a] Found::services_of(this: &'a Found, workload: &'a Workload) -> impl Iterator<Item = &'a Service>;
    ['a] Found::outside_service(this: &'a Found, workload: &'a Workload, ordinal: u32) -> Option<&'a Service>;
    ['s] Found::ingress_to(this: &'s Found, workload: &Workload) -> Option<&'s Fact<String>>;
    ['s] Found::service_of(this: &'s Found, workload: &Workload, name: &str) -> Option<&'s Service>;
    Found::has_headless(this: &Found, name: &str) -> bool;
    ['s] Found::broker_behind(this: &'s Found, service: &Service) -> Option<&'s Part>;
    Found::has_budget(this: &Found, workload: &Workload) -> bool;
    ['s] Found::namesake(this: &'s Found, workload: &Workload) -> Option<&'s Budget>;
    ['s] Found::large_group(this: &'s Found, workload: &Workload) -> Option<&'s LargeGroup>;
    Found::listens(this: &Found, part: &Part, ordinal: u32) -> Option<Listens>;
    Found::pod_setting(this: &Found, part: &Part, ordinal: u32, key: &str) -> Option<String>;
    ['a] Found::node_of(this: &'a Found, workload: &'a Workload, ordinal: u32) -> Option<&'a str>;
    Found::scripts(this: &Found, part: &Part, pod: &Node) -> Scripts;
    ['s] Found::store(this: &'s Found, part: &Part) -> Result<(PersistenceType, Option<&'s Volume>), String>;
    ['a] Found::misplaced(this: &Found, part: &'a Part) -> Option<(&'a Mount, String)>;
    ['a] Found::likely_store(this: &Found, part: &'a Part) -> Option<&'a Mount>;
    Found::keeps_files(this: &Found, part: &Part) -> bool;
    ['s] Found::workload(this: &'s Found, part: &Part) -> Option<&'s Workload>;
    ['s] Found::files_in(this: &'s Found, part: &Part) -> Option<Vec<&'s ConfigText>>;
    Found::can_ask_for_login(this: &Found, part: &Part) -> bool;
    Operated::pods(this: &Operated, name: &str, group: u32) -> Vec<String>;
    Part::program(this: &Part) -> Option<&Program>;
    Part::files(this: &Part) -> &[FileId];
    ['s] Part::told(this: &'s Part, key: &str) -> Option<&'s str>;
    Part::templates(this: &Part) -> &[FileId];
    Part::image(this: &Part) -> Option<&Image>;
    ['s] Program::option(this: &'s Program, names: &[&str]) -> Option<&'s str>;
    Program::config_path(this: &Program) -> Option<&str>;
    Program::is_broker_with_proxy(this: &Program) -> bool;
    Scripts::lines(this: &Scripts) -> impl Iterator<Item = &str>;
    Scripts::mention(this: &Scripts, words: &[&str]) -> bool;
    Scripts::written(this: &Scripts, sources: &Sources) -> Vec<ConfigEntry>;
    Selector::of(node: &Node) -> Option<Selector>;
    Selector::matches(this: &Selector, labels: &Labels) -> bool;
    Selector::covers(this: &Selector, other: &Selector) -> bool;
    Service::is_outside(this: &Service) -> bool;
    Service::door(this: &Service) -> Option<&Fact<String>>;
    Service::selects(this: &Service, workload: &Workload) -> bool;
    Service::ordinal(this: &Service, workload: &Workload) -> Option<u32>;
    Sign::word(this: Sign) -> &'static str;
    Sign::parse(word: &str) -> Option<Sign>;
    Start::of(container: &Node, expanded: impl Fn(&str) -> String) -> Start;
    Variable::text(this: &Variable) -> &str;
    Variables::of(container: &Node) -> Variables;
    ['s] Variables::get(this: &'s Variables, name: &str) -> Option<&'s str>;
    ['s] Variables::setting(this: &'s Variables, key: &str) -> Option<&'s str>;
    Variables::preset(this: &mut Variables, name: &str, value: impl Into<String>) -> ();
    Variables::expanded(this: &Variables, text: &str) -> String;
    Variables::in_shell(this: &Variables, text: &str) -> Option<String>;
    Workload::is_stateful(this: &Workload) -> bool;
    Workload::keeps_apart(this: &Workload, other: &Workload) -> bool;
    Workload::avoids(this: &Workload, other: &Workload) -> bool;
    Workload::count(this: &Workload) -> u32;
    Workload::pods(this: &Workload) -> u32;
    Workload::pod_name(this: &Workload, ordinal: u32) -> String;
    Workload::ordinal(this: &Workload, pod: &str) -> Option<u32>;
    foreign::calls_for_stop(container: &Node) -> bool;
    foreign::hook(container: &Node) -> impl Iterator<Item = &str>;
    foreign::includes(labels: &Labels, wanted: &Labels) -> bool;
    foreign::is_shell(word: &str) -> bool;
    foreign::java_size(text: &str, option: &str) -> Option<u64>;
    foreign::refers_to(text: &str, name: &str) -> bool;
    foreign::required(spec: Option<&Node>) -> &[Node];
    foreign::texts(container: &Node) -> impl Iterator<Item = &str>;
    foreign::unquoted(argument: &str) -> Vec<String>;
    evidence::weigh(evidence: &[Evidence]) -> Verdict;
    shell::read(text: &str) -> Script;
    ['a] ConfigMapSource::key(this: &'a ConfigMapSource, path: &'a str) -> Option<&'a str>;
    ['a] ConfigMapSource::shown(this: &'a ConfigMapSource, mount: &'a Mount) -> Option<Vec<&'a str>>;
    Volume::config_maps(this: &Volume) -> &[ConfigMapSource];
    VolumeSource::lasts(this: &VolumeSource) -> bool;
    volume::absolute(path: &str, folder: Option<&str>) -> Option<String>;
    volume::entered(folder: Option<String>, command: &[String]) -> Option<String>;
    ['a] volume::file_at(volumes: &'a [Volume], mounts: &[Mount], path: &str) -> Mounted<'a>;
    volume::is_plain(path: &str) -> bool;
    ['a] volume::mount_of(mounts: &'a [Mount], path: &str) -> Option<&'a Mount>;
    volume::mounts(container: &Node, expanded: impl Fn(&str) -> String) -> Vec<Mount>;
    import::import(sources: &Sources, files: &[SourceId], release: &str) -> Report<Imported>;
    Left::of(text: &str, node: Option<&Node>) -> Option<Left>;
    Left::say(this: Left, name: &str) -> (Sentence, Sentence);
    Left::refuse(this: Left, sources: &Sources, at: Location) -> Diagnostic;
    lint::accounts_file(sources: &Sources, file: &ConfigText) -> Diagnostics;
    lint::belongs(text: &str) -> bool;
    lint::causes(findings: &Diagnostics) -> Diagnostics;
    lint::config_alone(text: &ConfigText) -> Option<Role>;
    lint::is_accounts_file(text: &str) -> bool;
    lint::is_patch(node: &Node) -> bool;
    lint::judge(found: &Found, sources: &Sources, documents: &[Node], files: &[(Role, ConfigText)]) -> Judged;
    lint::known(sources: &Sources, files: &[SourceId], findings: &Diagnostics) -> Diagnostics;
    lint::stands_twice(workload: &Workload) -> Diagnostic;
    lint::text_of(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics>;
    lint::without_version(object: &Object<'_>) -> Option<Diagnostic>;
}

traits! {
    Found: Clone, Debug, Default, Send, Unpin, UnwindSafe;
    Budget, ConfigMap, ConfigText, Container, Ingress, Operated, Part, Service, ServicePort, Spread<'static>, Unsure,
        Variable, Workload, Judged: Common, Clone;
    Environment, Scripts, Imported: Common, Clone, Default;
    LargeGroup, Line, Start, Variables, Command, Script: Common, Clone, Default, Eq;
    Place, Selector: Common, Clone, Default, Ord;
    Config, Evidence, Membership, Program, TargetPort, Verdict, ConfigMapSource, Mount, Mounted<'static>, Volume,
        VolumeSource: Common, Clone, Eq;
    Expression: Common, Clone, Ord;
    Counted<'static>: Common, Copy, Default;
    End: Common, Copy, Default, Eq;
    Sign: Common, Copy, DeserializeOwned, Ord, Serialize;
    Call, Nodes, Left: Common, Copy, Eq;
    FileId, Weight: Common, Copy, Ord;
    Finder: Common, Default;
}
