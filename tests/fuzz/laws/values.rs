//! Values, rendered: manifests or errors with their places, and no text of the values becomes structure.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::{Sources, Span};
use rmq::diagnostic::{Diagnostic, Report, Severity, code};
use rmq::output::concise;
use rmq::pipeline::{self, Manifests};
use rmq::render::Rendered;
use rmq::values::Input;
use rmq::yaml::{self, Duplicates, Entry, Mapping, Node, Value, write};

/// Tries a file of values.
pub fn check(text: &str) {
    let Some(manifests) = render(text) else { return };
    let node = document(text);
    let again = render(&write::document(&node));
    assert!(
        again.is_some_and(|again| again.objects == manifests.objects),
        "written anew, the values mean another thing"
    );
    let objects = manifests.objects.iter().map(read).collect::<Vec<_>>();
    let Some(tame) = render(&write::document(&tamed(&node))) else { return };
    for (object, tame) in objects.iter().zip(tame.objects.iter().map(read)) {
        assert!(is_alike(object, &tame), "a text became structure:\n{}", write::document(object));
    }
}

/// Returns the one document of the values that says something.
fn document(text: &str) -> Node {
    let source = Sources::new().add("values.yaml", text);
    let chunks = yaml::split(text).unwrap().into_iter();
    let mut nodes = chunks.map(|chunk| yaml::parse(source, text, chunk.content, Duplicates::Refuse).unwrap());
    nodes.find(|node| node.value != Value::Null).unwrap_or(Node::generated(Value::Null))
}

fn render(text: &str) -> Option<Manifests> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", text));
    let Report { value, diagnostics } = pipeline::render(&sources, &[input], &RequestedRelease::default(), &[]);
    assert_eq!(value.is_none(), diagnostics.has_errors(), "{diagnostics:?}");
    assert_eq!(concise::lines(&sources, &diagnostics).lines().count(), diagnostics.iter().count());
    diagnostics.iter().for_each(|found| check_finding(&sources, found));
    value
}

fn check_finding(sources: &Sources, found: &Diagnostic) {
    assert_ne!(found.code, code::TEMPLATE_FAILURE, "{found:?}");
    let is_placed = found.location.is_some_and(|location| sources.slice(location).is_some());
    assert!(is_placed || found.severity != Severity::Error, "no place: {found:?}");
}

fn read(object: &Rendered) -> Node {
    let source = Sources::new().add("object.yaml", object.text.as_str());
    yaml::parse(source, &object.text, Span::new(0, object.text.len()), Duplicates::Refuse)
        .unwrap_or_else(|found| panic!("{found:?} in\n{}", object.text))
}

/// Returns the values without any character that means something to YAML, a shell or a file of properties.
fn tamed(node: &Node) -> Node {
    let entry = |entry: &Entry| Entry { value: tamed(&entry.value), ..entry.clone() };
    Node::generated(match &node.value {
        Value::String(text) if text.contains(is_wild) => {
            text.replace(|found: char| !found.is_alphanumeric(), "x").into()
        }
        Value::Sequence(items) => items.iter().map(tamed).collect::<Vec<_>>().into(),
        Value::Mapping(mapping) => {
            let mut tame = Mapping::new();
            mapping.iter().for_each(|found| tame.insert(entry(found)));
            tame.into()
        }
        other => other.clone(),
    })
}

fn is_wild(character: char) -> bool {
    character.is_whitespace() || character.is_control() || "\"'`\\{}[]#&*!|>%@?,$<;()".contains(character)
}

/// Returns true when both have the same keys, items and types.
fn is_alike(one: &Node, other: &Node) -> bool {
    match (&one.value, &other.value) {
        (Value::Mapping(one), Value::Mapping(other)) => {
            let mut pairs = one.iter().zip(other.iter());
            one.len() == other.len()
                && pairs.all(|(one, other)| one.key == other.key && is_alike(&one.value, &other.value))
        }
        (Value::Sequence(one), Value::Sequence(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| is_alike(one, other))
        }
        (one, other) => std::mem::discriminant(one) == std::mem::discriminant(other),
    }
}
