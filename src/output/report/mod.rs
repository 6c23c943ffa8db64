//! The post-render report: the objects that were expanded, changed or skipped, and the diagnostics.
//!
//! Helm 4 discards a post-renderer's stderr, so the report repeats the diagnostics.

mod outline;
mod parts;
#[cfg(feature = "cli")]
pub(crate) mod summary;

use std::fmt::Write;

use serde::Serialize;

use super::json::{self, Finding};
use super::positions::Positions;
use super::{concise, one_line};
use crate::analysis::discovery::LOSS;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Sentence};
use crate::k8s::documents::{Identity, Origin};
use crate::pipeline::{Changed, Expansion, PostRendered};
use crate::post_render::{Effect, Left, Planned};
use crate::yaml::edit::{CannotEdit, Edit};

pub use super::translator::{Tongue, Translate};
pub use outline::{Section, outline};

/// Returns the report as text. The report of a failed run has only the diagnostics.
pub fn text(sources: &Sources, done: &Report<PostRendered>, translate: Translate) -> String {
    text_in(sources, done, Tongue::from_text(translate))
}

/// Like [`text`], but can also translate messages by their templates.
pub fn text_in(sources: &Sources, done: &Report<PostRendered>, translator: Tongue) -> String {
    let mut out = Text { text: String::new(), translator };
    done.value.iter().for_each(|done| out.push_spared(done));
    out.push_findings(sources, &done.diagnostics);
    match &done.value {
        None => out.push("failed: nothing was printed", &[]),
        Some(done) => {
            parts::push(&mut out, sources, &done.found);
            out.push_findings(sources, &done.lint(sources));
            if done.expanded.is_empty() && done.objects.is_empty() {
                out.push("nothing was changed", &[]);
            }
            done.expanded.iter().for_each(|expansion| out.push_expansion(expansion));
            done.objects.iter().for_each(|object| out.push_object(object));
        }
    }
    out.text
}

/// Builds the text of a report in the reader's language.
struct Text {
    text: String,
    translator: Tongue,
}

impl Text {
    fn push(&mut self, template: &'static str, args: &[&str]) {
        self.text += &self.translator.format(template, args);
        self.text.push('\n');
    }

    fn push_findings(&mut self, sources: &Sources, findings: &Diagnostics) {
        let positions = Positions::new(sources, findings);
        findings.iter().for_each(|found| self.push_finding(&positions, found));
    }

    /// Appends a diagnostic with its notes and help, which Helm 4 users cannot see anywhere else.
    fn push_finding(&mut self, positions: &Positions<'_>, found: &Diagnostic) {
        let told = |text: &String| {
            let sentence = found.said.iter().find(|sentence| sentence.as_str() == text);
            sentence.map_or_else(|| self.translator.fixed(text), |sentence| self.translator.message(sentence))
        };
        let mut lines = concise::line(positions, found, &told(&found.message));
        let more = found.notes.iter().map(|note| ("note", note)).chain(found.help.iter().map(|help| ("help", help)));
        for (word, text) in more {
            lines += &["  ", word, ": ", &told(text), "\n"].concat();
        }
        self.text += &lines;
    }

    /// Lists the workloads that were skipped because a restart would lose messages. That is urgent, so it comes first.
    fn push_spared(&mut self, done: &PostRendered) {
        for object in &done.objects {
            if let Some(left) = object.left.iter().find(|left| left.why.starts_with(LOSS)) {
                self.push(
                    "not restarted: {}: {}",
                    &[&label(&object.identity, &object.origin), &self.translator.message(&left.why)],
                );
            }
        }
    }

    fn push_expansion(&mut self, expansion: &Expansion) {
        let objects = &expansion.objects;
        let label = label(&expansion.identity, &expansion.origin);
        self.push("expanded {}: {} objects: {}", &[&label, &objects.len().to_string(), &objects.join(", ")]);
        self.push_anew(&self.translator.fixed("the list"), expansion.anew);
    }

    fn push_anew(&mut self, what: &str, reason: Option<CannotEdit>) {
        if let Some(reason) = reason {
            self.push(
                "written anew {}: {}; comments inside it are lost",
                &[what, &self.translator.fixed(reason.word())],
            );
        }
    }

    fn push_object(&mut self, object: &Changed) {
        let label = label(&object.identity, &object.origin);
        for change in &object.changes {
            let (before, after) =
                (self.translator.value(change.before.as_deref()), self.translator.value(change.after.as_deref()));
            let why = change
                .why
                .as_ref()
                .map(|why| self.translator.format(": {}", &[&self.translator.message(why)]))
                .unwrap_or_default();
            let (path, cost) = (one_line(&change.path), self.translator.fixed(cost(change.effect)));
            let gaps = [&label, &path, &before, &after, &why, change.pass, &cost];
            self.push("changed {}: {}: {} -> {}{} ({}; {})", &gaps);
        }
        for added in &object.added {
            let (new, cost) = (one_line(&added.identity.to_string()), self.translator.fixed(cost(added.effect)));
            self.push("added {} beside {} ({}; {})", &[&new, &label, added.pass, &cost]);
        }
        self.push_anew(&label, object.anew);
        for (why, passes) in left_alone(object) {
            self.push("left alone {}: {} ({})", &[&label, &self.translator.message(why), &passes]);
        }
    }
}

/// Returns each distinct reason for skipping an object, with the names of the passes that gave it.
pub(super) fn left_alone(object: &Changed) -> Vec<(&Sentence, String)> {
    let mut reasons: Vec<(&Sentence, String)> = Vec::new();
    for left in &object.left {
        match reasons.iter_mut().find(|(known, _)| known.as_str() == left.why.as_str()) {
            Some((_, passes)) => {
                let _ = write!(passes, ", {}", left.pass);
            }
            None => reasons.push((&left.why, left.pass.to_owned())),
        }
    }
    reasons
}

fn label(identity: &Identity, origin: &Origin) -> String {
    label_of(identity, origin.template())
}

fn label_of(identity: &Identity, template: Option<&str>) -> String {
    let identity = one_line(&identity.to_string());
    template.map_or_else(|| identity.clone(), |template| format!("{identity} ({})", one_line(template)))
}

/// Describes the effect of a change on running Pods.
pub(super) fn cost(effect: Effect) -> &'static str {
    match effect {
        Effect::None => "nothing restarts",
        Effect::RollingRestart => "its Pods restart one after another",
        Effect::FullRestart => "Pods restart at the same time",
        Effect::Immutable => "refused on an object that is there already",
    }
}

/// Returns a sentence suffix that explains why a document lost its comments.
pub(super) fn anew(reason: CannotEdit) -> String {
    format!("; the document is written anew, without the comments inside it: {reason}")
}

pub(super) fn shown(value: Option<&str>) -> String {
    value.map_or_else(|| "nothing".to_owned(), one_line)
}

/// Returns the report as one JSON object.
pub fn json(sources: &Sources, done: &Report<PostRendered>) -> String {
    let result = done.value.as_ref();
    let lint = result.map(|done| done.lint(sources)).unwrap_or_default();
    let objects = result.map_or(&[][..], |done| &done.objects);
    let (found, unsure) = result.map(|done| parts::entries(sources, &done.found)).unwrap_or_default();
    let edit = |(range, new): &Edit| ByteEdit { start: range.start, end: range.end, inserted_bytes: new.len() };
    let expansions = result.iter().flat_map(|done| &done.expanded);
    let expanded =
        expansions.map(|one| ExpandedEntry { object: entry(&one.identity, &one.origin), objects: &one.objects });
    let report = Entries {
        ok: result.is_some(),
        findings: json::findings(sources, &done.diagnostics),
        found,
        lint: json::findings(sources, &lint),
        unsure,
        expanded: expanded.collect(),
        added: objects.iter().flat_map(added).collect(),
        changed: objects.iter().flat_map(changes).collect(),
        left_alone: objects.iter().flat_map(left).collect(),
        edits: result.iter().flat_map(|done| &done.edits).map(edit).collect(),
    };
    json::document(&report)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Entries<'a> {
    ok: bool,
    findings: Vec<Finding<'a>>,
    found: Vec<parts::PartEntry<'a>>,
    lint: Vec<Finding<'a>>,
    unsure: Vec<parts::PartEntry<'a>>,
    expanded: Vec<ExpandedEntry<'a>>,
    added: Vec<AddedEntry<'a>>,
    changed: Vec<ChangedEntry<'a>>,
    left_alone: Vec<LeftEntry<'a>>,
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

#[derive(Serialize)]
struct ExpandedEntry<'a> {
    object: ObjectEntry<'a>,
    objects: &'a [String],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ChangedEntry<'a> {
    object: ObjectEntry<'a>,
    #[serde(flatten)]
    change: &'a Planned,
    written_anew: bool,
}

#[derive(Serialize)]
struct AddedEntry<'a> {
    pass: &'static str,
    object: ObjectEntry<'a>,
    beside: ObjectEntry<'a>,
    effect: Effect,
}

#[derive(Serialize)]
struct LeftEntry<'a> {
    object: ObjectEntry<'a>,
    #[serde(flatten)]
    left: &'a Left,
}

/// A byte range of the input that was replaced.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ByteEdit {
    start: usize,
    end: usize,
    inserted_bytes: usize,
}

fn entry<'a>(identity: &'a Identity, origin: &'a Origin) -> ObjectEntry<'a> {
    ObjectEntry { identity, template: origin.template() }
}

fn changes(object: &Changed) -> impl Iterator<Item = ChangedEntry<'_>> {
    object.changes.iter().map(|change| ChangedEntry {
        object: entry(&object.identity, &object.origin),
        change,
        written_anew: object.anew.is_some(),
    })
}

fn added(object: &Changed) -> impl Iterator<Item = AddedEntry<'_>> {
    object.added.iter().map(|added| AddedEntry {
        pass: added.pass,
        object: entry(&added.identity, &object.origin),
        beside: entry(&object.identity, &object.origin),
        effect: added.effect,
    })
}

fn left(object: &Changed) -> impl Iterator<Item = LeftEntry<'_>> {
    object.left.iter().map(|left| LeftEntry { object: entry(&object.identity, &object.origin), left })
}
