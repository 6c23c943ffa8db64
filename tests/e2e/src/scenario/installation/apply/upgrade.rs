//! Updates of an existing release are accepted, and keep all names and ports.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::manifest;
use crate::release::Release;
use crate::testbed::Testbed;

/// Applies a series of cumulative changes to an installed example.
pub fn check_in_place_updates(testbed: &Testbed, namespace: &str, example: &str, objects: &[Value]) -> Result<()> {
    let groups = objects.iter().filter(|object| manifest::is_broker_group(object)).count();
    let extra_group = format!("broker.groups={}", groups + 1);
    let version = objects.iter().find_map(|object| object["metadata"]["labels"]["app.kubernetes.io/version"].as_str());
    let patched = format!("image.tag={}-patched", version.context("no object names the version")?);
    let changes = [&patched, "broker.config.sendMessageThreadPoolNums=8", &extra_group];
    let mut arguments = vec!["-f", example];
    let mut before = objects.to_vec();
    for change in changes {
        arguments.extend(["--set", change]);
        let after = manifest::render(&testbed.tools, Release::DEFAULT_NAME, namespace, &arguments)?;
        ensure!(before != after, "--set {change} changes nothing");
        super::apply(testbed.client(), &after).with_context(|| format!("--set {change}"))?;
        super::compare::ensure_fields_match(&after, &super::read_live_objects(testbed.client(), &after)?)?;
        ensure_names_ports_unchanged(&before, &after).with_context(|| format!("--set {change}"))?;
        before = after;
    }
    Ok(())
}

/// Fails if an object disappears or changes its ports or selector. Jobs are exempt: a changed Job gets a new name.
fn ensure_names_ports_unchanged(before: &[Value], after: &[Value]) -> Result<()> {
    let name = |object: &Value| format!("{} {}", object["kind"], object["metadata"]["name"]);
    let after: BTreeMap<String, &Value> = after.iter().map(|object| (name(object), object)).collect();
    for object in before.iter().filter(|object| object["kind"] != "Job") {
        let updated = after.get(&name(object)).with_context(|| format!("{} is gone", name(object)))?;
        for pointer in ["/spec/ports", "/spec/clusterIP", "/spec/serviceName", "/spec/selector"] {
            ensure!(object.pointer(pointer) == updated.pointer(pointer), "{} has another {pointer}", name(object));
        }
        let ports = "/spec/template/spec/containers/0/ports";
        ensure!(object.pointer(ports) == updated.pointer(ports), "{} has other container ports", name(object));
    }
    Ok(())
}
