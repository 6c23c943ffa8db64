//! Upgrades a cluster from the manifests of an older `rmq` to the current ones, under load. It stays open.

use std::fs;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{Harness, OPEN, await_cluster_ready};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "upgraded",
    description: "controller mode on 5.5.0: a cluster from the oldest supported rmq is upgraded to the current manifests \
            under load; no message is lost",
    tools: &[ROCKETMQ_5],
    run,
};

/// What the oldest supported `rmq` rendered for `small.yaml`. Do not edit: it represents a live cluster.
const OLD_MANIFESTS: &str = "tests/e2e/released/controller.yaml";
const NAMESPACE: &str = "upgraded";

/// The value that the changelog's upgrade steps add for a running cluster.
pub const PIN: &str = "protectClaims=false";

const BROKER_PORT: u16 = 10911;
/// How long to wait until all old broker Pods are replaced.
const REPLACE_TIMEOUT: Duration = Duration::from_mins(8);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    // Render the current manifests without applying them, because the old ones are installed first.
    let release = Release::prepare(testbed, NAMESPACE, &["--set", PIN, "--set", OPEN], |_| Ok(()))?;
    let old = fs::read_to_string(testbed.tools.project.join(OLD_MANIFESTS))?;
    Assertion::ApiServer.label_error(release.apply(&parse_objects(testbed, NAMESPACE, &old)?))?;
    await_cluster_ready(&release, measured)?;
    faults::await_full_group(&release)?;
    let mut traffic = Traffic::start_with_idle_consumer(&release)?;
    traffic.record_fault("the current manifests are applied")?;
    let brokers = release.pods("broker").into_iter().map(OldBroker::new).collect();
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    Assertion::Rollout
        .label_error(await_brokers_replaced(brokers).and_then(|()| faults::await_all_rollouts(&release)))?;
    faults::await_full_group(&release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

/// Wraps the old manifests in a minimal chart, and installs that chart with Helm.
pub fn install(helm: &Helm, release: &Release, manifests: &str) -> Result<()> {
    let chart = release.testbed.scratch.dir("released-chart")?;
    fs::create_dir_all(chart.join("templates"))?;
    fs::write(chart.join("Chart.yaml"), "apiVersion: v2\nname: rocketmq\nversion: 0.0.1\n")?;
    fs::write(chart.join("manifests.yaml"), manifests)?;
    fs::write(chart.join("templates/all.yaml"), r#"{{ .Files.Get "manifests.yaml" }}"#)?;
    helm.run(&["install", Release::DEFAULT_NAME, &chart.display().to_string(), "-n", &release.namespace]).map(drop)
}

/// Runs the changelog's command that keeps Helm from deleting the current jars.
pub fn keep_jars(testbed: &Arc<Testbed>, namespace: &str) -> Result<()> {
    let changelog = fs::read_to_string(testbed.tools.project.join("CHANGELOG.md"))?;
    let mut blocks = changelog.split("```").filter_map(|block| block.strip_prefix("sh\n"));
    let command = blocks.find(|block| block.contains("resource-policy=keep")).context("no step for the jars")?;
    let shell = GuideSession::open(testbed, "CHANGELOG.md")?.shell;
    shell.run(&command.replace("-n mq", &format!("-n {namespace}")), EXIT_SUCCESS).map(drop)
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
