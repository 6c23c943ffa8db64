//! Scenarios in which RocketMQ controllers lose state, and helpers that query the controllers.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use super::faults;
use super::stage::{GROUP, Stage};
use super::store_emptied::empty;
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario};
use crate::kubelet::pods::Entry;
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::controllers::{Copies, copies, elect};

pub const EMPTIED: Scenario = Scenario {
    name: "controller-emptied",
    about: "controller mode on 5.5.0: a controller restarts with an empty store, and is needed to elect the next \
            master",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

pub const MISCOUNTED: Scenario = Scenario {
    name: "masters-miscounted",
    about: "controller mode on 5.5.0: the controllers' epoch is behind the brokers', and the group recovers unaided",
    extent: Extent::All,
    tools: &[FIVE],
    run: miscounted,
};

const PORT: u16 = 9878;
const CLUSTER: &str = "DefaultCluster";

/// Controllers elect a leader within 10 s. A two-core machine gets more time.
const ELECTION: Duration = Duration::from_mins(1);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    let (_, emptied) = leading(release)?;
    traffic.fault(&format!("{}, the leading controller, loses its disk", emptied.name))?;
    emptied.hold();
    emptied.kill();
    leading(release)?;
    empty(emptied.view().volumes.get("store").context("a controller without a store")?)?;
    emptied.release();
    let ready = wait_for("the emptied controller", ELECTION, || Ok(emptied.view().is_ready.then_some(())));
    Assertion::Ready.holds_if(ready)?;
    traffic.flows()?;
    // The two remaining controllers form a quorum only with the one that was emptied.
    let (_, next) = leading(release)?;
    let (leader, master) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("kill -9 {} and {}", next.name, master.name))?;
    for pod in [&next, &master] {
        pod.hold();
        pod.kill();
    }
    faults::other_leader(release, GROUP, &leader)?;
    traffic.flows()?;
    next.release();
    master.release();
    faults::whole(release, GROUP, 3)?;
    traffic.settle(measured)
}

/// How far the brokers' epoch is ahead of the controllers', and how long the controllers may take to catch up. Each
/// broker restart increases the back-off.
const MORE: u32 = 8;
const COUNTED: Duration = Duration::from_mins(6);

/// Within this time, a failing liveness probe would have restarted the controller.
const PROBED: Duration = Duration::from_secs(12);

fn miscounted(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.longest_gap = Duration::from_mins(3);
    traffic.fault("every broker has seen more masters than the controllers")?;
    let brokers = release.pods("broker");
    for pod in &brokers {
        pod.hold();
        pod.kill();
    }
    for pod in &brokers {
        let store = pod.view().volumes.get("store").cloned().context("a broker without a store")?;
        count_on(&store.join("epochFileCheckpoint"))?;
        pod.release();
    }
    wait_for("a master", COUNTED, || Ok(faults::leader(release, GROUP).ok()))?;
    let (_, controller) = leading(release)?;
    let tmp = controller.view().volumes.get("tmp").cloned().context("a controller without a tmp")?;
    let restarts = controller.view().restarts;
    std::fs::write(tmp.join("miscounted"), "Unable to load data from snapshot into state machine\n")?;
    std::thread::sleep(PROBED);
    let is_left = controller.view().restarts == restarts;
    Assertion::OneLeader.check(is_left, || "a controller ends because of a snapshot that is never there".to_owned())?;
    std::fs::write(tmp.join("miscounted"), "Apply task exception\n")?;
    wait_for("the controller that has counted wrong", ELECTION, || {
        let view = controller.view();
        Ok((view.restarts > 0 && view.is_ready).then_some(()))
    })?;
    faults::whole(release, GROUP, 3)?;
    traffic.flows()?;
    traffic.settle(measured)
}

/// Advances the last epoch in a checkpoint file.
///
/// The file holds the entry count, a checksum (0 disables the check), and one `EPOCH-START_OFFSET` line per epoch.
fn count_on(file: &Path) -> Result<()> {
    let text = std::fs::read_to_string(file)?;
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let (number, begin) =
        lines.last().and_then(|last| last.split_once('-')).context("a broker that knows no master")?;
    let last = format!("{}-{begin}", number.parse::<u32>()? + MORE);
    lines.pop();
    lines.push(last);
    "0".clone_into(lines.get_mut(1).context("no checksum")?);
    std::fs::write(file, lines.join("\n") + "\n")?;
    Ok(())
}

/// Returns the address and Pod of the leader controller.
pub fn leading(release: &Release) -> Result<(SocketAddr, Arc<Entry>)> {
    let found = wait_for("leading controller", ELECTION, || {
        let running = release.pods("controller").into_iter().filter(|pod| pod.view().is_running);
        let addressed = running.filter_map(|pod| Some((SocketAddr::new(pod.view().address?.into(), PORT), pod)));
        Ok(addressed.into_iter().find(|(address, _)| copies(*address, GROUP).is_ok()))
    });
    Assertion::OneLeader.holds_if(found)
}

/// Returns a broker group's replica state from the leader controller.
pub fn known(release: &Release, group: &str) -> Result<Copies> {
    copies(leading(release)?.0, group)
}

/// Fails if the master epoch has advanced beyond `epoch`; `when` completes the message.
pub fn no_election(release: &Release, epoch: u64, when: &str) -> Result<()> {
    let now = known(release, GROUP)?.master_epoch;
    Assertion::OneLeader.check(now == epoch, || format!("the master epoch went from {epoch} to {now} {when}"))
}

/// Returns the addresses of the group's brokers by broker ID, according to the controllers.
pub fn known_members(release: &Release) -> Result<BTreeMap<u64, String>> {
    Ok(known(release, GROUP)?.members())
}

/// Moves the master to the leader controller's node, which makes that node's failure the worst case.
///
/// No producer may be running: the old master would acknowledge messages that the new one does not have.
pub fn gather(release: &Release) -> Result<()> {
    let (address, controller) = leading(release)?;
    let (leader, master) = faults::leader(release, GROUP)?;
    if master.node != controller.node {
        let beside = release.pods("broker").into_iter().find(|pod| pod.node == controller.node);
        let beside = beside.context("no broker beside the leading controller")?;
        elect(address, CLUSTER, GROUP, &release.advertised(&beside)?)?;
        faults::other_leader(release, GROUP, &leader)?;
        faults::whole(release, GROUP, 3)?;
    }
    say(&format!("{} has the master and the leading controller", controller.node));
    Ok(())
}
