//! The released API of `editor`, `patches`, `rocketmq`, `settings`, `typed`.

use std::borrow::Cow;
use std::fmt::Display;
use std::hash::Hash;
use std::ops::Range;

use rmq::diagnostic::{Diagnostics, Report};
use rmq::editor::{Completion, Completions, FieldInfo, Hover};
use rmq::patches::{Patch, Target};
use rmq::rocketmq::keys::{
    Absence, Choices, ConfigClass, ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, ValueProblem,
    VersionRange,
};
use rmq::rocketmq::properties::Entry;
use rmq::rocketmq::version::Dashboard;
use rmq::rocketmq::{Image, Version, keys, ports, properties};
use rmq::settings::format::{Format, Reference, Refusal};
use rmq::settings::{Field, Fields, Kind, Language, Later, PortRange, Quantity, Said, format, set};
use rmq::source::{Location, Sources};
use rmq::typed::Fragment;
use rmq::yaml::edit::Edit;
use rmq::yaml::{FieldPath, Node, Value};
use rmq::{editor, patches, settings, typed};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Completion {
        label: String, insert: String, kind: &'static str, detail: String, doc: &'static str, doc_zh: &'static str,
    }
    Completions { range: Range<usize>, items: Vec<Completion> }
    FieldInfo {
        name: &'static str, r#type: &'static str, doc: &'static str, doc_zh: &'static str, default: Option<Value>,
        min: Option<i64>, max: Option<i64>, words: &'static [&'static str], pattern: Option<&'static str>,
        empty_allowed: bool, required: bool, secret: bool, fields: Vec<FieldInfo>,
    }
    Hover {
        range: Range<usize>, path: String, title: String, doc: String, doc_zh: String, r#type: &'static str,
        default: Option<String>,
    }
    Target { kind: Option<String>, name: Option<String>, component: Option<String> }
    Image { reference: String, name: String, tag: Option<String> }
    Version { major: u16, minor: u16, patch: u16 }
    Key { name: &'static str, kind: KeyType, default: DefaultValue, class: ConfigClass }
    VersionRange { first: Option<Version>, last: Option<Version> }
    Entry { key: String, value: String, lines: Range<usize>, written: Range<usize>, line: usize }
    Dashboard { version: Version, port: u16 }
    Field { name: &'static str, kind: Kind, doc: &'static str, doc_zh: &'static str, secret: bool }
    PortRange { first: u16, last: u16 }
    Said { 0: &'static str, 1: &'static str }
    Format {
        expected: &'static str, help: &'static str, pattern: Option<&'static str>,
        check: fn(&str) -> Result<(), Refusal>,
    }
    Reference<'static> {
        registry: Option<&'static str>, path: &'static str, tag: Option<&'static str>, digest: Option<&'static str>,
    }
}

open_structs! {
    Patch { path: String, location: Option<Location>, target: Target }
}

enums! {
    Absence { Until { 0: Version }, Since { 0: Version } }
    ConfigClass {
        BrokerStartup, NamesrvStartup, ControllerStartup, BrokerConfig, NettyServerConfig, NettyClientConfig,
        MessageStoreConfig, AuthConfig, TieredStoreConfig, NamesrvConfig, ControllerConfig, JraftConfig, ProxyConfig,
    }
    ConfigFile { Broker, NameServer, Controller, Proxy }
    DefaultValue { Value { 0: &'static str }, Computed, Null }
    KeyType { Bool, Int, Long, Double, String, Enum { 0: Choices } }
    TableMatch {
        Exact { 0: Table }, Older { table: Table, newer: Version }, Newest { 0: Table }, TooOld { nearest: Version },
        TooNew { nearest: Version },
    }
    ValueProblem {
        OuterBlanks, ControlCharacter { 0: char }, NotBool, BoolCase { 0: bool }, NotInt, NotLong, NotDouble,
        NotOneOf { 0: Choices }, NotHours, KeepsNothing,
    }
    Kind {
        Section { 0: Fields }, Switch { 0: bool }, Number { default: Option<i64>, min: i64, max: i64 },
        Text { default: Option<&'static str>, format: &'static Format },
        Amount { default: &'static str, format: &'static Format },
        Choice { default: &'static str, words: &'static [&'static str] }, Texts { 0: &'static Format },
        TextMap { key: &'static Format, value: &'static Format },
        Amounts { key: &'static Format, value: &'static Format, default: &'static [(&'static str, &'static str)] },
        Settings { 0: &'static Format }, Rows { 0: Fields }, Table { key: &'static Format, fields: Fields }, Tree, Any,
        Object { 0: Fragment }, Objects { 0: Fragment },
    }
    Language { English, Chinese }
    Refusal { Plain, Because { 0: &'static str } }
    Fragment {
        Affinity, Containers, ContainerSecurityContext, EnvFromSources, EnvVars, HostAliases, ImagePullSecrets,
        Lifecycle, PersistentVolumeClaimSpec, PodSecurityContext, PodSpec, Probe, ResourceRequirements, StringMap,
        Tolerations, TopologySpreadConstraints, VolumeMounts, Volumes,
    }
}

aliases! {
    Fields = &'static [&'static [Field]];
    Later = &'static [&'static str];
}

constants! {
    ports::BROKER: u16;
    ports::CONTROLLER: u16;
    ports::DLEDGER: u16;
    ports::METRICS: u16;
    ports::NAME_SERVER: u16;
    ports::PROXY_GRPC: u16;
    ports::PROXY_REMOTING: u16;
    ports::REPLICATION: u16;
    Language::ALL: &'static [Language];
    Language::WORDS: &'static [&'static str];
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
    format::OWN_LABEL_KEY: Format;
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
    format::USER_NAME: Format;
    format::VERSION: Format;
    Fragment::ALL: &'static [Fragment];
    Fragment::WORDS: &'static [&'static str];
}

const_functions! {
    Version::new(major: u16, minor: u16, patch: u16) -> Version;
    Field::new(name: &'static str, kind: Kind, doc: &'static str, doc_zh: &'static str) -> Field;
    Field::hidden(this: Field) -> Field;
    Kind::port(default: i64) -> Kind;
    Kind::optional_port(default: i64) -> Kind;
    Kind::count(default: i64, min: i64, max: i64) -> Kind;
    Kind::optional_text(format: &'static Format) -> Kind;
    Kind::text(default: &'static str, format: &'static Format) -> Kind;
    Kind::required_text(format: &'static Format) -> Kind;
}

functions! {
    editor::complete(text: &str, offset: usize) -> Option<Completions>;
    editor::defaults(text: &str) -> Vec<(String, Value)>;
    editor::edit(text: &str, path: &FieldPath, value: Option<Node>) -> Result<Vec<Edit>, Diagnostics>;
    editor::fields() -> Vec<FieldInfo>;
    editor::given(text: &str) -> Option<Node>;
    editor::hover(text: &str, offset: usize) -> Option<Hover>;
    editor::place(text: &str, path: &FieldPath) -> Option<Range<usize>>;
    Patch::apply(this: &Patch, object: &Node, subject: &str) -> Report<Node>;
    patches::read(list: Option<&Node>) -> Report<Vec<Patch>>;
    Image::of(reference: &str) -> Image;
    Image::is_official(this: &Image) -> bool;
    Image::version(this: &Image) -> Option<Version>;
    Version::parse(text: &str) -> Option<Version>;
    Version::is_v5(this: Version) -> bool;
    Version::starts_under_controllers(this: Version) -> bool;
    Version::dashboard(this: Version) -> Dashboard;
    Version::image_home(this: Version) -> String;
    Version::has_builtin_metrics(this: Version) -> bool;
    Version::names_units_in_metrics(this: Version) -> bool;
    Version::copies_under_long_names(this: Version) -> bool;
    Version::has_controller_metrics(this: Version) -> bool;
    Version::dledger_loses_messages(this: Version) -> bool;
    Version::replicas_lose_topics(this: Version) -> bool;
    Version::replicas_miss_positions(this: Version) -> bool;
    Version::is_busy_without_work(this: Version) -> bool;
    Version::reads_ha_listen_port(this: Version) -> bool;
    Version::reads_acl_file(this: Version) -> bool;
    Version::trims_text_values(this: Version) -> bool;
    Version::keeps_messages_below_root(this: Version) -> bool;
    Version::has_fixed_heap(this: Version) -> bool;
    Choices::iter(this: Choices) -> impl Iterator<Item = &'static str>;
    Choices::words(this: Choices) -> impl Iterator<Item = &'static str>;
    Table::all() -> impl Iterator<Item = Table>;
    Table::version(this: Table) -> Version;
    Table::key(this: Table, file: ConfigFile, name: &str) -> Option<Key>;
    Table::keys(this: Table, file: ConfigFile) -> impl Iterator<Item = Key>;
    Table::broker_key(this: Table, name: &str) -> Option<Key>;
    Table::broker_keys(this: Table) -> impl Iterator<Item = Key>;
    Table::absence(this: Table, file: ConfigFile, name: &str) -> Option<Absence>;
    TableMatch::table(this: TableMatch) -> Option<Table>;
    VersionRange::contains(this: VersionRange, version: Version) -> bool;
    keys::about(key: &str) -> Option<[&'static str; 2]>;
    keys::check_value(key: &Key, text: &str) -> Result<(), ValueProblem>;
    keys::for_version(version: Version) -> TableMatch;
    keys::versions_with(file: ConfigFile, name: &str) -> Vec<VersionRange>;
    ports::replication(listen_port: u16) -> Option<u16>;
    ports::vip(listen_port: u16) -> Option<u16>;
    properties::escape_key(key: &str) -> Cow<'_, str>;
    properties::escape_value(value: &str) -> Cow<'_, str>;
    properties::read(text: &str) -> Vec<Entry>;
    ['a] properties::write(entries: impl IntoIterator<Item = (&'a str, &'a str)>) -> String;
    Kind::is_required(this: &Kind) -> bool;
    Kind::below(this: &Kind) -> Option<Fields>;
    Kind::expected(this: &Kind) -> &'static str;
    Language::word(this: Language) -> &'static str;
    Language::parse(word: &str) -> Option<Language>;
    Language::doc(this: Language, field: &Field) -> &'static str;
    ['a] Language::pick(this: Language, english: &'a str, chinese: &'a str) -> &'a str;
    PortRange::parse(text: &str) -> Option<PortRange>;
    PortRange::contains(this: PortRange, port: u16) -> bool;
    Quantity::parse(text: &str) -> Option<Quantity>;
    Quantity::as_str(this: &Quantity) -> &str;
    Quantity::units(this: &Quantity) -> u64;
    Quantity::milli(this: &Quantity) -> u64;
    Said::text(this: Said, language: Language) -> &'static str;
    Said::with(this: Said, language: Language, given: &[&str]) -> String;
    settings::default(kind: &Kind) -> Option<Value>;
    settings::each(fields: Fields) -> impl Iterator<Item = &'static Field>;
    settings::fields_below(fields: Fields, path: &[impl AsRef<str>]) -> Option<Fields>;
    settings::find(fields: Fields, name: &str) -> Option<&'static Field>;
    settings::find_path(fields: Fields, path: &[impl AsRef<str>]) -> Option<&'static Field>;
    [T: DeserializeOwned] settings::read(fields: Fields, tree: &Node, sources: &Sources) -> Report<T>;
    settings::schema(fields: Fields, title: &str, description: &str, language: Language) -> String;
    settings::without_secrets(key: &str, node: &Node) -> Node;
    Format::accepts(this: &Format, text: &str) -> bool;
    ['a] Reference::parse(text: &'a str) -> Option<Reference<'a>>;
    ['a] Reference::repository(this: &Reference<'a>) -> String;
    format::seconds(text: &str) -> Option<u32>;
    set::file_paths(expression: &str) -> Result<Vec<String>, Diagnostics>;
    Fragment::word(this: Fragment) -> &'static str;
    Fragment::parse(word: &str) -> Option<Fragment>;
    typed::check(object: &Node) -> Diagnostics;
    typed::check_fragment(node: &Node, fragment: Fragment, path: &str) -> Diagnostics;
    typed::knows(api_version: &str, kind: &str) -> bool;
}

traits! {
    String: From<PortRange>;
    PortRange: TryFrom<String, Error = &'static str>;
    String: From<Quantity>;
    Quantity: TryFrom<String, Error = &'static str>;
    Field, Kind, Format: Common;
    Patch: Common, Clone;
    Target: Common, Clone, Default, Eq;
    Quantity: Common, Clone, DeserializeOwned, Display, Eq, Serialize;
    Completions, Image, Entry: Common, Clone, Eq;
    Completion, Hover: Common, Clone, Eq, Serialize;
    FieldInfo: Common, Clone, PartialEq, Serialize;
    PortRange: Common, Copy, DeserializeOwned, Eq, Serialize;
    Language, Fragment: Common, Copy, DeserializeOwned, Ord, Serialize;
    Absence, ValueProblem, VersionRange: Common, Copy, Display, Eq;
    Version: Common, Copy, Display, Hash, Ord;
    Choices, ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, Dashboard, Said, Reference<'static>, Refusal:
        Common, Copy, Eq;
    ConfigClass: Common, Copy, Ord;
}
