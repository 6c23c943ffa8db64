//! Runs the commands of docs/guides/grow-volume.md while a client produces and consumes.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use anyhow::Result;

use crate::manifest::small_values_path;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "disks-grown",
    description: "docs/guides/grow-volume.md under load: PVCs expand without a broker restart; then each broker gets a new \
            PVC",
    tools: &[ROCKETMQ_5],
    run,
};

const GUIDE_PATH: &str = "docs/guides/grow-volume.md";
const DISK_GUIDE_PATH: &str = "docs/guides/recover.md";

/// Follows the guide under load: first expands the PVCs, which must restart no broker, and then replaces each PVC.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, GUIDE_PATH)?;
    let values = fs::read_to_string(small_values_path(&harness.testbed.tools))?;
    let release = guide.install_cluster(&values)?;
    await_cluster_ready(&release, measured)?;
    let restart_counts = faults::pod_restart_counts(&release);
    let old_dirs = broker_store_dirs(&release);
    let mut traffic = Traffic::start_with_idle_consumer(&release)?;
    traffic.record_fault("the disks grow")?;
    let larger_size_yaml = guide.shell.read_code_block(GUIDE_PATH, "step: size")?;
    guide.write_values(&values.replacen("broker:\n", &larger_size_yaml, 1))?;
    // Step `grow` expands the PVCs, and step `over` waits until they have the new size.
    guide.run_steps(&["grow", "over"])?;
    traffic.await_acknowledgements()?;
    faults::ensure_no_restart(&release, &restart_counts)?;
    traffic.record_fault("each broker gets a new disk")?;
    for pod in release.pods("broker") {
        if faults::await_master(&release, BROKER_GROUP)?.1.name == pod.name {
            faults::stop_and_await_replacement(&release, &pod, measured)?;
            faults::await_full_group(&release)?;
        }
        guide.run_edited(DISK_GUIDE_PATH, "replace-broker", &[("rocketmq-broker-1", &pod.name)])?;
        guide.run_edited(DISK_GUIDE_PATH, "over", &[])?;
    }
    guide.run_steps(&["over"])?;
    let new_dirs = broker_store_dirs(&release);
    let all_replaced = new_dirs.len() == BROKERS_PER_GROUP && new_dirs.is_disjoint(&old_dirs);
    Assertion::Commands.check(all_replaced, || format!("the disks were {old_dirs:?} and are {new_dirs:?}"))?;
    traffic.await_acknowledgements()?;
    faults::await_full_group(&release)?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

fn broker_store_dirs(release: &Release) -> BTreeSet<PathBuf> {
    release.pods("broker").iter().filter_map(|pod| pod.snapshot().volumes.get("store").cloned()).collect()
}
