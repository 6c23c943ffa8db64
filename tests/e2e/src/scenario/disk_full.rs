//! Timer messages that become due while the broker's disk is full are delivered once it has room again.

use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;

use super::harness::{GROUP, Harness, await_groups};
use super::traffic::Traffic;
use super::{Extent, ROCKETMQ_5, Scenario, message_kinds};
use crate::process::{output, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "disk-full",
    about: "one broker on 5.5.0 with a disk at 93 %: it rejects new messages, and delivers every timer message \
            afterwards",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run,
};

const VALUES: &str = "mode=standalone,broker.groups=1,namesrv.replicas=1,console.enabled=false,\
    broker.persistence.type=emptyDir,acceptKnownDataLoss=true";

/// The disk usage to fill up to, in percent. A broker rejects writes above 90 %.
const FULL_PERCENT: u64 = 93;

/// The time for a broker to notice its disk usage. It checks a minute after its start, and then every ten seconds.
const DISK_CHECK: Duration = Duration::from_mins(2);

/// How long the disk stays full. Every pending timer message becomes due in this time.
const OUTAGE: Duration = Duration::from_secs(10);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    // A tmpfs is a separate file system, so filling it affects nothing else.
    let volume = json!({"name": "store", "emptyDir": {"medium": "Memory", "sizeLimit": "512Mi"}});
    let patch = json!({"spec": {"template": {"spec": {"volumes": [volume]}}}});
    let patches =
        format!("patches={}", json!([{"target": {"kind": "StatefulSet", "name": GROUP}, "strategic": patch}]));
    let release = Release::install(&harness.testbed, "disk-full", &["--set", VALUES, "--set-json", &patches])?;
    await_groups(&release, &[GROUP], 1, measured)?;
    let clients = message_kinds::start(&release, &["timer", "delayed"])?;
    thread::sleep(OUTAGE);

    let volumes = release.pod(&format!("{GROUP}-0"))?.snapshot().volumes;
    let store = volumes.get("store").context("a broker without a store")?;
    let filler = store.join("filler");
    log_progress(&format!("the disk is filled to {FULL_PERCENT} %"));
    output(Command::new("fallocate").args(["-l", &bytes_until_full(store)?.to_string()]).arg(&filler))?;
    wait_for("rejected message", DISK_CHECK, || Ok((!is_writable(&clients)?).then_some(())))?;
    thread::sleep(OUTAGE);
    log_progress("the disk has room again");
    std::fs::remove_file(&filler)?;
    wait_for("acknowledged message", DISK_CHECK, || Ok(is_writable(&clients)?.then_some(())))?;

    message_kinds::finish(&clients, Duration::from_secs(30), measured)?;
    harness.delete_release(&release)
}

fn is_writable(clients: &Traffic) -> Result<bool> {
    // Send to the topic named after the broker group, which every broker creates automatically.
    let sent = clients.driver().send(GROUP, 1, Duration::ZERO, Duration::from_secs(30))?;
    Ok(sent.acknowledged > 0)
}

fn bytes_until_full(directory: &Path) -> Result<u64> {
    let table = String::from_utf8(output(Command::new("df").args(["-B1", "--output=size,used"]).arg(directory))?)?;
    let mut numbers = table.split_whitespace().filter_map(|word| word.parse::<u64>().ok());
    let (size, used) = numbers.next().zip(numbers.next()).with_context(|| format!("df printed {table}"))?;
    (size * FULL_PERCENT / 100).checked_sub(used).context("the disk is already full")
}
