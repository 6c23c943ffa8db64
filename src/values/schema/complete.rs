//! The merged tree completed with defaults: every field has a value, in the order of the table.
//!
//! A value that has no location is a default. A `null` leaves the default of a field, that of a section those of all in
//! it. `limits: null` takes the default amounts out, as Helm users expect; `limits:` with nothing behind it does not.
//!
//! **Invariant:** the tree was validated; what does not fit its field is passed on as it is.

use super::field::{Fields, Kind, each};
use super::json_schema;
use crate::yaml::{Entry, Mapping, Node, Value};

/// Returns a section with all its fields.
pub(crate) fn section(fields: Fields, user: Option<&Node>) -> Node {
    let mut mapping = Mapping::with_capacity(fields.iter().map(|part| part.len()).sum());
    for field in each(fields) {
        let entry = user.and_then(Node::as_mapping).and_then(|mapping| mapping.get(field.name));
        mapping.insert(Entry {
            key: field.name.to_owned(),
            key_location: entry.and_then(|entry| entry.key_location),
            value: value(&field.kind, entry.map(|entry| &entry.value)),
        });
    }
    located(mapping, user)
}

fn value(kind: &Kind, user: Option<&Node>) -> Node {
    match (kind, user.filter(|node| !is_null(node))) {
        (Kind::Section(fields), _) => section(fields, user),
        (Kind::Amounts { default, .. }, _) => amounts(default, user),
        (Kind::Text { default: None, .. }, None) => Node::generated(""),
        (_, None) => Node::generated(json_schema::default(kind).unwrap_or(Value::Null)),
        (Kind::TextMap { .. }, Some(given)) => each_entry(given, Node::clone),
        (Kind::Settings(_), Some(given)) => each_entry(given, as_text),
        (Kind::Table { fields, .. }, Some(given)) => each_entry(given, |row| section(fields, Some(row))),
        (Kind::Rows(fields), Some(given)) => rows(fields, given),
        (Kind::Amount { .. }, Some(given)) => as_text(given),
        (_, Some(given)) => given.clone(),
    }
}

fn amounts(default: &[(&str, &str)], user: Option<&Node>) -> Node {
    let mut mapping = Mapping::new();
    let keeps_default = user.is_none_or(|node| !is_null(node) || node.is_blank());
    if keeps_default {
        for (name, amount) in default {
            mapping.insert(Entry { key: (*name).to_owned(), key_location: None, value: Node::generated(*amount) });
        }
    }
    for entry in user.and_then(Node::as_mapping).into_iter().flatten() {
        if is_null(&entry.value) {
            mapping.remove(&entry.key);
        } else {
            mapping.insert(Entry { value: as_text(&entry.value), ..entry.clone() });
        }
    }
    located(mapping, user)
}

fn rows(fields: Fields, user: &Node) -> Node {
    let items = user.as_sequence().unwrap_or_default();
    let rows: Vec<Node> = items.iter().map(|item| section(fields, Some(item))).collect();
    Node { value: rows.into(), location: user.location }
}

fn each_entry(user: &Node, change: impl Fn(&Node) -> Node) -> Node {
    let mut mapping = Mapping::new();
    for entry in user.as_mapping().into_iter().flatten().filter(|entry| !is_null(&entry.value)) {
        mapping.insert(Entry { key: entry.key.clone(), key_location: entry.key_location, value: change(&entry.value) });
    }
    located(mapping, Some(user))
}

/// Returns a scalar as text; anything else as it is.
fn as_text(node: &Node) -> Node {
    match &node.value {
        Value::Null | Value::Sequence(_) | Value::Mapping(_) => node.clone(),
        scalar => Node { value: scalar_text(scalar).into(), location: node.location },
    }
}

/// Returns a scalar in the spelling that Java and Kubernetes read.
pub(super) fn scalar_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Bool(flag) => flag.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Uint(number) => number.to_string(),
        Value::Float(number) => number.to_string(),
        Value::Null | Value::Sequence(_) | Value::Mapping(_) => String::new(),
    }
}

fn is_null(node: &Node) -> bool {
    node.value == Value::Null
}

fn located(mapping: Mapping, user: Option<&Node>) -> Node {
    Node { value: mapping.into(), location: user.and_then(|node| node.location) }
}
