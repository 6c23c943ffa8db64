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

use crate::control_plane::client::Client;
use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::scenario::installation::apply::{apply, apply_collecting_rejections, example_paths};
use crate::testbed::{NODES, Testbed};
use crate::tools::Tools;

pub const SCENARIO: Scenario = Scenario {
    name: "planned",
    description: "rmq plan predicts the rejections and restarts of tests/data/plan/changes.txt, and no change for live \
            examples",
    tools: &[],
    run,
};

const CHANGE_CASES_PATH: &str = "tests/data/plan/changes.txt";

/// How long to wait for a Kubernetes controller to observe a changed workload.
const OBSERVE_TIMEOUT: Duration = Duration::from_secs(30);

/// The fields of `rmq plan -o json` that the scenarios verify.
#[derive(Debug, Deserialize)]
pub struct Plan {
    /// The plan's summary line.
    pub summary: String,
    effects: Vec<Effect>,
    /// The workloads whose Pods are replaced.
    #[serde(default)]
    restarts: BTreeSet<String>,
    /// The number of changed objects.
    changed: usize,
    /// The number of added objects.
    added: usize,
    /// The changes whose effect `rmq plan` cannot assess.
    #[serde(rename = "notAssessed")]
    unknown: Vec<Value>,
}

/// One consequence that `rmq plan` predicts, with the affected objects.
#[derive(Debug, Deserialize)]
struct Effect {
    severity: String,
    objects: Vec<String>,
}

impl Plan {
    /// Runs `rmq plan` with additional flags. `files` holds the old file and then the new file.
    pub fn run(tools: &Tools, files: &[impl AsRef<Path>; 2], flags: &[&str]) -> Result<Self> {
        let [old_file, new_file] = files;
        let old = old_file.as_ref().to_str().context("the path is not valid UTF-8")?;
        let new = new_file.as_ref().to_str().context("the path is not valid UTF-8")?;
        let printed = manifest::run_rmq(tools, &[&["plan", old, new, "-o", "json"], flags].concat(), "")?;
        serde_json::from_str(&printed).context("cannot parse the JSON output of rmq plan")
    }

    /// Returns the objects that the API server will reject, according to the plan.
    fn rejected_objects(&self) -> BTreeSet<String> {
        let rejected = self.effects.iter().filter(|effect| effect.severity == "rejected");
        rejected.flat_map(|effect| effect.objects.clone()).collect()
    }
}

/// Checks the plan for every case in `CHANGE_CASES_PATH`, and that applying an unchanged example plans no change.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    // Cordon every node, so that no Pod starts.
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    let text = std::fs::read_to_string(testbed.tools.project.join(CHANGE_CASES_PATH))?;
    let mut count = 0;
    let mut mismatches = Vec::new();
    // Each case starts with a line `== DESCRIPTION`. The text before the first case is a comment.
    for change in text.split("\n== ").skip(1) {
        count += 1;
        let description = change.lines().next().unwrap_or_default();
        let change_mismatches = find_plan_mismatches(testbed, change, &format!("planned-{count}"))
            .with_context(|| description.to_owned())?;
        mismatches.extend(change_mismatches.into_iter().map(|mismatch| format!("{description}: {mismatch}")));
    }
    ensure!(count > 0, "{CHANGE_CASES_PATH} contains no cases");
    measured.notes.push(format!("{count} changes"));
    let examples = example_paths()?;
    for example in &examples {
        let unexpected_plan = unchanged::describe_unexpected_plan(testbed, example).with_context(|| example.clone())?;
        mismatches.extend(unexpected_plan.map(|mismatch| format!("{example}: {mismatch}")));
    }
    measured.notes.push(format!("{} examples read back from the API server", examples.len()));
    Assertion::Commands.check(mismatches.is_empty(), || mismatches.join("\n"))?;
    testbed.restore_nodes()
}

/// Applies the old and then the new values of a change, and returns the mismatches with `rmq plan`.
///
/// `change` is one case of `CHANGE_CASES_PATH`. Its `-` line holds the old values, and its `+` line the new values.
fn find_plan_mismatches(testbed: &Testbed, change: &str, namespace: &str) -> Result<Vec<String>> {
    let write_values_file = |prefix: &str| -> Result<_> {
        let file = testbed.scratch.path(&format!("{namespace}{prefix}.yaml"));
        let line = change.lines().find_map(|line| line.strip_prefix(prefix)?.strip_prefix(' '));
        let values = line.with_context(|| format!("no line begins with {prefix}"))?;
        std::fs::write(&file, values)?;
        Ok(file)
    };
    let old_file = write_values_file("-")?;
    let new_file = write_values_file("+")?;
    // The names of PersistentVolumes contain the namespace.
    let plan = Plan::run(&testbed.tools, &[&old_file, &new_file], &["-n", namespace])?;
    let render = |file: &Path| {
        manifest::render(&testbed.tools, Release::DEFAULT_NAME, namespace, &["-f", &file.display().to_string()])
    };
    let old = render(&old_file)?;
    let new = render(&new_file)?;
    testbed.create_namespace_for(&[&old[..], &new].concat(), namespace)?;
    apply(testbed.client(), &old)?;
    let before = workload_revisions(testbed.client(), &old)?;
    let rejected = apply_collecting_rejections(testbed.client(), &new)?;
    // Discard the API server's warnings for this change, or they would fail the next test case.
    testbed.client().take_warnings();
    let after = workload_revisions(testbed.client(), &old)?;
    testbed.drain_namespace(namespace)?;
    let restarted = before.keys().filter(|name| before[*name] != after[*name]).cloned().collect();
    let mut mismatches = Vec::new();
    let comparisons =
        [("refused", plan.rejected_objects(), rejected.into_keys().collect()), ("restarted", plan.restarts, restarted)];
    for (what, predicted, observed) in comparisons {
        if predicted != observed {
            mismatches.push(format!("{what} is {observed:?}, and rmq plan says {predicted:?}"));
        }
    }
    Ok(mismatches)
}

/// Returns the current Pod template revision of each workload.
fn workload_revisions(client: &Client, objects: &[Value]) -> Result<BTreeMap<String, Value>> {
    let workloads = objects.iter().filter(|object| object["kind"] == "StatefulSet" || object["kind"] == "Deployment");
    let mut revisions = BTreeMap::new();
    for object in workloads {
        let name = manifest::display_name(object);
        let observed = wait_for(&format!("controller that has seen {name}"), OBSERVE_TIMEOUT, || {
            let live = client.get_live(object)?;
            let is_observed = live["status"]["observedGeneration"] == live["metadata"]["generation"];
            Ok(is_observed.then_some(live))
        })?;
        // A Deployment stores its revision in an annotation, and a StatefulSet in its status.
        let deployment_revision = &observed["metadata"]["annotations"]["deployment.kubernetes.io/revision"];
        let revision =
            if deployment_revision.is_null() { &observed["status"]["updateRevision"] } else { deployment_revision };
        ensure!(revision.is_string(), "{name} has no revision");
        revisions.insert(name, revision.clone());
    }
    Ok(revisions)
}
