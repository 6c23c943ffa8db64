//! Startup, liveness and readiness probes. TCP probes run ten times as often as the manifest specifies.
//!
//! TCP liveness and readiness probes therefore also fail ten times sooner. Startup probes keep their total timeout,
//! because a dozen JVMs on two cores start as slowly as one broker with a full disk.

use std::fs::File;
use std::net::{IpAddr, SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use nix::sched::{CloneFlags, setns};
use nix::sys::signal::{Signal, kill};

use super::container::{ExecHandle, first_child_pid};
use super::spec;

/// The factor by which initial delays and TCP probe periods are shortened.
pub const PROBE_SPEEDUP_FACTOR: u32 = 10;

/// The probe results of one container, shared with the probing thread.
#[derive(Debug, Default)]
pub struct ProbeResults {
    /// The startup probe has succeeded, or there is none.
    pub started: AtomicBool,
    /// The readiness probe succeeds, or the container has started and has no readiness probe.
    pub ready: AtomicBool,
    /// The startup or liveness probe has reached its failure threshold.
    pub failed: AtomicBool,
    shutdown: AtomicBool,
}

/// The thread that probes one container. Dropping this stops it.
#[derive(Debug)]
pub struct Prober {
    results: Arc<ProbeResults>,
}

/// The container to probe.
#[derive(Debug)]
pub struct ProbeTarget {
    /// The Pod's network namespace. Probes run inside it, so that a network partition does not fail them: a real
    /// kubelet is on the same node.
    pub netns_path: PathBuf,
    /// The address of the Pod.
    pub address: IpAddr,
    /// The handle that runs the commands of exec probes in the container.
    pub exec_handle: ExecHandle,
}

impl Prober {
    /// Starts probing a container.
    pub fn start(container: &spec::Container, target: ProbeTarget) -> Result<Self> {
        let results = Arc::new(ProbeResults::default());
        let probes = Probes {
            startup: ProbeRunner::new(container.startup_probe.as_ref(), container)?
                .map(ProbeRunner::with_scaled_failure_threshold),
            liveness: ProbeRunner::new(container.liveness_probe.as_ref(), container)?,
            readiness: ProbeRunner::new(container.readiness_probe.as_ref(), container)?,
        };
        let shared = Arc::clone(&results);
        thread::spawn(move || probes.run_until_shutdown(&target, &shared));
        Ok(Self { results })
    }

    /// Returns the current results.
    pub fn results(&self) -> &ProbeResults {
        &self.results
    }
}

impl Drop for Prober {
    fn drop(&mut self) {
        self.results.shutdown.store(true, Ordering::Relaxed);
    }
}

struct Probes {
    startup: Option<ProbeRunner>,
    liveness: Option<ProbeRunner>,
    readiness: Option<ProbeRunner>,
}

/// Runs a probe if it is due, and returns whether it has passed. An absent probe always passes.
/// Returns `None` if the probe was not due, or has not reached its success or failure threshold.
fn run_optional_probe(runner: Option<&mut ProbeRunner>, target: &ProbeTarget) -> Option<bool> {
    match runner {
        Some(runner) => runner.run_if_due(target),
        None => Some(true),
    }
}

/// A probe with its counts of consecutive successes and failures.
struct ProbeRunner {
    probe: spec::Probe,
    /// The port of a TCP probe, or `None` for an exec probe.
    port: Option<u16>,
    next_run_at: Instant,
    successes: u32,
    failures: u32,
}

impl ProbeRunner {
    /// Returns `None` if the container has no such probe. Fails for a probe that is neither TCP nor exec.
    fn new(probe: Option<&spec::Probe>, container: &spec::Container) -> Result<Option<Self>> {
        let Some(probe) = probe.cloned() else { return Ok(None) };
        let port = match &probe.tcp_socket {
            None => None,
            Some(socket) => {
                Some(container.resolve_port(&socket.port).context("a probe names a port that is not there")?)
            }
        };
        if port.is_none() && probe.exec.is_none() {
            bail!("container {} has a probe that is neither tcpSocket nor exec", container.name);
        }
        let next_run_at = Instant::now() + shortened_delay(probe.initial_delay_seconds);
        Ok(Some(Self { probe, port, next_run_at, successes: 0, failures: 0 }))
    }

    /// Multiplies the failure threshold by `PROBE_SPEEDUP_FACTOR`, to compensate for the shortened probe period.
    fn with_scaled_failure_threshold(mut self) -> Self {
        self.probe.failure_threshold = self.probe.failure_threshold.saturating_mul(PROBE_SPEEDUP_FACTOR);
        self
    }

    /// Runs the probe if it is due. Returns `Some(true)` at the success threshold and `Some(false)` at the failure
    /// threshold. Returns `None` if the probe was not due or is below the threshold.
    fn run_if_due(&mut self, target: &ProbeTarget) -> Option<bool> {
        if Instant::now() < self.next_run_at {
            return None;
        }
        let healthy = self.is_healthy(target);
        // Exec probes keep the manifest's period, because their commands may have side effects.
        let period = Duration::from_secs(self.probe.period_seconds.into());
        let is_tcp_probe = self.port.is_some();
        self.next_run_at = Instant::now() + if is_tcp_probe { period / PROBE_SPEEDUP_FACTOR } else { period };
        if healthy {
            self.successes += 1;
            self.failures = 0;
            (self.successes >= self.probe.success_threshold).then_some(true)
        } else {
            self.failures += 1;
            self.successes = 0;
            (self.failures >= self.probe.failure_threshold).then_some(false)
        }
    }

    fn is_healthy(&self, target: &ProbeTarget) -> bool {
        let timeout = Duration::from_secs(self.probe.timeout_seconds.into());
        if let Some(port) = self.port {
            return TcpStream::connect_timeout(&SocketAddr::new(target.address, port), timeout).is_ok();
        }
        let command = self.probe.exec.as_ref().and_then(|exec| target.exec_handle.exec(&exec.command));
        command.is_some_and(|mut command| succeeds_within(&mut command, timeout))
    }
}

/// Runs `command`, and returns true if it exits successfully before `timeout`. Kills it after the timeout.
fn succeeds_within(command: &mut Command, timeout: Duration) -> bool {
    let Ok(mut child) = command.stdout(std::process::Stdio::null()).stderr(std::process::Stdio::null()).spawn() else {
        return false;
    };
    let start = Instant::now();
    while start.elapsed() < timeout {
        match child.try_wait() {
            Ok(Some(status)) => return status.success(),
            Ok(None) => thread::sleep(Duration::from_millis(20)),
            Err(_) => break,
        }
    }
    // Kill the child of `nsenter`, which forwards no signals. An orphaned probe would block Pod termination.
    match first_child_pid(child.id()) {
        Some(probe_process) => drop(kill(probe_process, Signal::SIGKILL)),
        None => drop(child.kill()),
    }
    let _ = child.wait();
    false
}

impl Probes {
    /// Enters the Pod's network namespace and probes until shutdown. If it cannot enter, the container counts as
    /// failed.
    fn run_until_shutdown(mut self, target: &ProbeTarget, results: &ProbeResults) {
        let entered = File::open(&target.netns_path).is_ok_and(|file| setns(file, CloneFlags::CLONE_NEWNET).is_ok());
        if !entered {
            results.failed.store(true, Ordering::Relaxed);
            return;
        }
        while !results.shutdown.load(Ordering::Relaxed) {
            self.run_once(target, results);
            thread::sleep(Duration::from_millis(50));
        }
    }

    /// Runs the probes that are due. Readiness and liveness probes run only after the startup probe has passed. An
    /// absent probe counts as passed.
    fn run_once(&mut self, target: &ProbeTarget, results: &ProbeResults) {
        if !results.started.load(Ordering::Relaxed) {
            let Some(passed) = run_optional_probe(self.startup.as_mut(), target) else { return };
            record_startup_result(&results.started, &results.failed, passed);
            if !results.started.load(Ordering::Relaxed) {
                return;
            }
        }
        if let Some(ready) = run_optional_probe(self.readiness.as_mut(), target) {
            results.ready.store(ready, Ordering::Relaxed);
        }
        let has_failed_liveness = run_optional_probe(self.liveness.as_mut(), target) == Some(false);
        if has_failed_liveness {
            results.failed.store(true, Ordering::Relaxed);
        }
    }
}

/// Sets `started` if the startup probe has passed, and `failed` otherwise.
fn record_startup_result(started: &AtomicBool, failed: &AtomicBool, passed: bool) {
    let flag = if passed { started } else { failed };
    flag.store(true, Ordering::Relaxed);
}

fn shortened_delay(seconds: u32) -> Duration {
    Duration::from_secs(seconds.into()) / PROBE_SPEEDUP_FACTOR
}
