//! Runs the commands of docs/guides/disk.md while a client produces and consumes.

use std::fs;

use anyhow::{Context, Result};

use super::guide::Guide;
use super::harness::{GROUP, Harness, boot};
use super::traffic::{ClientKind, Traffic};
use super::{Extent, ROCKETMQ_5, Scenario, faults};
use crate::manifest::small_values;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "disk-lost",
    about: "docs/guides/disk.md under load: a broker resyncs onto a new disk, and then takes over as master",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run,
};

const PAGE: &str = "docs/guides/disk.md";
/// The broker whose disk the guide replaces.
const FAILED_BROKER: &str = "rocketmq-broker-1";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let guide = Guide::open(&harness.testbed, PAGE)?;
    let release = guide.start(&fs::read_to_string(small_values(&harness.testbed.tools))?)?;
    boot(&release, measured)?;
    let mut traffic = Traffic::start(&release, GROUP, &ClientKind::Inside)?;
    traffic.await_progress()?;
    traffic.commit_idle_offset(GROUP)?;
    let broker = release.pod(FAILED_BROKER)?;
    traffic.record_fault(&format!("{FAILED_BROKER} loses its disk"))?;
    broker.block_restart();
    broker.kill();
    traffic.await_progress()?;
    fs::remove_dir_all(broker.snapshot().volumes.get("store").context("a broker without a store")?)?;
    traffic.record_fault(&format!("{FAILED_BROKER} gets a new disk"))?;
    guide.run_steps(&["anew", "over"])?;
    traffic.record_fault("the two others end, one after the other")?;
    let mut others = vec![faults::kill_leader(&release, GROUP)?];
    if faults::leader(&release, GROUP)?.1.name != FAILED_BROKER {
        traffic.await_progress()?;
        others.push(faults::kill_leader(&release, GROUP)?);
    }
    for broker in others {
        broker.allow_restart();
    }
    // All acknowledged messages are now read from the resynced broker.
    faults::await_healthy(&release, GROUP, 3)?;
    traffic.await_progress()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}
