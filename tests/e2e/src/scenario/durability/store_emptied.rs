//! A broker restarts with an empty disk and resyncs from its group.

use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result};

use super::controllers::group_state;
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "store-emptied",
    description: "a broker restarts with an empty store, resyncs, and is then needed for the quorum",
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "replica-emptied",
    "controller mode on 5.5.0: a broker restarts with an empty store, resyncs, and is then needed for a failover",
);

/// Long enough for the master to close a silent connection, and for the coordinator to restart its replica.
const BLOCKED_TIME: Duration = Duration::from_secs(45);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_with_idle_consumer(release)?;
    let (master_address, emptied_pod) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("{} loses its disk", emptied_pod.name))?;
    emptied_pod.keep_down()?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    let store = emptied_pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    empty_directory(&store)?;
    log_progress(&format!("the store of {} is empty", emptied_pod.name));
    if release.pods("controller").is_empty() {
        restart_and_await_sync(release, &emptied_pod)?;
        // DLedger syncs topics separately from messages, every ten seconds.
        traffic.await_topic_sync(BROKER_GROUP)?;
    } else {
        let port = master_vip_port(release)?;
        emptied_pod.host()?.with_blocked_port(port, || ensure_waits_for_metadata(release, &emptied_pod))?;
        faults::await_full_group(release)?;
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
    // A broker that has its store must rejoin even if it cannot refresh its metadata.
    let port = master_vip_port(release)?;
    next_master.host()?.with_blocked_port(port, || restart_and_await_sync(release, &next_master))?;
    traffic.verify(measured)
}

/// Returns the port from which replicas read the master's topics.
fn master_vip_port(release: &Release) -> Result<u16> {
    let (address, _) = faults::await_master(release, BROKER_GROUP)?;
    let (_, port) = address.rsplit_once(':').context("a broker address without a port")?;
    Ok(port.parse::<u16>()? - 2)
}

fn restart_and_await_sync(release: &Release, pod: &PodHandle) -> Result<()> {
    pod.allow_restart();
    faults::await_full_group(release)
}

/// Starts an emptied broker that cannot copy topics. It must report that, stay out of sync, and keep running.
fn ensure_waits_for_metadata(release: &Release, pod: &PodHandle) -> Result<()> {
    let count_failures = || release.pod_logs(&pod.name).matches("cannot copy topics and offsets").count();
    let earlier_failures = count_failures();
    pod.allow_restart();
    wait_for("failed copy in the log", Duration::from_mins(2), || {
        Ok((count_failures() > earlier_failures).then_some(()))
    })?;
    let restart_counts = faults::pod_restart_counts(release);
    sleep(BLOCKED_TIME);
    let in_sync_count = group_state(release, BROKER_GROUP)?.in_sync_replicas.len();
    Assertion::ConsumerOffsetsKept
        .check(in_sync_count < BROKERS_PER_GROUP, || format!("{} is in sync without topics", pod.name))?;
    faults::ensure_no_restart(release, &restart_counts)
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
