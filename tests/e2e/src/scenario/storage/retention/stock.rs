//! With `broker.deleteUnconsumed`, a steady producer fills a volume while a consumer group stalls and loses messages.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use nix::mount::{MntFlags, umount2};

use crate::manifest;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::prometheus::Prometheus;
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::sandbox::mount_tmpfs;
use crate::scenario::aging::data_files;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::observability::alerts::MONITORED_VALUES_ARGS;
use crate::scenario::observability::alerts::disks::{broker_volume_dirs, disk_usage_ratio};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "delete-unconsumed",
    description: "with `deleteUnconsumed`, RMQ608 predicts the retention, a deletion removes a tenth, and alerts fire first",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run,
};

/// One broker with a 1Gi volume. The volume is a tmpfs, whose pages count against the broker's memory limit.
const VALUES: &str = "mode=standalone,broker.replicas=1,namesrv.replicas=1,proxy.enabled=false,console.enabled=false,\
    toolbox.enabled=false,broker.persistence.size=1Gi,broker.resources.limits.memory=2Gi,broker.deleteUnconsumed=true";
const TMPFS_OPTIONS: &str = "size=1g";

/// This traffic fills the volume in 4.5 minutes. Between two of the broker's disk checks, it adds 3 % of the volume.
const MESSAGES_PER_SECOND: u32 = 100;
const MESSAGE_BYTES: u32 = 32 * 1024;

/// How many batches of commit log files the broker must delete before the test ends.
const DELETION_COUNT: usize = 3;
const DELETIONS_TIMEOUT: Duration = Duration::from_mins(8);

/// A deletion batch is complete if no file is removed for this long. A broker removes the files of one batch 0.1 s
/// apart, and waits at least 10 s between batches.
const DELETION_QUIET_TIME: Duration = Duration::from_secs(4);

/// The alert that fires if a broker is about to delete messages that a consumer group has not consumed.
const UNCONSUMED_ALERT: &str = "RocketMQUnconsumedNearDeletion";
/// The retention alerts, which must fire before the broker first deletes messages.
const ALERTS: [&str; 2] = [UNCONSUMED_ALERT, "RocketMQRetentionShort"];
/// Below this disk usage, a retention alert is a false alarm.
const MIN_ALERT_USAGE: f64 = 0.5;
/// The disk usage above which a broker rejects messages.
const MAX_USAGE: f64 = 0.9;
/// The largest allowed error of the predicted retention, relative to the measured one.
const RETENTION_TOLERANCE: f64 = 0.15;
/// The share of the commit log that one deletion may remove: about a tenth.
const DELETED_PERCENT_RANGE: RangeInclusive<u64> = 8..=13;

/// The consumer group whose consumer hangs, so that its messages are deleted before they are consumed.
const STALLED_GROUP: &str = "stalled";

/// One batch of deleted commit log files.
struct Deletion {
    /// When the test noticed the first deleted file.
    started: Instant,
    /// The total size of the deleted files.
    bytes: u64,
    /// The size of the commit log, including the deleted files.
    stored_bytes: u64,
    /// The age of the oldest message just after the deletion.
    retention: Duration,
    /// The messages per second since that message was stored. On a busy machine, the producer falls behind.
    rate: f64,
}

/// What the test has observed since the producer started.
#[derive(Default)]
struct Observations {
    deletions: Vec<Deletion>,
    peak_usage: f64,
    /// When each retention alert first fired, and the disk usage at that time.
    alerts: BTreeMap<String, (Instant, f64)>,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let arguments = [&MONITORED_VALUES_ARGS[..], &["--set", VALUES]].concat();
    let mut release = Release::prepare(&harness.testbed, "retention", &arguments, |_| Ok(()))?;
    // The cluster has one broker. Make its volume a small tmpfs before the Pod starts.
    let (_, store) = broker_volume_dirs(&release, 1)?.remove(0);
    mount_tmpfs(&store, TMPFS_OPTIONS)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_groups(&release, &[BROKER_GROUP], 1, measured)?;
    let prometheus = Assertion::Alerts.label_error(Prometheus::start(&release))?;
    let traffic = Traffic::connect(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let (driver, topic) = (traffic.driver(), traffic.topic());
    traffic.await_first_message()?;
    // Negative control: this consumer group keeps up, so no alert may name it.
    driver.start_consuming(topic, "healthy")?;
    driver.consume_and_hang(topic, STALLED_GROUP)?;
    driver.start_producing_at_rate(topic, MESSAGES_PER_SECOND, MESSAGE_BYTES)?;
    let observed = observe(&release, &traffic, &prometheus, &store)?;
    let sent = driver.stop_producing(topic)?;
    measured.rate = Some(sent.rate());
    measured.notes.push(format!("{}; peak disk usage {:.1} %", sent.summary(), observed.peak_usage * 100.0));
    let has_headroom = sent.acknowledged == sent.tried && observed.peak_usage < MAX_USAGE;
    combine_checks([
        Assertion::InClusterSends
            .check(has_headroom, || format!("{}, at a disk usage of up to {}", sent.summary(), observed.peak_usage)),
        check_deletions(&release, &observed.deletions, measured),
        check_alerts(&observed, measured),
    ])?;
    drop(traffic);
    harness.delete_release(&release)?;
    Ok(umount2(&store, MntFlags::MNT_DETACH)?)
}

/// Samples the commit log, the disk usage and the alerts until the broker has completed `DELETION_COUNT` deletions.
fn observe(release: &Release, traffic: &Traffic, prometheus: &Prometheus, store: &Path) -> Result<Observations> {
    let (address, _) = faults::await_master(release, BROKER_GROUP)?;
    // A broker can take seconds to answer its first request for statistics, so send that request early.
    runtime_stats(release, &address)?;
    let mut observed = Observations::default();
    // The start of the commit log after the last complete deletion.
    let mut settled_offset = 0;
    // The start of the commit log in the latest sample.
    let mut offset = 0;
    // `None` between deletions.
    let mut deletion_start = None;
    let mut last_removal = SystemTime::now();
    wait_for(&format!("{DELETION_COUNT} deletions"), DELETIONS_TIMEOUT, || {
        thread::sleep(Duration::from_millis(200));
        observed.sample(prometheus, store)?;
        let previous_offset = offset;
        offset = first_offset(store)?;
        if offset != previous_offset {
            deletion_start.get_or_insert_with(Instant::now);
            last_removal = SystemTime::now();
        }
        let is_quiet = last_removal.elapsed()? > DELETION_QUIET_TIME;
        if is_quiet && let Some(started) = deletion_start.take() {
            let stats = runtime_stats(release, &address)?;
            let stat = |key: &str| -> Result<u64> { Ok(stats.get(key).with_context(|| format!("no {key}"))?.parse()?) };
            let oldest_message_time = SystemTime::UNIX_EPOCH + Duration::from_millis(stat("earliestMessageTimeStamp")?);
            let retained_count =
                traffic.driver().acknowledged_since(traffic.topic(), oldest_message_time)?.acknowledged;
            observed.deletions.push(Deletion {
                started,
                bytes: offset - settled_offset,
                stored_bytes: stat("commitLogMaxOffset")? - settled_offset,
                retention: last_removal.duration_since(oldest_message_time)?,
                rate: f64::from(u32::try_from(retained_count)?) / oldest_message_time.elapsed()?.as_secs_f64(),
            });
            let firing: Vec<String> = prometheus.firing_alerts()?.into_iter().map(|alert| alert.name).collect();
            let deleted_mib = (offset - settled_offset) / (1024 * 1024);
            log_progress(&format!("the broker has deleted {deleted_mib} MiB; firing: {firing:?}"));
            settled_offset = offset;
        }
        Ok((observed.deletions.len() == DELETION_COUNT).then_some(()))
    })?;
    Ok(observed)
}

impl Observations {
    /// Records the disk usage and the retention alerts. Fails if an alert names a consumer group that keeps up.
    fn sample(&mut self, prometheus: &Prometheus, store: &Path) -> Result<()> {
        let usage = disk_usage_ratio(store)?;
        self.peak_usage = self.peak_usage.max(usage);
        for alert in prometheus.firing_alerts()?.into_iter().filter(|alert| ALERTS.contains(&alert.name.as_str())) {
            let is_false_alarm = alert.name == UNCONSUMED_ALERT && !alert.summary.contains(STALLED_GROUP);
            Assertion::Alerts.check(!is_false_alarm, || format!("false alarm: {}", alert.summary))?;
            self.alerts.entry(alert.name).or_insert_with(|| {
                log_progress(&alert.summary);
                (Instant::now(), usage)
            });
        }
        Ok(())
    }
}

/// Returns a broker's statistics. Retries, because a request can time out on a busy machine.
fn runtime_stats(release: &Release, address: &str) -> Result<BTreeMap<String, String>> {
    wait_for("statistics of the broker", Duration::from_secs(15), || {
        Ok(release.with_admin_client(|cluster| cluster.broker_runtime_stats(address)).ok())
    })
}

/// Returns the offset at which the commit log starts, which is the name of its oldest file.
fn first_offset(store: &Path) -> Result<u64> {
    let files = data_files(&store.join("commitlog"))?;
    let oldest_name = files.first().and_then(|file| file.file_name()).and_then(std::ffi::OsStr::to_str);
    let offset = oldest_name.context("the commit log has no files")?.parse()?;
    Ok(offset)
}

/// Checks the size of each deletion, and compares the remaining retention with the one that `rmq` predicts (RMQ608).
fn check_deletions(release: &Release, deletions: &[Deletion], measured: &mut Measurements) -> Result<()> {
    let file_bytes = config_number(release, "mappedFileSizeCommitLog")?;
    let batch_files = config_number(release, "deleteFileBatchMax")?;
    combine_checks(deletions.iter().map(|deletion| {
        let predicted = predict_retention_seconds(release, deletion.rate)?;
        let files = deletion.bytes / file_bytes;
        let percent = deletion.bytes * 100 / deletion.stored_bytes;
        let retention = deletion.retention.as_secs_f64();
        let relative_error = (predicted - retention) / retention;
        let note = format!(
            "deleted {files} files ({percent} % of the commit log) with deleteFileBatchMax={batch_files}; \
             retention {retention:.0} s, predicted {predicted} s for {:.0} messages per second ({:+.1} %)",
            deletion.rate,
            relative_error * 100.0
        );
        measured.notes.push(note.clone());
        let has_expected_size = files == batch_files && DELETED_PERCENT_RANGE.contains(&percent);
        let is_predicted = relative_error.abs() <= RETENTION_TOLERANCE;
        combine_checks([
            Assertion::ConfigKeys.check(has_expected_size, || note.clone()),
            Assertion::Commands.check(is_predicted, || note),
        ])
    }))
}

/// Checks that each alert fired before the first deletion, but not while the disk had plenty of space.
fn check_alerts(observed: &Observations, measured: &mut Measurements) -> Result<()> {
    let first_deletion = observed.deletions.first().context("the broker has deleted nothing")?.started;
    combine_checks(ALERTS.map(|name| {
        let fired = observed.alerts.get(name).with_context(|| format!("{name} did not fire"));
        let &(fired_at, usage) = Assertion::Alerts.label_error(fired)?;
        let lead = first_deletion.saturating_duration_since(fired_at);
        let note = format!("{name} fired at {:.0} % disk usage, {lead:.0?} before the first deletion", usage * 100.0);
        measured.notes.push(note.clone());
        Assertion::Alerts.check(lead >= Duration::from_secs(1) && usage >= MIN_ALERT_USAGE, || note)
    }))
}

/// Returns a numeric setting of the rendered broker.conf.
fn config_number(release: &Release, key: &str) -> Result<u64> {
    let file = format!("{BROKER_GROUP}-0.conf");
    let config = release.objects.iter().find_map(|object| object["data"][&file].as_str()).context("no broker.conf")?;
    let value = config.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
    Ok(value.with_context(|| format!("broker.conf does not set {key}"))?.parse()?)
}

/// Returns the retention that `rmq` predicts in its finding RMQ608, for `rate` messages per second.
fn predict_retention_seconds(release: &Release, rate: f64) -> Result<f64> {
    let traffic = format!("traffic.perSecond={rate:.0},traffic.size={}Ki", MESSAGE_BYTES >> 10);
    let arguments: Vec<&str> =
        release.render_arguments().iter().map(String::as_str).chain(["--set", &traffic]).collect();
    let findings = manifest::render_findings(&release.testbed.tools, &arguments)?;
    let finding = findings.lines().find(|line| line.contains("RMQ608"));
    let seconds = finding.and_then(|line| {
        let (_, rest) = line.split_once("about ")?;
        let (number, _) = rest.split_once(" seconds")?;
        number.parse().ok()
    });
    seconds.with_context(|| format!("RMQ608 reports no retention in seconds for {traffic}:\n{findings}"))
}
