//! Under full load with half of the CPUs busy, slowness causes no failover, and a switchover loses no message.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::Result;
use serde_json::json;

use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::durability::controllers::{ensure_no_election, group_state};
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "full-load",
    description: "controller mode on 5.5.0: ten minutes of full load with half of the CPUs busy cause no election; then \
            masters are stopped",
    tools: &[ROCKETMQ_5],
    run,
};

/// How long the cluster must run under load without an election, before the test stops masters.
const LOAD_TIME: Duration = Duration::from_mins(10);
const PRODUCER_COUNT: usize = 16;
const MASTER_STOP_COUNT: usize = 3;

/// Runs at full load with half of the CPUs busy, which must cause no election. Then stops masters under that load,
/// and checks that no acknowledged message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    let initial_epoch = group_state(release, BROKER_GROUP)?.master_epoch;
    let load_topics = traffic.start_load(BROKER_GROUP, PRODUCER_COUNT)?;
    log_progress(&format!("{PRODUCER_COUNT} more senders without a pause"));
    let is_busy = AtomicBool::new(true);
    let result = thread::scope(|scope| {
        // Keep half of the CPUs busy with spinning threads.
        for _ in 0..thread::available_parallelism().map_or(1, |cores| cores.get().div_ceil(2)) {
            scope.spawn(|| {
                while is_busy.load(Ordering::Relaxed) {
                    std::hint::spin_loop();
                }
            });
        }
        thread::sleep(LOAD_TIME);
        let result = ensure_no_election(release, initial_epoch, "under full load")
            .and_then(|()| stop_masters(release, &mut traffic));
        is_busy.store(false, Ordering::Relaxed);
        result
    });
    result?;
    let sent = traffic.stop_and_verify_load(&load_topics)?;
    let text = format!("{sent} messages beside the counted ones");
    log_progress(&text);
    measured.notes.push(text);
    faults::await_full_group(release)?;
    traffic.verify(measured)
}

/// Stops the master repeatedly. Under load, the old master takes longer to learn that it has been replaced.
fn stop_masters(release: &Release, traffic: &mut Traffic) -> Result<()> {
    for _ in 0..MASTER_STOP_COUNT {
        traffic.await_acknowledgements()?;
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        traffic.record_fault(&format!("SIGTERM {}", master.name))?;
        release.testbed.client().delete(&master.object_reference(), &json!({}))?;
        faults::await_replacement(release, &master)?;
        faults::await_full_group(release)?;
    }
    traffic.await_acknowledgements()
}
