//! Checks that the native program, the launcher, the WASI program and the web module print identical bytes.
//!
//! The native program and the launcher run as one process per case. tests/parity/run.mjs runs the WebAssembly builds,
//! with all cases in one Node.js process. All inputs and outputs are kept in target/parity for debugging.

mod case;
mod generate;
mod outputs;
mod streams;

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::support::build::{self, BindgenTarget, Exports, Profile};
use crate::{launcher, process};
use case::{Case, ExpectedOutcome, STDIN_FILE_NAME};
use outputs::{Output, Outputs};

/// The default seed for the random test cases. `RMQ_PARITY_SEED` overrides it.
const SEED: u64 = 20_261_122;

/// Compares the modules for WASI and for browsers with the native program.
pub fn check_wasm_builds() -> Result<()> {
    // The WASI module comes last, because its prefetch may still be compiling.
    compare_with_native(Profile::Dev, &[Frontend::Web, Frontend::Wasi])
}

/// Compares the launcher with the native program.
pub fn check_launcher() -> Result<()> {
    compare_with_native(Profile::Dev, &[Frontend::Launcher])
}

/// Compares the release builds of all front ends with the native program.
pub fn check_release_builds() -> Result<()> {
    compare_with_native(Profile::Dist, &[Frontend::Launcher, Frontend::Wasi, Frontend::Web])
}

/// A WebAssembly build of `rmq` that must print the same output as the native program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Frontend {
    Launcher,
    Wasi,
    Web,
}

impl Frontend {
    /// Returns the name that tests/parity/run.mjs and the output directories use.
    fn name(self) -> &'static str {
        match self {
            Self::Launcher => "launcher",
            Self::Wasi => "wasi",
            Self::Web => "web",
        }
    }

    /// Builds this front end, and returns the file to run. For the web module, that is its JavaScript bindings.
    fn build(self, profile: Profile) -> Result<PathBuf> {
        match self {
            Self::Launcher => Ok(launcher::build(profile)?.join(launcher::KUBECTL_PLUGIN_NAME)),
            Self::Wasi => build::wasi_module(profile.for_guest()),
            Self::Web => {
                let module = build::web_module(profile, Exports::All)?;
                let dir = module.with_file_name("nodejs");
                build::generate_js_bindings(&module, BindgenTarget::Node, &dir)?;
                Ok(dir.join("rmq_web.js"))
            }
        }
    }
}

/// Builds `frontends`, and checks that their `post-render` and `render` output equals that of the native program.
fn compare_with_native(profile: Profile, frontends: &[Frontend]) -> Result<()> {
    let native = build::native_binary("rmq", profile)?;
    let mut builds = Vec::new();
    for &frontend in frontends {
        let artifact = frontend.build(profile)?;
        builds.push((frontend, artifact));
    }
    let dir = build::target().join("parity").join(profile.name());
    let post_render_run = ParityRun { dir: dir.join("streams"), cases: streams::post_render_cases()? };
    // The web module's `postRender` returns a preview for the web UI, not the output of the command.
    let post_render_builds: Vec<_> =
        builds.iter().filter(|(frontend, _)| *frontend != Frontend::Web).cloned().collect();
    process::timed_step("third-party manifests", || post_render_run.compare(&native, &post_render_builds))?;
    let seed = seed_from_env()?;
    let render_run = ParityRun { dir: dir.join("values"), cases: all_cases(seed)? };
    process::timed_step("values", || render_run.compare(&native, &builds))
        .with_context(|| format!("random cases of RMQ_PARITY_SEED={seed}"))
}

fn seed_from_env() -> Result<u64> {
    match std::env::var("RMQ_PARITY_SEED") {
        Ok(seed) => seed.parse().with_context(|| format!("RMQ_PARITY_SEED is not a number: {seed}")),
        Err(_) => Ok(SEED),
    }
}

/// Returns a case for each example values file, followed by the random cases for this seed.
fn all_cases(seed: u64) -> Result<Vec<Case>> {
    let mut cases = read_example_cases(&process::project_root().join("examples"))?;
    println!(
        "    {} examples, {} random cases that render and {} that fail (RMQ_PARITY_SEED={seed})",
        cases.len(),
        generate::VALID_CASE_COUNT,
        generate::INVALID_CASE_COUNT
    );
    cases.extend(generate::random_cases(seed)?);
    Ok(cases)
}

/// Returns a case for each `.yaml` file in `dir`, or no cases if `dir` cannot be read.
fn read_example_cases(dir: &Path) -> Result<Vec<Case>> {
    let mut paths: Vec<PathBuf> = match std::fs::read_dir(dir) {
        Ok(entries) => entries.map(|entry| Ok(entry?.path())).collect::<Result<_>>()?,
        Err(_) => Vec::new(),
    };
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    paths.iter().map(|path| read_example_case(path)).collect()
}

fn read_example_case(path: &Path) -> Result<Case> {
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let text = std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(Case::from_values(format!("example-{name}"), text))
}

/// A set of cases, and the directory for their inputs and outputs.
struct ParityRun {
    dir: PathBuf,
    cases: Vec<Case>,
}

impl ParityRun {
    /// Runs every case with the native program and with these builds, and fails on any difference.
    fn compare(&self, native: &Path, builds: &[(Frontend, PathBuf)]) -> Result<()> {
        self.write_case_files()?;
        let expected = self.run_processes("native", native)?;
        self.check_expectations(&expected)?;
        for (frontend, build) in builds {
            let actual = self.run_frontend(*frontend, build)?;
            self.check_equal(frontend.name(), &expected, &actual)?;
            outputs::self_test_comparison(&actual)?;
            println!("    {} cases, the same bytes natively and from {}", self.cases.len(), frontend.name());
        }
        Ok(())
    }

    fn run_frontend(&self, frontend: Frontend, build: &Path) -> Result<Outputs> {
        match frontend {
            Frontend::Launcher => self.run_processes(frontend.name(), build),
            Frontend::Wasi | Frontend::Web => self.run_in_node(frontend.name(), build),
        }
    }

    /// Writes the files of every case, and cases.json for the Node.js runner.
    fn write_case_files(&self) -> Result<()> {
        if self.dir.is_dir() {
            std::fs::remove_dir_all(&self.dir)?;
        }
        for case in &self.cases {
            case.write(&self.case_dir(case))?;
        }
        let list: Vec<Value> = self.cases.iter().map(|case| self.case_to_json(case)).collect();
        Ok(std::fs::write(self.dir.join("cases.json"), Value::from(list).to_string())?)
    }

    fn case_to_json(&self, case: &Case) -> Value {
        let dir = self.case_dir(case);
        json!({"id": case.id, "folder": dir, "args": case.args(), "request": case.web_request()})
    }

    fn case_dir(&self, case: &Case) -> PathBuf {
        self.dir.join("cases").join(&case.id)
    }

    /// Runs `program` once per case. `frontend` names the directory for the outputs.
    fn run_processes(&self, frontend: &str, program: &Path) -> Result<Outputs> {
        let dir = self.dir.join(frontend);
        std::fs::create_dir_all(&dir)?;
        let mut outputs = Outputs::new();
        for case in &self.cases {
            let output = self.run_process(program, case, &dir)?;
            outputs.insert(case.id.clone(), output);
        }
        Ok(outputs)
    }

    /// Runs one case, and also saves its stdout and stderr in the directory `out`.
    fn run_process(&self, program: &Path, case: &Case, out: &Path) -> Result<Output> {
        let dir = self.case_dir(case);
        let stdin = File::open(dir.join(STDIN_FILE_NAME))?;
        let output = Command::new(program).args(case.args()).current_dir(&dir).env_clear().stdin(stdin).output()?;
        let code = output.status.code().map_or_else(|| output.status.to_string(), |code| code.to_string());
        for (kind, bytes) in [("stdout", &output.stdout), ("stderr", &output.stderr)] {
            std::fs::write(out.join(format!("{}.{kind}", case.id)), bytes)?;
        }
        Ok(Output { stdout: output.stdout, stderr: output.stderr, code: code.into_bytes() })
    }

    /// Runs all cases in one Node.js process. `build` is the file to run for `frontend`, which is `wasi` or `web`.
    fn run_in_node(&self, frontend: &str, build: &Path) -> Result<Outputs> {
        let dir = self.dir.join(frontend);
        std::fs::create_dir_all(&dir)?;
        let script = process::project_root().join("tests/parity/run.mjs");
        let mut node = Command::new("node");
        // These flags avoid two bugs in Node.js. WASI calls on V8's fast path can trigger a garbage collection that
        // misses the stack and crashes (https://github.com/nodejs/node/issues/46777). With background compiler threads,
        // the process can hang on exit.
        node.args(["--no-turbo-fast-api-calls", "--single-threaded", "--no-warnings"])
            .arg(script)
            .arg(frontend)
            .arg(build)
            .arg(self.dir.join("cases.json"))
            .arg(&dir);
        process::run(&mut node)?;
        outputs::read(&dir, &self.cases)
    }

    /// Fails if a case has an unexpected outcome, even if all builds agree on it.
    fn check_expectations(&self, outputs: &Outputs) -> Result<()> {
        let unexpected: Vec<String> =
            self.cases.iter().filter_map(|case| describe_unexpected_outcome(case, outputs.get(&case.id))).collect();
        report_failures(&unexpected, "cases have an unexpected outcome")
    }

    fn check_equal(&self, frontend: &str, expected: &Outputs, actual: &Outputs) -> Result<()> {
        let differences = outputs::describe_differences(expected, actual);
        report_failures(
            &differences,
            &format!("differences between the native program and {frontend}, in {}", self.dir.display()),
        )
    }
}

/// Describes how `output` contradicts the case's expected outcome, or returns `None` if it does not.
fn describe_unexpected_outcome(case: &Case, output: Option<&Output>) -> Option<String> {
    let Some(output) = output else { return Some(format!("{}: no output", case.id)) };
    let code = String::from_utf8_lossy(&output.code);
    let is_expected = match case.expected_outcome {
        ExpectedOutcome::Renders => code == "0" && !output.stdout.is_empty(),
        ExpectedOutcome::Fails => code == "2" && output.stdout.is_empty() && !output.stderr.is_empty(),
    };
    if is_expected {
        return None;
    }
    let stderr_start: String = String::from_utf8_lossy(&output.stderr).chars().take(300).collect();
    Some(format!("{}: expected {:?}, exit code {code}: {stderr_start}", case.id, case.expected_outcome))
}

/// Prints the first 20 failures, and fails if there are any.
fn report_failures(failures: &[String], summary: &str) -> Result<()> {
    for line in failures.iter().take(20) {
        eprintln!("    {line}");
    }
    ensure!(failures.is_empty(), "{} {summary}", failures.len());
    Ok(())
}
