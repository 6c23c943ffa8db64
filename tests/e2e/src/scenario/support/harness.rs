//! The state that all scenarios share: the test Kubernetes cluster (the testbed) and a reusable RocketMQ cluster.

use std::path::PathBuf;
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use crate::control_plane::RolloutBehaviour;
use crate::network::dns::CorefileAdditions;
use crate::options::ScenarioInputs;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{Measurements, Seconds};
use crate::scenario::{SharedMode, diagnostics, faults, services};
use crate::testbed::{BROKERS_PER_GROUP, Testbed};

/// The values of the shared cluster. Local volumes keep each broker on the node whose address it advertises (RMQ501).
pub const THREE_NODES_ARGS: &[&str] = &["-f", "examples/three-nodes.yaml", "--set", "broker.persistence.type=local"];

/// Additional values for controller mode on RocketMQ 5, which has the default ACL and no exporter.
pub const CONTROLLER_MODE_ARGS: [&str; 2] = ["--set", "mode=controller,version=5.5.0,metrics.exporter=null,acl=null"];

/// The `--set` value for a cluster without ACL. RocketMQ 4.9 needs it.
pub const OPEN: &str = "acl.enabled=false";

/// Returns the `--set` value that selects a mode. `dledger` runs RocketMQ 4.9, so that cluster is open.
pub fn mode_settings(mode: &str) -> String {
    if mode == "dledger" { format!("mode={mode},{OPEN}") } else { format!("mode={mode}") }
}

/// The name of the first broker group.
pub const BROKER_GROUP: &str = "rocketmq-broker";

/// How long to wait for a cluster to become writable. One cluster needs 20 s, but several clusters may share two cores.
const BOOT_TIMEOUT: Duration = Duration::from_mins(4);

/// The state that the scenarios of a run share.
pub struct Harness {
    pub testbed: Arc<Testbed>,
    shared: Option<Release>,
    /// The mode of the cluster that the current scenario shares.
    shared_mode: Option<SharedMode>,
    /// The repairs that the current scenario removes on purpose. Any other missing repair fails it.
    pub removed_repairs: Vec<&'static str>,
    /// The inputs from the command line.
    pub inputs: ScenarioInputs,
    /// The directory for the logs of failed scenarios.
    failure_logs: PathBuf,
}

impl Harness {
    /// Creates a harness that copies the logs of failed scenarios to `failure_logs`.
    pub fn new(testbed: Testbed, inputs: ScenarioInputs, failure_logs: PathBuf) -> Self {
        let testbed = Arc::new(testbed);
        Self { testbed, shared: None, shared_mode: None, removed_repairs: Vec::new(), inputs, failure_logs }
    }

    /// Starts a scenario. Deletes the shared cluster unless the scenario shares one in the same mode.
    pub fn prepare_for(&mut self, mode: Option<SharedMode>) -> Result<()> {
        self.removed_repairs.clear();
        if std::mem::replace(&mut self.shared_mode, mode) == mode { Ok(()) } else { self.delete_shared_cluster() }
    }

    /// Installs the shared cluster from examples/three-nodes.yaml if necessary, and returns it once it is healthy.
    pub fn shared_cluster(&mut self, measured: &mut Measurements) -> Result<&Release> {
        let mode = self.shared_mode.context("add `.sharing(MODE)` to the scenario's row")?;
        let is_new = self.shared.is_none();
        if is_new {
            let extra_args: &[&str] = if mode == SharedMode::Controller { &CONTROLLER_MODE_ARGS } else { &[] };
            let release = Release::install(&self.testbed, "mq", &[THREE_NODES_ARGS, extra_args].concat());
            self.shared = Some(Assertion::ApiServer.label_error(release)?);
        }
        let release = self.shared.as_ref().context("no shared cluster")?;
        if is_new {
            await_cluster_ready(release, measured)?;
        } else {
            faults::await_full_group(release)?;
        }
        Ok(release)
    }

    /// Replaces the shared cluster with a single-group cluster for one scenario, and waits until it is ready.
    pub fn install_dedicated_cluster(
        &mut self,
        namespace: &str,
        arguments: &[&str],
        measured: &mut Measurements,
    ) -> Result<Release> {
        self.delete_shared_cluster()?;
        let release = Assertion::ApiServer.label_error(Release::install(&self.testbed, namespace, arguments))?;
        await_cluster_ready(&release, measured)?;
        Ok(release)
    }

    /// Runs `test` while the cluster DNS caches records as long as in production.
    pub fn with_default_dns_cache(&self, test: impl FnOnce(&Self) -> Result<()>) -> Result<()> {
        self.set_dns(&CorefileAdditions { has_default_cache: true, ..CorefileAdditions::default() })?;
        let result = test(self);
        result.and(self.set_dns(&CorefileAdditions::default()))
    }

    fn set_dns(&self, additions: &CorefileAdditions) -> Result<()> {
        self.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).set_additions(additions)
    }

    /// Deletes a release with its namespace.
    pub fn delete_release(&self, release: &Release) -> Result<()> {
        self.testbed.delete_namespace(&release.namespace)
    }

    /// Deletes the shared cluster. The next scenario that needs it installs a new one.
    pub fn delete_shared_cluster(&mut self) -> Result<()> {
        match self.shared.take() {
            Some(shared) => self.testbed.delete_namespace(&shared.namespace),
            None => Ok(()),
        }
    }

    /// Fails if a component of the testbed has failed.
    pub fn check_testbed_health(&self) -> Result<()> {
        Assertion::Kubelet.label_error(self.testbed.ensure_healthy())
    }

    /// Records the kubelet's events and each Pod's peak memory for a scenario. The kubelet measures in KiB, and the
    /// report uses MiB. A peak of 0 was not measured, and is omitted.
    pub fn record_kubelet_data(&self, measured: &mut Measurements) {
        measured.notes.extend(self.testbed.kubelet.take_events());
        for termination in self.testbed.kubelet.take_terminations() {
            if termination.peak_memory > 0 {
                measured.record_memory(&termination.pod, termination.peak_memory / 1024);
            }
        }
        let Some(shared) = &self.shared else { return };
        for pod in self.testbed.kubelet.pods(&shared.namespace) {
            if pod.peak_memory() > 0 {
                measured.record_memory(&pod.name, pod.peak_memory() / 1024);
            }
        }
    }

    /// Saves the logs of a failed scenario, restores the nodes and deletes all test namespaces.
    pub fn clean_up_after_failure(&mut self, scenario: &str) {
        diagnostics::print_summary(&self.testbed);
        diagnostics::save_logs(&self.testbed, &self.failure_logs.join(scenario));
        self.shared = None;
        if let Err(error) = self.reset_testbed() {
            log_progress(&format!("what the scenario has left cannot be cleared away: {error:#}"));
        }
    }

    fn reset_testbed(&self) -> Result<()> {
        let bin_dir = &self.testbed.tools.kubernetes;
        self.testbed.restore_nodes()?;
        self.testbed.control_plane.set_rollout_behaviour(bin_dir, RolloutBehaviour::Current)?;
        self.testbed.delete_namespaces()
    }
}

/// Waits until a cluster with one group of three brokers is ready, and records the startup time.
pub fn await_cluster_ready(release: &Release, measured: &mut Measurements) -> Result<()> {
    await_groups(release, &[BROKER_GROUP], BROKERS_PER_GROUP, measured)
}

/// Waits until each group has `broker_count` brokers including a master, and all Pods are ready.
pub fn await_groups(
    release: &Release,
    groups: &[&str],
    broker_count: usize,
    measured: &mut Measurements,
) -> Result<()> {
    let total_brokers = groups.len() * broker_count;
    let running = wait_for("running name servers and brokers", BOOT_TIMEOUT, || {
        release.testbed.kubelet.ensure_no_failures()?;
        let running_count =
            |component: &str| release.pods(component).iter().filter(|pod| pod.snapshot().is_running).count();
        Ok((running_count("namesrv") > 0 && running_count("broker") >= total_brokers).then_some(()))
    });
    Assertion::Boot.label_error(running)?;
    for group in groups {
        let result = release.with_admin_client(|cluster| {
            cluster.wait_for_brokers(group, broker_count, remaining_boot_time(release.applied))
        });
        Assertion::OneMaster.label_error(result)?;
    }
    // Record the time until every group has its master (`one_leader`), and below until all Pods are ready (`boot`).
    measured.one_leader = Some(Seconds::from(release.applied.elapsed()));
    let ready = wait_for("ready Pods", remaining_boot_time(release.applied), || {
        release.testbed.kubelet.ensure_no_failures()?;
        let pods: Vec<_> = ["namesrv", "controller", "broker", "acl-sync"]
            .iter()
            .flat_map(|component| release.pods(component))
            .collect();
        Ok(pods.iter().all(|pod| pod.snapshot().is_ready).then_some(()))
    });
    Assertion::Ready.label_error(ready)?;
    Assertion::Services.label_error(services::check_pod_services(release))?;
    measured.boot = Some(Seconds::from(release.applied.elapsed()));
    Ok(())
}

/// Logs `text`, and adds it to the scenario's report.
pub fn log_note(measured: &mut Measurements, text: String) {
    log_progress(&text);
    measured.notes.push(text);
}

/// Fails unless the smoke test sends a message and reads it back.
pub fn check_smoke_test(release: &Release) -> Result<()> {
    let (succeeded, log) = release.run_smoke_test(&[])?;
    Assertion::SmokeTest.check(succeeded, || log)
}

/// Returns how much of `BOOT_TIMEOUT` is left if it started at `since`. The result is at least 5 s.
fn remaining_boot_time(since: Instant) -> Duration {
    BOOT_TIMEOUT.saturating_sub(since.elapsed()).max(Duration::from_secs(5))
}
