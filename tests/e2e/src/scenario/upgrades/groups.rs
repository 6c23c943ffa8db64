//! Runs the commands of docs/guides/groups.md: a broker group is added, drained, removed and added again.

use anyhow::{Context, Result};

use crate::manifest;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::{ledger, topics};
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{Harness, await_cluster_ready};
use crate::scenario::installation::deployments::toolbox_output;
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{BROKERS_PER_GROUP, Testbed};

pub const SCENARIO: Scenario = Scenario {
    name: "groups",
    description: "docs/guides/groups.md under load: a broker group is added, drained, removed, and added again with its \
            messages",
    tools: &[ROCKETMQ_5],
    run,
};

const GUIDE_PATH: &str = "docs/guides/groups.md";
/// The broker group that the guide adds and removes.
const SECOND_GROUP: &str = BROKER_GROUPS[1];

/// Follows the guide under load: adds a second broker group, drains and removes it, and adds it again.
/// The strings passed to `run_steps` name the guide's code blocks.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, GUIDE_PATH)?;
    let (one_group, two_groups) = (values_with_groups(&harness.testbed, 1)?, values_with_groups(&harness.testbed, 2)?);
    let release = guide.install_cluster(&one_group)?;
    await_cluster_ready(&release, measured)?;
    let restart_counts = faults::pod_restart_counts(&release);
    // This client's topic is not declared in the values.
    let mut traffic = Traffic::start_in_cluster(&release)?;
    traffic.record_fault("one more group")?;
    let grown = guide.write_values(&two_groups)?;
    guide.run_steps(&["add", "topics", "look"])?;
    check_declared_topic_exists(&grown)?;
    traffic.await_acknowledgements()?;
    faults::ensure_no_restart(&grown, &restart_counts)?;
    check_dead_letters_counted(&grown, &guide)?;
    traffic.record_fault("the new group is closed")?;
    // Step `close` makes the second group read-only, and waits until it is drained.
    guide.run_steps(&["close"])?;
    traffic.await_acknowledgements()?;
    let acknowledged = ensure_second_group_acks_above(&traffic, 0)?;
    traffic.record_fault("it goes")?;
    guide.write_values(&one_group)?;
    guide.run_steps(&["remove"])?;
    traffic.await_acknowledgements()?;
    traffic.record_fault("it comes back")?;
    let restored = guide.write_values(&two_groups)?;
    guide.run_steps(&["add"])?;
    faults::await_healthy(&restored, SECOND_GROUP, BROKERS_PER_GROUP)?;
    traffic.await_acknowledgements()?;
    ensure_second_group_acks_above(&traffic, acknowledged)?;
    traffic.verify(measured)?;
    measured.notes.push(format!("{acknowledged} messages were in the group that went"));
    harness.delete_release(&release)
}

/// Returns values with one topic and this many broker groups, as in the guide.
fn values_with_groups(testbed: &Testbed, groups: u32) -> Result<String> {
    let small = std::fs::read_to_string(manifest::small_values_path(&testbed.tools))?;
    Ok(small.replacen("\nbroker:\n", &format!("\ntopics:\n- name: orders\n\nbroker:\n  groups: {groups}\n"), 1))
}

/// Stores a dead letter that no consumer reads, and deletes it again so that the group can drain.
fn check_dead_letters_counted(release: &Release, guide: &GuideSession) -> Result<()> {
    for command in ["updateTopic -c DefaultCluster -r 1 -w 1", &format!("sendMessage -p text -b {SECOND_GROUP} -i 0")] {
        toolbox_output(release, &format!("sh mqadmin {command} -t %DLQ%gone"))?;
    }
    let printed = guide.step_output("look")?;
    Assertion::Commands.check(printed.contains("topic %DLQ%gone: 1 unread dead letter"), || printed.clone())?;
    toolbox_output(release, "sh mqadmin deleteTopic -c DefaultCluster -t %DLQ%gone").map(drop)
}

fn check_declared_topic_exists(release: &Release) -> Result<()> {
    let queues = release.with_admin_client(|cluster| topics::write_queue_counts(cluster, SECOND_GROUP, "orders"));
    Assertion::TopicSynced.label_error(queues).map(drop)
}

/// Returns how many of the client's messages the second group has acknowledged. Fails unless the count exceeds
/// `before`.
fn ensure_second_group_acks_above(traffic: &Traffic, before: usize) -> Result<usize> {
    let producer = traffic.driver().status()?.producing.remove(traffic.topic()).context("no producer is running")?;
    let messages = ledger::parse_acked_messages(&producer.file)?;
    let acknowledged = messages.iter().filter(|message| message.position.broker == SECOND_GROUP).count();
    Assertion::InClusterSends
        .check(acknowledged > before, || format!("{} took {acknowledged} messages, as before", BROKER_GROUPS[1]))?;
    Ok(acknowledged)
}
