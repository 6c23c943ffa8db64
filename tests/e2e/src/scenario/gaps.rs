//! Measures how long producers pause after each kind of master failure. docs/modes.md reports these numbers.

use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::controllers::leading;
use super::mutants::manifests::{at, broker_pod, remove, remove_argument};
use super::stage::{GROUP, Stage, boot};
use super::traffic::{From, LONGEST_GAP, Traffic};
use super::{Extent, FIVE, Scenario, faults, throughput};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

pub const TWO_COPIES: Scenario = Scenario {
    name: "gaps",
    about: "controller mode on 5.5.0: the median pause in sending when the master is killed, stopped, or disconnected \
            with or without the leader controller",
    extent: Extent::All,
    tools: &[FIVE],
    run: |stage, measured| run(stage, &[], measured),
};

pub const ONE_COPY: Scenario = Scenario {
    name: "gaps-one-copy",
    about: "`gaps` with acknowledge: oneCopy",
    extent: Extent::All,
    tools: &[FIVE],
    run: |stage, measured| run(stage, &["--set", "broker.acknowledge=oneCopy"], measured),
};

pub const BESIDE_STOCK: Scenario = Scenario {
    name: "gaps-beside-stock",
    about: "the benchmark of `cargo xtask bench --cluster`: throughput and gaps, compared with an equally durable \
            stock configuration",
    extent: Extent::Named,
    tools: &[FIVE],
    run: beside_stock,
};

/// The gap limit for stock brokers and default clients, for which `rmq` promises nothing.
pub(super) const UNTUNED_GAP: Duration = Duration::from_mins(5);

/// The budget for throughput, as a share of the stock configuration's.
const LEAST_THROUGHPUT: f64 = 0.95;

/// The broker and controller config keys that `rmq` sets to shorten failover.
const TUNED: [&str; 12] = [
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

const ROUNDS: usize = 5;

/// Longer than the controllers' timeout for an unresponsive master.
const CUT: Duration = Duration::from_secs(20);

/// The TTL of Java's DNS cache. Within this time, clients connect to a restarted broker at its old address.
pub(super) const REMEMBERED: Duration = Duration::from_secs(30);

/// Injects a master failure and then undoes it.
pub(super) type End = fn(&Release, &mut Measured) -> Result<()>;

const STOPPED: (&str, End) = ("SIGTERM", stopped);
const CUT_OFF: (&str, End) = ("cut off", cut_off);
const CUT_OFF_BOTH: (&str, End) = ("cut off with the leading controller", cut_off_both);
const KILLED: (&str, End) = ("kill -9", killed);

/// The kill comes last, because a Pod's earlier crash would be mistaken for an unclean stop.
pub(super) const ENDS: [(&str, End); 4] = [STOPPED, CUT_OFF, CUT_OFF_BOTH, KILLED];

fn run(stage: &mut Stage, arguments: &[&str], measured: &mut Measured) -> Result<()> {
    let release = stage.own("gaps", arguments, measured)?;
    end_masters(&release, &ENDS, LONGEST_GAP, measured)?;
    stage.end(&release)
}

fn beside_stock(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let tuned = stage.own("rmq", &[], measured)?;
    let stock = Release::install_changed(&stage.world, "stock", &[], |objects| untune(objects))?;
    boot(&stock, measured)?;
    let ratio = throughput::ratio(&tuned, &stock, measured)?;
    for release in [&stock, &tuned] {
        note(measured, format!("{}:", release.namespace));
        end_masters(release, &[STOPPED, KILLED], UNTUNED_GAP, measured)?;
        stage.end(release)?;
    }
    Assertion::Rate.check(ratio >= LEAST_THROUGHPUT, || {
        format!("throughput is {ratio:.2} of the stock configuration; the budget is {LEAST_THROUGHPUT}")
    })
}

/// Removes what `rmq` adds to a stock cluster: tuned keys, the coordinator, the agent, its probes and the switchover.
fn untune(objects: &mut [Value]) -> Result<()> {
    for (_, text) in objects.iter_mut().filter_map(|object| object.get_mut("data")?.as_object_mut()).flatten() {
        if let Some(old) = text.as_str() {
            let is_stock = |line: &&str| TUNED.iter().all(|key| line.split('=').next() != Some(key));
            *text = old.lines().filter(is_stock).flat_map(|line| [line, "\n"]).collect::<String>().into();
        }
    }
    at(broker_pod(objects)?, "/containers")?.as_array_mut().context("no containers")?.truncate(1);
    let container = at(broker_pod(objects)?, "/containers/0")?;
    remove_argument(container, "-javaagent:")?;
    for probe in ["livenessProbe", "readinessProbe"] {
        container[probe] = json!({"tcpSocket": {"port": 10911}});
    }
    if container["startupProbe"]["exec"].is_object() {
        remove(&mut container["startupProbe"], "exec")?;
        container["startupProbe"]["tcpSocket"] = json!({"port": 10911});
    }
    remove(container, "lifecycle")
}

fn end_masters(release: &Release, ends: &[(&str, End)], limit: Duration, measured: &mut Measured) -> Result<()> {
    for (name, end) in ends {
        let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
        traffic.longest_gap = limit;
        for _ in 0..ROUNDS {
            traffic.flows()?;
            traffic.fault(name)?;
            end(release, measured)?;
            faults::whole(release, GROUP, 3)?;
            std::thread::sleep(REMEMBERED);
        }
        traffic.flows()?;
        let before = measured.faults.len();
        traffic.settle(measured)?;
        let gaps = measured.faults.iter().skip(before).map(|fault| fault.gap.0).collect();
        note_gaps(measured, name, gaps);
    }
    Ok(())
}

/// Sorts the values and returns their median.
pub(super) fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or_default()
}

pub(super) fn note_gaps(measured: &mut Measured, name: &str, mut gaps: Vec<f64>) {
    let median = median(&mut gaps);
    note(measured, format!("{name}: a median of {median:.1} s without an acknowledgement, of {gaps:.1?}"));
}

pub(super) fn note(measured: &mut Measured, text: String) {
    say(&text);
    measured.notes.push(text);
}

fn killed(release: &Release, _: &mut Measured) -> Result<()> {
    let (_, pod) = faults::leader(release, GROUP)?;
    faults::kill_and_await_restart(release, &pod)
}

fn stopped(release: &Release, measured: &mut Measured) -> Result<()> {
    let (_, pod) = faults::leader(release, GROUP)?;
    faults::stop_and_await_successor(release, &pod, measured).map(drop)
}

fn cut_off(release: &Release, _: &mut Measured) -> Result<()> {
    let (leader, pod) = faults::leader(release, GROUP)?;
    let host = pod.host()?;
    host.cut()?;
    faults::other_leader(release, GROUP, &leader)?;
    std::thread::sleep(CUT);
    host.mend()
}

fn cut_off_both(release: &Release, _: &mut Measured) -> Result<()> {
    let (leader, pod) = faults::leader(release, GROUP)?;
    let (_, controller) = leading(release)?;
    let hosts = [pod.host()?, controller.host()?];
    hosts.iter().try_for_each(|host| host.cut())?;
    faults::other_leader(release, GROUP, &leader)?;
    std::thread::sleep(CUT);
    hosts.iter().try_for_each(|host| host.mend())
}
