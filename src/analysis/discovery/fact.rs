//! Attaches a source location to a value that was read from a manifest.

use crate::cluster::Fact;
use crate::yaml::{FieldPath, Node};

/// Returns a value that was read from `node`, which is at the path `field`.
pub(super) fn fact<T>(value: T, field: &FieldPath, node: &Node) -> Fact<T> {
    Fact { value, field: field.to_string(), location: node.location, section: None }
}
