//! Upgrades a running cluster of rmq 15b44d42 without the changelog's `protectClaims: false`, and then with it.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::helm::{Helm, parse_objects};
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::{GuideSession, NAMESPACE, values_arguments};
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready};
use crate::scenario::packaging::helm::CHART;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, upgrades::upgrade};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "upgraded-unpinned",
    description: "an upgrade without `protectClaims: false` is rejected: Helm 3 and 4 roll back, old Pods restart \
            after kubectl has changed their ConfigMaps, and the corrected upgrade loses no message",
    tools: &[ROCKETMQ_5, Tool::Helm],
    run,
};

const OLD_MANIFESTS: &str = "tests/e2e/released/controller-15b44d42.yaml";
/// The values that the old manifests were rendered with, besides small.yaml.
const SETTINGS: &str = "namesrv.replicas=1,controller.replicas=1,console.enabled=false";

/// A part of the API server's error for a changed claim template.
const REJECTION: &str = "volumeClaimTemplates";
const RESTART_TIMEOUT: Duration = Duration::from_mins(5);

/// The same values, rendered by the old and by the current `rmq`. The cluster stays open.
pub struct Upgrade {
    pub old_manifests: String,
    pub old: Release,
    pub new: Release,
}

impl Upgrade {
    /// Creates the namespace, but applies nothing.
    pub fn prepare(testbed: &Arc<Testbed>) -> Result<Self> {
        let new = Release::prepare(testbed, NAMESPACE, &["--set", SETTINGS, "--set", OPEN], |_| Ok(()))?;
        let old_manifests = fs::read_to_string(testbed.tools.project.join(OLD_MANIFESTS))?;
        let old = Release::from_objects(testbed, NAMESPACE, parse_objects(testbed, NAMESPACE, &old_manifests)?);
        Ok(Self { old_manifests, old, new })
    }

    /// Returns the ConfigMap with the agent.
    pub fn jar(release: &Release) -> Result<&Value> {
        release.objects.iter().find(|object| object["binaryData"]["rmq-agent.jar"].is_string()).context("no agent")
    }

    pub fn helm_arguments<'a>(&'a self, flags: &[&'a str]) -> Vec<&'a str> {
        let values = self.new.render_arguments().iter().map(String::as_str);
        let command = ["upgrade", Release::DEFAULT_NAME, CHART, "-n", NAMESPACE];
        command.into_iter().chain(values).chain(flags.iter().copied()).collect()
    }

    /// Fails unless the brokers' and controllers' StatefulSets still have the old volumes, and their jar exists.
    pub fn ensure_old_templates(&self) -> Result<()> {
        let client = self.old.testbed.client();
        let jar = client.get_live(Self::jar(&self.old)?)?;
        let jar_name = jar["metadata"]["name"].as_str().context("a ConfigMap without a name")?;
        for object in self.old.objects.iter().filter(|object| object["spec"]["volumeClaimTemplates"].is_array()) {
            let has_jar = |set: &Value| set["spec"]["template"]["spec"]["volumes"].to_string().contains(jar_name);
            ensure!(
                has_jar(&client.get_live(object)?) == has_jar(object),
                "{} has changed",
                object["metadata"]["name"]
            );
        }
        Ok(())
    }

    /// Deletes the controller and then the master, whose replacements must mount their ConfigMaps again.
    pub fn restart_old_pods(&self) -> Result<()> {
        let old = &self.old;
        self.ensure_old_templates()?;
        for pod in [old.pod("rocketmq-controller-0")?, faults::await_master(old, BROKER_GROUP)?.1] {
            old.testbed.client().delete(&pod.object_reference(), &json!({}))?;
            Assertion::Ready.label_error(wait_for("restart of an old Pod", RESTART_TIMEOUT, || {
                old.testbed.kubelet.ensure_no_failures()?;
                Ok(old.pod(&pod.name).ok().filter(|new| new.uid != pod.uid && new.snapshot().is_ready))
            }))?;
            faults::await_full_group(old)?;
        }
        Ok(())
    }

    pub fn start_traffic(&self) -> Result<Traffic<'_>> {
        let mut traffic = Traffic::start(&self.old, BROKER_GROUP, &ClientKind::InCluster)?;
        // The only name server and the only controller restart too.
        traffic.max_send_gap = RESTART_TIMEOUT;
        traffic.await_acknowledgements()?;
        Ok(traffic)
    }
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let cluster = Upgrade::prepare(testbed)?;
    let [helm_3, helm_4] = Helm::all_versions(testbed)?;
    Assertion::Helm.label_error(upgrade::install(&helm_3, &cluster.old, &cluster.old_manifests))?;
    await_cluster_ready(&cluster.old, measured)?;
    faults::await_full_group(&cluster.old)?;
    let mut traffic = cluster.start_traffic()?;

    for (helm, flag) in [(&helm_3, "--atomic"), (&helm_4, "--rollback-on-failure")] {
        traffic.record_fault(&format!("{} upgrade {flag}", helm.name))?;
        Assertion::Helm.label_error(check_rolled_back(&cluster, helm, flag))?;
        traffic.await_acknowledgements()?;
    }

    traffic.record_fault("kubectl apply")?;
    Assertion::ApiServer.label_error(check_rejected_by_kubectl(&cluster))?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&cluster.old))?;
    cluster.restart_old_pods()?;
    traffic.await_acknowledgements()?;

    traffic.record_fault("the corrected upgrade")?;
    let corrected = apply_with_kubectl(&cluster, &format!("--set {}", upgrade::PIN))?;
    ensure!(corrected.status.success(), "{}", String::from_utf8_lossy(&corrected.stderr));
    Assertion::Rollout.label_error(faults::await_all_rollouts(&cluster.new))?;
    faults::await_full_group(&cluster.new)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&cluster.new)
}

/// Checks that the upgrade fails, and that Helm restores every ConfigMap of the old Pods.
fn check_rolled_back(cluster: &Upgrade, helm: &Helm, flag: &str) -> Result<()> {
    let stderr = helm.expect_failure_with_post_renderer(&cluster.helm_arguments(&[flag]))?.stderr;
    ensure!(stderr.contains(REJECTION) && stderr.contains("has been rolled back"), "{stderr}");
    for old in cluster.old.objects.iter().filter(|object| object["kind"] == "ConfigMap") {
        let live = cluster.old.testbed.client().get_live(old)?;
        ensure!(live["data"] == old["data"], "{} is not restored", old["metadata"]["name"]);
    }
    cluster.ensure_old_templates()
}

/// Checks that the StatefulSets are rejected, while the old brokers' ConfigMap gets the new settings.
fn check_rejected_by_kubectl(cluster: &Upgrade) -> Result<()> {
    let output = apply_with_kubectl(cluster, "")?;
    let stderr = String::from_utf8_lossy(&output.stderr);
    ensure!(!output.status.success() && stderr.contains(REJECTION), "{stderr}");

    let is_broker_config = |object: &&Value| object["data"]["rocketmq-broker-0.conf"].is_string();
    let config = cluster.old.objects.iter().find(is_broker_config).context("no broker config")?;
    let live = cluster.old.testbed.client().get_live(config)?;
    ensure!(live["data"].to_string().contains("flushDiskType=SYNC_FLUSH"), "the brokers' config has not changed");
    Ok(())
}

/// Helm has installed the cluster, so kubectl must take over its fields.
fn apply_with_kubectl(cluster: &Upgrade, flags: &str) -> Result<std::process::Output> {
    let shell = GuideSession::open(&cluster.new.testbed, "docs/guides/upgrade.md")?.shell;
    let render = format!("rmq render -n {NAMESPACE} {} {flags}", values_arguments(&cluster.new));
    shell.output(&format!("{render} | kubectl apply --server-side --force-conflicts -f -"))
}
