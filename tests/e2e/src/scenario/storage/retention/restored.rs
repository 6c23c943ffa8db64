//! Restores snapshots of servers whose clock was 30 days behind, so every timestamp in the stores is that old.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};

use super::pending::{self, DEAD_LETTER_TOPIC, FAILING_GROUP};
use super::{FREQUENT_CHECKS, LONG_STOP, STOPPING, TIMEOUT, TOPIC, backdate, mqadmin, report};
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::history::mixture_group;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups, log_note, mode_settings};
use crate::scenario::observability::alerts::MONITORED_VALUES_ARGS;
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::{ROCKETMQ_5, Scenario, aging, preload};

pub const SCENARIO: Scenario = Scenario {
    name: "retention-restored",
    description: "in each mode, snapshots that are 30 days old deliver their backlog, dead letters, and delayed, timer, \
            transactional and unacknowledged messages",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| {
        harness.delete_shared_cluster()?;
        let mut modes = ["controller", "dledger", "replicated", "standalone"].into_iter();
        modes.try_for_each(|mode| run(harness, mode, measured).context(mode))
    },
};

const VALUES: &str = "namesrv.replicas=1,proxy.enabled=false,console.enabled=false";
const RUNBOOKS: &str = "docs/metrics.md";
const RUNBOOK: &str = "RocketMQTransactionOpen";

/// This group reads the dead letters.
const REPAIRING: &str = "repair";

const FILLER: &str = "filler";
const BACKLOG_COUNT: usize = 100;

/// These workloads commit a checked transaction whose key ends with 0. The operator releases those of the second.
const WORKLOADS: [&str; 2] = ["transactional", "released-transactional"];
const COMMITTED_KEY: &str = "10";
const RELEASED_KEY: &str = "20";

fn run(harness: &Harness, mode: &str, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let replicas = if mode == "standalone" { 1 } else { 3 };
    let values = format!("{},broker.replicas={replicas},{VALUES}", mode_settings(mode));
    let small_files = aging::arguments();
    // The second monitoring file gives each server a local volume.
    let arguments =
        [&MONITORED_VALUES_ARGS[2..], &small_files.each_ref().map(String::as_str), &["--set", &values]].concat();

    let original = Release::install_modified(testbed, NAMESPACE, &arguments, |objects| {
        preload::add(testbed, objects, "past-clock.c", Release::DEFAULT_NAME)
    })?;
    await_groups(&original, &[BROKER_GROUP], replicas, measured)?;
    let keys = plant(&original)?;
    let images = testbed.scratch.path("snapshots");
    fs::create_dir_all(&images)?;
    testbed.kubelet.pods(NAMESPACE).iter().for_each(|pod| pod.set_frozen(true));
    for (name, volume) in original.volume_directories()? {
        capture_stdout(Command::new("cp").arg("-a").arg(volume).arg(images.join(name)))?;
    }
    testbed.kubelet.pods(NAMESPACE).iter().for_each(|pod| pod.set_frozen(false));
    harness.delete_release(&original)?;

    let arguments = [&arguments[..], &["--set", FREQUENT_CHECKS]].concat();
    let mut release = Release::prepare(testbed, NAMESPACE, &arguments, |_| Ok(()))?;
    for (name, volume) in release.volume_directories()? {
        fs::remove_dir_all(&volume)?;
        fs::rename(images.join(name), &volume)?;
        // The kernel dates files by the real clock. The log had also expired when the snapshot was taken.
        backdate(&volume, LONG_STOP + aging::FILE_AGE)?;
        if volume.join("config").is_dir() {
            backdate(&volume.join("config"), LONG_STOP)?;
        }
    }
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_groups(&release, &[BROKER_GROUP], replicas, measured)?;
    verify(&release, &keys).inspect_err(|_| report::log_state(&release, &[]))?;
    log_note(
        measured,
        format!("{mode}: all {} messages arrived, {:.0?} after the restore", keys.len(), release.applied.elapsed()),
    );
    harness.delete_release(&release)?;
    release.volume_directories()?.into_iter().try_for_each(|(_, volume)| Ok(fs::remove_dir_all(volume)?))
}

/// Stores each kind of pending message in a log file of its own. Returns the keys that the stopped group must get.
fn plant(release: &Release) -> Result<BTreeSet<String>> {
    let topics = [TOPIC, FILLER, DEAD_LETTER_TOPIC, pending::POP_TOPIC, WORKLOADS[0], WORKLOADS[1]];
    let mut entries = Vec::from(topics.map(|topic| MetadataEntry::topic(topic, 1)));
    entries.extend([STOPPING, FAILING_GROUP, pending::POP_GROUP, REPAIRING].map(MetadataEntry::consumer_group));
    entries.extend(WORKLOADS.map(|topic| MetadataEntry::consumer_group(&mixture_group(topic))));
    release.create_missing(&entries)?;

    let send = |topic: &str, key: &str, properties: &str, body: &str| {
        let message = pending::message(topic, &format!("KEYS={key};UNIQ_KEY={key};{properties}"), body)?;
        let born = unix_millis(SystemTime::now() - LONG_STOP)?;
        pending::ask_master(release, &message.with_field("bornTimestamp", born)).map(drop)
    };
    let next_file = || send(FILLER, FILLER, "", &"x".repeat(600 << 10));
    send(TOPIC, "consumed", "", "-")?;
    (0..3).try_for_each(|_| next_file())?;
    send(DEAD_LETTER_TOPIC, "letter", "", "-")?;
    send(TOPIC, RELEASED_KEY, &format!("TRAN_MSG=true;PGROUP=mixture-{};", WORKLOADS[1]), "-")?;

    let mut messages = vec![
        (COMMITTED_KEY.to_owned(), format!("TRAN_MSG=true;PGROUP=mixture-{};", WORKLOADS[0])),
        ("delayed".to_owned(), "DELAY=18;".to_owned()),
    ];
    if release.version().starts_with('5') {
        // RocketMQ writes a timer of more than two days again before it is due.
        messages.extend([1, 60].map(|hours| (format!("timer-{hours}"), format!("TIMER_DELAY_SEC={};", hours * 3600))));
        pending::receive_without_acknowledgement(release)?;
    }
    for (key, properties) in &messages {
        next_file()?;
        send(TOPIC, key, properties, "-")?;
    }
    let mut keys: BTreeSet<String> = messages.into_iter().map(|(key, _)| key).collect();
    next_file()?;
    for key in (0..BACKLOG_COUNT).map(|number| format!("unread-{number}")) {
        send(TOPIC, &key, "", "-")?;
        keys.insert(key);
    }
    (0..3).try_for_each(|_| next_file())?;

    entries.push(MetadataEntry::consumer_offset(TOPIC, STOPPING));
    release.with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &entries, TIMEOUT))?;
    // Brokers write their offsets and the timers' progress within this time.
    let flushed = Instant::now() + Duration::from_secs(15);
    let day = (jiff::Timestamp::now() - LONG_STOP).strftime("%F").to_string();
    let status = mqadmin(release, &format!("topicStatus -t {TOPIC}"))?;
    Assertion::Coverage.check(status.contains(&day), || format!("the clock is not behind: {status}"))?;
    sleep(flushed.saturating_duration_since(Instant::now()));
    Ok(keys)
}

fn verify(release: &Release, keys: &BTreeSet<String>) -> Result<()> {
    wait_for("deletion of the first files", TIMEOUT, || Ok((aging::deleted_bytes(release)? > 0).then_some(())))?;
    let guide = GuideSession::open(&release.testbed, RUNBOOKS)?;
    let group = mixture_group(WORKLOADS[1]);
    let roll_back = || {
        sleep(Duration::from_secs(1));
        guide.run_edited(RUNBOOKS, RUNBOOK, &[("GROUP", &group)])
    };
    wait_for("first check of the transactions", TIMEOUT, || Ok(roll_back().ok()))?;
    guide.ensure_refused(RUNBOOKS, RUNBOOK, &[("GROUP", "unknown")], "has no transaction")?;
    wait_for("end of the released transaction", TIMEOUT, || Ok(roll_back().err()))?;

    let client = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
    client.driver().start_mixed_workload(&WORKLOADS)?;
    let received = receive(&client, TOPIC, STOPPING, keys.len())?;
    let different: Vec<_> = keys.symmetric_difference(&received).collect();
    Assertion::NothingLost.check(different.is_empty(), || format!("missing or unexpected: {different:?}"))?;

    let letters = receive(&client, DEAD_LETTER_TOPIC, REPAIRING, 1)?;
    Assertion::NothingLost.check(letters.contains("letter"), || "the dead letter is lost".to_owned())?;
    if release.version().starts_with('5') {
        pending::await_retry(release)?;
    }
    Ok(())
}

/// Returns the keys that a group receives, a while after it has `count` messages.
fn receive(client: &Traffic, topic: &str, group: &str, count: usize) -> Result<BTreeSet<String>> {
    client.driver().start_consuming(topic, group)?;
    // The caller reports what is missing.
    let _ = client.driver().wait_for_received(topic, group, u64::try_from(count)?, TIMEOUT);
    sleep(Duration::from_secs(5));
    let file = client.driver().stop_consuming(topic, group)?.file;
    Ok(fs::read_to_string(file)?.lines().map(str::to_owned).collect())
}
