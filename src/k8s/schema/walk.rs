//! Walks a node and its type side by side, and notes fields that are unknown or have a wrong type.

use super::scalar;
use super::types::{self, Field};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, nearest, say};
use crate::yaml::{Entry, Node, Value, flag, whole};

/// Only this many list items are checked: an item of two bytes can cause a finding of some hundred.
const ITEM_LIMIT: usize = 10_000;

/// Returns what in a node is not of its shape. `root` is the path of the node, `subject` what messages call it.
pub(super) fn check(node: &Node, shape: &str, root: &str, subject: String) -> Diagnostics {
    let mut walk = Walk { subject, root, steps: Vec::new(), items: 0, found: Diagnostics::new() };
    walk.node(node, shape);
    walk.found
}

struct Walk<'a> {
    subject: String,
    root: &'a str,
    /// The way from the root; it becomes a text only for a finding.
    steps: Vec<Step<'a>>,
    /// The list items so far.
    items: usize,
    found: Diagnostics,
}

enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

impl<'a> Walk<'a> {
    fn node(&mut self, node: &'a Node, shape: &str) {
        if node.value == Value::Null {
            // Null is the zero value of every type.
        } else if let Some(item) = shape.strip_prefix("[]") {
            self.items(node, item);
        } else if let Some(value) = shape.strip_prefix("{}") {
            self.entries(node, |walk, entry| walk.node(&entry.value, value));
        } else if let Some(is_taken) = scalar::takes(shape, &node.value) {
            if !is_taken {
                self.wrong_type(node, shape);
            }
        } else if let Some(known) = types::fields(shape) {
            self.entries(node, |walk, entry| match of(known, &entry.key) {
                Some(shape) => walk.node(&entry.value, shape),
                None => walk.unknown_field(entry, known),
            });
        }
    }

    fn items(&mut self, node: &'a Node, shape: &str) {
        let Some(items) = node.as_sequence() else { return self.wrong_type(node, "[]") };
        for (index, item) in items.iter().enumerate() {
            self.items += 1;
            if self.items == ITEM_LIMIT + 1 {
                let message =
                    say!("{} has more than {} list items: the others are not checked", self.subject, ITEM_LIMIT);
                self.note(Diagnostic::warning(code::UNCHECKED_OBJECT, message).at(node.location), None);
            }
            if self.items > ITEM_LIMIT {
                return;
            }
            self.steps.push(Step::Index(index));
            self.node(item, shape);
            self.steps.pop();
        }
    }

    fn entries(&mut self, node: &'a Node, visit: impl Fn(&mut Self, &'a Entry)) {
        let Some(mapping) = node.as_mapping() else { return self.wrong_type(node, "{}") };
        for entry in mapping {
            self.steps.push(Step::Key(&entry.key));
            visit(self, entry);
            self.steps.pop();
        }
    }

    fn unknown_field(&mut self, entry: &Entry, known: &[Field]) {
        let message = say!("unknown field `{}` in {}", entry.key, self.subject);
        let near = nearest(&entry.key, known.iter().map(|(name, _)| *name));
        let finding = Diagnostic::error(code::UNKNOWN_FIELD, message).at(entry.key_location);
        self.note(finding, near.map(|name| say!("did you mean `{}`?", name)));
    }

    /// The message names types only: the value may be a secret.
    fn wrong_type(&mut self, node: &Node, shape: &str) {
        let (path, wanted) = (self.path(), in_words(shape));
        let message = match (&node.value, shape) {
            // The type is right, and only the content does not fit.
            (Value::String(_), "bytes" | "time")
            | (Value::Int(_) | Value::Uint(_), "int32" | "int64" | "int-or-string") => {
                say!("`{}` is not {}", path, wanted)
            }
            (found, _) => say!("`{}` is {}, but {} is expected", path, found.type_name(), wanted),
        };
        let finding = Diagnostic::error(code::WRONG_FIELD_TYPE, message).at(node.location);
        self.note(finding, way_out(&node.value, shape).map(Sentence::from));
    }

    fn note(&mut self, finding: Diagnostic, help: Option<Sentence>) {
        self.found.push(help.into_iter().fold(finding.path(self.path()), Diagnostic::help));
    }

    /// Returns the path as the API server prints it: `spec.containers[0].image`, `metadata.labels[a.b/c]`.
    fn path(&self) -> String {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        self.steps.iter().fold(self.root.to_owned(), |path, step| match step {
            Step::Index(index) => format!("{path}[{index}]"),
            Step::Key(key) if key.is_empty() || !key.bytes().all(is_plain) => format!("{path}[{key}]"),
            Step::Key(key) if path.is_empty() => (*key).to_owned(),
            Step::Key(key) => format!("{path}.{key}"),
        })
    }
}

fn in_words(shape: &str) -> &'static str {
    match shape {
        "boolean" => "a boolean",
        "bytes" => "base64 text",
        "int32" => "an integer of 32 bits",
        "int64" => "an integer of 64 bits",
        "int-or-string" => "an integer of 32 bits or a string",
        "quantity" => "a quantity",
        "string" => "a string",
        "time" => "a time as RFC 3339 writes it",
        "[]" => "a list",
        _ => "a mapping",
    }
}

fn way_out(value: &Value, shape: &str) -> Option<&'static str> {
    Some(match (value, shape) {
        (Value::Bool(_) | Value::Int(_) | Value::Uint(_) | Value::Float(_), "string" | "time") => {
            "put the value in quotes"
        }
        (Value::String(text), "int32" | "int64") if text.parse::<i64>().is_ok() => "write the number without quotes",
        (Value::String(text), "boolean") if text == "true" || text == "false" => "write it without quotes",
        (Value::Mapping(_), "[]") => "begin each item with `- `",
        (Value::String(_), "bytes") => "encode the value as base64, or write it under `stringData`",
        _ => return None,
    })
}

/// Takes the quotes away from every number and boolean in a node, as its shape asks.
pub(crate) fn unquote(node: &mut Node, shape: &str) {
    let value = match (&mut node.value, shape) {
        (Value::String(text), "boolean") => flag(text).map(Value::Bool),
        (Value::String(text), "int32" | "int64") => whole(text).map(Value::Int),
        (Value::Sequence(items), _) => {
            let shape = shape.strip_prefix("[]").unwrap_or_default();
            return items.iter_mut().for_each(|item| unquote(item, shape));
        }
        (Value::Mapping(mapping), _) => {
            let (each, known) = (shape.strip_prefix("{}"), types::fields(shape).unwrap_or_default());
            return mapping.iter_mut().for_each(|entry| {
                unquote(&mut entry.value, each.or_else(|| of(known, &entry.key)).unwrap_or_default());
            });
        }
        _ => None,
    };
    if let Some(value) = value {
        node.value = value;
    }
}

fn of(known: &[Field], key: &str) -> Option<&'static str> {
    known.iter().find(|(name, _)| *name == key).map(|(_, shape)| *shape)
}
