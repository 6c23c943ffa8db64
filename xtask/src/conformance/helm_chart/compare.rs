//! Compares the output of Helm with that of `rmq render`, object by object.

use std::collections::BTreeMap;

use anyhow::{Context, Result, anyhow, ensure};
use rmq::diagnostic::source::Sources;
use rmq::k8s::documents;
use serde_json::{Value, json};

/// The standard Helm labels, which the chart adds to every object.
const HELM_LABELS: [&str; 2] = ["app.kubernetes.io/managed-by", "helm.sh/chart"];

/// The annotation that stops Helm from deleting a `PersistentVolume` or a jar that is still in use.
const RESOURCE_POLICY_ANNOTATION: &str = "helm.sh/resource-policy";

/// Parses multi-document YAML into objects, skipping empty documents.
pub fn parse_objects(yaml: &str) -> Result<Vec<Value>> {
    let mut sources = Sources::new();
    let source = sources.add("helm", yaml);
    let documents = documents::split(source, yaml)
        .map_err(|diagnostics| anyhow!("invalid multi-document YAML: {diagnostics:?}"))?;
    let mut objects = Vec::new();
    for document in &documents {
        let node =
            document.read().map_err(|diagnostics| anyhow!("invalid YAML: {diagnostics:?}\n{}", document.content()))?;
        objects.push(serde_json::to_value(&node)?);
    }
    objects.retain(|object| !object.is_null());
    Ok(objects)
}

/// Fails unless `actual`, the output of Helm, equals `expected` with Helm's metadata added to each object.
pub fn ensure_same_objects(expected: &[Value], actual: &[Value]) -> Result<()> {
    let (expected, actual) = (index_by_name(expected)?, index_by_name(actual)?);
    let names = |objects: &BTreeMap<String, Value>| objects.keys().cloned().collect::<Vec<_>>().join(", ");
    ensure!(names(&expected) == names(&actual), "rmq renders {}; Helm prints {}", names(&expected), names(&actual));
    for (name, expected) in expected {
        let actual = actual.get(&name).context("an object is missing")?;
        ensure_helm_metadata(actual).with_context(|| name.clone())?;
        ensure_equal(&without_helm_metadata(&expected), &without_helm_metadata(actual))
            .with_context(|| name.clone())?;
    }
    Ok(())
}

/// Fails unless the chart's test hook equals the smoke test, apart from its name and hook annotations.
pub fn ensure_test_hook_matches(smoke_test: &[Value], hooks: &[Value]) -> Result<()> {
    let [expected] = smoke_test else { anyhow::bail!("the smoke test is not one object") };
    let [actual] = hooks else { anyhow::bail!("there are {} hooks instead of one", hooks.len()) };
    ensure_helm_metadata(actual)?;
    let (mut expected, mut actual) = (without_helm_metadata(expected), without_helm_metadata(actual));
    let annotations = actual["metadata"]["annotations"].as_object_mut().context("a hook without annotations")?;
    ensure!(annotations.remove("helm.sh/hook") == Some(json!("test")), "the hook is not a test hook");
    ensure!(annotations.remove("helm.sh/hook-delete-policy").is_some(), "the hook has no delete policy");
    if annotations.is_empty() {
        remove_annotations(&mut actual);
    }
    for object in [&mut expected, &mut actual] {
        object["metadata"]["name"] = Value::Null;
    }
    ensure_equal(&expected, &actual).context("the test of the chart")
}

/// Returns the objects by `NAMESPACE/KIND/NAME`. Fails on duplicates.
fn index_by_name(objects: &[Value]) -> Result<BTreeMap<String, Value>> {
    let mut named = BTreeMap::new();
    for object in objects {
        let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str).unwrap_or("?").to_owned();
        let name = format!("{}/{}/{}", text("/metadata/namespace"), text("/kind"), text("/metadata/name"));
        ensure!(named.insert(name.clone(), object.clone()).is_none(), "{name} is duplicated");
    }
    Ok(named)
}

/// Fails unless the object has Helm's labels. Exactly the volumes and the jars must have the `keep` policy.
fn ensure_helm_metadata(object: &Value) -> Result<()> {
    let labels = &object["metadata"]["labels"];
    let [managed_by_label, chart_label] = HELM_LABELS;
    ensure!(labels[managed_by_label] == "Helm", "the managed-by label is not Helm: {labels}");
    ensure!(labels[chart_label].is_string(), "the helm.sh/chart label is missing: {labels}");
    let policy = &object["metadata"]["annotations"][RESOURCE_POLICY_ANNOTATION];
    let is_volume = object["kind"] == "PersistentVolume";
    let is_jar = object["metadata"]["annotations"]["rmq.dev/agent-sha256"].is_string();
    ensure!((policy == "keep") == (is_volume || is_jar), "its {RESOURCE_POLICY_ANNOTATION} is {policy}");
    Ok(())
}

fn without_helm_metadata(object: &Value) -> Value {
    let mut object = object.clone();
    if let Some(labels) = object["metadata"]["labels"].as_object_mut() {
        labels.retain(|label, _| !HELM_LABELS.contains(&label.as_str()));
    }
    if let Some(annotations) = object["metadata"]["annotations"].as_object_mut() {
        let had_policy = annotations.remove(RESOURCE_POLICY_ANNOTATION).is_some();
        if had_policy && annotations.is_empty() {
            remove_annotations(&mut object);
        }
    }
    object
}

fn remove_annotations(object: &mut Value) {
    if let Some(metadata) = object["metadata"].as_object_mut() {
        metadata.remove("annotations");
    }
}

fn ensure_equal(expected: &Value, actual: &Value) -> Result<()> {
    let mut differences = Vec::new();
    collect_differences(expected, actual, "", &mut differences);
    ensure!(differences.is_empty(), "{}", differences.join("\n"));
    Ok(())
}

fn collect_differences(expected: &Value, actual: &Value, path: &str, differences: &mut Vec<String>) {
    match (expected, actual) {
        (Value::Object(expected_fields), Value::Object(actual_fields)) => {
            let extra_keys = actual_fields.keys().filter(|key| !expected_fields.contains_key(*key));
            for key in expected_fields.keys().chain(extra_keys) {
                collect_differences(&expected[key], &actual[key], &format!("{path}.{key}"), differences);
            }
        }
        (Value::Array(expected_items), Value::Array(actual_items)) if expected_items.len() == actual_items.len() => {
            for (index, (expected_item, actual_item)) in expected_items.iter().zip(actual_items).enumerate() {
                collect_differences(expected_item, actual_item, &format!("{path}[{index}]"), differences);
            }
        }
        _ if expected == actual => {}
        _ => differences.push(format!("{path}: rmq renders {expected}, Helm prints {actual}")),
    }
}
