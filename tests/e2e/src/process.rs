//! Helpers for child processes and for polling.

use std::fs::File;
use std::io::Write as _;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::deadline::Deadline;

/// The exit code of a command that has succeeded.
pub const EXIT_SUCCESS: i32 = 0;

/// A background process that logs to a file. Dropping it kills the process.
#[derive(Debug)]
pub struct Daemon {
    name: String,
    child: Child,
    log: PathBuf,
}

impl Daemon {
    /// Starts the process with stdout and stderr redirected to `log`.
    pub fn start(name: &str, command: &mut Command, log: &Path) -> Result<Self> {
        let file = File::create(log).with_context(|| format!("cannot write {}", log.display()))?;
        let child = command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn();
        let child = child.with_context(|| format!("cannot start {name}"))?;
        Ok(Self { name: name.to_owned(), child, log: log.to_owned() })
    }

    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Fails with the tail of the log if the process has exited.
    pub fn ensure_running(&mut self) -> Result<()> {
        match self.child.try_wait()? {
            None => Ok(()),
            Some(status) => bail!("{} ended ({status}); its log ends with\n{}", self.name, tail(&self.log, 20)),
        }
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns the last lines of a text file, or an empty string if it is unreadable.
pub fn tail(path: &Path, line_count: usize) -> String {
    let bytes = std::fs::read(path).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let all_lines: Vec<&str> = text.lines().collect();
    all_lines[all_lines.len().saturating_sub(line_count)..].join("\n")
}

/// Returns the exit code as a container runtime reports it: 128 plus the signal number for a killed process.
pub fn exit_code(status: ExitStatus) -> i32 {
    status.code().or_else(|| status.signal().map(|signal| 128 + signal)).unwrap_or(-1)
}

/// Runs a command and returns its stdout. On failure, the error contains its stderr.
pub fn capture_stdout(command: &mut Command) -> Result<Vec<u8>> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.stdin(Stdio::null()).output().with_context(|| format!("cannot start {name}"))?;
    if !output.status.success() {
        bail!("{name} failed: {}\n{}", output.status, String::from_utf8_lossy(&output.stderr).trim_end());
    }
    Ok(output.stdout)
}

/// Runs a command with this text on stdin, and returns its stdout. On failure, the error contains its stderr.
pub fn output_with_stdin(command: &mut Command, stdin: &str) -> Result<Vec<u8>> {
    let name = command.get_program().to_string_lossy().into_owned();
    let piped = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = piped.spawn().with_context(|| format!("cannot start {name}"))?;
    // Ignore write errors: the child may close stdin early, and its exit status decides the result.
    if let Some(mut pipe) = child.stdin.take() {
        let _ = pipe.write_all(stdin.as_bytes());
    }
    let output = child.wait_with_output()?;
    if !output.status.success() {
        bail!("{name} failed: {}\n{}", output.status, String::from_utf8_lossy(&output.stderr).trim_end());
    }
    Ok(output.stdout)
}

/// Calls `poll` until it returns a value. `description` names the awaited event for the timeout error.
pub fn wait_for<T>(description: &str, timeout: Duration, mut poll: impl FnMut() -> Result<Option<T>>) -> Result<T> {
    let mut deadline = Deadline::new(timeout);
    loop {
        if let Some(value) = poll()? {
            return Ok(value);
        }
        if deadline.has_expired() {
            bail!("no {description} within {} s", timeout.as_secs());
        }
        std::thread::sleep(Duration::from_millis(100));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wait_for_returns_a_value_or_times_out() {
        let mut polls_left = 2;
        let value = wait_for("third try", Duration::from_secs(5), || {
            polls_left -= 1;
            Ok((polls_left == 0).then_some("here"))
        });
        assert_eq!(value.unwrap(), "here");
        let never = wait_for::<()>("answer", Duration::ZERO, || Ok(None));
        assert_eq!(never.unwrap_err().to_string(), "no answer within 0 s");
    }
}
