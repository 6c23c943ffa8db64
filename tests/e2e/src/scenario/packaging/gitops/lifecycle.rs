//! Takes a cluster without `protectClaims` through every documented change, under load and with self-healing.

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::argo_cd::ArgoCd;
use super::flux::Flux;
use super::objects::{self, Uids};
use super::repository::{Build, EARLIER_AGENT, Format, Repository};
use super::{Deployer, PAGE, REACTION_TIMEOUT, SYNC_TIMEOUT, await_object, contains};
use crate::manifest::small_values_path;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, check_smoke_test};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{BROKERS_PER_GROUP, Testbed};
use crate::tools::Tool;

pub const ARGO_CD: Scenario = Scenario {
    name: "argo-cd",
    description: "Argo CD with annotation tracking keeps every PVC and message through each change of its guide",
    tools: &[ROCKETMQ_5, Tool::ArgoCd],
    run: run_argo_cd,
};

pub const HELM_RELEASE: Scenario = Scenario {
    name: "flux-helm-release",
    description: "like `argo-cd`, with Flux and the exported chart",
    tools: &[ROCKETMQ_5, Tool::Flux],
    run: |harness, measured| run_flux(harness, measured, Format::Chart),
};

pub const KUSTOMIZATION: Scenario = Scenario {
    name: "flux-kustomization",
    description: "like `argo-cd`, with Flux and committed manifests",
    run: |harness, measured| run_flux(harness, measured, Format::Manifests),
    ..HELM_RELEASE
};

pub(super) const VOLUME_GUIDE: &str = "docs/guides/grow-volume.md";
const GROUPS_GUIDE: &str = "docs/guides/groups.md";

/// The line that the changelog adds to the values of a cluster that runs without `protectClaims`.
pub(super) const UNPROTECTED: &str = "protectClaims: false\n";

const BAD_OPTION: &str = "-XX:+NoSuchOption";

fn run_argo_cd(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, PAGE)?;
    let repository = Repository::new(&guide, Format::Manifests)?;
    let argo_cd = ArgoCd::start(&repository)?;
    guide.run_steps(&["annotation-tracking"])?;
    ensure!(argo_cd.tracking_method()? == "annotation", "the guide's check does not show the tracking method");

    let mut lifecycle = Lifecycle::install(&repository, &argo_cd)?;
    Assertion::Commands.check(!argo_cd.is_warned()?, || "RMQ069 appears with annotation tracking".to_owned())?;
    lifecycle.run(measured)?;
    drop(argo_cd);
    harness.testbed.delete_namespaces()
}

fn run_flux(harness: &mut Harness, measured: &mut Measurements, format: Format) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, PAGE)?;
    let repository = Repository::new(&guide, format)?;
    let flux = Flux::start(&repository)?;
    Lifecycle::install(&repository, &flux)?.run(measured)?;
    // The source has a finalizer, so its controller must still run.
    harness.testbed.delete_namespaces()
}

/// Returns the values of a small cluster without `protectClaims`. The testbed cannot run RocketMQ Dashboard.
pub(super) fn small_values(testbed: &Testbed, groups: u32) -> Result<String> {
    let small = fs::read_to_string(small_values_path(&testbed.tools))?;
    let sections = format!("\nconsole: {{enabled: false}}\ntopics: [{{name: orders}}]\nbroker:\n  groups: {groups}\n");
    Ok(small.replacen("\nbroker:\n", &sections, 1) + UNPROTECTED)
}

/// Adds the guide's larger volume size to these values.
pub(super) fn with_larger_volumes(guide: &GuideSession, values: &str) -> Result<String> {
    Ok(values.replacen("broker:\n", &guide.shell.read_code_block(VOLUME_GUIDE, "step: size")?, 1))
}

/// Returns the guide's commands that expand the PVCs of a broker group, and orphan its Pods.
pub(super) fn expansion_commands(guide: &GuideSession, group: &str) -> Result<String> {
    let commands = guide.shell.read_code_block(VOLUME_GUIDE, "step: grow")?;
    Ok(commands.split_inclusive('\n').take(2).collect::<String>().replace(BROKER_GROUP, group))
}

struct Lifecycle<'a> {
    repository: &'a Repository<'a>,
    deployer: &'a dyn Deployer,
    /// The committed values.
    values: String,
    claims: Uids,
}

impl<'a> Lifecycle<'a> {
    fn install(repository: &'a Repository, deployer: &'a dyn Deployer) -> Result<Self> {
        let testbed = repository.guide.shell.testbed;
        let values = small_values(testbed, 2)?;
        testbed.create_namespace(NAMESPACE)?;
        repository.push(&values, Build::Earlier)?;
        deployer.install()?;
        deployer.await_synced()?;

        let release = repository.guide.write_values(&values)?;
        for group in BROKER_GROUPS {
            faults::await_healthy(&release, group, BROKERS_PER_GROUP)?;
        }
        check_smoke_test(&release)?;
        Ok(Self { repository, deployer, values, claims: objects::claims(testbed)? })
    }

    fn run(&mut self, measured: &mut Measurements) -> Result<()> {
        let release = self.repository.guide.write_values(&self.values)?;
        let secrets = objects::generated_secrets(self.testbed())?;
        let mut traffic = Traffic::start_in_cluster(&release)?;

        traffic.record_fault("the agent is upgraded while a broker is evicted")?;
        self.upgrade_agent(&release)?;
        self.check_settled(&traffic)?;

        traffic.record_fault("the volumes grow")?;
        self.expand_volumes(&release)?;
        self.check_settled(&traffic)?;

        traffic.record_fault("a group is removed")?;
        self.remove_group()?;
        self.check_settled(&traffic)?;

        traffic.record_fault("a bad setting is reverted")?;
        self.revert_bad_setting(&release)?;
        self.check_self_healing()?;
        self.check_settled(&traffic)?;
        traffic.verify(measured)?;

        log_progress("the tool's object is deleted");
        self.deployer.delete()?;
        objects::await_no_pods(self.testbed())?;
        objects::ensure_secrets(self.testbed(), &secrets)?;
        measured.notes.push(format!("{} PVCs kept their UIDs", self.claims.len()));
        objects::ensure_claims(self.testbed(), &self.claims)
    }

    fn testbed(&self) -> &'a Testbed {
        self.repository.guide.shell.testbed
    }

    fn push(&self, values: &str) -> Result<()> {
        self.repository.push(values, Build::Current)?;
        self.deployer.notify()
    }

    fn check_settled(&self, traffic: &Traffic) -> Result<()> {
        self.deployer.await_synced()?;
        traffic.await_acknowledgements()?;
        Assertion::Unchanged.check(!self.deployer.finds_drift()?, || "the tool still changes objects".to_owned())?;
        objects::ensure_claims(self.testbed(), &self.claims)
    }

    /// Evicts a broker of the second group, once the first group has the new agent. Under Argo CD, the replacement
    /// still mounts the earlier one.
    fn upgrade_agent(&self, release: &Release) -> Result<()> {
        let evicted = release.pod("rocketmq-broker-g1-0")?;
        self.push(&self.values)?;
        self.await_brokers("new agent", |template| !contains(template, EARLIER_AGENT))?;

        let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": evicted.name}});
        let path = format!("/api/v1/namespaces/{NAMESPACE}/pods/{}/eviction", evicted.name);
        let command = format!("kubectl create --raw {path} -f - <<< '{eviction}'");
        wait_for("eviction that the budget allows", SYNC_TIMEOUT, || {
            std::thread::sleep(Duration::from_secs(2));
            objects::check_mounts(self.testbed())?;
            Ok(self.repository.guide.shell.run(&command, EXIT_SUCCESS).ok())
        })?;
        objects::await_agent_replaced(self.testbed())
    }

    fn expand_volumes(&mut self, release: &Release) -> Result<()> {
        let guide = self.repository.guide;
        let restart_counts = faults::pod_restart_counts(release);
        self.values = with_larger_volumes(guide, &self.values)?;
        self.push(&self.values)?;
        self.deployer.retry_after(&|| {
            for group in BROKER_GROUPS {
                guide.shell.run_commands(VOLUME_GUIDE, &expansion_commands(guide, group)?)?;
            }
            Ok(())
        })?;

        guide.run_edited(VOLUME_GUIDE, "over", &[])?;
        self.deployer.await_synced()?;
        faults::await_all_rollouts(release)?;
        faults::ensure_no_restart(release, &restart_counts)
    }

    /// Argo CD prunes a removed group's PVCs only at the next commit, if it tracks them.
    fn remove_group(&mut self) -> Result<()> {
        self.repository.guide.run_edited(GROUPS_GUIDE, "close", &[])?;
        self.values = self.values.replace("groups: 2", "groups: 1");
        self.push(&self.values)?;
        self.deployer.confirm_removal()?;
        self.deployer.await_synced()?;
        wait_for("end of the removed group", REACTION_TIMEOUT, || {
            let pods = self.testbed().kubelet.pods(NAMESPACE);
            Ok(pods.iter().all(|pod| !pod.name.starts_with(BROKER_GROUPS[1])).then_some(()))
        })?;

        self.repository.push_empty_commit()?;
        self.deployer.notify()
    }

    fn revert_bad_setting(&self, release: &Release) -> Result<()> {
        let last_broker = release.pod("rocketmq-broker-2")?;
        let direct = "direct: 512Mi\n    options: [";
        self.push(&self.values.replace(direct, &format!("{direct}\"{BAD_OPTION}\", ")))?;
        let broken = wait_for("broker that fails to start", SYNC_TIMEOUT, || {
            let pod = release.pod(&last_broker.name).ok();
            Ok(pod.filter(|pod| pod.uid != last_broker.uid && pod.snapshot().restarts > 0))
        })?;

        self.repository.revert()?;
        self.deployer.notify()?;
        self.deployer.end_blocked_sync()?;
        self.await_brokers("reverted StatefulSet", |template| !contains(template, BAD_OPTION))?;

        // docs/guides/pods.md says to delete the Pod if it still runs the faulty revision.
        if release.pod(&broken.name).is_ok_and(|pod| pod.uid == broken.uid && !pod.is_deleted()) {
            log_progress("deleting the stuck Pod");
            self.testbed().client().delete(&broken.object_reference(), &json!({}))?;
        }
        self.deployer.await_synced()?;
        faults::await_full_group(release)
    }

    /// Shows that the tool corrects drift, and that `finds_drift` can return true.
    fn check_self_healing(&self) -> Result<()> {
        let client = self.testbed().client();
        let path = format!("/apis/policy/v1/namespaces/{NAMESPACE}/poddisruptionbudgets/rocketmq-namesrv");
        client.delete(&client.find(&path)?.context("no PodDisruptionBudget")?, &json!({}))?;
        ensure!(self.deployer.finds_drift()?, "the tool does not notice a deleted object");
        await_object(self.testbed(), &path, "recreated object", REACTION_TIMEOUT, |budget| !budget.is_null())
    }

    /// Waits until the Pod template of the first broker group satisfies `condition`.
    fn await_brokers(&self, description: &str, condition: fn(&serde_json::Value) -> bool) -> Result<()> {
        let path = format!("/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/{BROKER_GROUP}");
        await_object(self.testbed(), &path, description, REACTION_TIMEOUT, |set| condition(&set["spec"]["template"]))
    }
}
