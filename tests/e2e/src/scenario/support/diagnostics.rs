//! Diagnostics for a failed scenario: a short summary on stderr, and a copy of all logs.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Result;

use crate::progress::log_progress;
use crate::testbed::{NODES, SPARE_NODE, Testbed};

/// The maximum time since a client log's last write. An older log is unrelated to the failure, and is not printed.
const MAX_LOG_AGE: Duration = Duration::from_mins(1);

/// The number of lines to print from a client's log.
const MAX_LINES: usize = 12;

/// The number of characters to print from each line.
const MAX_WIDTH: usize = 300;

/// Prints the readiness of each Pod, and the clients' latest warnings.
pub fn print_summary(testbed: &Testbed) {
    for (node, _) in NODES.into_iter().chain([SPARE_NODE]) {
        let node_state = if testbed.kubelet.is_unreachable(node) { ", which is lost" } else { "" };
        for pod in testbed.kubelet.pods_on(node) {
            let kubelet_view = if pod.snapshot().is_ready { "ready" } else { "not ready" };
            let api_view = if pod.is_marked_unready() { "not ready" } else { "ready" };
            log_progress(&format!("{} on {node}{node_state}: {kubelet_view}, {api_view} for the API server", pod.name));
        }
    }
    for client in client_directories(testbed) {
        let log = client.join("client.log");
        let Ok(modified) = fs::metadata(&log).and_then(|metadata| metadata.modified()) else { continue };
        if modified.elapsed().is_ok_and(|age| age < MAX_LOG_AGE) {
            log_progress(&format!("what {} complains of last:", log.display()));
            for line in last_warnings(&fs::read(&log).unwrap_or_default()) {
                log_progress(&line);
            }
        }
    }
}

/// Returns the last warnings and errors of a log, oldest first.
fn last_warnings(log: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(log);
    let all = text.lines().rev().filter(|line| line.contains(" WARN ") || line.contains(" ERROR "));
    let mut last: Vec<_> = all.take(MAX_LINES).map(|line| line.chars().take(MAX_WIDTH).collect()).collect();
    last.reverse();
    last
}

/// Copies the container logs, the client logs and the clients' lists of acknowledged messages to `target`.
pub fn save_logs(testbed: &Testbed, target: &Path) {
    match copy_logs(testbed, target) {
        Ok(()) => log_progress(&format!("logs: {}", target.display())),
        Err(error) => log_progress(&format!("no logs were kept: {error:#}")),
    }
}

fn copy_logs(testbed: &Testbed, target: &Path) -> Result<()> {
    copy_files(&testbed.kubelet.log_dir(), target, "")?;
    for client in client_directories(testbed) {
        let name = client.file_name().unwrap_or_default().to_string_lossy();
        copy_files(&client, target, &format!("{name}_"))?;
    }
    Ok(())
}

/// Returns the directories of the clients that have run.
fn client_directories(testbed: &Testbed) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(testbed.scratch.path("clients")) else { return Vec::new() };
    entries.flatten().map(|entry| entry.path()).filter(|dir| dir.join("stderr.log").is_file()).collect()
}

/// Copies the files of a directory, and prefixes their names.
fn copy_files(source_dir: &Path, target_dir: &Path, prefix: &str) -> Result<()> {
    fs::create_dir_all(target_dir)?;
    for entry in fs::read_dir(source_dir)? {
        let entry = entry?;
        if entry.path().is_file() {
            fs::copy(entry.path(), target_dir.join(format!("{prefix}{}", entry.file_name().to_string_lossy())))?;
        }
    }
    Ok(())
}
