//! Reads the values that a file sets explicitly, and the defaults that depend on its `mode`.

use super::context::top_level_value;
use super::document;
use crate::values;
use crate::values::schema::unquote;
use crate::yaml::{Mapping, Node, Value};

/// Returns the mode-dependent defaults for a values file, as (field path, default).
pub fn defaults(text: &str) -> Vec<(String, Value)> {
    values::defaults_of_mode(values::mode_of(top_level_value(text, "mode"), top_level_value(text, "version")))
}

/// Returns the values that a file sets explicitly, or `None` if it cannot be parsed.
pub fn explicit_values(text: &str) -> Option<Node> {
    let document = document::parse_values_document(text).ok()?;
    let explicit = document.node.at(&document.values_path).filter(|node| node.value != Value::Null);
    let mut node = explicit.cloned().unwrap_or_else(|| Node::generated(Mapping::new()));
    // Convert quoted numbers and booleans, such as `"3"`, to the types of their fields.
    unquote(values::ROOT, &mut node);
    Some(node)
}
