//! Builds the WebAssembly module and the launcher that runs it, and reports progress.

use std::env::consts::{ARCH, OS};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};

use crate::layout::MODULE_FILE_NAME;

/// The built files to install: the WebAssembly module of `rmq`, and the launcher that runs it.
pub struct BuiltPlugins {
    pub launcher: PathBuf,
    /// The module, compiled to machine code.
    pub module: PathBuf,
}

/// The state that the concurrent builds share.
#[derive(Default)]
struct Progress {
    compiled_crates: AtomicUsize,
    has_failed: AtomicBool,
}

/// Builds `rmq` as WebAssembly and the launcher that runs it, then compiles the module to machine code.
pub fn build_plugins() -> Result<BuiltPlugins> {
    let start = Instant::now();
    eprintln!(
        "[1/3] Building rmq for WebAssembly, and its runtime. The first build takes about six minutes on two cores."
    );
    let CargoOutputs { wasm, compiler, launcher } = build_concurrently(start)?;

    eprintln!("[2/3] Compiling the module to machine code, so that it starts quickly");
    // `cargo xtask prove launcher` uses this directory too, so its tests check the module that gets installed.
    let target_dir = launcher.ancestors().nth(2).context("cargo reported no target directory")?;
    let directory = target_dir.join("launcher-dev");
    std::fs::create_dir_all(&directory).with_context(|| format!("cannot create {}", directory.display()))?;
    let module = directory.join(MODULE_FILE_NAME);
    let mut command = Command::new(&compiler);
    command.arg("compile").args([&wasm, &module]).arg(format!("{ARCH}-{OS}"));
    let mut child = command.spawn().with_context(|| format!("cannot run {}", compiler.display()))?;
    let has_exited = || !matches!(child.try_wait(), Ok(None));
    print_progress_until(start, || "still compiling".to_owned(), has_exited);
    ensure!(child.wait()?.success(), "cannot compile {}; nothing was installed", wasm.display());
    Ok(BuiltPlugins { launcher, module })
}

/// The files that cargo builds for an installation.
struct CargoOutputs {
    wasm: PathBuf,
    /// The `sandbox` tool, which compiles `wasm` to machine code.
    compiler: PathBuf,
    launcher: PathBuf,
}

/// Builds the module and the host programs concurrently, because each build has long single-threaded phases.
fn build_concurrently(start: Instant) -> Result<CargoOutputs> {
    let progress = Progress::default();
    let build_module = || progress.build_executable("--package rmq --bin rmq --target wasm32-wasip1 --profile guest");
    let build_host_programs = || -> Result<(PathBuf, PathBuf)> {
        let compiler = progress.build_executable("--package sandbox")?;
        let launcher = progress.build_executable("--package rmq-launcher")?;
        Ok((compiler, launcher))
    };
    let (module_result, host_result) = thread::scope(|scope| {
        let module_thread = scope.spawn(build_module);
        let host_thread = scope.spawn(build_host_programs);
        let status = || format!("{} crates compiled", progress.compiled_crates.load(Relaxed));
        print_progress_until(start, status, || module_thread.is_finished() && host_thread.is_finished());
        let panicked = |_| anyhow!("a build thread panicked");
        (module_thread.join().map_err(panicked).flatten(), host_thread.join().map_err(panicked).flatten())
    });
    let wasm = module_result?;
    let (compiler, launcher) = host_result?;
    Ok(CargoOutputs { wasm, compiler, launcher })
}

/// Prints the elapsed time and a status line every 15 seconds.
fn print_progress_until(start: Instant, status: impl Fn() -> String, mut is_done: impl FnMut() -> bool) {
    let mut last = Instant::now();
    while !is_done() {
        thread::sleep(Duration::from_millis(50));
        if last.elapsed() >= Duration::from_secs(15) {
            last = Instant::now();
            let seconds = start.elapsed().as_secs();
            eprintln!("      {}:{:02}  {}", seconds / 60, seconds % 60, status());
        }
    }
}

impl Progress {
    /// Runs `cargo build`, and returns the executable. Stops early if the concurrent build has failed.
    fn build_executable(&self, args: &str) -> Result<PathBuf> {
        let result = self.run_cargo(args);
        if result.is_err() {
            self.has_failed.store(true, Relaxed);
        }
        result.context("the build failed, and nothing was installed")
    }

    /// Runs `cargo build` with the space-separated `args`, counts the compiled crates, and returns the executable.
    fn run_cargo(&self, args: &str) -> Result<PathBuf> {
        let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.args(["build", "--quiet", "--locked", "--message-format=json-render-diagnostics"]).args(args.split(' '));
        cargo.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")).stdout(Stdio::piped());
        let mut child = cargo.spawn().context("cannot run cargo")?;
        let mut program = None;
        for line in BufReader::new(child.stdout.take().context("cargo has no output")?).lines() {
            let line = line?;
            if self.has_failed.load(Relaxed) {
                child.kill()?;
            }
            if line.contains(r#""reason":"compiler-artifact""#) {
                self.compiled_crates.fetch_add(1, Relaxed);
            }
            if let Some(executable) = parse_executable_path(&line) {
                program = Some(executable);
            }
        }
        ensure!(child.wait()?.success(), "see cargo's messages above");
        program.context("cargo reported no executable")
    }
}

/// Extracts the `executable` field from a cargo JSON message by hand: a JSON crate would slow every user's build.
fn parse_executable_path(message: &str) -> Option<PathBuf> {
    let (_, after_opening_quote) = message.rsplit_once(r#""executable":""#)?;
    let (mut chars, mut path) = (after_opening_quote.chars(), String::new());
    loop {
        match chars.next()? {
            '"' => return Some(path.into()),
            '\\' => path.push(chars.next()?),
            ch => path.push(ch),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_executable_is_unescaped() {
        assert_eq!(
            parse_executable_path(r#"{"executable":"/a \"b\"\\/队列","fresh":true}"#),
            Some(r#"/a "b"\/队列"#.into())
        );
        assert_eq!(parse_executable_path(r#"{"executable":null,"fresh":true}"#), None);
    }
}
