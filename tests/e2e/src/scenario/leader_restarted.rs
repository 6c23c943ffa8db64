//! Masters are stopped or killed until a restarted broker becomes master again and is killed too.

use std::collections::BTreeSet;

use anyhow::{Result, bail};

use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario};
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "leader-restarted",
    about: "masters are stopped or killed and restart, until a restarted broker is master again and is killed too",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "master-restarted",
    "controller mode on 5.5.0: masters are stopped or killed until a restarted broker is master again and is \
         killed too",
);

/// In a group of three, some broker is master for the second time by the fourth failure.
const ROUNDS: usize = 4;

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let mut came_back = BTreeSet::new();
    for round in 0..ROUNDS {
        traffic.flows()?;
        let (_, pod) = faults::leader(release, GROUP)?;
        let again = !came_back.insert(pod.name.clone());
        if round == 0 {
            traffic.fault(&format!("SIGTERM {}", pod.name))?;
            faults::stop_and_await_successor(release, &pod, measured)?;
        } else {
            traffic.fault(&format!("kill -9 {}{}", pod.name, if again { ", which had come back" } else { "" }))?;
            faults::kill_and_await_restart(release, &pod)?;
        }
        traffic.flows()?;
        faults::whole(release, GROUP, 3)?;
        if again {
            return traffic.settle(measured);
        }
    }
    bail!("no broker led twice within {ROUNDS} failures of a group of three")
}
