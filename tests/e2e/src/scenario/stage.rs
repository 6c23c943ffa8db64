//! The context of all scenarios: the testbed and the shared RocketMQ cluster.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use super::{evidence, faults, services};
use crate::options::Given;
use crate::plane::Rollouts;
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{Measured, Seconds};
use crate::tools::Tools;
use crate::world::World;

/// The values of the shared cluster. Local volumes keep each broker on the node whose address it advertises (RMQ501).
pub const THREE_NODES: &[&str] = &["-f", "examples/three-nodes.yaml", "--set", "broker.persistence.type=local"];

/// Additional values for controller mode on RocketMQ 5, which has no exporter.
pub const WITH_CONTROLLERS: [&str; 2] = ["--set", "mode=controller,version=5.5.0,metrics.exporter=null"];

/// The name of the first broker group.
pub const GROUP: &str = "rocketmq-broker";

/// The time for a cluster to become writable. One cluster needs 20 s, but several may share two cores.
const BOOT: Duration = Duration::from_mins(4);

/// The RocketMQ cluster that scenarios reuse.
struct Shared {
    release: Release,
    is_five: bool,
}

/// The state that the scenarios of a run share.
pub struct Stage {
    pub world: Arc<World>,
    shared: Option<Shared>,
    /// Whether the current scenario needs the shared cluster in controller mode, on RocketMQ 5.
    pub shares_five: bool,
    /// The inputs from the command line.
    pub given: Given,
    /// The directory for the logs of failed scenarios.
    keep_logs: PathBuf,
}

impl Stage {
    /// Creates a harness that copies the logs of failed scenarios to `failure_logs`.
    pub fn new(world: World, given: Given, keep_logs: PathBuf) -> Self {
        Self { world: Arc::new(world), shared: None, shares_five: false, given, keep_logs }
    }

    /// Returns the shared cluster (examples/three-nodes.yaml) once it is healthy, and installs it if necessary.
    pub fn three_nodes(&mut self, measured: &mut Measured) -> Result<&Release> {
        let is_five = self.shares_five;
        if self.shared.as_ref().is_some_and(|shared| shared.is_five != is_five) {
            self.spend()?;
        }
        let is_new = self.shared.is_none();
        if is_new {
            let more: &[&str] = if is_five { &WITH_CONTROLLERS } else { &[] };
            let release = Release::install(&self.world, "mq", &[THREE_NODES, more].concat());
            self.shared = Some(Shared { release: Assertion::ApiServer.holds_if(release)?, is_five });
        }
        let release = &self.shared.as_ref().context("no shared cluster")?.release;
        if is_new {
            boot(release, measured)?;
        } else {
            faults::whole(release, GROUP, 3)?;
        }
        Ok(release)
    }

    /// Replaces the shared cluster with a single-group cluster for one scenario, and waits until it is ready.
    pub fn own(&mut self, namespace: &str, arguments: &[&str], measured: &mut Measured) -> Result<Release> {
        self.spend()?;
        let release = Assertion::ApiServer.holds_if(Release::install(&self.world, namespace, arguments))?;
        boot(&release, measured)?;
        Ok(release)
    }

    /// Deletes a release with its namespace.
    pub fn end(&self, release: &Release) -> Result<()> {
        self.world.delete_namespace(&release.namespace)
    }

    /// Deletes the shared cluster. The next scenario that needs it installs a new one.
    pub fn spend(&mut self) -> Result<()> {
        match self.shared.take() {
            Some(shared) => self.world.delete_namespace(&shared.release.namespace),
            None => Ok(()),
        }
    }

    /// Fails if a component of the testbed has failed.
    pub fn check(&self) -> Result<()> {
        Assertion::Kubelet.holds_if(self.world.check())
    }

    /// Records the kubelet's events and memory measurements for a scenario.
    pub fn note(&self, measured: &mut Measured) {
        measured.notes.extend(self.world.kubelet.take_notes());
        for ended in self.world.kubelet.take_history().into_iter().filter(|ended| ended.peak_memory > 0) {
            measured.note_memory(&ended.pod, ended.peak_memory / 1024);
        }
        for pod in self.shared.iter().flat_map(|shared| self.world.kubelet.pods(&shared.release.namespace)) {
            if pod.peak_memory() > 0 {
                measured.note_memory(&pod.name, pod.peak_memory() / 1024);
            }
        }
    }

    /// Saves the logs of a failed scenario, restores the nodes and deletes all test namespaces.
    pub fn abandon(&mut self, scenario: &str) {
        evidence::tell(&self.world);
        evidence::keep(&self.world, &self.keep_logs.join(scenario));
        self.shared = None;
        let Tools { kubernetes, .. } = &self.world.tools;
        let restored = self.world.restore_nodes().and_then(|()| self.world.plane.roll_out(kubernetes, Rollouts::Usual));
        let cleared = restored.and_then(|()| self.world.delete_namespaces());
        if let Err(error) = cleared {
            say(&format!("what the scenario has left cannot be cleared away: {error:#}"));
        }
    }
}

/// Waits until a cluster with one group of three brokers is ready, and records the startup time.
pub fn boot(release: &Release, measured: &mut Measured) -> Result<()> {
    boot_groups(release, &[GROUP], 3, measured)
}

/// Waits until each group has `members` brokers including a master, and all Pods are ready.
pub fn boot_groups(release: &Release, groups: &[&str], members: usize, measured: &mut Measured) -> Result<()> {
    let brokers = groups.len() * members;
    let running = wait_for("running name servers and brokers", BOOT, || {
        release.world.kubelet.check()?;
        let up = |component: &str| release.pods(component).iter().filter(|pod| pod.view().is_running).count();
        Ok((up("namesrv") > 0 && up("broker") >= brokers).then_some(()))
    });
    Assertion::Boot.holds_if(running)?;
    for group in groups {
        let found = release.cluster(|cluster| cluster.wait_for_members(group, members, left(release.applied)));
        Assertion::OneLeader.holds_if(found)?;
    }
    measured.one_leader = Some(Seconds::from(release.applied.elapsed()));
    let ready = wait_for("ready Pods", left(release.applied), || {
        release.world.kubelet.check()?;
        let pods: Vec<_> = ["namesrv", "controller", "broker"].iter().flat_map(|part| release.pods(part)).collect();
        Ok(pods.iter().all(|pod| pod.view().is_ready).then_some(()))
    });
    Assertion::Ready.holds_if(ready)?;
    Assertion::Services.holds_if(services::lead_home(release))?;
    measured.boot = Some(Seconds::from(release.applied.elapsed()));
    Ok(())
}

/// Fails unless the smoke test sends a message and reads it back.
pub fn message_is_read(release: &Release) -> Result<()> {
    let (succeeded, log) = release.smoke_test(&[])?;
    Assertion::SmokeTest.check(succeeded, || log)
}

fn left(since: Instant) -> Duration {
    BOOT.saturating_sub(since.elapsed()).max(Duration::from_secs(5))
}
