//! Differential test: rmq's schema check and k8s-openapi must agree on objects with one value of the wrong type.

use std::collections::BTreeSet;
use std::path::Path;

use rmq::diagnostic::{Diagnostics, code};
use serde_json::{Value, json};

use super::{KINDS, Validate};

/// Returns the diagnostics of rmq's schema check.
pub(super) fn check_schema(object: &Value) -> Diagnostics {
    rmq::k8s::schema::check(&serde_json::from_value(object.clone()).unwrap())
}

/// Replaces each value below `pointer` with values of other JSON types, one at a time. Calls `check` with each mutated
/// copy of `root`. Skips the fields in `visited`, because a field has the same type in every object of a kind.
fn for_each_mutation(root: &Value, pointer: &str, visited: &mut BTreeSet<String>, check: &mut impl FnMut(&str, Value)) {
    let current = root.pointer(pointer).unwrap();
    if visited.insert(format!("{} {} {pointer}", root["apiVersion"], root["kind"])) {
        // 3,000,000,000 fits an int64 field, but not an int32 field.
        for replacement in [json!(true), json!("text"), json!(3), json!(3_000_000_000_i64), json!([]), json!({})] {
            let mut changed = root.clone();
            *changed.pointer_mut(pointer).unwrap() = replacement;
            check(pointer, changed);
        }
    }
    let keys: Vec<String> = match current {
        Value::Object(fields) => fields.keys().cloned().collect(),
        Value::Array(items) => (0..items.len()).map(|index| index.to_string()).collect(),
        _ => Vec::new(),
    };
    for key in keys {
        // Escape the key for a JSON pointer.
        let key = key.replace('~', "~0").replace('/', "~1");
        for_each_mutation(root, &format!("{pointer}/{key}"), visited, check);
    }
}

fn find_validator(object: &Value) -> Option<Validate> {
    let has_field = |field: &str, value: &str| object[field] == *value;
    KINDS
        .iter()
        .find(|kind| has_field("apiVersion", kind.api_version) && has_field("kind", kind.kind))
        .map(|kind| kind.validate)
}

/// Returns every object of the golden files, as JSON.
fn golden_objects() -> Vec<Value> {
    let examples = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../data/golden"));
    let mut objects = Vec::new();
    for file in std::fs::read_dir(examples).unwrap().map(|entry| entry.unwrap().path()) {
        if file.extension().is_none_or(|extension| extension != "yaml") {
            continue;
        }
        let text = std::fs::read_to_string(&file).unwrap();
        let id = rmq::diagnostic::source::Sources::new().add("golden.yaml", text.as_str());
        for chunk in rmq::yaml::split(&text).unwrap() {
            let node = rmq::yaml::parse(id, &text, chunk.content, rmq::yaml::Duplicates::LastWins).unwrap();
            objects.push(serde_json::to_value(node).unwrap());
        }
    }
    objects
}

#[test]
fn rmq_and_k8s_openapi_reject_the_same_type_errors() {
    let (mut agreements, mut rejections) = (0, 0);
    let mut mismatches = Vec::new();
    let mut visited = BTreeSet::new();
    for object in golden_objects() {
        // Skip custom resources, for which k8s-openapi has no types.
        let Some(validate) = find_validator(&object) else { continue };
        assert!(check_schema(&object).is_empty() && validate(object.clone()).is_ok(), "{object}");
        let name = format!("{} {}", object["kind"], object["metadata"]["name"]);
        for_each_mutation(&object, "", &mut visited, &mut |pointer, changed| {
            // `apiVersion` and `kind` select the schema, so skip them. Kubernetes ignores them in a PVC template.
            if pointer.is_empty() || pointer.ends_with("/apiVersion") || pointer.ends_with("/kind") {
                return;
            }
            let findings = check_schema(&changed);
            let is_rejected = findings.iter().any(|diagnostic| diagnostic.code == code::WRONG_FIELD_TYPE);
            let openapi_result = validate(changed);
            rejections += usize::from(is_rejected);
            if is_rejected == openapi_result.is_err() {
                agreements += 1;
            } else {
                mismatches.push(format!("{name} {pointer}: {findings:?} {openapi_result:?}"));
            }
        });
    }
    assert!(
        mismatches.is_empty(),
        "{} of {}:\n{}",
        mismatches.len(),
        agreements,
        mismatches[..mismatches.len().min(20)].join("\n")
    );
    assert!(agreements > 8_000 && rejections > 5_000, "{agreements} {rejections}");
}
