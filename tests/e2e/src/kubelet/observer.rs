//! Tracks a Pod that a real kubelet runs, so that scenarios can use the same `PodHandle` as for a simulated Pod.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use serde_json::Value;

use super::SharedState;
use super::container::log_path;
use super::pods::{PodHandle, PodSnapshot, Termination};
use super::volumes::node_disk_path;

/// How often requested signals are relayed and logs are copied.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Updates a Pod's handle from the Pod status that the real kubelet has reported.
/// For a Pod that is being deleted, also records the termination of its containers.
pub(super) fn update_from_status(shared: &SharedState, handle: &PodHandle, pod: &Value) {
    let (status, before) = (&pod["status"], handle.snapshot());
    let containers = status["containerStatuses"].as_array().map_or(&[][..], Vec::as_slice);
    let all_containers = |test: fn(&Value) -> bool| !containers.is_empty() && containers.iter().all(test);
    let restarts = containers.iter().filter_map(|container| container["restartCount"].as_u64()).sum::<u64>();
    let waiting = containers.iter().map(|container| &container["state"]["waiting"]).find(|state| state.is_object());
    let snapshot = PodSnapshot {
        address: status["podIP"].as_str().and_then(|address| address.parse().ok()),
        is_running: all_containers(|container| container["state"]["running"].is_object()),
        is_ready: all_containers(|container| container["ready"] == true),
        restarts: u32::try_from(restarts).unwrap_or(u32::MAX),
        waiting: waiting.map(Value::to_string),
        volumes: if before.volumes.is_empty() { volume_directories(shared, handle, pod) } else { before.volumes },
        ..PodSnapshot::default()
    };
    // `containerID` has the form `containerd://ID`.
    let container_id = |container: &Value| Some(container["containerID"].as_str()?.rsplit('/').next()?.to_owned());
    handle.set_snapshot(snapshot, containers.iter().filter_map(container_id).collect());
    if !handle.is_deleted() {
        return;
    }
    for container in containers {
        // Record at most one termination for each Pod.
        if shared.has_terminated(&handle.uid) {
            break;
        }
        let code = container["state"]["terminated"]["exitCode"].as_i64().and_then(|code| i32::try_from(code).ok());
        if let (Some(name), Some(code)) = (container["name"].as_str(), code) {
            shared.record_termination(Termination::new(handle, name, code));
        }
    }
}

/// Returns the directories of the Pod's emptyDir and local volumes.
fn volume_directories(shared: &SharedState, handle: &PodHandle, pod: &Value) -> BTreeMap<String, PathBuf> {
    let mut directories = BTreeMap::new();
    for volume in pod["spec"]["volumes"].as_array().into_iter().flatten() {
        let Some(name) = volume["name"].as_str() else { continue };
        let path_on_node = if let Some(pvc_name) = volume["persistentVolumeClaim"]["claimName"].as_str() {
            local_volume_path(shared, &handle.namespace, pvc_name)
        } else if volume.get("emptyDir").is_some() {
            Some(format!("/var/lib/kubelet/pods/{}/volumes/kubernetes.io~empty-dir/{name}", handle.uid))
        } else {
            None
        };
        if let Some(path) = path_on_node {
            directories.insert(name.to_owned(), node_disk_path(&shared.scratch, &handle.node, &path));
        }
    }
    directories
}

/// Returns the path on its node of the volume that a PVC is bound to, or `None` unless that is a local volume.
fn local_volume_path(shared: &SharedState, namespace: &str, pvc_name: &str) -> Option<String> {
    let pvc = shared.client.get("v1", "PersistentVolumeClaim", Some(namespace), pvc_name).ok()?;
    let volume_name = pvc["spec"]["volumeName"].as_str()?;
    let volume = shared.client.get("v1", "PersistentVolume", None, volume_name).ok()?;
    volume["spec"]["local"]["path"].as_str().map(str::to_owned)
}

/// Sends a scenario's requested signals to the Pod's containers and copies their logs, until the Pod is deleted.
pub(super) fn relay_signals_and_logs(shared: &SharedState, handle: &PodHandle) -> Result<()> {
    let mut copied_offsets = BTreeMap::new();
    while !handle.is_removed.load(Ordering::Relaxed) && !shared.shutdown.load(Ordering::Relaxed) {
        ensure!(
            !handle.restart_blocked.load(Ordering::Relaxed),
            "a real kubelet cannot hold a container down: leave out `--real`"
        );
        ensure!(!shared.is_unreachable(&handle.node), "a real node cannot be disconnected: leave out `--real`");
        let kill_signal = handle.take_kill_request().then_some(Signal::SIGKILL);
        for signal in kill_signal.into_iter().chain(handle.take_pending_signal()) {
            let processes = container_pids(&handle.container_ids());
            ensure!(!processes.is_empty(), "no process to send {signal} to");
            for process in processes {
                // Ignore errors: the process may have exited already.
                let _ = kill(process, signal);
            }
        }
        copy_logs(shared, handle, &mut copied_offsets)?;
        thread::sleep(POLL_INTERVAL);
    }
    Ok(())
}

/// Returns the PIDs in the containers with these IDs. `/proc` lists only this test run's PID namespace.
pub fn container_pids(container_ids: &[String]) -> Vec<Pid> {
    let pid_if_in_container = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        let cgroups = fs::read_to_string(entry.path().join("cgroup")).ok()?;
        container_ids.iter().any(|id| cgroups.contains(id)).then(|| Pid::from_raw(pid))
    };
    let Ok(entries) = fs::read_dir("/proc") else { return Vec::new() };
    entries.flatten().filter_map(pid_if_in_container).collect()
}

/// Appends new lines of a Pod's CRI logs to the test's log directory, because the kubelet deletes them with the Pod.
/// `copied_offsets` holds how many bytes of each log file earlier calls have copied.
fn copy_logs(shared: &SharedState, handle: &PodHandle, copied_offsets: &mut BTreeMap<PathBuf, u64>) -> Result<()> {
    let PodHandle { namespace, name, uid, node, .. } = handle;
    let list = |directory: PathBuf| fs::read_dir(directory).into_iter().flatten().flatten();
    let pod_log_dir = node_disk_path(&shared.scratch, node, &format!("/var/log/pods/{namespace}_{name}_{uid}"));
    for container_dir in list(pod_log_dir) {
        let target = log_path(&shared.logs, namespace, name, &container_dir.file_name().to_string_lossy());
        for log in list(container_dir.path()) {
            let source = log.path();
            let offset = copied_offsets.entry(source.clone()).or_default();
            append_complete_lines(&source, offset, &target)?;
        }
    }
    Ok(())
}

/// Appends the complete lines after `offset` in the CRI log `source` to `target`, and advances `offset` past them.
fn append_complete_lines(source: &Path, offset: &mut u64, target: &Path) -> Result<()> {
    let Ok(mut file) = File::open(source) else { return Ok(()) };
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(*offset))?;
    file.read_to_end(&mut bytes)?;
    let Some(last_newline) = bytes.iter().rposition(|byte| *byte == b'\n') else { return Ok(()) };
    *offset += last_newline as u64 + 1;
    let text = strip_cri_prefixes(&String::from_utf8_lossy(&bytes[..last_newline]));
    File::options().append(true).create(true).open(target)?.write_all(text.as_bytes())?;
    Ok(())
}

/// Removes time, stream and tag from each line of a CRI log. The tag `P` marks a partial line.
fn strip_cri_prefixes(log: &str) -> String {
    let mut stripped = String::new();
    for line in log.lines() {
        let fields: Vec<&str> = line.splitn(4, ' ').collect();
        let [_time, _stream, tag, text] = fields[..] else { continue };
        stripped.push_str(text);
        if tag != "P" {
            stripped.push('\n');
        }
    }
    stripped
}

#[cfg(test)]
mod tests {
    #[test]
    fn cri_prefixes_are_stripped_and_partial_lines_joined() {
        // Each line is `TIME STREAM TAG TEXT`. The tag is `P` for a partial line and `F` for the end of a line.
        assert_eq!(super::strip_cri_prefixes("t stdout P SEND_\nt stdout F OK 1\nt stderr F "), "SEND_OK 1\n\n");
    }
}
