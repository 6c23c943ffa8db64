//! The post-render report: the objects that were expanded, changed or skipped, and the diagnostics.
//!
//! Helm 4 discards a post-renderer's stderr, so the report repeats the diagnostics.

mod components;
mod outline;
#[cfg(feature = "cli")]
pub(crate) mod summary;

use std::fmt::Write;

use serde::Serialize;

use super::json::{self, Finding};
use super::positions::Positions;
use super::{concise, one_line};
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report};
use crate::k8s::documents::{Identity, Origin};
use crate::pipeline::{ChangedObject, Expansion, PostRendered};
use crate::post_render::{Effect, PlannedChange, Skipped};
use crate::yaml::edit::{CannotEdit, Edit};

pub use super::translator::Translator;
pub use outline::{Section, outline};

/// Returns the report as text: skipped restarts, diagnostics, discovered components, lint findings and changes.
/// The report of a failed run has only the diagnostics.
pub fn text(sources: &Sources, output: &Report<PostRendered>, translator: Translator) -> String {
    let mut out = ReportWriter { text: String::new(), translator };
    if let Some(rendered) = &output.value {
        out.push_skipped_restarts(rendered);
    }
    out.push_findings(sources, &output.diagnostics);
    match &output.value {
        None => out.push("failed: no manifests were written", &[]),
        Some(rendered) => {
            components::push_components(&mut out, sources, &rendered.inventory);
            out.push_findings(sources, &rendered.lint(sources));
            if rendered.expanded.is_empty() && rendered.objects.is_empty() {
                out.push("no changes were made", &[]);
            }
            rendered.expanded.iter().for_each(|expansion| out.push_expansion(expansion));
            rendered.objects.iter().for_each(|object| out.push_object(object));
        }
    }
    out.text
}

/// Builds the text of a report in the reader's language.
struct ReportWriter {
    text: String,
    translator: Translator,
}

impl ReportWriter {
    /// Appends one line: the translation of `template`, filled in with `args`.
    fn push(&mut self, template: &'static str, args: &[&str]) {
        self.text += &self.translator.format(template, args);
        self.text.push('\n');
    }

    fn push_findings(&mut self, sources: &Sources, findings: &Diagnostics) {
        let positions = Positions::new(sources, findings);
        findings.iter().for_each(|diagnostic| self.push_finding(&positions, diagnostic));
    }

    /// Appends a diagnostic with its notes and help, which Helm 4 users cannot see anywhere else.
    fn push_finding(&mut self, positions: &Positions<'_>, diagnostic: &Diagnostic) {
        let translate = |message| self.translator.message(message);
        let mut lines = concise::format_line(positions, diagnostic, &translate(&diagnostic.message));
        let details =
            diagnostic.notes.iter().map(|note| ("note", note)).chain(diagnostic.help.iter().map(|help| ("help", help)));
        for (prefix, text) in details {
            lines += &["  ", prefix, ": ", &translate(text), "\n"].concat();
        }
        self.text += &lines;
    }

    /// Lists the workloads that were skipped because a restart would lose messages. The report starts with this list.
    fn push_skipped_restarts(&mut self, output: &PostRendered) {
        let loss_reasons = output.loss_reasons();
        for object in &output.objects {
            let skipped_passes = &object.left;
            if let Some(skipped) = skipped_passes.iter().find(|skipped| loss_reasons.contains(skipped.why.as_str())) {
                self.push(
                    "not restarted: {}: {}",
                    &[&object_label(&object.identity, &object.origin), &self.translator.message(&skipped.why)],
                );
            }
        }
    }

    fn push_expansion(&mut self, expansion: &Expansion) {
        let objects = &expansion.objects;
        let label = object_label(&expansion.identity, &expansion.origin);
        self.push("expanded {}: {} objects: {}", &[&label, &objects.len().to_string(), &objects.join(", ")]);
        // "The list" is the `ResourceList` that contains the `RocketMQCluster`, if there is one.
        let reserialize_reason = expansion.anew;
        self.push_rewrite_note(&self.translator.translate_text("the list"), reserialize_reason);
    }

    /// Appends a line saying that `subject` was reformatted and lost its comments. Does nothing if `reason` is `None`.
    fn push_rewrite_note(&mut self, subject: &str, reason: Option<CannotEdit>) {
        if let Some(reason) = reason {
            self.push(
                "reformatted {}: {}; its comments are lost",
                &[subject, &self.translator.translate_text(reason.as_str())],
            );
        }
    }

    /// Appends one line for each changed field of an object, each object added for it, and each reason to skip a pass.
    fn push_object(&mut self, object: &ChangedObject) {
        let (label, translator) = (object_label(&object.identity, &object.origin), self.translator);
        for change in &object.changes {
            let path = one_line(&change.path);
            let before = translator.format_change_value(change.before.as_ref());
            let after = translator.format_change_value(change.after.as_ref());
            let reason = change.why.as_ref().map(|why| translator.format(": {}", &[&translator.message(why)]));
            let effect = translator.translate_text(describe_effect(change.effect));
            let args = [&label, &path, &before, &after, &reason.unwrap_or_default(), change.pass, &effect];
            self.push("changed {}: {}: {} -> {}{} ({}; {})", &args);
        }
        for added in &object.added {
            let added_label = one_line(&added.identity.to_string());
            let effect = translator.translate_text(describe_effect(added.effect));
            self.push("added {} for {} ({}; {})", &[&added_label, &label, added.pass, &effect]);
        }
        let reserialize_reason = object.anew;
        self.push_rewrite_note(&label, reserialize_reason);
        for (why, passes) in skip_reasons(object) {
            self.push("skipped {}: {} ({})", &[&label, &self.translator.message(why), &passes]);
        }
    }
}

/// Returns each distinct reason why an object was skipped.
/// Each reason is paired with the comma-separated names of the post-render passes that gave it.
pub(super) fn skip_reasons(object: &ChangedObject) -> Vec<(&Message, String)> {
    let mut reasons: Vec<(&Message, String)> = Vec::new();
    let skipped_passes = &object.left;
    for skipped in skipped_passes {
        match reasons.iter_mut().find(|(known, _)| known.as_str() == skipped.why.as_str()) {
            Some((_, passes)) => {
                let _ = write!(passes, ", {}", skipped.pass);
            }
            None => reasons.push((&skipped.why, skipped.pass.to_owned())),
        }
    }
    reasons
}

fn object_label(identity: &Identity, origin: &Origin) -> String {
    label_with_template(identity, origin.template())
}

fn label_with_template(identity: &Identity, template: Option<&str>) -> String {
    let identity = one_line(&identity.to_string());
    template.map_or_else(|| identity.clone(), |template| format!("{identity} ({})", one_line(template)))
}

/// Describes the effect of a change on running Pods.
pub(super) fn describe_effect(effect: Effect) -> &'static str {
    match effect {
        Effect::None => "no restart",
        Effect::RollingRestart => "rolling restart",
        Effect::FullRestart => "Pods restart at the same time",
        Effect::Immutable => "immutable: rejected if the object already exists",
    }
}

/// Returns a sentence suffix that explains why a document lost its comments.
pub(super) fn rewrite_note(reason: CannotEdit) -> String {
    format!("; the document is reformatted and its comments are lost: {reason}")
}

/// Returns the report as one JSON object.
pub fn json(sources: &Sources, output: &Report<PostRendered>) -> String {
    let rendered = output.value.as_ref();
    let lint = rendered.map_or_default(|rendered| rendered.lint(sources));
    let objects = rendered.map_or(&[][..], |rendered| &rendered.objects);
    let (discovered, unclassified) =
        rendered.map_or_default(|rendered| components::json_entries(sources, &rendered.inventory));
    let byte_edit = |(range, new): &Edit| ByteEdit { start: range.start, end: range.end, inserted_bytes: new.len() };
    let expansions = rendered.iter().flat_map(|rendered| &rendered.expanded);
    let expanded = expansions.map(|expansion| ExpandedEntry {
        object: object_entry(&expansion.identity, &expansion.origin),
        objects: &expansion.objects,
    });
    let report = JsonReport {
        ok: rendered.is_some(),
        findings: json::findings(sources, &output.diagnostics),
        found: discovered,
        lint: json::findings(sources, &lint),
        unsure: unclassified,
        expanded: expanded.collect(),
        added: objects.iter().flat_map(added_entries).collect(),
        changed: objects.iter().flat_map(changed_entries).collect(),
        left_alone: objects.iter().flat_map(skipped_entries).collect(),
        edits: rendered.iter().flat_map(|rendered| &rendered.edits).map(byte_edit).collect(),
    };
    json::document(&report)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsonReport<'a> {
    /// True if post-rendering produced output.
    ok: bool,
    /// The diagnostics of post-rendering itself.
    findings: Vec<Finding<'a>>,
    /// The discovered RocketMQ components.
    found: Vec<components::ComponentEntry<'a>>,
    /// The lint findings in the input. They do not make post-rendering fail.
    lint: Vec<Finding<'a>>,
    /// The RocketMQ containers whose role is unknown.
    unsure: Vec<components::ComponentEntry<'a>>,
    expanded: Vec<ExpandedEntry<'a>>,
    added: Vec<AddedEntry<'a>>,
    changed: Vec<ChangedEntry<'a>>,
    /// The changes that post-render passes skipped, each with its reason.
    left_alone: Vec<SkippedEntry<'a>>,
    edits: Vec<ByteEdit>,
}

/// An object, with the Helm template that produced it.
#[derive(Serialize)]
struct ObjectEntry<'a> {
    #[serde(flatten)]
    identity: &'a Identity,
    #[serde(skip_serializing_if = "Option::is_none")]
    template: Option<&'a str>,
}

/// A `RocketMQCluster` that post-rendering replaced with its objects, in the JSON report.
#[derive(Serialize)]
struct ExpandedEntry<'a> {
    /// The `RocketMQCluster` that was expanded.
    object: ObjectEntry<'a>,
    /// The objects that were rendered from the `RocketMQCluster`, as `KIND/NAME`.
    objects: &'a [String],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ChangedEntry<'a> {
    object: ObjectEntry<'a>,
    #[serde(flatten)]
    change: &'a PlannedChange,
    /// True if the document was reserialized instead of edited in place.
    written_anew: bool,
}

#[derive(Serialize)]
struct AddedEntry<'a> {
    /// The name of the post-render pass that added the object.
    pass: &'static str,
    /// The new object.
    object: ObjectEntry<'a>,
    /// The input object for which the pass added the new object.
    beside: ObjectEntry<'a>,
    effect: Effect,
}

/// An object that a post-render pass skipped, with the reason, in the JSON report.
#[derive(Serialize)]
struct SkippedEntry<'a> {
    object: ObjectEntry<'a>,
    #[serde(flatten)]
    skipped: &'a Skipped,
}

/// A byte range of the input that was replaced.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ByteEdit {
    start: usize,
    end: usize,
    inserted_bytes: usize,
}

fn object_entry<'a>(identity: &'a Identity, origin: &'a Origin) -> ObjectEntry<'a> {
    ObjectEntry { identity, template: origin.template() }
}

fn changed_entries(object: &ChangedObject) -> impl Iterator<Item = ChangedEntry<'_>> {
    let is_reserialized = object.anew.is_some();
    object.changes.iter().map(move |change| ChangedEntry {
        object: object_entry(&object.identity, &object.origin),
        change,
        written_anew: is_reserialized,
    })
}

/// Returns a JSON entry for each object that a pass added for `object`. The field `beside` refers back to `object`.
fn added_entries(object: &ChangedObject) -> impl Iterator<Item = AddedEntry<'_>> {
    object.added.iter().map(|added| AddedEntry {
        pass: added.pass,
        object: object_entry(&added.identity, &object.origin),
        beside: object_entry(&object.identity, &object.origin),
        effect: added.effect,
    })
}

fn skipped_entries(object: &ChangedObject) -> impl Iterator<Item = SkippedEntry<'_>> {
    let skipped_passes = object.left.iter();
    skipped_passes.map(|skipped| SkippedEntry { object: object_entry(&object.identity, &object.origin), skipped })
}
