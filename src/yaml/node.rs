//! The tree of values that a YAML document stands for, each with its place in the text.

use serde::Serialize;

use super::Mapping;
use crate::diagnostic::source::Location;

/// A value with the place it came from.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(transparent)]
pub struct Node {
    /// The value.
    pub value: Value,
    /// The bytes of the value, without its key; absent for a value that `rmq` made itself.
    #[serde(skip)]
    pub location: Option<Location>,
}

/// What a node holds, after the scalar rules of Kubernetes were applied.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Value {
    /// Nothing.
    Null,
    /// True or false.
    Bool(bool),
    /// A whole number.
    Int(i64),
    /// A whole number above the signed range.
    Uint(u64),
    /// A number with a fraction; always finite.
    Float(f64),
    /// Text.
    String(String),
    /// A list.
    Sequence(Vec<Node>),
    /// Named values.
    Mapping(Mapping),
}

impl Node {
    /// Returns a node that `rmq` made itself.
    pub fn generated(value: impl Into<Value>) -> Self {
        Self { value: value.into(), location: None }
    }

    /// Returns the mapping, if it is one.
    pub fn as_mapping(&self) -> Option<&Mapping> {
        match &self.value {
            Value::Mapping(mapping) => Some(mapping),
            _ => None,
        }
    }

    /// Returns the items, if it is a sequence.
    pub fn as_sequence(&self) -> Option<&[Self]> {
        match &self.value {
            Value::Sequence(items) => Some(items),
            _ => None,
        }
    }

    /// Returns the items of the list in a field: none where there is no such list.
    pub(crate) fn items(&self, field: &str) -> &[Self] {
        self.get(field).and_then(Self::as_sequence).unwrap_or_default()
    }

    /// Returns the text, if it is text.
    pub fn as_str(&self) -> Option<&str> {
        match &self.value {
            Value::String(text) => Some(text),
            _ => None,
        }
    }

    /// Returns texts, whole numbers and booleans as a line of a config file has them.
    pub(crate) fn as_word(&self) -> Option<String> {
        match &self.value {
            Value::String(text) => Some(text.clone()),
            Value::Int(number) => Some(number.to_string()),
            Value::Bool(flag) => Some(flag.to_string()),
            _ => None,
        }
    }

    /// Returns true when nothing stands where the value is read, as behind the key of `limits:`.
    pub(crate) fn is_blank(&self) -> bool {
        self.value == Value::Null && self.location.is_some_and(|location| location.span.range().is_empty())
    }

    /// Returns the value of a name, if this is a mapping that has it.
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

/// Lets a value be made of what it holds.
macro_rules! made_of {
    ($($held:ty => $variant:ident),+) => {$(
        impl From<$held> for Value {
            fn from(held: $held) -> Self {
                Self::$variant(held.into())
            }
        }
    )+};
}

made_of!(&str => String, String => String, i64 => Int, bool => Bool, Mapping => Mapping, Vec<Node> => Sequence);
