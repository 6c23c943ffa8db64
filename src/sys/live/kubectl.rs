//! Runs kubectl without a shell, within a time limit and an output limit.

use std::io::{self, ErrorKind, Read, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use super::{Failure, MAX_OUTPUT_BYTES, Request};

const MAX_STDERR_BYTES: usize = 64 << 10;
const POLL_INTERVAL: Duration = Duration::from_millis(5);
/// How long to wait for more stderr after kubectl has exited. A credential plugin can keep the pipe open.
const STDERR_GRACE: Duration = Duration::from_millis(200);

/// Runs `kubectl SUBCOMMAND ARGS` with this stdin, and returns its stdout.
pub(super) fn run(request: &Request, subcommand: &str, args: &[&str], stdin: String) -> Result<String, Failure> {
    let failed = |reason: String| Failure::Failed(subcommand.to_owned(), reason);
    let mut command = Command::new("kubectl");
    command.arg(subcommand).args(helm_flags()?).args(&request.kubectl_flags).args(args);
    let mut child = match command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn() {
        Ok(child) => child,
        Err(error) if error.kind() == ErrorKind::NotFound => return Err(Failure::NoKubectl),
        Err(error) => return Err(failed(error.to_string())),
    };
    if let Some(mut pipe) = child.stdin.take() {
        // If kubectl exits without reading, its exit status reports the failure.
        thread::spawn(move || pipe.write_all(stdin.as_bytes()));
    }
    let stderr_chunks = read_in_background(child.stderr.take(), MAX_STDERR_BYTES);
    let outcome = wait(&mut child, Duration::from_secs(request.timeout_seconds.into()));
    if outcome.is_err() {
        let _ = child.kill();
        let _ = child.wait();
    }
    let mut stderr = Vec::new();
    while let Ok(chunk) = stderr_chunks.recv_timeout(STDERR_GRACE) {
        stderr.extend(chunk);
    }
    let stderr = String::from_utf8_lossy(&stderr).trim().to_owned();
    match outcome {
        Ok((status, stdout)) if status.success() => Ok(String::from_utf8_lossy(&stdout).into_owned()),
        Ok(_) if is_denial(&stderr) => Err(Failure::Denied(stderr)),
        Ok((status, _)) if stderr.is_empty() => Err(failed(status.to_string())),
        Ok(_) => Err(failed(stderr)),
        Err(error) if error.kind() == ErrorKind::TimedOut => Err(Failure::Timeout(request.timeout_seconds, stderr)),
        Err(error) if error.kind() == ErrorKind::FileTooLarge => Err(Failure::TooLarge),
        Err(error) => Err(failed(error.to_string())),
    }
}

fn is_denial(stderr: &str) -> bool {
    ["Forbidden", "is forbidden", "Unauthorized", "You must be logged in"].iter().any(|text| stderr.contains(text))
}

/// Returns the flags for the cluster that Helm selected. Helm moves a plugin's cluster flags to its environment.
fn helm_flags() -> Result<Vec<String>, Failure> {
    let variable = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty());
    let mut flags = Vec::new();
    if variable("HELM_PLUGIN_NAME").is_none_or(|name| name != "rmq") {
        return Ok(flags);
    }
    if variable("HELM_KUBEAPISERVER").is_some() {
        return Err(Failure::HelmApiServer);
    }
    for (name, flag) in [("HELM_KUBECONTEXT", "context"), ("HELM_NAMESPACE", "namespace")] {
        if let Some(value) = variable(name) {
            flags.push(format!("--{flag}={}", value.display()));
        }
    }
    Ok(flags)
}

/// Collects stdout until the process has exited and closed it.
#[expect(clippy::disallowed_methods, reason = "a timeout needs the clock")]
fn wait(child: &mut Child, timeout: Duration) -> io::Result<(ExitStatus, Vec<u8>)> {
    let start = Instant::now();
    let chunks = read_in_background(child.stdout.take(), MAX_OUTPUT_BYTES);
    let mut stdout = Vec::new();
    while let Ok(chunk) = chunks.recv_timeout(timeout.saturating_sub(start.elapsed())) {
        stdout.extend(chunk);
        if stdout.len() > MAX_OUTPUT_BYTES {
            return Err(ErrorKind::FileTooLarge.into());
        }
    }
    while start.elapsed() < timeout {
        if let Some(status) = child.try_wait()? {
            return Ok((status, stdout));
        }
        thread::sleep(POLL_INTERVAL);
    }
    Err(ErrorKind::TimedOut.into())
}

/// Reads a pipe to its end on another thread. Discards the chunks after the one that exceeds `max_bytes`.
fn read_in_background(pipe: Option<impl Read + Send + 'static>, max_bytes: usize) -> Receiver<Vec<u8>> {
    let (sender, receiver) = mpsc::channel();
    let Some(mut pipe) = pipe else { return receiver };
    thread::spawn(move || {
        let mut buffer = vec![0; 64 << 10];
        let mut sent_bytes = 0;
        while let Ok(length @ 1..) = pipe.read(&mut buffer) {
            if sent_bytes <= max_bytes && sender.send(buffer[..length].to_vec()).is_ok() {
                sent_bytes += length;
            }
        }
    });
    receiver
}
