//! `cargo xtask bench`: measures the CPU, memory and size of `rmq`, against an empty process and Helm in the same run.

mod growth;
mod helm;
mod helm_plugin;
mod lint;
pub mod measure;
mod page;
mod plan;
mod scale;
mod size;
mod streams;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::support::build::{self, Profile};
use crate::tools::go::HELM;
use crate::{e2e, launcher, process};
use measure::{Samples, Subject};

/// The default number of runs of each program.
const SPAWNS: usize = 101;
/// The minimum ratio of Helm's CPU time to that of `rmq render`.
const MIN_HELM_RATIO: f64 = 20.0;
/// The minimum ratio of Helm's CPU time to that of `kubectl-rmq render`, which starts a sandbox.
const MIN_HELM_RATIO_SANDBOXED: f64 = 10.0;
/// The maximum ratio of the CPU time of `rmq render` to that of an empty process.
const MAX_RATIO_TO_EMPTY: f64 = 2.2;

/// Builds the programs and prints the measurements. Fails if a budget is missed.
pub fn run(args: &[String]) -> Result<()> {
    let spawns = match args {
        [status, rest @ ..] if status == measure::PEAK_MEMORY_FLAG => return measure::print_peak_memory(rest),
        [flag] if flag == "--page" => return page::print().and_then(ensure_met),
        [flag] if flag == "--lint" => return lint::print().and_then(ensure_met),
        [flag] if flag == "--growth" => return growth::print().and_then(ensure_met),
        [flag] if flag == "--plan" => return plan::print().and_then(ensure_met),
        [flag] if flag == "--cluster" => return e2e::prove(&["gaps-beside-stock"]),
        [] => SPAWNS,
        [count] => count.parse().with_context(|| format!("not a number of spawns: {count}"))?,
        _ => bail!("usage: cargo xtask bench [SPAWNS | --page | --lint | --growth | --plan | --cluster]"),
    };
    let is_quick = cpu(spawns)?;
    streams::check_fairness()?;
    let is_post_render_met = streams::print()?;
    let is_linear = scale::print()? & growth::print()? & plan::print()?;
    let is_lint_met = lint::print()?;
    println!();
    size::print()?;
    let is_plugin_met = helm_plugin::print()?;
    ensure_met(is_quick && is_post_render_met && is_linear && is_lint_met && is_plugin_met)
}

fn ensure_met(is_met: bool) -> Result<()> {
    if is_met { Ok(()) } else { bail!("a budget is missed") }
}

fn cpu(spawns: usize) -> Result<bool> {
    let subjects = Programs::build()?.subjects()?;
    let samples = measure::interleaved(&subjects, spawns)?;
    println!("\nCPU (user + system) of a whole process in ms, {spawns} runs each, interleaved");
    println!("{:<26} {:>8} {:>9} {:>9} {:>9}", "", "objects", "median", "p10", "p90");
    for (Subject { name, objects, .. }, samples) in subjects.iter().zip(&samples) {
        let [median, low, high] = [0.5, 0.1, 0.9].map(|part| millis(samples.quantile(part)));
        println!("{name:<26} {objects:>8} {median:>9.2} {low:>9.2} {high:>9.2}");
    }
    println!();
    let is_fair = subjects.iter().skip(2).all(|subject| subject.objects == subjects[2].objects);
    if !is_fair {
        println!("rmq and Helm render different numbers of objects, so the ratios are not comparable\n");
    }
    Ok(budgets(&samples) && is_fair)
}

/// The measured programs. `empty` and `rmq` are built in both [`PROFILES`].
struct Programs {
    empty: [PathBuf; 2],
    rmq: [PathBuf; 2],
    launcher: PathBuf,
    helm: [PathBuf; 2],
}

const PROFILES: [Profile; 2] = [Profile::Release, Profile::Dist];

impl Programs {
    fn build() -> Result<Self> {
        let helm = [helm::program(HELM[0])?, helm::program(HELM[1])?];
        let launcher = launcher::build(Profile::Dist)?.join(launcher::NAMES[0]);
        Ok(Self { empty: in_both_profiles("empty")?, rmq: in_both_profiles("rmq")?, launcher, helm })
    }

    /// Returns the subjects: empty and rmq in both profiles, the launcher, then both versions of Helm.
    fn subjects(self) -> Result<Vec<Subject>> {
        let mut subjects = Vec::new();
        for (path, profile) in self.empty.into_iter().zip(PROFILES) {
            subjects.push(subject(format!("empty process ({})", profile.name()), move || Command::new(&path))?);
        }
        for (path, profile) in self.rmq.into_iter().zip(PROFILES) {
            subjects.push(subject(format!("rmq render ({})", profile.name()), move || render(&path))?);
        }
        let launcher = self.launcher;
        subjects.push(subject("kubectl-rmq render (dist)".to_owned(), move || render(&launcher))?);
        let objects = subjects.last().map_or(0, |subject| subject.objects);
        for (path, module) in self.helm.into_iter().zip(HELM) {
            let name = format!("helm template ({})", module.rsplit('@').next().unwrap_or_default());
            let extra = helm::extra_for(&path, objects)?;
            subjects.push(subject(name, move || helm::template(&path, extra))?);
        }
        Ok(subjects)
    }
}

/// Runs the command once to count the objects that it prints.
fn subject(name: String, call: impl Fn() -> Command + 'static) -> Result<Subject> {
    let objects = helm::count_objects(&process::output(&mut call())?);
    Ok(Subject { name, objects, call: Box::new(call) })
}

fn in_both_profiles(package: &str) -> Result<[PathBuf; 2]> {
    Ok([build::native(package, PROFILES[0])?, build::native(package, PROFILES[1])?])
}

fn render(rmq: &Path) -> Command {
    let mut command = Command::new(rmq);
    command.arg("render");
    command
}

/// Prints each ratio with its budget, and returns whether all budgets are met.
fn budgets(samples: &[Samples]) -> bool {
    let medians: Vec<f64> = samples.iter().map(|samples| millis(samples.median())).collect();
    // The baseline is the dynamically linked empty process. Linked statically like `rmq`, it uses a quarter of the CPU.
    let [empty, _, _, rmq, launcher, helm_3, helm_4] = medians[..] else { return false };
    let rows = [
        ("rmq / empty process", rmq / empty, "at most", MAX_RATIO_TO_EMPTY, rmq / empty <= MAX_RATIO_TO_EMPTY),
        ("Helm 3 / rmq", helm_3 / rmq, "at least", MIN_HELM_RATIO, helm_3 / rmq >= MIN_HELM_RATIO),
        ("Helm 4 / rmq", helm_4 / rmq, "at least", MIN_HELM_RATIO, helm_4 / rmq >= MIN_HELM_RATIO),
        in_sandbox("Helm 3 / kubectl-rmq", helm_3 / launcher),
        in_sandbox("Helm 4 / kubectl-rmq", helm_4 / launcher),
    ];
    println!("{:<26} {:>10}   {:<14}  (as shipped)", "ratio of medians", "measured", "budget");
    for (name, ratio, bound, budget, is_met) in rows {
        println!("{name:<26} {ratio:>10.2}   {bound:<8} {budget:>5}  {}", if is_met { "met" } else { "MISSED" });
    }
    rows.iter().all(|row| row.4)
}

fn in_sandbox(name: &'static str, ratio: f64) -> (&'static str, f64, &'static str, f64, bool) {
    (name, ratio, "at least", MIN_HELM_RATIO_SANDBOXED, ratio >= MIN_HELM_RATIO_SANDBOXED)
}

fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1000.0
}
