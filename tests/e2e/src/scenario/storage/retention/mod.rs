//! Brokers on small volumes keep every message until it is consumed, and reject new ones when they are full.

pub mod cost;
pub mod misbehaving;
pub mod pending;
pub mod report;
pub mod restored;
pub mod stock;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, ensure};
use nix::mount::{MntFlags, umount2};
use serde_json::Value;

use crate::process::wait_for;
use crate::prometheus::Prometheus;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::ProducerStats;
use crate::rocketmq::ledger::parse_acked_messages;
use crate::sandbox::mount_tmpfs;
use crate::scenario::aging::{self, ensure_equal_offsets};
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups, check_smoke_test, log_note, mode_settings};
use crate::scenario::installation::deployments::toolbox_output;
use crate::scenario::observability::alerts::MONITORED_VALUES_ARGS;
use crate::scenario::observability::alerts::disks::{broker_volume_dirs, disk_usage_ratio, fill_disk};
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};
use crate::tools::Tool;
use pending::Pending;

pub const CONTROLLER: Scenario = Scenario {
    name: "retention",
    description: "small volumes turn over, fill up behind a stopped group, and lose nothing in a failover \
            or a stop of 30 days",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, "controller", measured),
};

pub const STANDALONE: Scenario = Scenario {
    name: "retention-standalone",
    description: "`retention` in `standalone` mode, where a real Prometheus warns before sends are rejected",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run: |harness, measured| run(harness, "standalone", measured),
};

pub const REPLICATED: Scenario = Scenario {
    name: "retention-replicated",
    description: "`retention` in `replicated` mode",
    run: |harness, measured| run(harness, "replicated", measured),
    ..CONTROLLER
};

pub const DLEDGER: Scenario = Scenario {
    name: "retention-dledger",
    description: "`retention` in `dledger` mode, on RocketMQ 4.9",
    tools: &[],
    run: |harness, measured| run(harness, "dledger", measured),
};

/// The size of each volume, and the traffic that fills its log in about 40 s.
#[derive(Clone, Copy)]
struct Scale {
    volume_mib: u64,
    /// More than the log can reach.
    log_mib: u64,
    message_bytes: u32,
}

/// An empty store with ACL takes 190 MiB, and the log must be able to outgrow that.
const WITH_ACL: Scale = Scale { volume_mib: 512, log_mib: 256, message_bytes: 128 << 10 };
const WITH_DLEDGER: Scale = Scale { volume_mib: 192, log_mib: 168, message_bytes: 64 << 10 };

/// A tmpfs counts against the broker's memory limit.
const VALUES: &str = "proxy.enabled=false,broker.resources.limits.memory=2Gi";

/// The log turns over in a minute, and an open transaction holds it until its next check.
const FREQUENT_CHECKS: &str = "broker.config.transactionCheckInterval=6000";

const MESSAGES_PER_SECOND: u32 = 50;

const TOPIC: &str = "orders";
/// This group always consumes.
const STEADY: &str = "shipping";
/// This group stops.
const STOPPING: &str = "billing";

const TIMEOUT: Duration = Duration::from_mins(4);
const RESUME_LIMIT: Duration = Duration::from_mins(1);
const LONG_STOP: Duration = Duration::from_hours(30 * 24);

struct Run<'a> {
    release: &'a Release,
    traffic: Traffic<'a>,
    stores: &'a [PathBuf],
    scale: Scale,
    pending: Pending,
    /// The IDs that the stopping group has received.
    received: BTreeSet<String>,
}

fn run(harness: &mut Harness, mode: &str, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let replicas = if mode == "standalone" { 1 } else { 3 };
    let scale = if mode == "dledger" { WITH_DLEDGER } else { WITH_ACL };
    let values = format!("{},broker.replicas={replicas},{VALUES},{FREQUENT_CHECKS}", mode_settings(mode));
    let monitoring = if mode == "standalone" { &MONITORED_VALUES_ARGS[..2] } else { &[] };
    let arguments = [monitoring, &["--set", &values]].concat();
    let (mut release, stores) = prepare_small_volumes(harness, scale, replicas, &arguments)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_groups(&release, &[BROKER_GROUP], replicas, measured)?;
    run_phases(&release, &stores, scale, measured).inspect_err(|_| report::log_state(&release, &stores))?;
    delete_small_volumes(harness, &release, &stores)
}

/// Renders a cluster with a tmpfs as each broker's volume, and returns it with those volumes. Does not apply it.
fn prepare_small_volumes(
    harness: &Harness,
    scale: Scale,
    replicas: usize,
    arguments: &[&str],
) -> Result<(Release, Vec<PathBuf>)> {
    let size = scale.volume_mib;
    let values = format!(
        "namesrv.replicas=1,console.enabled=false,broker.persistence.size={size}Mi,\
         broker.config.mappedFileSizeCommitLog=4194304"
    );
    let hours = format!("broker.config.{}", aging::EVERY_HOUR);
    // The second monitoring file gives each server a local volume.
    let arguments = [arguments, &MONITORED_VALUES_ARGS[2..], &["--set", &values, "--set-string", &hours]].concat();
    let release = Release::prepare(&harness.testbed, crate::scenario::guide::NAMESPACE, &arguments, |_| Ok(()))?;
    let stores: Vec<PathBuf> = broker_volume_dirs(&release, replicas)?.into_iter().map(|(_, dir)| dir).collect();
    stores.iter().try_for_each(|store| mount_tmpfs(store, &format!("size={size}m")))?;
    Ok((release, stores))
}

fn delete_small_volumes(harness: &Harness, release: &Release, stores: &[PathBuf]) -> Result<()> {
    harness.delete_release(release)?;
    stores.iter().try_for_each(|store| Ok(umount2(store, MntFlags::MNT_DETACH)?))
}

fn run_phases(release: &Release, stores: &[PathBuf], scale: Scale, measured: &mut Measurements) -> Result<()> {
    let prometheus = (stores.len() == 1).then(|| Prometheus::start(release)).transpose()?;

    if release.version().starts_with('5') {
        pending::ensure_separate_retries(release)?;
    }
    let mut run = Run::start(release, stores, scale)?;
    run.turn_over(measured)?;
    run.outrun_replica()?;
    run.stop_group(prometheus.as_ref(), measured)?;
    run.fail_over()?;
    run.stop_for_a_month()?;
    run.resume_group(measured)?;
    run.release_group(measured)?;
    if release.version().starts_with('5') {
        run.leave_unacknowledged(measured)?;
    } else {
        // The release must survive a failover.
        run.fail_over()?;
        run.await_written(scale.log_mib, TIMEOUT)?;
    }
    run.fill_with_other_data()?;
    if let Some(prometheus) = &prometheus {
        run.lose_agent(prometheus, measured)?;
    }
    run.verify_steady_group(measured)?;
    run.pending.verify(release)?;
    if stores.len() > 1 {
        ensure_equal_offsets(release, BROKER_GROUP)?;
    }
    Ok(())
}

fn mqadmin(release: &Release, arguments: &str) -> Result<String> {
    toolbox_output(release, &format!("sh mqadmin {arguments}"))
}

/// `mqadmin` can time out on busy cores.
fn change(release: &Release, arguments: &str) -> Result<()> {
    wait_for(arguments, TIMEOUT, || Ok(mqadmin(release, arguments)?.contains("success").then_some(())))
}

impl<'a> Run<'a> {
    /// The smoke test and `mqadmin` read messages too, and must hold nothing.
    fn start(release: &'a Release, stores: &'a [PathBuf], scale: Scale) -> Result<Self> {
        check_smoke_test(release)?;
        let output = mqadmin(release, "updateKvConfig -s ORDER_TOPIC_CONFIG -k orders -v lost:1")?;
        ensure!(output.contains("namesrv.persistence.enabled"), "a name server without a volume responds: {output}");
        change(release, &format!("updateTopic -c DefaultCluster -t {TOPIC} -r 2 -w 2"))?;
        let traffic = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
        traffic.await_first_message()?;
        mqadmin(release, &format!("printMsg -t {TOPIC} -d false"))?;
        release.create_consumer_groups(&[STEADY, STOPPING].map(str::to_owned))?;
        for group in [STEADY, STOPPING] {
            traffic.driver().start_consuming(TOPIC, group)?;
        }
        let run =
            Self { release, traffic, stores, scale, pending: Pending::plant(release)?, received: BTreeSet::new() };
        run.start_producer()?;
        Ok(run)
    }

    fn start_producer(&self) -> Result<()> {
        self.traffic.driver().start_producing_at_rate(TOPIC, MESSAGES_PER_SECOND, self.scale.message_bytes).map(drop)
    }

    fn sent(&self) -> Result<ProducerStats> {
        self.traffic.driver().status()?.producing.remove(TOPIC).context("no producer")
    }

    /// Waits until this many more mebibytes are acknowledged. Fails if a disk nearly fills up.
    fn await_written(&self, mebibytes: u64, timeout: Duration) -> Result<()> {
        let target = self.sent()?.acknowledged + (mebibytes << 20) / u64::from(self.scale.message_bytes);
        wait_for(&format!("{mebibytes} MiB of new messages"), timeout, || {
            std::thread::sleep(Duration::from_millis(500));
            self.ensure_headroom()?;
            Ok((self.sent()?.acknowledged >= target).then_some(()))
        })
        .with_context(|| self.sent().map_or_else(|error| error.to_string(), |sent| sent.summary()))
    }

    fn ensure_headroom(&self) -> Result<()> {
        // These clients need little of the reserve.
        report::ensure_usage_below(self.stores, 0.96)
    }

    fn turn_over(&self, measured: &mut Measurements) -> Result<()> {
        self.await_written(self.scale.log_mib * 3 / 2, TIMEOUT)?;
        let sent = self.sent()?;
        log_note(measured, format!("while the log turns over: {}", sent.summary()));
        Assertion::InClusterSends.check(sent.acknowledged == sent.tried, || sent.summary())
    }

    /// A replica is down until the master has deleted all that it has. It must rejoin without help.
    fn outrun_replica(&self) -> Result<()> {
        if !self.release.has_elections() {
            return Ok(());
        }
        let (_, master) = faults::await_master(self.release, BROKER_GROUP)?;
        let replica =
            self.release.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
        replica.keep_down()?;
        self.await_written(self.scale.log_mib, TIMEOUT)?;
        replica.allow_restart();
        faults::await_healthy(self.release, BROKER_GROUP, self.stores.len())
    }

    /// Returns the master's error for a new message, once it has looked at its disk again.
    fn probe(&self) -> String {
        std::thread::sleep(Duration::from_secs(2));
        pending::send(self.release, BROKER_GROUP, "", "probe").err().map_or_else(String::new, |it| format!("{it:#}"))
    }

    /// Waits until the master rejects a message with this text.
    fn await_rejection(&self, cause: &str) -> Result<String> {
        let mut error = String::new();
        let rejected = wait_for(&format!("rejection because of {cause}"), TIMEOUT, || {
            error = self.probe();
            Ok(error.contains(cause).then_some(()))
        });
        Assertion::InClusterSends.label_error(rejected.with_context(|| error.clone()))?;
        Ok(error)
    }

    fn stop_consumer(&mut self) -> Result<()> {
        let file = self.traffic.driver().stop_consuming(TOPIC, STOPPING)?.file;
        self.received.extend(fs::read_to_string(file)?.lines().map(str::to_owned));
        Ok(())
    }

    /// The queues that are added meanwhile must be read from their beginning.
    fn stop_group(&mut self, prometheus: Option<&Prometheus>, measured: &mut Measurements) -> Result<()> {
        self.stop_consumer()?;
        change(self.release, &format!("updateTopic -c DefaultCluster -t {TOPIC} -r 4 -w 4"))?;
        if let Some(prometheus) = prometheus {
            self.await_alerts(prometheus)?;
        }
        let error = self.await_rejection(&format!("unread messages of consumer group {STOPPING} in topic {TOPIC}"))?;
        log_note(measured, error);
        status::expect_problem(self.release, "RMQ819", "Unavailable", measured)?;
        self.ensure_headroom()
    }

    /// Sends pause once the backlog is large enough, so that the alert's delay can pass before the disk is full.
    fn await_alerts(&self, prometheus: &Prometheus) -> Result<()> {
        let query = format!("rmq_log_held_percent{{consumer_group=\"{STOPPING}\"}} >= 50");
        wait_for("large backlog", TIMEOUT, || Ok((!prometheus.query(&query)?.is_empty()).then_some(())))?;
        self.traffic.driver().stop_producing(TOPIC)?;
        let expected = [("RocketMQBacklogFillsDisk", STOPPING), ("RocketMQDeadLetters", pending::FAILING_GROUP)];
        let mut firing = Vec::new();
        let fired = wait_for("alerts", TIMEOUT, || {
            firing = prometheus.firing_alerts()?.into_iter().map(|alert| (alert.name, alert.summary)).collect();
            let fires = |(name, group): &(&str, &str)| firing.iter().any(|it| it.0 == *name && it.1.contains(group));
            Ok(expected.iter().all(fires).then_some(()))
        });
        Assertion::Alerts.label_error(fired.with_context(|| format!("firing: {firing:?}")))?;
        let is_false =
            |(name, summary): &(String, String)| name == "RocketMQCleanerStalled" || summary.contains(STEADY);
        Assertion::Alerts.check(!firing.iter().any(is_false), || format!("false alarm: {firing:?}"))?;
        ensure!(!prometheus.query("rmq_open_transaction_seconds > 60")?.is_empty(), "no open transaction is reported");
        self.start_producer()
    }

    fn fail_over(&self) -> Result<()> {
        if self.release.has_elections() {
            self.pending.await_checkpoint();
            faults::kill_master(self.release, BROKER_GROUP)?.allow_restart();
            faults::await_healthy(self.release, BROKER_GROUP, self.stores.len())?;
        }
        Ok(())
    }

    fn stop_for_a_month(&self) -> Result<()> {
        self.pending.await_checkpoint();
        let brokers = self.release.pods("broker");
        brokers.iter().try_for_each(|pod| pod.keep_down())?;
        self.stores.iter().try_for_each(|store| backdate(store, LONG_STOP))?;
        for pod in &brokers {
            pod.allow_restart();
        }
        faults::await_healthy(self.release, BROKER_GROUP, self.stores.len())?;
        self.await_rejection(STOPPING).map(drop)
    }

    fn await_resumption(&self, cause: &str, measured: &mut Measurements) -> Result<()> {
        let begin = Instant::now();
        self.await_written(1, TIMEOUT)?;
        let note = format!("sends resumed {:.0?} after {cause}", begin.elapsed());
        log_note(measured, note.clone());
        Assertion::Gap.check(begin.elapsed() < RESUME_LIMIT, || note)
    }

    /// Returns how many of these acknowledged messages a group has not received.
    fn count_missing(journal: &Path, count: usize, received: &BTreeSet<String>) -> Result<usize> {
        Ok(parse_acked_messages(journal)?.iter().take(count).filter(|it| !received.contains(&it.id)).count())
    }

    fn resume_group(&mut self, measured: &mut Measurements) -> Result<()> {
        let journal = self.sent()?.file;
        let count = parse_acked_messages(&journal)?.len();
        let started_ms = unix_millis(SystemTime::now())?;
        self.traffic.driver().start_consuming(TOPIC, STOPPING)?;
        self.await_resumption("the group's start", measured)?;
        report::await_report(self.release, self.stores, "end of the backlog", TIMEOUT, |report| {
            let is_behind = report.holds.iter().any(|hold| hold.group == STOPPING && hold.stored_at < started_ms);
            Ok((!is_behind).then_some(()))
        })?;
        self.stop_consumer()?;
        let missing = Self::count_missing(&journal, count, &self.received)?;
        log_note(measured, format!("the stopped group lacks {missing} of {count} messages"));
        Assertion::NothingLost.check(missing == 0, || format!("{missing} of {count} messages were never delivered"))
    }

    /// The steady group's offsets move only until the volume is full.
    fn release_group(&self, measured: &mut Measurements) -> Result<()> {
        let guide = GuideSession::open(&self.release.testbed, "docs/retention.md")?;
        guide.ensure_refused("docs/retention.md", "release", &[("billing", STEADY)], "still reads")?;
        guide.ensure_refused("docs/retention.md", "release", &[("billing", "biling")], "has no offset")?;
        self.await_rejection(STOPPING)?;
        // The group counts as running for a minute after its last request.
        wait_for("release", TIMEOUT, || {
            std::thread::sleep(Duration::from_secs(2));
            Ok(guide.run_steps(&["release"]).ok())
        })?;
        self.await_resumption("the release", measured)
    }

    /// If the failover undid the release, the stopped group would hold the whole log, and sends could not resume.
    fn leave_unacknowledged(&self, measured: &mut Measurements) -> Result<()> {
        let receipt = pending::receive_without_acknowledgement(self.release)?;
        self.await_rejection(&format!("unacknowledged messages of consumer group {}", pending::POP_GROUP))?;
        self.fail_over()?;
        pending::receive_again(self.release, &receipt)?;
        change(self.release, &format!("deleteSubGroup -c DefaultCluster -g {} -r true", pending::POP_GROUP))?;
        self.await_resumption("the group's deletion", measured)
    }

    /// The filler first takes the place of consumed messages, and then of all the room.
    fn fill_with_other_data(&self) -> Result<()> {
        let (_, master) = faults::await_master(self.release, BROKER_GROUP)?;
        let store = aging::store_of(&master)?;
        fill_disk(&store, 0.91)?;
        wait_for("free space", TIMEOUT, || Ok((disk_usage_ratio(&store)? < 0.85).then_some(())))?;
        self.await_written(self.scale.log_mib / 8, TIMEOUT)?;

        wait_for("rejection because of other data", TIMEOUT, || {
            fill_disk(&store, 0.87)?;
            Ok(self.probe().contains("other data").then_some(()))
        })?;
        fs::remove_file(store.join("filler"))?;
        self.await_written(1, TIMEOUT)
    }

    /// A broker whose agent does not load deletes nothing, and RocketMQ stops all writes above 90 %.
    fn lose_agent(&self, prometheus: &Prometheus, measured: &mut Measurements) -> Result<()> {
        let roll_out = |objects: &[Value]| {
            let old = self.release.pod(&format!("{BROKER_GROUP}-0"))?;
            self.release.apply(objects)?;
            wait_for("end of the old broker", TIMEOUT, || Ok((!old.snapshot().is_running).then_some(())))
        };
        let mut objects = self.release.objects.clone();
        for object in objects.iter_mut().filter(|object| object["metadata"]["name"] == BROKER_GROUP) {
            if let Some(Value::Array(arguments)) = object.pointer_mut("/spec/template/spec/containers/0/args") {
                arguments.retain(|argument| !argument.as_str().is_some_and(|it| it.starts_with("-javaagent")));
            }
        }
        // The returning agent must find consumed messages to delete.
        self.await_written(self.scale.log_mib / 2, TIMEOUT)?;
        // RocketMQ first looks at its disk after a minute, in which this traffic would fill the whole volume.
        self.traffic.driver().stop_producing(TOPIC)?;
        roll_out(&objects)?;
        let log = self.stores[0].join("commitlog");
        backdate(&log, LONG_STOP)?;
        let files = aging::data_files(&log)?;
        faults::await_all_rollouts(self.release)?;
        fill_disk(&self.stores[0], 0.91)?;

        Assertion::Alerts.label_error(wait_for("RocketMQCleanerStalled", TIMEOUT, || {
            Ok(prometheus.firing_alerts()?.iter().any(|alert| alert.name == "RocketMQCleanerStalled").then_some(()))
        }))?;
        self.await_rejection("disk is full")?;
        Assertion::NothingLost.check(files.iter().all(|file| file.exists()), || "a log file was deleted".to_owned())?;

        roll_out(&self.release.objects)?;
        faults::await_all_rollouts(self.release)?;
        self.start_producer()?;
        self.await_resumption("the agent's return", measured)?;
        Ok(fs::remove_file(self.stores[0].join("filler"))?)
    }

    fn verify_steady_group(&self, measured: &mut Measurements) -> Result<()> {
        let driver = self.traffic.driver();
        let journal = driver.stop_producing(TOPIC)?.file;
        let count = parse_acked_messages(&journal)?.len();
        // The comparison below reports what is missing.
        let _ = driver.wait_for_received(TOPIC, STEADY, u64::try_from(count)?, RESUME_LIMIT);
        std::thread::sleep(Duration::from_secs(5));
        let file = driver.stop_consuming(TOPIC, STEADY)?.file;
        let received = fs::read_to_string(file)?.lines().map(str::to_owned).collect();
        let missing = Self::count_missing(&journal, count, &received)?;
        log_note(measured, format!("the steady group lacks {missing} of {count} messages"));
        Assertion::NothingLost.check(missing == 0, || format!("{missing} of {count} messages were never delivered"))
    }
}

fn backdate(directory: &Path, age: Duration) -> Result<()> {
    for path in aging::data_files(directory)? {
        if path.is_dir() {
            backdate(&path, age)?;
        } else {
            File::options().write(true).open(&path)?.set_modified(SystemTime::now() - age)?;
        }
    }
    Ok(())
}
