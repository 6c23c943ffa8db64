//! Runs child processes, and reports their stderr when they fail.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};

/// Returns the root of the work tree.
pub fn project_root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    // This crate is three levels below the root, in `xtask/crates/common`.
    manifest.ancestors().nth(3).unwrap_or(manifest).to_path_buf()
}

/// Returns a `cargo` command that runs in the root of the work tree. It uses the cargo that started this program.
pub fn cargo() -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(project_root());
    command
}

/// Returns true when a program of this name is on the PATH.
pub fn is_available(program: &str) -> bool {
    find_program(program).is_some()
}

/// Returns the first program of this name on the PATH.
pub fn find_program(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path).map(|dir| dir.join(program)).find(|file| file.is_file())
}

/// Runs a command with inherited stdout and stderr. Fails unless it exits successfully.
pub fn run(command: &mut Command) -> Result<()> {
    let name = program_name(command);
    let status = command.status().with_context(|| format!("cannot start {name}"))?;
    if !status.success() {
        bail!("{name} failed: {status}");
    }
    Ok(())
}

/// Like [`run`], but prints the output at the end, so that it does not mix with that of concurrent commands.
/// An error contains the end of its stdout.
pub fn run_buffered(command: &mut Command) -> Result<()> {
    const ERROR_LINES: usize = 50;

    let name = program_name(command);
    let output = command.output().with_context(|| format!("cannot start {name}"))?;
    std::io::stdout().write_all(&output.stdout)?;
    std::io::stderr().write_all(&output.stderr)?;
    if !output.status.success() {
        let printed = String::from_utf8_lossy(&output.stdout);
        let lines: Vec<&str> = printed.lines().collect();
        bail!("{name} failed: {}\n{}", output.status, lines[lines.len().saturating_sub(ERROR_LINES)..].join("\n"));
    }
    Ok(())
}

/// Runs a command and returns its stdout. If it fails, the error contains its stderr.
pub fn output(command: &mut Command) -> Result<Vec<u8>> {
    let name = program_name(command);
    let output = command.stdin(Stdio::null()).output().with_context(|| format!("cannot start {name}"))?;
    if !output.status.success() {
        bail!("{name} failed: {}\n{}", output.status, String::from_utf8_lossy(&output.stderr));
    }
    Ok(output.stdout)
}

/// Like [`output`], but writes `input` to the command's stdin.
pub fn output_with_input(command: &mut Command, input: Vec<u8>) -> Result<Vec<u8>> {
    let name = program_name(command);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().with_context(|| format!("cannot start {name}"))?;
    let mut stdin = child.stdin.take().context("a program without standard input")?;
    // Write from another thread, because the child may fill its stdout pipe before it has read all input.
    let writer = std::thread::spawn(move || stdin.write_all(&input));
    let output = child.wait_with_output()?;
    let written = writer.join().map_err(|_| anyhow::anyhow!("the writer to {name} panicked"))?;
    if !output.status.success() {
        bail!("{name} failed: {}\n{}", output.status, String::from_utf8_lossy(&output.stderr));
    }
    written?;
    Ok(output.stdout)
}

/// Runs a long, silent command, and prints the elapsed time every 20 seconds.
pub fn run_with_progress(title: &str, command: &mut Command) -> Result<()> {
    let name = program_name(command);
    let mut child = command.stdin(Stdio::null()).spawn().with_context(|| format!("cannot start {name}"))?;
    let start = Instant::now();
    let mut last_report_seconds = 0;
    let status = loop {
        if let Some(status) = child.try_wait()? {
            break status;
        }
        let seconds = start.elapsed().as_secs();
        if seconds >= last_report_seconds + 20 {
            last_report_seconds = seconds;
            eprintln!("    {title}: {seconds} s so far");
        }
        std::thread::sleep(Duration::from_millis(200));
    };
    if !status.success() {
        bail!("{name} failed: {status}");
    }
    Ok(())
}

/// Prints `title`, runs `action`, and prints its duration.
pub fn timed_step<T>(title: &str, action: impl FnOnce() -> Result<T>) -> Result<T> {
    eprintln!("==> {title}");
    let start = Instant::now();
    let value = action().with_context(|| title.to_owned())?;
    eprintln!("    {title}: {:.1} s", start.elapsed().as_secs_f64());
    Ok(value)
}

fn program_name(command: &Command) -> String {
    Path::new(command.get_program()).file_name().map_or_else(String::new, |name| name.to_string_lossy().into_owned())
}
