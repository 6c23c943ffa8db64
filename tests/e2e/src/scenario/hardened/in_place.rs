//! Hardens a running release of the chart that already stores messages.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::stream::{self, Passes};
use super::{AS_IMAGE_USER, AS_ROOT};
use crate::helm::{Helm, objects_of};
use crate::process::{output, wait_for};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::audit::audit;
use crate::scenario::stage::{self, GROUP, Stage};
use crate::scenario::traffic::{From, Traffic};
use crate::scenario::{Extent, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "hardened-in-place",
    about: "a running third-party release is hardened: every server restarts, brokers keep their nodes, and no message \
            is lost",
    extent: Extent::All,
    tools: &[Tool::Helm],
    run,
};

const NAMESPACE: &str = "in-place";
const SPARED: &str = "spared";
const MESSAGES: u32 = 500;

/// Each of the three old brokers ignores SIGTERM for its 30 s grace period.
const ROLLED: &str = "--timeout=300s";

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    measured.notes.push(spared(stage)?);
    let world = &stage.world;
    let classic = stream::rendered(&Helm::three(world)?, NAMESPACE, AS_ROOT)?;
    let hardened = stream::post_rendered(world, &classic, Passes::All)?;
    world.create_open_namespace(NAMESPACE)?;
    Assertion::ApiServer.holds_if(stream::apply(world, &classic))?;
    let release = Release::of_others(world, NAMESPACE, objects_of(world, NAMESPACE, &classic)?);
    stage::boot(&release, measured)?;
    let client = Traffic::connect(&release, GROUP, &From::Inside)?;
    let sent = client.driver().send(client.topic(), MESSAGES, Duration::ZERO, Duration::from_mins(2))?;
    Assertion::InsideSends.check(sent.acknowledged == u64::from(MESSAGES), || sent.errors_text())?;
    harden(&release, &hardened, measured)?;
    let audit = audit(client.driver(), client.topic(), &[sent.file], Duration::from_mins(1))?;
    measured.note_account(&audit.account);
    Assertion::NothingLost.check(audit.account.lost.is_empty(), || audit.account.lost_text())?;
    world.clear_namespace(NAMESPACE)
}

/// Checks that hardening does not restart brokers whose store is ephemeral, and that sending continues.
///
/// Their image is from a private registry, their volume is not mounted at the store, and their config sets no store
/// path.
fn spared(stage: &Stage) -> Result<String> {
    let mut measured = Measured::default();
    let world = &stage.world;
    let chart = stream::rendered(&Helm::three(world)?, SPARED, AS_IMAGE_USER)?;
    let classic = chart
        .replace("image: apache/rocketmq:", "image: registry.example/mq/rocketmq:")
        .replace("    storePathRootDir=/home/rocketmq/store\n", "")
        .replace("mountPath: /home/rocketmq/store", "mountPath: /data");
    let hardened = stream::post_rendered(world, &classic, Passes::All)?;
    world.create_open_namespace(SPARED)?;
    Assertion::ApiServer.holds_if(stream::apply(world, &classic))?;
    let release = Release::of_others(world, SPARED, objects_of(world, SPARED, &classic)?);
    stage::boot(&release, &mut measured)?;
    let brokers = || release.pods("broker").iter().map(|pod| pod.uid.clone()).collect::<Vec<_>>();
    let before = brokers();
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    // Name servers restart. Clients keep their routes, but a slow machine causes pauses of its own.
    traffic.longest_gap = Duration::from_mins(1);
    traffic.flows()?;
    Assertion::ApiServer.holds_if(stream::apply(world, &hardened))?;
    let mut kubectl = world.kubectl();
    kubectl.args(["-n", SPARED, "rollout", "status", ROLLED, "statefulset/rocketmq-namesrv"]);
    Assertion::Ready.holds_if(output(&mut kubectl))?;
    Assertion::Unchanged.check(brokers() == before, || "brokers that lose their messages have restarted".to_owned())?;
    traffic.flows()?;
    traffic.settle(&mut measured)?;
    world.clear_namespace(SPARED)?;
    let [sent, lost] = [measured.acknowledged, measured.lost].map(Option::unwrap_or_default);
    let note = format!("three brokers that lose their messages did not restart: {sent} messages sent, {lost} lost");
    say(&note);
    Ok(note)
}

/// Applies the hardened manifests, and waits until every server Pod is replaced.
fn harden(release: &Release, hardened: &str, measured: &mut Measured) -> Result<()> {
    let world = &release.world;
    let all = || [release.pods("namesrv"), release.pods("broker")].concat();
    let before = all();
    let begin = Instant::now();
    Assertion::ApiServer.holds_if(stream::apply(world, hardened))?;
    for set in ["statefulset/rocketmq-namesrv", "statefulset/rocketmq-broker"] {
        let mut kubectl = world.kubectl();
        kubectl.args(["-n", NAMESPACE, "rollout", "status", ROLLED, set]);
        Assertion::Ready.holds_if(output(&mut kubectl))?;
    }
    Assertion::Ready.holds_if(wait_for("new servers", Duration::from_mins(1), || {
        let now = all();
        let is_new = now.iter().all(|pod| pod.view().is_running && before.iter().all(|old| old.uid != pod.uid));
        Ok((now.len() == before.len() && is_new).then_some(()))
    }))?;
    measured.notes.push(format!("hardened in {:.0} s", begin.elapsed().as_secs_f64()));
    faults::whole(release, GROUP, 3)?;
    for old in &before {
        let node = release.pod(&old.name)?.node.clone();
        let is_broker = old.name.starts_with(GROUP);
        Assertion::Placement.check(!is_broker || node == old.node, || format!("{} has moved to {node}", old.name))?;
        if let Some(ended) = world.kubelet.ended(&old.uid).filter(|_| is_broker) {
            let abort = if ended.left_abort { "an" } else { "no" };
            measured.notes.push(format!("{} ended with {} and {abort} abort file", ended.pod, ended.exit_code));
        }
    }
    Ok(())
}
