//! The additions to `analysis`.

use rmq::analysis::discovery::evidence::Verdict;
use rmq::analysis::discovery::shell::Script;
use rmq::analysis::discovery::volume::{ConfigMapSource, FileSource, Mount, Volume, VolumeSource};
use rmq::analysis::discovery::{
    ConfigMap, ConfigText, Container, DiscoveredComponent, DisruptionBudget, Evidence, EvidenceKind, FileId, Finder,
    Inventory, Labels, ListenPorts, ObjectPath, Program, SelectedPods, Selector, Service, SplitGroup, StartCommand,
    Variables, Workload, evidence, shell, volume,
};
use rmq::analysis::lint::{LintResult, ModelRule, SkippedFile};
use rmq::analysis::plan::{ChangeNote, Plan, Severity, Side};
use rmq::analysis::status::{BrokerGroupStatus, Check, CheckState, FailedRequests, Gap, Health, Status};
use rmq::analysis::survival::{CutOff, Failure, Messages, Outcome, Reason, Sending, Setup};
use rmq::analysis::{discovery, lint, plan, status, survival};
use rmq::cluster::model::{Known, Model};
use rmq::cluster::{Cluster, Fact, Role};
use rmq::diagnostic::source::{Location, SourceId, Sources};
use rmq::diagnostic::{Code, Diagnostic, Diagnostics, Message};
use rmq::k8s::documents::{Document, Identity, Object};
use rmq::yaml::Node;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

open_structs! {
    plan::Assessment {
        plan: Plan, not_assessed: Vec<ChangeNote>, harmless: Vec<ChangeNote>, restarts: Vec<String>, unrelated: usize,
        not_compared: Vec<String>,
    }
    ChangeNote { object: String, change: String, reason: Option<Message> }
    BrokerGroupStatus {
        name: String, cluster: String, masters: Option<Vec<String>>, read_only: Option<bool>, in_sync: Option<usize>,
        replicas: usize, disk_percent: Option<u64>, oldest_message_seconds: Option<u64>, retention_hours: Option<u64>,
    }
    Check { code: Code, state: CheckState, unknown: Vec<Gap>, not_applicable: Vec<Gap> }
    FailedRequests { address: String, kind: String, count: usize, request: String, detail: String }
    Gap { reason: Message, subjects: Vec<String> }
    Status {
        health: Health, summary: Vec<Message>, time: i64, broker_groups: Vec<BrokerGroupStatus>, findings: Diagnostics,
        checks: Vec<Check>, failed_requests: Vec<FailedRequests>, hints: Vec<Message>,
    }
}

enums! {
    CheckState { Passed, Failed, Unknown, NotApplicable, Ignored }
    Health { Healthy, Problem, Unknown }
}

constants! {
    discovery::DATA_LOSS_PREFIX: &str;
    EvidenceKind::NAMES: &'static [&'static str];
    discovery::MAX_PODS: u32;
    discovery::POD_NAME: &str;
    volume::POD_NAME_PLACEHOLDER: char;
    lint::CODES: &[Code];
    lint::MODEL_RULES: &[&ModelRule];
    Severity::NAMES: &'static [&'static str];
    status::CODES: &[Code];
    CheckState::ALL: &'static [CheckState];
    CheckState::NAMES: &'static [&'static str];
    Health::ALL: &'static [Health];
    Health::NAMES: &'static [&'static str];
    status::MAX_SNAPSHOT_BYTES: usize;
    CutOff::NAMES: &'static [&'static str];
    Messages::NAMES: &'static [&'static str];
    Reason::NAMES: &'static [&'static str];
    Sending::NAMES: &'static [&'static str];
}

functions! {
    ConfigMap::new(object_path: ObjectPath, identity: Identity, node: &Node) -> ConfigMap;
    ConfigText::identifying_keys(this: &ConfigText) -> Option<(Role, Vec<String>)>;
    Container::is_official_or_mirror(this: &Container) -> bool;
    Container::working_directory(this: &Container, program: &Program) -> Option<String>;
    ['s] DiscoveredComponent::env_setting(this: &'s DiscoveredComponent, key: &str) -> Option<&'s str>;
    EvidenceKind::as_str(this: EvidenceKind) -> &'static str;
    Finder::add_document(this: &mut Finder, document_index: usize, document: &Document<'_>, node: &Node) -> ();
    Inventory::has_duplicate_identity(this: &Inventory, broker: &DiscoveredComponent, workload: &Workload) -> bool;
    ['s] Inventory::split_groups(this: &'s Inventory, predicate: impl Fn(&Workload) -> bool) -> Vec<SplitGroup<'s>>;
    Inventory::has_document(this: &Inventory, document: usize) -> bool;
    ['a] Inventory::components_at(
        this: &'a Inventory, object_path: &ObjectPath,
    ) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a>;
    ['a] Inventory::components_of(
        this: &'a Inventory, workload: &Workload,
    ) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a>;
    ['s] Inventory::selected_pods(this: &'s Inventory, workload: &Workload) -> SelectedPods<'s>;
    Inventory::first_mounting_component(this: &Inventory, id: FileId) -> Option<&DiscoveredComponent>;
    ['a] Inventory::external_service(this: &'a Inventory, workload: &'a Workload, ordinal: u32) -> Option<&'a Service>;
    ['s] Inventory::broker_selected_by(this: &'s Inventory, service: &Service) -> Option<&'s DiscoveredComponent>;
    ['s] Inventory::budget_with_same_name(this: &'s Inventory, workload: &Workload) -> Option<&'s DisruptionBudget>;
    Inventory::listen_ports(this: &Inventory, component: &DiscoveredComponent, ordinal: u32) -> Option<ListenPorts>;
    ['a] Inventory::misplaced_volume(
        this: &Inventory, component: &'a DiscoveredComponent,
    ) -> Option<(&'a Mount, String)>;
    Inventory::needs_persistent_store(this: &Inventory, component: &DiscoveredComponent) -> bool;
    Inventory::may_require_login(this: &Inventory, component: &DiscoveredComponent) -> bool;
    Selector::from_node(node: &Node) -> Option<Selector>;
    Service::is_external(this: &Service) -> bool;
    Service::external_exposure(this: &Service) -> Option<&Fact<String>>;
    StartCommand::from_container(container: &Node, expand: impl Fn(&str) -> String) -> StartCommand;
    Variables::from_container(container: &Node) -> Variables;
    Workload::has_anti_affinity(this: &Workload, other: &Workload) -> bool;
    Workload::has_any_anti_affinity(this: &Workload, other: &Workload) -> bool;
    evidence::weigh(evidence: &[Evidence]) -> Verdict;
    discovery::has_shutdown_hook(container: &Node) -> bool;
    discovery::includes(labels: &Labels, required: &Labels) -> bool;
    discovery::is_shell(word: &str) -> bool;
    discovery::java_size(text: &str, option: &str) -> Option<u64>;
    discovery::launch_strings(container: &Node) -> impl Iterator<Item = &str>;
    discovery::pre_stop_command(container: &Node) -> impl Iterator<Item = &str>;
    discovery::refers_to(text: &str, name: &str) -> bool;
    discovery::required_anti_affinity(spec: Option<&Node>) -> &[Node];
    shell::read(text: &str) -> Script;
    discovery::split_unquoted(argument: &str) -> Vec<String>;
    ['a] ConfigMapSource::exposed_keys(this: &'a ConfigMapSource, mount: &'a Mount) -> Option<Vec<&'a str>>;
    VolumeSource::is_persistent(this: &VolumeSource) -> bool;
    volume::absolute(path: &str, directory: Option<&str>) -> Option<String>;
    volume::directory_after(directory: Option<String>, command: &[String]) -> Option<String>;
    ['a] volume::file_at(volumes: &'a [Volume], mounts: &[Mount], path: &str) -> FileSource<'a>;
    volume::is_literal_path(path: &str) -> bool;
    ['a] volume::mount_of(mounts: &'a [Mount], path: &str) -> Option<&'a Mount>;
    volume::mounts(container: &Node, expand: impl Fn(&str) -> String) -> Vec<Mount>;
    SkippedFile::classify(text: &str, node: Option<&Node>) -> Option<SkippedFile>;
    SkippedFile::message_and_help(this: SkippedFile, file_name: &str) -> (Message, Message);
    SkippedFile::to_error(this: SkippedFile, sources: &Sources, location: Location) -> Diagnostic;
    lint::apply_ignores(sources: &Sources, files: &[SourceId], findings: &Diagnostics) -> Diagnostics;
    lint::check_acl_file(sources: &Sources, file: &ConfigText) -> Diagnostics;
    lint::check_cluster(cluster: &Cluster) -> Diagnostics;
    lint::check_manifests(
        inventory: &Inventory, sources: &Sources, documents: &[Node], files: &[(Role, ConfigText)],
    ) -> LintResult;
    lint::check_missing_api_version(object: &Object<'_>) -> Option<Diagnostic>;
    lint::check_model(model: &Model) -> Diagnostics;
    lint::decode_file(file_name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics>;
    lint::duplicate_workload_finding(workload: &Workload) -> Diagnostic;
    lint::is_acl_file(text: &str) -> bool;
    lint::is_patch(node: &Node) -> bool;
    lint::is_relevant(text: &str) -> bool;
    lint::root_causes(findings: &Diagnostics) -> Diagnostics;
    lint::standalone_config_role(file: &ConfigText) -> Option<Role>;
    Severity::as_str(this: Severity) -> &'static str;
    ['a] Side::shares_workload_with(this: &Side<'a>, other: &Side<'a>) -> bool;
    plan::assess(old: &Side<'_>, new: &Side<'_>) -> plan::Assessment;
    plan::plan(old: &Side<'_>, new: &Side<'_>) -> Plan;
    CheckState::as_str(this: CheckState) -> &'static str;
    CheckState::parse(text: &str) -> Option<CheckState>;
    Health::as_str(this: Health) -> &'static str;
    Health::parse(text: &str) -> Option<Health>;
    survival::Assessment::outcome(this: &survival::Assessment) -> &Outcome;
    survival::Assessment::is_pause_measured(this: &survival::Assessment) -> bool;
    survival::Assessment::median_pause(this: &survival::Assessment) -> Option<u32>;
    CutOff::as_str(this: CutOff) -> &'static str;
    Messages::as_str(this: Messages) -> &'static str;
    Outcome::median_pause(this: &Outcome, model: &Model) -> Option<u32>;
    Reason::as_str(this: Reason) -> &'static str;
    Sending::as_str(this: Sending) -> &'static str;
    Setup::with_zones(this: Setup, node_zones: Vec<(String, String)>) -> Setup;
    Setup::model(this: &Setup) -> &Model;
    Setup::with_nodes(this: Setup, names: &[String]) -> Setup;
    Setup::assess(this: &Setup, failure: &Failure) -> Known<survival::Assessment>;
    Setup::assess_any_zone(this: &Setup) -> Known<survival::Assessment>;
    ['a] Setup::from(value: &'a Cluster) -> Setup;
    survival::survive(model: &Model, failure: &Failure) -> Result<Outcome, String>;
}

traits! {
    Check, Status: Common, Clone;
    plan::Assessment: Common, Clone, Default, Eq, From<Plan>, Serialize;
    survival::Assessment: Common, Clone, Eq;
    ChangeNote, Gap: Common, Clone, Eq, Serialize;
    Setup: Common, Clone, From<Model>;
    BrokerGroupStatus, FailedRequests: Common, Clone, Serialize;
    CheckState, Health: Common, Copy, DeserializeOwned, Ord, Serialize;
}
