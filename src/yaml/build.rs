//! Constructors for generated mappings and lists.

use super::{Entry, Mapping, Node, Value};

/// Builds a mapping from key-value pairs, in order, omitting null values.
pub(crate) fn mapping<K: Into<String>>(entries: impl IntoIterator<Item = (K, Value)>) -> Value {
    let entries = entries.into_iter();
    let mut mapping = Mapping::with_capacity(entries.size_hint().0);
    for (key, value) in entries.filter(|(_, value)| *value != Value::Null) {
        mapping.insert(Entry { key: key.into(), key_location: None, value: Node::generated(value) });
    }
    mapping.into()
}

/// Builds a list.
pub(crate) fn list(items: impl IntoIterator<Item = Value>) -> Value {
    items.into_iter().map(Node::generated).collect::<Vec<_>>().into()
}
