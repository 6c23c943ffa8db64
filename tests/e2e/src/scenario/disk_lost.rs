//! Runs the commands of docs/guides/disk.md while a client produces and consumes.

use std::fs;

use anyhow::{Context, Result};

use super::guide::Guide;
use super::stage::{GROUP, Stage, boot};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest::small_values;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "disk-lost",
    about: "docs/guides/disk.md under load: a broker resyncs onto a new disk, and then takes over as master",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const PAGE: &str = "docs/guides/disk.md";
/// The broker whose disk the guide replaces.
const LOST: &str = "rocketmq-broker-1";

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let guide = Guide::open(&stage.world, PAGE)?;
    let release = guide.start(&fs::read_to_string(small_values(&stage.world.tools))?)?;
    boot(&release, measured)?;
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let broker = release.pod(LOST)?;
    traffic.fault(&format!("{LOST} loses its disk"))?;
    broker.hold();
    broker.kill();
    traffic.flows()?;
    fs::remove_dir_all(broker.view().volumes.get("store").context("a broker without a store")?)?;
    traffic.fault(&format!("{LOST} gets a new disk"))?;
    guide.follow(&["anew", "over"])?;
    traffic.fault("the two others end, one after the other")?;
    let mut others = vec![faults::kill_leader(&release, GROUP)?];
    if faults::leader(&release, GROUP)?.1.name != LOST {
        traffic.flows()?;
        others.push(faults::kill_leader(&release, GROUP)?);
    }
    for broker in others {
        broker.release();
    }
    // All acknowledged messages are now read from the resynced broker.
    faults::whole(&release, GROUP, 3)?;
    traffic.flows()?;
    traffic.settle(measured)?;
    stage.end(&release)
}
