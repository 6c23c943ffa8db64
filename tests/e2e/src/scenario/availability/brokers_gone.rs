//! The smoke test fails with a clear message while no broker runs.

use anyhow::Result;

use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::faults;
use crate::scenario::harness::{Harness, check_smoke_test};

pub const SCENARIO: Scenario = Scenario {
    name: "brokers-gone",
    description: "the smoke test fails while no broker runs, and succeeds after the brokers restart",
    tools: &[],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let brokers = release.pods("broker");
    for pod in &brokers {
        pod.keep_down()?;
    }
    let (succeeded, log) = release.run_smoke_test(&["--set", "smokeTest.timeout=20"])?;
    for pod in &brokers {
        pod.allow_restart();
    }
    Assertion::SmokeTest.check(!succeeded, || format!("it succeeded without a broker: {log}"))?;
    Assertion::SmokeTest
        .check(log.contains("FAILED: no message could be sent"), || format!("it does not say why: {log}"))?;
    faults::await_full_group(release)?;
    check_smoke_test(release)
}
