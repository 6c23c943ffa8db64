//! Template filters that write YAML subtrees.
//!
//! Each filter's output starts with a line break and ends without one, so an empty subtree leaves no blank line.

use minijinja::{Error, ErrorKind, Value};

use super::subtree::Subtree;
use crate::yaml::{self, Node};

/// The initial buffer size in bytes, which fits most subtrees.
const INITIAL_CAPACITY: usize = 512;

/// Writes `key: value` at this indentation, or nothing for an empty value.
pub(super) fn write_unless_empty(value: &Value, key: &str, indent: usize) -> Result<Value, Error> {
    let node = subtree_node(value)?;
    let is_empty = node.value == yaml::Value::Null || node.as_str() == Some("") || item_count(node) == Some(0);
    Ok(if is_empty { empty_output() } else { write_entry(key, node, indent) })
}

/// Writes `key: value` at this indentation, or nothing if the value is null. An empty string or collection is written.
pub(super) fn write_unless_null(value: &Value, key: &str, indent: usize) -> Result<Value, Error> {
    let node = subtree_node(value)?;
    Ok(if node.value == yaml::Value::Null { empty_output() } else { write_entry(key, node, indent) })
}

/// Writes the items of a list or mapping at this indentation, without a key.
pub(super) fn write_items(value: &Value, indent: usize) -> Result<Value, Error> {
    let node = subtree_node(value)?;
    let is_empty = item_count(node).is_none_or(|length| length == 0);
    Ok(if is_empty { empty_output() } else { write_on_new_line(|text| yaml::write::push_block(text, node, indent)) })
}

/// Writes `key: |` and a block scalar, or a quoted string if a block scalar would not round-trip.
pub(super) fn write_block_scalar(text: &str, key: &str, indent: usize) -> Value {
    let (margin, key) = (" ".repeat(indent), yaml::write::scalar(key));
    Value::from_safe_string(format!("\n{margin}{key}: {}", yaml::write::literal(text, indent + 2)))
}

/// Returns the number of items in a list or mapping.
fn item_count(node: &Node) -> Option<usize> {
    node.as_sequence().map(<[Node]>::len).or_else(|| node.as_mapping().map(yaml::Mapping::len))
}

fn write_entry(key: &str, node: &Node, indent: usize) -> Value {
    write_on_new_line(|text| yaml::write::push_block_entry(text, key, node, indent))
}

fn write_on_new_line(write: impl FnOnce(&mut String)) -> Value {
    let mut text = String::with_capacity(INITIAL_CAPACITY);
    text.push('\n');
    write(&mut text);
    Value::from_safe_string(text)
}

fn empty_output() -> Value {
    Value::from_safe_string(String::new())
}

fn subtree_node(value: &Value) -> Result<&Node, Error> {
    match value.downcast_object_ref::<Subtree>() {
        Some(subtree) => Ok(&subtree.0),
        None => Err(Error::new(ErrorKind::InvalidOperation, format!("a {} is not a subtree", value.kind()))),
    }
}
