//! Runs the commands of docs/guides/recover.md while a client produces and consumes.

use std::fs;

use anyhow::{Context, Result};

use crate::manifest::small_values_path;
use crate::report::measured::Measurements;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "disk-lost",
    description: "docs/guides/recover.md under load: a broker resyncs onto a new disk, and then takes over as master",
    tools: &[ROCKETMQ_5],
    run,
};

const GUIDE_PATH: &str = "docs/guides/recover.md";
/// The broker whose disk the guide replaces.
const FAILED_BROKER: &str = "rocketmq-broker-1";

/// Deletes a broker's store, replaces its disk as the guide describes, and checks that the resynced broker serves
/// every acknowledged message as master.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, GUIDE_PATH)?;
    let values = fs::read_to_string(small_values_path(&harness.testbed.tools))?;
    let release = guide.install_cluster(&values)?;
    await_cluster_ready(&release, measured)?;
    let mut traffic = Traffic::start_with_idle_consumer(&release)?;
    let broker = release.pod(FAILED_BROKER)?;
    traffic.record_fault(&format!("{FAILED_BROKER} loses its disk"))?;
    broker.keep_down()?;
    traffic.await_acknowledgements()?;
    fs::remove_dir_all(broker.snapshot().volumes.get("store").context("a broker without a store")?)?;
    traffic.record_fault(&format!("{FAILED_BROKER} gets a new disk"))?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    guide.ensure_refused(GUIDE_PATH, "replace-broker", &[(FAILED_BROKER, &master.name)], "it is the master")?;
    // Step `replace-broker` deletes the broker's PVC and Pod, and step `over` waits for the rollout.
    guide.run_steps(&["replace-broker", "over"])?;
    traffic.record_fault("the two others end, one after the other")?;
    // Kill up to two masters, so that the resynced broker is elected.
    let mut killed_masters = vec![faults::kill_master(&release, BROKER_GROUP)?];
    let (_, new_master) = faults::await_master(&release, BROKER_GROUP)?;
    if new_master.name != FAILED_BROKER {
        traffic.await_acknowledgements()?;
        killed_masters.push(faults::kill_master(&release, BROKER_GROUP)?);
    }
    for killed_master in killed_masters {
        killed_master.allow_restart();
    }
    // All acknowledged messages are now read from the resynced broker.
    faults::await_full_group(&release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}
