//! Measures the web UI's download size and typing latency. The latency baseline is a Web Worker that does no work.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use super::size::gzipped_size;
use crate::prerequisites::{self, Prerequisite, chromium};
use crate::support::build::Profile;
use crate::support::npm;
use crate::{process, web};

/// The download budget for WebAssembly on the first page load, in compressed bytes.
const MAX_WASM_BYTES: usize = 1_050_000;
/// The download budget for all other files together, in compressed bytes.
const MAX_NON_WASM_BYTES: usize = 250_000;
/// The budget of each scenario: the latency from keystroke to preview, divided by the latency with an echo worker.
const MAX_TYPING_LATENCY_RATIOS: [(&str, f64); 2] = [("default cluster", 2.0), ("100 broker groups", 6.0)];

/// The output of tests/page/bench.mjs.
#[derive(Debug, Deserialize)]
struct Measurements {
    /// The Chromium version.
    chromium: String,
    typing: Vec<TypingLatency>,
    cold: ColdLoad,
}

/// A page load with an empty browser cache.
#[derive(Debug, Deserialize)]
struct ColdLoad {
    milliseconds: f64,
    /// The files that the browser requested.
    loaded: Vec<PathBuf>,
}

/// Latencies from keystroke to preview, in milliseconds.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct TypingLatency {
    name: String,
    /// The number of keystrokes measured.
    keys: usize,
    p50: f64,
    p95: f64,
    /// The baseline: the same latency with a web worker that only echoes its input.
    echo_p50: f64,
    echo_p95: f64,
}

/// Builds the web UI, prints the measurements, and returns whether every budget is met.
pub fn run_benchmark() -> Result<bool> {
    prerequisites::require(&[
        Prerequisite::RustToolchain,
        Prerequisite::CCompiler,
        Prerequisite::Node,
        Prerequisite::Npm,
        Prerequisite::Chromium,
    ])?;
    let built = web::build(Profile::Dist)?;
    let measured = measure_in_chromium(&built.site)?;
    let is_size_met = report_download_sizes(&built.site, &measured.cold.loaded)?;
    println!("\nlatency from keystroke to preview in ms, Chromium {}, interleaved", measured.chromium);
    println!("{:<20} {:>6} {:>8} {:>8} {:>10} {:>10} {:>7}", "", "keys", "p50", "p95", "echo p50", "echo p95", "ratio");
    let mut is_latency_met = true;
    for (typing, (name, budget)) in measured.typing.iter().zip(MAX_TYPING_LATENCY_RATIOS) {
        let ratio = typing.p95 / typing.echo_p95;
        // Budgets are paired with measurements by position, so check that they describe the same scenario.
        let is_same_scenario = typing.name == name;
        is_latency_met &= is_same_scenario && ratio <= budget;
        println!(
            "{:<20} {:>6} {:>8.1} {:>8.1} {:>10.1} {:>10.1} {ratio:>7.2}  budget at most {budget}: {}",
            typing.name,
            typing.keys,
            typing.p50,
            typing.p95,
            typing.echo_p50,
            typing.echo_p95,
            budget_status_label(ratio <= budget)
        );
    }
    println!("first preview of a new profile from loopback: {:.0} ms (median of 5)", measured.cold.milliseconds);
    Ok(is_size_met && is_latency_met)
}

fn measure_in_chromium(site: &Path) -> Result<Measurements> {
    let script = process::project_root().join("tests/page/bench.mjs");
    let mut node = npm::node_command(&[]);
    node.arg(script).arg("--chromium").arg(chromium::find_browser()?).arg("--site").arg(site);
    let stdout = process::output(&mut node)?;
    serde_json::from_slice(&stdout).context("cannot parse the output of bench.mjs")
}

/// Prints the size of each file that the browser loaded, and returns whether both size budgets are met.
fn report_download_sizes(site: &Path, loaded: &[PathBuf]) -> Result<bool> {
    println!("{:<40} {:>12} {:>12}", "loaded before the first preview", "raw", "gzip -9");
    let (mut wasm, mut other) = (0, 0);
    for file in loaded {
        let path = site.join(file);
        let raw = std::fs::metadata(&path)?.len();
        let gzipped = gzipped_size(&path)?;
        println!("{:<40} {raw:>12} {gzipped:>12}", file.display());
        if path.extension().is_some_and(|suffix| suffix == "wasm") {
            wasm += gzipped;
        } else {
            other += gzipped;
        }
    }
    println!(
        "wasm, gzip -9: {wasm} bytes, budget at most {MAX_WASM_BYTES}: {}",
        budget_status_label(wasm <= MAX_WASM_BYTES)
    );
    ensure!(wasm > 0 && other > 0, "expected the browser to load both WebAssembly and other files");
    println!(
        "everything else: {other} bytes, budget at most {MAX_NON_WASM_BYTES}: {}",
        budget_status_label(other <= MAX_NON_WASM_BYTES)
    );
    Ok(wasm <= MAX_WASM_BYTES && other <= MAX_NON_WASM_BYTES)
}

fn budget_status_label(within_budget: bool) -> &'static str {
    if within_budget { "met" } else { "MISSED" }
}
