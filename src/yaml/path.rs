//! Paths of fields inside an object.

use std::fmt;

use super::{Node, Value};

/// The path from the root of an object to a field, formatted as in API server errors.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FieldPath {
    steps: Vec<Step>,
}

/// One segment of a path.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// A mapping key.
    Key(String),
    /// A zero-based list index.
    Index(usize),
}

impl FieldPath {
    /// Returns the path of the root.
    pub fn root() -> Self {
        Self::default()
    }

    /// Returns this path with a key appended.
    #[must_use]
    pub fn key(mut self, name: impl Into<String>) -> Self {
        self.push_key(name);
        self
    }

    /// Returns this path with a list index appended.
    #[must_use]
    pub fn index(mut self, index: usize) -> Self {
        self.push_index(index);
        self
    }

    /// Returns this path with another path appended.
    #[must_use]
    pub(crate) fn join(mut self, suffix: &Self) -> Self {
        self.steps.extend_from_slice(&suffix.steps);
        self
    }

    /// Appends a key.
    pub(crate) fn push_key(&mut self, name: impl Into<String>) {
        self.steps.push(Step::Key(name.into()));
    }

    /// Appends a list index.
    pub(crate) fn push_index(&mut self, index: usize) {
        self.steps.push(Step::Index(index));
    }

    /// Removes and returns the last step, or `None` at the root.
    pub fn pop(&mut self) -> Option<Step> {
        self.steps.pop()
    }

    /// Returns the steps from the root down.
    pub fn steps(&self) -> &[Step] {
        &self.steps
    }
}

/// Builds a path from keys: `FieldPath::from(["metadata", "name"])`.
impl<const N: usize> From<[&str; N]> for FieldPath {
    fn from(names: [&str; N]) -> Self {
        names.into_iter().fold(Self::root(), FieldPath::key)
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, step) in self.steps.iter().enumerate() {
            match step {
                Step::Key(name) if is_identifier(name) && position == 0 => f.write_str(name)?,
                Step::Key(name) if is_identifier(name) => write!(f, ".{name}")?,
                Step::Key(name) => write!(f, "[{name}]")?,
                Step::Index(index) => write!(f, "[{index}]")?,
            }
        }
        Ok(())
    }
}

/// Returns true if a key can follow a dot in a path. Other keys are written in brackets.
fn is_identifier(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'$');
    !name.is_empty() && name.bytes().all(is_allowed)
}

impl Node {
    /// Returns the value at a path, if there is one.
    pub fn at(&self, path: &FieldPath) -> Option<&Self> {
        path.steps.iter().try_fold(self, |node, step| match (&node.value, step) {
            (Value::Mapping(mapping), Step::Key(name)) => mapping.get(name).map(|entry| &entry.value),
            (Value::Sequence(items), Step::Index(index)) => items.get(*index),
            _ => None,
        })
    }

    /// Returns the value below these keys of nested mappings.
    pub(crate) fn get_path(&self, keys: &[&str]) -> Option<&Self> {
        keys.iter().try_fold(self, |node, key| node.get(key))
    }

    /// Returns the value at a path mutably.
    pub(crate) fn at_mut(&mut self, path: &FieldPath) -> Option<&mut Self> {
        path.steps.iter().try_fold(self, |node, step| match (&mut node.value, step) {
            (Value::Mapping(mapping), Step::Key(name)) => mapping.get_mut(name).map(|entry| &mut entry.value),
            (Value::Sequence(items), Step::Index(index)) => items.get_mut(*index),
            _ => None,
        })
    }

    /// Returns true if both nodes hold the same values, ignoring source locations and key order.
    pub fn is_same(&self, other: &Self) -> bool {
        match (&self.value, &other.value) {
            (Value::Sequence(left), Value::Sequence(right)) => {
                left.len() == right.len() && left.iter().zip(right).all(|(left, right)| left.is_same(right))
            }
            (Value::Mapping(left), Value::Mapping(right)) => {
                let same = |name: &str, value: &Self| right.get(name).is_some_and(|entry| value.is_same(&entry.value));
                left.len() == right.len() && left.iter().all(|entry| same(&entry.key, &entry.value))
            }
            (left, right) => left == right,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_format_matches_the_api_server() {
        let spec = FieldPath::from(["spec", "template", "spec", "containers"]);
        for (path, want) in [
            (spec.index(0).key("image"), "spec.template.spec.containers[0].image"),
            (FieldPath::from(["metadata", "annotations", "example.com/key"]), "metadata.annotations[example.com/key]"),
            (FieldPath::root().index(1).key(""), "[1][]"),
            (FieldPath::root(), ""),
        ] {
            assert_eq!(path.to_string(), want);
        }
    }
}
