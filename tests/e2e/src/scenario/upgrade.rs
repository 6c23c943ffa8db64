//! Upgrades a cluster from the manifests of an older `rmq` to the current ones, under load. It stays open.

use std::fs;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::change::apply_under_load;
use super::guide::GuideSession;
use super::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready};
use super::helm::CHART;
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::testbed::{BROKERS_PER_GROUP, Testbed};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "upgraded",
    description: "controller mode on 5.5.0: a cluster from the oldest supported rmq is upgraded to the current manifests \
            under load; no message is lost",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run: |harness, measured| run(harness, measured, None),
};

pub const BY_HELM: Scenario = Scenario {
    name: "upgraded-helm",
    description: "like `upgraded`, but with Helm 3, which deletes the old ConfigMap while the old brokers still run",
    tools: &[ROCKETMQ_5, Tool::Helm],
    run: |harness, measured| run(harness, measured, Some(&Helm::v3(&harness.testbed)?)),
    ..SCENARIO
};

/// What the oldest supported `rmq` rendered for `small.yaml`. Do not edit: it represents a live cluster.
const OLD_MANIFESTS: &str = "tests/e2e/released/controller.yaml";
const NAMESPACE: &str = "upgraded";

/// The value that the changelog's upgrade steps add for a running cluster.
pub(super) const PIN: &str = "protectClaims=false";

/// The ConfigMap in which earlier `rmq` versions stored the brokers' probe and preStop scripts.
const OLD_SCRIPTS_CONFIG_MAP: &str = "rocketmq-broker-config-controller";

const BROKER_PORT: u16 = 10911;
/// How long to wait until all old broker Pods are replaced.
const REPLACE_TIMEOUT: Duration = Duration::from_mins(8);

/// Installs the old manifests and upgrades them under load. Uses Helm if `helm` is set, and applies them directly
/// otherwise.
fn run(harness: &mut Harness, measured: &mut Measurements, helm: Option<&Helm>) -> Result<()> {
    harness.delete_shared_cluster()?;
    let testbed = &harness.testbed;
    // Render the current manifests without applying them, because the old ones are installed first.
    let release = Release::prepare(testbed, NAMESPACE, &["--set", PIN, "--set", OPEN], |_| Ok(()))?;
    let old = fs::read_to_string(testbed.tools.project.join(OLD_MANIFESTS))?;
    match helm {
        Some(helm) => Assertion::Helm.label_error(install(helm, &release, &old))?,
        None => Assertion::ApiServer.label_error(release.apply(&parse_objects(testbed, NAMESPACE, &old)?))?,
    }
    await_cluster_ready(&release, measured)?;
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    apply_under_load(&release, "the manifests of today are applied", measured, || {
        let brokers = release.pods("broker").into_iter().map(OldBroker::new).collect();
        match helm {
            Some(helm) => Assertion::Helm.label_error(upgrade(helm, &release))?,
            None => Assertion::ApiServer.label_error(release.apply(&release.objects))?,
        }
        Assertion::Rollout.label_error(await_brokers_replaced(brokers))
    })?;
    harness.delete_release(&release)
}

/// Wraps the old manifests in a minimal chart, and installs that chart with Helm.
pub(super) fn install(helm: &Helm, release: &Release, manifests: &str) -> Result<()> {
    let chart = release.testbed.scratch.dir("released-chart")?;
    fs::create_dir_all(chart.join("templates"))?;
    fs::write(chart.join("Chart.yaml"), "apiVersion: v2\nname: rocketmq\nversion: 0.0.1\n")?;
    fs::write(chart.join("manifests.yaml"), manifests)?;
    fs::write(chart.join("templates/all.yaml"), r#"{{ .Files.Get "manifests.yaml" }}"#)?;
    helm.run(&["install", Release::DEFAULT_NAME, &chart.display().to_string(), "-n", &release.namespace]).map(drop)
}

/// Runs the changelog's command that keeps Helm from deleting the current jars.
pub(super) fn keep_jars(testbed: &Arc<Testbed>, namespace: &str) -> Result<()> {
    let changelog = fs::read_to_string(testbed.tools.project.join("CHANGELOG.md"))?;
    let mut blocks = changelog.split("```").filter_map(|block| block.strip_prefix("sh\n"));
    let command = blocks.find(|block| block.contains("resource-policy=keep")).context("no step for the jars")?;
    let shell = GuideSession::open(testbed, "CHANGELOG.md")?.shell;
    shell.run(&command.replace("-n mq", &format!("-n {namespace}")), EXIT_SUCCESS).map(drop)
}

/// Upgrades the Helm release to the current chart, and checks that Helm deletes `OLD_SCRIPTS_CONFIG_MAP`.
fn upgrade(helm: &Helm, release: &Release) -> Result<()> {
    keep_jars(&release.testbed, NAMESPACE)?;
    let mut args = vec!["upgrade", Release::DEFAULT_NAME, CHART, "-n", NAMESPACE];
    args.extend(release.render_arguments().iter().map(String::as_str));
    helm.run_with_post_renderer(&args)?;
    let old_config_map = release
        .testbed
        .client()
        .find(&format!("/api/v1/namespaces/{NAMESPACE}/configmaps/{OLD_SCRIPTS_CONFIG_MAP}"))?;
    ensure!(old_config_map.is_none(), "Helm has not deleted ConfigMap {OLD_SCRIPTS_CONFIG_MAP}");
    Ok(())
}

/// A broker Pod from before the upgrade.
struct OldBroker {
    pod: Arc<PodHandle>,
    /// The Pod's restart count before the upgrade.
    restarts: u32,
    /// Whether the broker was master in its latest response.
    is_master: bool,
}

impl OldBroker {
    fn new(pod: Arc<PodHandle>) -> Self {
        Self { restarts: pod.snapshot().restarts, pod, is_master: false }
    }

    /// Returns whether the Pod is gone. Fails if it is unhealthy before its deletion, or stops without a switchover.
    fn poll_replaced(&mut self) -> Result<bool> {
        let (snapshot, name) = (self.pod.snapshot(), &self.pod.name);
        if self.pod.is_removed.load(Ordering::Relaxed) {
            ensure!(!self.is_master, "{name} stopped as the master, without a switchover");
            return Ok(true);
        }
        // While the Pod is terminating, track whether its broker is still the master.
        if self.pod.is_deleted() {
            let address = SocketAddr::new(snapshot.address.context("a Pod without an address")?.into(), BROKER_PORT);
            // A broker that is shutting down no longer responds.
            if let Ok(response) = Request::new(RequestCode::HaStatus).send(address, Duration::from_secs(1)) {
                self.is_master =
                    response.body::<Value>()?["master"].as_bool().context("an HA status without a role")?;
            }
        } else {
            ensure!(snapshot.is_ready, "{name} became unready before it was replaced");
            ensure!(snapshot.restarts == self.restarts, "{name} restarted before it was replaced");
        }
        Ok(false)
    }
}

fn await_brokers_replaced(mut brokers: Vec<OldBroker>) -> Result<()> {
    wait_for("replacement of the old brokers", REPLACE_TIMEOUT, || {
        let replaced = brokers.iter_mut().map(OldBroker::poll_replaced).collect::<Result<Vec<_>>>()?;
        Ok(replaced.iter().all(|is_replaced| *is_replaced).then_some(()))
    })
}
