//! Attaches a source location to a value that was read from a manifest.

use crate::cluster::Fact;
use crate::yaml::{FieldPath, Node};

/// Wraps `value` in a [`Fact`] with the field path and the source location of `node`.
pub(super) fn fact<T>(value: T, field: &FieldPath, node: &Node) -> Fact<T> {
    Fact { value, field: field.to_string(), location: node.location, section: None }
}
