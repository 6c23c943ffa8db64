//! Explains the design decisions in the rendered manifests, for each kind of object.
//!
//! The web UI shows these explanations next to a manifest, in English or Chinese. They complement the manifest's own
//! comments.

use std::ops::Range;
use std::sync::LazyLock;

use serde::Serialize;

use crate::diagnostic::source::{Sources, Span};
use crate::embedded::embed;
use crate::k8s::view::POD_SPEC_PATH;
use crate::render::Rendered;
use crate::yaml::{self, Duplicates, FieldPath, Node, Step};

/// The explanation of one design decision.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reason {
    /// The anchor: the manifest field or line that the text explains.
    pub at: Anchor,
    /// The English text.
    pub text: &'static str,
    /// The Chinese text.
    pub text_zh: &'static str,
    /// The related lint rule, if any. The rule documents the decision and reports values that contradict it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<&'static str>,
}

/// The position in an object that an explanation refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Anchor {
    /// A field path, in the API server's notation.
    Field(&'static str),
    /// The line that starts with this text, ignoring indentation.
    Line(&'static str),
}

/// An explanation and its position in a rendered object.
#[derive(Clone, Debug)]
pub struct Annotation {
    /// The byte range of the key or line.
    pub range: Range<usize>,
    /// The explanation.
    pub reason: &'static Reason,
}

/// An explanation, the templates that it applies to, and whether it applies only to DLedger brokers.
struct ReasonEntry {
    /// The template names without `.yaml.j2`, separated by spaces.
    templates: &'static str,
    is_raft_only: bool,
    reason: Reason,
}

/// The explanations in `reasons.txt`.
///
/// A line `in TEMPLATE...` selects the templates for the entries below it; a final `raft` limits them to DLedger
/// brokers. An entry is a line `at POSITION [LINT_RULE]`, followed by the English and the Chinese text. A position that
/// ends with `=` is the start of a config line; any other is a field path.
static ENTRIES: LazyLock<Vec<ReasonEntry>> = LazyLock::new(|| {
    let (mut entries, mut templates) = (Vec::new(), "");
    let mut lines = embed!("src/render/rationale/reasons.txt").text().lines();
    while let Some(line) = lines.next() {
        if let Some(selected) = line.strip_prefix("in ") {
            templates = selected;
        }
        let Some(header) = line.strip_prefix("at ") else { continue };
        let (position, rule) = match header.split_once(' ') {
            Some((position, rule)) => (position, Some(rule)),
            None => (header, None),
        };
        let anchor = if position.ends_with('=') { Anchor::Line(position) } else { Anchor::Field(position) };
        let text = lines.next().unwrap_or_default();
        let text_zh = lines.next().unwrap_or_default();
        let is_raft_only = templates.ends_with(" raft");
        entries.push(ReasonEntry { templates, is_raft_only, reason: Reason { at: anchor, text, text_zh, rule } });
    }
    entries
});

fn entries_for(template: &str) -> impl Iterator<Item = &'static ReasonEntry> {
    let name = template.trim_end_matches(".yaml.j2");
    ENTRIES.iter().filter(move |entry| entry.templates.split(' ').any(|template_name| template_name == name))
}

/// Returns every design explanation for a template, whether or not it applies to a given object.
pub fn all(template: &str) -> Vec<&'static Reason> {
    entries_for(template).map(|entry| &entry.reason).collect()
}

/// Returns the explanations that apply to an object, in line order.
pub fn annotate(object: &Rendered) -> Vec<Annotation> {
    // The parser needs a source ID, but only byte ranges are used, so a placeholder is enough.
    let source = Sources::new().add("", "");
    let span = Span::new(0, object.text.len());
    let Ok(tree) = yaml::parse(source, &object.text, span, Duplicates::LastWins) else { return Vec::new() };
    let locate = |reason: &'static Reason| {
        let range = match reason.at {
            Anchor::Field(field) => key_range(&tree, field),
            Anchor::Line(start) => line_range(&object.text, start),
        };
        range.map(|range| Annotation { range, reason })
    };
    let is_raft = has_raft_port(&tree);
    let reasons =
        entries_for(object.template).filter(|entry| is_raft || !entry.is_raft_only).map(|entry| &entry.reason);
    let mut all: Vec<Annotation> = reasons.filter_map(locate).collect();
    all.sort_by_key(|annotation| annotation.range.start);
    all
}

/// Returns true for the Service and the StatefulSet of DLedger brokers.
fn has_raft_port(object: &Node) -> bool {
    let containers = object.get_path(&POD_SPEC_PATH).map_or_default(|pod| pod.items("containers"));
    let mut ports = object.get("spec").into_iter().chain(containers).flat_map(|owner| owner.items("ports"));
    ports.any(|port| port.get("name").and_then(Node::as_str) == Some("raft"))
}

/// Returns the byte range of the key at the path `field`, such as `spec.ports[0].name`. For a list item, returns the
/// item's range.
fn key_range(tree: &Node, field: &str) -> Option<Range<usize>> {
    let mut path = parse_field_path(field);
    let node = tree.at(&path)?;
    let last_step = path.pop()?;
    let key_location = match last_step {
        Step::Key(name) => {
            let parent = tree.at(&path).and_then(Node::as_mapping)?;
            parent.get(&name)?.key_location
        }
        Step::Index(_) => None,
    };
    key_location.or(node.location).map(|location| location.span.range())
}

/// Parses a path in the API server's notation. Each step is `[INDEX]`, `[KEY]`, or a key up to the next `.` or `[`.
fn parse_field_path(field: &str) -> FieldPath {
    let mut path = FieldPath::root();
    let mut rest = field;
    while !rest.is_empty() {
        let bracketed = rest.strip_prefix('[').and_then(|inside| inside.split_once(']'));
        let after_step = if let Some((step, after)) = bracketed {
            match step.parse() {
                Ok(index) => path.push_index(index),
                Err(_) => path.push_key(step),
            }
            after
        } else {
            let (key, after) = rest.split_at(rest.find(['.', '[']).unwrap_or(rest.len()));
            path.push_key(key);
            after
        };
        rest = after_step.strip_prefix('.').unwrap_or(after_step);
    }
    path
}

/// Returns the byte range of the first line that starts with `prefix`, excluding surrounding whitespace.
fn line_range(text: &str, prefix: &str) -> Option<Range<usize>> {
    let mut line_start = 0;
    for line in text.split_inclusive('\n') {
        let indent = line.len() - line.trim_start().len();
        if line.trim_start().starts_with(prefix) {
            return Some(line_start + indent..line_start + line.trim_end().len());
        }
        line_start += line.len();
    }
    None
}
