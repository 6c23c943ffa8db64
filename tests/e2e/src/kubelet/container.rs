//! Starts, signals and monitors the process of a container.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use super::runtime::{CONTAINER_SUBCOMMAND, ContainerConfig, Identity};
use crate::process::{capture_stdout, exit_code};
use crate::sandbox::self_command_line;

/// The exit code after SIGKILL.
pub const SIGKILL_EXIT_CODE: i32 = 137;

/// A running container. Dropping it kills the process.
#[derive(Debug)]
pub struct Container {
    /// The `unshare` process, which is the parent of the container's PID 1.
    child: Child,
    exec_handle: ExecHandle,
    started: Instant,
    /// Whether SIGKILL was sent to the container's main process.
    is_killed: AtomicBool,
}

/// A handle for running commands in a container, like `kubectl exec`. It is valid until the container exits.
#[derive(Clone, Debug)]
pub struct ExecHandle {
    /// The PID of the `unshare` process, which is the parent of the container's PID 1.
    parent_pid: u32,
    identity: Identity,
    variables: Vec<(String, String)>,
}

impl Container {
    /// Starts a container in its Pod's network namespace, and appends its output to `log`.
    pub fn start(netns_path: &Path, config: &ContainerConfig, log: &Path) -> Result<Self> {
        let log = File::options().append(true).create(true).open(log)?;
        let mut command = start_command(netns_path, config)?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        let child = command.spawn().context("cannot start a container")?;
        let (identity, variables) = (config.identity.clone(), config.variables.clone());
        let exec_handle = ExecHandle { parent_pid: child.id(), identity, variables };
        Ok(Self { child, exec_handle, started: Instant::now(), is_killed: AtomicBool::default() })
    }

    pub fn exec_handle(&self) -> &ExecHandle {
        &self.exec_handle
    }

    /// Returns the time since the container started.
    pub fn age(&self) -> Duration {
        self.started.elapsed()
    }

    /// Returns the exit code if the container has exited. After a fatal signal, it is 128 plus the signal number.
    pub fn exit_code_if_exited(&mut self) -> Result<Option<i32>> {
        let Some(status) = self.child.try_wait()? else { return Ok(None) };
        let code = exit_code(status);
        // `unshare` re-raises the signal that killed its child. After SIGKILL, it exits with 1 instead.
        let exited_on_sigkill = code == 1 && self.is_killed.load(Ordering::Relaxed);
        Ok(Some(if exited_on_sigkill { SIGKILL_EXIT_CODE } else { code }))
    }

    /// Sends a signal to the container's main process.
    pub fn signal(&self, signal: Signal) {
        if let Some(pid) = self.exec_handle.main_pid() {
            if signal == Signal::SIGKILL {
                self.is_killed.store(true, Ordering::Relaxed);
            }
            // Ignore errors: the process may have exited already.
            let _ = kill(pid, signal);
        }
    }

    /// Returns the peak RSS of the main process in KiB.
    pub fn peak_memory(&self) -> Option<u64> {
        peak_memory(self.exec_handle.main_pid()?)
    }

    /// Runs a lifecycle hook in the container and returns its stdout.
    pub fn run_hook(&self, command_line: &[String]) -> Result<Vec<u8>> {
        capture_stdout(&mut self.exec_handle.exec(command_line).context("the container has ended")?)
    }
}

impl ExecHandle {
    /// Returns the main process's PID outside the container, or `None` if it is not running.
    pub fn main_pid(&self) -> Option<Pid> {
        first_child_pid(self.parent_pid)
    }

    /// Returns a command that runs in the container, like `kubectl exec`, or `None` if the container is not running.
    pub fn exec(&self, command_line: &[String]) -> Option<Command> {
        let mut command = Command::new("nsenter");
        command.arg(format!("--target={}", self.main_pid()?)).args(["--all", "--root", "--wd", "--"]);
        let inner = self.identity.command(command_line);
        command.arg(inner.get_program()).args(inner.get_args());
        command.env_clear().envs(self.variables.iter().cloned()).stdin(Stdio::null());
        Some(command)
    }
}

impl Drop for Container {
    fn drop(&mut self) {
        self.signal(Signal::SIGKILL);
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns the peak RSS of a process in KiB.
pub fn peak_memory(pid: Pid) -> Option<u64> {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    line.split_whitespace().next()?.parse().ok()
}

/// Returns the first child of a process.
pub fn first_child_pid(parent: u32) -> Option<Pid> {
    let children = std::fs::read_to_string(format!("/proc/{parent}/task/{parent}/children")).ok()?;
    children.split_whitespace().next()?.parse().ok().map(Pid::from_raw)
}

/// Returns a command that starts a container: it enters the network namespace, unshares the other namespaces, and runs
/// this program's container runtime. Appended arguments go to the container's command.
pub fn start_command(netns_path: &Path, config: &ContainerConfig) -> Result<Command> {
    let root_dir = &config.folder;
    std::fs::create_dir_all(root_dir)?;
    let config_file = root_dir.with_extension("json");
    std::fs::write(&config_file, serde_json::to_string(config)?)?;
    let mut command = Command::new("nsenter");
    command.arg(format!("--net={}", netns_path.display())).args(["unshare", "--mount", "--uts", "--ipc", "--pid"]);
    command.args(["--fork", "--kill-child=KILL", "--propagation", "private"]);
    command.args(self_command_line(CONTAINER_SUBCOMMAND)).arg(&config_file);
    Ok(command)
}

/// Returns the path of a container's log file.
pub fn log_path(dir: &Path, namespace: &str, pod: &str, container: &str) -> PathBuf {
    dir.join(format!("{namespace}_{pod}_{container}.log"))
}
