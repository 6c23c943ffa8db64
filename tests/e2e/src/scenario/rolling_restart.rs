//! A rolling restart of every server, as in an upgrade.

use std::collections::BTreeSet;

use anyhow::Result;

use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario};
use crate::plane::Rollouts;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "rolling-restart",
    about: "kubectl rollout restart of every server: they exit on SIGTERM one at a time, and no message is lost",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "masters-rolled",
    "controller mode on 5.5.0: a rolling restart under load, as on Kubernetes before 1.37; it waits for a broker \
         that is down",
);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let world = &release.world;
    let before: BTreeSet<String> = release.pods("broker").iter().map(|pod| pod.uid.clone()).collect();
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let is_five = !release.pods("controller").is_empty();
    if is_five {
        world.plane.roll_out(&world.tools.kubernetes, Rollouts::Older)?;
        one_is_down(release, &mut traffic)?;
    }
    for part in ["namesrv", "controller", "broker"] {
        if release.pods(part).is_empty() {
            continue;
        }
        traffic.fault(&format!("rollout restart of {part}"))?;
        faults::restart(release, part)?;
        traffic.flows()?;
    }
    faults::whole(release, GROUP, 3)?;
    traffic.flows()?;
    world.plane.roll_out(&world.tools.kubernetes, Rollouts::Usual)?;
    let text = format!("the client after its own retries: {}", traffic.errors()?);
    say(&text);
    measured.notes.push(text);
    let left = release.pods("broker").into_iter().filter(|pod| before.contains(&pod.uid)).count();
    Assertion::Ready.check(left == 0, || format!("{left} brokers were not restarted"))?;
    // RocketMQ 5.5.0 leaves the `abort` file if a message arrives during shutdown. The next start then rechecks the
    // last files.
    let may_abort = is_five;
    for uid in &before {
        let ended = world.kubelet.ended(uid);
        let is_clean = ended.as_ref().is_some_and(|ended| ended.exit_code == 143 && (may_abort || !ended.left_abort));
        Assertion::CleanStop.check(is_clean, || format!("a broker ended like this: {ended:?}"))?;
    }
    traffic.settle(measured)
}

/// Checks that the restart procedure of docs/modes.md blocks while a broker is down, and that sending continues.
fn one_is_down(release: &Release, traffic: &mut Traffic) -> Result<()> {
    let missing = release.pod(&format!("{GROUP}-0"))?;
    traffic.fault(&format!("{} is down, and a restart waits for it", missing.name))?;
    missing.hold();
    missing.kill();
    Assertion::Rollout.holds_if(faults::is_waited_for(release, "broker"))?;
    traffic.flows()?;
    missing.release();
    Ok(())
}
