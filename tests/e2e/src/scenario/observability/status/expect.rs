//! The checks of `rmq status` that other scenarios run during and after their faults.

use std::sync::Arc;

use anyhow::Result;

use super::pipeline::{StatusPipeline, StatusRun};
use super::{EXIT_HEALTHY, EXIT_PROBLEM, TIMEOUT};
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;

/// RMQ808 reports consumer lag without a connected consumer. It is ignored, because earlier scenarios leave such
/// consumer groups in the shared cluster.
const IGNORED_CHECKS: &[&str] = &["RMQ808"];

/// Waits until `rmq status` reports a healthy cluster.
pub fn expect_healthy(release: &Release, measured: &mut Measurements) -> Result<()> {
    let is_healthy = |run: &StatusRun| run.exit_code == EXIT_HEALTHY && run.codes().is_empty();
    await_status(release, "exit code 0 and no finding", is_healthy, measured)
}

/// Waits until `rmq status` reports a finding with this code, under a verdict that starts with `verdict`.
pub fn expect_problem(release: &Release, code: &str, verdict: &str, measured: &mut Measurements) -> Result<()> {
    let is_reported = |run: &StatusRun| {
        run.exit_code == EXIT_PROBLEM && run.codes().contains(&code) && run.report.summary.starts_with(verdict)
    };
    await_status(release, &format!("{code} and the verdict `{verdict}`"), is_reported, measured)
}

/// Waits until `rmq status` finds that producers can send, and does not report this code.
pub fn expect_absent(release: &Release, code: &str, measured: &mut Measurements) -> Result<()> {
    let is_absent = |run: &StatusRun| {
        ["Healthy", "Degraded"].iter().any(|verdict| run.report.summary.starts_with(verdict))
            && !run.codes().contains(&code)
    };
    await_status(release, &format!("no {code}"), is_absent, measured)
}

/// Waits until the text of `rmq status` contains all of these words.
pub fn expect_words(release: &Release, words: &[&str], measured: &mut Measurements) -> Result<()> {
    // A number may have a thousands separator.
    let has_words = |run: &StatusRun| words.iter().all(|word| run.text.replace(',', "").contains(word));
    await_status(release, &format!("the words {words:?}"), has_words, measured)
}

/// Runs `rmq status` in the toolbox Pod until `is_reached` accepts a run, and records that run in `measured`.
/// `expected` describes the awaited state, for the error message.
fn await_status(
    release: &Release,
    expected: &str,
    is_reached: impl Fn(&StatusRun) -> bool,
    measured: &mut Measurements,
) -> Result<()> {
    let toolbox = await_toolbox(release)?;
    let status = StatusPipeline { ignored_checks: IGNORED_CHECKS, ..StatusPipeline::new(&release.testbed, &toolbox) };
    let run = status.run_until(expected, is_reached)?;
    measured.notes.push(format!("rmq status: {}", run.summary()));
    Ok(())
}

/// Waits until the toolbox is ready.
pub fn await_toolbox(release: &Release) -> Result<Arc<PodHandle>> {
    wait_for("ready toolbox", TIMEOUT, || Ok(release.pods("toolbox").into_iter().find(|pod| pod.snapshot().is_ready)))
}
