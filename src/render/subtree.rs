//! YAML trees as template values.

use minijinja::Value;
use minijinja::value::Object;

use crate::yaml::{self, Entry, Node};
pub(super) use crate::yaml::{list as sequence, mapping};

/// A YAML tree that is opaque to templates. To output it as YAML, a template must use a filter from module `filters`.
#[derive(Debug)]
pub(super) struct Subtree(pub(super) Node);

impl Object for Subtree {}

/// Wraps a YAML tree as a template value.
pub(super) fn subtree(node: impl Into<yaml::Value>) -> Value {
    Value::from_object(Subtree(Node::generated(node)))
}

/// Returns the port, or null if there is none.
pub(super) fn port_or_null(port: Option<impl Into<i64>>) -> yaml::Value {
    port.map_or(yaml::Value::Null, |port| yaml::Value::Int(port.into()))
}

/// Returns the string, or null if it is empty.
pub(super) fn text_or_null(text: &str) -> yaml::Value {
    if text.is_empty() { yaml::Value::Null } else { text.into() }
}

/// How [`merge`] combines two lists.
#[derive(Clone, Copy)]
pub(super) enum ListMerge {
    Replace,
    Concatenate,
}

/// Merges `overlay` into `base`. Mappings are merged recursively, and scalars replace the old value.
/// A null in `overlay` keeps the old value. `list_merge` decides whether lists are concatenated or replaced.
pub(super) fn merge(base: yaml::Value, overlay: &yaml::Value, list_merge: ListMerge) -> yaml::Value {
    match (base, overlay) {
        (base, yaml::Value::Null) => base,
        (yaml::Value::Mapping(mut base), yaml::Value::Mapping(overlay)) => {
            for entry in overlay {
                let old = base.get(&entry.key).map_or(yaml::Value::Null, |entry| entry.value.value.clone());
                let value = Node::generated(merge(old, &entry.value.value, list_merge));
                base.insert(Entry { key: entry.key.clone(), key_location: None, value });
            }
            base.into()
        }
        (yaml::Value::Sequence(mut base), yaml::Value::Sequence(items))
            if matches!(list_merge, ListMerge::Concatenate) =>
        {
            base.extend(items.iter().cloned());
            base.into()
        }
        (_, overlay) => overlay.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_replaced_or_concatenated() {
        let list = |item: &str| mapping([("a", mapping([("b", sequence([item.into()]))]))]);
        assert_eq!(merge(list("x"), &list("y"), ListMerge::Replace), list("y"));
        let joined = mapping([("a", mapping([("b", sequence(["x".into(), "y".into()]))]))]);
        assert_eq!(merge(list("x"), &list("y"), ListMerge::Concatenate), joined);
    }
}
