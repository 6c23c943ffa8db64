//! The additions to `values`.

use std::ops::Range;

use rmq::cluster::Fact;
use rmq::diagnostic::source::Sources;
use rmq::diagnostic::{Diagnostics, Report};
use rmq::i18n::Language;
use rmq::k8s::Quantity;
use rmq::values;
use rmq::values::editor::{Completions, FieldInfo, Hover};
use rmq::values::schema::format::Format;
use rmq::values::schema::{Field, Fields, Kind, format, set};
use rmq::values::{
    Acknowledge, Advertise, AntiAffinity, DnsStrategy, Encryption, Exposure, IssuerKind, MessageType, Mode,
    OnConfigChange, Permission, Persistence, PersistenceType, Placement, PullPolicy, ServiceType, TopicAccess, Traffic,
    TrafficPolicy, Values, Workload, editor, schema,
};
use rmq::yaml::edit::Edit;
use rmq::yaml::{FieldPath, Node, Value};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

open_structs! {
    Persistence { traffic: Option<Fact<Traffic>> }
    Traffic { per_second: Option<u32>, size: Quantity }
    Values { zones: Option<u32>, traffic: Traffic }
    Workload { zones: Option<Fact<u32>> }
}

constants! {
    Acknowledge::NAMES: &'static [&'static str];
    Advertise::NAMES: &'static [&'static str];
    AntiAffinity::NAMES: &'static [&'static str];
    DnsStrategy::NAMES: &'static [&'static str];
    Encryption::NAMES: &'static [&'static str];
    Exposure::NAMES: &'static [&'static str];
    IssuerKind::NAMES: &'static [&'static str];
    MessageType::NAMES: &'static [&'static str];
    Mode::NAMES: &'static [&'static str];
    OnConfigChange::NAMES: &'static [&'static str];
    Permission::NAMES: &'static [&'static str];
    PersistenceType::NAMES: &'static [&'static str];
    Placement::NAMES: &'static [&'static str];
    PullPolicy::NAMES: &'static [&'static str];
    ServiceType::NAMES: &'static [&'static str];
    TopicAccess::NAMES: &'static [&'static str];
    TrafficPolicy::NAMES: &'static [&'static str];
    format::ABSOLUTE_PATH: Format;
    format::ADDRESS: Format;
    format::ANNOTATION_KEY: Format;
    format::BROKER_NAME: Format;
    format::CIDR: Format;
    format::CLUSTER_DOMAIN: Format;
    format::CONFIG_KEY: Format;
    format::CONFIG_VALUE: Format;
    format::CONSUMER_GROUP: Format;
    format::DOMAIN: Format;
    format::DURATION: Format;
    format::GROUP_INDEX: Format;
    format::IMAGE: Format;
    format::INTERVAL: Format;
    format::JVM_OPTION: Format;
    format::KIND: Format;
    format::LABEL_KEY: Format;
    format::LABEL_VALUE: Format;
    format::NAME: Format;
    format::PATCH_OPERATION: Format;
    format::PEER: Format;
    format::POINTER: Format;
    format::PORT_RANGE: Format;
    format::QUANTITY: Format;
    format::REGISTRY: Format;
    format::REPOSITORY: Format;
    format::RESOURCE: Format;
    format::RESOURCE_NAME: Format;
    format::SECRET_NAME: Format;
    format::SIZE: Format;
    format::TAG: Format;
    format::TEXT: Format;
    format::TIMEZONE: Format;
    format::TOPIC: Format;
    format::USER_LABEL_KEY: Format;
    format::USER_NAME: Format;
    format::VERSION: Format;
}

functions! {
    Acknowledge::as_str(this: Acknowledge) -> &'static str;
    Advertise::as_str(this: Advertise) -> &'static str;
    AntiAffinity::as_str(this: AntiAffinity) -> &'static str;
    DnsStrategy::as_str(this: DnsStrategy) -> &'static str;
    Encryption::as_str(this: Encryption) -> &'static str;
    Exposure::as_str(this: Exposure) -> &'static str;
    Exposure::is_exposed(this: Exposure) -> bool;
    Exposure::has_port_per_replica(this: Exposure) -> bool;
    Exposure::uses_node_addresses(this: Exposure) -> bool;
    IssuerKind::as_str(this: IssuerKind) -> &'static str;
    MessageType::as_str(this: MessageType) -> &'static str;
    Mode::as_str(this: Mode) -> &'static str;
    OnConfigChange::as_str(this: OnConfigChange) -> &'static str;
    Permission::as_str(this: Permission) -> &'static str;
    PersistenceType::as_str(this: PersistenceType) -> &'static str;
    Placement::as_str(this: Placement) -> &'static str;
    PullPolicy::as_str(this: PullPolicy) -> &'static str;
    ServiceType::as_str(this: ServiceType) -> &'static str;
    TopicAccess::as_str(this: TopicAccess) -> &'static str;
    TrafficPolicy::as_str(this: TrafficPolicy) -> &'static str;
    editor::complete(text: &str, offset: usize) -> Option<Completions>;
    editor::defaults(text: &str) -> Vec<(String, Value)>;
    editor::edit(text: &str, path: &FieldPath, value: Option<Node>) -> Result<Vec<Edit>, Diagnostics>;
    editor::explicit_values(text: &str) -> Option<Node>;
    editor::fields() -> Vec<FieldInfo>;
    editor::hover(text: &str, offset: usize) -> Option<Hover>;
    editor::locate(text: &str, path: &FieldPath) -> Option<Range<usize>>;
    values::is_derived_key(key: &str) -> bool;
    Kind::nested_fields(this: &Kind) -> Option<Fields>;
    schema::default(kind: &Kind) -> Option<Value>;
    schema::find(fields: Fields, name: &str) -> Option<&'static Field>;
    schema::find_path(fields: Fields, path: &[impl AsRef<str>]) -> Option<&'static Field>;
    format::seconds(text: &str) -> Option<u32>;
    schema::iter_fields(fields: Fields) -> impl Iterator<Item = &'static Field>;
    schema::nested_fields_at(fields: Fields, path: &[impl AsRef<str>]) -> Option<Fields>;
    [T: DeserializeOwned] schema::read(fields: Fields, tree: &Node, sources: &Sources) -> Report<T>;
    schema::schema(fields: Fields, title: &str, description: &str, language: Language) -> String;
    set::file_paths(expression: &str) -> Result<Vec<String>, Diagnostics>;
    schema::without_secrets(key: &str, node: &Node) -> Node;
}

traits! {
    Traffic: Common, Clone, DeserializeOwned, PartialEq, Serialize;
}
