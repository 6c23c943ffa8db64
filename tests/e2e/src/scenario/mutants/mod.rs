//! Mutation tests: each fault that is injected into the rendered manifests must fail one specific assertion.
//!
//! This shows that the checks can detect faults. [`list`] defines the mutants, [`edits`] injects them, and
//! [`super::cluster_checks`] has the checks. An unmutated control cluster must pass them in the same run.

mod edits;
mod list;
pub mod manifests;
pub mod of_accounts;

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use super::stage::Stage;
use super::{Extent, FIVE, Scenario, trial};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::{Assertion, Failed};
use crate::report::measured::Measured;
use list::{MUTANTS, Mutant, Size};

pub const SCENARIO: Scenario = Scenario {
    name: "mutants",
    about: "each fault that is injected into the manifests fails its expected assertion, and the unmutated control \
            passes",
    extent: Extent::All,
    tools: &[],
    run: |stage, measured| run(stage, measured, |mutant| mutant.size != Size::Controllers),
};

pub const OF_CONTROLLERS: Scenario = Scenario {
    name: "mutants-controllers",
    about: "controller mode on 5.5.0: `mutants` with the faults that are specific to this mode",
    extent: Extent::All,
    tools: &[FIVE],
    run: |stage, measured| run(stage, measured, |mutant| mutant.size == Size::Controllers),
};

/// The environment variable that restricts the scenario to one mutant, for debugging.
const ONLY: &str = "RMQ_E2E_MUTANT";

fn run(stage: &mut Stage, measured: &mut Measured, is_wanted: fn(&Mutant) -> bool) -> Result<()> {
    let only = std::env::var(ONLY).ok();
    let is_chosen = |mutant: &&Mutant| match &only {
        Some(name) => mutant.name == name,
        None => is_wanted(mutant),
    };
    let mutants: Vec<&Mutant> = MUTANTS.iter().filter(is_chosen).collect();
    ensure!(!mutants.is_empty(), "there is no such mutant");
    let mut survivors = Vec::new();
    for size in [Size::One, Size::Three, Size::Controllers] {
        let of_size: Vec<&&Mutant> = mutants.iter().filter(|mutant| mutant.size == size).collect();
        if of_size.is_empty() {
            continue;
        }
        control(stage, size, measured).context("the control, in which no fault is planted")?;
        if size == Size::Controllers {
            // Eighteen servers at once are too many for two cores.
            stage.spend()?;
        }
        for mutant in of_size {
            match judge(stage, mutant) {
                Ok(took) => measured.notes.push(found(mutant, took)),
                Err(error) => survivors.push(format!("{error:#}")),
            }
        }
    }
    ensure!(survivors.is_empty(), "{}", survivors.join("\n"));
    Ok(())
}

fn found(mutant: &Mutant, took: Duration) -> String {
    let text = format!("{} fails at {} after {:.1} s", mutant.name, mutant.assertion, took.as_secs_f64());
    say(&text);
    text
}

/// Runs all checks on an unmutated cluster.
fn control(stage: &mut Stage, size: Size, measured: &mut Measured) -> Result<()> {
    say(&format!("the control of {} must pass every check", size.text()));
    if size != Size::One {
        let release = stage.three_nodes(measured)?;
        return trial::run(release, measured);
    }
    let installed = Release::install(&stage.world, "control", &size.arguments());
    let passed = Assertion::ApiServer.holds_if(installed).and_then(|release| trial::run(&release, measured));
    stage.world.vacate_namespace("control")?;
    passed
}

/// Injects a fault, and fails unless the expected assertion fails. Returns the time until that failure.
fn judge(stage: &Stage, mutant: &Mutant) -> Result<Duration> {
    say(&format!("{} must fail at {}: {}", mutant.name, mutant.assertion, mutant.change));
    let namespace = format!("mutant-{}", mutant.name);
    let ended = try_out(stage, mutant, &namespace);
    stage.world.vacate_namespace(&namespace)?;
    let (failure, took) = ended?;
    let wanted = mutant.assertion;
    let Err(error) = failure else { bail!("{} passes every check, and must fail at {wanted}", mutant.name) };
    if Failed::of(&error) != Some(wanted) {
        bail!("{} must fail at {wanted}, and fails otherwise: {error:#}", mutant.name);
    }
    say(&format!("{error:#}"));
    Ok(took)
}

/// Returns the result of a mutant's checks, and the time since its manifests were applied. Fails if the fault cannot be
/// injected.
fn try_out(stage: &Stage, mutant: &Mutant, namespace: &str) -> Result<(Result<()>, Duration)> {
    let mut planted = Err(anyhow::anyhow!("rmq did not render"));
    let begin = std::time::Instant::now();
    let installed = Release::install_changed(&stage.world, namespace, &mutant.size.arguments(), |objects| {
        planted = plant(mutant, objects);
        Ok(())
    });
    planted.with_context(|| format!("the fault {} cannot be planted", mutant.name))?;
    match Assertion::ApiServer.holds_if(installed) {
        Err(refused) => Ok((Err(refused), begin.elapsed())),
        Ok(release) => {
            let ended = trial::run(&release, &mut Measured::default());
            Ok((ended, release.applied.elapsed()))
        }
    }
}

fn plant(mutant: &Mutant, objects: &mut [Value]) -> Result<()> {
    let before = objects.to_vec();
    (mutant.edit)(objects)?;
    ensure!(*objects != *before, "the edit changes nothing");
    Ok(())
}
