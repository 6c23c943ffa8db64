//! Merges trees of values as Helm does.

use super::path::join;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::yaml::{Entry, Mapping, Node, Value};

/// Merges `overlay` into `base`. Mappings merge recursively; any other value replaces the old one.
///
/// A `null` in `overlay` replaces the old value and stays in the tree. The `defaults` module interprets it later.
pub(crate) fn merge(base: &mut Mapping, overlay: Mapping) {
    for entry in overlay {
        let Entry { key, key_location, value: Node { value: overlay_value, location } } = entry;
        let base_value = base.get_mut(&key).map(|base_entry| &mut base_entry.value.value);
        match (base_value, overlay_value) {
            (Some(Value::Mapping(base_child)), Value::Mapping(overlay_child)) => merge(base_child, overlay_child),
            (_, value) => base.insert(Entry { key, key_location, value: Node { value, location } }),
        }
    }
}

/// Warns if a key without a value in `overlay`, such as `broker:`, unsets values in `base`. This typically happens when
/// the user comments out all children of the key.
pub(crate) fn empty_key_warnings(base: &Mapping, overlay: &Mapping, path: &str) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for entry in overlay {
        let Some(existing) = base.get(&entry.key) else { continue };
        let path = join(path, &entry.key);
        let has_values_to_lose = match &existing.value.value {
            Value::Null => false,
            Value::Mapping(children) => !children.is_empty(),
            _ => true,
        };
        if let Some(base_child) = existing.value.as_mapping()
            && let Some(overlay_child) = entry.value.as_mapping()
        {
            diagnostics.extend(empty_key_warnings(base_child, overlay_child, &path));
        } else if has_values_to_lose && entry.value.is_omitted() {
            let message = msg!("`{}` is empty, which unsets the values from earlier files", path);
            let warning = Diagnostic::warning(code::CONTRADICTION, message).at(entry.key_location).path(path);
            let help = "remove this line to keep those values, or set the key to `null` to unset them explicitly";
            diagnostics.push(warning.label(existing.key_location, "these values are discarded").help(help));
        }
    }
    diagnostics
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mapping_from_json(json: &str) -> Mapping {
        let node: Node = serde_json::from_str(json).expect("a tree");
        node.as_mapping().expect("a mapping").clone()
    }

    #[test]
    fn mappings_are_merged_and_other_values_replaced() {
        for (base, overlay, want) in [
            ("{}", r#"{"a": 1}"#, r#"{"a": 1}"#),
            (r#"{"a": 1, "b": 2}"#, r#"{"a": 3}"#, r#"{"a": 3, "b": 2}"#),
            (r#"{"a": {"b": 1, "c": 2}}"#, r#"{"a": {"b": 3}}"#, r#"{"a": {"b": 3, "c": 2}}"#),
            (r#"{"a": [1, 2]}"#, r#"{"a": [3]}"#, r#"{"a": [3]}"#),
            (r#"{"a": {"b": 1}}"#, r#"{"a": null}"#, r#"{"a": null}"#),
            (r#"{"a": null}"#, r#"{"a": {"b": 1}}"#, r#"{"a": {"b": 1}}"#),
            (r#"{"a": {"b": 1}}"#, r#"{"a": 1}"#, r#"{"a": 1}"#),
            (r#"{"a": 1}"#, r#"{"a": {"b": 1}}"#, r#"{"a": {"b": 1}}"#),
            (r#"{"a": {"b": {"c": 1}}}"#, r#"{"a": {"b": {"d": null}}}"#, r#"{"a": {"b": {"c": 1, "d": null}}}"#),
            (r#"{"a": 1}"#, "{}", r#"{"a": 1}"#),
        ] {
            let mut merged = mapping_from_json(base);
            merge(&mut merged, mapping_from_json(overlay));
            assert_eq!(merged, mapping_from_json(want), "{base} + {overlay}");
        }
    }
}
