//! The tree of values in a YAML document, with source locations.

use std::collections::BTreeMap;

use serde::Serialize;

use super::Mapping;
use crate::diagnostic::source::Location;

/// Returns the string entries of a mapping.
pub(crate) fn string_map(node: Option<&Node>) -> BTreeMap<String, String> {
    let mut map = BTreeMap::new();
    for entry in node.and_then(Node::as_mapping).into_iter().flatten() {
        map.extend(entry.value.as_str().map(|text| (entry.key.clone(), text.to_owned())));
    }
    map
}

/// A value and its source location.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(transparent)]
pub struct Node {
    /// The value.
    pub value: Value,
    /// The source location of the value, excluding its key, or `None` if `rmq` generated it.
    #[serde(skip)]
    pub location: Option<Location>,
}

/// A YAML value, with scalars resolved as in Kubernetes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Value {
    /// Null.
    Null,
    /// A boolean.
    Bool(bool),
    /// An integer.
    Int(i64),
    /// An integer greater than `i64::MAX`.
    Uint(u64),
    /// A finite floating-point number.
    Float(f64),
    /// A string.
    String(String),
    /// A list.
    Sequence(Vec<Node>),
    /// A mapping.
    Mapping(Mapping),
}

impl Node {
    /// Creates a node without a source location.
    pub fn generated(value: impl Into<Value>) -> Self {
        Self { value: value.into(), location: None }
    }

    /// Returns the mapping, if the node is a mapping.
    pub fn as_mapping(&self) -> Option<&Mapping> {
        match &self.value {
            Value::Mapping(mapping) => Some(mapping),
            _ => None,
        }
    }

    /// Returns the items, if the node is a sequence.
    pub fn as_sequence(&self) -> Option<&[Self]> {
        match &self.value {
            Value::Sequence(items) => Some(items),
            _ => None,
        }
    }

    /// Returns the items of the list in `field`, or an empty slice if the field is missing or not a list.
    pub(crate) fn items(&self, field: &str) -> &[Self] {
        self.get(field).and_then(Self::as_sequence).unwrap_or_default()
    }

    /// Returns the string, if the node is a string.
    pub fn as_str(&self) -> Option<&str> {
        match &self.value {
            Value::String(text) => Some(text),
            _ => None,
        }
    }

    /// Formats a string, integer or boolean as it would appear in a config file.
    pub(crate) fn scalar_to_string(&self) -> Option<String> {
        match &self.value {
            Value::String(text) => Some(text.clone()),
            Value::Int(number) => Some(number.to_string()),
            Value::Bool(flag) => Some(flag.to_string()),
            _ => None,
        }
    }

    /// Returns true if the value is omitted in the source, as in `limits:`, as opposed to an explicit `null`.
    pub(crate) fn is_omitted(&self) -> bool {
        self.value == Value::Null && self.location.is_some_and(|location| location.span.range().is_empty())
    }

    /// Returns the value for `key`, if the node is a mapping that contains it.
    pub fn get(&self, key: &str) -> Option<&Self> {
        self.as_mapping()?.get(key).map(|entry| &entry.value)
    }
}

impl Value {
    /// Returns the name of the type with its article, as messages print it.
    pub fn type_name(&self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "a boolean",
            Self::Int(_) | Self::Uint(_) => "an integer",
            Self::Float(_) => "a number",
            Self::String(_) => "a string",
            Self::Sequence(_) => "a list",
            Self::Mapping(_) => "a mapping",
        }
    }
}

/// Implements `From<T> for Value` for each listed type.
macro_rules! impl_from {
    ($($inner:ty => $variant:ident),+) => {$(
        impl From<$inner> for Value {
            fn from(inner: $inner) -> Self {
                Self::$variant(inner.into())
            }
        }
    )+};
}

impl_from!(&str => String, String => String, i64 => Int, bool => Bool, Mapping => Mapping, Vec<Node> => Sequence);
