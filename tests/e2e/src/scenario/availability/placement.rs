//! Broker scheduling: one broker per node, Pending Pods if there are too few nodes, and node drains.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::manifest;
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{NODES, Testbed};

pub const MORE_BROKERS_THAN_NODES: Scenario = Scenario {
    name: "five-members",
    description: "five brokers on three nodes: rmq warns about two Pods, and exactly two stay Pending",
    tools: &[ROCKETMQ_5],
    run: check_excess_brokers_pending,
};

pub const DRAIN: Scenario = Scenario {
    name: "drain",
    description: "kubectl drain evicts one node's Pods, and the PodDisruptionBudget blocks the drain of a second node",
    tools: &[],
    run: run_drain_scenario,
};

/// Checks that broker `i` runs on node `i`, which has its volume and its advertised address.
pub fn check_broker_node_pinning(release: &Release) -> Result<()> {
    for (ordinal, (node, _)) in NODES.iter().enumerate() {
        let pod = release.pod(&format!("{BROKER_GROUP}-{ordinal}"))?;
        Assertion::Placement
            .check(pod.node == *node, || format!("{} runs on {}, not on {node}", pod.name, pod.node))?;
    }
    Ok(())
}

/// Installs five brokers on three nodes. Checks that `rmq` warns about two, and that anti-affinity keeps two Pending.
fn check_excess_brokers_pending(harness: &mut Harness, _: &mut Measurements) -> Result<()> {
    let values = ["-f", "tests/e2e/values/five-members.yaml"];
    let warned = manifest::render_findings(&harness.testbed.tools, &values)?;
    // RMQ310 is the warning about Pods that cannot be scheduled.
    let warns_of_both_pods =
        warned.contains("RMQ310") && ["broker-3", "broker-4"].iter().all(|name| warned.contains(name));
    Assertion::Placement.check(warns_of_both_pods, || format!("rmq does not warn of both Pods:\n{warned}"))?;
    let release = Release::install(&harness.testbed, "five", &values)?;
    let reasons = wait_for("three running brokers and two that wait", Duration::from_mins(1), || {
        let reasons = pending_reasons(&release)?;
        Ok((release.pods("broker").len() == 3 && reasons.len() == 2).then_some(reasons))
    });
    for reason in Assertion::Placement.label_error(reasons)? {
        let is_expected = reason.contains("3 node(s) didn't match pod anti-affinity rules");
        Assertion::Placement.check(is_expected, || format!("the scheduler says: {reason}"))?;
    }
    harness.delete_release(&release)
}

/// Returns the scheduler's message for each unscheduled broker.
pub fn pending_reasons(release: &Release) -> Result<Vec<String>> {
    let pods = release.testbed.client().list("v1", "Pod", Some(&release.namespace))?;
    let brokers =
        pods.iter().filter(|pod| pod["metadata"]["name"].as_str().is_some_and(|name| name.starts_with(BROKER_GROUP)));
    Ok(brokers.filter(|pod| pod["spec"]["nodeName"].is_null()).filter_map(scheduler_message).collect())
}

/// Returns the message of the Pod's `PodScheduled` condition, which says why the Pod is Pending.
pub fn scheduler_message(pod: &Value) -> Option<String> {
    let conditions = pod["status"]["conditions"].as_array()?;
    let scheduled = conditions.iter().find(|condition| condition["type"] == "PodScheduled")?;
    scheduled["message"].as_str().map(str::to_owned)
}

fn run_drain_scenario(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    drain_nodes(release, &mut traffic)?;
    traffic.verify(measured)
}

/// Drains the master's node, checks that a second node cannot be drained, and uncordons both.
pub fn drain_nodes(release: &Release, traffic: &mut Traffic<'_>) -> Result<()> {
    let testbed = &release.testbed;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let first = master.node.as_str();
    let (second, _) = NODES.into_iter().find(|(node, _)| *node != first).context("only one node")?;
    traffic.record_fault(&format!("drain of {first}, which has the master"))?;
    Assertion::Placement.label_error(kubectl_drain(testbed, first, "120s"))?;
    traffic.await_acknowledgements()?;
    let error_text = kubectl_drain(testbed, second, "10s").err().map_or_default(|error| format!("{error:#}"));
    let is_blocked_by_pdb = error_text.contains("would violate the pod's disruption budget");
    Assertion::Placement
        .check(is_blocked_by_pdb, || format!("the drain of a second node was not refused: {error_text}"))?;
    traffic.await_acknowledgements()?;
    // Uncordon both nodes.
    testbed.cordon(first, false)?;
    testbed.cordon(second, false)?;
    faults::await_full_group(release)?;
    check_broker_node_pinning(release)
}

/// Runs `kubectl drain` on a node.
pub fn kubectl_drain(testbed: &Testbed, node: &str, timeout: &str) -> Result<()> {
    let mut kubectl = testbed.kubectl();
    kubectl.args(["drain", node, "--delete-emptydir-data", &format!("--timeout={timeout}")]);
    let printed = capture_stdout(&mut kubectl).with_context(|| format!("draining {node}"))?;
    ensure!(!printed.is_empty(), "kubectl drain says nothing");
    Ok(())
}
