//! Explains the design decisions in the rendered manifests, for each kind of object.
//!
//! The web UI shows these explanations next to a manifest, in English or Chinese. They complement the manifest's own
//! comments.

use std::ops::Range;
use std::sync::LazyLock;

use serde::Serialize;

use crate::diagnostic::source::{Sources, Span, in_order};
use crate::render::Rendered;
use crate::yaml::{self, Duplicates, FieldPath, Node, Step};

/// The explanation of one design decision.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reason {
    /// The field or line that it explains.
    pub at: At,
    /// The English text.
    pub text: &'static str,
    /// The Chinese text.
    pub text_zh: &'static str,
    /// The lint rule that documents the decision and reports values that contradict it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<&'static str>,
}

/// The position in an object that an explanation refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum At {
    /// A field path, in the API server's notation.
    Field(&'static str),
    /// The line that starts with this text, ignoring indentation.
    Line(&'static str),
}

/// An explanation and its position in a rendered object.
#[derive(Clone, Debug)]
pub struct Found {
    /// The byte range of the key or line.
    pub range: Range<usize>,
    /// The explanation.
    pub reason: &'static Reason,
}

/// An explanation, the templates that it applies to, and whether it applies only to DLedger brokers.
struct Entry {
    templates: &'static str,
    is_of_raft: bool,
    reason: Reason,
}

static ALL: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let (mut entries, mut templates) = (Vec::new(), "");
    let mut lines = include_str!("reasons.txt").lines();
    while let Some(line) = lines.next() {
        templates = line.strip_prefix("in ").unwrap_or(templates);
        let Some(place) = line.strip_prefix("at ") else { continue };
        let (place, rule) = place.split_once(' ').map_or((place, None), |(place, rule)| (place, Some(rule)));
        let at = if place.ends_with('=') { At::Line(place) } else { At::Field(place) };
        let [text, text_zh] = [lines.next(), lines.next()].map(Option::unwrap_or_default);
        let is_of_raft = templates.ends_with(" raft");
        entries.push(Entry { templates, is_of_raft, reason: Reason { at, text, text_zh, rule } });
    }
    entries
});

fn shown(template: &str) -> impl Iterator<Item = &'static Entry> {
    let name = template.trim_end_matches(".yaml.j2");
    ALL.iter().filter(move |entry| entry.templates.split(' ').any(|own| own == name))
}

/// Returns all explanations for a template.
pub fn all(template: &str) -> Vec<&'static Reason> {
    shown(template).map(|entry| &entry.reason).collect()
}

/// Returns the explanations that apply to an object, in line order.
pub fn of(object: &Rendered) -> Vec<Found> {
    let source = Sources::new().add("", "");
    let span = Span::new(0, object.text.len());
    let Ok(tree) = yaml::parse(source, &object.text, span, Duplicates::LastWins) else { return Vec::new() };
    let found = |reason: &'static Reason| {
        let range = match reason.at {
            At::Field(field) => key(&tree, field),
            At::Line(start) => line(&object.text, start),
        };
        Some(Found { range: range?, reason })
    };
    // Both the Service and the StatefulSet of DLedger brokers declare this port.
    let is_raft = object.text.contains("name: raft\n");
    let reasons = shown(object.template).filter(|entry| is_raft || !entry.is_of_raft).map(|entry| &entry.reason);
    let all: Vec<Found> = reasons.filter_map(found).collect();
    let order = in_order(all.iter().map(|one| [one.range.start, 0, 0]));
    order.into_iter().filter_map(|number| all.get(number).cloned()).collect()
}

/// Returns the byte range of a field's key.
fn key(tree: &Node, field: &str) -> Option<Range<usize>> {
    let (mut path, mut rest) = (FieldPath::root(), field);
    while !rest.is_empty() {
        let inside = rest.strip_prefix('[').and_then(|inside| inside.split_once(']'));
        let (step, behind) = inside.unwrap_or_else(|| rest.split_at(rest.find(['.', '[']).unwrap_or(rest.len())));
        match step.parse() {
            Ok(index) if inside.is_some() => path.push_index(index),
            _ => path.push_key(step),
        }
        rest = behind;
        rest = rest.strip_prefix('.').unwrap_or(rest);
    }
    let node = tree.at(&path)?;
    let key = match path.pop()? {
        Step::Key(name) => tree.at(&path)?.as_mapping()?.get(&name)?.key_location,
        Step::Index(_) => None,
    };
    key.or(node.location).map(|location| location.span.range())
}

fn line(text: &str, start: &str) -> Option<Range<usize>> {
    let mut from = 0;
    for line in text.split_inclusive('\n') {
        let indent = line.len() - line.trim_start().len();
        if line.trim_start().starts_with(start) {
            return Some(from + indent..from + line.trim_end().len());
        }
        from += line.len();
    }
    None
}
