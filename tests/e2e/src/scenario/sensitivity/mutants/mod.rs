//! Mutation tests: each fault that is injected into the rendered manifests must fail one specific assertion.
//!
//! This shows that the checks can detect faults. [`list`] defines the mutants, [`edits`] injects them, and
//! [`crate::scenario::sensitivity::cluster_checks`] has the checks. An unmutated control cluster must pass them in the same run.

mod edits;
mod list;
pub mod manifests;
pub mod security;

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::{Assertion, AssertionFailure};
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::{ROCKETMQ_5, Scenario, sensitivity::cluster_checks};
use list::{ClusterTopology, MUTANTS, Mutant};

pub const SCENARIO: Scenario = Scenario {
    name: "mutants",
    description: "each fault that is injected into the manifests fails its expected assertion, and the unmutated control \
            passes",
    tools: &[],
    run: |harness, measured| run(harness, measured, |mutant| mutant.topology != ClusterTopology::ControllerMode),
};

pub const WITH_CONTROLLERS: Scenario = Scenario {
    name: "mutants-controllers",
    description: "controller mode on 5.5.0: `mutants` with the faults that are specific to this mode",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, measured, |mutant| mutant.topology == ClusterTopology::ControllerMode),
};

/// The environment variable that names the only fault to inject, for debugging.
const MUTANT_FILTER_ENV_VAR: &str = "RMQ_E2E_MUTANT";

/// Tests the mutants that `is_selected` accepts, or only the one that `MUTANT_FILTER_ENV_VAR` names.
fn run(harness: &mut Harness, measured: &mut Measurements, is_selected: fn(&Mutant) -> bool) -> Result<()> {
    let requested_name = std::env::var(MUTANT_FILTER_ENV_VAR).ok();
    let is_chosen = |mutant: &&Mutant| match &requested_name {
        Some(name) => mutant.name == name,
        None => is_selected(mutant),
    };
    let mutants: Vec<&Mutant> = MUTANTS.iter().filter(is_chosen).collect();
    ensure!(!mutants.is_empty(), "there is no such mutant");
    // The control needs a cluster that no earlier scenario has changed.
    harness.delete_shared_cluster()?;
    let mut undetected = Vec::new();
    for topology in [ClusterTopology::SingleBroker, ClusterTopology::ThreeBrokers, ClusterTopology::ControllerMode] {
        let same_topology: Vec<&&Mutant> = mutants.iter().filter(|mutant| mutant.topology == topology).collect();
        if same_topology.is_empty() {
            continue;
        }
        check_unmutated_cluster(harness, topology, measured).context("the control, in which no fault is planted")?;
        if topology == ClusterTopology::ControllerMode {
            // Delete the unmutated cluster first: two cores cannot run it together with a faulty cluster.
            harness.delete_shared_cluster()?;
        }
        for mutant in same_topology {
            match test_mutant(harness, mutant) {
                Ok(detection_time) => measured.notes.push(log_detection(mutant, detection_time)),
                Err(error) => undetected.push(format!("{error:#}")),
            }
        }
    }
    ensure!(undetected.is_empty(), "{}", undetected.join("\n"));
    Ok(())
}

/// Logs and returns a line that says which assertion detected the mutant, and after how long.
fn log_detection(mutant: &Mutant, detection_time: Duration) -> String {
    let text = format!("{} fails at {} after {:.1} s", mutant.name, mutant.assertion, detection_time.as_secs_f64());
    log_progress(&text);
    text
}

/// Runs all checks on a cluster without a fault (the control).
///
/// The three-broker topologies reuse the cluster that scenarios share. A single broker needs its own installation.
fn check_unmutated_cluster(
    harness: &mut Harness,
    topology: ClusterTopology,
    measured: &mut Measurements,
) -> Result<()> {
    log_progress(&format!("the control of {} must pass every check", topology.description()));
    if topology != ClusterTopology::SingleBroker {
        let release = harness.shared_cluster(measured)?;
        return cluster_checks::run(release, measured);
    }
    let installed = Release::install(&harness.testbed, "control", &topology.render_arguments());
    let check_result =
        Assertion::ApiServer.label_error(installed).and_then(|release| cluster_checks::run(&release, measured));
    harness.testbed.drain_namespace("control")?;
    check_result
}

/// Injects a fault, and fails unless the expected assertion fails. Returns the time until that failure.
fn test_mutant(harness: &Harness, mutant: &Mutant) -> Result<Duration> {
    log_progress(&format!("{} must fail at {}: {}", mutant.name, mutant.assertion, mutant.description));
    let namespace = format!("mutant-{}", mutant.name);
    let attempt = run_checks(harness, mutant, &namespace);
    // Clean up even if `attempt` failed to inject the fault.
    harness.testbed.drain_namespace(&namespace)?;
    let (check_result, detection_time) = attempt?;
    let expected = mutant.assertion;
    let Err(error) = check_result else { bail!("{} passes every check, and must fail at {expected}", mutant.name) };
    if AssertionFailure::assertion_of(&error) != Some(expected) {
        bail!("{} must fail at {expected}, and fails otherwise: {error:#}", mutant.name);
    }
    log_progress(&format!("{error:#}"));
    Ok(detection_time)
}

/// Installs a cluster with one injected fault and runs the checks. Returns their result and the time since the
/// manifests were applied. The outer `Err` means that the fault cannot be injected.
fn run_checks(harness: &Harness, mutant: &Mutant, namespace: &str) -> Result<(Result<()>, Duration)> {
    // The closure below overwrites this error, unless rendering fails first.
    let mut injection_result = Err(anyhow::anyhow!("rmq did not render"));
    let begin = std::time::Instant::now();
    let installed =
        Release::install_modified(&harness.testbed, namespace, &mutant.topology.render_arguments(), |objects| {
            injection_result = inject_fault(mutant, objects);
            Ok(())
        });
    injection_result.with_context(|| format!("the fault {} cannot be planted", mutant.name))?;
    // A rejection by the API server counts as a failed check, because some mutants expect it.
    match Assertion::ApiServer.label_error(installed) {
        Err(rejected) => Ok((Err(rejected), begin.elapsed())),
        Ok(release) => {
            let result = cluster_checks::run(&release, &mut Measurements::default());
            Ok((result, release.applied.elapsed()))
        }
    }
}

/// Applies the mutant's edit. Fails if the edit changes nothing.
fn inject_fault(mutant: &Mutant, objects: &mut [Value]) -> Result<()> {
    let before = objects.to_vec();
    (mutant.edit)(objects)?;
    ensure!(*objects != *before, "the edit changes nothing");
    Ok(())
}
