//! Why the manifests are as they are: for each kind of object the decisions that a reader asks about.
//!
//! The comments in a manifest are for whoever has only that; here is what a page shows beside it, in both languages.

use std::ops::Range;
use std::sync::LazyLock;

use serde::Serialize;

use crate::diagnostic::source::{Sources, Span, in_order};
use crate::render::Rendered;
use crate::yaml::{self, Duplicates, FieldPath, Node, Step};

/// One decision.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reason {
    /// Where it shows.
    pub at: At,
    /// Why, in English.
    pub text: &'static str,
    /// Why, in Chinese.
    pub text_zh: &'static str,
    /// The check that says more, and finds the opposite in values.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<&'static str>,
}

/// Where a decision shows in an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum At {
    /// At a field, as the API server prints paths.
    Field(&'static str),
    /// At a line that begins so, behind its indentation.
    Line(&'static str),
}

/// A decision with its place in the text of an object.
#[derive(Clone, Debug)]
pub struct Found {
    /// The bytes of the key or of the line.
    pub range: Range<usize>,
    /// The decision.
    pub reason: &'static Reason,
}

/// A decision, the templates in whose objects it shows, and whether it only holds for brokers that elect a leader.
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

/// Every decision by the template in whose objects it shows.
pub fn all(template: &str) -> Vec<&'static Reason> {
    shown(template).map(|entry| &entry.reason).collect()
}

/// Returns the decisions that show in an object, in the order of its lines.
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
    // The port stands in the Service and in the StatefulSet of such brokers.
    let is_raft = object.text.contains("name: raft\n");
    let reasons = shown(object.template).filter(|entry| is_raft || !entry.is_of_raft).map(|entry| &entry.reason);
    let all: Vec<Found> = reasons.filter_map(found).collect();
    let order = in_order(all.iter().map(|one| [one.range.start, 0, 0]));
    order.into_iter().filter_map(|number| all.get(number).cloned()).collect()
}

/// Returns the bytes of the key of a field.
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
