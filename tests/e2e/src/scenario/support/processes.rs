//! Reads the resource use of the Pods' processes on simulated nodes.

use std::collections::BTreeMap;
use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use nix::unistd::Pid;

use crate::kubelet::pods::PodHandle;
use crate::release::Release;
use crate::scenario::benchmarks::footprint::{own_cpu_time, read_proc_stat};

/// Returns the process of a Pod's main container.
pub fn main_process(pod: &PodHandle) -> Result<Pid> {
    let process = pod.snapshot().exec_handle.and_then(|handle| handle.main_pid());
    process.with_context(|| format!("{} has no process", pod.name))
}

/// Returns the JVMs of a Pod's other containers, which share the network namespace of its main container.
pub fn sidecar_jvms(pod: &PodHandle) -> Result<Vec<Pid>> {
    let main = main_process(pod)?;
    let network = fs::read_link(format!("/proc/{main}/ns/net"))?;
    let mut sidecars = Vec::new();
    for process in numbered_entries("/proc")? {
        let is_java = fs::read_to_string(format!("/proc/{process}/comm")).is_ok_and(|name| name == "java\n");
        let is_in_pod = fs::read_link(format!("/proc/{process}/ns/net")).is_ok_and(|other| other == network);
        if is_java && is_in_pod && process != main {
            sidecars.push(process);
        }
    }
    Ok(sidecars)
}

/// Returns the entries of a directory in /proc that are numbers.
pub fn numbered_entries(directory: &str) -> Result<Vec<Pid>> {
    let entries = fs::read_dir(directory).with_context(|| format!("cannot list {directory}"))?;
    Ok(entries.flatten().filter_map(|entry| entry.file_name().to_str()?.parse().ok()).map(Pid::from_raw).collect())
}

/// The CPU use of the brokers, in cores.
pub struct BrokerCpu {
    /// The use of the busiest broker.
    pub process: f64,
    /// The use of the busiest thread, which `thread_name` names with its Pod.
    pub thread: f64,
    pub thread_name: String,
}

impl BrokerCpu {
    /// Without clients, no thread needs a twentieth of a core. On a busy machine, a spinning one gets far less than one.
    pub fn is_spinning(&self) -> bool {
        self.thread >= 0.2
    }
}

/// Watches the running brokers' threads for some time.
pub fn measure_broker_cpu(release: &Release, duration: Duration) -> Result<BrokerCpu> {
    measure_threads(release, "", duration)
}

/// Like [`measure_broker_cpu`], but counts only the threads whose name has this prefix.
pub fn measure_threads(release: &Release, prefix: &str, duration: Duration) -> Result<BrokerCpu> {
    let begin = Instant::now();
    let before = thread_times(release)?;
    sleep(duration);
    let after = thread_times(release)?;
    let elapsed = begin.elapsed();

    let mut cpu = BrokerCpu { process: 0.0, thread: 0.0, thread_name: String::new() };
    for (pod, threads) in after {
        let mut total = 0.0;
        for (thread, time) in threads {
            let name = fs::read_to_string(format!("/proc/{thread}/comm")).unwrap_or_default();
            if !name.starts_with(prefix) {
                continue;
            }
            let earlier = before.get(&pod).and_then(|threads| threads.get(&thread)).copied().unwrap_or_default();
            let cores = time.saturating_sub(earlier).div_duration_f64(elapsed);
            total += cores;
            if cores > cpu.thread {
                cpu.thread = cores;
                cpu.thread_name = format!("{} in {pod}", name.trim());
            }
        }
        cpu.process = cpu.process.max(total);
    }
    Ok(cpu)
}

/// Returns the CPU time of each thread, by Pod.
fn thread_times(release: &Release) -> Result<BTreeMap<String, BTreeMap<Pid, Duration>>> {
    let mut times = BTreeMap::new();
    for pod in release.pods("broker").iter().filter(|pod| pod.snapshot().is_running) {
        let directory = format!("/proc/{}/task", main_process(pod)?);
        let mut threads = BTreeMap::new();
        for thread in numbered_entries(&directory)? {
            // A thread can end at any time.
            if let Ok(fields) = read_proc_stat(&format!("{directory}/{thread}")) {
                threads.insert(thread, own_cpu_time(&fields)?);
            }
        }
        times.insert(pod.name.clone(), threads);
    }
    Ok(times)
}
