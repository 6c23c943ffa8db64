//! Computes the difference between two trees as a list of changes.

use super::Change;
use crate::yaml::{FieldPath, Node, Value};

/// Returns the smallest changes that turn `before` into `after` without moving list items.
pub(crate) fn diff(before: &Node, after: &Node) -> Vec<Change> {
    let mut changes = Vec::new();
    collect_changes(before, after, &FieldPath::root(), &mut changes);
    changes
}

/// Appends to `changes` what turns `before` into `after`, the values at `path`. Recurses into mappings and lists.
/// Replaces the whole value if its type changes, a mapping becomes empty, or a list was empty or shrinks.
fn collect_changes(before: &Node, after: &Node, path: &FieldPath, changes: &mut Vec<Change>) {
    if before.is_same(after) {
        return;
    }
    match (&before.value, &after.value) {
        (Value::Mapping(old), Value::Mapping(new)) if !new.is_empty() => {
            for entry in old.iter().filter(|entry| new.get(&entry.key).is_none()) {
                changes.push(Change::Remove(path.clone().key(&entry.key)));
            }
            for entry in new {
                let path = path.clone().key(&entry.key);
                match old.get(&entry.key) {
                    Some(existing) => collect_changes(&existing.value, &entry.value, &path, changes),
                    None => changes.push(Change::Set(path, entry.value.clone())),
                }
            }
        }
        (Value::Sequence(old), Value::Sequence(new)) if !old.is_empty() && old.len() <= new.len() => {
            for (index, item) in new.iter().enumerate() {
                let path = path.clone().index(index);
                match old.get(index) {
                    Some(existing) => collect_changes(existing, item, &path, changes),
                    None => changes.push(Change::Set(path, item.clone())),
                }
            }
        }
        _ => changes.push(Change::Set(path.clone(), after.clone())),
    }
}
