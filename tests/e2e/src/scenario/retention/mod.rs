//! Brokers on small volumes keep every message until it is consumed, and reject new ones when they are full.

pub mod cost;
pub mod pending;
pub mod restored;
pub mod stock;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, ensure};
use nix::mount::{MntFlags, umount2};
use serde_json::Value;

use super::aging::{self, ensure_equal_offsets};
use super::alerts::MONITORED_VALUES_ARGS;
use super::alerts::disks::{broker_volume_dirs, disk_usage_ratio, fill_disk};
use super::deployments::toolbox_output;
use super::gaps::log_note;
use super::guide::GuideSession;
use super::harness::{BROKER_GROUP, Harness, await_groups, check_smoke_test, mode_settings};
use super::traffic::{ClientKind, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults, status};
use crate::process::wait_for;
use crate::prometheus::Prometheus;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::ProducerStats;
use crate::rocketmq::ledger::parse_acked_messages;
use crate::sandbox::mount_tmpfs;
use crate::tools::Tool;
use pending::Pending;

pub const CONTROLLER: Scenario = Scenario {
    name: "retention",
    description: "small volumes turn over five times, fill up behind a stopped group, and lose nothing in a failover \
            or a stop of 30 days",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, "controller", measured),
};

pub const STANDALONE: Scenario = Scenario {
    name: "retention-standalone",
    description: "`retention` in `standalone` mode, where a real Prometheus warns before sends are rejected",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run: |harness, measured| run(harness, "standalone", measured),
    ..CONTROLLER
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
    ..CONTROLLER
};

const VOLUME_MIB: u64 = 192;

/// A tmpfs counts against the broker's memory limit. The log turns over in a minute, and an open transaction holds it
/// until its next check.
const VALUES: &str = "proxy.enabled=false,console.enabled=false,broker.persistence.size=192Mi,\
    broker.resources.limits.memory=2Gi,broker.config.mappedFileSizeCommitLog=4194304,\
    broker.config.transactionCheckInterval=6000";

const MESSAGES_PER_SECOND: u32 = 50;
const MESSAGE_BYTES: u32 = 64 << 10;
const TURNOVERS: u64 = 5;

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
    stores: Vec<PathBuf>,
    pending: Pending,
    /// The IDs that the stopping group has received.
    received: BTreeSet<String>,
}

fn run(harness: &mut Harness, mode: &str, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let replicas = if mode == "standalone" { 1 } else { 3 };
    let values = format!("{},broker.replicas={replicas},namesrv.replicas=1,{VALUES}", mode_settings(mode));
    let hours = format!("broker.config.{}", aging::EVERY_HOUR);
    let files = &MONITORED_VALUES_ARGS[if mode == "standalone" { 0 } else { 2 }..];
    let arguments = [files, &["--set", &values, "--set-string", &hours]].concat();
    let mut release = Release::prepare(&harness.testbed, super::guide::NAMESPACE, &arguments, |_| Ok(()))?;
    let stores: Vec<PathBuf> = broker_volume_dirs(&release, replicas)?.into_iter().map(|(_, dir)| dir).collect();
    stores.iter().try_for_each(|store| mount_tmpfs(store, &format!("size={VOLUME_MIB}m")))?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_groups(&release, &[BROKER_GROUP], replicas, measured)?;
    let prometheus = (mode == "standalone").then(|| Prometheus::start(&release)).transpose()?;

    if release.version().starts_with('5') {
        pending::ensure_separate_retries(&release)?;
    }
    let mut run = Run::start(&release, stores.clone())?;
    run.turn_over(measured)?;
    run.outrun_replica()?;
    run.stop_group(prometheus.as_ref(), measured)?;
    run.fail_over()?;
    run.stop_for_a_month()?;
    run.resume_group(measured)?;
    run.release_group(measured)?;
    if release.version().starts_with('5') {
        run.leave_unacknowledged(measured)?;
    }
    run.fill_with_other_data()?;
    if let Some(prometheus) = &prometheus {
        run.lose_agent(prometheus, measured)?;
    }
    run.verify_steady_group(measured)?;
    run.pending.verify(&release)?;
    if replicas > 1 {
        ensure_equal_offsets(&release, BROKER_GROUP)?;
    }

    drop(run);
    harness.delete_release(&release)?;
    stores.iter().try_for_each(|store| Ok(umount2(store, MntFlags::MNT_DETACH)?))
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
    fn start(release: &'a Release, stores: Vec<PathBuf>) -> Result<Self> {
        check_smoke_test(release)?;
        let output = mqadmin(release, "updateKvConfig -s ORDER_TOPIC_CONFIG -k orders -v lost:1")?;
        ensure!(output.contains("namesrv.persistence.enabled"), "a name server without a volume responds: {output}");
        change(release, &format!("updateTopic -c DefaultCluster -t {TOPIC} -r 2 -w 2"))?;
        let traffic = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
        traffic.await_first_message()?;
        mqadmin(release, &format!("printMsg -t {TOPIC} -d false"))?;
        for group in [STEADY, STOPPING] {
            traffic.driver().start_consuming(TOPIC, group)?;
        }
        traffic.driver().start_producing_at_rate(TOPIC, MESSAGES_PER_SECOND, MESSAGE_BYTES)?;
        Ok(Self { release, traffic, stores, pending: Pending::plant(release)?, received: BTreeSet::new() })
    }

    fn sent(&self) -> Result<ProducerStats> {
        self.traffic.driver().status()?.producing.remove(TOPIC).context("no producer")
    }

    /// Waits until this many more mebibytes are acknowledged. Fails if a disk nearly fills up.
    fn await_written(&self, mebibytes: u64, timeout: Duration) -> Result<()> {
        let target = self.sent()?.acknowledged + (mebibytes << 20) / u64::from(MESSAGE_BYTES);
        wait_for(&format!("{mebibytes} MiB of new messages"), timeout, || {
            std::thread::sleep(Duration::from_millis(500));
            self.ensure_headroom()?;
            Ok((self.sent()?.acknowledged >= target).then_some(()))
        })
        .with_context(|| self.sent().map_or_else(|error| error.to_string(), |sent| sent.summary()))
    }

    fn ensure_headroom(&self) -> Result<()> {
        for store in &self.stores {
            let usage = disk_usage_ratio(store)?;
            ensure!(usage < 0.96, "{} is {:.0} % full", store.display(), usage * 100.0);
        }
        Ok(())
    }

    fn turn_over(&self, measured: &mut Measurements) -> Result<()> {
        self.await_written(TURNOVERS * VOLUME_MIB, TIMEOUT * 3)?;
        let sent = self.sent()?;
        log_note(measured, format!("{TURNOVERS} times the volume: {}", sent.summary()));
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
        self.await_written(VOLUME_MIB, TIMEOUT)?;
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
        self.traffic.driver().start_producing_at_rate(TOPIC, MESSAGES_PER_SECOND, MESSAGE_BYTES).map(drop)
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
        self.traffic.driver().start_consuming(TOPIC, STOPPING)?;
        self.await_resumption("the group's start", measured)?;
        self.await_written(VOLUME_MIB / 2, TIMEOUT)?;
        self.stop_consumer()?;
        let missing = Self::count_missing(&journal, count, &self.received)?;
        log_note(measured, format!("the stopped group lacks {missing} of {count} messages"));
        Assertion::NothingLost.check(missing == 0, || format!("{missing} of {count} messages were never delivered"))
    }

    /// After the failover, the log must turn over once more.
    fn release_group(&self, measured: &mut Measurements) -> Result<()> {
        self.await_rejection(STOPPING)?;
        let guide = GuideSession::open(&self.release.testbed, "docs/retention.md")?;
        guide.ensure_refused("docs/retention.md", "release", &[("billing", "biling")], "has no offset")?;
        guide.ensure_refused("docs/retention.md", "release", &[("billing", STEADY)], "still reads")?;
        // The group counts as running for a minute after its last request.
        wait_for("release", TIMEOUT, || {
            std::thread::sleep(Duration::from_secs(5));
            Ok(guide.run_steps(&["release"]).ok())
        })?;
        self.await_resumption("the release", measured)?;
        self.fail_over()?;
        self.await_written(VOLUME_MIB, TIMEOUT)
    }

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
        self.await_written(VOLUME_MIB / 8, TIMEOUT)?;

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
        self.traffic.driver().start_producing_at_rate(TOPIC, MESSAGES_PER_SECOND, MESSAGE_BYTES)?;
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
