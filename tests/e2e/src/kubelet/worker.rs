//! The thread that runs one Pod, from its binding to a node until its deletion.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use nix::sys::signal::Signal;
use serde_json::{Value, json};

use super::container::{Container, SIGKILL_EXIT_CODE, log_path};
use super::pod_sandbox::PodSandbox;
use super::pods::{PodHandle, Termination};
use super::probe::Prober;
use super::spec::{Pod, RestartPolicy};
use super::status::{CONTAINER_CREATING, ContainerState, StatusInputs, is_unready};
use super::volumes::{VolumeBuilder, parse_quantity};
use super::{SharedState, create};
use crate::control_plane::client::{has_status, is_unavailable};

/// The initial restart back-off, which doubles with each restart. A real kubelet starts at 10 s.
const INITIAL_BACK_OFF: Duration = Duration::from_secs(1);
const MAX_BACK_OFF: Duration = Duration::from_secs(30);
/// The back-off is reset after a container has run for this long.
const BACK_OFF_RESET: Duration = Duration::from_mins(1);

/// A real kubelet's back-off for a volume that cannot be mounted. It doubles with each attempt.
const INITIAL_MOUNT_BACK_OFF: Duration = Duration::from_millis(500);
const MAX_MOUNT_BACK_OFF: Duration = Duration::from_secs(122);

/// A real kubelet refreshes a Pod's ConfigMaps and Secrets every 60 to 90 s, and after a container starts or exits.
const VOLUME_REFRESH_PERIOD: Duration = Duration::from_mins(1);
/// The time until a real kubelet notices that a container has started.
const RELIST_PERIOD: Duration = Duration::from_secs(1);

/// Whether a container is listed in a Pod's `initContainers` or in its `containers`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ContainerKind {
    Init,
    Regular,
}

/// The simulated kubelet's state for one Pod. It starts, restarts and stops the containers, and reports the status.
pub(super) struct PodWorker {
    shared: Arc<SharedState>,
    handle: Arc<PodHandle>,
    pod: Pod,
    dir: PathBuf,
    volumes: VolumeBuilder,
    sandbox: Option<PodSandbox>,
    /// The init containers.
    init: Vec<ContainerState>,
    containers: Vec<ContainerState>,
    /// No container starts before this time. This implements the restart back-off.
    next_start_at: Instant,
    back_off: Duration,
    mount_back_off: Duration,
    next_refresh_at: Instant,
    started_at: String,
    reported_status: Value,
    is_terminating: bool,
}

impl PodWorker {
    pub(super) fn new(shared: Arc<SharedState>, handle: Arc<PodHandle>, object: &Value) -> Result<Self> {
        let pod = serde_json::from_value::<Pod>(object.clone())
            .with_context(|| format!("the kubelet of these tests cannot honour every field of Pod {}", handle.name))?;
        let dir = shared.scratch.dir(&format!("pods/{}", handle.uid))?;
        let volumes = VolumeBuilder::new(shared.client.clone(), &handle, shared.scratch.clone(), dir.join("volumes"));
        let states =
            |containers: &[super::spec::Container]| containers.iter().cloned().map(ContainerState::new).collect();
        Ok(Self {
            dir,
            next_refresh_at: Instant::now() + VOLUME_REFRESH_PERIOD,
            mount_back_off: INITIAL_MOUNT_BACK_OFF,
            init: states(&pod.spec.init_containers),
            containers: states(&pod.spec.containers),
            next_start_at: Instant::now(),
            back_off: INITIAL_BACK_OFF,
            started_at: now_rfc3339(),
            reported_status: json!({"conditions": pod.status.conditions}),
            sandbox: None,
            is_terminating: false,
            shared,
            handle,
            pod,
            volumes,
        })
    }

    /// Runs the Pod until it is deleted.
    pub(super) fn run(mut self) -> Result<()> {
        loop {
            if self.handle.is_removed.load(Ordering::Relaxed) {
                return Ok(());
            }
            if self.shared.is_powered_off(&self.handle.node) {
                self.lose_power();
            } else if self.handle.is_deleted() {
                return self.terminate_pod();
            } else {
                self.sync_once()?;
            }
            // Poll slowly: each iteration takes CPU from the servers under test.
            thread::sleep(Duration::from_millis(200));
        }
    }

    /// Reaps exited containers, sends requested signals, starts the containers that are due, and reports the status.
    fn sync_once(&mut self) -> Result<()> {
        self.reap_containers()?;
        if self.handle.take_kill_request() {
            self.signal_containers(Signal::SIGKILL, |_| true);
        }
        if let Some(signal) = self.handle.take_pending_signal() {
            self.signal_containers(signal, |_| true);
        }
        self.refresh_volumes_if_due()?;
        if !self.handle.restart_blocked.load(Ordering::Relaxed) && Instant::now() >= self.next_start_at {
            self.start_due_containers()?;
        }
        self.update_handle();
        if self.shared.is_unreachable(&self.handle.node) {
            // Other components may change the Pod status while the node is unreachable, so resend it afterwards.
            self.reported_status = Value::Null;
            return Ok(());
        }
        self.report_status()
    }

    fn refresh_volumes_if_due(&mut self) -> Result<()> {
        if Instant::now() < self.next_refresh_at || self.shared.is_unreachable(&self.handle.node) {
            return Ok(());
        }
        self.next_refresh_at = Instant::now() + VOLUME_REFRESH_PERIOD;
        match self.volumes.refresh(&self.pod) {
            Err(error) if is_unavailable(&error) => Ok(()),
            result => result,
        }
    }

    /// Simulates a power failure: kills the containers without reporting to the API server.
    fn lose_power(&mut self) {
        for state in self.init.iter_mut().chain(&mut self.containers) {
            if let Some((container, _)) = state.running.take() {
                // Dropping a container kills its process.
                drop(container);
                state.terminated = Some((SIGKILL_EXIT_CODE, now_rfc3339()));
                state.restarts += 1;
            }
        }
        self.sandbox = None;
        self.next_refresh_at = Instant::now();
        // Forget the reported status, so that it is sent again once the node has power.
        self.reported_status = Value::Null;
        self.update_handle();
    }

    /// Checks each running container. Stops it if its startup or liveness probe has failed, and checks its memory use.
    /// If the container has exited, records its termination and delays the next start by the back-off.
    fn reap_containers(&mut self) -> Result<()> {
        let init_count = self.init.len();
        for (index, state) in self.init.iter_mut().chain(&mut self.containers).enumerate() {
            let Some((container, prober)) = &mut state.running else { continue };
            if prober.results().failed.swap(false, Ordering::Relaxed) {
                self.shared.record_event(&format!("{}: a probe of {} has failed", self.handle.name, state.spec.name));
                container.signal(Signal::SIGTERM);
                let liveness = state.spec.liveness_probe.as_ref();
                let probe_grace = liveness.and_then(|probe| probe.termination_grace_period_seconds);
                let grace = Duration::from_secs(probe_grace.unwrap_or(self.pod.spec.termination_grace_period_seconds));
                state.kill_at.get_or_insert(Instant::now() + grace);
            }
            if state.kill_at.is_some_and(|deadline| Instant::now() >= deadline) {
                container.signal(Signal::SIGKILL);
            }
            if let Some(peak) = container.peak_memory() {
                self.handle.record_peak_memory(peak);
                check_memory_limit(&state.spec, peak)?;
            }
            let Some(code) = container.exit_code_if_exited()? else { continue };
            // An init container that succeeds does not end the Pod.
            if index >= init_count || code != 0 {
                self.shared.record_termination(Termination::new(&self.handle, &state.spec.name, code));
            }
            if container.age() > BACK_OFF_RESET {
                self.back_off = INITIAL_BACK_OFF;
            }
            self.next_start_at = Instant::now() + self.back_off;
            self.back_off = (self.back_off * 2).min(MAX_BACK_OFF);
            self.next_refresh_at = Instant::now();
            state.running = None;
            state.terminated = Some((code, now_rfc3339()));
            let log = self.sandbox.as_ref().map(|sandbox| create::termination_log_path(&state.spec, sandbox));
            state.message = log.and_then(|log| std::fs::read_to_string(log).ok()).unwrap_or_default();
        }
        Ok(())
    }

    /// Starts the next init container. Once all have succeeded, starts each regular container that should be running.
    fn start_due_containers(&mut self) -> Result<()> {
        if self.sandbox.is_none() {
            self.sandbox = Some(PodSandbox::new(&self.shared, &self.handle, &self.pod, &self.dir)?);
        }
        let policy = self.pod.spec.restart_policy;
        // An init container that has succeeded never restarts, even under `Always`.
        let init_policy = if policy == RestartPolicy::Always { RestartPolicy::OnFailure } else { policy };
        let is_complete = |state: &ContainerState| state.is_done(init_policy) && state.has_succeeded();
        if let Some(index) = self.init.iter().position(|state| !is_complete(state)) {
            if self.init[index].running.is_none() {
                self.start_container(ContainerKind::Init, index)?;
            }
            return Ok(());
        }
        for index in 0..self.containers.len() {
            // A volume that cannot be mounted delays the other containers too.
            let is_due = Instant::now() >= self.next_start_at;
            if is_due && self.containers[index].running.is_none() && !self.containers[index].is_done(policy) {
                self.start_container(ContainerKind::Regular, index)?;
            }
        }
        Ok(())
    }

    /// Starts the init or regular container at `index`. If its volumes or its configuration are not available yet,
    /// marks the container as waiting and schedules a retry.
    fn start_container(&mut self, kind: ContainerKind, index: usize) -> Result<()> {
        let dirs = match self.volumes.prepare(&self.pod) {
            Err(error) if is_unavailable(&error) => Err(format!("{error:#}")),
            result => result?,
        };
        if let Err(reason) = &dirs {
            self.report_failed_mount(reason);
        }
        let sandbox = self.sandbox.as_ref().context("a container without its Pod")?;
        let states = if kind == ContainerKind::Init { &mut self.init } else { &mut self.containers };
        let state = &mut states[index];
        let dirs = match dirs {
            Ok(dirs) => dirs,
            Err(reason) => {
                state.waiting = Some((CONTAINER_CREATING, reason));
                self.next_start_at = Instant::now() + self.mount_back_off;
                self.mount_back_off = (self.mount_back_off * 2).min(MAX_MOUNT_BACK_OFF);
                return Ok(());
            }
        };
        // Each restart gets a new root file system.
        let root = format!("{}-{}", state.spec.name, state.restarts);
        let config =
            create::container_config(&state.spec, &self.pod, sandbox, &dirs, &self.volumes, &self.shared.tools, &root);
        let mut config = match config {
            Ok(config) => config,
            Err(reason) => {
                state.waiting = Some(("CreateContainerConfigError", format!("{reason:#}")));
                self.next_start_at = Instant::now() + Duration::from_millis(500);
                return Ok(());
            }
        };
        config.mounts.push(self.shared.boot_id_mount(&self.handle.node)?);
        let log = log_path(&self.shared.logs, &self.handle.namespace, &self.handle.name, &state.spec.name);
        let container = Container::start(&sandbox.netns_path(), &config, &log)?;
        let prober = Prober::start(&state.spec, create::probe_target(&container, sandbox))?;
        if state.terminated.is_some() {
            state.restarts += 1;
        }
        state.started_at = now_rfc3339();
        state.waiting = None;
        state.kill_at = None;
        self.handle.record_running_container(&state.spec.name, dirs, container.exec_handle());
        state.running = Some((container, prober));
        self.next_refresh_at = Instant::now() + RELIST_PERIOD;
        Ok(())
    }

    /// Creates a `FailedMount` event. Like a real kubelet, this one drops an event that the API server rejects.
    fn report_failed_mount(&self, message: &str) {
        let PodHandle { namespace, name, uid, .. } = &*self.handle;
        let event_name = format!("{name}.{:x}", jiff::Timestamp::now().as_nanosecond());
        let _ = self.shared.client.create(&json!({
            "apiVersion": "v1", "kind": "Event", "metadata": {"name": event_name, "namespace": namespace},
            "involvedObject": {"apiVersion": "v1", "kind": "Pod", "name": name, "namespace": namespace, "uid": uid},
            "type": "Warning", "reason": "FailedMount", "message": message, "source": {"component": "kubelet"},
            "count": 1, "firstTimestamp": now_rfc3339(), "lastTimestamp": now_rfc3339(),
        }));
    }

    /// Terminates the Pod gracefully: preStop hook, SIGTERM, grace period, SIGKILL. Then deletes the object.
    fn terminate_pod(mut self) -> Result<()> {
        let grace = Duration::from_secs(
            self.handle.deletion_grace_seconds().unwrap_or(self.pod.spec.termination_grace_period_seconds),
        );
        let deadline = Instant::now() + grace;
        // Containers stop independently: one without a preStop hook gets SIGTERM before other containers' hooks run.
        let has_hook = |state: &ContainerState| state.spec.lifecycle.pre_stop.is_some();
        self.signal_containers(Signal::SIGTERM, |state| !has_hook(state));
        self.run_pre_stop();
        self.signal_containers(Signal::SIGTERM, has_hook);
        while Instant::now() < deadline && self.is_running() && !self.handle.is_removed.load(Ordering::Relaxed) {
            if self.shared.is_powered_off(&self.handle.node) {
                break;
            }
            self.reap_containers()?;
            self.is_terminating = true;
            self.report_status()?;
            thread::sleep(Duration::from_millis(50));
        }
        self.signal_containers(Signal::SIGKILL, |_| true);
        while self.is_running() {
            self.reap_containers()?;
            thread::sleep(Duration::from_millis(20));
        }
        self.is_terminating = true;
        self.update_handle();
        self.report_status()?;
        let options = json!({"gracePeriodSeconds": 0, "preconditions": {"uid": self.handle.uid}});
        loop {
            match self.shared.client.delete(&self.handle.object_reference(), &options) {
                // 409 Conflict: the UID precondition failed, so a new Pod of the same name has replaced this one.
                Err(error) if has_status(&error, 409) => return Ok(()),
                Err(error) if is_unavailable(&error) => thread::sleep(Duration::from_millis(500)),
                result => return result,
            }
        }
    }

    fn run_pre_stop(&self) {
        for state in &self.containers {
            let (Some(hook), Some((container, _))) = (&state.spec.lifecycle.pre_stop, &state.running) else { continue };
            let mut is_killed = false;
            let result = thread::scope(|scope| {
                let running = scope.spawn(|| container.run_hook(&hook.exec.command));
                while !running.is_finished() {
                    if self.handle.take_kill_request() || self.shared.is_powered_off(&self.handle.node) {
                        is_killed = true;
                        self.signal_containers(Signal::SIGKILL, |_| true);
                    }
                    thread::sleep(Duration::from_millis(20));
                }
                running.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
            });
            // A requested kill, as at the end of a scenario, also ends the hook. The hook is not at fault.
            if is_killed {
                return;
            }
            // A failed hook does not prevent termination.
            if let Err(error) = result {
                self.shared.record_event(&format!("{}: preStop: {error:#}", self.handle.name));
            }
        }
    }

    fn signal_containers(&self, signal: Signal, is_target: impl Fn(&ContainerState) -> bool) {
        let targets = self.init.iter().chain(&self.containers).filter(|state| is_target(state));
        let running = targets.filter_map(|state| state.running.as_ref());
        running.for_each(|(container, _)| container.signal(signal));
    }

    /// Returns true if at least one container or init container is running.
    fn is_running(&self) -> bool {
        self.init.iter().chain(&self.containers).any(|state| state.running.is_some())
    }

    /// Copies the Pod IP and the container states to the `PodHandle`, from which scenarios read them.
    fn update_handle(&self) {
        self.handle.record_container_states(self.sandbox.as_ref().map(PodSandbox::address), &self.containers);
    }

    /// Sends the Pod status to the API server if it has changed, or if the Pod is wrongly marked unready there.
    fn report_status(&mut self) -> Result<()> {
        let now = now_rfc3339();
        let node_address = self.shared.node_address(&self.handle.node)?;
        let inputs = StatusInputs {
            policy: self.pod.spec.restart_policy,
            pod_address: self.sandbox.as_ref().map(|sandbox| sandbox.address().to_string()),
            node_address: &node_address,
            started_at: &self.started_at,
            init: &self.init,
            containers: &self.containers,
            previous: &self.reported_status,
            now: &now,
            is_terminating: self.is_terminating,
        };
        let status = inputs.pod_status_json();
        // If a node lease is renewed late, the node controller marks the node's Pods unready. They are removed from
        // Service endpoints until the kubelet reports their status again.
        let is_wrongly_unready = self.handle.is_marked_unready() && !is_unready(&status);
        if status != self.reported_status || is_wrongly_unready {
            match self.shared.report_status(&self.handle, &status) {
                Ok(()) => self.reported_status = status,
                // Retry later if the API server is unavailable, as a real kubelet does.
                Err(error) if is_unavailable(&error) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }
}

/// Fails if a container has exceeded its memory limit. On a real node it would be `OOMKilled`.
fn check_memory_limit(container: &super::spec::Container, peak_kib: u64) -> Result<()> {
    let Some(limit) = container.resources.limits.get("memory") else { return Ok(()) };
    ensure!(
        peak_kib * 1024 <= parse_quantity(limit)?,
        "{} has used {peak_kib} KiB of memory, its limit is {limit}",
        container.name
    );
    Ok(())
}

/// Returns the current time in the timestamp format of Kubernetes.
pub(super) fn now_rfc3339() -> String {
    jiff::Timestamp::now().strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
}
