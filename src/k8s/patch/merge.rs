//! JSON merge patches (RFC 7396).

use crate::diagnostic::Message;
use crate::diagnostic::source::Location;
use crate::yaml::{Entry, Mapping, Node, Value};

/// Why a patch cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PatchError {
    pub(super) location: Option<Location>,
    pub(super) why: Message,
    pub(super) help: &'static str,
}

/// Applies a merge patch: `null` deletes a field, and any non-mapping value replaces the old one.
pub(super) fn merge(old: Option<&Node>, patch: &Node) -> Node {
    let Value::Mapping(changes) = &patch.value else { return patch.clone() };
    let mut mapping = clone_mapping_or_empty(old);
    for change in changes {
        if change.value.value == Value::Null {
            mapping.remove(&change.key);
        } else {
            let old = mapping.get(&change.key).map(|entry| &entry.value);
            let value = merge(old, &change.value);
            set_field(&mut mapping, change, value);
        }
    }
    Node { value: mapping.into(), location: old.map_or(patch.location, |old| old.location) }
}

/// Returns a copy of `old` if it is a mapping. Otherwise returns an empty mapping, because the patch replaces `old`.
pub(super) fn clone_mapping_or_empty(old: Option<&Node>) -> Mapping {
    old.and_then(Node::as_mapping).cloned().unwrap_or_default()
}

/// Sets the field that the patch entry `change` names. The key takes its source location from the patch.
pub(super) fn set_field(mapping: &mut Mapping, change: &Entry, value: Node) {
    mapping.insert(Entry { key: change.key.clone(), key_location: change.key_location, value });
}
