//! Reads a values file, which holds either bare values or a `RocketMQCluster` document that wraps them.

use std::collections::BTreeMap;

use super::load::{Input, MAX_INPUT_BYTES};
use crate::diagnostic::source::{Location, SourceId};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg, nearest};
use crate::values::schema::display::{clip, quote};
use crate::yaml::{self, Chunk, Duplicates, Entry, Mapping, Node, Value, typo};

/// The `apiVersion` of a `RocketMQCluster` document.
pub const API_VERSION: &str = "rmq.dev/v1alpha1";
/// The `kind` of a document that holds values under `spec`.
pub const KIND: &str = "RocketMQCluster";

/// The annotation in which charts/rocketmq lists the keys of Helm's `global` that it would apply with `inheritGlobal`.
const IGNORED_GLOBALS_ANNOTATION: &str = "rmq.dev/ignored-global-values";

/// A string with its source location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Located {
    /// The string.
    pub(crate) text: String,
    /// The source location.
    pub(crate) location: Option<Location>,
}

/// Labels or annotations by name.
pub type StringMap = BTreeMap<String, String>;

/// The values and metadata of one file, or of all inputs merged.
#[derive(Default)]
pub(super) struct ParsedValues {
    pub(super) values: Mapping,
    pub(super) location: Option<Location>,
    pub(super) name: Option<Located>,
    pub(super) namespace: Option<Located>,
    pub(super) labels: StringMap,
    pub(super) annotations: StringMap,
}

/// Rejects an input that exceeds the size limit.
pub(super) fn check_size(name: &str, bytes: usize) -> Result<(), Diagnostics> {
    if bytes <= MAX_INPUT_BYTES {
        return Ok(());
    }
    let message = msg!("{} is {} bytes, which exceeds the limit of {}", quote(name), bytes, MAX_INPUT_BYTES);
    Err(Diagnostic::error(code::INPUT_TOO_LARGE, message).help("pass a values file, not rendered manifests").into())
}

/// Parses the values and metadata in a values file or an embedded `RocketMQCluster`. `input` must not be a `--set`
/// expression.
pub(super) fn read_input(input: &Input, text: &str) -> Report<ParsedValues> {
    match input {
        Input::Document { source, span } => {
            let parsed = Report::from(yaml::parse(*source, text, *span, Duplicates::Refuse));
            parsed.and_then(|node| unwrap_document(node, text))
        }
        Input::Item { node, .. } => unwrap_document(node.clone(), text),
        _ => match parse_single_document(input.source(), text) {
            Ok(Some(node)) => unwrap_document(node, text),
            // An empty or comment-only file is not an error: the report has neither values nor diagnostics.
            Ok(None) => Report::failed(Diagnostics::new()),
            Err(error) => Report::failed(error),
        },
    }
}

/// Parses the only non-empty YAML document of a file. Returns `None` if there is none, and fails if there are several.
fn parse_single_document(source: SourceId, text: &str) -> Result<Option<Node>, Diagnostics> {
    let chunks = yaml::split(text).map_err(|error| yaml::split_diagnostic(source, error))?;
    let mut document: Option<Node> = None;
    for Chunk { content, .. } in chunks {
        let node = yaml::parse(source, text, content, Duplicates::Refuse)?;
        match (&document, &node.value) {
            (_, Value::Null) => {}
            (None, _) => document = Some(node),
            (Some(first), _) => return Err(multiple_documents_error(first, &node).into()),
        }
    }
    Ok(document)
}

fn multiple_documents_error(first: &Node, second: &Node) -> Diagnostic {
    let diagnostic = Diagnostic::error(code::SEVERAL_DOCUMENTS, "the values file contains more than one YAML document")
        .at(second.location)
        .label(first.location, "the first document");
    if first.get("kind").is_some() {
        return diagnostic
            .help("these are manifests: use `rmq lint` to check them or `rmq post-render` to modify them");
    }
    diagnostic.help("put each document in its own file, and pass all the files")
}

/// Returns the values in a parsed file, with the metadata if the file is a `RocketMQCluster` document.
fn unwrap_document(node: Node, text: &str) -> Report<ParsedValues> {
    let is_wrapped = node.get("kind").is_some() || node.get("apiVersion").is_some();
    match node.value {
        Value::Mapping(ref document) if is_wrapped => {
            wrong_kind_error(&node).map_or_else(|| read_wrapped_document(document), Report::failed)
        }
        Value::Mapping(values) => Report::ok(ParsedValues { values, location: node.location, ..Default::default() }),
        _ => Report::failed(root_type_error(&node, text)),
    }
}

/// Returns the error for a values file whose root is not a mapping.
fn root_type_error(node: &Node, text: &str) -> Diagnostic {
    let message = msg!("the values are {}, but a mapping is expected", node.value.type_name());
    let help = node.as_str().and_then(typo::missing_space_help).unwrap_or("use `key: value` lines");
    let diagnostic = Diagnostic::error(code::NOT_A_MAPPING, message).at(node.location).help(help);
    // A look-alike character, such as a full-width colon, turns a mapping into a string. Report that character instead.
    let is_string = node.as_str().is_some();
    if is_string && let Some(lookalike) = typo::as_lookalike_diagnostic(&diagnostic, text) {
        return lookalike;
    }
    diagnostic
}

/// Returns an error if `apiVersion` or `kind` does not identify a `RocketMQCluster`.
fn wrong_kind_error(document: &Node) -> Option<Diagnostic> {
    let string_at = |key: &str| document.get(key).and_then(Node::as_str);
    let required = [("apiVersion", API_VERSION), ("kind", KIND)];
    let (key, expected) = required.into_iter().find(|(key, expected)| string_at(key) != Some(expected))?;
    let message = match string_at(key) {
        Some(actual) => msg!("`{}` is {}, but `{}` is expected", key, quote(actual), expected),
        None => msg!("the document is missing `{}: {}`", key, expected),
    };
    let location = document.get(key).and_then(|value| value.location).or(document.location);
    let help = msg!("pass plain values, or a document with `apiVersion: {}` and `kind: {}`", API_VERSION, KIND);
    Some(Diagnostic::error(code::WRONG_KIND, message).at(location).path(key).help(help))
}

/// Reads the `spec` and `metadata` of a `RocketMQCluster` document.
fn read_wrapped_document(document: &Mapping) -> Report<ParsedValues> {
    let mut diagnostics = Diagnostics::new();
    let mut parsed = ParsedValues::default();
    for entry in document {
        match (entry.key.as_str(), &entry.value.value) {
            // The caller has checked `apiVersion` and `kind`. An empty `spec` or `metadata` sets nothing.
            ("apiVersion" | "kind", _) | ("spec" | "metadata", Value::Null) => {}
            ("spec", Value::Mapping(values)) => {
                (parsed.values, parsed.location) = (values.clone(), entry.value.location);
            }
            ("metadata", Value::Mapping(metadata)) => {
                parsed.name = read_string(metadata, "name", &mut diagnostics);
                parsed.namespace = read_string(metadata, "namespace", &mut diagnostics);
                parsed.labels = read_string_map(metadata, "labels", &mut diagnostics);
                parsed.annotations = read_string_map(metadata, "annotations", &mut diagnostics);
                diagnostics.extend(unused_metadata_diagnostics(metadata));
                if let Some(keys) = parsed.annotations.remove(IGNORED_GLOBALS_ANNOTATION) {
                    let location = metadata.get("annotations").and_then(|entry| entry.key_location);
                    diagnostics.extend(keys.split_whitespace().map(|key| ignored_global(key).at(location)).collect());
                }
            }
            ("spec" | "metadata", _) => {
                let help = "use one `key: value` per line, indented below the parent key";
                diagnostics.push(not_a_mapping_error(&entry.key, &entry.value).help(help));
            }
            ("status", _) => diagnostics.push(ignored_key_info(entry, "status")),
            (key, _) => diagnostics.push(unknown_key_error(entry, key)),
        }
    }
    Report::ok(parsed).prepend(diagnostics)
}

/// Reads the string `metadata.KEY`. Returns `None` if it is unset, or has another type, which adds a diagnostic.
fn read_string(metadata: &Mapping, key: &str, diagnostics: &mut Diagnostics) -> Option<Located> {
    let entry = metadata.get(key)?;
    match &entry.value.value {
        Value::Null => None,
        Value::String(text) => Some(Located { text: text.clone(), location: entry.value.location }),
        _ => {
            diagnostics.push(not_a_string_error(&format!("metadata.{key}"), &entry.value));
            None
        }
    }
}

/// Reads the document's labels or annotations, which are applied to every object of the cluster.
fn read_string_map(metadata: &Mapping, key: &str, diagnostics: &mut Diagnostics) -> StringMap {
    let mut pairs = StringMap::new();
    let Some(entry) = metadata.get(key) else { return pairs };
    let path = format!("metadata.{key}");
    match &entry.value.value {
        Value::Null => {}
        Value::Mapping(mapping) => {
            for pair in mapping {
                let text = match &pair.value.value {
                    Value::String(text) => text.clone(),
                    Value::Null => String::new(),
                    _ => {
                        diagnostics.push(not_a_string_error(&format!("{path}[{}]", clip(&pair.key)), &pair.value));
                        continue;
                    }
                };
                pairs.insert(pair.key.clone(), text);
            }
        }
        _ => {
            let help = "use one `name: \"text\"` per line, indented below the parent key";
            diagnostics.push(not_a_mapping_error(&path, &entry.value).help(help));
        }
    }
    pairs
}

fn not_a_string_error(path: &str, node: &Node) -> Diagnostic {
    let message = msg!("`{}` is {}, but a string is expected", path, node.value.type_name());
    Diagnostic::error(code::WRONG_TYPE, message).at(node.location).path(path).help("quote the value")
}

/// Returns an info diagnostic for each `metadata` key that `rmq` ignores, such as `uid`.
fn unused_metadata_diagnostics(metadata: &Mapping) -> Diagnostics {
    let is_used = |entry: &&Entry| matches!(entry.key.as_str(), "name" | "namespace" | "labels" | "annotations");
    let unused = metadata.iter().filter(|entry| !is_used(entry));
    unused.map(|entry| ignored_key_info(entry, &format!("metadata.{}", entry.key))).collect()
}

fn ignored_key_info(entry: &Entry, path: &str) -> Diagnostic {
    Diagnostic::info(code::IGNORED_KEY, msg!("`{}` is ignored", clip(path)))
        .at(entry.key_location.or(entry.value.location))
        .path(clip(path))
        .help("to add labels or annotations to a component's objects, set its `labels` or `annotations`")
}

fn ignored_global(key: &str) -> Diagnostic {
    let path = format!("global.{}", clip(key));
    Diagnostic::warning(code::IGNORED_KEY, msg!("`{}` is ignored", path)).path(path).help(
        "to apply it, set `inheritGlobal: true` in this chart's values; for a running release, check the change with \
         `rmq plan` first",
    )
}

fn not_a_mapping_error(path: &str, node: &Node) -> Diagnostic {
    let message = msg!("`{}` is {}, but a mapping is expected", path, node.value.type_name());
    Diagnostic::error(code::WRONG_TYPE, message).at(node.location).path(path)
}

/// Returns the error for an unknown top-level key of a `RocketMQCluster` document.
fn unknown_key_error(entry: &Entry, key: &str) -> Diagnostic {
    let help = match nearest(key, ["metadata", "spec"]) {
        Some(suggestion) => Message::suggestion(key, suggestion),
        None => "move values under `spec`".into(),
    };
    Diagnostic::error(code::UNKNOWN_KEY, msg!("unknown key `{}` in a `{}` document", clip(key), KIND))
        .at(entry.key_location.or(entry.value.location))
        .path(clip(key))
        .help(help)
}

/// Merges `metadata.name` or `metadata.namespace` from a later file. Reports an error if the files disagree.
pub(super) fn merge_metadata_field(
    current: &mut Option<Located>,
    incoming: Option<Located>,
    path: &str,
) -> Diagnostics {
    let Some(incoming) = incoming else { return Diagnostics::new() };
    let conflict = current.as_ref().filter(|old| old.text != incoming.text).map(|old| {
        let message = msg!("`{}` is {}, but another file sets it to {}", path, quote(&incoming.text), quote(&old.text));
        Diagnostic::error(code::CONTRADICTION, message)
            .at(incoming.location)
            .path(path)
            .label(old.location, "the conflicting value")
            .help("pass the files of one cluster at a time, or use the same value in both files")
    });
    *current = Some(incoming);
    conflict.into_iter().collect()
}
