//! Laying one tree over another, as Helm does it.

use super::path::join;
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::yaml::{Entry, Mapping, Node, Value};

/// Lays `over` on `base`: mappings merge key by key, everything else replaces what was there.
///
/// A `null` stays in the tree: it takes a value of an earlier input out, and what that means for a default is decided
/// where the defaults are known.
pub(crate) fn merge(base: &mut Mapping, over: Mapping) {
    for entry in over {
        match (base.get_mut(&entry.key).map(|below| &mut below.value.value), entry.value.value) {
            (Some(Value::Mapping(below)), Value::Mapping(over)) => merge(below, over),
            (_, value) => base.insert(Entry { value: Node { value, ..entry.value }, ..entry }),
        }
    }
}

/// Warns of every empty key that removes values of an earlier input. Often all lines below it were commented out.
pub(crate) fn emptied(base: &Mapping, over: &Mapping, path: &str) -> Diagnostics {
    let mut found = Diagnostics::new();
    for entry in over {
        let Some(below) = base.get(&entry.key) else { continue };
        let path = join(path, &entry.key);
        match (&below.value.value, &entry.value.value) {
            (Value::Mapping(base), Value::Mapping(over)) => found.extend(emptied(base, over, &path)),
            (Value::Mapping(base), _) if base.is_empty() => {}
            (base, _) if *base != Value::Null && entry.value.is_blank() => {
                let message = say!("`{}` is empty and takes out what was given before", path);
                let warning = Diagnostic::warning(code::CONTRADICTION, message).at(entry.key_location).path(path);
                let help = "remove the line to keep that, or write `null` behind the colon to take it out";
                found.push(warning.label(below.key_location, "this no longer counts").help(help));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(json: &str) -> Mapping {
        let node: Node = serde_json::from_str(json).expect("a tree");
        node.as_mapping().expect("a mapping").clone()
    }

    #[test]
    fn mappings_merge_and_everything_else_replaces() {
        for (base, over, want) in [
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
            let mut merged = tree(base);
            merge(&mut merged, tree(over));
            assert_eq!(merged, tree(want), "{base} + {over}");
        }
    }
}
