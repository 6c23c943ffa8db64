//! Fills the `results` field of the `ResourceList` that a KRM function returns to kustomize or kpt.

use serde::Serialize;

use super::{one_line, report};
use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Report};
use crate::k8s::documents::{self, Identity};
use crate::pipeline::{Changed, Expansion, PostRendered};
use crate::yaml::Node;

/// Returns the output `ResourceList`; `None` if the input is not a `ResourceList`, or if there are no results.
///
/// On failure the items are unchanged, because the orchestrator discards them and reports only the results.
pub fn resource_list(sources: &Sources, stream: SourceId, done: &Report<PostRendered>) -> Option<String> {
    let text = sources.text(stream);
    let list = documents::resource_list(stream, text)?;
    let objects: Vec<&Node> = list.items().iter().chain(list.function_config()).collect();
    let mut entries: Vec<Entry> = done.diagnostics.iter().map(|found| finding(&objects, found)).collect();
    if let Some(done) = &done.value {
        entries.extend(done.expanded.iter().map(|one| expansion(&objects, one)));
        entries.extend(done.objects.iter().flat_map(|object| changes(&objects, object)));
    }
    if entries.is_empty() {
        return None;
    }
    let results = serde_json::to_string(&entries).and_then(|json| serde_json::from_str::<Node>(&json)).ok()?;
    match &done.value {
        Some(done) => documents::with_results(&done.texts(text).collect::<String>(), results),
        None => documents::with_results(text, results),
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

#[derive(Serialize)]
struct Field {
    path: String,
}

#[derive(Serialize)]
struct Tags {
    code: String,
    name: &'static str,
}

/// Here and below, `nodes` holds the items of the list and its `functionConfig`.
fn finding(all: &[&Node], found: &Diagnostic) -> Entry {
    let more = found.notes.iter().chain(&found.help).map(|text| format!("; {}", one_line(text)));
    let message = [one_line(&found.message)].into_iter().chain(more).collect();
    let tags = Some(Tags { code: found.code.to_string(), name: found.code.name });
    let entry = Entry { message, severity: found.severity.word(), tags, ..Entry::default() };
    let holds = |at: Location, place: Location| {
        at.source == place.source && at.span.start <= place.span.start && place.span.end <= at.span.end
    };
    match all.iter().find(|node| node.location.zip(found.location).is_some_and(|(at, place)| holds(at, place))) {
        Some(node) => entry.about(&Identity::of(node), Some(node)).field(found.path.as_deref().map(full)),
        None => entry,
    }
}

fn expansion(all: &[&Node], expansion: &Expansion) -> Entry {
    let objects = &expansion.objects;
    let anew = expansion.anew.map(report::anew).unwrap_or_default();
    let message = format!("expanded: {} objects: {}{anew}", objects.len(), objects.join(", "));
    info(all, message, &expansion.identity)
}

fn changes(all: &[&Node], object: &Changed) -> Vec<Entry> {
    let info = |message| info(all, message, &object.identity);
    let anew = object.anew.map(report::anew).unwrap_or_default();
    let changes = object.changes.iter().map(|change| {
        let before = report::shown(change.before.as_deref());
        let after = report::shown(change.after.as_deref());
        let cost = report::cost(change.effect);
        let message = format!("changed by the pass {}: {before} -> {after}; {cost}{anew}", change.pass);
        info(message).field(Some(one_line(&change.path)))
    });
    let added = object.added.iter().map(|added| {
        let new = one_line(&added.identity.to_string());
        let cost = report::cost(added.effect);
        info(format!("{new} added by the pass {}; {cost}", added.pass))
    });
    let left = report::left_alone(object).into_iter().map(|(why, passes)| {
        let word = if passes.contains(',') { "passes" } else { "pass" };
        info(format!("left alone by the {word} {passes}: {}", one_line(why)))
    });
    changes.chain(added).chain(left).collect()
}

/// Returns an entry of severity `info` that refers to an object.
fn info(all: &[&Node], message: String, identity: &Identity) -> Entry {
    let item = all.iter().copied().find(|node| Identity::of(node) == *identity);
    Entry { message, severity: "info", ..Entry::default() }.about(identity, item)
}

/// Converts a path in the values into a path in the object that contains them, by adding `spec.` if necessary.
fn full(path: &str) -> String {
    let is_field = |known: &&str| path.strip_prefix(known).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    let is_full = ["apiVersion", "kind", "metadata", "spec", "functionConfig"].iter().any(is_field);
    if is_full { one_line(path) } else { format!("spec.{}", one_line(path)) }
}

impl Entry {
    fn about(mut self, identity: &Identity, item: Option<&Node>) -> Self {
        let is_whole = [&identity.api_version, &identity.kind, &identity.name].iter().all(|text| !text.is_empty());
        self.resource_ref = is_whole.then(|| identity.clone());
        self.file = item.and_then(documents::file);
        self
    }

    /// Sets the field path. The specification allows it only together with `resourceRef`.
    fn field(mut self, path: Option<String>) -> Self {
        if self.resource_ref.is_some() {
            self.field = path.map(|path| Field { path });
        }
        self
    }
}
