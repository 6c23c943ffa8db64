//! Tests the Job that creates the topics declared in the values.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::{ledger, topics};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "topics",
    description: "declared topics reach a broker that was down, a newly elected master and a new group; queue counts never \
            shrink",
    tools: &[ROCKETMQ_5],
    run,
};

const BROKER_GROUPS: [&str; 2] = [BROKER_GROUP, "rocketmq-broker-g1"];
/// How long to wait for a topic to be created, or for the test messages to be sent.
const TIMEOUT: Duration = Duration::from_mins(1);

/// Declares topics in three successive versions of the values, and checks that the topics Job creates them everywhere.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let initial = harness.install_dedicated_cluster(
        "topics",
        &["--set-json", r#"topics=[{"name":"orders","queues":6}]"#],
        measured,
    )?;
    await_topics_created(&initial)?;
    let (_, master) = faults::await_master(&initial, BROKER_GROUP)?;
    let down_replica = initial.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
    down_replica.keep_down()?;
    // While a replica is down, lower the queue count of `orders` and add the topic `late`.
    let upgraded = initial.upgrade(&["--set-json", r#"topics=[{"name":"orders","queues":4},{"name":"late"}]"#])?;
    // The Job or the topic sync creates it, whichever starts first.
    let is_created = || Ok(upgraded.pod_logs("rocketmq-topic").contains("created topic late").then_some(()));
    Assertion::TopicSynced.label_error(wait_for("a topic that the master knows", TIMEOUT, is_created))?;
    let killed_master = faults::kill_master(&upgraded, BROKER_GROUP)?;
    let has_job_finished = upgraded.pod_logs(upgraded.topics_job_name()?).contains("exist on every broker");
    Assertion::TopicSynced.check(!has_job_finished, || "the Job ended while a broker was away".to_owned())?;
    killed_master.allow_restart();
    down_replica.allow_restart();
    await_topics_created(&upgraded)?;
    // Queue counts never shrink, so `orders` keeps its 6 queues. `late` gets the default of 8.
    check_queue_count(&upgraded, "orders", 6)?;
    check_queue_count(&upgraded, "late", 8)?;
    let grown = upgraded.upgrade(&["--set", "broker.groups=2"])?;
    await_groups(&grown, &BROKER_GROUPS, BROKERS_PER_GROUP, measured)?;
    await_topics_created(&grown)?;
    check_both_groups_writable(&grown)?;
    harness.delete_release(&grown)
}

/// Waits until the topics Job has created the declared topics on every broker.
pub fn await_topics_created(release: &Release) -> Result<()> {
    let (succeeded, log) = Assertion::TopicSynced.label_error(release.await_topics_job())?;
    log.lines().for_each(log_progress);
    Assertion::TopicSynced.check(succeeded, || log)
}

/// Checks that the topic has `expected` write queues on each of the group's three brokers.
pub fn check_queue_count(release: &Release, topic: &str, expected: u64) -> Result<()> {
    let actual = release.with_admin_client(|cluster| topics::write_queue_counts(cluster, BROKER_GROUP, topic));
    let actual = Assertion::TopicSynced.label_error(actual)?;
    Assertion::TopicSynced.check(actual == [expected; 3], || format!("{topic} has {actual:?} queues, not {expected}"))
}

/// Sends 200 messages to `orders`, and checks that each of the two broker groups acknowledges some of them.
fn check_both_groups_writable(release: &Release) -> Result<()> {
    let traffic = Traffic::connect_to_topic(release, "orders", &ClientKind::InCluster)?;
    let sent = traffic.driver().send("orders", 200, Duration::ZERO, TIMEOUT)?;
    let accepting: BTreeSet<String> =
        ledger::parse_acked_messages(&sent.file)?.into_iter().map(|message| message.position.broker).collect();
    Assertion::InClusterSends.check(accepting.iter().eq(BROKER_GROUPS), || format!("only {accepting:?} took messages"))
}
