//! JSON merge patches (RFC 7396).

use crate::diagnostic::Message;
use crate::diagnostic::source::Location;
use crate::yaml::{Entry, Mapping, Node, Value};

/// Why a patch cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PatchError {
    pub(super) location: Option<Location>,
    pub(super) reason: Message,
    pub(super) help: &'static str,
}

/// Applies a merge patch to `old`. A `null` deletes a field, and a value that is not a mapping replaces the old value.
pub(super) fn merge(old: Option<&Node>, patch: &Node) -> Node {
    let Value::Mapping(patch_entries) = &patch.value else { return patch.clone() };
    let mut mapping = clone_mapping_or_empty(old);
    for patch_entry in patch_entries {
        if patch_entry.value.value == Value::Null {
            mapping.remove(&patch_entry.key);
        } else {
            let old = mapping.get(&patch_entry.key).map(|entry| &entry.value);
            let value = merge(old, &patch_entry.value);
            set_field(&mut mapping, patch_entry, value);
        }
    }
    Node { value: mapping.into(), location: old.map_or(patch.location, |old| old.location) }
}

/// Returns a copy of `old` if it is a mapping. Otherwise returns an empty mapping, because the patch replaces `old`.
pub(super) fn clone_mapping_or_empty(old: Option<&Node>) -> Mapping {
    old.and_then(Node::as_mapping).cloned().unwrap_or_default()
}

/// Inserts `value` under the key of `patch_entry`. The key keeps its source location in the patch.
pub(super) fn set_field(mapping: &mut Mapping, patch_entry: &Entry, value: Node) {
    mapping.insert(Entry { key: patch_entry.key.clone(), key_location: patch_entry.key_location, value });
}
