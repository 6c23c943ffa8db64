//! The per-Pod state that the kubelet shares with the scenarios.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicI32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use anyhow::{Context, Result};
use nix::sys::signal::Signal;
use serde_json::{Value, json};

use super::container::ExecHandle;
use super::status::{ContainerState, is_unready};
use crate::network::Host;
use crate::process::wait_for;

/// A Pod that is bound to a node. Scenarios use it to inspect the Pod and to inject faults.
#[derive(Debug)]
pub struct PodHandle {
    pub namespace: String,
    pub name: String,
    /// Distinguishes this Pod from a replacement with the same name.
    pub uid: String,
    pub node: String,
    /// The Pod object no longer exists.
    pub is_removed: AtomicBool,
    /// Whether a scenario has blocked the Pod's containers from starting.
    pub(super) restart_blocked: AtomicBool,
    kill_requested: AtomicBool,
    /// The number of the signal (SIGSTOP or SIGCONT) to send to all containers next, or 0 for none.
    pending_signal: AtomicI32,
    /// The Pod's `Ready` condition on the API server is false.
    marked_unready: AtomicBool,
    deletion_grace_seconds: Mutex<Option<u64>>,
    snapshot: Mutex<PodSnapshot>,
    /// The highest peak RSS of the Pod's containers in KiB.
    peak_memory: AtomicU64,
    /// The Pod's network namespace. The reference is weak, so that the handle does not keep the namespace alive.
    host: Mutex<Weak<Host>>,
    /// The IDs of the Pod's current containers. Set only on a real node.
    container_ids: Mutex<Vec<String>>,
}

/// The state of a Pod at one moment.
#[derive(Clone, Debug, Default)]
pub struct PodSnapshot {
    /// The Pod IP, once it is assigned.
    pub address: Option<Ipv4Addr>,
    /// All containers are running.
    pub is_running: bool,
    /// All containers pass their readiness probes.
    pub is_ready: bool,
    /// The total restart count of the containers.
    pub restarts: u32,
    /// The reason why a container is waiting.
    pub waiting: Option<String>,
    /// The host directory of each volume.
    pub volumes: BTreeMap<String, PathBuf>,
    /// Runs commands in the most recently started container, not counting the `coordinator` sidecar.
    pub exec_handle: Option<ExecHandle>,
    /// Every container that has started, by name.
    pub containers: BTreeMap<String, ExecHandle>,
}

/// A terminated container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Termination {
    pub pod: String,
    pub uid: String,
    pub container: String,
    /// The container's exit code: 143 after SIGTERM, 137 after SIGKILL.
    pub exit_code: i32,
    /// The RocketMQ store still had its `abort` file, so the next start runs crash recovery.
    pub has_abort_file: bool,
    /// The peak RSS in KiB.
    pub peak_memory: u64,
}

impl PodHandle {
    /// Returns a handle for a Pod object, or `None` if the Pod is not bound to a node.
    pub fn from_object(object: &Value) -> Option<Self> {
        let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str).map(str::to_owned);
        Some(Self {
            node: text("/spec/nodeName")?,
            namespace: text("/metadata/namespace")?,
            name: text("/metadata/name")?,
            uid: text("/metadata/uid")?,
            is_removed: AtomicBool::default(),
            restart_blocked: AtomicBool::default(),
            kill_requested: AtomicBool::default(),
            pending_signal: AtomicI32::default(),
            marked_unready: AtomicBool::default(),
            deletion_grace_seconds: Mutex::default(),
            snapshot: Mutex::default(),
            peak_memory: AtomicU64::default(),
            host: Mutex::default(),
            container_ids: Mutex::default(),
        })
    }

    /// Updates readiness and deletion state from the API server's object.
    pub fn update_from_object(&self, object: &Value) {
        self.marked_unready.store(is_unready(&object["status"]), Ordering::Relaxed);
        if object["metadata"]["deletionTimestamp"].is_string() {
            let grace = object["metadata"]["deletionGracePeriodSeconds"].as_u64().unwrap_or_default();
            *self.deletion_grace_seconds.lock().unwrap_or_else(PoisonError::into_inner) = Some(grace);
        }
    }

    /// Returns true if the Pod's `Ready` condition on the API server is false, regardless of which component set it.
    pub fn is_marked_unready(&self) -> bool {
        self.marked_unready.load(Ordering::Relaxed)
    }

    /// Returns true if the Pod's deletion was requested. The Pod may still be terminating.
    pub fn is_deleted(&self) -> bool {
        self.deletion_grace_seconds().is_some()
    }

    /// Returns the deletion grace period in seconds, if the Pod is being deleted.
    pub fn deletion_grace_seconds(&self) -> Option<u64> {
        *self.deletion_grace_seconds.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Prevents the Pod's containers from restarting.
    pub fn block_restart(&self) {
        self.restart_blocked.store(true, Ordering::Relaxed);
    }

    /// Undoes [`Self::block_restart`].
    pub fn allow_restart(&self) {
        self.restart_blocked.store(false, Ordering::Relaxed);
    }

    /// Requests SIGKILL for all containers, to simulate a crash.
    pub fn kill(&self) {
        self.kill_requested.store(true, Ordering::Relaxed);
    }

    /// Kills all containers, and waits until they have stopped. The Pod stays down until [`Self::allow_restart`].
    pub fn keep_down(&self) -> Result<()> {
        self.block_restart();
        self.kill();
        let event = format!("end of {}", self.name);
        wait_for(&event, Duration::from_secs(20), || Ok((!self.snapshot().is_running).then_some(())))
    }

    /// Requests SIGSTOP or SIGCONT for all containers.
    pub fn set_frozen(&self, is_frozen: bool) {
        let signal = if is_frozen { Signal::SIGSTOP } else { Signal::SIGCONT };
        self.pending_signal.store(signal as i32, Ordering::Relaxed);
    }

    /// Returns and clears the signal that [`Self::set_frozen`] requested.
    pub(super) fn take_pending_signal(&self) -> Option<Signal> {
        // 0 is not a signal number, so it converts to `None`.
        Signal::try_from(self.pending_signal.swap(0, Ordering::Relaxed)).ok()
    }

    /// Returns true if [`Self::kill`] was called since the last call of this method.
    pub(super) fn take_kill_request(&self) -> bool {
        self.kill_requested.swap(false, Ordering::Relaxed)
    }

    pub fn snapshot(&self) -> PodSnapshot {
        self.snapshot.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the Pod's network namespace and address. Fails if the Pod has no network.
    pub fn host(&self) -> Result<Arc<Host>> {
        let host = self.host.lock().unwrap_or_else(PoisonError::into_inner).upgrade();
        host.with_context(|| format!("Pod {} has no network", self.name))
    }

    pub(super) fn set_host(&self, host: &Arc<Host>) {
        *self.host.lock().unwrap_or_else(PoisonError::into_inner) = Arc::downgrade(host);
    }

    /// Returns the highest peak RSS of the Pod's containers in KiB.
    pub fn peak_memory(&self) -> u64 {
        self.peak_memory.load(Ordering::Relaxed)
    }

    pub(super) fn record_peak_memory(&self, peak_kib: u64) {
        self.peak_memory.fetch_max(peak_kib, Ordering::Relaxed);
    }

    /// Updates the Pod's snapshot with its IP address and the combined state of its containers.
    pub(super) fn record_container_states(&self, address: Option<Ipv4Addr>, containers: &[ContainerState]) {
        let mut snapshot = self.snapshot.lock().unwrap_or_else(PoisonError::into_inner);
        snapshot.address = address;
        snapshot.is_running = containers.iter().all(|state| state.running.is_some());
        snapshot.is_ready = containers.iter().all(ContainerState::is_ready);
        snapshot.restarts = containers.iter().map(|state| state.restarts).sum();
        snapshot.waiting = containers
            .iter()
            .find_map(|state| state.waiting.as_ref().map(|(reason, text)| format!("{reason}: {text}")));
    }

    pub(super) fn set_snapshot(&self, snapshot: PodSnapshot, container_ids: Vec<String>) {
        *self.container_ids.lock().unwrap_or_else(PoisonError::into_inner) = container_ids;
        *self.snapshot.lock().unwrap_or_else(PoisonError::into_inner) = snapshot;
    }

    pub(super) fn container_ids(&self) -> Vec<String> {
        self.container_ids.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Stores the volumes' host directories and the container's exec handle in the Pod's snapshot.
    pub(super) fn record_running_container(
        &self,
        name: &str,
        volumes: BTreeMap<String, PathBuf>,
        exec_handle: &ExecHandle,
    ) {
        let mut snapshot = self.snapshot.lock().unwrap_or_else(PoisonError::into_inner);
        snapshot.containers.insert(name.to_owned(), exec_handle.clone());
        if name != super::COORDINATOR_CONTAINER {
            snapshot.volumes = volumes;
            snapshot.exec_handle = Some(exec_handle.clone());
        }
    }

    /// Returns a minimal object that identifies the Pod in API requests.
    pub fn object_reference(&self) -> Value {
        let metadata = json!({"name": self.name, "namespace": self.namespace});
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata})
    }
}

impl Termination {
    /// Describes a terminated container. Checks the Pod's `store` volume for the `abort` file that RocketMQ leaves
    /// after an unclean shutdown.
    pub(super) fn new(handle: &PodHandle, container: &str, exit_code: i32) -> Self {
        let volumes = handle.snapshot().volumes;
        Self {
            pod: handle.name.clone(),
            uid: handle.uid.clone(),
            container: container.to_owned(),
            exit_code,
            has_abort_file: volumes.get("store").is_some_and(|store| store.join("abort").exists()),
            peak_memory: handle.peak_memory(),
        }
    }
}
