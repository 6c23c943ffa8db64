//! Follows a rollout until it finishes or stalls, and prints what happens to each Pod.

use std::collections::{BTreeMap, BTreeSet};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::Value;

use crate::deadline::Deadline;
use crate::manifest;
use crate::progress::log_progress;
use crate::release::Release;

/// A rollout has stalled after this long without progress. Progress is a new Pod, or a Pod that first becomes ready.
const STALL_TIMEOUT: Duration = Duration::from_secs(90);

/// The wall-clock limit for any rollout, however busy the machine is.
const ROLLOUT_TIMEOUT: Duration = Duration::from_mins(10);

/// The test kubelet has no images for these components.
const COMPONENTS_WITHOUT_IMAGES: [&str; 2] = ["console", "exporter"];

/// Waits for the rollout and returns its duration. The inner `Err` describes the state in which the rollout stalled.
pub fn watch_rollout(release: &Release) -> Result<Result<Duration, String>> {
    let begin = Instant::now();
    let mut stall = Deadline::new(STALL_TIMEOUT);
    let mut states = pod_states(release);
    let mut seen_readiness = BTreeSet::new();
    loop {
        release.testbed.kubelet.ensure_no_failures()?;
        let pending = pending_workloads(release)?;
        if pending.is_empty() {
            return Ok(Ok(begin.elapsed()));
        }
        let new_states = pod_states(release);
        for (uid, state) in &new_states {
            if states.get(uid) != Some(state) {
                log_progress(&format!("{:4} s  {state}", begin.elapsed().as_secs()));
            }
            // A Pod resets the stall deadline at most twice: when first seen unready, and when first seen ready.
            // A Pod in a crash loop therefore cannot postpone the timeout.
            let is_first_time = seen_readiness.insert((uid.clone(), state.is_ready));
            if is_first_time {
                stall = Deadline::new(STALL_TIMEOUT);
            }
        }
        for (_, state) in states.iter().filter(|(uid, _)| !new_states.contains_key(*uid)) {
            log_progress(&format!("{:4} s  {} is deleted", begin.elapsed().as_secs(), state.name));
        }
        states = new_states;
        if stall.has_expired() || begin.elapsed() > ROLLOUT_TIMEOUT {
            let unready = states.values().filter(|state| !state.is_ready).map(ToString::to_string);
            return Ok(Err(pending.into_iter().chain(unready).collect::<Vec<_>>().join("; ")));
        }
        sleep(Duration::from_millis(500));
    }
}

#[derive(PartialEq)]
struct PodState {
    name: String,
    is_ready: bool,
    restarts: u32,
}

impl std::fmt::Display for PodState {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let ready = if self.is_ready { "ready" } else { "not ready" };
        write!(out, "{} is {ready} (restarts: {})", self.name, self.restarts)
    }
}

/// Returns the state of each server Pod by its UID.
fn pod_states(release: &Release) -> BTreeMap<String, PodState> {
    let pods = ["namesrv", "controller", "broker", "proxy"].iter().flat_map(|component| release.pods(component));
    pods.map(|pod| {
        let snapshot = pod.snapshot();
        (pod.uid.clone(), PodState { name: pod.name.clone(), is_ready: snapshot.is_ready, restarts: snapshot.restarts })
    })
    .collect()
}

/// Describes each workload whose rollout is not complete.
fn pending_workloads(release: &Release) -> Result<Vec<String>> {
    let mut pending = Vec::new();
    for kind in ["StatefulSet", "Deployment"] {
        for mut workload in release.testbed.client().list("apps/v1", kind, Some(&release.namespace))? {
            let component = &workload["metadata"]["labels"]["app.kubernetes.io/component"];
            if COMPONENTS_WITHOUT_IMAGES.iter().any(|name| component == name) {
                continue;
            }
            // The API server omits `kind` from the items of a list response, and the display name needs it.
            workload["kind"] = kind.into();
            if let Some(text) = describe_incomplete_rollout(&workload) {
                pending.push(format!("{}: {text}", manifest::display_name(&workload)));
            }
        }
    }
    Ok(pending)
}

/// Returns the progress of a workload, or `None` if its rollout is complete.
fn describe_incomplete_rollout(workload: &Value) -> Option<String> {
    let count = |pointer: &str| workload.pointer(pointer).and_then(Value::as_u64).unwrap_or_default();
    let expected = count("/spec/replicas");
    let partition = count("/spec/updateStrategy/rollingUpdate/partition");
    let [all, updated, available] =
        ["/status/replicas", "/status/updatedReplicas", "/status/availableReplicas"].map(count);
    let is_observed = count("/status/observedGeneration") >= count("/metadata/generation");
    // A rolling update leaves the Pods below `partition` at the old revision.
    let is_complete = is_observed && all == expected && available == expected && updated + partition >= expected;
    (!is_complete).then(|| format!("{all} of {expected} Pods, {updated} updated, {available} available"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a workload of generation 2 with three desired replicas. The array is its status: the observed
    /// generation, then the total, updated and available replicas.
    fn workload(partition: u64, [observed, all, updated, available]: [u64; 4]) -> Value {
        json!({
            "metadata": {"generation": 2},
            "spec": {"replicas": 3, "updateStrategy": {"rollingUpdate": {"partition": partition}}},
            "status": {
                "observedGeneration": observed,
                "replicas": all,
                "updatedReplicas": updated,
                "availableReplicas": available,
            },
        })
    }

    #[test]
    fn rollout_is_complete_when_all_replicas_are_updated_and_available() {
        // The arguments are the partition, then [observed generation, total, updated, available]. The workload has
        // generation 2 and three desired replicas.
        assert_eq!(describe_incomplete_rollout(&workload(0, [2, 3, 3, 3])), None);
        assert_eq!(describe_incomplete_rollout(&workload(2, [2, 3, 1, 3])), None);
        assert_eq!(
            describe_incomplete_rollout(&workload(0, [2, 3, 1, 2])).unwrap(),
            "3 of 3 Pods, 1 updated, 2 available"
        );
        for status in [[1, 3, 3, 3], [2, 4, 3, 3], [2, 3, 2, 3], [2, 3, 3, 2]] {
            assert!(describe_incomplete_rollout(&workload(0, status)).is_some(), "{status:?}");
        }
    }
}
