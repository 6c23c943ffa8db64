//! The additions to `clients`, `cluster`, `rocketmq`.

use std::net::Ipv4Addr;
use std::ops::Range;

use rmq::analysis::discovery::Inventory;
use rmq::clients::code::File;
use rmq::clients::connectivity::{Answer, Connectivity};
use rmq::clients::coredns::corefile::Zone;
use rmq::clients::coredns::distribution::Distribution;
use rmq::clients::coredns::merge::{CorefileInput, MergeAction, SourceMap};
use rmq::clients::coredns::{Record, Snippet, Strategy, distribution, merge, plugins, remarks};
use rmq::clients::hosts::Os;
use rmq::clients::managed_block::Markers;
use rmq::clients::{code, coredns, hosts, managed_block};
use rmq::cluster::model::{Brokers, Model, ModelSource};
use rmq::cluster::reach::{Access, Position, Reach};
use rmq::cluster::{
    Advertised, BrokerGroup, Cluster, External, Listener, Member, Release, Role, image_reference, naming, node_ports,
};
use rmq::diagnostic::source::{SourceId, Sources, Span};
use rmq::diagnostic::{Diagnostic, Diagnostics, Report};
use rmq::i18n;
use rmq::rocketmq::keys::Choices;
use rmq::rocketmq::{Image, Version};
use rmq::values::Mode;
use serde::Serialize;

use super::Common;

open_structs! {
    Answer { reach: Reach }
    Connectivity { access: Access }
}

constants! {
    coredns::PORT: u16;
    Strategy::NAMES: &'static [&'static str];
    distribution::ALL: [&Distribution; 10];
    plugins::OPTIONS: [&str; 10];
    plugins::PLUGINS: &str;
    plugins::VERSION: &str;
    remarks::POST_CHANGE_NOTES: &str;
    Os::NAMES: &'static [&'static str];
    Advertised::NAMES: &'static [&'static str];
    Listener::NAMES: &'static [&'static str];
    naming::MERGED_CONFIG_DIR: &str;
    Position::NAMES: &'static [&'static str];
}

functions! {
    code::program(connectivity: &Connectivity, language: &code::Language, position: Position) -> Report<Vec<File>>;
    Connectivity::answer(this: &Connectivity, position: Position) -> Answer;
    Strategy::as_str(this: Strategy) -> &'static str;
    Strategy::configured(access: &Access) -> Option<Strategy>;
    Strategy::configured_or_default(access: &Access) -> Strategy;
    Zone::contains(this: &Zone, name: &str) -> bool;
    Distribution::names() -> impl Iterator<Item = &'static str>;
    SourceMap::from_plain_text(source: SourceId) -> SourceMap;
    SourceMap::from_yaml_string(source: SourceId, input: &str, scalar_span: Span, corefile: &str) -> SourceMap;
    merge::find_corefile(source: SourceId, input: &str) -> Result<CorefileInput<'_>, Diagnostics>;
    merge::merge(
        access: &Access, text: &str, source_map: &SourceMap, action: MergeAction, port: Option<u16>,
    ) -> Report<String>;
    plugins::is_plugin(name: &str) -> bool;
    plugins::option(plugin: &str, name: &str) -> Option<Diagnostic>;
    plugins::plugin(name: &str) -> Option<Diagnostic>;
    coredns::records(access: &Access) -> Result<Vec<Record>, Diagnostics>;
    coredns::records_with_addresses(access: &Access) -> Result<Vec<(Ipv4Addr, Record)>, Diagnostics>;
    remarks::check_names(access: &Access, strategy: Strategy) -> Diagnostics;
    remarks::node_local(access: &Access, subcommand: &str) -> Diagnostic;
    remarks::with_node_local(access: &Access, strategy: Strategy) -> Diagnostics;
    coredns::snippet(access: &Access, strategy: Strategy, port: u16) -> Result<Snippet, Diagnostics>;
    coredns::snippet_with_comments(
        access: &Access, strategy: Strategy, port: u16, language: i18n::Language,
    ) -> Result<String, Diagnostics>;
    Os::as_str(this: Os) -> &'static str;
    hosts::remove(access: &Access, sources: &Sources, file: SourceId) -> Report<String>;
    hosts::upsert(access: &Access, sources: &Sources, file: SourceId) -> Result<String, Diagnostics>;
    Markers::new(release: &Release) -> Markers;
    Markers::nothing_to_remove(this: &Markers) -> Diagnostic;
    Markers::upsert(this: &Markers, text: &str, lines: &[String]) -> Result<String, Range<usize>>;
    Markers::remove(this: &Markers, text: &str) -> Result<String, Range<usize>>;
    managed_block::line_end(text: &str) -> &'static str;
    managed_block::lines(text: &str) -> impl Iterator<Item = (&str, Range<usize>)>;
    Advertised::as_str(this: Advertised) -> &'static str;
    BrokerGroup::vip_port(this: &BrokerGroup, member: &Member) -> Option<u32>;
    Cluster::requires_tls(this: &Cluster) -> bool;
    Cluster::uses_internal_tls(this: &Cluster) -> bool;
    External::brokers_use_external_addresses(this: &External) -> bool;
    Listener::as_str(this: Listener) -> &'static str;
    Role::as_str(this: Role) -> &'static str;
    ['a] image_reference::strip_registry(registry: &str, reference: &'a str) -> Option<&'a str>;
    Brokers::has_mode(this: &Brokers, mode: Mode) -> bool;
    Model::from_manifests(inventory: &Inventory, sources: &Sources) -> Model;
    Model::unchecked_configs(this: &Model) -> Vec<String>;
    ModelSource::select_text(
        this: ModelSource, for_values: impl Into<String>, for_manifests: impl Into<String>,
    ) -> String;
    naming::external_name(pod: &str, domain: &str) -> String;
    naming::node_directory(base_dir: &str, namespace: &str, pod: &str) -> String;
    node_ports::in_use(cluster: &Cluster) -> Vec<(u16, String)>;
    node_ports::needs_other_range(cluster: &Cluster) -> bool;
    Position::as_str(this: Position) -> &'static str;
    Image::from_reference(reference: &str) -> Image;
    Version::replicates_with_long_addresses(this: Version) -> bool;
    Version::replicas_miss_consumer_offsets(this: Version) -> bool;
    Version::has_high_idle_cpu(this: Version) -> bool;
    Choices::names(this: Choices) -> impl Iterator<Item = &'static str>;
}

traits! {
    Connectivity: Common, Clone;
    Answer: Common, Clone, Serialize;
}
