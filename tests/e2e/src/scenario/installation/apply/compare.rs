//! Compares rendered objects with live objects, and live objects before and after an apply.

use anyhow::{Result, ensure};
use serde_json::Value;

/// Fails if a rendered field is missing or different in the live object. Argo CD would show such a field as a diff.
pub fn ensure_fields_match(rendered: &[Value], live: &[Value]) -> Result<()> {
    let pairs = rendered.iter().zip(live);
    let differences: Vec<String> = pairs.flat_map(|(rendered, live)| differences(rendered, live)).collect();
    ensure!(differences.is_empty(), "the API server has something else than was rendered:\n{}", differences.join("\n"));
    Ok(())
}

/// Describes each rendered field that is missing or different in the live object.
pub fn differences(rendered: &Value, live: &Value) -> Vec<String> {
    let mut mismatches = Vec::new();
    let name = format!("{} {}", rendered["kind"], rendered["metadata"]["name"]);
    collect_mismatches(rendered, live, &name, &mut mismatches);
    mismatches
}

/// Adds a message to `mismatches` for each field of `rendered` that `live` lacks or has with another value.
/// Fields that only `live` has are ignored. `path` is the location of both values, for the messages.
fn collect_mismatches(rendered: &Value, live: &Value, path: &str, mismatches: &mut Vec<String>) {
    match (rendered, live) {
        (Value::Object(fields), Value::Object(_)) => {
            for (key, value) in fields {
                collect_mismatches(value, &live[key], &format!("{path}.{key}"), mismatches);
            }
        }
        (Value::Array(items), Value::Array(others)) if items.len() == others.len() => {
            for (index, (item, other)) in items.iter().zip(others).enumerate() {
                collect_mismatches(item, other, &format!("{path}[{index}]"), mismatches);
            }
        }
        // Equal values are no mismatch.
        _ if rendered == live => {}
        _ => mismatches.push(format!("{path}: rendered {rendered}, live {live}")),
    }
}

/// Fails if a second apply has removed or changed a field, or updated its `managedFields` entry.
///
/// Ignores fields that controllers add between the two applies.
pub fn ensure_same(before: &[Value], after: &[Value]) -> Result<()> {
    for (before, after) in before.iter().zip(after) {
        let [before, after] = [before, after].map(|object| without_server_fields(object, ("operation", "Apply")));
        let changed = differences(&before, &after);
        ensure!(changed.is_empty(), "the second apply has changed something:\n{}", changed.join("\n"));
    }
    Ok(())
}

/// Returns an object without its status and `resourceVersion`. Only the managers with this field remain.
pub fn without_server_fields(object: &Value, (key, value): (&str, &str)) -> Value {
    let mut object = object.clone();
    if let Some(fields) = object.as_object_mut() {
        fields.remove("status");
    }
    if let Some(metadata) = object["metadata"].as_object_mut() {
        metadata.remove("resourceVersion");
        if let Some(managers) = metadata.get_mut("managedFields").and_then(Value::as_array_mut) {
            managers.retain(|manager| manager[key] == value);
        }
    }
    object
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_server_defaults_are_ignored() {
        let object = |spec: Value| json!({"kind": "A", "metadata": {"name": "a"}, "spec": spec});
        let difference_count = |rendered, live| differences(&object(rendered), &object(live)).len();
        assert_eq!(difference_count(json!({"a": 1}), json!({"a": 1, "b": 2})), 0);
        assert_eq!(difference_count(json!({"a": 1}), json!({"a": "1"})), 1);
        assert_eq!(difference_count(json!({"a": [1, 2]}), json!({"a": [1]})), 1);
        assert_eq!(difference_count(json!({"a": {"b": 1}}), json!({})), 1);
    }
}
