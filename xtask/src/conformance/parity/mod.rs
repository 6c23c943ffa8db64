//! Checks that the native program, the launcher, the WASI program and the web module print identical bytes.
//!
//! The native program and the launcher run as one process per case. tests/parity/run.mjs runs the other two, with all
//! cases in one Node.js process. All inputs and outputs are kept in target/parity for debugging.

mod case;
mod generate;
mod outputs;
mod streams;

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::support::build::{self, Calls, Glue, Profile};
use crate::{launcher, process};
use case::{Case, Expect, STDIN};
use outputs::{Output, Outputs};

/// The default seed. `RMQ_PARITY_SEED` overrides it.
const SEED: u64 = 20_261_122;

/// Compares the modules for WASI and for browsers with the native program.
pub fn wasm() -> Result<()> {
    compare(Profile::Dev, &[Edge::Wasi, Edge::Web])
}

/// Compares the launcher with the native program.
pub fn launcher() -> Result<()> {
    compare(Profile::Dev, &[Edge::Launcher])
}

/// Compares the release builds of all front ends with the native program.
pub fn shipped() -> Result<()> {
    compare(Profile::Dist, &[Edge::Launcher, Edge::Wasi, Edge::Web])
}

/// A build that must print the same output as the native program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Edge {
    Launcher,
    Wasi,
    Web,
}

impl Edge {
    /// Returns the name that tests/parity/run.mjs and the output directories use.
    fn name(self) -> &'static str {
        match self {
            Self::Launcher => "launcher",
            Self::Wasi => "wasi",
            Self::Web => "web",
        }
    }

    fn build(self, profile: Profile) -> Result<PathBuf> {
        match self {
            Self::Launcher => Ok(launcher::build(profile)?.join(launcher::NAMES[0])),
            Self::Wasi => build::wasi(profile),
            Self::Web => {
                let module = build::web_module(profile, Calls::Whole)?;
                let folder = module.with_file_name("nodejs");
                build::glue(&module, Glue::Node, &folder)?;
                Ok(folder.join("rmq_web.js"))
            }
        }
    }
}

fn compare(profile: Profile, edges: &[Edge]) -> Result<()> {
    let native = build::native("rmq", profile)?;
    let builds = edges.iter().map(|edge| Ok((*edge, edge.build(profile)?))).collect::<Result<Vec<_>>>()?;
    let folder = build::target().join("parity").join(profile.name());
    let streams = Run { folder: folder.join("streams"), cases: streams::cases()? };
    // The web module does not export `post-render`.
    let with_streams: Vec<_> = builds.iter().filter(|(edge, _)| *edge != Edge::Web).cloned().collect();
    process::step("streams of others", || streams.compare(&native, &with_streams))?;
    let seed = seed()?;
    let run = Run { folder: folder.join("values"), cases: all_cases(seed)? };
    process::step("values", || run.compare(&native, &builds))
        .with_context(|| format!("random cases of RMQ_PARITY_SEED={seed}"))
}

fn seed() -> Result<u64> {
    match std::env::var("RMQ_PARITY_SEED") {
        Ok(seed) => seed.parse().with_context(|| format!("RMQ_PARITY_SEED is no number: {seed}")),
        Err(_) => Ok(SEED),
    }
}

/// The examples, then the random cases.
fn all_cases(seed: u64) -> Result<Vec<Case>> {
    let mut cases = examples(&process::project_root().join("examples"))?;
    println!(
        "    {} examples, {} random cases that render and {} that fail (RMQ_PARITY_SEED={seed})",
        cases.len(),
        generate::RENDERING,
        generate::FAILING
    );
    cases.extend(generate::cases(seed)?);
    Ok(cases)
}

fn examples(folder: &Path) -> Result<Vec<Case>> {
    let mut paths: Vec<PathBuf> = match std::fs::read_dir(folder) {
        Ok(entries) => entries.map(|entry| Ok(entry?.path())).collect::<Result<_>>()?,
        Err(_) => Vec::new(),
    };
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    paths.iter().map(|path| example(path)).collect()
}

fn example(path: &Path) -> Result<Case> {
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let text = std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(Case::of_text(format!("example-{name}"), text))
}

/// A set of cases, and the directory for their inputs and outputs.
struct Run {
    folder: PathBuf,
    cases: Vec<Case>,
}

impl Run {
    /// Runs every case with the native program and with these builds, and fails on any difference.
    fn compare(&self, native: &Path, builds: &[(Edge, PathBuf)]) -> Result<()> {
        self.prepare()?;
        let want = self.processes("native", native)?;
        self.check_expectations(&want)?;
        for (edge, build) in builds {
            let got = self.answers(*edge, build)?;
            self.check_equal(edge.name(), &want, &got)?;
            outputs::prove_that_differences_are_seen(&got)?;
            println!("    {} cases, the same bytes natively and from {}", self.cases.len(), edge.name());
        }
        Ok(())
    }

    fn answers(&self, edge: Edge, build: &Path) -> Result<Outputs> {
        match edge {
            Edge::Launcher => self.processes(edge.name(), build),
            Edge::Wasi | Edge::Web => self.node(edge.name(), build),
        }
    }

    /// Writes the files of every case, and cases.json for the Node.js runner.
    fn prepare(&self) -> Result<()> {
        if self.folder.is_dir() {
            std::fs::remove_dir_all(&self.folder)?;
        }
        for case in &self.cases {
            case.write(&self.case_folder(case))?;
        }
        let list: Vec<Value> = self.cases.iter().map(|case| self.entry(case)).collect();
        Ok(std::fs::write(self.folder.join("cases.json"), Value::from(list).to_string())?)
    }

    fn entry(&self, case: &Case) -> Value {
        let folder = self.case_folder(case);
        json!({"id": case.id, "folder": folder, "args": case.args(), "request": case.request()})
    }

    fn case_folder(&self, case: &Case) -> PathBuf {
        self.folder.join("cases").join(&case.id)
    }

    fn processes(&self, edge: &str, program: &Path) -> Result<Outputs> {
        let folder = self.folder.join(edge);
        std::fs::create_dir_all(&folder)?;
        let run = |case: &Case| Ok((case.id.clone(), self.process(program, case, &folder)?));
        self.cases.iter().map(run).collect()
    }

    fn process(&self, program: &Path, case: &Case, out: &Path) -> Result<Output> {
        let folder = self.case_folder(case);
        let stdin = File::open(folder.join(STDIN))?;
        let output = Command::new(program).args(case.args()).current_dir(&folder).env_clear().stdin(stdin).output()?;
        let code = output.status.code().map_or_else(|| output.status.to_string(), |code| code.to_string());
        for (kind, bytes) in [("stdout", &output.stdout), ("stderr", &output.stderr)] {
            std::fs::write(out.join(format!("{}.{kind}", case.id)), bytes)?;
        }
        Ok(Output { stdout: output.stdout, stderr: output.stderr, code: code.into_bytes() })
    }

    fn node(&self, edge: &str, build: &Path) -> Result<Outputs> {
        let folder = self.folder.join(edge);
        std::fs::create_dir_all(&folder)?;
        let script = process::project_root().join("tests/parity/run.mjs");
        let mut node = Command::new("node");
        // These flags avoid two bugs in Node.js 20. WASI calls on V8's fast path can trigger a garbage collection that
        // misses the stack and crashes (https://github.com/nodejs/node/issues/46777). With background compiler threads,
        // the process can hang on exit.
        node.args(["--no-turbo-fast-api-calls", "--single-threaded", "--no-warnings"])
            .arg(script)
            .arg(edge)
            .arg(build)
            .arg(self.folder.join("cases.json"))
            .arg(&folder);
        process::run(&mut node)?;
        outputs::read(&folder, &self.cases)
    }

    /// Fails if a case has an unexpected outcome, even if all builds agree on it.
    fn check_expectations(&self, outputs: &Outputs) -> Result<()> {
        let wrong: Vec<String> = self.cases.iter().filter_map(|case| wrong(case, outputs.get(&case.id))).collect();
        report(&wrong, "cases do not come to what they must come to")
    }

    fn check_equal(&self, edge: &str, want: &Outputs, got: &Outputs) -> Result<()> {
        let differences = outputs::differences(want, got);
        report(
            &differences,
            &format!("differences between the native program and {edge}, in {}", self.folder.display()),
        )
    }
}

fn wrong(case: &Case, output: Option<&Output>) -> Option<String> {
    let Some(output) = output else { return Some(format!("{}: no output", case.id)) };
    let code = String::from_utf8_lossy(&output.code);
    let is_right = match case.expect {
        Expect::Renders => code == "0" && !output.stdout.is_empty(),
        Expect::Fails => code == "2" && output.stdout.is_empty() && !output.stderr.is_empty(),
    };
    let said = || String::from_utf8_lossy(&output.stderr).chars().take(300).collect::<String>();
    (!is_right).then(|| format!("{}: expected {:?}, exit code {code}: {}", case.id, case.expect, said()))
}

/// Prints the first 20 failures, and fails if there are any.
fn report(lines: &[String], what: &str) -> Result<()> {
    for line in lines.iter().take(20) {
        eprintln!("    {line}");
    }
    ensure!(lines.is_empty(), "{} {what}", lines.len());
    Ok(())
}
