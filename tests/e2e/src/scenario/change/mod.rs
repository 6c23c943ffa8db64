//! Changes a cluster's values under load, and reports the observed effects next to the prediction of `rmq plan`.

mod failover;
mod rollout;

use anyhow::{Context, Result};
use serde_json::Value;

use super::apply::apply_collecting_rejections;
use super::harness::{BROKER_GROUP, Harness, await_groups};
use super::plan::Plan;
use super::traffic::{ClientKind, Traffic};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::manifest;
use crate::options::OnRejection;
use crate::process::capture_stdout;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "change",
    description: "changes a cluster from one values file to another under load: rollout, pause, loss and failover",
    tier: RunTier::Named,
    tools: &[ROCKETMQ_5],
    run,
};

const NAMESPACE: &str = "change";

/// Installs the old values file, changes to the new one under load, and records what happens.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let [old_arg, new_arg] = harness.inputs.change.clone().context("no files; call it by `change OLD NEW`")?;
    harness.delete_shared_cluster()?;
    let testbed = &harness.testbed;
    let old_file = old_arg.canonicalize().with_context(|| old_arg.display().to_string())?;
    let new_file = new_arg.canonicalize().with_context(|| new_arg.display().to_string())?;
    let plan = Plan::run(&testbed.tools, &[&old_file, &new_file], &[])?;
    measured.notes.push(format!("rmq plan: {}", plan.summary));
    let small_values = manifest::small_values_path(&testbed.tools).display().to_string();
    let prepare_release = |file: &std::path::Path| -> Result<Release> {
        // The user's values file comes last, so that it overrides the reduced resource sizes of the test cluster.
        let arguments = ["-f", &small_values, "-f", &file.display().to_string()];
        let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &arguments)?;
        let release = Release::from_objects(testbed, NAMESPACE, objects);
        release.create_volume_directories()?;
        Ok(release)
    };
    let old = prepare_release(&old_file)?;
    let new = prepare_release(&new_file)?;
    testbed.create_namespace_for(&[&old.objects[..], &new.objects].concat(), NAMESPACE)?;
    Assertion::ApiServer.label_error(old.apply(&old.objects))?;
    let groups: Vec<_> = old.objects.iter().filter(|object| manifest::is_broker_group(object)).collect();
    let names: Vec<&str> = groups.iter().filter_map(|group| group["metadata"]["name"].as_str()).collect();
    let first_group = groups.first().context("no brokers")?;
    await_groups(&old, &names, replica_count(first_group)?, measured)?;
    await_replicas_in_sync(&old)?;

    let mut traffic = Traffic::start(&old, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.await_acknowledgements()?;
    traffic.commit_idle_consumer_offset(BROKER_GROUP)?;
    let mut test = ValuesChangeTest { traffic, on_rejection: harness.inputs.on_rejection, notes: &mut measured.notes };
    let change_result = test.run(&old, &new);
    let verify_result = test.traffic.verify(measured);
    if let Some(redeliveries) = measured.given_again {
        measured.notes.push(format!("{redeliveries} messages were read twice"));
    }
    if let (Err(_), Err(error)) = (&change_result, &verify_result) {
        measured.notes.push(format!("also failed: {error:#}"));
    }
    change_result.and(verify_result)?;
    harness.delete_release(&old)
}

/// Tests a values change on a cluster under load. `notes` collects the observations for the report.
struct ValuesChangeTest<'a, 'b> {
    traffic: Traffic<'a>,
    on_rejection: OnRejection,
    notes: &'b mut Vec<String>,
}

impl ValuesChangeTest<'_, '_> {
    /// Applies the change and tests failover. A failed change is rolled back, so that the messages can be read.
    fn run(&mut self, old: &Release, new: &Release) -> Result<()> {
        match self.roll_out(new, "change") {
            Ok(broker_count) => failover::test_failover(new, &mut self.traffic, broker_count, self.notes),
            Err(error) => {
                if let Err(rollback_error) = self.roll_out(old, "rollback") {
                    self.notes.push(format!("rollback failed: {rollback_error:#}"));
                }
                Err(error)
            }
        }
    }

    /// Applies a release, and waits until its brokers are in sync and accept messages. Returns the number of brokers.
    /// `step` is `change` or `rollback`, and labels the notes.
    fn roll_out(&mut self, release: &Release, step: &str) -> Result<usize> {
        self.traffic.record_fault(&format!("the {step} is applied"))?;
        self.apply(release)?;
        // A stalled rollout is the inner `Err`. It is reported below, after the note on whether sending works.
        let rollout_result = rollout::watch_rollout(release)?;
        let send_result = self.traffic.await_acknowledgements();
        let rollout = match &rollout_result {
            Ok(took) => format!("finishes after {} s", took.as_secs()),
            Err(_) => "stalls".to_owned(),
        };
        let works = if send_result.is_ok() { "works" } else { "fails" };
        self.notes.push(format!("{step}: the rollout {rollout}; sending {works} afterwards"));
        Assertion::Rollout.label_error(rollout_result.map_err(anyhow::Error::msg))?;
        send_result?;
        await_replicas_in_sync(release)
    }

    /// Applies the objects and records rejections in `notes`. `on_rejection` decides what happens to a
    /// rejected StatefulSet.
    fn apply(&mut self, release: &Release) -> Result<()> {
        let client = release.testbed.client();
        for (name, reason) in apply_collecting_rejections(client, &release.objects)? {
            self.notes.push(format!("{name} is rejected: {reason}"));
            let is_match = |object: &&Value| object["kind"] == "StatefulSet" && manifest::display_name(object) == name;
            if self.on_rejection == OnRejection::Orphan
                && let Some(set) = release.objects.iter().find(is_match)
            {
                let mut kubectl = release.testbed.kubectl();
                kubectl.args(["-n", NAMESPACE, "delete", "statefulset", "--cascade=orphan"]);
                capture_stdout(kubectl.args(set["metadata"]["name"].as_str()))?;
                Assertion::ApiServer.label_error(client.apply(set))?;
                self.notes.push(format!("{name} is deleted with --cascade=orphan and created again"));
            }
        }
        self.notes.extend(client.take_warnings());
        Ok(())
    }
}

/// Waits until all replicas of the first broker group are registered and in sync, and returns their number.
fn await_replicas_in_sync(release: &Release) -> Result<usize> {
    let brokers = release.testbed.client().get("apps/v1", "StatefulSet", Some(&release.namespace), BROKER_GROUP)?;
    let broker_count = replica_count(&brokers)?;
    faults::await_healthy(release, BROKER_GROUP, broker_count).map(|()| broker_count)
}

/// Applies a change while a client produces and consumes, and waits until all rollouts are complete.
///
/// The messages are verified even if a rollout fails.
pub fn apply_under_load(
    release: &Release,
    description: &str,
    measured: &mut Measurements,
    change: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.await_acknowledgements()?;
    traffic.commit_idle_consumer_offset(BROKER_GROUP)?;
    traffic.record_fault(description)?;
    change()?;
    let rolled_out = Assertion::Rollout.label_error(faults::await_all_rollouts(release)).and_then(|()| {
        await_replicas_in_sync(release)?;
        traffic.await_acknowledgements()
    });
    let verified = traffic.verify(measured);
    rolled_out.and(verified)
}

fn replica_count(group: &Value) -> Result<usize> {
    let replicas = group["spec"]["replicas"].as_u64().context("a group without a number of members")?;
    Ok(usize::try_from(replicas)?)
}
