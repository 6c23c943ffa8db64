//! A broker restarts with an empty disk and resyncs from its group.

use std::path::Path;

use anyhow::{Context, Result};

use super::faults;
use super::harness::{BROKER_GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario};
use crate::progress::log_progress;
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "store-emptied",
    description: "a broker restarts with an empty store, resyncs, and is then needed for the quorum",
    tier: RunTier::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "replica-emptied",
    "controller mode on 5.5.0: a broker restarts with an empty store, resyncs, and is then needed for a failover",
);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.await_acknowledgements()?;
    traffic.commit_idle_consumer_offset(BROKER_GROUP)?;
    let (master_address, emptied_pod) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("{} loses its disk", emptied_pod.name))?;
    emptied_pod.keep_down()?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    let store = emptied_pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    empty_directory(&store)?;
    log_progress(&format!("the store of {} is empty", emptied_pod.name));
    emptied_pod.allow_restart();
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    if release.pods("controller").is_empty() {
        // DLedger syncs topics separately from messages, every ten seconds.
        traffic.await_topic_sync(BROKER_GROUP)?;
    } else {
        // The broker is in sync, so the controllers could elect it now.
        traffic.ensure_metadata_on(&master_address)?;
    }
    traffic.await_acknowledgements()?;
    faults::await_catch_up(release, BROKER_GROUP)?;
    // After the next kill, every quorum includes the resynced broker, so each acknowledgement depends on that broker.
    let (next_address, next_master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {} with one refilled member left", next_master.name))?;
    next_master.keep_down()?;
    faults::await_failover(release, BROKER_GROUP, &next_address)?;
    traffic.await_acknowledgements()?;
    next_master.allow_restart();
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    traffic.verify(measured)
}

/// Removes all entries of a directory.
pub fn empty_directory(dir: &Path) -> Result<()> {
    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        let removed = if path.is_dir() { std::fs::remove_dir_all(&path) } else { std::fs::remove_file(&path) };
        removed.with_context(|| format!("cannot remove {}", path.display()))?;
    }
    Ok(())
}
