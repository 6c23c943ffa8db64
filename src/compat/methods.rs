//! The former method names of the types outside `analysis`.

use std::ops::Range;

use crate::analysis::discovery::Inventory;
use crate::analysis::survival::Outcome;
use crate::clients::coredns::Strategy;
use crate::clients::coredns::corefile::Zone;
use crate::clients::coredns::distribution::Distribution;
use crate::clients::coredns::merge::SourceMap;
use crate::clients::managed_block::Markers;
use crate::cluster::model::{Model, ModelSource, WorkloadFinding};
use crate::cluster::reach::Access;
use crate::cluster::{BrokerGroup, Cluster, External, Member, Release, Role};
use crate::diagnostic::source::{LineIndex, Source, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, MessageArg, Report};
use crate::i18n::{Language, Localized};
use crate::k8s::documents::{Document, Encoding, Identity, Origin, ResourceList};
use crate::output::diagram::Diagram;
use crate::post_render::Steps;
use crate::render::{Component, Rendered};
use crate::rocketmq::keys::Choices;
use crate::rocketmq::{Image, Version};
use crate::values::schema::{Fields, Kind};
use crate::values::{Exposure, Mode};
use crate::yaml::edit::Change;
use crate::yaml::{FieldPath, Node};

#[doc(hidden)]
impl Strategy {
    pub fn of(cluster: &Access) -> Option<Self> {
        Self::configured(cluster)
    }

    pub fn of_values(cluster: &Access) -> Self {
        Self::configured_or_default(cluster)
    }
}

#[doc(hidden)]
impl Zone {
    pub fn holds(&self, name: &str) -> bool {
        self.contains(name)
    }
}

#[doc(hidden)]
impl Distribution {
    pub fn words() -> impl Iterator<Item = &'static str> {
        Self::names()
    }
}

#[doc(hidden)]
impl SourceMap {
    pub fn whole(source: SourceId) -> Self {
        Self::from_plain_text(source)
    }

    pub fn string(source: SourceId, stream: &str, written: Span, corefile: &str) -> Self {
        Self::from_yaml_string(source, stream, written, corefile)
    }
}

#[doc(hidden)]
impl Markers {
    pub fn of(release: &Release) -> Self {
        Self::new(release)
    }

    pub fn put(&self, text: &str, lines: &[String]) -> Result<String, Range<usize>> {
        self.upsert(text, lines)
    }

    pub fn take_out(&self, text: &str) -> Result<String, Range<usize>> {
        self.remove(text)
    }

    pub fn nothing_to_take_out(&self) -> Diagnostic {
        self.nothing_to_remove()
    }
}

#[doc(hidden)]
impl BrokerGroup {
    pub fn topic_port(&self, member: &Member) -> Option<u32> {
        self.vip_port(member)
    }
}

#[doc(hidden)]
impl crate::cluster::model::Brokers {
    pub fn is_in(&self, mode: Mode) -> bool {
        self.has_mode(mode)
    }
}

#[doc(hidden)]
impl Cluster {
    pub fn refuses_plaintext(&self) -> bool {
        self.requires_tls()
    }

    pub fn speaks_tls(&self) -> bool {
        self.uses_internal_tls()
    }
}

#[doc(hidden)]
impl External {
    pub fn brokers_meet_outside(&self) -> bool {
        self.brokers_use_external_addresses()
    }
}

#[doc(hidden)]
impl Role {
    pub fn word(self) -> &'static str {
        self.as_str()
    }
}

#[doc(hidden)]
impl Model {
    pub fn of_manifests(inventory: &Inventory, sources: &Sources) -> Self {
        Self::from_manifests(inventory, sources)
    }

    pub fn unseen(&self) -> Vec<String> {
        self.unchecked_configs()
    }

    pub fn unchecked_configs(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for brokers in &self.brokers {
            if let (Err(reason), _) | (_, Err(reason)) = (&brokers.config, &brokers.keys) {
                lines.push(format!("{}: {}", brokers.label, reason));
            }
        }
        lines
    }
}

#[doc(hidden)]
impl ModelSource {
    pub fn words(self, values: impl Into<String>, manifests: impl Into<String>) -> String {
        self.select_text(values, manifests)
    }

    pub fn select_text(self, for_values: impl Into<String>, for_manifests: impl Into<String>) -> String {
        if self == Self::Values { for_values.into() } else { for_manifests.into() }
    }
}

#[doc(hidden)]
impl Diagnostic {
    #[must_use]
    pub fn say_instead(self, message: impl Into<Message>) -> Self {
        self.with_message(message)
    }
}

#[doc(hidden)]
impl Message {
    pub fn gaps(&self) -> &[MessageArg] {
        self.args()
    }
}

#[doc(hidden)]
impl<T> Report<T> {
    pub fn done(value: T) -> Self {
        Self::ok(value)
    }

    #[must_use]
    pub fn after(self, before: Diagnostics) -> Self {
        self.prepend(before)
    }

    #[must_use]
    pub fn sound(self) -> Self {
        self.fail_on_errors()
    }
}

#[doc(hidden)]
impl<'a> LineIndex<'a> {
    pub fn of(source: &'a Source) -> Self {
        Self::new(source)
    }
}

#[doc(hidden)]
impl Localized {
    pub fn with(self, language: Language, args: &[&str]) -> String {
        self.format(language, args)
    }
}

#[doc(hidden)]
impl Encoding {
    #[must_use]
    pub fn of_lines(self) -> Self {
        self.for_embedded_lines()
    }

    pub fn mark(self) -> &'static [u8] {
        self.bom()
    }
}

#[doc(hidden)]
impl Identity {
    pub fn of(object: &Node) -> Self {
        Self::from_object(object)
    }
}

#[doc(hidden)]
impl Origin {
    pub fn of(document: &Document<'_>, node: &Node) -> Self {
        Self::from_document(document, node)
    }
}

#[doc(hidden)]
impl ResourceList<'_> {
    pub fn place(index: usize) -> FieldPath {
        Self::item_path(index)
    }
}

#[doc(hidden)]
impl<'a> Document<'a> {
    pub fn whole(&self) -> &'a str {
        self.full_text()
    }

    pub fn lead(&self) -> &'a str {
        self.separator()
    }
}

#[doc(hidden)]
impl Diagram {
    pub fn of(cluster: &Cluster, findings: &Diagnostics) -> Self {
        Self::from_cluster(cluster, findings)
    }

    pub fn of_manifests(model: &Model, access: Option<&Access>, findings: &[WorkloadFinding]) -> Self {
        Self::from_manifests(model, access, findings)
    }

    pub fn of_config(text: &str, findings: &Diagnostics) -> Option<Self> {
        Self::from_config(text, findings)
    }

    #[must_use]
    pub fn of_examples(self) -> Self {
        self.with_example_nodes()
    }

    #[must_use]
    pub fn without(self, failed: &[String], model: &Model, outcome: Option<&Outcome>) -> Self {
        self.with_outcome(failed, model, outcome)
    }
}

#[doc(hidden)]
impl Steps {
    pub fn leave(&mut self, why: impl Into<Message>) {
        self.skip(why);
    }
}

#[doc(hidden)]
impl Component {
    pub fn is_meant_by(self, selector: &str) -> bool {
        self.matches(selector)
    }

    pub fn words() -> impl Iterator<Item = &'static str> {
        Self::names()
    }
}

#[doc(hidden)]
impl Rendered {
    pub fn is_meant_by(&self, selector: &str) -> bool {
        self.matches(selector)
    }
}

#[doc(hidden)]
impl Image {
    pub fn of(reference: &str) -> Self {
        Self::from_reference(reference)
    }
}

#[doc(hidden)]
impl Version {
    pub fn copies_under_long_names(self) -> bool {
        self.replicates_with_long_addresses()
    }

    pub fn replicas_miss_positions(self) -> bool {
        self.replicas_miss_consumer_offsets()
    }

    pub fn is_busy_without_work(self) -> bool {
        self.has_high_idle_cpu()
    }
}

#[doc(hidden)]
impl Choices {
    pub fn words(self) -> impl Iterator<Item = &'static str> {
        self.names()
    }
}

#[doc(hidden)]
impl Exposure {
    pub fn is_open(self) -> bool {
        self.is_exposed()
    }

    pub fn numbers_members(self) -> bool {
        self.has_port_per_replica()
    }

    pub fn leads_to_nodes(self) -> bool {
        self.uses_node_addresses()
    }
}

#[doc(hidden)]
impl Kind {
    pub fn below(&self) -> Option<Fields> {
        self.nested_fields()
    }
}

#[doc(hidden)]
impl Change {
    #[must_use]
    pub fn below(&self, prefix: &FieldPath) -> Self {
        self.with_prefix(prefix)
    }
}
