//! Injects faults in sequence, and checks which alerts fire.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use nix::sys::statvfs::statvfs;
use serde_json::Value;

use super::super::faults::await_master;
use super::super::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use super::super::proxies;
use super::super::traffic::{ClientKind, Traffic, create_topic};
use super::{MONITORED_VALUES_ARGS, warm_up};
use crate::kubelet::volumes::node_disk_path;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::prometheus::{Alert, Prometheus};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::sandbox::mount_tmpfs;
use crate::testbed::BROKERS_PER_GROUP;

/// A scrape takes a broker about 0.3 s of CPU time. With three brokers on two cores, shorter intervals time out.
const SCRAPE_INTERVAL: &str = "metrics.podMonitor.interval=6s";

/// The tmpfs options of each broker's disk.
const DISK_TMPFS_OPTIONS: &str = "size=512m";

/// The target disk usage. It is above the alert's threshold, but below the ratio at which a broker rejects writes.
const DISK_FULL_RATIO: f64 = 0.87;

/// The timeout for creating the test topic.
const TOPIC_TIMEOUT: Duration = Duration::from_mins(1);
/// How long a healthy cluster is watched for false alerts. This exceeds four scrapes plus the longest `for`
/// duration. That duration is ten minutes, which the test shortens to one.
const NO_ALERT_PERIOD: Duration = Duration::from_secs(95);
/// The time to wait for the expected alerts to fire.
const FIRING_TIMEOUT: Duration = Duration::from_mins(2);

/// The name and severity of an expected alert.
type ExpectedAlert = (&'static str, &'static str);

/// The alerts expected when one server of each kind is down, a disk is almost full, and consumers hang or leave.
const SINGLE_FAULT_ALERTS: &[ExpectedAlert] = &[
    ("RocketMQConsumersBehind", "critical"),
    ("RocketMQConsumersGone", "critical"),
    ("RocketMQControllerMissing", "warning"),
    ("RocketMQCopyMissing", "warning"),
    ("RocketMQDiskAlmostFull", "critical"),
    ("RocketMQProxyFailing", "critical"),
];
/// The additional alerts expected when both replicas are down and only the master runs.
const REPLICAS_DOWN_ALERTS: &[ExpectedAlert] =
    &[("RocketMQCopyMissing", "critical"), ("RocketMQSendsRefused", "critical")];
const NO_MASTER_ALERTS: &[ExpectedAlert] = &[("RocketMQNoMaster", "critical")];
/// The additional alert expected when all brokers, controllers and proxies are down.
const ALL_DOWN_ALERTS: &[ExpectedAlert] = &[("RocketMQNotScraped", "critical")];

/// Checks that a healthy cluster fires no alert. Then adds faults in four stages, and awaits the alerts of each stage.
pub fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let arguments = [&MONITORED_VALUES_ARGS[..], &["--set", SCRAPE_INTERVAL]].concat();
    let mut release = Release::prepare(&harness.testbed, "alerts", &arguments, |_| Ok(()))?;
    warm_up::check(&release)?;
    let disks = broker_volume_dirs(&release, BROKERS_PER_GROUP)?;
    disks.iter().try_for_each(|(_, dir)| mount_tmpfs(dir, DISK_TMPFS_OPTIONS))?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_cluster_ready(&release, measured)?;
    proxies::await_ready(&release)?;
    let traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let driver = traffic.driver();
    let topic = create_topic(&release, BROKER_GROUP, TOPIC_TIMEOUT)?;
    driver.start_producing(&topic, Duration::from_millis(20), None)?;
    driver.start_consuming(&topic, "leaving")?;
    let prometheus = Assertion::Alerts.label_error(Prometheus::start(&release))?;
    let mut watcher = AlertWatcher { prometheus, allowed: Vec::new() };
    watcher.check_no_unexpected_alerts(NO_ALERT_PERIOD)?;

    log_progress("consumers hang and leave, a disk fills, a proxy, a controller and a replica are down");
    let (_, master) = await_master(&release, BROKER_GROUP)?;
    let replicas: Vec<_> = release.pods("broker").into_iter().filter(|pod| pod.name != master.name).collect();
    let [first_replica, second_replica] = replicas.as_slice() else { anyhow::bail!("{} replicas", replicas.len()) };
    driver.consume_and_hang(&topic, "hanging")?;
    driver.stop_consuming(&topic, "leaving")?;
    let (_, disk_dir) = disks.iter().find(|(pod, _)| *pod == second_replica.name).context("a broker without a disk")?;
    fill_disk(disk_dir)?;
    for component in ["proxy", "controller"] {
        release.pods(component).first().with_context(|| format!("no {component} runs"))?.keep_down()?;
    }
    first_replica.keep_down()?;
    watcher.await_firing(SINGLE_FAULT_ALERTS, measured)?;

    log_progress("the second replica is down");
    second_replica.keep_down()?;
    watcher.await_firing(REPLICAS_DOWN_ALERTS, measured)?;

    log_progress("the master is down");
    master.keep_down()?;
    watcher.await_firing(NO_MASTER_ALERTS, measured)?;

    log_progress("everything is down");
    for component in ["proxy", "controller"] {
        for pod in release.pods(component) {
            pod.keep_down()?;
        }
    }
    watcher.await_firing(ALL_DOWN_ALERTS, measured)?;
    harness.testbed.force_drain_namespace(&release.namespace)
}

/// Returns each broker's Pod name and volume directory. Fails unless there are `count` brokers.
pub fn broker_volume_dirs(release: &Release, count: usize) -> Result<Vec<(String, PathBuf)>> {
    let prefix = format!("{}-{BROKER_GROUP}-", release.namespace);
    let volumes = release.objects.iter().filter(|object| object["kind"] == "PersistentVolume");
    let mut disks = Vec::new();
    for volume in volumes {
        let text =
            |pointer: &str| volume.pointer(pointer).and_then(Value::as_str).context("a volume that is not local");
        let name = text("/metadata/name")?;
        let node = text("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")?;
        // A broker's PersistentVolume is named `NAMESPACE-GROUP-ORDINAL-store`.
        if let Some(ordinal) = name.strip_prefix(&prefix).and_then(|rest| rest.strip_suffix("-store")) {
            let dir = node_disk_path(&release.testbed.scratch, node, text("/spec/local/path")?);
            disks.push((format!("{BROKER_GROUP}-{ordinal}"), dir));
        }
    }
    ensure!(disks.len() == count, "{} disks", disks.len());
    Ok(disks)
}

/// Writes a filler file until the disk is full enough to trigger the disk usage alert.
fn fill_disk(dir: &Path) -> Result<()> {
    let mut file = std::fs::File::create(dir.join("somebody-elses-backup"))?;
    let chunk = vec![0; 1 << 20];
    while disk_usage_ratio(dir)? < DISK_FULL_RATIO {
        file.write_all(&chunk)?;
    }
    Ok(())
}

#[expect(clippy::cast_precision_loss, reason = "a ratio of blocks")]
pub fn disk_usage_ratio(dir: &Path) -> Result<f64> {
    let disk = statvfs(dir)?;
    Ok(1.0 - disk.blocks_free() as f64 / disk.blocks() as f64)
}

/// Watches the alerts of a running Prometheus.
struct AlertWatcher {
    prometheus: Prometheus,
    /// The alerts that may fire because of the faults injected so far.
    allowed: Vec<ExpectedAlert>,
}

impl AlertWatcher {
    /// Returns the firing alerts. Fails if one of them is not in `allowed`.
    fn check_firing_alerts(&self) -> Result<BTreeSet<Alert>> {
        let firing = self.prometheus.firing_alerts()?;
        let is_allowed = |alert: &Alert| self.allowed.contains(&(&alert.name, &alert.severity));
        let unexpected: Vec<&Alert> = firing.iter().filter(|alert| !is_allowed(alert)).collect();
        Assertion::Alerts.check(unexpected.is_empty(), || format!("fires without a fault: {unexpected:?}"))?;
        Ok(firing)
    }

    fn check_no_unexpected_alerts(&self, duration: Duration) -> Result<()> {
        let begin = Instant::now();
        while begin.elapsed() < duration {
            self.check_firing_alerts()?;
            std::thread::sleep(Duration::from_secs(1));
        }
        Ok(())
    }

    /// Adds the `expected` alerts to the allowed alerts, and waits until each of them has fired.
    fn await_firing(&mut self, expected: &[ExpectedAlert], measured: &mut Measurements) -> Result<()> {
        let begin = Instant::now();
        self.allowed.extend(expected);
        let mut missing = expected.to_vec();
        let fired = wait_for("alert", FIRING_TIMEOUT, || {
            let firing = self.check_firing_alerts()?;
            let mut still_missing = Vec::new();
            for &(name, severity) in &missing {
                let Some(alert) = firing.iter().find(|alert| alert.name == name && alert.severity == severity) else {
                    still_missing.push((name, severity));
                    continue;
                };
                let text = format!("{name} after {:.0} s: {}", begin.elapsed().as_secs_f64(), alert.summary);
                log_progress(&text);
                measured.notes.push(text);
            }
            missing = still_missing;
            Ok(missing.is_empty().then_some(()))
        });
        Assertion::Alerts.label_error(fired.with_context(|| format!("missing: {missing:?}")))
    }
}
