//! The entry point of `cargo xtask`: prints usage and progress at once, then compiles and executes the task's program.
//!
//! **Invariant:** it has no dependencies, so that it compiles within seconds on a fresh machine.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, ExitStatus};
use std::thread::sleep;
use std::time::{Duration, Instant};

const USAGE: &str = "\
usage: cargo xtask TASK

  install [--prefix DIR] builds rmq as WebAssembly, and installs `kubectl rmq` and the post-renderer for Helm 3 and 4
  uninstall [--prefix DIR]
                         removes them again
  test [--list] [STEP…]  tries every part of rmq once, with the real programs; or the steps that are named
  prove [--all] [STEP…]  proves everything else: with `test` it is what CI runs; --all takes the long way
  web [dist]             builds the page, as a site and as one file, in target/page; dist makes it small
  web --serve [PORT]     serves the page to whoever works on it, with reload
  dist                   makes what is shipped in target/packages/dist: on Linux for Linux and Windows
  release DIR URL [KEY]  completes a folder with the archives of all systems: checksums, the manifest for krew
                         with the address of the archives, and the signatures of a key of gpg
  launcher [release]     builds kubectl-rmq, rmq-post-renderer and rmq.cwasm in target/launcher, as they are shipped
  bench [SPAWNS]         measures CPU against an empty process and Helm, and the sizes of what is shipped
  bench --page           measures the page in Chromium: what it loads, how quick it is beside an echo worker
  bench --lint           measures `rmq lint` on 5 MB of manifests beside kubeconform, and how it grows
  bench --plan           measures how the time and memory of `rmq plan` grow, up to two files of 10 MiB
  agent                  builds agent/rmq-agent.jar reproducibly from agent/src (needs a JDK and Maven)
  agent fmt [FILE…]      formats the agent's Java files
  agent test [CLASS…]    runs the agent's JUnit tests; -DKEY=VALUE sets a system property
  agent check            checks formatting, lints and the committed jar, and runs the tests
  codegen [--check]      writes the pages of rules and values; --check says which differ
  e2e [SCENARIO…]        runs what rmq prints: real servers, placed by a real control plane (Linux, root)
      [--all] [--keep] [--logs DIR] [--json FILE] [--list] [--manifests FILE]… [--commands DIR]
  judges [pin]           builds the real programs that the tests ask, into the user's cache folder;
                         pin writes go.mod and go.sum of the control plane
  fuzz [TARGET]          looks for inputs that break a law of rmq, for ten minutes; without a target it lists them
  go-oracle [--bless]    asks Kubernetes' YAML reader about tests/yaml; --bless keeps its answers
  rocketmq VERSION       adds the keys of a RocketMQ version from its jars
  keys [--check]         writes the RocketMQ key tables from the published jars; --check compares them";

/// Messages that long tasks print before anything is compiled.
const OPENINGS: [(&str, &str); 2] = [
    (
        "test",
        "Trying every part of rmq once, with the real programs that it works with.\n\
         The first run builds them, which takes about 20 minutes on two cores; later ones take 5.",
    ),
    ("prove", "Proving what `cargo xtask test` leaves out: up to an hour on two cores."),
];

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let task = args.first().map_or("help", String::as_str);
    if matches!(task, "help" | "--help" | "-h") {
        println!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    let is_whole = args.iter().skip(1).all(|arg| arg == "--all");
    if let Some((_, opening)) = OPENINGS.iter().find(|(name, _)| *name == task && is_whole) {
        eprintln!("{opening}\n");
    }
    let package = match task {
        "install" | "uninstall" => "install",
        "agent" => "agent",
        _ => "xtask",
    };
    match compiled(package).and_then(|program| become_it(&program, &args)) {
        Ok(status) => ExitCode::from(u8::try_from(status.code().unwrap_or(1)).unwrap_or(1)),
        Err(error) => {
            eprintln!("xtask: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Builds a package and returns its executable, which cargo puts in the same directory as this one.
fn compiled(package: &str) -> io::Result<PathBuf> {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["build", "--quiet", "--package", package]).current_dir(env!("CARGO_MANIFEST_DIR"));
    let status = patient(cargo)?;
    if !status.success() {
        return Err(io::Error::other("the tasks of the project do not compile"));
    }
    Ok(std::env::current_exe()?.with_file_name(format!("{package}{}", std::env::consts::EXE_SUFFIX)))
}

/// Runs a silent command, and prints the elapsed time every ten seconds.
fn patient(mut command: Command) -> io::Result<ExitStatus> {
    let start = Instant::now();
    let mut child = command.spawn()?;
    let mut next = 2;
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok(status);
        }
        let seconds = start.elapsed().as_secs();
        if seconds >= next {
            eprintln!("    compiling the tasks of the project: {seconds} s so far");
            next = seconds + 10;
        }
        sleep(Duration::from_millis(20));
    }
}

#[cfg(unix)]
fn become_it(program: &Path, args: &[String]) -> io::Result<ExitStatus> {
    use std::os::unix::process::CommandExt as _;
    Err(Command::new(program).args(args).exec())
}

#[cfg(not(unix))]
fn become_it(program: &Path, args: &[String]) -> io::Result<ExitStatus> {
    Command::new(program).args(args).status()
}
