//! Fills the `results` field of the `ResourceList` that a KRM function returns to kustomize or kpt.

use serde::Serialize;

use super::translator::Translator;
use super::{one_line, report};
use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Report};
use crate::k8s::documents::{self, Identity};
use crate::pipeline::{ChangedObject, Expansion, PostRendered};
use crate::yaml::Node;

/// Returns the output `ResourceList`; `None` if the input is not a `ResourceList`, or if there are no results.
///
/// If post-rendering failed, the items stay unchanged. kustomize and kpt then discard them and report only the results.
pub fn resource_list(sources: &Sources, source_id: SourceId, result: &Report<PostRendered>) -> Option<String> {
    let text = sources.text(source_id);
    let list = documents::resource_list(source_id, text)?;
    let objects: Vec<&Node> = list.items().iter().chain(list.function_config()).collect();
    let mut entries: Vec<Entry> =
        result.diagnostics.iter().map(|diagnostic| diagnostic_entry(&objects, diagnostic)).collect();
    if let Some(output) = &result.value {
        entries.extend(output.expanded.iter().map(|item| expansion_entry(&objects, item)));
        entries.extend(output.objects.iter().flat_map(|object| change_entries(&objects, object)));
    }
    if entries.is_empty() {
        return None;
    }
    let entries_json = serde_json::to_string(&entries).ok()?;
    let results_node = serde_json::from_str::<Node>(&entries_json).ok()?;
    match &result.value {
        Some(output) => documents::with_results(&output.texts(text).collect::<String>(), results_node),
        None => documents::with_results(text, results_node),
    }
}

/// One entry of `results`, as defined by the KRM Functions Specification.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Entry {
    message: String,
    severity: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    resource_ref: Option<Identity>,
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<Field>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<documents::File>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tags: Option<Tags>,
}

/// The `field` of a `results` entry: the field of the object that the entry is about.
#[derive(Serialize)]
struct Field {
    path: String,
}

/// The `tags` of a `results` entry: the diagnostic's code, such as `RMQ010`, and the name of that code.
#[derive(Serialize)]
struct Tags {
    code: String,
    name: &'static str,
}

/// Converts a diagnostic to a `results` entry. `nodes` holds the items and the `functionConfig` of the `ResourceList`.
fn diagnostic_entry(nodes: &[&Node], diagnostic: &Diagnostic) -> Entry {
    let details = diagnostic.notes.iter().chain(&diagnostic.help).map(|text| format!("; {}", one_line(text)));
    let message = [one_line(&diagnostic.message)].into_iter().chain(details).collect();
    let tags = Some(Tags { code: diagnostic.code.to_string(), name: diagnostic.code.name });
    let entry = Entry { message, severity: diagnostic.severity.as_str(), tags, ..Entry::default() };
    let contains = |(outer, inner): (Location, Location)| {
        outer.source == inner.source && outer.span.start <= inner.span.start && inner.span.end <= outer.span.end
    };
    let enclosing_object = nodes.iter().find(|node| node.location.zip(diagnostic.location).is_some_and(contains));
    match enclosing_object {
        Some(node) => entry
            .with_resource(&Identity::from_object(node), Some(node))
            .with_field(diagnostic.path.as_deref().map(object_path)),
        None => entry,
    }
}

/// Returns the `results` entry that lists the objects into which a `RocketMQCluster` was expanded.
fn expansion_entry(nodes: &[&Node], expansion: &Expansion) -> Entry {
    let objects = &expansion.objects;
    let reserialize_reason = expansion.anew;
    let rewrite_note = reserialize_reason.map_or_default(report::rewrite_note);
    let message = format!("expanded: {} objects: {}{rewrite_note}", objects.len(), objects.join(", "));
    info_entry(nodes, message, &expansion.identity)
}

/// Returns the `results` entries of one object: its changed fields, the objects added for it, and its skipped passes.
fn change_entries(nodes: &[&Node], object: &ChangedObject) -> Vec<Entry> {
    let info = |message| info_entry(nodes, message, &object.identity);
    let reserialize_reason = object.anew;
    let rewrite_note = reserialize_reason.map_or_default(report::rewrite_note);
    let changes = object.changes.iter().map(|change| {
        let [before, after] =
            [&change.before, &change.after].map(|value| Translator::ENGLISH.format_change_value(value.as_ref()));
        let effect = report::describe_effect(change.effect);
        let message = format!("changed by pass {}: {before} -> {after}; {effect}{rewrite_note}", change.pass);
        info(message).with_field(Some(one_line(&change.path)))
    });
    let added = object.added.iter().map(|added| {
        let new = one_line(&added.identity.to_string());
        let effect = report::describe_effect(added.effect);
        info(format!("{new} added by pass {}; {effect}", added.pass))
    });
    let skipped = report::skip_reasons(object).into_iter().map(|(why, passes)| {
        let noun = if passes.contains(',') { "passes" } else { "pass" };
        info(format!("skipped by {noun} {passes}: {}", one_line(why)))
    });
    changes.chain(added).chain(skipped).collect()
}

/// Returns an entry of severity `info` that refers to an object.
fn info_entry(nodes: &[&Node], message: String, identity: &Identity) -> Entry {
    let item = nodes.iter().copied().find(|node| Identity::from_object(node) == *identity);
    Entry { message, severity: "info", ..Entry::default() }.with_resource(identity, item)
}

/// Converts a field path in the values to a path in the enclosing object. Adds the prefix `spec.` if necessary.
fn object_path(path: &str) -> String {
    let is_first_segment =
        |field: &&str| path.strip_prefix(field).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    let starts_at_root = ["apiVersion", "kind", "metadata", "spec", "functionConfig"].iter().any(is_first_segment);
    if starts_at_root { one_line(path) } else { format!("spec.{}", one_line(path)) }
}

impl Entry {
    /// Sets `resourceRef` if `identity` is complete. Sets `file` to the file that `item` came from, if that is known.
    fn with_resource(mut self, identity: &Identity, item: Option<&Node>) -> Self {
        let is_complete = [&identity.api_version, &identity.kind, &identity.name].iter().all(|text| !text.is_empty());
        self.resource_ref = is_complete.then(|| identity.clone());
        self.file = item.and_then(documents::file);
        self
    }

    /// Sets the field path. The specification allows it only together with `resourceRef`.
    fn with_field(mut self, path: Option<String>) -> Self {
        if self.resource_ref.is_some() {
            self.field = path.map(|path| Field { path });
        }
        self
    }
}
