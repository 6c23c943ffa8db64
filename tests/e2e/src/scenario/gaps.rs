//! Measures how long producers pause after each kind of master failure. docs/measurements.md has the numbers.

use std::time::Duration;

use anyhow::Result;
use serde_json::Value;

use super::controllers::leader_controller;
use super::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready};
use super::traffic::{ClientKind, MAX_SEND_GAP, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::testbed::BROKERS_PER_GROUP;

pub const ACK_TWO_COPIES: Scenario = Scenario {
    name: "gaps",
    description: "controller mode on 5.5.0: the median pause in sending when the master is killed, stopped, or disconnected \
            with or without the leader controller",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, &[], measured),
};

pub const ACK_ONE_COPY: Scenario = Scenario {
    name: "gaps-one-copy",
    description: "`gaps` with acknowledge: oneCopy",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, &["--set", "broker.acknowledge=oneCopy"], measured),
};

pub const UNTUNED_BENCHMARK: Scenario = Scenario {
    name: "gaps-beside-stock",
    description: "the pauses in sending, compared with an equally durable stock configuration",
    tier: RunTier::Named,
    tools: &[ROCKETMQ_5],
    run: compare_with_untuned,
};

/// The longest allowed pause in sending with untuned brokers or default clients. `rmq` promises no limit for them.
pub(super) const MAX_UNTUNED_SEND_GAP: Duration = Duration::from_mins(5);

/// The broker and controller config keys that `rmq` sets to shorten failover.
const FAILOVER_TUNING_KEYS: [&str; 12] = [
    "checkSyncStateSetPeriod",
    "haHousekeepingInterval",
    "haMaxTimeSlaveNotCatchup",
    "haSendHeartbeatInterval",
    "registerBrokerTimeoutMills",
    "registerNameServerPeriod",
    "scanInactiveMasterInterval",
    "scanNotActiveBrokerInterval",
    "syncControllerMetadataPeriod",
    "timerFlushIntervalMs",
    "transactionMetricFlushInterval",
    "waitTimeMillsInSendQueue",
];

/// How often each fault is injected.
const ROUNDS: usize = 5;

/// How long the master stays disconnected: longer than the controllers' timeout for an unresponsive master.
const PARTITION_TIME: Duration = Duration::from_secs(20);

/// The TTL of Java's DNS cache. Within this time, clients connect to a restarted broker at its old address.
pub(super) const DNS_CACHE_TTL: Duration = Duration::from_secs(30);

/// Injects a master failure, and then lets the failed broker recover.
pub(super) type MasterFault = fn(&Release, &mut Measurements) -> Result<()>;

/// Deleting the master's Pod gracefully, as (name in the report, injecting function).
const SIGTERM_FAULT: (&str, MasterFault) = ("SIGTERM", stop_master);
/// Disconnecting the master from the network, as (name in the report, injecting function).
const MASTER_PARTITION_FAULT: (&str, MasterFault) = ("cut off", disconnect_master);
/// Disconnecting the master and the leader controller, as (name in the report, injecting function).
const MASTER_CONTROLLER_PARTITION_FAULT: (&str, MasterFault) =
    ("cut off with the leading controller", disconnect_master_and_controller);
/// Killing the master's containers, as (name in the report, injecting function).
const SIGKILL_FAULT: (&str, MasterFault) = ("kill -9", kill_and_restart_master);

/// The master failures to measure, each with its name for the report.
/// SIGKILL must come last. Otherwise the SIGTERM fault sees the killed container and reports an unclean shutdown.
pub(super) const MASTER_FAULTS: [(&str, MasterFault); 4] =
    [SIGTERM_FAULT, MASTER_PARTITION_FAULT, MASTER_CONTROLLER_PARTITION_FAULT, SIGKILL_FAULT];

/// The two failures that forwarding cannot hide.
pub(super) const CRASH_AND_NODE_LOSS: [(&str, MasterFault); 2] = [SIGKILL_FAULT, MASTER_PARTITION_FAULT];

/// Measures the pause in sending for each of `MASTER_FAULTS`, on a cluster that is rendered with `arguments`.
fn run(harness: &mut Harness, arguments: &[&str], measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("gaps", arguments, measured)?;
    measure_send_gaps(&release, &MASTER_FAULTS, MAX_SEND_GAP, measured)?;
    harness.delete_release(&release)
}

/// Measures the pauses in sending with and without `rmq`'s failover tuning.
fn compare_with_untuned(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let tuned = harness.install_dedicated_cluster("rmq", &[], measured)?;
    let stock = ["--set", "agent.enabled=false", "--set", OPEN];
    let untuned = Release::install_modified(&harness.testbed, "stock", &stock, |objects| {
        remove_failover_tuning(objects);
        Ok(())
    })?;
    await_cluster_ready(&untuned, measured)?;
    for release in [&untuned, &tuned] {
        log_note(measured, format!("{}:", release.namespace));
        measure_send_gaps(release, &[SIGTERM_FAULT, SIGKILL_FAULT], MAX_UNTUNED_SEND_GAP, measured)?;
        harness.delete_release(release)?;
    }
    Ok(())
}

/// Removes `FAILOVER_TUNING_KEYS` from all config files.
fn remove_failover_tuning(objects: &mut [Value]) {
    let is_tuning = |line: &str| FAILOVER_TUNING_KEYS.iter().any(|key| line.split('=').next() == Some(key));
    let config_files = objects.iter_mut().filter_map(|object| object.get_mut("data")?.as_object_mut()).flatten();
    for (_, text) in config_files {
        if let Some(old) = text.as_str() {
            let kept_lines = old.lines().filter(|line| !is_tuning(line));
            *text = kept_lines.flat_map(|line| [line, "\n"]).collect::<String>().into();
        }
    }
}

/// Injects each named fault `ROUNDS` times, and reports the median pause in sending. No pause may exceed `max_gap`.
fn measure_send_gaps(
    release: &Release,
    master_faults: &[(&str, MasterFault)],
    max_gap: Duration,
    measured: &mut Measurements,
) -> Result<()> {
    for (name, inject) in master_faults {
        let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
        traffic.max_send_gap = max_gap;
        for _ in 0..ROUNDS {
            traffic.await_acknowledgements()?;
            traffic.record_fault(name)?;
            inject(release, measured)?;
            faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
            std::thread::sleep(DNS_CACHE_TTL);
        }
        traffic.await_acknowledgements()?;
        let earlier_fault_count = measured.faults.len();
        traffic.verify(measured)?;
        let gap_seconds = measured.faults.iter().skip(earlier_fault_count).map(|fault| fault.gap.0).collect();
        report_median_gap(measured, name, gap_seconds);
    }
    Ok(())
}

/// Sorts the values and returns their median.
pub(super) fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or_default()
}

/// Logs and records the median pause in sending. `gaps` are in seconds, and `name` identifies the fault.
pub(super) fn report_median_gap(measured: &mut Measurements, name: &str, mut gaps: Vec<f64>) {
    let median_gap = median(&mut gaps);
    log_note(measured, format!("{name}: a median of {median_gap:.1} s without an acknowledgement, of {gaps:.1?}"));
}

/// Logs `text`, and adds it to the scenario's report.
pub(super) fn log_note(measured: &mut Measurements, text: String) {
    log_progress(&text);
    measured.notes.push(text);
}

fn kill_and_restart_master(release: &Release, _: &mut Measurements) -> Result<()> {
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    faults::kill_and_await_restart(release, &pod)
}

fn stop_master(release: &Release, measured: &mut Measurements) -> Result<()> {
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    faults::stop_and_await_replacement(release, &pod, measured).map(drop)
}

pub(super) fn disconnect_master(release: &Release, _: &mut Measurements) -> Result<()> {
    let (master_address, pod) = faults::await_master(release, BROKER_GROUP)?;
    let host = pod.host()?;
    host.disconnect()?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    std::thread::sleep(PARTITION_TIME);
    host.reconnect()
}

/// Disconnects the master and the leader controller. Reconnects both `PARTITION_TIME` after the failover.
fn disconnect_master_and_controller(release: &Release, _: &mut Measurements) -> Result<()> {
    let (master_address, pod) = faults::await_master(release, BROKER_GROUP)?;
    let (_, controller) = leader_controller(release)?;
    let hosts = [pod.host()?, controller.host()?];
    hosts.iter().try_for_each(|host| host.disconnect())?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    std::thread::sleep(PARTITION_TIME);
    hosts.iter().try_for_each(|host| host.reconnect())
}
