//! `cargo xtask bench`: measures the CPU, memory and size of `rmq`, against other tools in the same run.

mod growth;
mod helm;
mod helm_plugin;
mod lint;
pub mod measure;
mod page;
#[cfg(target_os = "linux")]
mod pinned_core;
mod plan;
mod ratio;
mod scale;
mod size;
mod streams;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::support::build::{self, Profile};
use crate::tools::go::{HELM_3_PACKAGE, HELM_4_PACKAGE, HELM_PACKAGES};
use crate::{e2e, launcher, process};
use measure::{BenchmarkSubject, CpuTimeSamples};
use ratio::Ratio;

/// The default number of runs of each program.
const DEFAULT_RUN_COUNT: usize = 101;
/// The minimum ratio of Helm's CPU time to that of `rmq render`.
const MIN_HELM_RATIO: f64 = 15.0;
/// The minimum ratio of Helm's CPU time to that of `kubectl-rmq render`, which starts a sandbox.
const MIN_HELM_RATIO_SANDBOXED: f64 = 6.0;
/// The maximum ratio of the CPU time of the plugin from `cargo xtask install` to that of `rmq` from `cargo install`.
const MAX_INSTALLED_PLUGIN_RATIO: f64 = 3.0;

/// Builds the programs and prints the measurements. Fails if a budget is missed.
pub fn run(args: &[String]) -> Result<()> {
    let run_count = match args {
        [flag, rest @ ..] if flag == measure::PEAK_MEMORY_FLAG => return measure::print_peak_memory(rest),
        [flag] if flag == "--page" => return page::run_benchmark().and_then(ensure_budgets_met),
        [flag] if flag == "--installed" => return benchmark_installed_plugin().and_then(ensure_budgets_met),
        [flag] if flag == "--lint" => return lint::run_benchmark().and_then(ensure_budgets_met),
        [flag] if flag == "--growth" => return growth::run_benchmark().and_then(ensure_budgets_met),
        [flag] if flag == "--plan" => return plan::run_benchmark().and_then(ensure_budgets_met),
        [flag] if flag == "--post-render" => return benchmark_post_render().and_then(ensure_budgets_met),
        [flag] if flag == "--helm-plugin" => return helm_plugin::run_benchmark().and_then(ensure_budgets_met),
        [flag] if flag == "--cluster" => {
            return e2e::run_benchmarks(&["agent-cost", "flush-cost", "retention-cost", "recovery-cost"]);
        }
        [flag, names @ ..] if flag == "--cluster" => return e2e::run_benchmarks(names),
        [flag] if flag == "--acl" => return e2e::run_benchmarks(&["acl-throughput"]),
        [flag] if flag == "--forward" => return e2e::run_benchmarks(&["forwarding-idle"]),
        [] => DEFAULT_RUN_COUNT,
        [count] => count.parse().with_context(|| format!("not a number of spawns: {count}"))?,
        _ => bail!("unknown arguments; `cargo xtask help` lists those of `bench`"),
    };
    let mut within_budget = benchmark_render_cpu(run_count)?;
    within_budget &= benchmark_installed_plugin()?;
    within_budget &= benchmark_post_render()?;
    within_budget &= growth::run_benchmark()?;
    within_budget &= plan::run_benchmark()?;
    within_budget &= lint::run_benchmark()?;
    println!();
    size::print_artifact_sizes()?;
    within_budget &= helm_plugin::run_benchmark()?;
    ensure_budgets_met(within_budget)
}

/// Runs the post-render and scaling benchmarks, and returns whether every budget is met.
fn benchmark_post_render() -> Result<bool> {
    streams::check_all_images_rewritten()?;
    let is_fast_enough = streams::run_benchmark()?;
    let scales_linearly = scale::run_benchmark()?;
    Ok(is_fast_enough && scales_linearly)
}

/// Compares `render` in the two builds that users install from source, and returns whether the budget is met.
fn benchmark_installed_plugin() -> Result<bool> {
    let native = build::native_binary("rmq", Profile::Release)?;
    let plugin = launcher::build(Profile::Dev)?.join(launcher::KUBECTL_PLUGIN_NAME);
    let subjects = [
        benchmark_subject("native".to_owned(), move || render_command(&native))?,
        benchmark_subject("plugin".to_owned(), move || render_command(&plugin))?,
    ];
    let samples = measure::measure_interleaved(&subjects, DEFAULT_RUN_COUNT)?;
    let (native, plugin) = (millis(samples[0].median()), millis(samples[1].median()));
    let ratio = Ratio::of_medians(&samples[1], &samples[0]);
    println!(
        "\nCPU of `render`, median of {DEFAULT_RUN_COUNT}: installed plugin {plugin:.2} ms, native {native:.2} ms"
    );
    println!("ratio {ratio}, budget at most {MAX_INSTALLED_PLUGIN_RATIO}");
    Ok(ratio.may_be_at_most(MAX_INSTALLED_PLUGIN_RATIO))
}

fn ensure_budgets_met(within_budget: bool) -> Result<()> {
    if within_budget { Ok(()) } else { bail!("a budget is missed") }
}

/// Compares the CPU time of `rmq render` with that of Helm, and returns whether every budget is met.
fn benchmark_render_cpu(run_count: usize) -> Result<bool> {
    let subjects = Programs::build()?.subjects()?;
    let samples = measure::measure_interleaved(&subjects, run_count)?;
    println!("\nCPU (user + system) of a whole process in ms, {run_count} runs each, interleaved");
    println!("{:<26} {:>8} {:>9} {:>9} {:>9}", "", "objects", "median", "p10", "p90");
    for (BenchmarkSubject { name, object_count, .. }, samples) in subjects.iter().zip(&samples) {
        let [median, p10, p90] = [0.5, 0.1, 0.9].map(|fraction| millis(samples.quantile(fraction)));
        println!("{name:<26} {object_count:>8} {median:>9.2} {p10:>9.2} {p90:>9.2}");
    }
    println!();
    let is_comparable = subjects.iter().all(|subject| subject.object_count == subjects[0].object_count);
    if !is_comparable {
        println!("rmq and Helm render different numbers of objects, so the ratios are not comparable\n");
    }
    Ok(report_cpu_budgets(&samples) && is_comparable)
}

/// The executables to benchmark. `rmq` is built in both [`PROFILES`].
struct Programs {
    rmq: [PathBuf; 2],
    launcher: PathBuf,
    /// Helm 3 and Helm 4.
    helm: [PathBuf; 2],
}

/// The cargo profiles in which `rmq` is benchmarked.
const PROFILES: [Profile; 2] = [Profile::Release, Profile::Dist];

impl Programs {
    fn build() -> Result<Self> {
        let helm = [helm::install_optimised(HELM_3_PACKAGE)?, helm::install_optimised(HELM_4_PACKAGE)?];
        let launcher = launcher::build(Profile::Dist)?.join(launcher::KUBECTL_PLUGIN_NAME);
        let [release, dist] = PROFILES.map(|profile| build::native_binary("rmq", profile));
        Ok(Self { rmq: [release?, dist?], launcher, helm })
    }

    /// Returns the subjects in this order: `rmq` in both profiles, the launcher, Helm 3, Helm 4.
    fn subjects(self) -> Result<Vec<BenchmarkSubject>> {
        let mut subjects = Vec::new();
        for (path, profile) in self.rmq.into_iter().zip(PROFILES) {
            subjects
                .push(benchmark_subject(format!("rmq render ({})", profile.name()), move || render_command(&path))?);
        }
        let launcher = self.launcher;
        subjects.push(benchmark_subject("kubectl-rmq render (dist)".to_owned(), move || render_command(&launcher))?);
        let object_count = subjects.last().map_or(0, |subject| subject.object_count);
        for (path, go_package) in self.helm.into_iter().zip(HELM_PACKAGES) {
            let name = format!("helm template ({})", go_package.rsplit('@').next().unwrap_or_default());
            let extra = helm::extra_objects_needed(&path, object_count)?;
            subjects.push(benchmark_subject(name, move || helm::template_command(&path, extra))?);
        }
        Ok(subjects)
    }
}

/// Creates a benchmark subject. Runs the command once to count the objects that it prints.
fn benchmark_subject(name: String, make_command: impl Fn() -> Command + 'static) -> Result<BenchmarkSubject> {
    let object_count = helm::count_objects(&process::output(&mut make_command())?);
    Ok(BenchmarkSubject { name, object_count, make_command: Box::new(make_command) })
}

fn render_command(rmq: &Path) -> Command {
    let mut command = Command::new(rmq);
    command.arg("render");
    command
}

/// Prints each ratio with its budget, and returns whether all budgets are met.
/// `samples` must be in the order of `Programs::subjects`.
fn report_cpu_budgets(samples: &[CpuTimeSamples]) -> bool {
    let [_rmq_release, rmq, launcher, helm_3, helm_4] = samples else { return false };
    let rows = [
        ("Helm 3 / rmq", Ratio::of_medians(helm_3, rmq), MIN_HELM_RATIO),
        ("Helm 4 / rmq", Ratio::of_medians(helm_4, rmq), MIN_HELM_RATIO),
        ("Helm 3 / kubectl-rmq", Ratio::of_medians(helm_3, launcher), MIN_HELM_RATIO_SANDBOXED),
        ("Helm 4 / kubectl-rmq", Ratio::of_medians(helm_4, launcher), MIN_HELM_RATIO_SANDBOXED),
    ];
    println!("{:<26} {:>24}   {:<14}  (as shipped)", "ratio of medians", "measured", "budget");
    for (name, ratio, budget) in rows {
        println!(
            "{name:<26} {ratio:>24}   at least {budget:>5}  {}",
            if ratio.may_be_at_least(budget) { "met" } else { "MISSED" }
        );
    }
    rows.iter().all(|(_, ratio, budget)| ratio.may_be_at_least(*budget))
}

fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1000.0
}
