//! Rendering gives manifests or located errors, and no string in the values can inject YAML structure.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::{Sources, Span};
use rmq::diagnostic::{Diagnostic, Report, Severity, code};
use rmq::output::concise;
use rmq::pipeline::{self, Manifests};
use rmq::render::Rendered;
use rmq::values::Input;
use rmq::yaml::{self, Duplicates, Entry, Mapping, Node, Value, write};

/// Checks that a values file renders or gets errors with locations, and that its strings inject no YAML structure.
pub fn check(text: &str) {
    let Some(manifests) = render(text) else { return };
    let node = parse_first_document(text);
    let rerendered = render(&write::document(&node));
    assert!(
        rerendered.is_some_and(|rerendered| rerendered.objects == manifests.objects),
        "the reserialized values render other manifests"
    );
    let objects = manifests.objects.iter().map(parse_rendered).collect::<Vec<_>>();
    // Special characters must not change the structure, so replacing them must give objects of the same shape.
    let Some(sanitized) = render(&write::document(&sanitize(&node))) else { return };
    for (object, plain) in objects.iter().zip(sanitized.objects.iter().map(parse_rendered)) {
        assert!(has_same_shape(object, &plain), "a string injected structure:\n{}", write::document(object));
    }
}

/// Returns the first non-null document of the values.
fn parse_first_document(text: &str) -> Node {
    let source = Sources::new().add("values.yaml", text);
    let chunks = yaml::split(text).unwrap().into_iter();
    let mut nodes = chunks.map(|chunk| yaml::parse(source, text, chunk.content, Duplicates::Refuse).unwrap());
    nodes.find(|node| node.value != Value::Null).unwrap_or(Node::generated(Value::Null))
}

/// Renders a values file and checks its diagnostics. Returns `None` if the values have errors.
fn render(text: &str) -> Option<Manifests> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", text));
    let Report { value, diagnostics } = pipeline::render(&sources, &[input], &RequestedRelease::default(), &[]);
    assert_eq!(value.is_none(), diagnostics.has_errors(), "{diagnostics:?}");
    assert_eq!(concise::lines(&sources, &diagnostics).lines().count(), diagnostics.iter().count());
    diagnostics.iter().for_each(|diagnostic| check_finding(&sources, diagnostic));
    value
}

/// Checks that the diagnostic is not a template failure, and that it has a valid location if it is an error.
fn check_finding(sources: &Sources, diagnostic: &Diagnostic) {
    assert_ne!(diagnostic.code, code::TEMPLATE_FAILURE, "{diagnostic:?}");
    if diagnostic.severity == Severity::Error {
        let has_location = diagnostic.location.is_some_and(|location| sources.slice(location).is_some());
        assert!(has_location, "no location: {diagnostic:?}");
    }
}

fn parse_rendered(object: &Rendered) -> Node {
    let source = Sources::new().add("object.yaml", object.text.as_str());
    yaml::parse(source, &object.text, Span::new(0, object.text.len()), Duplicates::Refuse)
        .unwrap_or_else(|errors| panic!("{errors:?} in\n{}", object.text))
}

/// Returns a copy of the values. In each string with a special character, `x` replaces all non-alphanumeric characters.
fn sanitize(node: &Node) -> Node {
    Node::generated(match &node.value {
        Value::String(text) if text.contains(is_special) => text.replace(|ch: char| !ch.is_alphanumeric(), "x").into(),
        Value::Sequence(items) => items.iter().map(sanitize).collect::<Vec<_>>().into(),
        Value::Mapping(mapping) => {
            let mut sanitized = Mapping::new();
            mapping.iter().for_each(|entry| sanitized.insert(Entry { value: sanitize(&entry.value), ..entry.clone() }));
            sanitized.into()
        }
        scalar => scalar.clone(),
    })
}

/// Returns whether the character has a special meaning in YAML, in a shell or in a properties file.
fn is_special(ch: char) -> bool {
    ch.is_whitespace() || ch.is_control() || "\"'`\\{}[]#&*!|>%@?,$<;()".contains(ch)
}

/// Returns whether both nodes have the same keys, list lengths and types.
fn has_same_shape(left: &Node, right: &Node) -> bool {
    match (&left.value, &right.value) {
        (Value::Mapping(left_entries), Value::Mapping(right_entries)) => {
            let mut pairs = left_entries.iter().zip(right_entries.iter());
            left_entries.len() == right_entries.len()
                && pairs.all(|(a, b)| a.key == b.key && has_same_shape(&a.value, &b.value))
        }
        (Value::Sequence(left_items), Value::Sequence(right_items)) => {
            let mut pairs = left_items.iter().zip(right_items);
            left_items.len() == right_items.len() && pairs.all(|(a, b)| has_same_shape(a, b))
        }
        _ => std::mem::discriminant(&left.value) == std::mem::discriminant(&right.value),
    }
}
