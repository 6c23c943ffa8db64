//! Runs the load test of docs/sizing.md in the toolbox.

use anyhow::{Context, Result};

use super::guide::{GuideSession, NAMESPACE};
use super::harness::{Harness, await_cluster_ready};
use super::{ROCKETMQ_5, RunTier, Scenario, accounts};
use crate::manifest::small_values_path;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "load-test",
    description: "the load test of docs/sizing.md sends and consumes messages, with and without ACL",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let small = std::fs::read_to_string(small_values_path(&harness.testbed.tools))?;
    for acl in ["{enabled: false}", "{enabled: true, adminSecret: rocketmq-admin}"] {
        let guide = GuideSession::open(&harness.testbed, "docs/sizing.md")?;
        harness.testbed.create_namespace(NAMESPACE)?;
        let release = guide.write_values(&format!("{small}console: {{enabled: false}}\nacl: {acl}\n"))?;
        accounts::add_password_secrets(&release)?;
        release.apply(&release.objects)?;
        await_cluster_ready(&release, measured)?;
        let printed = guide.step_output("load-test")?;
        let last = |label| last_number(&printed, label).with_context(|| format!("no {label} in\n{printed}"));
        let (sent, consumed, failed) = (last("Send TPS:")?, last("Consume TPS:")?, last("Send Failed:")?);
        let is_cleaned_up = printed.contains("delete topic [load-test] from NameServer success");
        Assertion::Commands.check(sent > 0 && consumed > 0 && failed == 0 && is_cleaned_up, || printed.clone())?;
        measured.notes.push(format!("acl: {acl}: {sent} sent and {consumed} consumed per second"));
        harness.delete_release(&release)?;
    }
    Ok(())
}

fn last_number(report: &str, label: &str) -> Option<u64> {
    report.rsplit_once(label)?.1.split_whitespace().next()?.parse().ok()
}
