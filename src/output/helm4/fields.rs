//! Replaces the locations in a post-renderer's input, which Helm users never see, with object names and field paths.

use std::collections::BTreeMap;

use crate::diagnostic::redact::{TextKind, hide};
use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Message};
use crate::k8s::documents::{self, Document, Identity};
use crate::values;
use crate::yaml::{FieldPath, Node, Value};

/// Starts each message about `input` with `OBJECT: FIELD:`. Labels become notes. Other diagnostics stay as they are.
pub(crate) fn name_fields(sources: &Sources, input: SourceId, diagnostics: &Diagnostics) -> Diagnostics {
    let documents = documents::split(input, sources.text(input)).unwrap_or_default();
    let mut input = ParsedInput { documents, trees: BTreeMap::new() };
    diagnostics.iter().map(|diagnostic| input.name_field(diagnostic.clone())).collect()
}

/// The documents of the input. Each is parsed when a diagnostic first points into it.
struct ParsedInput<'a> {
    documents: Vec<Document<'a>>,
    trees: BTreeMap<usize, Option<Node>>,
}

/// A field of an object. For a `RocketMQCluster`, these are the name of the cluster and a path in the values.
struct Field {
    object: String,
    path: String,
}

impl ParsedInput<'_> {
    fn name_field(&mut self, mut diagnostic: Diagnostic) -> Diagnostic {
        if let Some(field) = diagnostic.location.and_then(|location| self.field_at(location)) {
            let path = diagnostic.path.take().unwrap_or(field.path);
            diagnostic.message = Field { path, ..field }.prefix(&diagnostic.message);
            diagnostic.location = None;
        }
        let mut notes = Vec::new();
        for label in std::mem::take(&mut diagnostic.labels) {
            match self.field_at(label.location) {
                Some(field) => notes.push(field.prefix(&label.text)),
                None => diagnostic.labels.push(label),
            }
        }
        diagnostic.notes.splice(0..0, notes);
        diagnostic
    }

    fn field_at(&mut self, location: Location) -> Option<Field> {
        let offset = location.span.start;
        let position = self.documents.partition_point(|document| document.span().end <= offset);
        let document = self.documents.get(position).filter(|document| document.source == location.source)?;
        let tree = self.trees.entry(position).or_insert_with(|| document.read().ok()).as_ref()?;
        let identity = Identity::from_object(tree);
        let path = hide(&path_at(tree, offset).to_string(), TextKind::Value);
        Some(match path.strip_prefix("spec") {
            Some(path) if identity.kind == values::KIND => {
                Field { object: identity.name, path: path.trim_start_matches('.').to_owned() }
            }
            _ if identity.kind == values::KIND => Field { object: identity.name, path },
            _ => Field { object: format!("{}/{}", identity.kind, identity.name), path },
        })
    }
}

impl Field {
    fn prefix(&self, text: &str) -> Message {
        let parts = [self.object.as_str(), self.path.as_str(), text];
        Message::verbatim(parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": "))
    }
}

/// Returns the path of the innermost key or list item that starts at or before `offset`.
fn path_at(mut node: &Node, offset: u32) -> FieldPath {
    let has_started = |location: Option<Location>| location.is_some_and(|location| location.span.start <= offset);
    let mut path = FieldPath::root();
    loop {
        match &node.value {
            Value::Mapping(mapping) => {
                let Some(entry) = mapping.iter().rfind(|entry| has_started(entry.key_location)) else { return path };
                path.push_key(&entry.key);
                node = &entry.value;
            }
            Value::Sequence(items) => {
                let mut items = items.iter().enumerate();
                let Some((index, item)) = items.rfind(|(_, item)| has_started(item.location)) else { return path };
                path.push_index(index);
                node = item;
            }
            _ => return path,
        }
    }
}
