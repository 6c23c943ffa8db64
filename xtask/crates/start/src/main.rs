//! The entry point of `cargo xtask`: prints usage and progress at once, then compiles and executes the task's program.
//!
//! **Invariant:** this crate has no dependencies, so that it compiles within seconds on a fresh machine.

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
  test [--list] [STEP…]  tests every part of rmq once against the real tools, or runs the named steps
  prove [--all] [STEP…]  runs the rest of the CI suite; --all adds the slow, exhaustive steps
  web [dist]             builds the web UI in target/page, as a site and as one file; dist optimises it
  web --serve [PORT]     starts the web UI's development server, with live reload
  manual [--serve]       builds the manual's site in target/manual, beside the web UI, and serves it
  dist [--host]          builds the release in target/packages/dist; Linux builds for Linux and Windows,
                         or with --host only for this machine
  release DIR URL [KEY]  adds checksums and the krew manifest to DIR, which has all platforms' archives;
                         URL is their download location, and KEY is a gpg key that signs them;
                         fails unless the core scenarios have passed with the current agent and manifests
  launcher [release]     builds kubectl-rmq, rmq-post-renderer and rmq.cwasm in target/launcher
  bench [SPAWNS]         compares the CPU time of `rmq render` with that of Helm, and measures the release sizes
  bench --page           measures the web UI's download size and typing latency in Chromium
  bench --installed      compares the CPU time of the installed plugin with that of the native build
  bench --lint           compares `rmq lint` with kubeconform on 5 MB of manifests, and checks its scaling
  bench --plan           measures how the time and memory of `rmq plan` grow, up to two files of 10 MiB
  bench --post-render    compares `rmq post-render` with cat and kustomize, and checks its scaling
  bench --helm-plugin    measures the size and latency of the WebAssembly plugin for Helm 4
  bench --growth         checks that `render`, `lint`, `import` and `plan` take linear time and memory
  bench --cluster        compares the throughput of a rendered cluster with and without the agent, and flushing
  bench --cluster NAME…  runs the named benchmarks on a cluster; --list lists them
  bench --acl            compares the throughput of brokers with and without rmq's ACL provider
  bench --forward        compares the brokers' CPU time per message with and without idle forwarding
  agent                  builds the jars in agent/ reproducibly from their source (needs a JDK and Maven)
  agent fmt [FILE…]      formats the agent's Java files
  agent test [CLASS…]    runs the agent's JUnit tests; -DKEY=VALUE sets a system property
  agent check            checks formatting, lints and the committed jar, and runs the tests
  codegen [--check]      generates the reference pages for rules and values; --check lists stale files
  e2e [SCENARIO|CLAIM…]  runs rendered clusters with real servers and a real control plane (Linux, root)
      [--level push|core|full] [--all] [--stale] [--oldest MINUTES] [--shard I/N] [--skip SCENARIO]
      [--real] [--simulated] [--list] [--check] [--keep] [--logs DIR] [--json FILE]
      [--exhaustive] [--rocketmq VERSION] [--seed N] [--minutes N] [--send-interval MS]
      [--manifests FILE]… [--commands DIR]
  judges [pin]           builds the reference tools that the tests run, into the user's cache directory;
                         pin writes go.mod and go.sum of the control plane
  fuzz [TARGET]          fuzzes a target for ten minutes, or lists the targets
  go-oracle [--bless]    checks golden files against the Kubernetes and CoreDNS parsers; --bless updates them
  rocketmq VERSION       adds the keys of a RocketMQ version from its jars
  keys [--check]         writes the RocketMQ key tables from the published jars; --check compares them";

/// The name of each long task, and the message that it prints before anything is compiled.
const TASK_INTRODUCTIONS: [(&str, &str); 2] = [
    (
        "test",
        "Testing every part of rmq once, against the real tools that it works with.\n\
         This takes about 9 minutes on two cores. The first run also builds those tools.",
    ),
    ("prove", "Running the checks that `cargo xtask test` omits: about 35 minutes on two cores."),
];

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let task = args.first().map_or("help", String::as_str);
    if matches!(task, "help" | "--help" | "-h") {
        println!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    let runs_whole_suite = args.iter().skip(1).all(|arg| arg == "--all");
    for (name, introduction) in TASK_INTRODUCTIONS {
        if name == task && runs_whole_suite {
            eprintln!("{introduction}\n");
        }
    }
    let package = match task {
        "install" | "uninstall" => "install",
        "agent" => "agent",
        _ => "xtask",
    };
    match compile(package).and_then(|program| exec_program(&program, &args)) {
        Ok(status) => ExitCode::from(u8::try_from(status.code().unwrap_or(1)).unwrap_or(1)),
        Err(error) => {
            eprintln!("xtask: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Builds a package and returns its executable, which cargo puts in the same directory as this one.
fn compile(package: &str) -> io::Result<PathBuf> {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["build", "--quiet", "--package", package]).current_dir(env!("CARGO_MANIFEST_DIR"));
    let status = run_with_progress(cargo)?;
    if !status.success() {
        return Err(io::Error::other("xtask does not compile"));
    }
    Ok(std::env::current_exe()?.with_file_name(format!("{package}{}", std::env::consts::EXE_SUFFIX)))
}

/// Runs a silent command. Prints the elapsed time after two seconds, and then every ten seconds.
fn run_with_progress(mut command: Command) -> io::Result<ExitStatus> {
    let start = Instant::now();
    let mut child = command.spawn()?;
    let mut next_report_seconds = 2;
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok(status);
        }
        let seconds = start.elapsed().as_secs();
        if seconds >= next_report_seconds {
            eprintln!("    compiling xtask: {seconds} s so far");
            next_report_seconds = seconds + 10;
        }
        sleep(Duration::from_millis(20));
    }
}

#[cfg(unix)]
fn exec_program(program: &Path, args: &[String]) -> io::Result<ExitStatus> {
    use std::os::unix::process::CommandExt as _;
    Err(Command::new(program).args(args).exec())
}

#[cfg(not(unix))]
fn exec_program(program: &Path, args: &[String]) -> io::Result<ExitStatus> {
    Command::new(program).args(args).status()
}
