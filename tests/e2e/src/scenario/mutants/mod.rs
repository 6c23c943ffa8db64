//! Mutation tests: each fault that is injected into the rendered manifests must fail one specific assertion.
//!
//! This shows that the checks can detect faults. [`list`] defines the mutants, [`edits`] injects them, and
//! [`super::cluster_checks`] has the checks. An unmutated control cluster must pass them in the same run.

mod edits;
mod list;
pub mod manifests;
pub mod security;

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use super::harness::Harness;
use super::{Extent, ROCKETMQ_5, Scenario, cluster_checks};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::{Assertion, Failed};
use crate::report::measured::Measurements;
use list::{MUTANTS, Mutant, Size};

pub const SCENARIO: Scenario = Scenario {
    name: "mutants",
    about: "each fault that is injected into the manifests fails its expected assertion, and the unmutated control \
            passes",
    extent: Extent::All,
    tools: &[],
    run: |harness, measured| run(harness, measured, |mutant| mutant.size != Size::Controllers),
};

pub const WITH_CONTROLLERS: Scenario = Scenario {
    name: "mutants-controllers",
    about: "controller mode on 5.5.0: `mutants` with the faults that are specific to this mode",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, measured, |mutant| mutant.size == Size::Controllers),
};

/// The environment variable that names the only fault to inject, for debugging.
const FILTER_VARIABLE: &str = "RMQ_E2E_MUTANT";

fn run(harness: &mut Harness, measured: &mut Measurements, is_wanted: fn(&Mutant) -> bool) -> Result<()> {
    let only = std::env::var(FILTER_VARIABLE).ok();
    let is_chosen = |mutant: &&Mutant| match &only {
        Some(name) => mutant.name == name,
        None => is_wanted(mutant),
    };
    let mutants: Vec<&Mutant> = MUTANTS.iter().filter(is_chosen).collect();
    ensure!(!mutants.is_empty(), "there is no such mutant");
    let mut survivors = Vec::new();
    for size in [Size::One, Size::Three, Size::Controllers] {
        let same_size: Vec<&&Mutant> = mutants.iter().filter(|mutant| mutant.size == size).collect();
        if same_size.is_empty() {
            continue;
        }
        control(harness, size, measured).context("the control, in which no fault is planted")?;
        if size == Size::Controllers {
            // Delete the control cluster first: together with a faulty cluster, it has too many servers for two cores.
            harness.delete_shared_cluster()?;
        }
        for mutant in same_size {
            match test_mutant(harness, mutant) {
                Ok(took) => measured.notes.push(describe_detection(mutant, took)),
                Err(error) => survivors.push(format!("{error:#}")),
            }
        }
    }
    ensure!(survivors.is_empty(), "{}", survivors.join("\n"));
    Ok(())
}

fn describe_detection(mutant: &Mutant, took: Duration) -> String {
    let text = format!("{} fails at {} after {:.1} s", mutant.name, mutant.assertion, took.as_secs_f64());
    log_progress(&text);
    text
}

/// Runs all checks on an unmutated cluster.
fn control(harness: &mut Harness, size: Size, measured: &mut Measurements) -> Result<()> {
    log_progress(&format!("the control of {} must pass every check", size.text()));
    if size != Size::One {
        let release = harness.shared_cluster(measured)?;
        return cluster_checks::run(release, measured);
    }
    let installed = Release::install(&harness.testbed, "control", &size.arguments());
    let passed = Assertion::ApiServer.attribute(installed).and_then(|release| cluster_checks::run(&release, measured));
    harness.testbed.drain_namespace("control")?;
    passed
}

/// Injects a fault, and fails unless the expected assertion fails. Returns the time until that failure.
fn test_mutant(harness: &Harness, mutant: &Mutant) -> Result<Duration> {
    log_progress(&format!("{} must fail at {}: {}", mutant.name, mutant.assertion, mutant.change));
    let namespace = format!("mutant-{}", mutant.name);
    let result = run_checks(harness, mutant, &namespace);
    harness.testbed.drain_namespace(&namespace)?;
    let (failure, took) = result?;
    let expected = mutant.assertion;
    let Err(error) = failure else { bail!("{} passes every check, and must fail at {expected}", mutant.name) };
    if Failed::assertion_of(&error) != Some(expected) {
        bail!("{} must fail at {expected}, and fails otherwise: {error:#}", mutant.name);
    }
    log_progress(&format!("{error:#}"));
    Ok(took)
}

/// Installs a cluster with one injected fault and runs the checks. Returns their result and the time since the
/// manifests were applied. Fails if the fault cannot be injected.
fn run_checks(harness: &Harness, mutant: &Mutant, namespace: &str) -> Result<(Result<()>, Duration)> {
    let mut injected = Err(anyhow::anyhow!("rmq did not render"));
    let begin = std::time::Instant::now();
    let installed = Release::install_modified(&harness.testbed, namespace, &mutant.size.arguments(), |objects| {
        injected = inject(mutant, objects);
        Ok(())
    });
    injected.with_context(|| format!("the fault {} cannot be planted", mutant.name))?;
    match Assertion::ApiServer.attribute(installed) {
        Err(rejected) => Ok((Err(rejected), begin.elapsed())),
        Ok(release) => {
            let result = cluster_checks::run(&release, &mut Measurements::default());
            Ok((result, release.applied.elapsed()))
        }
    }
}

fn inject(mutant: &Mutant, objects: &mut [Value]) -> Result<()> {
    let before = objects.to_vec();
    (mutant.edit)(objects)?;
    ensure!(*objects != *before, "the edit changes nothing");
    Ok(())
}
