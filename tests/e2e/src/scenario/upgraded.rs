//! Upgrades a cluster from the manifests of an older `rmq` to the current ones, under load.

use std::fs;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::change::under_load;
use super::helm::CHART;
use super::stage::{GROUP, Stage, boot};
use super::{Extent, FIVE, Scenario, faults};
use crate::helm::{Helm, objects_of};
use crate::kubelet::pods::Entry;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::remoting::{Code, Request};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "upgraded",
    about: "controller mode on 5.5.0: a cluster from the oldest supported rmq is upgraded to the current manifests \
            under load; no message is lost",
    extent: Extent::All,
    tools: &[FIVE],
    run: |stage, measured| run(stage, measured, OLDEST, None),
};

pub const WITH_COORDINATOR: Scenario = Scenario {
    name: "upgraded-coordinator",
    about: "`upgraded` for a later cluster, with coordinator sidecars and a topics Job",
    run: |stage, measured| run(stage, measured, LATER, None),
    ..SCENARIO
};

pub const BY_HELM: Scenario = Scenario {
    name: "upgraded-helm",
    about: "`upgraded` with Helm 3, which deletes the ConfigMap of the old brokers while they still run",
    tools: &[FIVE, Tool::Helm],
    run: |stage, measured| run(stage, measured, OLDEST, Some(&Helm::three(&stage.world)?)),
    ..SCENARIO
};

pub const WITH_COORDINATOR_BY_HELM: Scenario = Scenario {
    name: "upgraded-coordinator-helm",
    about: "`upgraded-coordinator` with Helm 4, which also deletes the old ConfigMap",
    run: |stage, measured| run(stage, measured, LATER, Some(&Helm::four(&stage.world)?)),
    ..BY_HELM
};

/// The output of earlier versions for `small.yaml` and this namespace. Do not edit it: it represents deployed clusters.
const MANIFESTS: &str = "tests/e2e/released";
const NAMESPACE: &str = "upgraded";

/// A file of [`MANIFESTS`], and the arguments with which it was rendered.
type Released = (&'static str, &'static [&'static str]);

const OLDEST: Released = ("controller.yaml", &[]);
const LATER: Released = ("coordinator.yaml", &["--set-json", r#"topics=[{"name":"orders"}]"#]);

/// The ConfigMap from which brokers of both releases run their probes and preStop hook.
const OLD_SCRIPTS: &str = "rocketmq-broker-config-controller";

const BROKER_PORT: u16 = 10911;
const REPLACED: Duration = Duration::from_mins(8);

fn run(stage: &mut Stage, measured: &mut Measured, (file, arguments): Released, helm: Option<&Helm>) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    let release = Release::prepared(world, NAMESPACE, arguments, |_| Ok(()))?;
    let old = fs::read_to_string(world.tools.project.join(MANIFESTS).join(file))?;
    match helm {
        Some(helm) => Assertion::Helm.holds_if(install(helm, &release, &old))?,
        None => Assertion::ApiServer.holds_if(release.apply(&objects_of(world, NAMESPACE, &old)?))?,
    }
    boot(&release, measured)?;
    faults::whole(&release, GROUP, 3)?;
    under_load(&release, "the manifests of today are applied", measured, || {
        let brokers = release.pods("broker").into_iter().map(OldBroker::new).collect();
        match helm {
            Some(helm) => Assertion::Helm.holds_if(upgrade(helm, &release))?,
            None => Assertion::ApiServer.holds_if(release.apply(&release.objects))?,
        }
        Assertion::Rollout.holds_if(await_replacement(brokers))
    })?;
    if release.topics_job().is_ok() {
        let (succeeded, log) = release.topics_are_made()?;
        Assertion::TopicSynced.check(succeeded, || log)?;
    }
    stage.end(&release)
}

/// Installs old manifests as a Helm release, from a chart that contains nothing else.
fn install(helm: &Helm, release: &Release, manifests: &str) -> Result<()> {
    let chart = release.world.scratch.folder("released-chart")?;
    fs::create_dir_all(chart.join("templates"))?;
    fs::write(chart.join("Chart.yaml"), "apiVersion: v2\nname: rocketmq\nversion: 0.0.1\n")?;
    fs::write(chart.join("manifests.yaml"), manifests)?;
    fs::write(chart.join("templates/all.yaml"), r#"{{ .Files.Get "manifests.yaml" }}"#)?;
    helm.done(&["install", Release::NAME, &chart.display().to_string(), "-n", NAMESPACE]).map(drop)
}

fn upgrade(helm: &Helm, release: &Release) -> Result<()> {
    let mut call = vec!["upgrade", Release::NAME, CHART, "-n", NAMESPACE];
    call.extend(release.arguments().iter().map(String::as_str));
    helm.rendered(&call)?;
    let kept = release.world.client().find(&format!("/api/v1/namespaces/{NAMESPACE}/configmaps/{OLD_SCRIPTS}"))?;
    ensure!(kept.is_none(), "Helm has not deleted ConfigMap {OLD_SCRIPTS}");
    Ok(())
}

/// A broker Pod from before the upgrade.
struct OldBroker {
    pod: Arc<Entry>,
    restarts: u32,
    /// Its role in its latest response.
    is_master: bool,
}

impl OldBroker {
    fn new(pod: Arc<Entry>) -> Self {
        Self { restarts: pod.view().restarts, pod, is_master: false }
    }

    /// Returns whether the Pod is gone. Fails if it is unhealthy before its deletion, or stops without a switchover.
    fn is_replaced(&mut self) -> Result<bool> {
        let (view, name) = (self.pod.view(), &self.pod.name);
        if self.pod.gone.load(Ordering::Relaxed) {
            ensure!(!self.is_master, "{name} stopped as the master, without a switchover");
            return Ok(true);
        }
        if self.pod.is_deleted() {
            let address = SocketAddr::new(view.address.context("a Pod without an address")?.into(), BROKER_PORT);
            // A broker that is shutting down no longer responds.
            if let Ok(answer) = Request::new(Code::HaStatus).send(address, Duration::from_secs(1)) {
                self.is_master = answer.body::<Value>()?["master"].as_bool().context("an HA status without a role")?;
            }
        } else {
            ensure!(view.is_ready, "{name} became unready before it was replaced");
            ensure!(view.restarts == self.restarts, "{name} restarted before it was replaced");
        }
        Ok(false)
    }
}

fn await_replacement(mut brokers: Vec<OldBroker>) -> Result<()> {
    wait_for("replacement of the old brokers", REPLACED, || {
        let replaced = brokers.iter_mut().map(OldBroker::is_replaced).collect::<Result<Vec<_>>>()?;
        Ok(replaced.iter().all(|is_replaced| *is_replaced).then_some(()))
    })
}
