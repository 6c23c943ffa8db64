//! Serializes nodes as YAML that all parsers interpret identically.
//!
//! The style matches `kubectl`: two spaces per level, and list items not indented under their key.

pub use super::quote::{literal, quoted, scalar};

use std::fmt::Write;

use super::number;
use super::quote::{literal_block_body, push_literal, push_spaces};
use super::{Mapping, Node, Value};

/// Longer keys use the explicit `?` syntax, because YAML limits implicit keys to 1,024 characters.
const MAX_IMPLICIT_KEY_LEN: usize = 1000;

/// Serializes a document, with a final newline.
pub fn document(node: &Node) -> String {
    let mut out = block(node, 0);
    out.push('\n');
    out
}

/// Converts `text` to the line endings of `document`, as determined by its first line.
pub(crate) fn with_line_ends_of(document: &str, text: String) -> String {
    let is_crlf = document.split_once('\n').is_some_and(|(first, _)| first.ends_with('\r'));
    if is_crlf { text.replace('\n', "\r\n") } else { text }
}

/// Serializes a value in block style, with every line indented by `indent` spaces and no final newline.
pub fn block(node: &Node, indent: usize) -> String {
    let mut out = String::new();
    push_block(&mut out, node, indent);
    out
}

/// Appends the output of [`block`] to `out`.
pub(crate) fn push_block(out: &mut String, node: &Node, indent: usize) {
    push_spaces(out, indent);
    push_node(out, node, indent);
}

/// Writes one `key: value` entry in block style, with every line indented by `indent` spaces and no final newline.
pub(crate) fn push_block_entry(out: &mut String, key: &str, value: &Node, indent: usize) {
    push_spaces(out, indent);
    push_entry(out, key, value, indent);
}

/// Serializes a value on one line in flow style. The result is also JSON, unless a key exceeds 1,000 characters.
pub fn flow(node: &Node) -> String {
    let mut out = String::new();
    push_flow(&mut out, node);
    out
}

/// Writes a key and its value. Lines after the first are indented by at least `indent` spaces.
pub(super) fn push_entry(out: &mut String, name: &str, value: &Node, indent: usize) {
    let key = scalar(name);
    if key.len() <= MAX_IMPLICIT_KEY_LEN {
        out.push_str(&key);
        out.push(':');
        return push_value(out, value, indent);
    }
    out.push_str("? ");
    out.push_str(&key);
    push_indented_newline(out, indent);
    out.push(':');
    // After an explicit `?` key, an unindented list would not be read as the key's value.
    let shift = if value.as_sequence().is_some() { 2 } else { 0 };
    push_value(out, value, indent + shift);
}

/// Writes the value after `key:`, including the separating space or newline.
pub(super) fn push_value(out: &mut String, value: &Node, indent: usize) {
    match &value.value {
        Value::Mapping(mapping) if !mapping.is_empty() => {
            push_indented_newline(out, indent + 2);
            push_mapping(out, mapping, indent + 2);
        }
        Value::Sequence(items) if !items.is_empty() => {
            push_indented_newline(out, indent);
            push_items(out, items, indent);
        }
        _ => {
            out.push(' ');
            push_node(out, value, indent + 2);
        }
    }
}

/// Writes a value at the current position. Lines after the first are indented by `indent` spaces.
pub(super) fn push_node(out: &mut String, node: &Node, indent: usize) {
    match &node.value {
        Value::Mapping(mapping) if !mapping.is_empty() => push_mapping(out, mapping, indent),
        Value::Sequence(items) if !items.is_empty() => push_items(out, items, indent),
        Value::String(text) => push_text(out, text, indent),
        _ => push_flow(out, node),
    }
}

/// Writes a string: as a literal block scalar if it has several lines and that is safe, otherwise on one line.
fn push_text(out: &mut String, text: &str, indent: usize) {
    // An unindented block scalar is unsafe: Kubernetes reads it as empty.
    let may_be_literal = indent > 0 && text.contains('\n');
    let literal_body = if may_be_literal { literal_block_body(text) } else { None };
    match literal_body {
        Some(body) => push_literal(out, text, body, indent),
        None => out.push_str(&scalar(text)),
    }
}

fn push_mapping(out: &mut String, mapping: &Mapping, indent: usize) {
    for (index, entry) in mapping.iter().enumerate() {
        if index > 0 {
            push_indented_newline(out, indent);
        }
        push_entry(out, &entry.key, &entry.value, indent);
    }
}

pub(super) fn push_items(out: &mut String, items: &[Node], indent: usize) {
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            push_indented_newline(out, indent);
        }
        out.push_str("- ");
        push_node(out, item, indent + 2);
    }
}

fn push_indented_newline(out: &mut String, indent: usize) {
    out.push('\n');
    push_spaces(out, indent);
}

fn push_flow(out: &mut String, node: &Node) {
    match &node.value {
        Value::Bool(flag) => out.push_str(if *flag { "true" } else { "false" }),
        // Writing to a string cannot fail.
        Value::Int(int) => drop(write!(out, "{int}")),
        Value::Uint(uint) => drop(write!(out, "{uint}")),
        Value::Float(float) if float.is_finite() => out.push_str(&number::format_json_float(*float)),
        // JSON has no infinity or NaN.
        Value::Null | Value::Float(_) => out.push_str("null"),
        Value::String(text) => out.push_str(&quoted(text)),
        Value::Sequence(items) => {
            out.push('[');
            for (index, item) in items.iter().enumerate() {
                out.push_str(if index > 0 { ", " } else { "" });
                push_flow(out, item);
            }
            out.push(']');
        }
        Value::Mapping(mapping) => push_flow_mapping(out, mapping),
    }
}

fn push_flow_mapping(out: &mut String, mapping: &Mapping) {
    out.push('{');
    for (index, entry) in mapping.iter().enumerate() {
        out.push_str(if index > 0 { ", " } else { "" });
        push_flow_key(out, &entry.key);
        push_flow(out, &entry.value);
    }
    out.push('}');
}

/// Writes the key and colon of a flow mapping entry.
pub(super) fn push_flow_key(out: &mut String, name: &str) {
    let key = quoted(name);
    // YAML requires the explicit `?` marker before a very long key.
    out.push_str(if key.len() > MAX_IMPLICIT_KEY_LEN { "? " } else { "" });
    out.push_str(&key);
    out.push_str(": ");
}
