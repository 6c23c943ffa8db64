//! `cargo xtask fuzz`: tests the properties in `tests/fuzz` with libFuzzer.
//!
//! The layout follows cargo-fuzz, but that tool is not needed: stable rustc can instrument coverage, and safe Rust
//! needs no sanitizer.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail, ensure};
use casebook::Case;

use crate::prerequisites::{self, Need};
use crate::process;
use crate::tools::go_oracle;

/// The fuzz targets, each with the property that it tests.
const TARGETS: &[(&str, &str)] = &[
    ("reader", "streams of YAML: rmq reads in them what Kubernetes reads"),
    ("post-render", "streams of manifests: twice is once, and what is not changed keeps its bytes"),
    ("corefile", "Corefiles: the lines of a cluster go in and out, the rest stays as it was"),
    ("values", "values: manifests or errors with a place, and no text becomes structure"),
];

const SECONDS: u32 = 600;

const USAGE: &str = "\
usage: cargo xtask fuzz TARGET [SECONDS]   looks for an input that breaks a law, for ten minutes or as long as you say
       cargo xtask fuzz TARGET FILE        tries one input again
       cargo xtask fuzz TARGET keep        keeps in tests/fuzz/corpus the fewest inputs that reach all that was reached";

/// The rustc flags that add coverage instrumentation for libFuzzer.
const COVERAGE: &str = "--cfg fuzzing -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
                        -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
                        -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares \
                        -Ccodegen-units=1";

/// Runs a target, or lists them all.
pub fn run(args: &[String]) -> Result<()> {
    let Some((name, rest)) = args.split_first() else {
        for (name, about) in TARGETS {
            println!("{name:12} {about}");
        }
        println!("\n{USAGE}");
        return Ok(());
    };
    let known = TARGETS.iter().any(|(target, _)| target == name);
    ensure!(known, "no target `{name}`; `cargo xtask fuzz` lists them");
    match rest {
        [] => Target::build(name)?.search(SECONDS),
        [word] if word == "keep" => Target::build(name)?.keep(),
        [word] => match word.parse() {
            Ok(seconds) => Target::build(name)?.search(seconds),
            Err(_) => Target::build(name)?.again(Path::new(word)),
        },
        _ => bail!("{USAGE}"),
    }
}

/// A compiled fuzz target.
struct Target {
    name: String,
    program: PathBuf,
    oracle: Option<PathBuf>,
    /// The file with the committed corpus.
    corpus: PathBuf,
    /// The working directory for generated inputs.
    folder: PathBuf,
}

impl Target {
    fn build(name: &str) -> Result<Self> {
        prerequisites::demand(&[Need::CxxCompiler])?;
        let (root, sources) = (process::project_root(), process::project_root().join("tests/fuzz"));
        let target = root.join("target/fuzz");
        lock(&root.join("Cargo.lock"), &sources.join("Cargo.lock"))?;
        let mut cargo = process::cargo();
        cargo.args(["build", "--release", "--target", "host-tuple", "--bin", name]);
        cargo.arg("--manifest-path").arg(sources.join("Cargo.toml")).arg("--target-dir").arg(&target);
        process::step("build the target", || process::run(cargo.env("RUSTFLAGS", COVERAGE)))?;
        let oracle = if name == "reader" {
            prerequisites::demand(&[Need::Go])?;
            Some(go_oracle::build()?)
        } else {
            None
        };
        let program = target.join(host()?).join("release").join(name);
        let folder = target.join("inputs").join(name);
        std::fs::create_dir_all(folder.join("new"))?;
        Ok(Self { name: name.to_owned(), program, oracle, corpus: sources.join(format!("corpus/{name}.txt")), folder })
    }

    fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.args(["-timeout=20", "-rss_limit_mb=2048", "-print_funcs=0"]);
        command.envs(self.oracle.iter().map(|path| ("RMQ_GO_ORACLE", path)));
        command
    }

    /// Writes the committed corpus to a directory, one file per input, as libFuzzer expects.
    fn unpacked(&self) -> Result<PathBuf> {
        let folder = empty(self.folder.join("committed"))?;
        for input in casebook::read(&self.corpus)? {
            std::fs::write(folder.join(input.name), input.text)?;
        }
        Ok(folder)
    }

    fn search(&self, seconds: u32) -> Result<()> {
        let broken = self.folder.join("broken");
        let _ = std::fs::remove_file(&broken);
        let mut command = self.command();
        command.arg(format!("-max_total_time={seconds}")).arg("-max_len=4096").arg("-use_value_profile=1");
        command.arg(format!("-dict={}", self.corpus.with_extension("words").display()));
        command.arg(format!("-exact_artifact_path={}", broken.display()));
        let done = process::run(command.arg(self.folder.join("new")).arg(self.unpacked()?));
        if done.is_err() && broken.is_file() {
            let (name, broken) = (&self.name, broken.display());
            bail!("a law is broken by {broken}\nTo try this input again: cargo xtask fuzz {name} {broken}");
        }
        done
    }

    fn again(&self, input: &Path) -> Result<()> {
        ensure!(input.is_file(), "there is no file {}\n{USAGE}", input.display());
        process::run(self.command().arg(input))
    }

    fn keep(&self) -> Result<()> {
        let kept = empty(self.folder.join("kept"))?;
        let mut merge = self.command();
        merge.args(["-set_cover_merge=1", "-use_counters=0"]);
        process::run(merge.arg(&kept).arg(self.unpacked()?).arg(self.folder.join("new")))?;
        let before = casebook::read(&self.corpus)?;
        let mut inputs = Vec::new();
        for entry in std::fs::read_dir(&kept)? {
            let entry = entry?;
            let text = std::fs::read_to_string(entry.path())?;
            let known = before.iter().find(|input| input.text == text).cloned();
            // libFuzzer names each file after the hash of its contents.
            let name = entry.file_name().to_string_lossy().chars().take(8).collect();
            inputs.push(known.unwrap_or_else(|| Case { name, text, ..Case::default() }));
        }
        inputs.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(casebook::write(&self.corpus, &inputs)?)
    }
}

/// Empties or creates a directory, and returns it.
fn empty(folder: PathBuf) -> Result<PathBuf> {
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder)?;
    Ok(folder)
}

/// Copies the workspace's Cargo.lock if it is newer, to fuzz the same crate versions. Cargo adds libFuzzer's crates.
fn lock(ours: &Path, copy: &Path) -> Result<()> {
    let changed = |path: &Path| path.metadata().and_then(|about| about.modified()).ok();
    if changed(copy) < changed(ours) {
        std::fs::copy(ours, copy)?;
    }
    Ok(())
}

/// Returns rustc's host target triple.
fn host() -> Result<String> {
    let printed =
        process::output(Command::new("rustc").arg("--print").arg("host-tuple").current_dir(process::project_root()))?;
    Ok(String::from_utf8(printed)?.trim().to_owned())
}
