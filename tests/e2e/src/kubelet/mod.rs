//! A small simulated kubelet that runs the Pods of all nodes, and gives scenarios access to them.
//!
//! Flow: a Pod watch creates one [`pods::PodHandle`] and one [`worker`] thread for each Pod. The worker prepares the
//! network, volumes and environment, starts the containers ([`container`], [`runtime`]), probes them and patches the
//! status. It reads Pod specs only from the API server. A test can kill a Pod, block its restart or disconnect it.
//!
//! With real nodes, this kubelet runs no Pods: [`observer`] updates each `PodHandle` from the Pod's status.
//!
//! **Invariant:** an unsupported Pod field fails the run; it is never silently ignored ([`spec`]).

pub mod client_container;
pub mod container;
mod create;
mod environment;
pub mod image;
mod image_files;
pub mod observer;
mod pod_sandbox;
pub mod pods;
mod probe;
mod projection;
pub mod runtime;
mod spec;
mod status;
pub mod volumes;
mod worker;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use crate::control_plane::client::{Client, WatchEvent, has_status};
use crate::network::Network;
use crate::node::NodeMode;
use crate::sandbox::ScratchDir;
use crate::tools::Tools;
use image::Image;
use pods::{PodHandle, Termination};
use runtime::Mount;
use worker::PodWorker;

/// The name of the broker's sidecar container.
const COORDINATOR_CONTAINER: &str = "coordinator";

/// The simulated kubelet. One instance serves all nodes of a test run.
#[derive(Debug)]
pub struct Kubelet {
    shared: Arc<SharedState>,
}

/// The kubelet state that all per-Pod worker threads share.
#[derive(Debug)]
pub struct SharedState {
    client: Client,
    tools: Tools,
    scratch: ScratchDir,
    network: Arc<Network>,
    logs: PathBuf,
    state: Mutex<State>,
    shutdown: AtomicBool,
}

/// The mutable part of [`SharedState`]: the Pods, the simulated node faults, and what the kubelet has observed.
#[derive(Debug, Default)]
struct State {
    /// The Pods that are bound to a node, by UID.
    pods: BTreeMap<String, Arc<PodHandle>>,
    /// The IP address of each node, by node name.
    node_addresses: BTreeMap<String, String>,
    powered_off_nodes: BTreeSet<String>,
    /// How often each node has lost power.
    power_losses: BTreeMap<String, u32>,
    /// Nodes whose kubelet cannot reach the API server.
    unreachable_nodes: BTreeSet<String>,
    /// Errors of the simulated kubelet itself, which fail the run.
    failures: Vec<String>,
    /// Non-fatal event messages, such as failed probes.
    events: Vec<String>,
    terminations: Vec<Termination>,
    unrunnable_images: BTreeSet<String>,
}

impl Kubelet {
    /// Starts the kubelet. Containers log to files in `logs`.
    pub fn start(
        client: &Client,
        tools: &Tools,
        scratch: &ScratchDir,
        network: &Arc<Network>,
        logs: PathBuf,
    ) -> Result<Self> {
        std::fs::create_dir_all(&logs).with_context(|| format!("cannot make {}", logs.display()))?;
        let shared = Arc::new(SharedState {
            client: client.clone(),
            tools: tools.clone(),
            scratch: scratch.clone(),
            network: Arc::clone(network),
            logs,
            state: Mutex::default(),
            shutdown: AtomicBool::default(),
        });
        let watcher = Arc::clone(&shared);
        thread::spawn(move || watcher.watch_pods());
        Ok(Self { shared })
    }

    /// Registers a node and its address.
    pub fn add_node(&self, name: &str, address: &str) {
        self.shared.state().node_addresses.insert(name.to_owned(), address.to_owned());
    }

    /// Powers a node off: its processes are killed, and its status is no longer reported.
    pub fn power_off(&self, node: &str) {
        let mut state = self.shared.state();
        state.powered_off_nodes.insert(node.to_owned());
        *state.power_losses.entry(node.to_owned()).or_default() += 1;
    }

    /// Powers a node on: its Pods restart with new addresses.
    pub fn power_on(&self, node: &str) {
        self.shared.state().powered_off_nodes.remove(node);
    }

    /// Disconnects a node's kubelet from the API server, or reconnects it. Its Pods keep running.
    pub fn set_unreachable(&self, node: &str, unreachable: bool) {
        let mut state = self.shared.state();
        if unreachable {
            state.unreachable_nodes.insert(node.to_owned());
        } else {
            state.unreachable_nodes.remove(node);
        }
    }

    /// Returns true while a node reports no status, because it is disconnected or powered off.
    pub fn is_unreachable(&self, node: &str) -> bool {
        self.shared.is_unreachable(node)
    }

    /// Returns the Pod of this name, if one is bound to a node.
    pub fn pod(&self, namespace: &str, name: &str) -> Option<Arc<PodHandle>> {
        let state = self.shared.state();
        let mut pods = state.pods.values().filter(|pod| !pod.is_removed.load(Ordering::Relaxed));
        pods.find(|pod| pod.namespace == namespace && pod.name == name).cloned()
    }

    /// Returns the Pods of a namespace.
    pub fn pods(&self, namespace: &str) -> Vec<Arc<PodHandle>> {
        let state = self.shared.state();
        let pods = state.pods.values().filter(|pod| !pod.is_removed.load(Ordering::Relaxed));
        pods.filter(|pod| pod.namespace == namespace).cloned().collect()
    }

    /// Returns the Pods of a node.
    pub fn pods_on(&self, node: &str) -> Vec<Arc<PodHandle>> {
        let state = self.shared.state();
        let pods = state.pods.values().filter(|pod| !pod.is_removed.load(Ordering::Relaxed));
        pods.filter(|pod| pod.node == node).cloned().collect()
    }

    /// Returns and clears the history of terminated containers.
    pub fn take_terminations(&self) -> Vec<Termination> {
        std::mem::take(&mut self.shared.state().terminations)
    }

    /// Returns the latest container termination of a Pod since the last call of [`Self::take_terminations`].
    pub fn last_termination(&self, uid: &str) -> Option<Termination> {
        self.shared.state().terminations.iter().rfind(|termination| termination.uid == uid).cloned()
    }

    /// Returns and clears the kubelet's non-fatal event messages, such as failed probes.
    pub fn take_events(&self) -> Vec<String> {
        std::mem::take(&mut self.shared.state().events)
    }

    /// Returns the images that Pods requested and that the tests cannot run.
    pub fn unrunnable_images(&self) -> Vec<String> {
        self.shared.state().unrunnable_images.iter().cloned().collect()
    }

    /// Returns the directory of the container logs.
    pub fn log_dir(&self) -> PathBuf {
        self.shared.logs.clone()
    }

    /// Fails if the simulated kubelet could not run a Pod, for example because of an unsupported field.
    pub fn ensure_no_failures(&self) -> Result<()> {
        match self.shared.state().failures.first() {
            None => Ok(()),
            Some(failure) => bail!("kubelet: {failure}"),
        }
    }
}

impl Drop for Kubelet {
    fn drop(&mut self) {
        self.shared.shutdown.store(true, Ordering::Relaxed);
    }
}

impl SharedState {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_powered_off(&self, node: &str) -> bool {
        self.state().powered_off_nodes.contains(node)
    }

    /// Returns a mount that gives a container its node's boot ID. Simulated nodes share one kernel.
    fn boot_id_mount(&self, node: &str) -> Result<Mount> {
        let state = self.state();
        let boot_id = format!("{node}-{}", state.power_losses.get(node).unwrap_or(&0));
        let source = self.scratch.dir("boot-ids")?.join(&boot_id);
        if !source.exists() {
            std::fs::write(&source, boot_id + "\n")?;
        }
        Ok(Mount { source, target: "/proc/sys/kernel/random/boot_id".into(), read_only: true })
    }

    fn is_unreachable(&self, node: &str) -> bool {
        let state = self.state();
        state.unreachable_nodes.contains(node) || state.powered_off_nodes.contains(node)
    }

    /// Returns true if a container termination is recorded for the Pod with this UID.
    fn has_terminated(&self, uid: &str) -> bool {
        self.state().terminations.iter().any(|termination| termination.uid == uid)
    }

    fn node_address(&self, node: &str) -> Result<String> {
        self.state().node_addresses.get(node).cloned().with_context(|| format!("no node {node}"))
    }

    /// Records an error of the simulated kubelet itself, which fails the test run.
    fn record_failure(&self, failure: String) {
        self.state().failures.push(failure);
    }

    fn record_event(&self, message: &str) {
        self.state().events.push(message.to_owned());
    }

    /// Records a container termination, except for the coordinator sidecar.
    fn record_termination(&self, termination: Termination) {
        if termination.container != COORDINATOR_CONTAINER {
            self.state().terminations.push(termination);
        }
    }

    /// Patches the Pod's status on the API server. A Pod that no longer exists is not an error.
    fn report_status(&self, handle: &PodHandle, status: &Value) -> Result<()> {
        let patch = json!({"metadata": {"uid": handle.uid}, "status": status});
        match self.client.patch(&handle.object_reference(), "/status", &patch) {
            // The Pod was deleted (404), or replaced by one with the same name (409).
            Err(error) if has_status(&error, 404) || has_status(&error, 409) => Ok(()),
            result => result.map(drop),
        }
    }

    /// Watches Pods until the run ends, and restarts the watch when it breaks.
    fn watch_pods(self: Arc<Self>) {
        while !self.shutdown.load(Ordering::Relaxed) {
            self.forget_deleted_pods();
            let result = self.client.clone().watch("v1", "Pod", &mut |event| {
                self.handle_pod_event(&event);
                !self.shutdown.load(Ordering::Relaxed)
            });
            if let Err(error) = result {
                self.record_event(&format!("the watch of Pods: {error:#}"));
            }
            thread::sleep(Duration::from_millis(200));
        }
    }

    /// Removes Pods that were deleted while the watch was restarting, because no watch event reports those deletions.
    fn forget_deleted_pods(&self) {
        let Ok(pods) = self.client.list("v1", "Pod", None) else { return };
        let exists = |uid: &String| pods.iter().any(|pod| pod["metadata"]["uid"] == **uid);
        self.state().pods.retain(|uid, handle| {
            let still_exists = exists(uid);
            if !still_exists {
                handle.is_removed.store(true, Ordering::Relaxed);
            }
            still_exists
        });
    }

    /// Updates the Pod's handle from a watch event, and starts a thread for a new Pod. Ignores Pods without a node.
    fn handle_pod_event(self: &Arc<Self>, event: &WatchEvent) {
        let Some(new_handle) = PodHandle::from_object(&event.object) else { return };
        let existing = self.state().pods.get(&new_handle.uid).cloned();
        let handle = existing.clone().unwrap_or_else(|| Arc::new(new_handle));
        handle.update_from_object(&event.object);
        if self.tools.node_mode() == NodeMode::Real {
            observer::update_from_status(self, &handle, &event.object);
        }
        if event.kind == "DELETED" {
            handle.is_removed.store(true, Ordering::Relaxed);
            self.state().pods.remove(&handle.uid);
        } else if existing.is_none() {
            self.state().pods.insert(handle.uid.clone(), Arc::clone(&handle));
            let (shared, object) = (Arc::clone(self), event.object.clone());
            thread::spawn(move || shared.run_pod(&handle, &object));
        }
    }

    /// Runs the Pod, or only observes it on a real node. An error is recorded as a failure of the test run.
    fn run_pod(self: Arc<Self>, handle: &Arc<PodHandle>, object: &Value) {
        let result = if self.tools.node_mode() == NodeMode::Real {
            observer::relay_signals_and_logs(&self, handle)
        } else {
            match self.find_unrunnable_image(object) {
                Ok(None) => PodWorker::new(Arc::clone(&self), Arc::clone(handle), object).and_then(PodWorker::run),
                Ok(Some(image)) => self.keep_pending(handle, object, &image),
                Err(error) => Err(error),
            }
        };
        if let Err(error) = result {
            self.record_failure(format!("{}/{}: {error:#}", handle.namespace, handle.name));
        }
    }

    /// Returns the Pod's first container image that the tests cannot run.
    fn find_unrunnable_image(&self, object: &Value) -> Result<Option<String>> {
        for container in object["spec"]["containers"].as_array().into_iter().flatten() {
            let image = container["image"].as_str().unwrap_or_default();
            if Image::find(image, &self.tools)? == Image::NotRunnable {
                return Ok(Some(image.to_owned()));
            }
        }
        Ok(None)
    }

    /// Keeps a Pod with an unrunnable image in `ErrImagePull`, as on a node that cannot reach the registry.
    /// Blocks until the Pod's deletion is requested, and then removes the Pod object, as a kubelet does.
    fn keep_pending(&self, handle: &PodHandle, object: &Value, image: &str) -> Result<()> {
        self.state().unrunnable_images.insert(image.to_owned());
        let name = &object["spec"]["containers"][0]["name"];
        let waiting = json!({"reason": "ErrImagePull", "message": "no artifact can be had for this image"});
        let status = json!({"name": name, "image": image, "imageID": "", "ready": false, "restartCount": 0,
            "state": {"waiting": waiting}});
        self.report_status(handle, &json!({"phase": "Pending", "containerStatuses": [status]}))?;
        while !handle.is_removed.load(Ordering::Relaxed) && !self.shutdown.load(Ordering::Relaxed) {
            if handle.is_deleted() {
                let options = json!({"gracePeriodSeconds": 0, "preconditions": {"uid": handle.uid}});
                return self.client.delete(&handle.object_reference(), &options);
            }
            thread::sleep(Duration::from_millis(100));
        }
        Ok(())
    }
}
