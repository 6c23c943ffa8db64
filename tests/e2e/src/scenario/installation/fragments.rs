//! Makes one mistake at a time in the Kubernetes fragments of the values, and compares the verdicts of `rmq render` and
//! of the API server on the resulting Pod.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::control_plane::client::is_unavailable;
use crate::manifest;
use crate::process::{capture_stdout, wait_for};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "fragments",
    description: "`render` and the API server agree on 150 random mistakes in tolerations, volumes, probes and the like",
    tools: &[],
    run,
};

const NAMESPACE: &str = "fragments";
const SEED: u64 = 1;

/// Where the Pod spec holds each list of the values.
const LISTS: [(&str, &str); 7] = [
    ("tolerations", "/tolerations"),
    ("topologySpread", "/topologySpreadConstraints"),
    ("extraEnv", "/containers/0/env"),
    ("extraVolumes", "/volumes"),
    ("extraVolumeMounts", "/containers/0/volumeMounts"),
    ("initContainers", "/initContainers"),
    ("sidecars", "/containers"),
];

/// A `broker` section with one mistake.
struct Case {
    description: String,
    section: Value,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    testbed.create_privileged_namespace(NAMESPACE)?;
    let account =
        json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "rocketmq", "namespace": NAMESPACE}});
    testbed.client().apply(&account)?;
    let plain = render(testbed, &json!({}))?;
    wait_for("admission of a Pod", std::time::Duration::from_mins(1), || Ok(admit(testbed, &plain)?.ok()))?;

    let mut cases = Vec::new();
    for section in read_fragments(testbed)? {
        let verdict = admit(testbed, &render(testbed, &section)?)?;
        ensure!(verdict.is_ok(), "a fragment without a mistake is rejected: {verdict:?}");
        add_mistakes(&section, "", &mut cases);
    }
    fastrand::Rng::with_seed(SEED).shuffle(&mut cases);
    cases.truncate(if harness.inputs.exhaustive { usize::MAX } else { 150 });

    let mut rejected = 0;
    let mut disagreements = Vec::new();
    for Case { description, section } in &cases {
        match render(testbed, section) {
            Ok(spec) => disagreements.extend(admit(testbed, &spec)?.err().map(|why| format!("{description}: {why}"))),
            Err(error) => {
                rejected += 1;
                // Other errors, such as an unquoted number or a reserved name, have reasons of their own.
                let is_for_kubernetes = format!("{error:#}").contains("Kubernetes rejects the Pods");
                if is_for_kubernetes && admit(testbed, &with_fragments(&plain, section))?.is_ok() {
                    disagreements.push(format!("{description}: only rmq rejects it: {error:#}"));
                }
            }
        }
    }

    testbed.client().take_warnings();
    measured.notes.push(format!("{} cases, of which {rejected} are rejected", cases.len()));
    Assertion::ApiServer.check(disagreements.is_empty() && rejected > cases.len() / 4, || disagreements.join("\n"))?;
    testbed.drain_namespace(NAMESPACE)
}

fn read_fragments(testbed: &Testbed) -> Result<Vec<Value>> {
    let text = std::fs::read_to_string(testbed.tools.project.join("tests/e2e/values/fragments.yaml"))?;
    Ok(serde_yaml::from_str(&text)?)
}

/// Adds the cases with a mistake at this JSON pointer of `section`, or below it.
fn add_mistakes(section: &Value, pointer: &str, cases: &mut Vec<Case>) {
    let Some(value) = section.pointer(pointer) else { return };
    // The first level holds the keys of the values, not of Kubernetes.
    if pointer.matches('/').count() > 1 {
        for replacement in mistakes(section, pointer, value) {
            let mut changed = section.clone();
            let description = format!("{pointer} = {replacement}");
            if let Some(target) = changed.pointer_mut(pointer) {
                *target = replacement;
            }
            cases.push(Case { description, section: changed });
        }
    }

    let keys: Vec<String> = match value {
        Value::Object(entries) => entries.keys().cloned().collect(),
        Value::Array(items) => (0..items.len()).map(|index| index.to_string()).collect(),
        _ => Vec::new(),
    };
    for key in keys {
        add_mistakes(section, &format!("{pointer}/{key}"), cases);
    }
}

/// Returns plausible wrong versions of a value.
fn mistakes(section: &Value, pointer: &str, value: &Value) -> Vec<Value> {
    match value {
        Value::String(text) => {
            let variants = [text.to_lowercase(), text.to_uppercase(), format!("{text} "), format!("/{text}")];
            let others =
                [String::new(), format!("../{text}"), format!("my_{text}"), format!("{text}=a"), "10".to_owned()];
            let texts: BTreeSet<String> = variants.into_iter().chain(others).filter(|other| other != text).collect();
            texts.into_iter().map(Value::from).collect()
        }
        Value::Number(number) => {
            vec![json!(0), json!(-1), json!(2), json!(755), json!(70000), json!(number.to_string())]
        }
        Value::Bool(flag) => vec![json!(!flag)],
        Value::Array(items) => vec![json!([]), [items.as_slice(), items].concat().into()],
        Value::Object(entries) => {
            let mut variants = vec![json!({})];
            for key in entries.keys() {
                let mut without = entries.clone();
                without.remove(key);
                variants.push(without.into());
            }
            // A field is copied from a neighbour.
            for neighbour in neighbours(section, pointer) {
                for (key, copied) in neighbour.as_object().into_iter().flatten() {
                    let mut mixed = entries.clone();
                    if mixed.insert(key.clone(), copied.clone()).as_ref() != Some(copied) {
                        variants.push(mixed.into());
                    }
                }
            }
            variants
        }
        Value::Null => Vec::new(),
    }
}

/// Returns the items of the list that holds this value, or the other probes.
fn neighbours<'a>(section: &'a Value, pointer: &str) -> Vec<&'a Value> {
    let parent = pointer.rsplit_once('/').map_or("", |(parent, _)| parent);
    match section.pointer(parent) {
        Some(Value::Array(items)) => items.iter().collect(),
        Some(Value::Object(probes)) if parent == "/probes" => probes.values().collect(),
        _ => Vec::new(),
    }
}

/// Returns the Pod spec of the brokers, with a volume in place of the claim template.
fn render(testbed: &Testbed, section: &Value) -> Result<Value> {
    let mut rmq = std::process::Command::new(&testbed.tools.rmq);
    rmq.args(["render", "-q", "-o", "json", "--only", "statefulset/rocketmq-broker", "--set-json"]);
    let list: Value = serde_json::from_slice(&capture_stdout(rmq.arg(format!("broker={section}")))?)?;
    let workload = &list["items"][0];
    ensure!(manifest::is_broker_group(workload), "rmq printed another object");

    let mut spec = workload["spec"]["template"]["spec"].clone();
    spec["volumes"].as_array_mut().context("no volumes")?.push(json!({"name": "store", "emptyDir": {}}));
    Ok(spec)
}

/// Inserts the fragments into a Pod spec, as `rmq` would if it accepted them.
fn with_fragments(plain: &Value, section: &Value) -> Value {
    let mut spec = plain.clone();
    for (key, pointer) in LISTS {
        let added = section[key].as_array().cloned().unwrap_or_default();
        match spec.pointer_mut(pointer).and_then(Value::as_array_mut) {
            Some(items) => items.extend(added),
            None => spec[&pointer[1..]] = added.into(),
        }
    }
    for (kind, rules) in section["affinity"].as_object().into_iter().flatten() {
        spec["affinity"][kind] = rules.clone();
    }

    for (kind, overrides) in section["probes"].as_object().into_iter().flatten() {
        let probe = &mut spec["containers"][0][format!("{kind}Probe")];
        if ["httpGet", "tcpSocket", "exec"].iter().any(|handler| !overrides[handler].is_null()) {
            probe["exec"] = Value::Null;
        }
        for (field, value) in overrides.as_object().into_iter().flatten() {
            probe[field] = value.clone();
        }
    }
    spec
}

/// Returns the API server's verdict on a Pod, without creating it.
fn admit(testbed: &Testbed, spec: &Value) -> Result<Result<(), String>> {
    let pod =
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod", "namespace": NAMESPACE}, "spec": spec});
    match testbed.client().create_dry_run(&pod) {
        Err(error) if is_unavailable(&error) => Err(error),
        verdict => Ok(verdict.map(drop).map_err(|error| error.root_cause().to_string())),
    }
}
