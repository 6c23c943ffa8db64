//! The master's virtual machine pauses, as during a snapshot or a live migration.

use std::thread::sleep;
use std::time::Duration;

use anyhow::Result;

use super::controllers::group_state;
use super::gaps::MAX_UNTUNED_SEND_GAP;
use super::harness::{BROKER_GROUP, Harness};
use super::message_kinds::{start_mixed_traffic, stop_and_verify_delivery};
use super::traffic::{ClientKind, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::combine_checks;
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "master-paused",
    description: "controller mode on 5.5.0: the master's machine pauses 20 times for 5 to 20 s; no message is lost",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run,
};

/// Most pauses end after the coordinator's election, and before the controllers' timeout of 10 s.
const PAUSE_SECONDS: [u64; 20] = [6, 7, 8, 9, 12, 5, 6, 7, 8, 15, 6, 7, 9, 6, 20, 7, 6, 8, 10, 7];

/// Open transactions would triple the duration: they delay the old master's demotion until its coordinator restarts it.
const MESSAGE_KINDS: [&str; 4] = ["normal", "delayed", "timer", "retried"];

/// A resumed broker can register a queued heartbeat on a closed connection, and then lists that consumer twice. Some
/// queues have no reader until the entry expires (120 s), the broker scans (10 s) and the client rebalances (20 s).
const DELIVERY_TIMEOUT: Duration = Duration::from_mins(3);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("paused", &[], measured)?;
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    let clients = start_mixed_traffic(&release, &MESSAGE_KINDS)?;
    // A client with default settings still sends to the old master when it resumes.
    let mut with_old_routes = Traffic::start(&release, BROKER_GROUP, &ClientKind::with_defaults(&release))?;
    with_old_routes.max_send_gap = MAX_UNTUNED_SEND_GAP;
    for seconds in PAUSE_SECONDS {
        // Clients must have found the current master.
        sleep(Duration::from_secs(5));
        pause_master(&release, Duration::from_secs(seconds))?;
        sleep(Duration::from_secs(2));
        faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    }
    measured.notes.push(format!("master epoch {}", group_state(&release, BROKER_GROUP)?.master_epoch));
    combine_checks([stop_and_verify_delivery(&clients, DELIVERY_TIMEOUT, measured), with_old_routes.verify(measured)])?;
    harness.delete_release(&release)
}

/// Stops the processes of the master's Pod and disconnects it, then resumes both.
fn pause_master(release: &Release, duration: Duration) -> Result<()> {
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    log_progress(&format!("{} pauses for {} s", pod.name, duration.as_secs()));
    let host = pod.host()?;
    pod.set_frozen(true);
    // The kubelet sends the signal at its next poll. Until the disconnection, sends queue up in the sockets.
    sleep(Duration::from_millis(300));
    host.disconnect()?;
    sleep(duration);
    host.reconnect()?;
    pod.set_frozen(false);
    Ok(())
}
