//! Checks that `rmq` merges values as Helm does. Both programs get the same arguments.
//!
//! tests/tools/helm/cases.yaml has the cases, with hand-written expectations. Each case's directory is kept in
//! target/helm-values for debugging.

mod case;
mod outcome;

use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, anyhow, ensure};

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::go::{self, BuildMode};
use case::{Case, Program};
use outcome::Outcome;

/// The minimum number of regular cases in cases.yaml, so that the test cannot pass with a truncated file.
const MIN_CASES: usize = 60;

/// Helm 3 and 4, `rmq`, and the chart that prints its merged values.
struct Programs {
    helm_3: PathBuf,
    helm_4: PathBuf,
    rmq: PathBuf,
    chart: PathBuf,
}

/// Runs every case with every program. Fails on an unexpected result, or if an injected fault goes undetected.
pub fn run() -> Result<()> {
    let programs = Programs::build()?;
    let cases = case::read_cases()?;
    let dir = build::target().join("helm-values");
    if dir.is_dir() {
        std::fs::remove_dir_all(&dir)?;
    }
    let failures = check_all(&programs, &cases, &dir)?;
    for line in &failures {
        eprintln!("    {line}");
    }
    // A `planted` case has a deliberately wrong expectation: an injected fault that tests the comparison.
    let fault_count = cases.iter().filter(|case| case.planted).count();
    let deviating = cases.iter().filter(|case| case.rmq.is_some()).count();
    let count = cases.len() - fault_count;
    println!("    {count} cases, in {deviating} of them rmq differs on purpose; {fault_count} injected faults");
    ensure!(count >= MIN_CASES && fault_count > 0, "expected at least {MIN_CASES} cases and an injected fault");
    ensure!(failures.is_empty(), "{} results differ from cases.yaml", failures.len());
    Ok(())
}

/// Checks the cases in parallel, and returns the failures.
fn check_all(programs: &Programs, cases: &[Case], dir: &Path) -> Result<Vec<String>> {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    // Each thread checks every `cores`-th case, starting at `first_index`.
    let check_shard = |first_index: usize| -> Result<Vec<String>> {
        let mut failures = Vec::new();
        for (index, case) in cases.iter().enumerate().skip(first_index).step_by(cores) {
            let case_dir = dir.join(format!("{:03}", index + 1));
            let mismatches = check_case(programs, case, &case_dir).with_context(|| case.name.clone())?;
            failures.extend(mismatches.iter().map(|line| format!("{} ({}): {line}", case.name, case_dir.display())));
        }
        Ok(failures)
    };
    let thread_results: Vec<_> = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|first_index| scope.spawn(move || check_shard(first_index))).collect();
        threads.into_iter().map(std::thread::ScopedJoinHandle::join).collect()
    });
    let mut failures = Vec::new();
    for thread_result in thread_results {
        let shard_failures = thread_result.map_err(|_| anyhow!("a worker thread panicked"))?;
        failures.extend(shard_failures?);
    }
    Ok(failures)
}

/// Returns the failures of a case. A case with a deliberately wrong expectation fails if a program matches it.
fn check_case(programs: &Programs, case: &Case, case_dir: &Path) -> Result<Vec<String>> {
    std::fs::create_dir_all(case_dir)?;
    for (name, text) in &case.files {
        std::fs::write(case_dir.join(name), text).with_context(|| format!("cannot write {name}"))?;
    }
    let mut failures = Vec::new();
    for program in Program::ALL {
        let outcome = programs.run_case(program, case, case_dir).with_context(|| program.name())?;
        let difference = case.expected(program)?.describe_mismatch(&outcome);
        let must_mismatch = case.planted;
        let name = program.name();
        match difference {
            None if must_mismatch => {
                failures.push(format!("the injected fault is not detected in the result of {name}: {outcome}"));
            }
            Some(difference) if !must_mismatch => failures.push(format!("{name}: {difference}")),
            _ => {}
        }
    }
    Ok(failures)
}

impl Programs {
    fn build() -> Result<Self> {
        let helm = |module| go::ensure_installed("helm", module, BuildMode::Unoptimised);
        Ok(Self {
            helm_3: helm(go::HELM_3_PACKAGE)?,
            helm_4: helm(go::HELM_4_PACKAGE)?,
            rmq: build::native_binary("rmq", Profile::Dev)?,
            chart: process::project_root().join("tests/tools/helm/chart"),
        })
    }

    fn run_case(&self, program: Program, case: &Case, case_dir: &Path) -> Result<Outcome> {
        match program {
            Program::Helm3 => outcome::from_helm(&self.run_helm_template(&self.helm_3, case, case_dir)?),
            Program::Helm4 => outcome::from_helm(&self.run_helm_template(&self.helm_4, case, case_dir)?),
            Program::Rmq => {
                let mut rmq = Command::new(&self.rmq);
                rmq.args(["render", "--show-values", "--message-format", "json"]);
                outcome::from_rmq(&run_in_dir(rmq.args(&case.args), case, case_dir)?)
            }
        }
    }

    /// Runs `helm template` with a case's arguments. `program` is the Helm executable.
    fn run_helm_template(&self, program: &Path, case: &Case, case_dir: &Path) -> Result<Output> {
        let mut helm = Command::new(program);
        helm.args(["template", "merged"]).arg(&self.chart).args(&case.args);
        run_in_dir(&mut helm, case, case_dir)
    }
}

/// Runs a command in the case's directory, isolated from the user's settings.
fn run_in_dir(command: &mut Command, case: &Case, case_dir: &Path) -> Result<Output> {
    let stdin = case_dir.join(".stdin");
    std::fs::write(&stdin, &case.stdin)?;
    command.env_clear().env("HOME", case_dir.join(".home")).current_dir(case_dir);
    Ok(command.stdin(Stdio::from(std::fs::File::open(stdin)?)).output()?)
}
