//! Under a constant high load, no server's heap, threads or open files grow.

use std::fs;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use nix::unistd::Pid;

use crate::process::capture_stdout;
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::scenario::applications::{Applications, DELIVERY_TIMEOUT};
use crate::scenario::harness::{Harness, log_note};
use crate::scenario::processes::{main_process, numbered_entries, sidecar_jvms};
use crate::scenario::traffic::{ClientKind, unix_millis};
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "endurance",
    description: "45 minutes of high load with ACL: heap after collection, threads and open files do not grow in brokers, \
            proxies, coordinators or the ACL sync",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc")],
    run,
};

const WORKLOAD: Workload = Workload(&[
    Part(Client::Java, &["normal", "batch", "ordered", "delayed", "timer", "transactional", "retried"]),
    Part(Client::Go, &["normal", "batch"]),
    Part(Client::JavaGrpc, &["normal", "transactional", "retried"]),
    Part(Client::GoGrpc, &["normal", "simple"]),
]);

/// A consumer that fails every message can keep up with this interval.
const SEND_INTERVAL: Duration = Duration::from_millis(20);

/// Restores the default sizes of the store's files, because a broker holds a buffer for each file.
const SETTINGS: &str = "acl.sync=prune,proxy.replicas=1,broker.jvm.direct=null,broker.jvm.heap=384Mi,\
    broker.resources.limits.memory=16Gi,broker.config.mappedFileSizeCommitLog=null,broker.config.maxHashSlotNum=null,\
    broker.config.maxIndexNum=null";

/// The samples of a run. The first third is the warm-up, in which pools and caches fill.
const SAMPLES: u32 = 9;

/// A measure, and the growth between the second and the last third of a run that counts as noise.
struct Measure {
    name: &'static str,
    read: fn(&Release, Pid) -> Result<u64>,
    tolerance: u64,
}

const MEASURES: [Measure; 3] = [
    Measure { name: "KiB of heap", read: live_heap, tolerance: 1024 },
    Measure { name: "threads", read: count_threads, tolerance: 2 },
    Measure { name: "open files", read: count_open_files, tolerance: 2 },
];

/// The samples of one measure in one process.
struct Series {
    server: String,
    process: Pid,
    measure: &'static Measure,
    samples: Vec<u64>,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let declaration = WORKLOAD.declaration();
    let arguments = ["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration, "--set", SETTINGS];
    let release = harness.install_dedicated_cluster("endurance", &arguments, measured)?;
    let credentials = release.application_credentials()?;
    let java = ClientKind::with_defaults_as(&release, credentials);
    let mut applications = Applications::start_with(&release, WORKLOAD, &java, credentials, SEND_INTERVAL)?;

    let restarts = faults::pod_restart_counts(&release);
    let mut all_series = list_series(&release)?;
    let time = Duration::from_mins(harness.inputs.minutes.unwrap_or(45));
    let start_ms = unix_millis(SystemTime::now())?;
    let start = Instant::now();
    for sample in 1..=SAMPLES {
        sleep((time * sample / SAMPLES).saturating_sub(start.elapsed()));
        for series in &mut all_series {
            series.samples.push((series.measure.read)(&release, series.process).context(series.server.clone())?);
        }
    }
    let end_ms = unix_millis(SystemTime::now())?;
    let count = u64::try_from(applications.history.acknowledgement_times(&(start_ms..end_ms))?.len())?;
    log_note(measured, format!("{} messages per second for {time:?}", count * 1000 / (end_ms - start_ms)));

    let mut checks = vec![faults::ensure_no_restart(&release, &restarts)];
    for series in &all_series {
        let result = format!("{}, {}: {:?}", series.server, series.measure.name, series.samples);
        log_note(measured, result.clone());
        checks.push(Assertion::Resources.check(!has_grown(&series.samples, series.measure.tolerance), || result));
    }
    checks.push(applications.verify(DELIVERY_TIMEOUT, measured).map(drop));
    combine_checks(checks)?;
    harness.delete_release(&release)
}

fn list_series(release: &Release) -> Result<Vec<Series>> {
    let mut servers = Vec::new();
    for pod in ["broker", "proxy", "acl-sync"].into_iter().flat_map(|component| release.pods(component)) {
        servers.push((pod.name.clone(), main_process(&pod)?));
        servers.extend(sidecar_jvms(&pod)?.into_iter().map(|jvm| (format!("coordinator of {}", pod.name), jvm)));
    }
    let has_coordinators = servers.iter().any(|(name, _)| name.starts_with("coordinator"));
    Assertion::Coverage.check(has_coordinators, || "no coordinator was found".to_owned())?;

    let mut all_series = Vec::new();
    for (server, process) in servers {
        for measure in &MEASURES {
            all_series.push(Series { server: server.clone(), process, measure, samples: Vec::new() });
        }
    }
    Ok(all_series)
}

/// Compares the lowest samples, because a sample also contains the requests that are in flight.
/// Growth by less than a twentieth is noise too.
fn has_grown(samples: &[u64], tolerance: u64) -> bool {
    let mut thirds = samples.chunks(samples.len() / 3).map(|third| third.iter().copied().min().unwrap_or_default());
    let middle = thirds.nth(1).unwrap_or_default();
    thirds.next().unwrap_or_default() > middle + tolerance.max(middle / 20)
}

/// Returns the size of the reachable objects. The histogram begins with a full collection.
fn live_heap(release: &Release, process: Pid) -> Result<u64> {
    let mut jcmd = Command::new(release.testbed.tools.java_home.join("bin/jcmd"));
    let histogram = String::from_utf8(capture_stdout(jcmd.args([&process.to_string(), "GC.class_histogram"]))?)?;
    // The JVMs of a Pod share /tmp, and each has PID 1. A remaining socket would answer for the next JVM.
    fs::remove_file(format!("/proc/{process}/root/tmp/.java_pid1")).context("cannot remove the socket of jcmd")?;

    let total = histogram.lines().rfind(|line| line.starts_with("Total")).and_then(|line| line.split(' ').next_back());
    Ok(total.context("the histogram has no total")?.parse::<u64>()? / 1024)
}

fn count_threads(_: &Release, process: Pid) -> Result<u64> {
    Ok(u64::try_from(numbered_entries(&format!("/proc/{process}/task"))?.len())?)
}

/// Omits the files of the commit log and the consume queues, which stay open until their retention ends.
fn count_open_files(_: &Release, process: Pid) -> Result<u64> {
    let mut count = 0;
    for entry in fs::read_dir(format!("/proc/{process}/fd"))?.flatten() {
        let target = fs::read_link(entry.path()).unwrap_or_default().display().to_string();
        count += u64::from(!target.contains("/store/commitlog/") && !target.contains("/store/consumequeue/"));
    }
    Ok(count)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_steady_rise_is_growth_but_a_warm_up_or_a_spike_is_not() {
        assert!(has_grown(&[100, 103, 106, 109, 112, 115, 118, 121, 124], 2));
        assert!(!has_grown(&[10, 50, 90, 100, 101, 100, 160, 102, 101], 2));
    }
}
