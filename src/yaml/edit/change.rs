//! What a change means for the values, wherever they are written.

use std::ops::Range;

use super::CannotEdit;
use crate::yaml::{Entry, FieldPath, Mapping, Node, Step, Value};

/// One change of a document.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Gives a place a value; missing mappings above it are made, and an index right behind a list appends to it.
    Set(FieldPath, Node),
    /// Puts an item before the one with the index that ends the path.
    Insert(FieldPath, Node),
    /// Takes a place away; one that is missing anyway is no error.
    Remove(FieldPath),
    /// Puts items in the place of the one with the index that ends the path.
    Replace(FieldPath, Vec<Node>),
    /// Puts items behind the one with the index that ends the path.
    Follow(FieldPath, Vec<Node>),
}

impl Change {
    /// Returns the place that changes.
    pub fn path(&self) -> &FieldPath {
        match self {
            Self::Set(path, _)
            | Self::Insert(path, _)
            | Self::Remove(path)
            | Self::Replace(path, _)
            | Self::Follow(path, _) => path,
        }
    }

    /// Returns the same change for an object that stands at `place` in its document.
    #[must_use]
    pub fn below(&self, place: &FieldPath) -> Self {
        let path = place.clone().join(self.path());
        match self {
            Self::Set(_, value) => Self::Set(path, value.clone()),
            Self::Insert(_, value) => Self::Insert(path, value.clone()),
            Self::Remove(_) => Self::Remove(path),
            Self::Replace(_, items) => Self::Replace(path, items.clone()),
            Self::Follow(_, items) => Self::Follow(path, items.clone()),
        }
    }

    /// Makes the change on a tree of values.
    ///
    /// # Errors
    ///
    /// `NoSuchPlace` when the path leads through a scalar or to no item of a list.
    pub fn apply(&self, node: &mut Node) -> Result<(), CannotEdit> {
        match self {
            Self::Set(path, value) => path.steps().iter().try_fold(node, child).map(|old| old.clone_from(value)),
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

/// Returns true when the node is a collection that has or can take the child of this step. Null is none.
pub(super) fn is_container(node: &Node, step: &Step) -> bool {
    match (&node.value, step) {
        (Value::Mapping(_), Step::Key(_)) => true,
        (Value::Sequence(items), Step::Index(index)) => *index <= items.len(),
        _ => false,
    }
}

/// Returns the collection that holds nothing but a value one step below.
pub(super) fn wrap(step: Step, value: Node) -> Node {
    match step {
        Step::Key(key) => {
            let mut mapping = Mapping::new();
            mapping.insert(Entry { key, key_location: None, value });
            Node::generated(mapping)
        }
        Step::Index(_) => Node::generated(vec![value]),
    }
}

/// Returns the value one step down, made as null if it is missing.
fn child<'a>(node: &'a mut Node, step: &Step) -> Result<&'a mut Node, CannotEdit> {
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

/// Puts items into a list. Counted from the index that ends the path, `replaced` is the range that they replace.
fn splice(node: &mut Node, path: &FieldPath, replaced: Range<usize>, items: &[Node]) -> Result<(), CannotEdit> {
    let mut parent = path.clone();
    let Some(Step::Index(index)) = parent.pop() else { return Err(CannotEdit::NoSuchPlace) };
    match node.at_mut(&parent).map(|parent| &mut parent.value) {
        Some(Value::Sequence(list)) if index.saturating_add(replaced.end) <= list.len() => {
            list.splice(index + replaced.start..index + replaced.end, items.iter().cloned());
            Ok(())
        }
        _ => Err(CannotEdit::NoSuchPlace),
    }
}

fn remove(node: &mut Node, path: &FieldPath) {
    let mut parent = path.clone();
    let step = parent.pop();
    let Some(parent) = node.at_mut(&parent) else { return };
    match (&mut parent.value, step) {
        (Value::Mapping(mapping), Some(Step::Key(key))) => drop(mapping.remove(&key)),
        (Value::Sequence(items), Some(Step::Index(index))) if index < items.len() => drop(items.remove(index)),
        (value, None) => *value = Value::Null,
        _ => {}
    }
}
