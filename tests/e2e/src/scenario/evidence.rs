//! Diagnostics for a failed scenario: a short summary on stderr, and a copy of all logs.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Result;

use crate::progress::say;
use crate::world::{NODES, SPARE, World};

/// A client whose log is older than this is not part of the failure.
const RECENT: Duration = Duration::from_mins(1);

/// The number of lines to print from a client's log.
const LINES: usize = 12;

/// The number of characters to print from each line.
const WIDTH: usize = 300;

/// Prints the readiness of each Pod, and the clients' latest warnings.
pub fn tell(world: &World) {
    for (node, _) in NODES.into_iter().chain([SPARE]) {
        let silent = if world.kubelet.is_silent(node) { ", which is lost" } else { "" };
        for pod in world.kubelet.pods_on(node) {
            let ready = if pod.view().is_ready { "ready" } else { "not ready" };
            let called = if pod.is_called_unready() { "not ready" } else { "ready" };
            say(&format!("{} on {node}{silent}: {ready}, {called} for the API server", pod.name));
        }
    }
    for client in clients(world) {
        let log = client.join("client.log");
        let is_recent = fs::metadata(&log)
            .and_then(|log| log.modified())
            .is_ok_and(|time| time.elapsed().is_ok_and(|age| age < RECENT));
        if is_recent {
            say(&format!("what {} complains of last:", log.display()));
            for line in complaints(&fs::read(&log).unwrap_or_default()) {
                say(&line);
            }
        }
    }
}

/// Returns the last warnings and errors of a log, oldest first.
fn complaints(log: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(log);
    let all = text.lines().rev().filter(|line| line.contains(" WARN ") || line.contains(" ERROR "));
    let mut last: Vec<_> = all.take(LINES).map(|line| line.chars().take(WIDTH).collect()).collect();
    last.reverse();
    last
}

/// Copies the container logs, the client logs and the message journals to `target`.
pub fn keep(world: &World, target: &Path) {
    let containers = copy_files(&world.kubelet.logs(), target, "");
    let all = containers.and_then(|()| {
        clients(world).iter().try_for_each(|client| {
            let name = client.file_name().unwrap_or_default().to_string_lossy();
            copy_files(client, target, &format!("{name}_"))
        })
    });
    match all {
        Ok(()) => say(&format!("logs: {}", target.display())),
        Err(error) => say(&format!("no logs were kept: {error:#}")),
    }
}

/// Returns the directories of the clients that have run.
fn clients(world: &World) -> Vec<PathBuf> {
    let folders = fs::read_dir(world.scratch.path("clients")).into_iter().flatten().flatten();
    folders.map(|folder| folder.path()).filter(|folder| folder.join("stderr.log").is_file()).collect()
}

/// Copies the files of a directory, and prefixes their names.
fn copy_files(from: &Path, to: &Path, prefix: &str) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.path().is_file() {
            fs::copy(entry.path(), to.join(format!("{prefix}{}", entry.file_name().to_string_lossy())))?;
        }
    }
    Ok(())
}
