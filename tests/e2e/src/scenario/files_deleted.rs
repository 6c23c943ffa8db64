//! A broker restarts with an empty disk after retention has deleted the start of the master's commit log.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario, faults};
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "files-deleted",
    description: "a broker restarts with an empty store after retention has deleted old files, and resyncs the remaining log",
    tier: RunTier::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "replica-refilled",
    "controller mode on 5.5.0: `files-deleted` for a replica, which is then needed for a failover",
);

/// Arguments that make commit log files 1 MiB in size, and allow their deletion at any hour of the day.
/// The minimum retention is one hour, so the test backdates the files.
const SHORT_RETENTION_ARGS: [&str; 6] = [
    "--set",
    "broker.config.mappedFileSizeCommitLog=1048576",
    "--set",
    "broker.config.fileReservedTime=1",
    "--set-string",
    "broker.config.deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23",
];

/// The number of messages to send. At about 500 bytes each, they fill three commit log files.
const MESSAGE_COUNT: u32 = 7_000;

/// How far the test backdates commit log files, so that retention deletes them.
const FILE_AGE: Duration = Duration::from_hours(5);

/// Lets retention delete the oldest commit log files, empties a replica's store, and waits until the replica has
/// resynced. Then kills the master, and verifies the acknowledged messages.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let mode_args: &[&str] = if harness.uses_controllers { &[] } else { &["--set", "mode=dledger"] };
    let arguments = [SHORT_RETENTION_ARGS.as_slice(), mode_args].concat();
    let release = harness.install_dedicated_cluster("deleted", &arguments, measured)?;
    let mut traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(3))?;
    traffic.await_acknowledgements()?;
    let brokers = release.pods("broker");
    for pod in &brokers {
        expire_oldest_files(&release, pod)?;
    }
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    let replica = brokers.iter().find(|pod| pod.uid != master.uid).context("a group of one")?;
    traffic.record_fault(&format!("{} loses its disk", replica.name))?;
    replica.keep_down()?;
    let store = replica.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    super::store_emptied::empty_directory(&store)?;
    replica.allow_restart();
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    faults::await_catch_up(&release, BROKER_GROUP)?;
    traffic.await_topic_sync(BROKER_GROUP)?;
    let (address, master) = faults::await_master(&release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {} with the refilled member left", master.name))?;
    master.keep_down()?;
    faults::await_failover(&release, BROKER_GROUP, &address)?;
    traffic.await_acknowledgements()?;
    master.allow_restart();
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

/// Backdates all but the last two commit log files, and waits until the broker has deleted the oldest file.
fn expire_oldest_files(release: &Release, pod: &PodHandle) -> Result<()> {
    let ordinal = pod.name.rsplit('-').next().unwrap_or_default();
    let store = pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    // DLedger stores the commit log in its own directory. The other modes use `commitlog`.
    let dirs = [store.join(format!("dledger-n{ordinal}/data")), store.join("commitlog")];
    let dir = dirs.into_iter().find(|dir| dir.is_dir()).context("a store without a log")?;
    let files = data_files(&dir)?;
    let first = files.first().cloned().context("a broker without a log")?;
    let modified_at = SystemTime::now() - FILE_AGE;
    for file in files.iter().rev().skip(2) {
        File::options().write(true).open(file)?.set_modified(modified_at)?;
    }
    wait_for(&format!("end of {}'s oldest file", pod.name), Duration::from_secs(90), || {
        release.testbed.kubelet.ensure_no_failures()?;
        Ok((!first.exists()).then_some(()))
    })?;
    let deleted_count = files.len() - data_files(&dir)?.len();
    log_progress(&format!("{} has deleted {deleted_count} of {} files", pod.name, files.len()));
    Ok(())
}

/// Returns the commit log files in `dir`, oldest first. Each file is named after its start offset.
pub fn data_files(dir: &Path) -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(dir).with_context(|| format!("no log in {}", dir.display()))?;
    let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.sort();
    Ok(files)
}
