//! Runs the commands of docs/guides/upgrade.md, to upgrade or downgrade RocketMQ.

use std::fs;
use std::time::Duration;

use anyhow::Result;

use super::guide::{Guide, NAMESPACE};
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest;
use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::tools::Tool;

pub const RAISED: Scenario = Scenario {
    name: "version-raised",
    about: "docs/guides/upgrade.md from RocketMQ 5.2.0 to 5.5.0 while existing clients run: no message is lost",
    extent: Extent::All,
    tools: &[FIVE, Tool::RocketMq("5.2.0")],
    run: |stage, measured| change(stage, measured, ["5.2.0", "5.5.0"]),
};

pub const LOWERED: Scenario = Scenario {
    name: "version-lowered",
    about: "docs/guides/upgrade.md from RocketMQ 5.5.0 back to 5.2.0",
    run: |stage, measured| change(stage, measured, ["5.5.0", "5.2.0"]),
    ..RAISED
};

/// On a busy machine, `mqadmin` may leave a line empty.
const SHOWN: Duration = Duration::from_mins(1);

fn change(stage: &mut Stage, measured: &mut Measured, [before, after]: [&str; 2]) -> Result<()> {
    let release = stage.own(NAMESPACE, &["--set", &format!("version={before}")], measured)?;
    let guide = Guide::open(&stage.world, "docs/guides/upgrade.md")?;
    let small = fs::read_to_string(manifest::small_values(&stage.world.tools))?;
    fs::write(guide.desk.folder.join("values.yaml"), format!("version: {after}\n{small}"))?;
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let (diff, image) = (guide.printed("look")?, format!("+        image: apache/rocketmq:{after}"));
    Assertion::Commands.check(diff.contains(&image), || format!("no {image} in\n{diff}"))?;
    traffic.fault(&format!("version: {after}"))?;
    guide.follow(&["apply", "wait"])?;
    let shown = format!("V{}", after.replace('.', "_"));
    let are_changed = || Ok((guide.printed("versions")?.matches(&shown).count() == 3).then_some(()));
    Assertion::Rollout.holds_if(wait_for(&format!("three brokers with {shown}"), SHOWN, are_changed))?;
    faults::whole(&release, GROUP, 3)?;
    traffic.flows()?;
    traffic.settle(measured)?;
    stage.end(&release)
}
