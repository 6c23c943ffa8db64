//! A broker restarts with an empty disk and resyncs from its group.

use std::path::Path;

use anyhow::{Context, Result};

use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario};
use crate::progress::say;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "store-emptied",
    about: "a broker restarts with an empty store, resyncs, and is then needed for the quorum",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "replica-emptied",
    "controller mode on 5.5.0: a broker restarts with an empty store, resyncs, and is then needed for a failover",
);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("{} loses its disk", pod.name))?;
    pod.hold();
    pod.kill();
    faults::other_leader(release, GROUP, &leader)?;
    let store = pod.view().volumes.get("store").cloned().context("a broker without a store")?;
    empty(&store)?;
    say(&format!("the store of {} is empty", pod.name));
    pod.release();
    traffic.flows()?;
    faults::whole(release, GROUP, 3)?;
    faults::caught_up(release, GROUP)?;
    // Topics are synced separately from messages, every ten seconds.
    traffic.topic_is_known(GROUP)?;
    // After this kill, every quorum includes the resynced broker, so each acknowledgement depends on it.
    let (next, other) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("kill -9 {} with one refilled member left", other.name))?;
    other.hold();
    other.kill();
    faults::other_leader(release, GROUP, &next)?;
    traffic.flows()?;
    other.release();
    faults::whole(release, GROUP, 3)?;
    traffic.settle(measured)
}

/// Removes all entries of a directory.
pub fn empty(folder: &Path) -> Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let removed = if path.is_dir() { std::fs::remove_dir_all(&path) } else { std::fs::remove_file(&path) };
        removed.with_context(|| format!("cannot remove {}", path.display()))?;
    }
    Ok(())
}
