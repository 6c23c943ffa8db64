//! Checks a third-party chart after `rmq post-render --harden`. The sequence stops at the first failed assertion.

use std::fmt::Write;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::stream::{self, PassSelection};
use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::manifest::find;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::Cluster;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::availability::placement::{kubectl_drain, pending_reasons};
use crate::scenario::faults;
use crate::scenario::harness::{self, BROKER_GROUP};
use crate::scenario::installation::apply::compare;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::testbed::{NODES, Testbed};

/// How long to wait for the Pods to be scheduled. Scheduling normally takes a second.
const SCHEDULING_TIMEOUT: Duration = Duration::from_secs(30);

/// Settings that the brokers' config files contain. Each running broker must have applied them.
const EXPECTED_BROKER_SETTINGS: [&str; 3] =
    ["fileReservedTime=96", "mappedFileSizeCommitLog=16777216", "maxHashSlotNum=10000"];
/// Keys that RocketMQ 4.9.7 does not read.
const UNSUPPORTED_KEYS: [&str; 3] = ["storePathConsumerQueue=", "maxHashSlotsNum=", "enableControllerMode="];

/// The ID of the user that the RocketMQ image runs as.
const IMAGE_UID: u32 = 3000;

/// A release of the third-party test chart in its own namespace, after `rmq post-render` has hardened it.
pub struct HardenedChart {
    release: Release,
    /// The manifests to apply.
    hardened_yaml: String,
    /// The hardened manifests with one broker setting changed, to test that a config change triggers a rollout.
    changed_yaml: String,
    /// The brokers' expected UID. Hardening keeps root brokers as root, so that they can access their existing files.
    broker_uid: u32,
}

/// Negative control: without hardening, all brokers are scheduled on the only available node.
pub fn check_brokers_share_node(testbed: &Arc<Testbed>) -> Result<()> {
    let namespace = "shared-node";
    let original = stream::render_chart(&Helm::v3(testbed)?, namespace, "broker.runAsRoot=true")?;
    let release = Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &original)?);
    testbed.create_privileged_namespace(namespace)?;
    cordon_all_but_one(testbed)?;
    let (open_node, _) = NODES[0];
    let is_broker_object =
        |object: &Value| object["metadata"]["name"].as_str().is_some_and(|name| name.starts_with(BROKER_GROUP));
    for kind in ["ConfigMap", "StatefulSet"] {
        let object = release.objects.iter().find(|object| object["kind"] == kind && is_broker_object(object));
        let object = object.with_context(|| format!("no {kind} of brokers"))?;
        Assertion::ApiServer.label_error(testbed.client().apply(object))?;
    }
    let shared = wait_for("three brokers on one node", SCHEDULING_TIMEOUT, || {
        let brokers = release.pods("broker");
        Ok((brokers.len() == 3 && brokers.iter().all(|pod| pod.node == open_node)).then_some(()))
    });
    Assertion::Placement.label_error(shared)?;
    Assertion::Kubelet.label_error(testbed.ensure_healthy())?;
    testbed.force_drain_namespace(namespace)?;
    testbed.restore_nodes()
}

fn cordon_all_but_one(testbed: &Testbed) -> Result<()> {
    NODES[1..].iter().try_for_each(|(node, _)| testbed.cordon(node, true))
}

impl HardenedChart {
    /// Renders and hardens the chart, without applying it.
    ///
    /// `run_as_root_setting` is the chart's `broker.runAsRoot=…` setting.
    pub fn new(
        testbed: &Arc<Testbed>,
        namespace: &str,
        run_as_root_setting: &str,
        passes: PassSelection,
    ) -> Result<Self> {
        let helm = Helm::v4(testbed)?;
        let original = stream::render_chart(&helm, namespace, run_as_root_setting)?;
        let hardened_yaml = stream::run_post_render(testbed, &original, passes)?;
        let again = stream::run_post_render(testbed, &hardened_yaml, passes)?;
        Assertion::Unchanged.check(hardened_yaml == again, || "hardening twice is not the same as once".to_owned())?;
        let changed_chart =
            stream::render_chart(&helm, namespace, &format!("{run_as_root_setting},broker.fileReservedTime=97"))?;
        testbed.create_privileged_namespace(namespace)?;
        Ok(Self {
            changed_yaml: stream::run_post_render(testbed, &changed_chart, passes)?,
            release: Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &hardened_yaml)?),
            broker_uid: if run_as_root_setting.ends_with("=true") { 0 } else { IMAGE_UID },
            hardened_yaml,
        })
    }

    /// With only one node schedulable, runs the checks that need no running server. Then uncordons all nodes.
    fn check_apply_and_placement(&self) -> Result<()> {
        cordon_all_but_one(&self.release.testbed)?;
        self.run_check(Assertion::ApiServer, Self::check_apply_idempotent)?;
        self.run_check(Assertion::Placement, Self::check_anti_affinity)?;
        self.run_check(Assertion::Rollout, Self::check_config_triggers_rollout)?;
        self.release.testbed.restore_nodes()
    }

    /// Runs all checks.
    pub fn check_all(mut self, measured: &mut Measurements) -> Result<()> {
        self.check_apply_and_placement()?;
        self.release.applied = Instant::now();
        harness::await_cluster_ready(&self.release, measured)?;
        self.run_check(Assertion::Placement, Self::check_distinct_nodes)?;
        self.run_check(Assertion::User, Self::check_privileges_dropped)?;
        self.run_check(Assertion::ConfigKeys, Self::check_settings_applied)?;
        let traffic = Traffic::start(&self.release, BROKER_GROUP, &ClientKind::InCluster)?;
        self.run_check(Assertion::ExternalSends, |chart| chart.check_external_sends(traffic.topic()))?;
        self.check_node_drain(traffic, measured)
    }

    /// Checks the testbed's health, and then runs `check`. Reports an error from `check` as a failure of `assertion`.
    fn run_check(&self, assertion: Assertion, check: impl FnOnce(&Self) -> Result<()>) -> Result<()> {
        let begin = Instant::now();
        Assertion::Kubelet.label_error(self.release.testbed.ensure_healthy())?;
        assertion.label_error(check(self))?;
        log_progress(&format!("{assertion} holds ({:.1} s)", begin.elapsed().as_secs_f64()));
        Ok(())
    }

    /// Checks that the live objects match the rendered objects, and that a second apply changes nothing.
    fn check_apply_idempotent(&self) -> Result<()> {
        let (testbed, objects) = (&self.release.testbed, &self.release.objects);
        let live = || objects.iter().map(|object| testbed.client().get_live(object)).collect::<Result<Vec<Value>>>();
        stream::apply(testbed, &self.hardened_yaml)?;
        let after_first_apply = live()?;
        compare::ensure_fields_match(objects, &after_first_apply)?;
        stream::apply(testbed, &self.hardened_yaml)?;
        compare::ensure_same(&after_first_apply, &live()?)
    }

    /// Checks that, with one schedulable node, one broker is scheduled and anti-affinity keeps the other two Pending.
    fn check_anti_affinity(&self) -> Result<()> {
        let (open_node, _) = NODES[0];
        let reasons = wait_for("one broker with a node and two without", SCHEDULING_TIMEOUT, || {
            self.release.testbed.ensure_healthy()?;
            let scheduled = self.release.pods("broker");
            ensure!(scheduled.len() < 2, "{} brokers share {}", scheduled.len(), open_node);
            let reasons = pending_reasons(&self.release)?;
            Ok((scheduled.len() == 1 && reasons.len() == 2).then_some(reasons))
        })?;
        let is_anti_affinity = |reason: &&String| reason.contains("1 node(s) didn't match pod anti-affinity rules");
        ensure!(reasons.iter().filter(is_anti_affinity).count() == 2, "the scheduler says: {}", reasons.join("; "));
        Ok(())
    }

    /// Checks that a change in a mounted config file changes the Pod template, which restarts the brokers.
    fn check_config_triggers_rollout(&self) -> Result<()> {
        let dry_run = stream::dry_run_apply(&self.release.testbed, &self.changed_yaml)?;
        let changed_template = &find(&dry_run, "StatefulSet", BROKER_GROUP)?["spec"]["template"];
        let applied = find(&self.release.objects, "StatefulSet", BROKER_GROUP)?;
        let live = self.release.testbed.client().get_live(applied)?;
        ensure!(*changed_template != live["spec"]["template"], "the brokers would go on with the old file");
        Ok(())
    }

    fn check_distinct_nodes(&self) -> Result<()> {
        for component in ["broker", "namesrv"] {
            let mut nodes: Vec<String> =
                self.await_running_pods(component)?.iter().map(|pod| pod.node.clone()).collect();
            nodes.sort();
            ensure!(nodes == NODES.map(|(node, _)| node), "each {component} has its node: {}", nodes.join(", "));
        }
        Ok(())
    }

    /// Waits for the three running Pods of a component. Name servers start sequentially.
    fn await_running_pods(&self, component: &str) -> Result<Vec<Arc<PodHandle>>> {
        wait_for(&format!("three running Pods of {component}"), SCHEDULING_TIMEOUT, || {
            let pods = self.release.pods(component);
            Ok((pods.len() == 3 && pods.iter().all(|pod| pod.snapshot().is_running)).then_some(pods))
        })
    }

    /// Checks each server's user and privileges in /proc.
    fn check_privileges_dropped(&self) -> Result<()> {
        for (component, user) in [("namesrv", IMAGE_UID), ("broker", self.broker_uid)] {
            for pod in self.await_running_pods(component)? {
                let process = pod.snapshot().exec_handle.and_then(|handle| handle.main_pid()).context("no process")?;
                let status = std::fs::read_to_string(format!("/proc/{process}/status"))?;
                let mounts = std::fs::read_to_string(format!("/proc/{process}/mounts"))?;
                let missing = missing_restrictions(&status, &mounts, user);
                ensure!(missing.is_empty(), "{} has not: {}", pod.name, missing.join(", "));
            }
        }
        Ok(())
    }

    /// Checks that each broker has applied the settings in its config file, and has no unsupported key.
    fn check_settings_applied(&self) -> Result<()> {
        self.release.with_admin_client(|cluster| {
            let server = cluster.name_servers().first().copied().context("no name server")?;
            for address in Cluster::query_name_server(server)?.group(BROKER_GROUP).brokers.values() {
                let response = cluster.request(address, &Request::new(RequestCode::BrokerConfig))?;
                let text = response.text()?;
                let mut problems = Vec::new();
                for setting in EXPECTED_BROKER_SETTINGS {
                    if !text.lines().any(|line| line == setting) {
                        problems.push(format!("has not {setting}"));
                    }
                }
                for key in UNSUPPORTED_KEYS {
                    if text.lines().any(|line| line.starts_with(key)) {
                        problems.push(format!("was told {key}"));
                    }
                }
                ensure!(problems.is_empty(), "{address} {}", problems.join(", "));
            }
            Ok(())
        })
    }

    /// Checks that an external client can produce through the advertised node ports.
    fn check_external_sends(&self, topic: &str) -> Result<()> {
        // Every node serves every node port, so all names can resolve to the first node.
        let (_, node_address) = NODES[0];
        let mut hosts = String::new();
        for pod in self.release.pods("broker") {
            writeln!(hosts, "{} {}", node_address, pod.name)?;
        }
        let port = &find(&self.release.objects, "Service", "rocketmq-namesrv-0")?["spec"]["ports"][0]["nodePort"];
        let client_kind = ClientKind::External { name_servers: format!("{node_address}:{port}"), hosts };
        let client = Traffic::connect_to_topic(&self.release, topic, &client_kind)?;
        let sent = client.driver().send(topic, 20, Duration::ZERO, Duration::from_secs(30))?;
        ensure!(sent.acknowledged == 20, "{} of 20 were acknowledged: {}", sent.acknowledged, sent.summary());
        Ok(())
    }

    /// Drains the master's node under load. The PodDisruptionBudget must block the drain of a second node.
    fn check_node_drain(&self, mut traffic: Traffic, measured: &mut Measurements) -> Result<()> {
        let (release, testbed) = (&self.release, &self.release.testbed);
        traffic.await_acknowledgements()?;
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        let other_node = NODES.iter().map(|(node, _)| *node).find(|node| *node != master.node).context("one node")?;
        traffic.record_fault(&format!("drain of the leader's {}", master.node))?;
        let begin = Instant::now();
        Assertion::CleanStop.label_error(kubectl_drain(testbed, &master.node, "90s"))?;
        check_clean_stop(release, &master, begin.elapsed(), measured)?;
        traffic.await_acknowledgements()?;
        let drain_error = kubectl_drain(testbed, other_node, "3s").err();
        let rejected = drain_error.map_or_default(|error| format!("{error:#}"));
        let is_blocked = rejected.contains("would violate the pod's disruption budget");
        Assertion::Budget.check(is_blocked, || format!("the drain of a second node was not refused: {rejected}"))?;
        testbed.restore_nodes()?;
        faults::await_full_group(release)?;
        traffic.verify(measured)
    }
}

/// Checks that the broker exited on SIGTERM (code 143) and left no `abort` file. Records `took` as its shutdown time.
fn check_clean_stop(release: &Release, pod: &PodHandle, took: Duration, measured: &mut Measurements) -> Result<()> {
    let termination = release.testbed.kubelet.last_termination(&pod.uid);
    let termination =
        Assertion::CleanStop.label_error(termination.with_context(|| format!("{} has not ended", pod.name)))?;
    log_progress(&format!("{} ended with {} after {took:.1?}", pod.name, termination.exit_code));
    faults::check_and_record_shutdown(&termination, took, measured)
}

/// Lists the restrictions that the `security` pass should impose but a process lacks. For root, only the UID is
/// checked. `status` and `mounts` are the contents of the process's files in /proc.
fn missing_restrictions(status: &str, mounts: &str, uid: u32) -> Vec<String> {
    let field = |name: &str| {
        let value = status.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
        value.and_then(|value| value.split_whitespace().next()).unwrap_or_default().to_owned()
    };
    let runs_as_root = uid == 0;
    let id = uid.to_string();
    let mut expected_fields = vec![("Uid", id.as_str())];
    if !runs_as_root {
        expected_fields.extend([("Gid", id.as_str()), ("CapBnd", "0000000000000000"), ("NoNewPrivs", "1")]);
    }
    let mut missing = Vec::new();
    for (name, expected) in expected_fields {
        let actual = field(name);
        if actual != expected {
            missing.push(format!("{name} {expected} but {actual}"));
        }
    }
    // Each line of `mounts` is `DEVICE MOUNT_POINT TYPE OPTIONS …`. The last mount on `/` is the visible one.
    let root_mount = mounts.lines().rfind(|line| line.split(' ').nth(1) == Some("/")).unwrap_or_default();
    let options = root_mount.split(' ').nth(3).unwrap_or_default();
    let is_read_only = options.split(',').any(|option| option == "ro");
    if !runs_as_root && !is_read_only {
        missing.push("a read-only root".to_owned());
    }
    missing
}
