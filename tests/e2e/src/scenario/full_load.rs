//! Under full load with half of the CPUs busy, slowness causes no failover, and a switchover loses no message.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::Result;
use serde_json::json;

use super::controllers::{known, no_election};
use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario};
use crate::progress::say;
use crate::release::Release;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "full-load",
    about: "controller mode on 5.5.0: ten minutes of full load with half of the CPUs busy cause no election; then \
            masters are stopped",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const TIME: Duration = Duration::from_mins(10);
const SENDERS: usize = 16;
const STOPS: usize = 3;

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    let before = known(release, GROUP)?.master_epoch;
    let load = traffic.load(GROUP, SENDERS)?;
    say(&format!("{SENDERS} more senders without a pause"));
    let is_busy = AtomicBool::new(true);
    let ended = thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, |cores| cores.get().div_ceil(2)) {
            scope.spawn(|| {
                while is_busy.load(Ordering::Relaxed) {
                    std::hint::spin_loop();
                }
            });
        }
        thread::sleep(TIME);
        let ended = no_election(release, before, "under full load").and_then(|()| stop_masters(release, &mut traffic));
        is_busy.store(false, Ordering::Relaxed);
        ended
    });
    ended?;
    let sent = traffic.end_load(&load)?;
    let text = format!("{sent} messages beside the counted ones");
    say(&text);
    measured.notes.push(text);
    faults::whole(release, GROUP, 3)?;
    traffic.settle(measured)
}

/// Stops the master repeatedly. Under load, the old master takes longer to learn that it has been replaced.
fn stop_masters(release: &Release, traffic: &mut Traffic) -> Result<()> {
    for _ in 0..STOPS {
        traffic.flows()?;
        let (_, master) = faults::leader(release, GROUP)?;
        traffic.fault(&format!("SIGTERM {}", master.name))?;
        release.world.client().delete(&master.object(), &json!({}))?;
        faults::successor(release, &master)?;
        faults::whole(release, GROUP, 3)?;
    }
    traffic.flows()
}
