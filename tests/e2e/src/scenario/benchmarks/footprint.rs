//! Measures the CPU and memory use of the brokers' coordinator sidecar under a real kubelet, and checks that starving
//! the sidecar of CPU causes no master election.

use std::collections::BTreeSet;
use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use nix::unistd::Pid;
use serde_json::json;

use crate::kubelet::container::peak_memory;
use crate::kubelet::observer::container_pids;
use crate::node::cgroup::CpuCgroup;
use crate::release::Release;
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measurements;
use crate::scenario::durability::controllers::{ensure_no_election, group_state};
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::security::accounts::{self, ADMIN_CREDENTIALS};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "coordinator-footprint",
    description: "real nodes, TLS and ACL: the coordinator's memory and CPU, no zombies, and no election under full load \
            or CPU starvation",
    tools: &[ROCKETMQ_5, Tool::RealNodes],
    run,
};

const ACL_TLS_VALUES: &str = "acl.adminSecret=rocketmq-admin,tls.enabled=true,tls.issuer=company";

/// The peak RSS budget of one coordinator sidecar.
const MAX_SIDECAR_MEBIBYTES: u64 = 96;
/// The average CPU budget of one coordinator sidecar.
const MAX_SIDECAR_MILLICORES: f64 = 15.0;
/// The CPU limit of each sidecar during the starvation phase.
const STARVED_MILLICORES: u32 = 1;

/// The length of each phase: warm-up, measurement, full load and starvation.
const PHASE_DURATION: Duration = Duration::from_mins(1);
/// How long to watch for an election after CPU throttling ends. The sidecar must not act on stale observations.
const RECOVERY_TIME: Duration = Duration::from_secs(20);
const PRODUCER_COUNT: usize = 8;

/// The unit of CPU time in /proc.
const CPU_CLOCK_TICK: Duration = Duration::from_millis(10);

/// Checks the coordinator sidecars in four phases: warm-up, CPU measurement, full load and CPU starvation.
/// No phase may cause an election or a restart.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // There is one topic for the steady client, and one for each full-speed producer.
    let names: Vec<String> = (0..=PRODUCER_COUNT).map(|number| format!("load-{number}")).collect();
    let declared = format!("topics={}", names.iter().map(|name| json!({"name": name})).collect::<serde_json::Value>());
    let (release, authority) =
        accounts::install(harness, &["--set", ACL_TLS_VALUES, "--set-json", &declared], measured)?;
    topics::await_topics_created(&release)?;
    faults::await_full_group(&release)?;
    let (steady_topic, load_topics) = names.split_first().context("no topics")?;
    let traffic = Traffic::connect_to_topic(
        &release,
        steady_topic,
        &ClientKind::Secured { credentials: ADMIN_CREDENTIALS, ca_bundle: authority.certificate_pem()? },
    )?;
    traffic.await_first_message()?;
    let traffic = traffic.start_workload()?;
    let epoch = group_state(&release, BROKER_GROUP)?.master_epoch;
    let restart_counts = faults::pod_restart_counts(&release);
    let sidecars = container_processes(&release, "coordinator")?;
    sleep(PHASE_DURATION);
    let cpu_result = check_cpu_budget(&sidecars, measured);

    for topic in load_topics {
        traffic.driver().start_producing(topic, Duration::ZERO, None)?;
    }
    sleep(PHASE_DURATION);
    ensure_no_election(&release, epoch, "under full load")?;
    throttle_cpu(&sidecars)?;
    sleep(RECOVERY_TIME);
    ensure_no_election(&release, epoch, "with coordinators starved of CPU")?;
    faults::ensure_no_restart(&release, &restart_counts)?;
    traffic.stop_and_verify_load(load_topics)?;
    traffic.verify(measured)?;
    assertion::combine_checks([cpu_result, check_memory_budget(&sidecars, measured), check_no_zombies(&release)])?;
    harness.delete_release(&release)
}

/// Returns, for each broker Pod, the process IDs of the container with this name.
fn container_processes(release: &Release, name: &str) -> Result<Vec<Vec<Pid>>> {
    let mut pids_by_pod = Vec::new();
    for pod in release.pods("broker") {
        let object = release.testbed.client().get_live(&pod.object_reference())?;
        let mut statuses = object["status"]["containerStatuses"].as_array().into_iter().flatten();
        let status = statuses.find(|status| status["name"] == name);
        let uri = status.and_then(|status| status["containerID"].as_str());
        let uri = uri.with_context(|| format!("{} has no {name}", pod.name))?;
        // The URI has the form `containerd://ID`.
        let id = uri.rsplit('/').next().unwrap_or(uri);
        let pids = container_pids(&[id.to_owned()]);
        ensure!(!pids.is_empty(), "container {name} of {} has no process", pod.name);
        pids_by_pod.push(pids);
    }
    Ok(pids_by_pod)
}

/// Returns the fields of the file `stat` in a directory of /proc, starting at the third field (the process state).
pub fn read_proc_stat(directory: &str) -> Result<Vec<String>> {
    let text = fs::read_to_string(format!("{directory}/stat")).with_context(|| format!("{directory} is gone"))?;
    // The second field is the command name in parentheses, which can contain spaces.
    let after_command = text.rsplit(')').next().unwrap_or_default();
    Ok(after_command.split_whitespace().map(str::to_owned).collect())
}

/// Returns the user and system time of some processes and of their reaped children.
pub fn cpu_time(processes: &[Pid]) -> Result<Duration> {
    let mut ticks: u32 = 0;
    for process in processes {
        // Sum `utime`, `stime`, `cutime` and `cstime`: fields 14 to 17 of the file, or 11 to 14 of this list.
        for field in read_proc_stat(&format!("/proc/{process}"))?.iter().skip(11).take(4) {
            ticks += field.parse::<u32>()?;
        }
    }
    Ok(CPU_CLOCK_TICK * ticks)
}

/// Returns the user and system time in the result of [`read_proc_stat`], without that of children.
pub fn own_cpu_time(fields: &[String]) -> Result<Duration> {
    let mut ticks: u32 = 0;
    for field in fields.iter().skip(11).take(2) {
        ticks += field.parse::<u32>()?;
    }
    Ok(CPU_CLOCK_TICK * ticks)
}

/// Measures each sidecar's average CPU use for one phase, and fails if one exceeds the budget.
/// Each element of `sidecars` lists the processes of one sidecar.
fn check_cpu_budget(sidecars: &[Vec<Pid>], measured: &mut Measurements) -> Result<()> {
    let read_cpu_times = || sidecars.iter().map(|sidecar| cpu_time(sidecar)).collect::<Result<Vec<_>>>();
    let begin = Instant::now();
    let times_before = read_cpu_times()?;
    sleep(PHASE_DURATION);
    let times_after = read_cpu_times()?;
    let mut millicores: Vec<f64> = Vec::new();
    for (after, before) in times_after.into_iter().zip(times_before) {
        millicores.push(1000.0 * after.saturating_sub(before).div_duration_f64(begin.elapsed()));
    }
    let text = format!("coordinators use {millicores:.1?} millicores; the budget is {MAX_SIDECAR_MILLICORES}");
    log_note(measured, text.clone());
    Assertion::Footprint.check_budget(millicores.iter().all(|used| *used <= MAX_SIDECAR_MILLICORES), || text)
}

/// Fails if the summed peak RSS of a sidecar's processes exceeds the budget.
/// Each element of `sidecars` lists the processes of one sidecar.
fn check_memory_budget(sidecars: &[Vec<Pid>], measured: &mut Measurements) -> Result<()> {
    let mut peaks = Vec::new();
    for processes in sidecars {
        let mut total_kib: u64 = 0;
        for process in processes {
            total_kib += peak_memory(*process).with_context(|| format!("{process} has exited"))?;
        }
        peaks.push(total_kib.div_ceil(1024));
    }
    let text = format!("coordinators have a peak RSS of {peaks:?} MiB; the budget is {MAX_SIDECAR_MEBIBYTES}");
    log_note(measured, text.clone());
    Assertion::Footprint.check_budget(peaks.iter().all(|peak| *peak <= MAX_SIDECAR_MEBIBYTES), || text)
}

/// Limits each sidecar to `STARVED_MILLICORES` for one phase. Fails if no sidecar was throttled.
fn throttle_cpu(sidecars: &[Vec<Pid>]) -> Result<()> {
    let cgroups = sidecars.iter().map(|sidecar| CpuCgroup::from_process(sidecar[0])).collect::<Result<Vec<_>>>()?;
    cgroups.iter().try_for_each(|cpu| cpu.set_limit(Some(STARVED_MILLICORES)))?;
    sleep(PHASE_DURATION);
    cgroups.iter().try_for_each(|cpu| cpu.set_limit(None))?;
    let throttled = cgroups.iter().map(CpuCgroup::throttled_periods).sum::<Result<u64>>()?;
    ensure!(throttled > 0, "a limit of {STARVED_MILLICORES} millicore throttled no coordinator");
    Ok(())
}

/// Fails if a process in a broker Pod leaves a child unreaped for two seconds.
fn check_no_zombies(release: &Release) -> Result<()> {
    let containers = [container_processes(release, "broker")?, container_processes(release, "coordinator")?].concat();
    let parents: Vec<String> = containers.iter().flatten().map(Pid::to_string).collect();
    let before = zombie_children(&parents)?;
    sleep(Duration::from_secs(2));
    let count = zombie_children(&parents)?.intersection(&before).count();
    Assertion::Footprint.check(count == 0, || format!("the broker Pods have {count} zombie processes"))
}

/// Returns the zombie processes whose parent has one of these PIDs.
fn zombie_children(parents: &[String]) -> Result<BTreeSet<Pid>> {
    let mut zombies = BTreeSet::new();
    for entry in fs::read_dir("/proc")?.flatten() {
        let Ok(number) = entry.file_name().to_string_lossy().parse::<i32>() else { continue };
        let process = Pid::from_raw(number);
        let Ok(fields) = read_proc_stat(&format!("/proc/{process}")) else { continue };
        let (state, parent) = (&fields[0], &fields[1]);
        if state == "Z" && parents.contains(parent) {
            zombies.insert(process);
        }
    }
    Ok(zombies)
}
