//! Checks that `rmq plan` reports no change between live objects and the values that they were rendered from.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::Value;

use super::{Plan, workload_revisions};
use crate::manifest;
use crate::process::capture_stdout;
use crate::release::Release;
use crate::scenario::installation::apply::apply;
use crate::testbed::Testbed;

/// Applies an example, and compares the live objects with it through `rmq plan`. Returns a description of the reported
/// changes, or `None` if there are none.
pub fn describe_unexpected_plan(testbed: &Testbed, example: &str) -> Result<Option<String>> {
    let stem = Path::new(example).file_stem().context("an example without a name")?;
    let namespace = format!("live-{}", stem.display());
    let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, &namespace, &["-f", example])?;
    testbed.create_namespace_for(&objects, &namespace)?;
    apply(testbed.client(), &objects)?;
    // Wait until the workload controllers have written a status, because the Pods, ReplicaSets and PVCs then exist.
    workload_revisions(testbed.client(), &objects)?;
    let live = testbed.scratch.path(&format!("{namespace}.yaml"));
    std::fs::write(&live, dump_live_objects(testbed, &namespace, &objects)?)?;
    testbed.drain_namespace(&namespace)?;
    let Plan { summary, effects, restarts, changed, added, unknown } =
        Plan::run(&testbed.tools, &[live, PathBuf::from(example)], &[])?;
    let is_unchanged = effects.is_empty() && restarts.is_empty() && changed == 0 && added == 0 && unknown.is_empty();
    Ok((!is_unchanged).then(|| {
        format!(
            "{summary} (changed: {changed}, added: {added}, restarts: {restarts:?}, unknown: {}, effects: {effects:?})",
            Value::from(unknown)
        )
    }))
}

/// Returns what `kubectl get -o yaml` prints for the rendered kinds, and for the objects that controllers create.
fn dump_live_objects(testbed: &Testbed, namespace: &str, objects: &[Value]) -> Result<Vec<u8>> {
    let kubectl_get = |arguments: &[&str]| {
        capture_stdout(testbed.kubectl().args(["get", "-n", namespace, "-o", "yaml"]).args(arguments))
    };
    let (volumes, namespaced): (Vec<&Value>, _) =
        objects.iter().partition(|object| object["kind"] == "PersistentVolume");
    let mut kinds: BTreeSet<&str> = namespaced.iter().filter_map(|object| object["kind"].as_str()).collect();
    kinds.extend(["Pod", "ReplicaSet", "PersistentVolumeClaim"]);
    let kind_list = kinds.into_iter().collect::<Vec<_>>().join(",");
    let mut text = kubectl_get(&[&kind_list])?;
    // Get PersistentVolumes by name. They are cluster-scoped, so a list would include the volumes of other examples.
    let names: Vec<&str> = volumes.iter().filter_map(|volume| volume["metadata"]["name"].as_str()).collect();
    if !names.is_empty() {
        text.extend(b"---\n");
        let mut arguments = vec!["PersistentVolume"];
        arguments.extend(names);
        text.extend(kubectl_get(&arguments)?);
    }
    Ok(text)
}
