//! Runs the commands of docs/guides/groups.md: a broker group is added, drained, removed and added again.

use anyhow::{Context, Result};

use super::guide::Guide;
use super::harness::{GROUP, Harness, boot};
use super::traffic::{ClientKind, Traffic};
use super::two_groups::GROUPS;
use super::{Extent, ROCKETMQ_5, Scenario, faults};
use crate::manifest;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::{ledger, topics};
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "groups",
    about: "docs/guides/groups.md under load: a broker group is added, drained, removed, and added again with its \
            messages",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run,
};

const PAGE: &str = "docs/guides/groups.md";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let guide = Guide::open(&harness.testbed, PAGE)?;
    let (one_group, two_groups) = (values(&harness.testbed, 1)?, values(&harness.testbed, 2)?);
    let release = guide.start(&one_group)?;
    boot(&release, measured)?;
    let before = faults::pod_instances(&release);
    // This client's topic is not declared in the values.
    let mut traffic = Traffic::start(&release, GROUP, &ClientKind::Inside)?;
    traffic.await_progress()?;
    traffic.record_fault("one more group")?;
    let grown = guide.write_values(&two_groups)?;
    guide.run_steps(&["add", "topics", "look"])?;
    has_declared_topic(&grown)?;
    traffic.await_progress()?;
    faults::ensure_no_restart(&grown, &before)?;
    traffic.record_fault("the new group is closed")?;
    guide.run_steps(&["close"])?;
    traffic.await_progress()?;
    let acknowledged = acknowledged_by_new_group(&traffic, 0)?;
    traffic.record_fault("it goes")?;
    guide.write_values(&one_group)?;
    guide.run_steps(&["remove"])?;
    traffic.await_progress()?;
    traffic.record_fault("it comes back")?;
    let restored = guide.write_values(&two_groups)?;
    guide.run_steps(&["add"])?;
    faults::await_healthy(&restored, GROUPS[1], 3)?;
    traffic.await_progress()?;
    acknowledged_by_new_group(&traffic, acknowledged)?;
    traffic.verify(measured)?;
    measured.notes.push(format!("{acknowledged} messages were in the group that went"));
    harness.delete_release(&release)
}

/// Returns values with one topic and this many broker groups, as in the guide.
fn values(testbed: &Testbed, groups: u32) -> Result<String> {
    let small = std::fs::read_to_string(manifest::small_values(&testbed.tools))?;
    Ok(small.replacen("\nbroker:\n", &format!("\ntopics:\n- name: orders\n\nbroker:\n  groups: {groups}\n"), 1))
}

fn has_declared_topic(release: &Release) -> Result<()> {
    let queues = release.cluster(|cluster| topics::queues(cluster, GROUPS[1], "orders"));
    Assertion::TopicSynced.attribute(queues).map(drop)
}

/// Returns how many of the client's messages the second group has acknowledged. Fails unless that exceeds `before`.
fn acknowledged_by_new_group(traffic: &Traffic, before: usize) -> Result<usize> {
    let sent = traffic.driver().status()?.producing.remove(traffic.topic()).context("nobody sends")?;
    let all = ledger::acknowledged(&sent.file)?;
    let acknowledged = all.iter().filter(|message| message.position.broker == GROUPS[1]).count();
    Assertion::InsideSends
        .check(acknowledged > before, || format!("{} took {acknowledged} messages, as before", GROUPS[1]))?;
    Ok(acknowledged)
}
