//! The status of a Pod as the kubelet reports it.

use std::sync::atomic::Ordering;
use std::time::Instant;

use serde_json::{Value, json};

use super::container::Container;
use super::probe::Prober;
use super::spec::{self, RestartPolicy};

pub const CONTAINER_CREATING: &str = "ContainerCreating";

/// The state of one container of a Pod, across restarts.
#[derive(Debug)]
pub struct ContainerState {
    pub spec: spec::Container,
    /// The running container and the thread that probes it, or `None` if the container is not running.
    pub running: Option<(Container, Prober)>,
    /// The time at which the container last started.
    pub started_at: String,
    /// The exit code and finish time of the container's last termination.
    pub terminated: Option<(i32, String)>,
    /// The message of the container's last termination, read from its `terminationMessagePath`.
    pub message: String,
    /// When to send SIGKILL if the container ignores the SIGTERM that follows a failed probe.
    pub kill_at: Option<Instant>,
    pub restarts: u32,
    /// The reason and message of the waiting state, such as `CreateContainerConfigError`.
    pub waiting: Option<(&'static str, String)>,
}

impl ContainerState {
    /// Returns the state of a container that has never started.
    pub fn new(spec: spec::Container) -> Self {
        let (started_at, message) = (String::new(), String::new());
        Self { spec, running: None, started_at, terminated: None, message, kill_at: None, restarts: 0, waiting: None }
    }

    /// Returns true if the container is running and passes its readiness probe.
    pub fn is_ready(&self) -> bool {
        self.running.as_ref().is_some_and(|(_, prober)| prober.results().ready.load(Ordering::Relaxed))
    }

    /// Returns true if the container has exited and the restart policy does not restart it.
    pub fn is_done(&self, policy: RestartPolicy) -> bool {
        if self.running.is_some() {
            return false;
        }
        let Some((exit_code, _finished_at)) = &self.terminated else { return false };
        match policy {
            RestartPolicy::Always => false,
            RestartPolicy::OnFailure => *exit_code == 0,
            RestartPolicy::Never => true,
        }
    }

    /// Returns true if the container's last termination had exit code 0.
    pub fn has_succeeded(&self) -> bool {
        self.terminated.as_ref().is_some_and(|(code, _)| *code == 0)
    }

    /// Returns the container's `ContainerStatus`. `is_finished` means that the container will not be restarted: after
    /// its exit, it is then reported as terminated instead of waiting.
    fn status_json(&self, is_finished: bool) -> Value {
        let started = self.running.as_ref().is_some_and(|(_, prober)| prober.results().started.load(Ordering::Relaxed));
        let terminated_state = self.terminated.as_ref().map(|(code, finished_at)| {
            let reason = if *code == 0 { "Completed" } else { "Error" };
            json!({"terminated": {
                "exitCode": code, "reason": reason, "message": self.message,
                "startedAt": self.started_at, "finishedAt": finished_at,
            }})
        });
        let (state, last_state) = match (&self.running, terminated_state) {
            (Some(_), terminated) => (json!({"running": {"startedAt": self.started_at}}), terminated),
            (None, Some(terminated)) if is_finished => (terminated, None),
            (None, terminated) => (self.waiting_state(), terminated),
        };
        json!({
            "name": self.spec.name,
            "image": self.spec.image,
            "imageID": format!("judge://{}", self.spec.image),
            "ready": self.is_ready() || (is_finished && self.has_succeeded()),
            "started": started,
            "restartCount": self.restarts,
            "state": state,
            "lastState": last_state.unwrap_or_else(|| json!({})),
        })
    }

    fn waiting_state(&self) -> Value {
        match &self.waiting {
            // A kubelet explains a failed mount only in an event.
            None | Some((CONTAINER_CREATING, _)) => json!({"waiting": {"reason": CONTAINER_CREATING}}),
            Some((reason, message)) => json!({"waiting": {"reason": reason, "message": message}}),
        }
    }
}

/// The value of `status.phase`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// A container has not started yet.
    Pending,
    /// All containers have been started.
    Running,
    /// All containers have exited with 0 and will not restart.
    Succeeded,
    /// All containers have exited and will not restart, and at least one has failed.
    Failed,
}

/// The inputs from which a Pod's status is computed.
pub struct StatusInputs<'a> {
    pub policy: RestartPolicy,
    pub pod_address: Option<String>,
    pub node_address: &'a str,
    pub started_at: &'a str,
    /// The init containers.
    pub init: &'a [ContainerState],
    pub containers: &'a [ContainerState],
    /// The last reported Pod status. Before the first report, it holds only the scheduler's conditions.
    pub previous: &'a Value,
    pub now: &'a str,
    /// The Pod is terminating, so no container restarts.
    pub is_terminating: bool,
}

/// Returns true if the `Ready` condition of a status is false.
pub fn is_unready(status: &Value) -> bool {
    let mut conditions = status["conditions"].as_array().into_iter().flatten();
    conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "False")
}

impl StatusInputs<'_> {
    /// Returns the Pod's phase.
    pub fn phase(&self) -> Phase {
        let is_finished =
            |state: &ContainerState| state.is_done(self.policy) || (self.is_terminating && state.terminated.is_some());
        if self.containers.iter().all(is_finished) {
            let all_succeeded = self.containers.iter().all(ContainerState::has_succeeded);
            return if all_succeeded { Phase::Succeeded } else { Phase::Failed };
        }
        let was_started = |state: &ContainerState| state.running.is_some() || state.terminated.is_some();
        if self.containers.iter().all(was_started) { Phase::Running } else { Phase::Pending }
    }

    pub fn pod_status_json(&self) -> Value {
        let phase = self.phase();
        let initialized = self.init.iter().all(|state| state.is_done(RestartPolicy::OnFailure));
        let ready =
            phase == Phase::Running && !self.is_terminating && self.containers.iter().all(ContainerState::is_ready);
        let statuses = |states: &[ContainerState]| -> Vec<Value> {
            let is_finished = |state: &ContainerState| state.is_done(self.policy) || self.is_terminating;
            states.iter().map(|state| state.status_json(is_finished(state))).collect()
        };
        let conditions =
            [("PodScheduled", true), ("Initialized", initialized), ("ContainersReady", ready), ("Ready", ready)];
        json!({
            "phase": format!("{phase:?}"),
            "hostIP": self.node_address,
            "hostIPs": [{"ip": self.node_address}],
            "podIP": self.pod_address,
            "podIPs": self.pod_address.iter().map(|ip| json!({"ip": ip})).collect::<Vec<_>>(),
            "startTime": self.started_at,
            "conditions": conditions.map(|(name, is_true)| self.condition(name, is_true)),
            "initContainerStatuses": statuses(self.init),
            "containerStatuses": statuses(self.containers),
        })
    }

    /// Builds a condition. `lastTransitionTime` changes only when its status changes.
    fn condition(&self, name: &str, is_true: bool) -> Value {
        let status = if is_true { "True" } else { "False" };
        let conditions = self.previous["conditions"].as_array();
        let unchanged = conditions
            .into_iter()
            .flatten()
            .find(|condition| condition["type"] == name && condition["status"] == status);
        let since = unchanged.and_then(|condition| condition["lastTransitionTime"].as_str()).unwrap_or(self.now);
        json!({"type": name, "status": status, "lastTransitionTime": since})
    }
}
