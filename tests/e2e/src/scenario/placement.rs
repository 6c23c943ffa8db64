//! Broker scheduling: one broker per node, Pending Pods if there are too few nodes, and node drains.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario, faults};
use crate::manifest;
use crate::process::{output, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::world::{NODES, World};

pub const TOO_MANY: Scenario = Scenario {
    name: "five-members",
    about: "five brokers on three nodes: rmq warns about two Pods, and exactly two stay Pending",
    extent: Extent::All,
    tools: &[],
    run: too_many,
};

pub const DRAIN: Scenario = Scenario {
    name: "drain",
    about: "kubectl drain evicts one node's Pods, and the PodDisruptionBudget blocks the drain of a second node",
    extent: Extent::All,
    tools: &[],
    run: drain,
};

/// Checks that broker `i` runs on node `i`, which has its volume and its advertised address.
pub fn pinned(release: &Release) -> Result<()> {
    for (member, (node, _)) in NODES.iter().enumerate() {
        let pod = release.pod(&format!("{GROUP}-{member}"))?;
        Assertion::Placement
            .check(pod.node == *node, || format!("{} runs on {}, not on {node}", pod.name, pod.node))?;
    }
    Ok(())
}

fn too_many(stage: &mut Stage, _: &mut Measured) -> Result<()> {
    let values = ["-f", "tests/e2e/values/five-members.yaml"];
    let warned = manifest::findings(&stage.world.tools, &values)?;
    let names_both = warned.contains("RMQ310") && ["broker-3", "broker-4"].iter().all(|name| warned.contains(name));
    Assertion::Placement.check(names_both, || format!("rmq does not warn of both Pods:\n{warned}"))?;
    let release = Release::install(&stage.world, "five", &values)?;
    let waiting = wait_for("three running brokers and two that wait", Duration::from_mins(1), || {
        let waiting = reasons_to_wait(&release)?;
        Ok((release.pods("broker").len() == 3 && waiting.len() == 2).then_some(waiting))
    });
    for reason in Assertion::Placement.holds_if(waiting)? {
        let is_known = reason.contains("3 node(s) didn't match pod anti-affinity rules");
        Assertion::Placement.check(is_known, || format!("the scheduler says: {reason}"))?;
    }
    stage.end(&release)
}

/// Returns the scheduler's message for each unscheduled broker.
pub fn reasons_to_wait(release: &Release) -> Result<Vec<String>> {
    let pods = release.world.client().list("v1", "Pod", Some(&release.namespace))?;
    let brokers =
        pods.iter().filter(|pod| pod["metadata"]["name"].as_str().is_some_and(|name| name.starts_with(GROUP)));
    Ok(brokers.filter(|pod| pod["spec"]["nodeName"].is_null()).filter_map(reason).collect())
}

fn reason(pod: &Value) -> Option<String> {
    let conditions = pod["status"]["conditions"].as_array()?;
    let scheduled = conditions.iter().find(|condition| condition["type"] == "PodScheduled")?;
    scheduled["message"].as_str().map(str::to_owned)
}

fn drain(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    traffic.flows()?;
    drain_nodes(release, &mut traffic)?;
    traffic.settle(measured)
}

/// Drains the master's node, checks that a second node cannot be drained, and uncordons both.
pub fn drain_nodes(release: &Release, traffic: &mut Traffic<'_>) -> Result<()> {
    let (world, (_, master)) = (&release.world, faults::leader(release, GROUP)?);
    let first = master.node.as_str();
    let (second, _) = NODES.into_iter().find(|(node, _)| *node != first).context("only one node")?;
    traffic.fault(&format!("drain of {first}, which has the master"))?;
    Assertion::Placement.holds_if(kubectl_drain(world, first, "120s"))?;
    traffic.flows()?;
    let refused = kubectl_drain(world, second, "10s").err().map(|error| format!("{error:#}")).unwrap_or_default();
    let by_budget = refused.contains("would violate the pod's disruption budget");
    Assertion::Placement.check(by_budget, || format!("the drain of a second node was not refused: {refused}"))?;
    traffic.flows()?;
    world.cordon(first, false)?;
    world.cordon(second, false)?;
    faults::whole(release, GROUP, 3)?;
    pinned(release)
}

/// Runs `kubectl drain` on a node.
pub fn kubectl_drain(world: &World, node: &str, timeout: &str) -> Result<()> {
    let mut kubectl = world.kubectl();
    kubectl.args(["drain", node, "--delete-emptydir-data", &format!("--timeout={timeout}")]);
    let said = output(&mut kubectl).with_context(|| format!("draining {node}"))?;
    ensure!(!said.is_empty(), "kubectl drain says nothing");
    Ok(())
}
