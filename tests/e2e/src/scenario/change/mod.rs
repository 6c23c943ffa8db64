//! Rehearses a change of values under load, and reports what happens beside what `rmq plan` predicts.

mod failover;
mod rollout;

use anyhow::{Context, Result};
use serde_json::Value;

use super::apply::refusals;
use super::planned::Plan;
use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest;
use crate::options::Rejected;
use crate::process::output;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "change",
    about: "changes a cluster from one values file to another under load: rollout, pause, loss and failover",
    extent: Extent::Named,
    tools: &[FIVE],
    run,
};

const NAMESPACE: &str = "change";

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let files = stage.given.change.clone().context("no files; call it by `change OLD NEW`")?;
    stage.spend()?;
    let world = &stage.world;
    let [old, new] = files.map(|file| file.canonicalize().with_context(|| file.display().to_string()));
    let files = [old?, new?];
    measured.notes.push(format!("rmq plan: {}", Plan::ask(&world.tools, &files, &[])?.summary));
    let small = manifest::small_values(&world.tools).display().to_string();
    let [old, new] = files.map(|file| {
        // The user's values override the test sizing.
        let arguments = ["-f", &small, "-f", &file.display().to_string()];
        let objects = manifest::render(&world.tools, Release::NAME, NAMESPACE, &arguments)?;
        let release = Release::of_others(world, NAMESPACE, objects);
        release.make_folders().map(|()| release)
    });
    let (old, new) = (old?, new?);
    world.create_namespace_for(&[&old.objects[..], &new.objects].concat(), NAMESPACE)?;
    Assertion::ApiServer.holds_if(old.apply(&old.objects))?;
    let groups: Vec<_> = old.objects.iter().filter(|object| manifest::is_broker_group(object)).collect();
    let names: Vec<&str> = groups.iter().filter_map(|group| group["metadata"]["name"].as_str()).collect();
    boot_groups(&old, &names, members(groups.first().context("no brokers")?)?, measured)?;
    in_sync(&old)?;

    let mut traffic = Traffic::start(&old, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    let mut rehearsal = Rehearsal { traffic, rejected: stage.given.rejected, notes: &mut measured.notes };
    let changed = rehearsal.run(&old, &new);
    let settled = rehearsal.traffic.settle(measured);
    measured.notes.extend(measured.given_again.map(|count| format!("{count} messages were read twice")));
    if let (Err(_), Err(error)) = (&changed, &settled) {
        measured.notes.push(format!("also failed: {error:#}"));
    }
    changed.and(settled)?;
    stage.end(&old)
}

/// A change in progress, and the facts that were observed so far.
struct Rehearsal<'a, 'b> {
    traffic: Traffic<'a>,
    rejected: Rejected,
    notes: &'b mut Vec<String>,
}

impl Rehearsal<'_, '_> {
    /// Applies the change and tests failover. A failed change is rolled back, so that the messages can be read.
    fn run(&mut self, old: &Release, new: &Release) -> Result<()> {
        match self.roll_out(new, "change") {
            Ok(members) => failover::test(new, &mut self.traffic, members, self.notes),
            Err(error) => {
                if let Err(error) = self.roll_out(old, "rollback") {
                    self.notes.push(format!("rollback failed: {error:#}"));
                }
                Err(error)
            }
        }
    }

    /// Applies a release and waits until its replicas are in sync and accept messages. Returns their number.
    fn roll_out(&mut self, release: &Release, step: &str) -> Result<usize> {
        self.traffic.fault(&format!("the {step} is applied"))?;
        self.apply(release)?;
        let followed = rollout::follow(release)?;
        let sending = self.traffic.flows();
        let rollout = match &followed {
            Ok(took) => format!("finishes after {} s", took.as_secs()),
            Err(_) => "stalls".to_owned(),
        };
        let works = if sending.is_ok() { "works" } else { "fails" };
        self.notes.push(format!("{step}: the rollout {rollout}; sending {works} afterwards"));
        Assertion::Rollout.holds_if(followed.map_err(anyhow::Error::msg))?;
        sending?;
        in_sync(release)
    }

    fn apply(&mut self, release: &Release) -> Result<()> {
        let client = release.world.client();
        for (name, reason) in refusals(client, &release.objects)? {
            self.notes.push(format!("{name} is rejected: {reason}"));
            let is_it = |object: &&Value| object["kind"] == "StatefulSet" && manifest::called(object) == name;
            if let (Rejected::Orphan, Some(set)) = (self.rejected, release.objects.iter().find(is_it)) {
                let mut kubectl = release.world.kubectl();
                kubectl.args(["-n", NAMESPACE, "delete", "statefulset", "--cascade=orphan"]);
                output(kubectl.args(set["metadata"]["name"].as_str()))?;
                Assertion::ApiServer.holds_if(client.apply(set))?;
                self.notes.push(format!("{name} is deleted with --cascade=orphan and created again"));
            }
        }
        self.notes.extend(client.take_warnings());
        Ok(())
    }
}

/// Waits until all replicas of the first broker group are registered and in sync, and returns their number.
fn in_sync(release: &Release) -> Result<usize> {
    let brokers = release.world.client().get("apps/v1", "StatefulSet", Some(&release.namespace), GROUP)?;
    let members = members(&brokers)?;
    faults::whole(release, GROUP, members).map(|()| members)
}

/// Applies a change while a client produces and consumes, and waits until all rollouts are complete.
///
/// The messages are verified even if a rollout fails.
pub fn under_load(
    release: &Release,
    what: &str,
    measured: &mut Measured,
    change: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.position_is_left(GROUP)?;
    traffic.fault(what)?;
    change()?;
    let rolled_out = Assertion::Rollout.holds_if(faults::all_rolled_out(release)).and_then(|()| {
        in_sync(release)?;
        traffic.flows()
    });
    rolled_out.and(traffic.settle(measured))
}

fn members(group: &Value) -> Result<usize> {
    let replicas = group["spec"]["replicas"].as_u64().context("a group without a number of members")?;
    Ok(usize::try_from(replicas)?)
}
