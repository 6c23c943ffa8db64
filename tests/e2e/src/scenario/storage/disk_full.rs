//! Timer messages become due while the broker's disk is full. They must be delivered once space is freed.

use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;

use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, applications, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "disk-full",
    description: "one broker on 5.5.0 with a disk at 93 %: it rejects new messages, and delivers every timer message \
            afterwards",
    tools: &[ROCKETMQ_5],
    run,
};

/// The `--set` values for one standalone broker whose store is an `emptyDir`.
const VALUES: &str = "mode=standalone,broker.groups=1,namesrv.replicas=1,console.enabled=false,\
    broker.persistence.type=emptyDir,acceptKnownDataLoss=true";

/// The target disk usage, in percent. A broker rejects writes above 90 %.
const DISK_FULL_PERCENT: u64 = 93;

/// The time for a broker to notice its disk usage. It checks a minute after its start, and then every ten seconds.
const DISK_CHECK_TIMEOUT: Duration = Duration::from_mins(2);

/// How long the disk stays full. Every pending timer message becomes due in this time.
const OUTAGE_TIME: Duration = Duration::from_secs(10);

/// Fills the broker's disk until it rejects messages, frees the space, and checks that every timer and delayed
/// message is delivered.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // A tmpfs is a separate file system, so filling it affects nothing else.
    let volume = json!({"name": "store", "emptyDir": {"medium": "Memory", "sizeLimit": "512Mi"}});
    let patch = json!({"spec": {"template": {"spec": {"volumes": [volume]}}}});
    let patches =
        format!("patches={}", json!([{"target": {"kind": "StatefulSet", "name": BROKER_GROUP}, "strategic": patch}]));
    let release = Release::install(&harness.testbed, "disk-full", &["--set", VALUES, "--set-json", &patches])?;
    await_groups(&release, &[BROKER_GROUP], 1, measured)?;
    let clients = applications::start_java_only(&release, &["timer", "delayed"])?;
    thread::sleep(OUTAGE_TIME);

    let volumes = release.pod(&format!("{BROKER_GROUP}-0"))?.snapshot().volumes;
    let store = volumes.get("store").context("a broker without a store")?;
    let filler = store.join("filler");
    log_progress(&format!("the disk is filled to {DISK_FULL_PERCENT} %"));
    capture_stdout(Command::new("fallocate").args(["-l", &bytes_until_full(store)?.to_string()]).arg(&filler))?;
    wait_for("rejected message", DISK_CHECK_TIMEOUT, || Ok((!is_writable(&clients)?).then_some(())))?;
    thread::sleep(OUTAGE_TIME);
    status::expect_problem(&release, "RMQ806", "Unavailable", measured)?;
    log_progress("the disk has room again");
    std::fs::remove_file(&filler)?;
    wait_for("acknowledged message", DISK_CHECK_TIMEOUT, || Ok(is_writable(&clients)?.then_some(())))?;

    let stats = clients.driver().stop_mixed_workload(Duration::from_secs(30))?;
    measured.notes.extend(stats.iter().map(|(topic, stats)| format!("{topic}: {stats}")));
    applications::check_topics(&stats, 100)?;
    harness.delete_release(&release)
}

/// Sends one message, and returns true if the broker acknowledges it.
fn is_writable(clients: &Traffic) -> Result<bool> {
    // Every broker automatically creates a topic with the name of its broker group. Send to that topic.
    let sent = clients.driver().send(BROKER_GROUP, 1, Duration::ZERO, Duration::from_secs(30))?;
    Ok(sent.acknowledged > 0)
}

/// Returns how many bytes must be written for the disk usage to reach `DISK_FULL_PERCENT`.
fn bytes_until_full(directory: &Path) -> Result<u64> {
    let stdout = capture_stdout(Command::new("df").args(["-B1", "--output=size,used"]).arg(directory))?;
    let table = String::from_utf8(stdout)?;
    let numbers: Vec<u64> = table.split_whitespace().filter_map(|token| token.parse().ok()).collect();
    let [size, used, ..] = numbers[..] else { anyhow::bail!("df printed {table}") };
    (size * DISK_FULL_PERCENT / 100).checked_sub(used).context("the disk is already full")
}
