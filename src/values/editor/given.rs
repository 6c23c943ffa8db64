//! What a values text gives, without defaults.

use super::context::top_value;
use super::document;
use crate::values;
use crate::values::schema::unquote;
use crate::yaml::{Mapping, Node, Value};

/// Returns the defaults that depend on the mode of a text, each with the path of its field.
pub fn defaults(text: &str) -> Vec<(String, Value)> {
    values::defaults_of_mode(values::mode_of(top_value(text, "mode"), top_value(text, "version")))
}

/// Returns the values that a text gives, as `rmq` reads them; nothing for a text that cannot be read.
pub fn given(text: &str) -> Option<Node> {
    let document = document::read(text).ok()?;
    let given = document.node.at(&document.root).filter(|node| node.value != Value::Null);
    let mut node = given.cloned().unwrap_or_else(|| Node::generated(Mapping::new()));
    unquote(values::ROOT, &mut node);
    Some(node)
}
