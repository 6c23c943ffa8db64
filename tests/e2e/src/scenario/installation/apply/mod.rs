//! The API server accepts every example without warnings. Applying an example again changes nothing.
//! Every example can be updated in place.
//!
//! All nodes are cordoned, so that no Pod starts: only the objects are checked.

pub mod compare;
mod controls;
pub mod stock;
mod streams;
mod upgrade;

use std::collections::BTreeMap;
use std::io::Write;
use std::process::Stdio;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use crate::control_plane::client::{ApiError, Client};
use crate::manifest;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::{NODES, Testbed};

pub const SCENARIO: Scenario = Scenario {
    name: "apply",
    description: "the API server accepts every example and hardened manifest; one example in five is also applied twice and \
            updated",
    tools: &[],
    run,
};

/// Applies every example to an empty namespace, and a sample to a non-empty one. `--exhaustive` samples them all.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let sample_interval = if harness.inputs.exhaustive { 1 } else { 5 };
    let testbed = &harness.testbed;
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    let examples = example_paths()?;
    for (index, example) in examples.iter().enumerate() {
        let stem = example.trim_start_matches("examples/").trim_end_matches(".yaml");
        let result = apply_to_empty_namespace(testbed, example, &format!("empty-{stem}"));
        Assertion::ApiServer.label_error(result.with_context(|| example.clone()))?;
        if index % sample_interval == 0 {
            let result = apply_to_used_namespace(testbed, example, &format!("used-{stem}"));
            Assertion::ApiServer.label_error(result.with_context(|| example.clone()))?;
        }
    }
    measured.notes.push(format!("{} examples", examples.len()));
    let hardened = Assertion::ApiServer.label_error(streams::dry_run_hardened_manifests(testbed))?;
    measured.notes.push(format!("{hardened} objects of hardened streams of others"));
    Assertion::ApiServer.label_error(controls::run_negative_controls(testbed))?;
    testbed.restore_nodes()
}

/// Returns the paths of all examples, relative to the repository root.
pub fn example_paths() -> Result<Vec<String>> {
    let paths = casebook::example_files()?;
    let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
    let mut examples: Vec<String> = names.map(|name| format!("examples/{name}")).collect();
    examples.sort();
    ensure!(!examples.is_empty(), "there are no examples");
    Ok(examples)
}

/// Applies an example to an empty namespace with `kubectl`, as a user would.
fn apply_to_empty_namespace(testbed: &Testbed, example: &str, namespace: &str) -> Result<()> {
    let mut objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, namespace, &["-f", example])?;
    testbed.create_namespace_for(&objects, namespace)?;
    objects.extend(manifest::render(
        &testbed.tools,
        Release::DEFAULT_NAME,
        namespace,
        &["-f", example, "--only", "smoke-test"],
    )?);
    kubectl_apply(testbed, &objects)?;
    compare::ensure_fields_match(&objects, &read_live_objects(testbed.client(), &objects)?)?;
    testbed.drain_namespace(namespace)
}

/// Applies an example to a namespace that has unrelated objects. Checks a second apply and in-place updates.
fn apply_to_used_namespace(testbed: &Testbed, example: &str, namespace: &str) -> Result<()> {
    let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, namespace, &["-f", example])?;
    testbed.create_namespace_for(&objects, namespace)?;
    create_unrelated_objects(testbed, namespace)?;
    apply(testbed.client(), &objects)?;
    let after_first_apply = read_live_objects(testbed.client(), &objects)?;
    compare::ensure_fields_match(&objects, &after_first_apply)?;
    apply(testbed.client(), &objects)?;
    compare::ensure_same(&after_first_apply, &read_live_objects(testbed.client(), &objects)?)?;
    upgrade::check_in_place_updates(testbed, namespace, example, &objects)?;
    testbed.drain_namespace(namespace)
}

/// Creates unrelated objects in the namespace: another release, a ConfigMap and a Service.
fn create_unrelated_objects(testbed: &Testbed, namespace: &str) -> Result<()> {
    let mut others = manifest::render(&testbed.tools, "other", namespace, &["-f", "examples/minimal.yaml"])?;
    let metadata = json!({"name": "settings", "namespace": namespace});
    others.push(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a": "b"}}));
    let metadata = json!({"name": "rocketmq", "namespace": namespace});
    let spec = json!({"ports": [{"port": 9876}], "selector": {"app": "other"}});
    others.push(json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}));
    apply(testbed.client(), &others)
}

/// Applies all objects. Returns the API server's reason for each rejected object, by the object's kind and name.
pub fn apply_collecting_rejections(client: &Client, objects: &[Value]) -> Result<BTreeMap<String, String>> {
    let mut rejected = BTreeMap::new();
    for object in objects {
        let Err(error) = client.apply(object) else { continue };
        let Some(api_error) = error.downcast_ref::<ApiError>() else { return Err(error) };
        rejected.insert(manifest::display_name(object), api_error.message.clone());
    }
    Ok(rejected)
}

/// Applies objects; a warning is an error.
pub fn apply(client: &Client, objects: &[Value]) -> Result<()> {
    objects.iter().try_for_each(|object| client.apply(object).map(drop))?;
    let warnings = client.take_warnings();
    ensure!(warnings.is_empty(), "the API server warns: {}", warnings.join("; "));
    Ok(())
}

/// Runs `kubectl apply`. Fails on an unknown field or a warning.
fn kubectl_apply(testbed: &Testbed, objects: &[Value]) -> Result<()> {
    let mut kubectl = testbed.kubectl();
    kubectl.args(["apply", "--server-side", "--validate=strict", "--warnings-as-errors", "-f", "-"]);
    let mut child = kubectl.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn()?;
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    let mut stdin = child.stdin.take().context("kubectl without stdin")?;
    stdin.write_all(list.to_string().as_bytes())?;
    drop(stdin);
    let output = child.wait_with_output()?;
    if !output.status.success() {
        bail!("kubectl apply: {}", String::from_utf8_lossy(&output.stderr).trim_end());
    }
    Ok(())
}

/// Returns the live versions of the objects.
fn read_live_objects(client: &Client, objects: &[Value]) -> Result<Vec<Value>> {
    objects.iter().map(|object| client.get_live(object)).collect()
}
