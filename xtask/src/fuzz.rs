//! `cargo xtask fuzz`: tests the properties in `tests/fuzz` with libFuzzer.
//!
//! The layout follows cargo-fuzz, but that tool is not needed: stable rustc can instrument coverage, and safe Rust
//! needs no sanitizer.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail, ensure};
use casebook::Case;

use crate::prerequisites::{self, Prerequisite};
use crate::process;
use crate::tools::go_oracle;

/// The fuzz targets, each with the property that it tests.
const TARGETS: &[(&str, &str)] = &[
    ("reader", "multi-document YAML: rmq parses it as Kubernetes does"),
    ("post-render", "manifests: post-rendering is idempotent, and preserves unchanged bytes"),
    ("corefile", "Corefiles: adding and removing a cluster's entries leaves the rest unchanged"),
    ("values", "values: rendering yields manifests or located errors, and no string injects YAML"),
];

const DEFAULT_FUZZ_SECONDS: u32 = 600;

const USAGE: &str = "\
usage: cargo xtask fuzz TARGET [SECONDS]   searches for an input that violates a property (default: 600 seconds)
       cargo xtask fuzz TARGET FILE        replays one input
       cargo xtask fuzz TARGET keep        updates tests/fuzz/corpus to a minimal set of inputs with the same coverage";

/// The rustc flags that add coverage instrumentation for libFuzzer.
const COVERAGE_RUSTFLAGS: &str = "--cfg fuzzing -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
                        -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
                        -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares \
                        -Ccodegen-units=1";

/// Runs the fuzz target that `args` names. Without arguments, lists all targets.
pub fn run(args: &[String]) -> Result<()> {
    let Some((name, rest)) = args.split_first() else {
        for (name, about) in TARGETS {
            println!("{name:12} {about}");
        }
        println!("\n{USAGE}");
        return Ok(());
    };
    let is_known = TARGETS.iter().any(|(target, _)| target == name);
    ensure!(is_known, "no target `{name}`; `cargo xtask fuzz` lists them");
    match rest {
        [] => Target::build(name)?.fuzz_for(DEFAULT_FUZZ_SECONDS),
        [arg] if arg == "keep" => Target::build(name)?.update_corpus(),
        [arg] => match arg.parse() {
            Ok(seconds) => Target::build(name)?.fuzz_for(seconds),
            Err(_) => Target::build(name)?.replay(Path::new(arg)),
        },
        _ => bail!("{USAGE}"),
    }
}

/// A compiled fuzz target.
struct Target {
    name: String,
    program: PathBuf,
    /// The Go oracle, a reference parser. Only the `reader` target uses it.
    oracle: Option<PathBuf>,
    /// The file with the committed corpus.
    corpus: PathBuf,
    /// The working directory for generated inputs.
    dir: PathBuf,
}

impl Target {
    /// Builds the fuzz target `name` with coverage instrumentation. `reader` also needs the Go reference parser.
    fn build(name: &str) -> Result<Self> {
        prerequisites::require(&[Prerequisite::CxxCompiler])?;
        let root = process::project_root();
        let sources = root.join("tests/fuzz");
        let target = root.join("target/fuzz");
        copy_lockfile(&root.join("Cargo.lock"), &sources.join("Cargo.lock"))?;
        let mut cargo = process::cargo();
        cargo.args(["build", "--release", "--target", "host-tuple", "--bin", name]);
        cargo.arg("--manifest-path").arg(sources.join("Cargo.toml")).arg("--target-dir").arg(&target);
        process::timed_step("build the target", || process::run(cargo.env("RUSTFLAGS", COVERAGE_RUSTFLAGS)))?;
        let oracle = if name == "reader" {
            prerequisites::require(&[Prerequisite::Go])?;
            Some(go_oracle::build()?)
        } else {
            None
        };
        let program = target.join(host_target_triple()?).join("release").join(name);
        let dir = target.join("inputs").join(name);
        std::fs::create_dir_all(dir.join("new"))?;
        Ok(Self { name: name.to_owned(), program, oracle, corpus: sources.join(format!("corpus/{name}.txt")), dir })
    }

    /// Returns a command that runs the fuzz target, with libFuzzer's time and memory limits.
    fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.args(["-timeout=20", "-rss_limit_mb=2048", "-print_funcs=0"]);
        command.envs(self.oracle.iter().map(|path| ("RMQ_GO_ORACLE", path)));
        command
    }

    /// Writes the committed corpus to a directory, one file per input, as libFuzzer expects.
    fn unpack_corpus(&self) -> Result<PathBuf> {
        let dir = recreate_empty_dir(self.dir.join("committed"))?;
        for input in casebook::read(&self.corpus)? {
            std::fs::write(dir.join(input.name), input.text)?;
        }
        Ok(dir)
    }

    /// Fuzzes for `seconds`, starting from the committed corpus. If a property is violated, the error names the input.
    fn fuzz_for(&self, seconds: u32) -> Result<()> {
        let failing_input = self.dir.join("broken");
        let _ = std::fs::remove_file(&failing_input);
        let mut command = self.command();
        command.arg(format!("-max_total_time={seconds}")).arg("-max_len=4096").arg("-use_value_profile=1");
        command.arg(format!("-dict={}", self.corpus.with_extension("words").display()));
        command.arg(format!("-exact_artifact_path={}", failing_input.display()));
        let result = process::run(command.arg(self.dir.join("new")).arg(self.unpack_corpus()?));
        if result.is_err() && failing_input.is_file() {
            let (name, file) = (&self.name, failing_input.display());
            bail!("a property is violated by {file}\nTo replay this input: cargo xtask fuzz {name} {file}");
        }
        result
    }

    fn replay(&self, input: &Path) -> Result<()> {
        ensure!(input.is_file(), "there is no file {}\n{USAGE}", input.display());
        process::run(self.command().arg(input))
    }

    /// Replaces the committed corpus with a minimal subset of the committed and new inputs that has the same coverage.
    fn update_corpus(&self) -> Result<()> {
        let kept = recreate_empty_dir(self.dir.join("kept"))?;
        let mut merge = self.command();
        merge.args(["-set_cover_merge=1", "-use_counters=0"]);
        process::run(merge.arg(&kept).arg(self.unpack_corpus()?).arg(self.dir.join("new")))?;
        let committed = casebook::read(&self.corpus)?;
        let mut inputs = Vec::new();
        for entry in std::fs::read_dir(&kept)? {
            let entry = entry?;
            let text = std::fs::read_to_string(entry.path())?;
            let already_committed = committed.iter().find(|input| input.text == text).cloned();
            // libFuzzer names each file after the hash of its contents.
            let name = entry.file_name().to_string_lossy().chars().take(8).collect();
            inputs.push(already_committed.unwrap_or_else(|| Case { name, text, ..Case::default() }));
        }
        inputs.sort_by(|left, right| left.name.cmp(&right.name));
        Ok(casebook::write(&self.corpus, &inputs)?)
    }
}

/// Empties or creates a directory, and returns it.
fn recreate_empty_dir(dir: PathBuf) -> Result<PathBuf> {
    let _ = std::fs::remove_dir_all(&dir);
    std::fs::create_dir_all(&dir)?;
    Ok(dir)
}

/// Copies the workspace's Cargo.lock if it is newer than `copy`, so that fuzzing uses the same crate versions.
/// Cargo then adds libFuzzer's crates to the copy.
fn copy_lockfile(workspace_lockfile: &Path, copy: &Path) -> Result<()> {
    let modified_at = |path: &Path| path.metadata().and_then(|metadata| metadata.modified()).ok();
    if modified_at(copy) < modified_at(workspace_lockfile) {
        std::fs::copy(workspace_lockfile, copy)?;
    }
    Ok(())
}

/// Returns rustc's host target triple.
fn host_target_triple() -> Result<String> {
    let stdout =
        process::output(Command::new("rustc").arg("--print").arg("host-tuple").current_dir(process::project_root()))?;
    Ok(String::from_utf8(stdout)?.trim().to_owned())
}
