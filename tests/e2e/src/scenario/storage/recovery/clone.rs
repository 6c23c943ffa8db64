//! Clones a running cluster from a block-level image of one replica's disk.

use std::fs;
use std::net::Ipv4Addr;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde_json::json;

use super::{JAVA, PAGE, Recovery, TIMEOUT, ensure_stored, now_ms, store_of};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::history::History;
use crate::scenario::durability::chaos::Disks;
use crate::scenario::guide::values_arguments;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, log_note};
use crate::scenario::traffic::Traffic;
use crate::scenario::workload::Workload;
use crate::scenario::{ROCKETMQ_5, Scenario, faults, security::accounts};

pub const SCENARIO: Scenario = Scenario {
    name: "cloned",
    description: "a clone from a snapshot of one replica has every message that was acknowledged before the snapshot",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| harness.with_default_dns_cache(|harness| run(harness, measured)),
};

const NAMESPACE: &str = "staging";
const CONTENT: &str = "snapcontent-nightly";
const SNAPSHOT_API: &str = "snapshot.storage.k8s.io/v1";
const WORKLOAD: Workload = Workload(&[JAVA]);

/// Two cores cannot run two full clusters.
const SMALLER: &str = "acl.sync=prune,namesrv.replicas=1,proxy.enabled=false";

/// A message that is acknowledged later than this before the snapshot is not due yet.
const PENDING_MS: u64 = 4000;

/// Offsets take up to 20 s to reach a replica's disk, and the survivor returns to those that its log covers.
const REPEATED_MS: u64 = 60_000;

fn run(harness: &Harness, measured: &mut Measurements) -> Result<()> {
    let disks = Disks::mount(&harness.testbed, &harness.testbed.scratch.path(""))?;
    let recovery = Recovery::install(harness, WORKLOAD, &[BROKER_GROUP], SMALLER, measured)?;
    let mut original = recovery.start_applications(&recovery.release, WORKLOAD)?;
    sleep(Duration::from_millis(REPEATED_MS + 10_000));
    let snapshot_ms = take_snapshot(&recovery, &disks)?;
    original.await_acknowledgements(TIMEOUT)?;
    let mut history = original.into_verified_history(TIMEOUT, measured)?;
    check_clone(harness, &recovery, &mut history, snapshot_ms, measured)
}

fn check_clone(
    harness: &Harness,
    recovery: &Recovery,
    original: &mut History,
    snapshot_ms: u64,
    measured: &mut Measurements,
) -> Result<()> {
    let release = restore(harness, recovery, measured)?;
    ensure_isolated(&release, &recovery.release)?;
    faults::await_full_group(&recovery.release)?;

    // From here on, the clone replaces a lost cluster.
    harness.delete_release(&recovery.release)?;
    let mut applications = recovery.start_applications(&release, WORKLOAD)?;
    faults::kill_master(&release, BROKER_GROUP)?.allow_restart();
    faults::await_full_group(&release)?;
    applications.await_acknowledgements(TIMEOUT)?;

    let reader = Traffic::connect_to_topic(&release, "normal", &recovery.client()?)?;
    let count = ensure_stored(&reader, original, WORKLOAD, &(0..snapshot_ms))?;
    log_note(measured, format!("after a failover, the clone holds all {count} messages from before the image"));
    for topic in ["delayed", "timer"] {
        let pending = original.acknowledged_numbers(topic, &(snapshot_ms - PENDING_MS..snapshot_ms))?.len();
        Assertion::Coverage.check(pending > 0, || format!("no {topic} message was pending"))?;
        log_note(measured, format!("these include {pending} pending {topic} messages"));
    }

    ensure_offsets_kept(original, &mut applications.history, snapshot_ms)?;
    applications.verify(TIMEOUT, measured)?;
    harness.delete_release(&release)
}

/// Runs the guide's backup, and does the work of a CSI driver. Returns the time of the image.
fn take_snapshot(recovery: &Recovery, disks: &Disks) -> Result<u64> {
    let testbed = &recovery.release.testbed;

    // The guide takes any broker that is in sync. A replica is the harder case.
    let (_, master) = faults::await_master(&recovery.release, BROKER_GROUP)?;
    let last_replica = format!("grep -vx {} | tail -n 1", master.name);
    recovery.guide.run_edited("docs/guides/backup.md", "snapshot", &[("tail -n 1", &last_replica)])?;
    let snapshot = testbed.client().list(SNAPSHOT_API, "VolumeSnapshot", None)?.pop().context("no snapshot")?;
    let claim = snapshot["spec"]["source"]["persistentVolumeClaimName"].as_str().unwrap_or_default();
    let replica = recovery.release.pod(claim.trim_start_matches("store-"))?;
    let (_, master) = faults::await_master(&recovery.release, BROKER_GROUP)?;
    Assertion::Coverage.check(replica.uid != master.uid, || "the snapshot is of the master".to_owned())?;

    // The pause makes the copy of the image atomic. It flushes nothing.
    let image = testbed.scratch.path("snapshot");
    replica.set_frozen(true);
    sleep(Duration::from_millis(300));
    let snapshot_ms = now_ms()?;
    let copied = disks.copy_flushed(&replica.node, &store_of(&replica)?, &image);
    replica.set_frozen(false);
    copied?;

    let reference = json!({"namespace": recovery.release.namespace, "name": snapshot["metadata"]["name"]});
    let content = json!({
        "apiVersion": SNAPSHOT_API, "kind": "VolumeSnapshotContent", "metadata": {"name": CONTENT},
        "spec": {"deletionPolicy": "Retain", "driver": "e2e.rmq.dev", "source": {"volumeHandle": claim}, "volumeSnapshotRef": reference},
    });
    testbed.client().create(&content)?;
    testbed.client().patch(&content, "/status", &json!({"status": {"snapshotHandle": image}}))?;
    Ok(snapshot_ms)
}

fn restore(harness: &Harness, recovery: &Recovery, measured: &mut Measurements) -> Result<Release> {
    let mut arguments: Vec<&str> = recovery.release.render_arguments().iter().map(String::as_str).collect();
    arguments.extend(["--set", "toolbox.enabled=false"]);
    let mut release = Release::prepare(&harness.testbed, NAMESPACE, &arguments, |_| Ok(()))?;
    accounts::add_secrets(&release, &recovery.authority)?;
    recovery.step("volume", &[("CONTENT", CONTENT)])?;

    let value = recovery.guide.shell.read_code_block(PAGE, "step: clone-value")?;
    fs::write(recovery.guide.shell.dir.join("restore.yaml"), value)?;
    recovery.step("clone", &[("-f values.yaml", &values_arguments(&release))])?;
    release.applied = Instant::now();
    await_cluster_ready(&release, measured)?;
    Ok(release)
}

/// Fails if a Pod of the clone has, or has just closed, a connection to a Pod of the original.
fn ensure_isolated(clone: &Release, original: &Release) -> Result<()> {
    let kubelet = &clone.testbed.kubelet;
    let mut sockets = String::new();
    for pod in kubelet.pods(&clone.namespace) {
        let Some(pid) = pod.snapshot().exec_handle.and_then(|handle| handle.main_pid()) else { continue };
        for table in ["tcp", "tcp6"] {
            sockets.push_str(&fs::read_to_string(format!("/proc/{pid}/net/{table}")).unwrap_or_default());
        }
    }

    let is_connected = |address: Ipv4Addr| sockets.contains(&format!("{:08X}:", u32::from_ne_bytes(address.octets())));
    let own = clone.pod_address("controller", 0)?.ip().to_string().parse()?;
    Assertion::Coverage.check(is_connected(own), || "the socket tables are unreadable".to_owned())?;
    for pod in kubelet.pods(&original.namespace) {
        let is_contacted = pod.snapshot().address.is_some_and(is_connected);
        Assertion::NetworkPolicy.check(!is_contacted, || format!("the clone is connected to {}", pod.name))?;
    }

    let suffix = format!(".{}.svc", original.namespace);
    Assertion::NetworkPolicy.check(!clone.pod_logs("").contains(&suffix), || format!("the clone's logs name {suffix}"))
}

/// The clone's consumers must not start from the beginning.
fn ensure_offsets_kept(original: &mut History, clone: &mut History, snapshot_ms: u64) -> Result<()> {
    let old = original.acknowledged_numbers("normal", &(0..snapshot_ms - REPEATED_MS))?;
    Assertion::Coverage.check(!old.is_empty(), || "no message is old enough".to_owned())?;
    let repeated = old.intersection(&clone.consumed_numbers("normal")?).count();
    Assertion::ConsumerOffsetsKept.check(repeated == 0, || format!("the clone repeats {repeated} old messages"))
}
