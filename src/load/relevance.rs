//! Decides whether to lint a file that was found in a directory.

use super::input_kind::InputKind;
use super::kind::{
    SkippedFile, has_only_values_keys, is_acl_file, is_config, is_config_map_without_kind, is_third_party_values,
    is_values_key,
};
use crate::diagnostic::source::Sources;
use crate::k8s::documents;
use crate::yaml::{Mapping, Node, Value};

/// How a file relates to RocketMQ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Relevance {
    /// The file mentions RocketMQ, or looks like `rmq` values.
    RocketMq,
    /// Manifests or templates that do not mention RocketMQ but may be part of its deployment, such as a Service.
    Context,
    /// Manifests that do not mention RocketMQ and are not valid YAML.
    Invalid,
    /// The file is empty or contains only comments.
    Empty,
    /// Any other file.
    Unrelated,
}

/// Decides from its name and text how a file relates to RocketMQ. `file_name` may be a path, or empty.
pub(crate) fn classify_relevance(file_name: &str, text: &str) -> Relevance {
    if text.trim().is_empty() {
        return Relevance::Empty;
    }
    // A saved snapshot or export mentions RocketMQ, but is not deployed.
    if InputKind::detect_non_deployment(text).is_some() {
        return Relevance::Unrelated;
    }
    if mentions_rocketmq(file_name, text) { Relevance::RocketMq } else { classify_yaml(text) }
}

fn mentions_rocketmq(file_name: &str, text: &str) -> bool {
    if !documents::is_unrelated(text.as_bytes()) || is_acl_file(text) {
        return true;
    }
    let name = file_name.rsplit(['/', '\\']).next().unwrap_or_default();
    let may_be_config =
        name.contains("proxy") || name.contains("broker") || documents::may_contain_config_file(text.as_bytes());
    may_be_config && is_config(file_name, text)
}

/// Classifies a file that does not mention RocketMQ by its YAML structure.
fn classify_yaml(text: &str) -> Relevance {
    let may_have_objects = ["apiVersion", "kind"].iter().any(|key| text.contains(key));
    if !may_have_objects && text.len() > crate::values::MAX_INPUT_BYTES {
        return Relevance::Unrelated;
    }
    let documents = documents::split(Sources::new().add("", ""), text).ok();
    let nodes: Option<Vec<Node>> = documents.and_then(|all| all.iter().map(|document| document.skim().ok()).collect());
    let Some(nodes) = nodes else { return classify_invalid_yaml(text, may_have_objects) };
    let is_values =
        |node: &Node| node.as_mapping().is_some_and(|fields| !fields.is_empty() && !is_third_party_values(fields));
    if nodes.iter().all(|node| node.value == Value::Null) {
        Relevance::Empty
    } else if nodes.iter().any(documents::is_manifest) {
        Relevance::Context
    } else if (documents::may_contain_config_file(text.as_bytes()) && has_config_map_without_kind(text))
        || nodes.iter().any(is_values)
    {
        Relevance::RocketMq
    } else {
        Relevance::Unrelated
    }
}

/// Classifies a file that does not mention RocketMQ and is not valid YAML, such as a Helm template.
fn classify_invalid_yaml(text: &str, may_have_objects: bool) -> Relevance {
    if SkippedFile::classify(text, None).is_some() {
        Relevance::Context
    } else if has_values_keys(text) {
        Relevance::RocketMq
    } else if may_have_objects {
        Relevance::Invalid
    } else {
        Relevance::Unrelated
    }
}

/// Returns true if a YAML document in `text` is a `ConfigMap` with a RocketMQ config file, but has no `kind`.
fn has_config_map_without_kind(text: &str) -> bool {
    let documents = documents::split(Sources::new().add("", ""), text).unwrap_or_default();
    documents.iter().any(|document| document.read().is_ok_and(|node| is_config_map_without_kind(&node)))
}

/// Returns true if most top-level keys are fields of `rmq` values. Used for text that is not valid YAML or JSON.
fn has_values_keys(text: &str) -> bool {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#') && line.contains([':', '：']));
    let top_level_indent = lines.clone().next().map_or(0, indent);
    let keys = lines.filter(|line| indent(line) == top_level_indent).filter_map(|line| line.split([':', '：']).next());
    let keys: Vec<&str> = keys.map(|key| key.trim_matches(|ch: char| !ch.is_alphanumeric())).collect();
    keys.iter().filter(|key| is_values_key(key)).count() * 2 > keys.len()
}

/// Returns true if the text could be either `rmq` values with mistakes or the values of another RocketMQ chart.
pub(crate) fn is_ambiguous_values(text: &str) -> bool {
    let documents = documents::split(Sources::new().add("", ""), text).unwrap_or_default();
    let is_ambiguous = |fields: &Mapping| {
        has_only_values_keys(fields) && ["broker", "namesrv", "external"].iter().any(|key| fields.get(key).is_some())
    };
    documents
        .iter()
        .filter_map(|document| document.skim_within_limit().ok())
        .any(|node| node.as_mapping().is_some_and(is_ambiguous))
}
