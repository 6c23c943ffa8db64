//! The checks of `rmq status` that other scenarios run during and after their faults.

use std::sync::Arc;

use anyhow::Result;

use super::pipeline::{StatusPipeline, StatusRun};
use super::{EXIT_HEALTHY, EXIT_PROBLEM, TIMEOUT};
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;

/// Scenarios leave consumer groups with lag and without consumers in the shared cluster, so RMQ808 is no false alarm.
const IGNORED_CHECKS: &[&str] = &["RMQ808"];

/// Waits until `rmq status` reports a healthy cluster.
pub fn expect_healthy(release: &Release, measured: &mut Measurements) -> Result<()> {
    let is_healthy = |run: &StatusRun| run.exit_code == EXIT_HEALTHY && run.codes().is_empty();
    expect(release, "exit code 0 and no finding", is_healthy, measured)
}

/// Waits until `rmq status` reports a finding with this code, under a verdict that starts with `verdict`.
pub fn expect_problem(release: &Release, code: &str, verdict: &str, measured: &mut Measurements) -> Result<()> {
    let is_reported = |run: &StatusRun| {
        run.exit_code == EXIT_PROBLEM && run.codes().contains(&code) && run.report.summary.starts_with(verdict)
    };
    expect(release, &format!("{code} and the verdict `{verdict}`"), is_reported, measured)
}

fn expect(
    release: &Release,
    expected: &str,
    is_reached: impl Fn(&StatusRun) -> bool,
    measured: &mut Measurements,
) -> Result<()> {
    let toolbox = await_toolbox(release)?;
    let status = StatusPipeline { ignored_checks: IGNORED_CHECKS, ..StatusPipeline::new(&release.testbed, &toolbox) };
    measured.notes.push(format!("rmq status: {}", status.run_until(expected, is_reached)?.summary()));
    Ok(())
}

/// Waits until the toolbox is ready.
pub(super) fn await_toolbox(release: &Release) -> Result<Arc<PodHandle>> {
    wait_for("ready toolbox", TIMEOUT, || Ok(release.pods("toolbox").into_iter().find(|pod| pod.snapshot().is_ready)))
}
