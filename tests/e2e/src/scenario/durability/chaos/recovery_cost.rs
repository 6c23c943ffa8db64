//! Measures how soon sends resume after an outage of both replicas, and how much CPU the brokers use afterwards.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result};

use super::episode::{Disks, Injector};
use super::plan::{Action, Card, Fault, Target};
use super::profiles::{Profile, SHORT};
use super::{DELIVERY_TIMEOUT, await_recovery, install, prepare, resumption, start_applications};
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::scenario::availability::gaps::median;
use crate::scenario::harness::{Harness, log_note};
use crate::scenario::{Scenario, faults, installation::topics, processes};

pub const SCENARIO: Scenario = Scenario {
    name: "recovery-cost",
    description: "part of `cargo xtask bench --cluster`: the pause after an outage of both replicas under the load of \
            `chaos`, and the CPU use of an idle broker before and after",
    run: |harness, measured| harness.with_default_dns_cache(|harness| run(harness, measured)),
    ..SHORT
};

/// The budget from the start of both replicas to the first acknowledgement, for the median of [`ROUNDS`] outages.
const MAX_RESUME_SECONDS: f64 = 30.0;

/// The budget for the CPU use of an idle broker, as a multiple of that of a new one.
const MAX_IDLE_RATIO: f64 = 1.5;

const ROUNDS: usize = 3;
const OUTAGE: Fault = Fault::fixed(Card(Action::Kill, Target::BothReplicas), 0, 30);

/// The time in which a broker finishes its start, or its last clients' work.
const SETTLE_TIME: Duration = Duration::from_secs(20);
const IDLE_TIME: Duration = Duration::from_secs(30);

fn run(harness: &Harness, measured: &mut Measurements) -> Result<()> {
    let profile = Profile::default();
    let disks = Disks::mount(&harness.testbed, &harness.testbed.scratch.path(""))?;
    let release = prepare(harness, &profile)?;
    install(&release, &profile, measured)?;
    topics::await_topics_created(&release)?;
    faults::await_all_rollouts(&release)?;
    let new_cores = idle_cores(&release)?;

    let mut applications = start_applications(&release, &profile, measured)?;
    let mut injector = Injector { release: &release, disks: &disks, groups: profile.groups, forwards: true };
    let mut seconds = Vec::new();
    for _ in 0..ROUNDS {
        let outage_ms = injector.run(&[OUTAGE])?.outage_ms.context("the fault caused no outage")?;
        await_recovery(&release, &profile, &mut applications)?;
        seconds.push(resumption(&mut applications, &outage_ms)?.as_secs_f64());
    }
    applications.verify(DELIVERY_TIMEOUT, measured)?;
    let used_cores = idle_cores(&release)?;

    let resumed = median(&mut seconds);
    let pause = format!("sends resume after a median of {resumed:.1} s, of {seconds:.1?}");
    let idle = format!("the busiest idle broker uses {used_cores:.3} cores, and {new_cores:.3} when new");
    log_note(measured, pause.clone());
    log_note(measured, idle.clone());
    harness.delete_release(&release)?;
    combine_checks([
        Assertion::Gap.check_budget(resumed <= MAX_RESUME_SECONDS, || pause),
        Assertion::Resources.check_budget(used_cores <= MAX_IDLE_RATIO * new_cores, || idle),
    ])
}

fn idle_cores(release: &Release) -> Result<f64> {
    sleep(SETTLE_TIME);
    Ok(processes::measure_broker_cpu(release, IDLE_TIME)?.process)
}
