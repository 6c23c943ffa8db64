//! Measures how long producers pause after each kind of master failure. docs/measurements.md has the numbers.

use std::time::Duration;

use anyhow::Result;
use serde_json::Value;

use crate::release::Release;
use crate::report::assertion::combine_checks;
use crate::report::measured::Measurements;
use crate::scenario::durability::controllers::leader_controller;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, figures, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "gaps",
    description: "controller mode on 5.5.0: the median pause in sending when the master is killed, stopped, or disconnected \
            with or without the leader controller",
    tools: &[ROCKETMQ_5],
    run,
};

pub const UNTUNED_BENCHMARK: Scenario = Scenario {
    name: "gaps-beside-stock",
    description: "the pauses in sending, compared with an equally durable stock configuration",
    tools: &[ROCKETMQ_5],
    run: compare_with_untuned,
};

/// The longest allowed pause in sending with untuned brokers or default clients. `rmq` promises no limit for them.
pub const MAX_UNTUNED_SEND_GAP: Duration = Duration::from_mins(5);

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
pub const DNS_CACHE_TTL: Duration = Duration::from_secs(30);

/// Injects a master failure, and then lets the failed broker recover.
pub type MasterFault = fn(&Release, &mut Measurements) -> Result<()>;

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
pub const MASTER_FAULTS: [(&str, MasterFault); 4] =
    [SIGTERM_FAULT, MASTER_PARTITION_FAULT, MASTER_CONTROLLER_PARTITION_FAULT, SIGKILL_FAULT];

/// The two failures that forwarding cannot hide.
pub const CRASH_AND_NODE_LOSS: [(&str, MasterFault); 2] = [SIGKILL_FAULT, MASTER_PARTITION_FAULT];

/// Compares the median pause for each of `MASTER_FAULTS` with the README. Injects each once more with `oneCopy`.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let stated =
        [None, Some(figures::NODE_PAUSE), Some(figures::NODE_AND_CONTROLLER_PAUSE), Some(figures::CRASH_PAUSE)];
    let mut checks = Vec::new();
    let release = harness.install_dedicated_cluster("gaps", &[], measured)?;
    for (fault, figure) in MASTER_FAULTS.into_iter().zip(stated) {
        let median = measure_pause(Traffic::start_with_idle_consumer(&release)?, fault, ROUNDS, measured)?;
        checks.extend(figure.map(|figure| figure.check_pause(fault.0, median)));
        status::expect_healthy(&release, measured)?;
    }
    check_degraded_status(&release, measured)?;
    harness.delete_release(&release)?;

    log_note(measured, "acknowledge: oneCopy".to_owned());
    let release = harness.install_dedicated_cluster("one-copy", &["--set", "broker.acknowledge=oneCopy"], measured)?;
    for fault in MASTER_FAULTS {
        measure_pause(Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?, fault, 1, measured)?;
    }
    harness.delete_release(&release)?;
    combine_checks(checks)
}

/// Keeps a killed master down until `rmq status` reports it.
fn check_degraded_status(release: &Release, measured: &mut Measurements) -> Result<()> {
    let mut traffic = Traffic::start_with_idle_consumer(release)?;
    traffic.record_fault("kill -9 without a restart")?;
    let master = faults::kill_master(release, BROKER_GROUP)?;
    traffic.await_acknowledgements()?;
    status::expect_problem(release, "RMQ803", "Degraded: producers can send, but one more broker failure", measured)?;
    master.allow_restart();
    faults::await_full_group(release)?;
    status::expect_healthy(release, measured)?;
    traffic.verify(measured)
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
        for fault in [SIGTERM_FAULT, SIGKILL_FAULT] {
            let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
            traffic.max_send_gap = MAX_UNTUNED_SEND_GAP;
            measure_pause(traffic, fault, ROUNDS, measured)?;
        }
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

/// Injects a fault repeatedly, verifies the messages, and returns the median pause in sending, in seconds.
fn measure_pause(
    mut traffic: Traffic,
    (name, inject): (&str, MasterFault),
    rounds: usize,
    measured: &mut Measurements,
) -> Result<f64> {
    for _ in 0..rounds {
        traffic.await_acknowledgements()?;
        traffic.record_fault(name)?;
        inject(traffic.release, measured)?;
        faults::await_full_group(traffic.release)?;
        std::thread::sleep(DNS_CACHE_TTL);
    }
    traffic.await_acknowledgements()?;
    let earlier_fault_count = measured.faults.len();
    traffic.verify(measured)?;
    let gap_seconds = measured.faults.iter().skip(earlier_fault_count).map(|fault| fault.gap.0).collect();
    Ok(report_median_gap(measured, name, gap_seconds))
}

/// Sorts the values and returns their median.
pub fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or_default()
}

/// Logs, records and returns the median pause in sending. `gaps` are in seconds, and `name` identifies the fault.
pub fn report_median_gap(measured: &mut Measurements, name: &str, mut gaps: Vec<f64>) -> f64 {
    let median_gap = median(&mut gaps);
    log_note(measured, format!("{name}: a median of {median_gap:.1} s without an acknowledgement, of {gaps:.1?}"));
    median_gap
}

fn kill_and_restart_master(release: &Release, _: &mut Measurements) -> Result<()> {
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    faults::kill_and_await_restart(release, &pod)
}

fn stop_master(release: &Release, measured: &mut Measurements) -> Result<()> {
    let (_, pod) = faults::await_master(release, BROKER_GROUP)?;
    faults::stop_and_await_replacement(release, &pod, measured).map(drop)
}

pub fn disconnect_master(release: &Release, _: &mut Measurements) -> Result<()> {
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
