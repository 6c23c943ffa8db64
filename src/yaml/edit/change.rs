//! Changes to a tree of values, independent of how the document is formatted.

use std::ops::Range;

use super::CannotEdit;
use crate::yaml::{Entry, FieldPath, Mapping, Node, Step, Value};

/// A change to a document.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Sets the value at a path, creating missing parent mappings. An index equal to the list's length appends.
    Set(FieldPath, Node),
    /// Inserts an item before the list item at the path.
    Insert(FieldPath, Node),
    /// Removes the value at a path. A missing value is not an error.
    Remove(FieldPath),
    /// Replaces the list item at the path with the given items.
    Replace(FieldPath, Vec<Node>),
    /// Insert-after: inserts the given items after the list item at the path.
    Follow(FieldPath, Vec<Node>),
}

impl Change {
    /// Returns the path that the change applies to.
    pub(crate) fn path(&self) -> &FieldPath {
        match self {
            Self::Set(path, _)
            | Self::Insert(path, _)
            | Self::Remove(path)
            | Self::Replace(path, _)
            | Self::Follow(path, _) => path,
        }
    }

    /// Returns this change with `prefix` prepended to its path, for an object that is nested in its document.
    #[must_use]
    pub(crate) fn with_prefix(&self, prefix: &FieldPath) -> Self {
        let path = prefix.clone().join(self.path());
        match self {
            Self::Set(_, value) => Self::Set(path, value.clone()),
            Self::Insert(_, value) => Self::Insert(path, value.clone()),
            Self::Remove(_) => Self::Remove(path),
            Self::Replace(_, items) => Self::Replace(path, items.clone()),
            Self::Follow(_, items) => Self::Follow(path, items.clone()),
        }
    }

    /// Applies the change to a tree of values.
    ///
    /// # Errors
    ///
    /// Returns `NoSuchPlace` if the path passes through a scalar or a list index is out of range.
    pub fn apply(&self, node: &mut Node) -> Result<(), CannotEdit> {
        match self {
            Self::Set(path, value) => {
                let target = path.steps().iter().try_fold(node, child_or_insert)?;
                target.clone_from(value);
                Ok(())
            }
            // The range that `splice` replaces is relative to the item at `path`: `0..0` is before it, `1..1` after it.
            Self::Insert(path, value) => splice(node, path, 0..0, std::slice::from_ref(value)),
            Self::Remove(path) => {
                remove(node, path);
                Ok(())
            }
            Self::Replace(path, items) => splice(node, path, 0..1, items),
            Self::Follow(path, items) => splice(node, path, 1..1, items),
        }
    }
}

/// Returns true if `node` is a collection that has, or can be given, a child at `step`. Null is not a collection.
pub(super) fn can_hold_child(node: &Node, step: &Step) -> bool {
    match (&node.value, step) {
        (Value::Mapping(_), Step::Key(_)) => true,
        (Value::Sequence(items), Step::Index(index)) => *index <= items.len(),
        _ => false,
    }
}

/// Wraps `value` in a mapping or list that has it as its only child, at `step`.
pub(super) fn wrap_in_collection(step: Step, value: Node) -> Node {
    match step {
        Step::Key(key) => {
            let mut mapping = Mapping::new();
            mapping.insert(Entry { key, key_location: None, value });
            Node::generated(mapping)
        }
        Step::Index(_) => Node::generated(vec![value]),
    }
}

/// Returns the child at `step`, inserting null if it is missing. A null `node` first becomes an empty collection.
/// Fails if `node` has another type, or if the index would leave a gap in the list.
fn child_or_insert<'a>(node: &'a mut Node, step: &Step) -> Result<&'a mut Node, CannotEdit> {
    if node.value == Value::Null {
        node.value = match step {
            Step::Key(_) => Value::Mapping(Mapping::new()),
            Step::Index(_) => Value::Sequence(Vec::new()),
        };
    }
    match (&mut node.value, step) {
        (Value::Mapping(mapping), Step::Key(key)) => {
            if mapping.get(key).is_none() {
                let value = Node::generated(Value::Null);
                mapping.insert(Entry { key: key.clone(), key_location: None, value });
            }
            mapping.get_mut(key).map(|entry| &mut entry.value).ok_or(CannotEdit::NoSuchPlace)
        }
        (Value::Sequence(items), Step::Index(index)) => {
            if *index == items.len() {
                items.push(Node::generated(Value::Null));
            }
            items.get_mut(*index).ok_or(CannotEdit::NoSuchPlace)
        }
        _ => Err(CannotEdit::NoSuchPlace),
    }
}

/// Replaces a range of list items with `items`. `path` ends with a list index, and `replaced` is relative to that
/// index: `0..1` replaces the item, and `0..0` inserts before it.
fn splice(node: &mut Node, path: &FieldPath, replaced: Range<usize>, items: &[Node]) -> Result<(), CannotEdit> {
    let mut list_path = path.clone();
    let Some(Step::Index(index)) = list_path.pop() else { return Err(CannotEdit::NoSuchPlace) };
    let list_node = node.at_mut(&list_path).ok_or(CannotEdit::NoSuchPlace)?;
    let Value::Sequence(list) = &mut list_node.value else { return Err(CannotEdit::NoSuchPlace) };
    let end = index.saturating_add(replaced.end);
    if end > list.len() {
        return Err(CannotEdit::NoSuchPlace);
    }
    list.splice(index + replaced.start..end, items.iter().cloned());
    Ok(())
}

/// Removes the value at `path`, if it exists. The root cannot be removed, so it becomes null.
fn remove(node: &mut Node, path: &FieldPath) {
    let mut parent_path = path.clone();
    let Some(step) = parent_path.pop() else {
        node.value = Value::Null;
        return;
    };
    let Some(parent) = node.at_mut(&parent_path) else { return };
    match (&mut parent.value, step) {
        (Value::Mapping(mapping), Step::Key(key)) => drop(mapping.remove(&key)),
        (Value::Sequence(items), Step::Index(index)) if index < items.len() => drop(items.remove(index)),
        _ => {}
    }
}
