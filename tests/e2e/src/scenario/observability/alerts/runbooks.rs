//! Injects each alert's fault into examples/production.yaml, and repairs it with the commands of the alert's runbook.
//!
//! Where a runbook says to start a node or an application, the test does that itself.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use nix::mount::{MntFlags, umount2};
use serde_json::json;

use super::disks::fill_disk;
use super::warm_up;
use super::watcher::{AlertWatcher, ExpectedAlert};
use crate::kubelet::volumes::node_disk_path;
use crate::manifest;
use crate::process::{EXIT_SUCCESS, capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::prometheus::Prometheus;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::sandbox::mount_tmpfs;
use crate::scenario::guide::{GuideSession, NAMESPACE, values_arguments};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::security::accounts::TOPIC;
use crate::scenario::traffic::Traffic;
use crate::scenario::{faults, installation::topics, security::production};
use crate::testbed::NODES;

const RUNBOOKS: &str = "docs/metrics.md";
const RECOVER: &str = "docs/guides/recover.md";
const PODS: &str = "docs/guides/pods.md";
const GROW: &str = "docs/guides/grow-volume.md";

/// A scrape takes a broker about 0.3 s of CPU time. With three brokers on two cores, shorter intervals time out.
const SETTINGS: &str = "metrics.podMonitor.interval=6s,metrics.alerts.consumerDelay=20s";

/// How long a healthy cluster is watched for false alerts. This exceeds four scrapes plus the longest `for`
/// duration. That duration is ten minutes, which the test shortens to one.
const NO_ALERT_PERIOD: Duration = Duration::from_secs(95);
const TIMEOUT: Duration = Duration::from_mins(4);

const STORAGE_ALERTS: &[ExpectedAlert] = &[
    ("RocketMQConsumersBehind", "critical"),
    ("RocketMQConsumersGone", "critical"),
    ("RocketMQDiskAlmostFull", "critical"),
];
/// Other data leaves little room for messages. The scenario `retention-standalone` awaits these alerts.
const BACKLOG_ALERTS: &[ExpectedAlert] =
    &[("RocketMQBacklogFillsDisk", "warning"), ("RocketMQBacklogFillsDisk", "critical")];
const ONE_OF_EACH_ALERTS: &[ExpectedAlert] = &[
    ("RocketMQAclSyncUnready", "warning"),
    ("RocketMQControllerMissing", "warning"),
    ("RocketMQCopyMissing", "warning"),
    ("RocketMQProxyFailing", "critical"),
];
const REPLICAS_DOWN_ALERTS: &[ExpectedAlert] =
    &[("RocketMQCopyMissing", "critical"), ("RocketMQSendsRefused", "critical")];
const NO_MASTER_ALERTS: &[ExpectedAlert] = &[("RocketMQNoMaster", "critical")];
const ALL_DOWN_ALERTS: &[ExpectedAlert] =
    &[("RocketMQControllerMissing", "critical"), ("RocketMQNotScraped", "critical")];
const AGENT_ALERTS: &[ExpectedAlert] =
    &[("RocketMQGuardMissing", "warning"), ("RocketMQProxyAgentIncomplete", "warning")];

/// While the brokers are down, the consumers neither report nor consume.
const CONSUMER_ALERTS: &[ExpectedAlert] =
    &[("RocketMQConsumersBehind", "critical"), ("RocketMQConsumersGone", "critical")];

/// An operator who is on call for one cluster.
struct OnCall<'a> {
    release: &'a Release,
    guide: GuideSession<'a>,
    traffic: Traffic<'a>,
    watcher: AlertWatcher,
    /// The shell words that stand for `-f values.yaml`.
    values: String,
}

pub fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.removed_repairs.push("LostReceipts");
    let testbed = &harness.testbed;
    let (mut release, guide) = production::prepare(testbed, &["--set", SETTINGS])?;
    warm_up::check(&release)?;
    for (node, _) in NODES {
        fs::create_dir_all(disk_of(&release, node))?;
        mount_tmpfs(&disk_of(&release, node), "size=512m")?;
    }
    let values = values_arguments(&release);
    guide.run_edited(RECOVER, "apply", &[("-f values.yaml", &values)])?;
    release.applied = Instant::now();
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    faults::await_all_rollouts(&release)?;

    let mut traffic = production::connect(&release, &guide)?;
    traffic.max_send_gap = Duration::from_mins(10);
    traffic.driver().start_producing(TOPIC, Duration::from_millis(20), None)?;
    for group in ["orders-readers", "leaving"] {
        traffic.driver().start_consuming(TOPIC, group)?;
    }
    let watcher = AlertWatcher::new(Assertion::Alerts.label_error(Prometheus::start(&release))?);
    watcher.check_no_unexpected_alerts(NO_ALERT_PERIOD)?;

    let mut on_call = OnCall { release: &release, guide, traffic, watcher, values };
    on_call.handle_full_disks(measured)?;
    on_call.handle_outage(measured)?;
    on_call.handle_incomplete_agents(measured)?;
    on_call.traffic.verify(measured)?;

    testbed.delete_namespaces()?;
    for (node, _) in NODES {
        umount2(&disk_of(&release, node), MntFlags::MNT_DETACH)?;
    }
    testbed.restore_nodes()
}

fn disk_of(release: &Release, node: &str) -> PathBuf {
    node_disk_path(&release.testbed.scratch, node, "/var/lib/volumes")
}

impl OnCall<'_> {
    /// Runs a step until its output has what the page tells the reader to look for. A busy toolbox can time out.
    fn read(&self, page: &'static str, step: &str, edits: &[(&str, &str)], expected: &str) -> Result<String> {
        let mut printed = String::new();
        let shown = wait_for(&format!("`{expected}` from step {step}"), TIMEOUT / 4, || {
            printed = self.guide.run_edited(page, step, edits)?;
            Ok(printed.contains(expected).then_some(()))
        });
        Assertion::Commands.label_error(shown.with_context(|| printed.clone()))?;
        Ok(printed)
    }

    fn await_healthy(&mut self) -> Result<()> {
        faults::await_full_group(self.release)?;
        self.traffic.await_acknowledgements()?;
        self.watcher.await_resolved()
    }

    /// Returns the names of the master and of both replicas.
    fn brokers(&self) -> Result<[String; 3]> {
        let (_, master) = faults::await_master(self.release, BROKER_GROUP)?;
        let mut names: Vec<String> = self.release.pods("broker").iter().map(|pod| pod.name.clone()).collect();
        names.sort_by_key(|name| *name != master.name);
        let Ok(names) = names.try_into() else { bail!("the group is incomplete") };
        Ok(names)
    }

    fn handle_full_disks(&mut self, measured: &mut Measurements) -> Result<()> {
        self.traffic.record_fault("consumers hang and leave, and two disks fill")?;
        let [master, replica, _] = self.brokers()?;
        self.traffic.driver().consume_and_hang(TOPIC, "hanging")?;
        self.traffic.driver().stop_consuming(TOPIC, "leaving")?;
        fill_disk(&disk_of(self.release, &self.release.pod(&master)?.node), 0.72)?;
        fill_disk(&disk_of(self.release, &self.release.pod(&replica)?.node), 0.86)?;
        self.watcher.tolerate(BACKLOG_ALERTS);
        self.watcher.await_firing(STORAGE_ALERTS, measured)?;

        let claim = format!("store-{replica}");
        self.read(RUNBOOKS, "RocketMQDiskAlmostFull", &[("PVC", &claim), ("POD", &replica)], "Used By:")?;
        self.read(RUNBOOKS, "RocketMQConsumersBehind", &[("GROUP", "hanging")], "Diff Total")?;

        self.values.push_str(" --set broker.persistence.size=200Gi");
        for step in ["grow", "over"] {
            self.guide.run_edited(GROW, step, &[("40Gi", "200Gi"), ("-f values.yaml", &self.values)])?;
        }
        for (node, _) in NODES {
            capture_stdout(Command::new("mount").args(["-o", "remount,size=4g"]).arg(disk_of(self.release, node)))?;
        }
        self.traffic.driver().stop_consuming(TOPIC, "hanging")?;
        for group in ["hanging", "leaving"] {
            self.traffic.driver().start_consuming(TOPIC, group)?;
        }
        self.await_healthy()
    }

    /// Stops more and more servers, and then restores them in the order of the runbooks.
    fn handle_outage(&mut self, measured: &mut Measurements) -> Result<()> {
        let [master, first_replica, second_replica] = self.brokers()?;
        let controllers = self.release.pods("controller");
        let proxies = self.release.pods("proxy");
        let sync = self.release.pods("acl-sync").pop().context("no ACL sync")?;
        self.traffic.record_fault("a replica, a controller, a proxy and the ACL sync are down")?;
        for pod in [&self.release.pod(&first_replica)?, &controllers[0], &proxies[0], &sync] {
            pod.keep_down()?;
        }
        self.watcher.await_firing(ONE_OF_EACH_ALERTS, measured)?;
        let report = self.read(RUNBOOKS, "RocketMQCopyMissing", &[], &first_replica)?;
        let is_one_down = report.contains("2 of 3") && !report.contains("error[RMQ804]") && !report.contains("RMQ801]");
        ensure!(is_one_down, "{report}");
        self.copy_store(&second_replica)?;

        log_progress("the second replica is down");
        self.watcher.tolerate(CONSUMER_ALERTS);
        self.release.pod(&second_replica)?.keep_down()?;
        self.watcher.await_firing(REPLICAS_DOWN_ALERTS, measured)?;
        let query = self.guide.shell.read_code_block(RUNBOOKS, "step: RocketMQSendsRefused")?;
        let codes = json!(self.watcher.prometheus.query(&query.replace("GROUP", BROKER_GROUP))?).to_string();
        ensure!(codes.contains("system_error"), "the runbook's query returns {codes}");

        log_progress("the master is down, and then everything else");
        self.release.pod(&master)?.keep_down()?;
        self.watcher.tolerate(&[("RocketMQCleanerStalled", "warning")]);
        self.watcher.await_firing(NO_MASTER_ALERTS, measured)?;
        self.read(RUNBOOKS, "RocketMQNoMaster", &[("POD", &master)], "RMQ801")?;
        for pod in controllers.iter().chain(&proxies) {
            pod.keep_down()?;
        }
        self.watcher.await_firing(ALL_DOWN_ALERTS, measured)?;
        // The test cluster has no Prometheus Operator.
        self.read(RUNBOOKS, "RocketMQNotScraped", &[("kubectl get prometheus", "#")], &master)?;
        self.read(RUNBOOKS, "RocketMQControllerMissing", &[("POD", &controllers[0].name)], "Exit Code")?;

        log_progress("the servers return, but one controller has lost its volume");
        for pod in [&controllers[1], &controllers[2], &self.release.pod(&master)?] {
            pod.allow_restart();
        }
        faults::await_master(self.release, BROKER_GROUP)?;
        let edits = [("rocketmq-controller-1", controllers[0].name.as_str()), ("rocketmq-broker-0", &master)];
        self.guide.run_edited(RECOVER, "controller", &edits)?;
        for replica in [&first_replica, &second_replica] {
            self.guide.run_edited(RUNBOOKS, "RocketMQCopyMissing 2", &[("POD", replica)])?;
        }
        self.traffic.await_acknowledgements()?;
        for proxy in &proxies {
            self.read(RUNBOOKS, "RocketMQProxyFailing", &[("POD", &proxy.name)], "deleted")?;
        }
        self.read(RUNBOOKS, "RocketMQAclSyncUnready", &[], &sync.name)?;
        sync.allow_restart();
        self.await_healthy()
    }

    fn copy_store(&self, pod: &str) -> Result<()> {
        self.guide.run_edited(RECOVER, "copy", &[("rocketmq-broker-1", pod)])?;
        let files = self.guide.shell.run(&format!("tar -tf {pod}.tar"), EXIT_SUCCESS)?;
        let is_progress_first = files.find("rmq-progress").is_some_and(|at| Some(at) < files.find("commitlog/0"));
        ensure!(is_progress_first && files.contains("brokerIdentity"), "the archive has {files}");
        Ok(())
    }

    /// One replica starts without `-javaagent`, and the proxies get an agent that lacks a class.
    fn handle_incomplete_agents(&mut self, measured: &mut Measurements) -> Result<()> {
        self.traffic.record_fault("a replica and the proxies restart with incomplete agents")?;
        let [_, replica, _] = self.brokers()?;
        let on_delete = self.guide.shell.read_code_block(PODS, "step: on-delete")?;
        let volume = json!({"name": "rmq-agent", "projected": {"sources": self.create_incomplete_agent()?}});
        let incomplete_agent = json!({
            "target": {"kind": "Deployment", "name": "rocketmq-proxy"},
            "strategic": {"spec": {"template": {"spec": {"volumes": [volume]}}}},
        });
        let brokers = manifest::find(&self.release.objects, "StatefulSet", BROKER_GROUP)?;
        let mut args =
            brokers["spec"]["template"]["spec"]["containers"][0]["args"].as_array().context("no args")?.clone();
        args.retain(|argument| !argument.as_str().is_some_and(|it| it.starts_with("-javaagent")));
        let no_agent = json!({
            "target": {"kind": "StatefulSet", "name": BROKER_GROUP},
            "strategic": {"spec": {"template": {"spec": {"containers": [{"name": "broker", "args": args}]}}}},
        });
        let before = faults::pod_restart_counts(self.release);
        let others = before.len() - 1;

        self.watcher.tolerate(ONE_OF_EACH_ALERTS);
        self.watcher.tolerate(&[("RocketMQCleanerStalled", "warning")]);
        self.update_one(&replica, &format!("{on_delete}- {incomplete_agent}\n- {no_agent}\n"))?;
        self.watcher.await_firing(AGENT_ALERTS, measured)?;
        self.read(RUNBOOKS, "RocketMQGuardMissing", &[], "[RMQ817]")?;
        let proxy = self.release.pods("proxy").into_iter().find(|pod| pod.snapshot().is_ready && !pod.is_deleted());
        let proxy = proxy.context("no proxy is ready")?;
        let log = self.read(RUNBOOKS, "RocketMQProxyAgentIncomplete", &[("POD", &proxy.name)], "rmq-agent:")?;
        ensure!(log.contains("without the repair LostReceipts"), "{log}");

        self.update_one(&replica, &on_delete)?;
        self.await_healthy()?;
        let after = faults::pod_restart_counts(self.release);
        let kept = before.iter().filter(|server| after.contains(server)).count();
        Assertion::Unchanged.check(kept == others, || format!("{kept} of {others} other servers kept running"))
    }

    fn update_one(&self, pod: &str, values: &str) -> Result<()> {
        fs::write(self.guide.shell.dir.join("change.yaml"), values)?;
        let arguments = format!("{} -f change.yaml", self.values);
        self.guide
            .run_edited(PODS, "update-one", &[("rocketmq-broker-2", pod), ("-f values.yaml", &arguments)])
            .map(drop)
    }

    /// Creates a copy of the agent's first ConfigMap that lacks the class `LostReceipts`. Returns the volume's sources.
    fn create_incomplete_agent(&self) -> Result<serde_json::Value> {
        const NAME: &str = "incomplete-agent";
        const JAR: &str = "rmq-agent.jar";
        // This entry has the file names of the packed classes.
        const ENTRY: &str = "dev/rmq/agent/classes.text";
        const CLASS: &[u8] = b"LostReceipts.class";
        let mut objects = self.release.objects.iter();
        let mut config_map = objects.find(|object| object["binaryData"][JAR].is_string()).context("no agent")?.clone();
        let dir = &self.guide.shell.dir;
        let jar_tool = self.release.testbed.tools.java_home.join("bin/jar");
        let run_jar = |mode: &str| capture_stdout(Command::new(&jar_tool).args([mode, JAR, ENTRY]).current_dir(dir));
        fs::write(dir.join(JAR), BASE64_STANDARD.decode(config_map["binaryData"][JAR].as_str().unwrap_or_default())?)?;
        run_jar("xf")?;
        let mut text = fs::read(dir.join(ENTRY))?;
        let at = text.windows(CLASS.len()).position(|name| name == CLASS).context("the agent lacks the class")?;
        text[at] = b'X';
        fs::write(dir.join(ENTRY), text)?;
        run_jar("uf")?;
        config_map["binaryData"][JAR] = BASE64_STANDARD.encode(fs::read(dir.join(JAR))?).into();
        let second = format!("{}-2", config_map["metadata"]["name"].as_str().unwrap_or_default());
        config_map["metadata"] = json!({"name": NAME, "namespace": NAMESPACE});
        self.release.testbed.client().create(&config_map)?;
        Ok(json!([{"configMap": {"name": NAME}}, {"configMap": {"name": second}}]))
    }
}
