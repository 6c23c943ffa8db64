//! Runs scenarios, applies the checks that follow every scenario, and records the outcomes.

use std::time::Instant;

use crate::progress::log_progress;
use crate::proof::Recorder;
use crate::report::Report;
use crate::scenario::harness::Harness;
use crate::scenario::repairs::LogPositions;
use crate::scenario::{Entry, Scenario};

/// Runs scenarios sequentially. After a failure, it prints diagnostics and resets the cluster.
pub fn run_all(entries: &[Entry], harness: &mut Harness, recorder: Option<&Recorder>) -> Report {
    let mut report = Report::default();
    for (index, entry) in entries.iter().enumerate() {
        let Scenario { name, description, run, .. } = entry.scenario;
        log_progress(&format!("[{}/{}] {name}: {description}", index + 1, entries.len()));
        let begin = Instant::now();
        let passed = report.run_and_record(name, |measured| {
            harness.prepare_for(entry.shared)?;
            let logs = LogPositions::read(harness.testbed.kubelet.log_dir())?;
            let result = run(harness, measured);
            harness.record_kubelet_data(measured);
            let health = harness.check_testbed_health().and_then(|()| logs.check_repairs(&harness.removed_repairs));
            let result = match (result, health) {
                // A fault of the testbed or a missing repair is often the cause of the scenario's error.
                (Err(error), Err(fault)) => Err(error.context(format!("{fault:#}"))),
                (result, health) => result.and(health),
            };
            match &result {
                Ok(()) => log_progress(&format!("{name}: passed")),
                Err(error) => log_progress(&format!("{name}: FAILED: {error:#}")),
            }
            result
        });
        if let Some(Err(error)) = recorder.map(|recorder| recorder.record(name, passed.then(|| begin.elapsed()))) {
            log_progress(&format!("{name} is not recorded: {error:#}"));
        }
        if !passed {
            harness.clean_up_after_failure(name);
        }
    }
    for image in harness.testbed.kubelet.unrunnable_images() {
        log_progress(&format!("not runnable, no artifact can be had: {image}"));
    }
    report
}
