//! Scenarios in which RocketMQ controllers lose state, and helpers that query the controllers.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use super::store_emptied::empty_directory;
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::controllers::{ReplicaState, elect_master, replica_state};
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::testbed::BROKERS_PER_GROUP;

pub const STORE_EMPTIED: Scenario = Scenario {
    name: "controller-emptied",
    description: "controller mode on 5.5.0: a controller restarts with an empty store, and is needed to elect the next \
            master",
    tools: &[ROCKETMQ_5],
    run,
};

pub const EPOCH_BEHIND: Scenario = Scenario {
    name: "masters-miscounted",
    description: "controller mode on 5.5.0: the controllers' epoch is behind the brokers', and the group recovers unaided",
    tools: &[ROCKETMQ_5],
    run: run_with_stale_epoch,
};

pub const CONTROLLER_PORT: u16 = 9878;
pub const CLUSTER_NAME: &str = "DefaultCluster";

/// The time to wait for a leader controller. An election takes at most 10 s, but a two-core machine needs more.
const ELECTION_TIMEOUT: Duration = Duration::from_mins(1);

/// Empties the store of the leader controller, then kills the next leader and the master while a client produces.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    let (_, emptied) = leader_controller(release)?;
    traffic.record_fault(&format!("{}, the leading controller, loses its disk", emptied.name))?;
    emptied.keep_down()?;
    // Wait until another controller is the leader.
    leader_controller(release)?;
    empty_directory(emptied.snapshot().volumes.get("store").context("a controller without a store")?)?;
    emptied.allow_restart();
    let ready = wait_for("the emptied controller", ELECTION_TIMEOUT, || Ok(emptied.snapshot().is_ready.then_some(())));
    Assertion::Ready.label_error(ready)?;
    traffic.await_acknowledgements()?;
    // Kill the leader controller too, so that the controller with the emptied store is needed for the quorum.
    let (_, next_leader) = leader_controller(release)?;
    let (master_address, master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {} and {}", next_leader.name, master.name))?;
    for pod in [&next_leader, &master] {
        pod.block_restart();
        pod.kill();
    }
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    traffic.await_acknowledgements()?;
    next_leader.allow_restart();
    master.allow_restart();
    faults::await_full_group(release)?;
    traffic.verify(measured)
}

/// How far the test advances the brokers' master epoch beyond the controllers' epoch.
const BROKER_EPOCH_LEAD: u32 = 8;
/// The time for the controllers' epoch to catch up. Each broker restart increases the kubelet's back-off.
const CATCH_UP_TIMEOUT: Duration = Duration::from_mins(6);

/// The time within which a failing liveness probe restarts a controller.
const LIVENESS_WINDOW: Duration = Duration::from_secs(12);

/// Advances the brokers' master epoch beyond the controllers' epoch, and checks that the group recovers.
///
/// Also tests the controllers' liveness probe, which searches the error log `/tmp/miscounted`. A harmless snapshot
/// error there must not restart the controller, but `Apply task exception` must.
fn run_with_stale_epoch(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    traffic.max_send_gap = Duration::from_mins(3);
    traffic.record_fault("every broker has seen more masters than the controllers")?;
    let brokers = release.pods("broker");
    for pod in &brokers {
        pod.keep_down()?;
    }
    for pod in &brokers {
        let store = pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
        advance_epoch(&store.join("epochFileCheckpoint"))?;
        pod.allow_restart();
    }
    wait_for("a master", CATCH_UP_TIMEOUT, || Ok(faults::await_master(release, BROKER_GROUP).ok()))?;
    let (_, controller) = leader_controller(release)?;
    let tmp_dir = controller.snapshot().volumes.get("tmp").cloned().context("a controller without a tmp")?;
    let error_log = tmp_dir.join("miscounted");
    let restarts = controller.snapshot().restarts;
    std::fs::write(&error_log, "Unable to load data from snapshot into state machine\n")?;
    std::thread::sleep(LIVENESS_WINDOW);
    let has_not_restarted = controller.snapshot().restarts == restarts;
    Assertion::OneMaster
        .check(has_not_restarted, || "a controller ends because of a snapshot that is never there".to_owned())?;
    std::fs::write(&error_log, "Apply task exception\n")?;
    wait_for("the controller that has counted wrong", ELECTION_TIMEOUT, || {
        let snapshot = controller.snapshot();
        Ok((snapshot.restarts > 0 && snapshot.is_ready).then_some(()))
    })?;
    faults::await_full_group(release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)
}

/// Increases the last master epoch in a broker's epoch checkpoint file.
///
/// The file holds the entry count, a checksum (0 disables the check), and one `EPOCH-START_OFFSET` line per epoch.
fn advance_epoch(file: &Path) -> Result<()> {
    let text = std::fs::read_to_string(file)?;
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let last_line = lines.pop().unwrap_or_default();
    let (epoch, start_offset) = last_line.split_once('-').context("a broker that knows no master")?;
    let advanced_epoch = epoch.parse::<u32>()? + BROKER_EPOCH_LEAD;
    lines.push(format!("{advanced_epoch}-{start_offset}"));
    let checksum = lines.get_mut(1).context("no checksum")?;
    "0".clone_into(checksum);
    std::fs::write(file, lines.join("\n") + "\n")?;
    Ok(())
}

/// Returns the address and Pod of the leader controller.
pub fn leader_controller(release: &Release) -> Result<(SocketAddr, Arc<PodHandle>)> {
    let administrator = release.administrator()?;
    let result = wait_for("leading controller", ELECTION_TIMEOUT, || {
        let running = release.pods("controller").into_iter().filter(|pod| pod.snapshot().is_running);
        for pod in running {
            let Some(ip) = pod.snapshot().address else { continue };
            let address = SocketAddr::new(ip.into(), CONTROLLER_PORT);
            // Only the leader answers this query successfully.
            if replica_state(address, administrator.as_ref(), BROKER_GROUP).is_ok() {
                return Ok(Some((address, pod)));
            }
        }
        Ok(None)
    });
    Assertion::OneMaster.label_error(result)
}

/// Returns a broker group's replica state from the leader controller.
pub fn group_state(release: &Release, group: &str) -> Result<ReplicaState> {
    let (leader, _) = leader_controller(release)?;
    replica_state(leader, release.administrator()?.as_ref(), group)
}

/// Fails if an election has changed the master epoch from `epoch`. `context` is appended to the error message.
pub fn ensure_no_election(release: &Release, epoch: u64, context: &str) -> Result<()> {
    let current_epoch = group_state(release, BROKER_GROUP)?.master_epoch;
    Assertion::OneMaster
        .check(current_epoch == epoch, || format!("the master epoch went from {epoch} to {current_epoch} {context}"))
}

/// Returns the addresses of the group's brokers by broker ID, according to the controllers.
pub fn broker_ids(release: &Release) -> Result<BTreeMap<u64, String>> {
    Ok(group_state(release, BROKER_GROUP)?.addresses_by_id())
}

/// Elects the broker on the leader controller's node as master, so that one node failure takes down both.
///
/// No producer may be running: the old master would acknowledge messages that the new master does not have.
pub fn colocate_master_with_controller(release: &Release) -> Result<()> {
    let (_, controller) = leader_controller(release)?;
    let colocated = release.pods("broker").into_iter().find(|pod| pod.node == controller.node);
    elect(release, colocated.context("no broker beside the leading controller")?.as_ref())?;
    log_progress(&format!("{} has the master and the leading controller", controller.node));
    Ok(())
}

/// Asks the controllers to elect the broker with this advertised address.
pub fn request_election(release: &Release, group: &str, address: &str) -> Result<()> {
    let (leader, _) = leader_controller(release)?;
    elect_master(leader, release.administrator()?.as_ref(), CLUSTER_NAME, group, address).map(drop)
}

/// Makes an in-sync broker the master of its group, and waits until the other brokers follow it.
pub fn elect(release: &Release, broker: &PodHandle) -> Result<()> {
    let (group, _) = broker.name.rsplit_once('-').context("a broker without an ordinal")?;
    let (master_address, master) = faults::await_master(release, group)?;
    if master.name != broker.name {
        let address = release.advertised_address(broker)?;
        request_election(release, group, &address)?;
        let elected = faults::await_failover(release, group, &master_address)?;
        Assertion::OneMaster.check(elected == address, || format!("{elected} is the master instead of {address}"))?;
        faults::await_healthy(release, group, BROKERS_PER_GROUP)?;
    }
    Ok(())
}
