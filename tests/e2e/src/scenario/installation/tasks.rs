//! Runs the commands of docs/guides/tasks.md and docs/guides/pods.md.
//!
//! `mqadmin` exits with 0 after many errors, so the output of every step is checked.

use std::fs;
use std::time::Duration;

use anyhow::{Result, ensure};

use crate::manifest::small_values_path;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::Driver;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{Harness, await_cluster_ready};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "tasks",
    description: "docs/guides/tasks.md and pods.md: consumer lag, offset resets, dead letters, message queries, the topic \
            export, and a stuck rollout",
    tools: &[ROCKETMQ_5],
    run,
};

/// The topic and the consumer group that the guide uses.
const TOPIC: &str = "orders";
const CONSUMER_GROUP: &str = "billing";
const TOPIC_VALUES: &str = "topics:\n- name: orders\n  queues: 2\n";

/// The consumer lag, in messages, that the guide's example output shows.
const LAG: u32 = 120;
/// How long to wait for messages to be sent or consumed, or for a step to print its expected output.
const TIMEOUT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let tasks = GuideSession::open(&harness.testbed, "docs/guides/tasks.md")?;
    let values = format!("{TOPIC_VALUES}{}", fs::read_to_string(small_values_path(&harness.testbed.tools))?);
    let release = tasks.install_cluster(&values)?;
    await_cluster_ready(&release, measured)?;
    let (succeeded, log) = release.await_topics_job()?;
    Assertion::TopicSynced.check(succeeded, || log)?;

    let consumed = create_backlog(&tasks, &release)?;
    check_lag_and_resets(&tasks, consumed)?;
    check_message_queries(&tasks)?;
    check_export(&tasks)?;
    check_dead_letters(&tasks)?;
    check_stuck_rollout(&GuideSession::open(&harness.testbed, "docs/guides/pods.md")?, &values)?;
    harness.delete_release(&release)
}

/// Lets the consumer group catch up, stops it, and sends [`LAG`] more messages. Returns the number of messages that the
/// group consumed before it stopped.
fn create_backlog(guide: &GuideSession, release: &Release) -> Result<u64> {
    let traffic = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
    let driver = traffic.driver();
    traffic.await_first_message()?;
    // Together with the first message, these make the 30 messages that the consumer waits for.
    send(driver, 29)?;
    driver.start_consuming(TOPIC, CONSUMER_GROUP)?;
    driver.wait_for_received(TOPIC, CONSUMER_GROUP, 30, TIMEOUT)?;
    await_output(guide, "clients", &["#ClientId", "@e2e-", "orders *"])?;
    await_output(guide, "lag", &["orders rocketmq-broker 1", "Consume Diff Total: 0"])?;
    let consumed = driver.stop_consuming(TOPIC, CONSUMER_GROUP)?.distinct;
    // The last message of the backlog is sent with `mqadmin`, because the guide queries it by key.
    send(driver, LAG - 1)?;
    mqadmin(guide, "sendMessage -t orders -k order-1001 -p paid-in-full", "SEND_OK")?;
    Ok(consumed)
}

/// Sends `count` messages to the guide's topic, and checks that all are acknowledged.
fn send(driver: &Driver, count: u32) -> Result<()> {
    let sent = driver.send(TOPIC, count, Duration::ZERO, TIMEOUT)?;
    Assertion::InClusterSends.check(sent.acknowledged == u64::from(count), || sent.summary())
}

/// Checks the lag before and after each offset reset in the guide.
///
/// `consumed` is the number of messages that the consumer group consumed before its backlog built up.
fn check_lag_and_resets(guide: &GuideSession, consumed: u64) -> Result<()> {
    let check_lag = |lag: u64| check_output(guide, "lag", &[&format!("Consume Diff Total: {lag} ")]);
    let groups = guide.step_output("groups")?;
    let lists_lag = groups.lines().any(|line| line.starts_with(CONSUMER_GROUP) && line.ends_with(&format!(" {LAG}")));
    Assertion::Commands.check(lists_lag, || format!("{CONSUMER_GROUP} is not listed with lag {LAG}:\n{groups}"))?;
    check_lag(LAG.into())?;
    // The guide resets the offsets to a date before the first message.
    check_output(guide, "rewind", &["rocketmq-broker 0 0 ", "rocketmq-broker 1 0 "])?;
    check_lag(consumed + u64::from(LAG))?;
    check_output(guide, "skip", &["#brokerName #queueId #offset"])?;
    check_lag(0)
}

/// Checks the guide's queries by key and by ID, for the message that `create_backlog` sent with the key `order-1001`.
fn check_message_queries(guide: &GuideSession) -> Result<()> {
    check_output(guide, "by-key", &["#Message ID", "@order-1001@"])?;
    check_output(guide, "by-id", &["Keys: [order-1001]", "MessageTrack [consumerGroup=billing", "paid-in-full"])
}

/// Runs the guide's export step, and checks that `topics.yaml` lists the topic and the consumer group.
fn check_export(guide: &GuideSession) -> Result<()> {
    check_output(guide, "export", &["metadata.json success"])?;
    let exported = fs::read_to_string(guide.shell.dir.join("topics.yaml"))?;
    check_contains("topics.yaml", &exported, &["- name: orders queues: 2 ", "- name: billing"])
}

/// Sends a message to the dead-letter topic, and checks that the guide's step prints it.
fn check_dead_letters(guide: &GuideSession) -> Result<()> {
    // With a negative retry limit, the broker moves the first retry to the dead-letter topic.
    mqadmin(guide, "updateSubGroup -c DefaultCluster -g billing -r -1", "success")?;
    mqadmin(guide, "sendMessage -t %RETRY%billing -k order-1002 -p card-declined", "SEND_OK")?;
    // The new topic needs a moment to reach the name servers.
    await_output(guide, "dead-letters", &["KEYS=order-1002", "BODY: card-declined"])
}

/// Applies a CPU request that no node can satisfy, diagnoses the stuck rollout, and reverts it.
fn check_stuck_rollout(guide: &GuideSession, values: &str) -> Result<()> {
    await_output(guide, "replication", &["#InSyncSlaveNum 2", "#Diff"])?;
    check_output(guide, "claims", &["store-rocketmq-broker-2 Bound"])?;
    let oversized = values.replacen("cpu: 10m", "cpu: 32", 1);
    ensure!(oversized != values, "the values have no CPU request to replace");
    guide.write_values(&oversized)?;
    guide.shell.run("rmq render -f values.yaml -n mq | kubectl apply --server-side -f -", 0)?;
    await_output(guide, "pods", &["rocketmq-broker-2 0/2 Pending", "rocketmq-broker-1 2/2 Running"])?;
    await_output(guide, "describe", &["Insufficient cpu"])?;
    check_output(guide, "revisions", &["CONTROLLER-REVISION-HASH"])?;
    guide.write_values(values)?;
    guide.run_steps(&["repair"])?;
    check_output(guide, "pods", &["rocketmq-broker-2 2/2 Running"])?;
    await_output(guide, "sync-state", &["#SyncStateSetNums 3", "alive=true"])
}

/// Runs `mqadmin` in the toolbox, and checks that the output contains `expected`.
/// An earlier step of the guide must have installed the `kubectl` wrapper.
fn mqadmin(guide: &GuideSession, arguments: &str, expected: &str) -> Result<()> {
    let script = format!("PATH=$PWD:$PATH; kubectl -n mq exec deploy/rocketmq-toolbox -- sh mqadmin {arguments} 2>&1");
    check_contains(arguments, &guide.shell.run(&script, 0)?, &[expected])
}

/// Runs a step of the guide, and checks that its stdout contains each expected text.
fn check_output(guide: &GuideSession, step: &str, expected: &[&str]) -> Result<()> {
    check_contains(step, &guide.step_output(step)?, expected)
}

/// Repeats a step until it prints all expected texts. On timeout, the error shows the last output.
fn await_output(guide: &GuideSession, step: &str, expected: &[&str]) -> Result<()> {
    let mut last_check = Ok(());
    let waited = wait_for(step, TIMEOUT, || {
        last_check = check_output(guide, step, expected);
        Ok(last_check.is_ok().then_some(()))
    });
    last_check.and(waited)
}

/// Checks that `output` contains each expected text. `source` names the command in the error.
/// Before the search, whitespace is normalized so that exactly one space follows each word.
fn check_contains(source: &str, output: &str, expected: &[&str]) -> Result<()> {
    let words: String = output.split_whitespace().flat_map(|word| [word, " "]).collect();
    let missing: Vec<_> = expected.iter().filter(|text| !words.contains(**text)).collect();
    Assertion::Commands.check(missing.is_empty(), || format!("{source}: the output lacks {missing:?}:\n{output}"))
}
