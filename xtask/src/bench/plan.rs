//! How the time and memory of `rmq plan` grow with its input.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::measure::{self, BenchmarkSubject};
use super::scale::{benchmark_growth, persistent_broker_manifests, report_budget_row, write_input};
use crate::process;
use crate::support::build::{self, Profile};

/// The size in bytes of the old and the new file in the large run. The small run uses a quarter of this size.
const LARGE_INPUT_BYTES: usize = 10 * 1024 * 1024;

/// The maximum peak memory per byte of input.
const MAX_MEMORY_RATIO: f64 = 17.0;

/// A case's name and its generator. The generator takes the path of `rmq` and the number of broker workloads.
/// It returns the old and the new manifests.
type Case = (&'static str, fn(&Path, usize) -> Result<[String; 2]>);

const CASES: [Case; 2] =
    [("plan, third-party brokers", third_party_manifest_pair), ("plan, rendered broker groups", render_manifest_pair)];

/// Measures `rmq plan` on inputs of 2.5 MiB and 10 MiB, and prints the results.
/// Returns whether CPU time grows linearly, and peak memory stays within `MAX_MEMORY_RATIO`.
pub fn run_benchmark() -> Result<bool> {
    let rmq = build::native_binary("rmq", Profile::Dist)?;
    println!("\n{:<34} {:>8} {:>8} {:>7}", "CPU in ms, means, by file size", "2.5 MiB", "10 MiB", "ratio");
    let mut within_budget = true;
    for (number, (name, generate_pair)) in CASES.into_iter().enumerate() {
        // Generate a sample, to estimate how many brokers fill the small input.
        const SAMPLE_BROKER_COUNT: usize = 100;
        let [sample, _] = generate_pair(&rmq, SAMPLE_BROKER_COUNT)?;
        let small_broker_count = LARGE_INPUT_BYTES / 4 * SAMPLE_BROKER_COUNT / sample.len();
        let (small, _) = prepare_plan(&rmq, number, (name, generate_pair), small_broker_count)?;
        let (large, input_bytes) = prepare_plan(&rmq, number, (name, generate_pair), small_broker_count * 4)?;
        let peak_bytes = measure::measure_peak_memory(&(large.make_command)())?;
        within_budget &= benchmark_growth(name, [&small, &large])?;
        #[expect(clippy::cast_precision_loss, reason = "megabytes")]
        let ratio = peak_bytes as f64 / input_bytes as f64;
        within_budget &= report_budget_row(
            "  peak memory / input",
            &format!("{:>14} MB", peak_bytes / 1_000_000),
            ratio,
            MAX_MEMORY_RATIO,
        );
    }
    Ok(within_budget)
}

/// Writes a case's old and new manifests. Returns the `rmq plan` command for them, and their total size in bytes.
fn prepare_plan(rmq: &Path, case_number: usize, case: Case, object_count: usize) -> Result<(BenchmarkSubject, usize)> {
    let (name, generate_pair) = case;
    let [old, new] = generate_pair(rmq, object_count)?;
    let old_file = write_input(&format!("plan-{case_number}-{object_count}-old"), &old)?;
    let new_file = write_input(&format!("plan-{case_number}-{object_count}-new"), &new)?;
    let program = rmq.to_owned();
    let make_command = move || {
        let mut command = Command::new(&program);
        command.arg("plan").arg(&old_file).arg(&new_file);
        command
    };
    let subject = BenchmarkSubject { name: name.to_owned(), object_count, make_command: Box::new(make_command) };
    Ok((subject, old.len() + new.len()))
}

/// Returns old and new third-party manifests in dense flow style. Every broker's image differs between the two.
#[expect(clippy::unnecessary_wraps, reason = "the signature of a case")]
fn third_party_manifest_pair(_: &Path, brokers: usize) -> Result<[String; 2]> {
    let new = persistent_broker_manifests(brokers);
    Ok([new.replace(":4.9.7", ":4.9.6"), new])
}

/// Renders old and new manifests with `rmq`. One config key of every broker differs between the two.
fn render_manifest_pair(rmq: &Path, groups: usize) -> Result<[String; 2]> {
    let render = |hours: u32| -> Result<String> {
        let values = format!("broker.groups={groups},broker.config.fileReservedTime={hours}");
        Ok(String::from_utf8(process::output(Command::new(rmq).args(["render", "-q", "--set", &values]))?)?)
    };
    Ok([render(72)?, render(96)?])
}
