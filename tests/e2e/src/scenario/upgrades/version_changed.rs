//! Runs the commands of docs/guides/upgrade.md, to upgrade or downgrade RocketMQ.

use std::fs;
use std::time::Duration;

use anyhow::Result;

use crate::manifest;
use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{Harness, OPEN};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const VERSION_UPGRADE: Scenario = Scenario {
    name: "version-raised",
    description: "docs/guides/upgrade.md from RocketMQ 5.2.0 to 5.5.0 while existing clients run: no message is lost",
    tools: &[ROCKETMQ_5, Tool::RocketMq("5.2.0")],
    run: |harness, measured| change_rocketmq_version(harness, measured, ["5.2.0", "5.5.0"]),
};

pub const VERSION_DOWNGRADE: Scenario = Scenario {
    name: "version-lowered",
    description: "docs/guides/upgrade.md from RocketMQ 5.5.0 back to 5.2.0",
    run: |harness, measured| change_rocketmq_version(harness, measured, ["5.5.0", "5.2.0"]),
    ..VERSION_UPGRADE
};

/// How long to wait until `mqadmin` reports every broker's new version. On a busy machine, it may omit a version at
/// first.
const VERSION_TIMEOUT: Duration = Duration::from_mins(1);

fn change_rocketmq_version(
    harness: &mut Harness,
    measured: &mut Measurements,
    [before, after]: [&str; 2],
) -> Result<()> {
    // RocketMQ 5.2.0 has no ACL that rmq supports.
    let release =
        harness.install_dedicated_cluster(NAMESPACE, &["--set", &format!("version={before},{OPEN}")], measured)?;
    let guide = GuideSession::open(&harness.testbed, "docs/guides/upgrade.md")?;
    let small = fs::read_to_string(manifest::small_values_path(&harness.testbed.tools))?;
    fs::write(guide.shell.dir.join("values.yaml"), format!("version: {after}\nacl: {{enabled: false}}\n{small}"))?;
    let mut traffic = Traffic::start_with_idle_consumer(&release)?;
    faults::ensure_replication_guard(&release)?;
    let plan = guide.step_output("plan")?;
    Assertion::Commands.check(plan.contains("rocketmq-broker"), || format!("the plan names no broker:\n{plan}"))?;
    // The guide's step `look` prints a diff of the manifests.
    let diff = guide.step_output("look")?;
    let image = format!("+        image: apache/rocketmq:{after}");
    Assertion::Commands.check(diff.contains(&image), || format!("no {image} in\n{diff}"))?;
    traffic.record_fault(&format!("version: {after}"))?;
    guide.run_steps(&["apply", "wait"])?;
    // `mqadmin` prints version 5.5.0 as `V5_5_0`.
    let version_label = format!("V{}", after.replace('.', "_"));
    let all_changed = wait_for(&format!("three brokers with {version_label}"), VERSION_TIMEOUT, || {
        let changed_count = guide.step_output("versions")?.matches(&version_label).count();
        Ok((changed_count == BROKERS_PER_GROUP).then_some(()))
    });
    Assertion::Rollout.label_error(all_changed)?;
    faults::await_full_group(&release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}
