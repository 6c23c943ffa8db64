//! The API server accepts every example without warnings. Applying it again changes nothing, and it can be updated in
//! place.
//!
//! All nodes are cordoned, so that no Pod starts: only the objects are checked.

pub mod compare;
mod controls;
pub mod stock;
mod streams;
mod upgrade;

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use super::stage::Stage;
use super::{Extent, Scenario};
use crate::manifest;
use crate::plane::client::{Client, Refusal};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::world::{NODES, World};

pub const SCENARIO: Scenario = Scenario {
    name: "apply",
    about: "the API server accepts every example and hardened manifest; one example in five is also applied twice and \
            updated",
    extent: Extent::Always,
    tools: &[],
    run: |stage, measured| run(stage, measured, 5),
};

pub const THOROUGH: Scenario = Scenario {
    name: "apply-all",
    about: "`apply`, with every example applied twice to a non-empty namespace and updated",
    extent: Extent::All,
    tools: &[],
    run: |stage, measured| run(stage, measured, 1),
};

/// One in `sample` examples is also applied to a namespace that contains other objects.
fn run(stage: &mut Stage, measured: &mut Measured, sample: usize) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    NODES.iter().try_for_each(|(node, _)| world.cordon(node, true))?;
    let examples = examples(world)?;
    for (index, example) in examples.iter().enumerate() {
        let stem = example.trim_start_matches("examples/").trim_end_matches(".yaml");
        let mut accepted = in_empty_namespace(world, example, &format!("empty-{sample}-{stem}"));
        if index % sample == 0 {
            accepted = accepted.and_then(|()| in_used_namespace(world, example, &format!("used-{sample}-{stem}")));
        }
        Assertion::ApiServer.holds_if(accepted.with_context(|| example.clone()))?;
    }
    measured.notes.push(format!("{} examples", examples.len()));
    let hardened = Assertion::ApiServer.holds_if(streams::prove(world))?;
    measured.notes.push(format!("{hardened} objects of hardened streams of others"));
    Assertion::ApiServer.holds_if(controls::prove(world))?;
    world.restore_nodes()
}

/// Returns the paths of all examples, relative to the repository root.
pub fn examples(world: &World) -> Result<Vec<String>> {
    let entries = std::fs::read_dir(world.tools.project.join("examples"))?;
    let paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<PathBuf>>>()?;
    let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
    let mut examples: Vec<String> = names.map(|name| format!("examples/{name}")).collect();
    examples.sort();
    ensure!(!examples.is_empty(), "there are no examples");
    Ok(examples)
}

/// Applies an example to an empty namespace with `kubectl`, as a user would.
fn in_empty_namespace(world: &World, example: &str, namespace: &str) -> Result<()> {
    let mut objects = manifest::render(&world.tools, Release::NAME, namespace, &["-f", example])?;
    world.create_namespace_for(&objects, namespace)?;
    objects.extend(manifest::render(&world.tools, Release::NAME, namespace, &["-f", example, "--only", "smoke-test"])?);
    kubectl_apply(world, &objects)?;
    compare::ensure_holds(&objects, &live(world.client(), &objects)?)?;
    world.vacate_namespace(namespace)
}

fn in_used_namespace(world: &World, example: &str, namespace: &str) -> Result<()> {
    let objects = manifest::render(&world.tools, Release::NAME, namespace, &["-f", example])?;
    world.create_namespace_for(&objects, namespace)?;
    settle_others(world, namespace)?;
    apply(world.client(), &objects)?;
    let once = live(world.client(), &objects)?;
    compare::ensure_holds(&objects, &once)?;
    apply(world.client(), &objects)?;
    compare::ensure_same(&once, &live(world.client(), &objects)?)?;
    upgrade::prove(world, namespace, example, &objects)?;
    world.vacate_namespace(namespace)
}

/// Creates unrelated objects in the namespace: another release, a ConfigMap and a Service.
fn settle_others(world: &World, namespace: &str) -> Result<()> {
    let mut others = manifest::render(&world.tools, "other", namespace, &["-f", "examples/minimal.yaml"])?;
    let metadata = json!({"name": "settings", "namespace": namespace});
    others.push(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a": "b"}}));
    let metadata = json!({"name": "rocketmq", "namespace": namespace});
    let spec = json!({"ports": [{"port": 9876}], "selector": {"app": "other"}});
    others.push(json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}));
    apply(world.client(), &others)
}

/// Applies all objects, and returns the rejected ones with the API server's reasons.
pub fn refusals(client: &Client, objects: &[Value]) -> Result<BTreeMap<String, String>> {
    let mut refused = BTreeMap::new();
    for object in objects {
        let Err(error) = client.apply(object) else { continue };
        match error.downcast_ref::<Refusal>() {
            Some(refusal) => refused.insert(manifest::called(object), refusal.message.clone()),
            None => return Err(error),
        };
    }
    Ok(refused)
}

/// Applies objects; a warning is an error.
pub fn apply(client: &Client, objects: &[Value]) -> Result<()> {
    objects.iter().try_for_each(|object| client.apply(object).map(drop))?;
    let warnings = client.take_warnings();
    ensure!(warnings.is_empty(), "the API server warns: {}", warnings.join("; "));
    Ok(())
}

/// Runs `kubectl apply`, with unknown fields and warnings as errors.
fn kubectl_apply(world: &World, objects: &[Value]) -> Result<()> {
    let mut kubectl = world.kubectl();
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
fn live(client: &Client, objects: &[Value]) -> Result<Vec<Value>> {
    objects.iter().map(|object| client.read(object)).collect()
}
