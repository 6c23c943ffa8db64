//! Runs the commands of docs/guides/grow-volume.md while a client produces and consumes.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use anyhow::Result;

use super::guide::Guide;
use super::stage::{GROUP, Stage, boot};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest::small_values;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "disks-grown",
    about: "docs/guides/grow-volume.md under load: PVCs expand without a broker restart; then each broker gets a new \
            PVC",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const PAGE: &str = "docs/guides/grow-volume.md";

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let guide = Guide::open(&stage.world, PAGE)?;
    let values = fs::read_to_string(small_values(&stage.world.tools))?;
    let release = guide.start(&values)?;
    boot(&release, measured)?;
    let (lives, old) = (faults::lives(&release), disks(&release));
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    traffic.fault("the disks grow")?;
    guide.write(&values.replacen("broker:\n", &guide.desk.block(PAGE, "step: size")?, 1))?;
    guide.follow(&["grow", "over"])?;
    traffic.flows()?;
    faults::live_on(&release, &lives)?;
    traffic.fault("each broker gets a new disk")?;
    guide.follow(&["anew", "over"])?;
    let new = disks(&release);
    let is_new = new.len() == 3 && new.is_disjoint(&old);
    Assertion::Commands.check(is_new, || format!("the disks were {old:?} and are {new:?}"))?;
    traffic.flows()?;
    faults::whole(&release, GROUP, 3)?;
    traffic.settle(measured)?;
    stage.end(&release)
}

fn disks(release: &Release) -> BTreeSet<PathBuf> {
    release.pods("broker").iter().filter_map(|pod| pod.view().volumes.get("store").cloned()).collect()
}
