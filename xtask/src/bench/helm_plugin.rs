//! The latency and size of the WebAssembly plugin for Helm 4.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use super::measure::{self, BenchmarkSubject};
use super::ratio::Ratio;
use super::{helm, millis};
use crate::dist;
use crate::support::build::{self, Profile};
use crate::tools::go::HELM_PACKAGES;

/// The size budget in bytes. Helm compiles the module on first use, which takes longer for a larger module.
const MAX_MODULE_BYTES: u64 = 6_500_000;
/// The CPU budget of each invocation after the first, as a multiple of the CPU time of `helm version`.
const MAX_HELM_VERSION_RATIO: f64 = 4.0;

const COLD_RUN_COUNT: usize = 5;
const WARM_RUN_COUNT: usize = 41;

/// Prints the measurements, and returns whether every budget is met.
pub fn run_benchmark() -> Result<bool> {
    let helm_4_package = HELM_PACKAGES[1];
    let helm = helm::install_optimised(helm_4_package)?;
    let home = build::target().join("bench").join("helm-plugin");
    let _ = std::fs::remove_dir_all(&home);
    let package = dist::build_and_unpack("rmq-wasm", Profile::Dist, "bench")?;
    let plugins = home.join("data/plugins");
    std::fs::create_dir_all(&plugins)?;
    copy_files(&package, &plugins.join("rmq-wasm"))?;

    let isolated = IsolatedHelm { helm, home };
    let cold = median_cpu_time_without_cache(&isolated)?;
    let subjects = [isolated.clone().into_subject(&["rmq-wasm", "render"]), isolated.into_subject(&["version"])];
    let samples = measure::measure_interleaved(&subjects, WARM_RUN_COUNT)?;
    let warm = samples[0].median();
    let version = samples[1].median();
    let ratio = Ratio::of_medians(&samples[0], &samples[1]);
    let size = std::fs::metadata(package.join("plugin.wasm"))?.len();
    let rows = [
        ("plugin.wasm, bytes", size.to_string(), MAX_MODULE_BYTES.to_string(), size <= MAX_MODULE_BYTES),
        ("first call, ms", format_millis(cold), String::new(), true),
        ("later calls, ms", format_millis(warm), String::new(), true),
        ("helm version, ms", format_millis(version), String::new(), true),
        (
            "later calls / helm version",
            ratio.to_string(),
            MAX_HELM_VERSION_RATIO.to_string(),
            ratio.may_be_at_most(MAX_HELM_VERSION_RATIO),
        ),
    ];
    println!("\n{:<28} {:>10}   at most", "Helm 4, medians of CPU", "measured");
    for (name, measured, budget, within_budget) in &rows {
        println!("{name:<28} {measured:>10}   {budget:<9} {}", if *within_budget { "" } else { "MISSED" });
    }
    Ok(rows.iter().all(|(_, _, _, within_budget)| *within_budget))
}

/// Measures `helm rmq-wasm render` with an empty cache, so that Helm must first compile the module.
fn median_cpu_time_without_cache(helm: &IsolatedHelm) -> Result<Duration> {
    let mut times = Vec::new();
    for _ in 0..COLD_RUN_COUNT {
        let _ = std::fs::remove_dir_all(helm.home.join("cache"));
        times.push(measure::measure_cpu_time(&mut helm.helm_command(&["rmq-wasm", "render"]))?);
    }
    times.sort();
    Ok(times[COLD_RUN_COUNT / 2])
}

fn format_millis(time: Duration) -> String {
    format!("{:.0}", millis(time))
}

/// Helm with isolated data, config and cache directories.
#[derive(Clone)]
struct IsolatedHelm {
    helm: PathBuf,
    home: PathBuf,
}

impl IsolatedHelm {
    fn helm_command(&self, args: &[&str]) -> Command {
        let mut command = common::helm::isolated_command(&self.helm, &self.home);
        command.args(args);
        command
    }

    fn into_subject(self, args: &'static [&'static str]) -> BenchmarkSubject {
        BenchmarkSubject {
            name: format!("helm {}", args.join(" ")),
            object_count: 0,
            make_command: Box::new(move || self.helm_command(args)),
        }
    }
}

fn copy_files(from: &Path, to: &Path) -> Result<()> {
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from)? {
        let path = entry?.path();
        std::fs::copy(&path, to.join(path.file_name().unwrap_or_default()))?;
    }
    Ok(())
}
