//! A broker restarts with an empty disk and resyncs from its group.

use std::path::Path;

use anyhow::{Context, Result};

use super::faults;
use super::harness::{GROUP, Harness};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario};
use crate::progress::log_progress;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "store-emptied",
    about: "a broker restarts with an empty store, resyncs, and is then needed for the quorum",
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
    let mut traffic = Traffic::start(release, GROUP, &ClientKind::Inside)?;
    traffic.await_progress()?;
    traffic.commit_idle_consumer_offset(GROUP)?;
    let (leader, pod) = faults::await_master(release, GROUP)?;
    traffic.record_fault(&format!("{} loses its disk", pod.name))?;
    pod.block_restart();
    pod.kill();
    faults::await_failover(release, GROUP, &leader)?;
    let store = pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    empty_directory(&store)?;
    log_progress(&format!("the store of {} is empty", pod.name));
    pod.allow_restart();
    traffic.await_progress()?;
    faults::await_healthy(release, GROUP, 3)?;
    faults::await_catch_up(release, GROUP)?;
    // Topics are synced separately from messages, every ten seconds.
    traffic.await_topic_sync(GROUP)?;
    // After the next kill, every quorum includes the resynced broker, so each acknowledgement depends on that broker.
    let (next, other) = faults::await_master(release, GROUP)?;
    traffic.record_fault(&format!("kill -9 {} with one refilled member left", other.name))?;
    other.block_restart();
    other.kill();
    faults::await_failover(release, GROUP, &next)?;
    traffic.await_progress()?;
    other.allow_restart();
    faults::await_healthy(release, GROUP, 3)?;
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
