//! Injects faults in sequence, and checks which alerts fire.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use nix::sys::statvfs::statvfs;
use serde_json::Value;

use super::super::faults::leader;
use super::super::proxies;
use super::super::stage::{GROUP, Stage, boot};
use super::super::traffic::{From, Traffic, create_topic};
use super::MONITORED;
use crate::kubelet::pods::Entry;
use crate::kubelet::volumes::node_path;
use crate::process::wait_for;
use crate::progress::say;
use crate::prometheus::{Firing, Prometheus};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::sandbox::tmpfs;

/// The tmpfs options of each broker's disk.
const DISK: &str = "size=512m";

/// Above the alert's threshold, and below the ratio at which a broker rejects writes.
const FULL: f64 = 0.87;

const TOPIC_KNOWN: Duration = Duration::from_mins(1);
/// Longer than any alert's `for` duration (ten minutes, shortened tenfold) plus one scrape.
const QUIET: Duration = Duration::from_secs(66);
const FIRES: Duration = Duration::from_mins(2);

/// An alert with its severity.
type Expected = (&'static str, &'static str);

/// The alerts for single servers and for consumers, whose faults are injected together.
const FIRST: &[Expected] = &[
    ("RocketMQConsumersBehind", "critical"),
    ("RocketMQConsumersGone", "critical"),
    ("RocketMQControllerMissing", "warning"),
    ("RocketMQCopyMissing", "warning"),
    ("RocketMQDiskAlmostFull", "critical"),
    ("RocketMQProxyFailing", "critical"),
];
const ONE_COPY: &[Expected] = &[("RocketMQCopyMissing", "critical"), ("RocketMQSendsRefused", "critical")];
const NO_MASTER: &[Expected] = &[("RocketMQNoMaster", "critical")];
const NOTHING: &[Expected] = &[("RocketMQNotScraped", "critical")];

pub fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let mut release = Release::prepared(&stage.world, "alerts", &MONITORED, |_| Ok(()))?;
    let disks = disks(&release)?;
    disks.iter().try_for_each(|(_, folder)| tmpfs(folder, DISK))?;
    Assertion::ApiServer.holds_if(release.apply(&release.objects))?;
    release.applied = Instant::now();
    boot(&release, measured)?;
    proxies::ready(&release)?;
    let mut watch = Watch { prometheus: Assertion::Alerts.holds_if(Prometheus::start(&release))?, known: Vec::new() };
    let traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    let (driver, topic) = (traffic.driver(), create_topic(&release, GROUP, TOPIC_KNOWN)?);
    driver.produce(&topic, Duration::from_millis(20), None)?;
    driver.consume(&topic, "leaving")?;
    watch.is_quiet(QUIET)?;

    say("consumers hang and leave, a disk fills, a proxy, a controller and a replica are down");
    let (_, master) = leader(&release, GROUP)?;
    let replicas: Vec<_> = release.pods("broker").into_iter().filter(|pod| pod.name != master.name).collect();
    let [first, second] = replicas.as_slice() else { anyhow::bail!("{} replicas", replicas.len()) };
    driver.consume_and_hang(&topic, "hanging")?;
    driver.stop_consuming(&topic, "leaving")?;
    fill(&disks.iter().find(|(pod, _)| *pod == second.name).context("a broker without a disk")?.1)?;
    for part in ["proxy", "controller"] {
        down(release.pods(part).first().with_context(|| format!("no {part} runs"))?);
    }
    down(first);
    watch.fires(FIRST, measured)?;

    say("the second replica is down");
    down(second);
    watch.fires(ONE_COPY, measured)?;

    say("the master is down");
    down(&master);
    watch.fires(NO_MASTER, measured)?;

    say("everything is down");
    ["proxy", "controller"].iter().flat_map(|part| release.pods(part)).for_each(|pod| down(&pod));
    watch.fires(NOTHING, measured)?;
    stage.world.clear_namespace(&release.namespace)
}

fn down(pod: &Entry) {
    pod.hold();
    pod.kill();
}

/// Returns each broker's Pod name and volume directory.
fn disks(release: &Release) -> Result<Vec<(String, PathBuf)>> {
    let prefix = format!("{}-{GROUP}-", release.namespace);
    let volumes = release.objects.iter().filter(|object| object["kind"] == "PersistentVolume");
    let mut disks = Vec::new();
    for volume in volumes {
        let text =
            |pointer: &str| volume.pointer(pointer).and_then(Value::as_str).context("a volume that is not local");
        let name = text("/metadata/name")?;
        let node = text("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")?;
        if let Some(ordinal) = name.strip_prefix(&prefix).and_then(|rest| rest.strip_suffix("-store")) {
            let folder = node_path(&release.world.scratch, node, text("/spec/local/path")?);
            disks.push((format!("{GROUP}-{ordinal}"), folder));
        }
    }
    ensure!(disks.len() == 3, "{} disks", disks.len());
    Ok(disks)
}

/// Fills a disk up to [`FULL_RATIO`].
fn fill(folder: &Path) -> Result<()> {
    let mut file = std::fs::File::create(folder.join("somebody-elses-backup"))?;
    let chunk = vec![0; 1 << 20];
    while usage(folder)? < FULL {
        file.write_all(&chunk)?;
    }
    Ok(())
}

#[expect(clippy::cast_precision_loss, reason = "a ratio of blocks")]
fn usage(folder: &Path) -> Result<f64> {
    let disk = statvfs(folder)?;
    Ok(1.0 - disk.blocks_free() as f64 / disk.blocks() as f64)
}

/// Prometheus, and the alerts that may fire.
struct Watch {
    prometheus: Prometheus,
    known: Vec<Expected>,
}

impl Watch {
    /// Returns the firing alerts. Fails if one of them is unexpected.
    fn firing(&self) -> Result<BTreeSet<Firing>> {
        let firing = self.prometheus.firing()?;
        let is_known = |alert: &Firing| self.known.contains(&(&alert.name, &alert.severity));
        let others: Vec<&Firing> = firing.iter().filter(|alert| !is_known(alert)).collect();
        Assertion::Alerts.check(others.is_empty(), || format!("fires without a fault: {others:?}"))?;
        Ok(firing)
    }

    fn is_quiet(&self, time: Duration) -> Result<()> {
        let begin = Instant::now();
        while begin.elapsed() < time {
            self.firing()?;
            std::thread::sleep(Duration::from_secs(1));
        }
        Ok(())
    }

    /// Waits until these additional alerts fire.
    fn fires(&mut self, expected: &[Expected], measured: &mut Measured) -> Result<()> {
        let begin = Instant::now();
        self.known.extend(expected);
        let mut missing = expected.to_vec();
        let fired = wait_for("alert", FIRES, || {
            let firing = self.firing()?;
            missing.retain(|(name, severity)| {
                let found = firing.iter().find(|alert| alert.name == *name && alert.severity == *severity);
                if let Some(alert) = found {
                    let text = format!("{name} after {:.0} s: {}", begin.elapsed().as_secs_f64(), alert.summary);
                    say(&text);
                    measured.notes.push(text);
                }
                found.is_none()
            });
            Ok(missing.is_empty().then_some(()))
        });
        Assertion::Alerts.holds_if(fired.with_context(|| format!("missing: {missing:?}")))
    }
}
