//! Compares the predictions of `rmq plan` with the real API server and controllers.
//!
//! All nodes are cordoned, so that no Pod starts. The workloads' revisions show which Pods would restart.

mod unchanged;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::Value;

use super::apply::{apply, examples, refusals};
use super::stage::Stage;
use super::{Extent, Scenario};
use crate::manifest;
use crate::plane::client::Client;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::tools::Tools;
use crate::world::{NODES, World};

pub const SCENARIO: Scenario = Scenario {
    name: "planned",
    about: "rmq plan predicts the rejections and restarts of tests/data/plan/changes.txt, and no change for live examples",
    extent: Extent::All,
    tools: &[],
    run,
};

const CHANGES: &str = "tests/data/plan/changes.txt";

/// The time for a controller to observe a changed object.
const SEEN: Duration = Duration::from_secs(30);

/// The fields of `rmq plan -o json` that the scenarios verify.
#[derive(Debug, Deserialize)]
pub struct Plan {
    /// The plan's summary line.
    pub summary: String,
    effects: Vec<Effect>,
    /// The workloads whose Pods are replaced.
    #[serde(default)]
    restarts: BTreeSet<String>,
    changed: usize,
    added: usize,
    unknown: Vec<Value>,
}

#[derive(Debug, Deserialize)]
struct Effect {
    severity: String,
    objects: Vec<String>,
}

impl Plan {
    /// Runs `rmq plan` on two files, with additional flags.
    pub fn ask(tools: &Tools, files: &[impl AsRef<Path>; 2], flags: &[&str]) -> Result<Self> {
        let [old, new] = files.each_ref().map(|file| file.as_ref().to_str().context("a path that is no text"));
        let printed = manifest::print(tools, &[&["plan", old?, new?, "-o", "json"], flags].concat(), "")?;
        serde_json::from_str(&printed).context("rmq plan prints something else")
    }

    fn refused(&self) -> BTreeSet<String> {
        let refused = self.effects.iter().filter(|effect| effect.severity == "refused");
        refused.flat_map(|effect| effect.objects.clone()).collect()
    }
}

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    NODES.iter().try_for_each(|(node, _)| world.cordon(node, true))?;
    let text = std::fs::read_to_string(world.tools.project.join(CHANGES))?;
    let (mut count, mut wrong) = (0, Vec::new());
    for change in text.split("\n== ").skip(1) {
        count += 1;
        let about = change.lines().next().unwrap_or_default();
        let found = differences(world, change, &format!("planned-{count}")).with_context(|| about.to_owned())?;
        wrong.extend(found.into_iter().map(|found| format!("{about}: {found}")));
    }
    ensure!(count > 0, "there are no changes");
    measured.notes.push(format!("{count} changes"));
    let examples = examples(world)?;
    for example in &examples {
        let found = unchanged::difference(world, example).with_context(|| example.clone())?;
        wrong.extend(found.map(|found| format!("{example}: {found}")));
    }
    measured.notes.push(format!("{} examples read back from the API server", examples.len()));
    Assertion::Commands.check(wrong.is_empty(), || wrong.join("\n"))?;
    world.restore_nodes()
}

/// Applies the old and then the new values of a change, and returns the mismatches with `rmq plan`.
fn differences(world: &World, change: &str, namespace: &str) -> Result<Vec<String>> {
    let values = |mark: &str| -> Result<_> {
        let file = world.scratch.path(&format!("{namespace}{mark}.yaml"));
        let line = change.lines().find_map(|line| line.strip_prefix(mark)?.strip_prefix(' '));
        std::fs::write(&file, line.with_context(|| format!("no line begins with {mark}"))?)?;
        Ok(file)
    };
    let files = [values("-")?, values("+")?];
    // The names of PersistentVolumes contain the namespace.
    let plan = Plan::ask(&world.tools, &files, &["-n", namespace])?;
    let [old, new] = files
        .map(|file| manifest::render(&world.tools, Release::NAME, namespace, &["-f", &file.display().to_string()]));
    let (old, new) = (old?, new?);
    world.create_namespace_for(&[&old[..], &new].concat(), namespace)?;
    apply(world.client(), &old)?;
    let before = revisions(world.client(), &old)?;
    let refused = refusals(world.client(), &new)?;
    // Discard the warnings of this change, or they would fail the next one.
    world.client().take_warnings();
    let after = revisions(world.client(), &old)?;
    world.vacate_namespace(namespace)?;
    let restarted = before.keys().filter(|name| before[*name] != after[*name]).cloned().collect();
    let mut found = Vec::new();
    for (what, said, seen) in
        [("refused", plan.refused(), refused.into_keys().collect()), ("restarted", plan.restarts, restarted)]
    {
        if said != seen {
            found.push(format!("{what} is {seen:?}, and rmq plan says {said:?}"));
        }
    }
    Ok(found)
}

/// Returns the current Pod template revision of each workload.
fn revisions(client: &Client, objects: &[Value]) -> Result<BTreeMap<String, Value>> {
    let owners = objects.iter().filter(|object| object["kind"] == "StatefulSet" || object["kind"] == "Deployment");
    let revision = |object: &Value| {
        let name = manifest::called(object);
        let seen = wait_for(&format!("controller that has seen {name}"), SEEN, || {
            let live = client.read(object)?;
            let is_seen = live["status"]["observedGeneration"] == live["metadata"]["generation"];
            Ok(is_seen.then_some(live))
        })?;
        let of_deployment = &seen["metadata"]["annotations"]["deployment.kubernetes.io/revision"];
        let revision = if of_deployment.is_null() { &seen["status"]["updateRevision"] } else { of_deployment };
        ensure!(revision.is_string(), "{name} has no revision");
        Ok((name, revision.clone()))
    };
    owners.map(revision).collect()
}
