//! The master is killed, and then its successor. No acknowledged message is lost.

use anyhow::Result;

use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario};
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "leader-killed",
    about: "kill -9 of the master without a restart, and of its successor with one: no acknowledged message is lost",
    extent: Extent::All,
    tools: &[],
    run,
};

/// Not in the default run, because `cargo xtask test` covers it.
pub const WITH_CONTROLLERS: Scenario = SCENARIO
    .with_controllers(
        "master-killed",
        "controller mode on 5.5.0: kill -9 of the master without a restart, and of its successor with one",
    )
    .in_long_runs();

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("kill -9 {}", pod.name))?;
    pod.hold();
    pod.kill();
    faults::other_leader(release, GROUP, &leader)?;
    traffic.flows()?;
    pod.release();
    faults::whole(release, GROUP, 3)?;
    let (_, pod) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("kill -9 {} with restart", pod.name))?;
    faults::kill_and_await_restart(release, &pod)?;
    traffic.flows()?;
    faults::whole(release, GROUP, 3)?;
    traffic.settle(measured)
}
