//! Merges trees of values as Helm does.

use super::path::join;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::yaml::{Entry, Mapping, Node, Value};

/// Merges `overlay` into `base`. Mappings merge recursively; any other value replaces the old one.
///
/// A `null` in `overlay` replaces the old value and stays in the tree. The `defaults` module interprets it later.
pub(crate) fn merge(base: &mut Mapping, overlay: Mapping) {
    for entry in overlay {
        match (base.get_mut(&entry.key).map(|existing| &mut existing.value.value), entry.value.value) {
            (Some(Value::Mapping(existing)), Value::Mapping(overlay)) => merge(existing, overlay),
            // Insert the overlay's entry unchanged. It is reassembled because the `match` moved its value out.
            (_, value) => base.insert(Entry { value: Node { value, ..entry.value }, ..entry }),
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
        match (&existing.value.value, &entry.value.value) {
            (Value::Mapping(base), Value::Mapping(overlay)) => {
                diagnostics.extend(empty_key_warnings(base, overlay, &path));
            }
            // An empty mapping has no values to lose.
            (Value::Mapping(base), _) if base.is_empty() => {}
            (base, _) if *base != Value::Null && entry.value.is_omitted() => {
                let message = msg!("`{}` is empty, which unsets the values from earlier files", path);
                let warning = Diagnostic::warning(code::CONTRADICTION, message).at(entry.key_location).path(path);
                let help = "remove this line to keep those values, or set the key to `null` to unset them explicitly";
                diagnostics.push(warning.label(existing.key_location, "these values are discarded").help(help));
            }
            _ => {}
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
