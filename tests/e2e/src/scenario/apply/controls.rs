//! Negative controls: faults that the checks of this scenario must detect.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::compare::differences;
use crate::manifest::{self, find};
use crate::release::Release;
use crate::world::World;

const NAMESPACE: &str = "controls";

/// Injects a live difference, an unknown field and a Pod Security violation.
pub fn prove(world: &World) -> Result<()> {
    world.create_namespace(NAMESPACE)?;
    let objects = manifest::render(&world.tools, Release::NAME, NAMESPACE, &["-f", "examples/minimal.yaml"])?;
    super::apply(world.client(), &objects)?;
    let statefulset = find(&objects, "StatefulSet", "rocketmq-broker")?;
    let mut volumes = statefulset["spec"]["template"]["spec"]["volumes"].as_array().into_iter().flatten();
    let config =
        volumes.find(|volume| volume["name"] == "config").and_then(|volume| volume["configMap"]["name"].as_str());
    difference(world, find(&objects, "ConfigMap", config.context("the brokers have no config volume")?)?)?;
    unknown_field(world, statefulset)?;
    warning(world, statefulset)?;
    world.vacate_namespace(NAMESPACE)
}

fn difference(world: &World, config: &Value) -> Result<()> {
    world.client().patch(config, "", &json!({"data": {"rocketmq-broker-0.conf": "listenPort=1\n"}}))?;
    let found = differences(config, &world.client().read(config)?);
    ensure!(found.len() == 1, "a planted difference was seen as {found:?}");
    Ok(())
}

fn unknown_field(world: &World, statefulset: &Value) -> Result<()> {
    let mut broken = statefulset.clone();
    broken["spec"]["replicaz"] = json!(3);
    let refused = super::kubectl_apply(world, &[broken]).err().context("an unknown field was taken")?;
    ensure!(format!("{refused:#}").contains("replicaz"), "the unknown field is not named: {refused:#}");
    Ok(())
}

fn warning(world: &World, statefulset: &Value) -> Result<()> {
    let mut loose = statefulset.clone();
    loose["metadata"]["name"] = json!("loose");
    loose["spec"]["template"]["spec"]["containers"][0]["securityContext"] = json!({});
    let refused = super::kubectl_apply(world, &[loose]).err().context("a container without limits gave no warning")?;
    ensure!(format!("{refused:#}").contains("PodSecurity"), "the warning is another one: {refused:#}");
    Ok(())
}
