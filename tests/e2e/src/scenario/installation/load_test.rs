//! Runs the load test of docs/sizing.md in the toolbox.

use anyhow::{Context, Result};

use crate::manifest::small_values_path;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{Harness, await_cluster_ready};
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "load-test",
    description: "the load test of docs/sizing.md sends and consumes messages, with and without ACL",
    tools: &[ROCKETMQ_5],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let small = std::fs::read_to_string(small_values_path(&harness.testbed.tools))?;
    for acl in ["{enabled: false}", "{}"] {
        let guide = GuideSession::open(&harness.testbed, "docs/sizing.md")?;
        harness.testbed.create_namespace(NAMESPACE)?;
        let release = guide.write_values(&format!("{small}console: {{enabled: false}}\nacl: {acl}\n"))?;
        release.apply(&release.objects)?;
        await_cluster_ready(&release, measured)?;
        let printed = guide.step_output("load-test")?;
        let last_two = |label| last_two_numbers(&printed, label).with_context(|| format!("no {label} in\n{printed}"));
        let ([sent, _], [consumed, _]) = (last_two("Send TPS:")?, last_two("Consume TPS:")?);
        let [failed, failed_before] = last_two("Send Failed:")?;
        let is_cleaned_up = printed.contains("delete topic [rmq-load-test] from NameServer success");
        Assertion::Commands
            .check(sent > 0 && consumed > 0 && failed == failed_before && is_cleaned_up, || printed.clone())?;
        measured.notes.push(format!("acl: {acl}: {sent} sent and {consumed} consumed per second"));
        harness.delete_release(&release)?;
    }
    Ok(())
}

/// Returns the last number after `label`, and the one before it.
fn last_two_numbers(report: &str, label: &str) -> Option<[u64; 2]> {
    let mut numbers = report.rsplit(label).map(|rest| rest.split_whitespace().next()?.parse().ok());
    Some([numbers.next()??, numbers.next()??])
}
