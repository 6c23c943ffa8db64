//! Checks that `rmq` merges values as Helm does, by giving both the same arguments.
//!
//! tests/tools/helm/cases.yaml has the cases, with hand-written expectations. Each case's directory is kept in
//! target/helm-values for debugging.

mod answer;
mod case;

use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, anyhow, ensure};

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::go::{self, Compiler};
use answer::Answer;
use case::{Case, Party};

const LEAST: usize = 60;

/// Helm 3 and 4, `rmq`, and the chart that prints its merged values.
struct Programs {
    helm: [PathBuf; 2],
    rmq: PathBuf,
    chart: PathBuf,
}

/// Runs every case with every program. Fails on an unexpected result, or if an injected fault goes undetected.
pub fn run() -> Result<()> {
    let programs = Programs::build()?;
    let cases = case::read()?;
    let folder = build::target().join("helm-values");
    if folder.is_dir() {
        std::fs::remove_dir_all(&folder)?;
    }
    let wrong = judge_all(&programs, &cases, &folder)?;
    for line in &wrong {
        eprintln!("    {line}");
    }
    let planted = cases.iter().filter(|case| case.planted).count();
    let deviating = cases.iter().filter(|case| case.rmq.is_some()).count();
    let count = cases.len() - planted;
    println!("    {count} cases, in {deviating} of them rmq differs on purpose; {planted} planted faults");
    ensure!(count >= LEAST && planted > 0, "the table promises {LEAST} cases and planted faults");
    ensure!(wrong.is_empty(), "{} answers are not those of the table", wrong.len());
    Ok(())
}

/// Checks the cases in parallel, and returns the failures.
fn judge_all(programs: &Programs, cases: &[Case], folder: &Path) -> Result<Vec<String>> {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let judged = |(number, case): (usize, &Case)| {
        let home = folder.join(format!("{:03}", number + 1));
        let lines = judge(programs, case, &home).with_context(|| case.name.clone())?;
        Ok(lines.iter().map(|line| format!("{} ({}): {line}", case.name, home.display())).collect())
    };
    let share = |first: usize| -> Result<Vec<Vec<String>>> {
        cases.iter().enumerate().skip(first).step_by(cores).map(judged).collect()
    };
    let shares: Vec<_> = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|first| scope.spawn(move || share(first))).collect();
        threads.into_iter().map(|thread| thread.join().map_err(|_| anyhow!("a judge panicked"))).collect()
    });
    let lines: Vec<Vec<Vec<String>>> = shares.into_iter().map(|joined| joined?).collect::<Result<_>>()?;
    Ok(lines.concat().concat())
}

/// Returns the failures of a case. For an injected fault, a failure is a program whose result does not reveal it.
fn judge(programs: &Programs, case: &Case, home: &Path) -> Result<Vec<String>> {
    std::fs::create_dir_all(home)?;
    for (name, text) in &case.files {
        std::fs::write(home.join(name), text).with_context(|| format!("cannot write {name}"))?;
    }
    let mut wrong = Vec::new();
    for party in Party::ALL {
        let answer = programs.ask(party, case, home).with_context(|| party.name())?;
        let difference = case.expected(party)?.difference(&answer);
        wrong.extend(match (difference, case.planted) {
            (None, true) => Some(format!("the fault is not seen in what {} answers: {answer}", party.name())),
            (Some(difference), false) => Some(format!("{}: {difference}", party.name())),
            _ => None,
        });
    }
    Ok(wrong)
}

impl Programs {
    fn build() -> Result<Self> {
        let helm = |module| go::installed("helm", module, Compiler::Quick);
        Ok(Self {
            helm: [helm(go::HELM[0])?, helm(go::HELM[1])?],
            rmq: build::native("rmq", Profile::Dev)?,
            chart: process::project_root().join("tests/tools/helm/chart"),
        })
    }

    fn ask(&self, party: Party, case: &Case, home: &Path) -> Result<Answer> {
        match party {
            Party::Helm3 => answer::of_helm(&self.helm(0, case, home)?),
            Party::Helm4 => answer::of_helm(&self.helm(1, case, home)?),
            Party::Rmq => {
                let mut rmq = Command::new(&self.rmq);
                rmq.args(["render", "--show-values", "--message-format", "json"]);
                answer::of_rmq(&finished(rmq.args(&case.args), case, home)?)
            }
        }
    }

    fn helm(&self, index: usize, case: &Case, home: &Path) -> Result<Output> {
        let mut helm = Command::new(&self.helm[index]);
        helm.args(["template", "merged"]).arg(&self.chart).args(&case.args);
        finished(&mut helm, case, home)
    }
}

/// Runs a command in the case's directory, isolated from the user's settings.
fn finished(command: &mut Command, case: &Case, home: &Path) -> Result<Output> {
    let stdin = home.join(".stdin");
    std::fs::write(&stdin, &case.stdin)?;
    command.env_clear().env("HOME", home.join(".home")).current_dir(home);
    Ok(command.stdin(Stdio::from(std::fs::File::open(stdin)?)).output()?)
}
