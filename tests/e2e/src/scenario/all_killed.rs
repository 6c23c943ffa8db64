//! All brokers, name servers and controllers are killed at the same time.

use std::time::Duration;

use anyhow::Result;

use super::faults;
use super::stage::{GROUP, Stage, message_is_read};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario};
use crate::progress::say;
use crate::release::Release;
use crate::report::measured::Measured;

/// Brokers persist consumer offsets every 5 s.
const WRITTEN: Duration = Duration::from_secs(6);

/// A partially written message must not block later ones. Not every kill interrupts a write, so the kill is repeated.
const TIMES: usize = 2;

pub const SCENARIO: Scenario = Scenario {
    name: "all-killed",
    about: "kill -9 of all brokers and name servers at once: they recover without losing a message",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO
    .with_controllers("all-five-killed", "controller mode on 5.5.0: kill -9 of all brokers, name servers and controllers at once");

/// Only a new cluster is in its first epoch, so no earlier epoch gives the master and its replicas a common truncation
/// point.
pub const NEW: Scenario = Scenario {
    name: "new-killed",
    about: "controller mode on 5.5.0: kill -9 of all servers of a new cluster; the master returns and replication \
            resumes",
    extent: Extent::All,
    tools: &[FIVE],
    run: new,
};

fn new(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("new", &[], measured)?;
    message_is_read(&release)?;
    kill_everything(&release);
    faults::whole(&release, GROUP, 3)?;
    message_is_read(&release)?;
    stage.end(&release)
}

fn kill_everything(release: &Release) {
    say("kill -9 of everything");
    for part in ["broker", "namesrv", "controller"] {
        release.pods(part).iter().for_each(|pod| pod.kill());
    }
}

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    std::thread::sleep(WRITTEN);
    for _ in 0..TIMES {
        traffic.fault("kill -9 of everything")?;
        kill_everything(release);
        traffic.flows()?;
        faults::whole(release, GROUP, 3)?;
    }
    traffic.settle(measured)
}
