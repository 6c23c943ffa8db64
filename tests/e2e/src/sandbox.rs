//! Isolates a run in private Linux namespaces, so that none of its resources outlives it.
//!
//! The program re-executes itself as PID 1 of new PID, mount, network, UTS and IPC namespaces. When that process exits
//! for any reason, the kernel kills all processes of the run and discards its network and its tmpfs. Concurrent runs
//! share nothing, and an interrupted run leaves only empty cgroups.

use std::ffi::OsString;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use anyhow::{Context, Result, ensure};
use nix::mount::{MsFlags, mount};

use crate::node::cgroup;

/// The subcommand with which this program re-executes itself inside the namespaces.
pub const SANDBOX_SUBCOMMAND: &str = "inside";

pub const SCRATCH_PATH: &str = "/run/e2e";

/// The path of a copy of this executable. A run uses the copy, so that a rebuild does not affect it.
const EXECUTABLE_COPY: &str = "/run/e2e/program";

/// Re-executes this program in new namespaces and returns its exit code.
///
/// SIGHUP or Ctrl-C kills this process. Parent-death signals then kill the whole run.
pub fn enter(args: &[String]) -> Result<ExitCode> {
    let executable = std::env::current_exe().context("cannot find this program's own file")?;
    let mut command = Command::new("setpriv");
    command.args(["--pdeathsig", "KILL", "unshare", "--mount", "--uts", "--ipc", "--net", "--pid", "--fork"]);
    command.args(["--kill-child=KILL", "--propagation", "private", "--mount-proc"]);
    command.arg(executable).arg(SANDBOX_SUBCOMMAND).args(args);
    command.env(cgroup::RUN_PID_ENV_VAR, std::process::id().to_string());
    let status = command.status().context("cannot run setpriv and unshare of util-linux")?;
    cgroup::clean_up();
    // As in a shell, a process that a signal has killed exits with 128 plus the signal number.
    let signal_exit_code = status.signal().map(|signal| u8::try_from(signal).unwrap_or(u8::MAX).saturating_add(128));
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.or(signal_exit_code).unwrap_or(1)))
}

/// The scratch directory on a tmpfs, which holds every file that the run writes.
#[derive(Clone, Debug)]
pub struct ScratchDir(PathBuf);

impl ScratchDir {
    /// Creates the directory. This process must be PID 1 of the sandbox.
    pub fn new() -> Result<Self> {
        ensure!(std::process::id() == 1, "`e2e {SANDBOX_SUBCOMMAND}` is not for the shell: run `cargo xtask e2e`");
        // `ip netns` stores its names in /run/netns. A private tmpfs hides them from other runs.
        mount_tmpfs(Path::new("/run"), "mode=755")?;
        let scratch = Self(PathBuf::from(SCRATCH_PATH));
        std::fs::create_dir(&scratch.0)?;
        std::fs::create_dir("/run/netns")?;
        std::fs::copy("/proc/self/exe", EXECUTABLE_COPY).context("cannot copy this program")?;
        Ok(scratch)
    }

    /// Returns the path of an entry in the scratch directory.
    pub fn path(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// Creates a subdirectory if it is missing, and returns its path.
    pub fn dir(&self, name: &str) -> Result<PathBuf> {
        let path = self.0.join(name);
        std::fs::create_dir_all(&path).with_context(|| format!("cannot make {}", path.display()))?;
        Ok(path)
    }

    /// Creates an empty subdirectory, and deletes any files that an earlier scenario left there.
    pub fn empty_dir(&self, name: &str) -> Result<PathBuf> {
        let path = self.dir(name)?;
        std::fs::remove_dir_all(&path).with_context(|| format!("cannot remove {}", path.display()))?;
        self.dir(name)
    }
}

/// Mounts a tmpfs.
pub fn mount_tmpfs(target: &Path, options: &str) -> Result<()> {
    mount(Some("tmpfs"), target, Some("tmpfs"), MsFlags::empty(), Some(options))
        .with_context(|| format!("cannot mount a tmpfs on {}", target.display()))
}

/// Returns the command line that runs the `e2e` executable with `subcommand`.
pub fn self_command_line(subcommand: &str) -> Vec<OsString> {
    vec![EXECUTABLE_COPY.into(), subcommand.into()]
}
