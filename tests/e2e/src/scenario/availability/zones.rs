//! Zones: where the real scheduler places the Pods, and what happens when the master's zone is disconnected.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::placement::scheduler_message;
use super::survives::{PAUSE_TOLERANCE, SurvivesPrediction, run_rmq_survives};
use crate::control_plane::nodes::{Heartbeats, Node};
use crate::manifest;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{NODES, Testbed, ZONE_LABEL};

pub const SCENARIO: Scenario = Scenario {
    name: "zones",
    description: "the scheduler places Pods in zones as rmq survives predicts, and a zone outage loses no message",
    tools: &[ROCKETMQ_5],
    run,
};

/// Three more Node objects. They have no network, so no container can run on them.
const EXTRA_NODES: [(&str, &str); 3] =
    [("node5", "192.168.1.180"), ("node6", "192.168.1.181"), ("node7", "192.168.1.182")];

const ZONES: [&str; 3] = ["zone-a", "zone-b", "zone-c"];

/// Values for proxies and four other workloads: two broker groups, the controllers and the name servers.
const PLACEMENT_VALUES: &str =
    "broker.groups=2,proxy.enabled=true,proxy.replicas=3,console.enabled=false,toolbox.enabled=false";
const WORKLOAD_COUNT: usize = 4;
const REPLICAS: usize = 3;
const COMPONENT: &str = "app.kubernetes.io/component";

/// An image that the simulated kubelet cannot pull. Its Pods are scheduled, but start no JVM.
const UNAVAILABLE_IMAGE: &str = "apache/rocketmq-exporter:unavailable";

/// The namespace of a test cluster whose topology spread constraint has no `labelSelector`, and so spreads nothing.
/// The API server warns about that constraint.
const NO_SELECTOR_NAMESPACE: &str = "no-selector";

/// The zones of the scheduled Pods, by workload.
type Placement = BTreeMap<String, Vec<String>>;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = Arc::clone(&harness.testbed);
    EXTRA_NODES.into_iter().try_for_each(|node| testbed.join_node(node))?;
    // Send heartbeats for the extra nodes. `|_| false` means that none of them is ever down.
    let heartbeats = Heartbeats::start(testbed.client(), EXTRA_NODES.map(Node::from).into(), |_| false);
    check_two_zones(&testbed, measured)?;
    check_three_zones(&testbed, measured)?;
    drop(heartbeats);
    testbed.restore_nodes()?;
    check_zone_outage(harness, measured)?;
    testbed.restore_nodes()
}

/// Checks that the third replica of each workload stays Pending if the six nodes are in only two zones.
fn check_two_zones(testbed: &Arc<Testbed>, measured: &mut Measurements) -> Result<()> {
    let zones = label_nodes(testbed, &[NODES, EXTRA_NODES].concat(), &ZONES[..2])?;
    let release = install_without_containers(testbed, "two-zones", &["--set", "zones=3"])?;
    let placement = await_placement(&release, &zones, REPLICAS - 1)?;
    check_distinct_zones(&placement)?;
    check_prediction(&release, &placement, "stops", measured)?;
    testbed.force_drain_namespace(&release.namespace)
}

/// Installs three clusters while one zone is cordoned. Only the cluster with `zones` must wait for that zone.
fn check_three_zones(testbed: &Arc<Testbed>, measured: &mut Measurements) -> Result<()> {
    let zones = label_nodes(testbed, &[NODES, EXTRA_NODES].concat(), &ZONES)?;
    let set_last_zone_cordoned = |is_cordoned| {
        let mut nodes = zones.iter().filter(|(_, zone)| **zone == ZONES[2]);
        nodes.try_for_each(|(node, _)| testbed.cordon(node, is_cordoned))
    };
    set_last_zone_cordoned(true)?;
    let spread = json!([{"maxSkew": 1, "topologyKey": ZONE_LABEL, "whenUnsatisfiable": "DoNotSchedule"}]);
    // This constraint has no `labelSelector`, so it matches no Pod and has no effect.
    let no_selector = format!("broker.topologySpread={spread}");
    let unspread_clusters = [
        install_without_containers(testbed, "no-zones", &[])?,
        install_without_containers(testbed, NO_SELECTOR_NAMESPACE, &["--set-json", &no_selector])?,
    ];
    let release = install_without_containers(testbed, "three-zones", &["--set", "zones=3"])?;
    // Without an effective spread constraint, all three replicas are scheduled in the two remaining zones.
    let crowded_placements = unspread_clusters.iter().map(|cluster| await_placement(cluster, &zones, REPLICAS));
    let crowded_placements = crowded_placements.collect::<Result<Vec<_>>>()?;
    await_placement(&release, &zones, REPLICAS - 1)?;
    set_last_zone_cordoned(false)?;
    let placement = await_placement(&release, &zones, REPLICAS)?;
    check_distinct_zones(&placement)?;
    check_prediction(&release, &placement, "goes-on", measured)?;
    for (cluster, placement) in unspread_clusters.iter().zip(&crowded_placements) {
        check_prediction(cluster, placement, "stops", measured)?;
        testbed.force_drain_namespace(&cluster.namespace)?;
    }
    check_proxies_without_a_zone(&release, &zones)?;
    testbed.force_drain_namespace(&release.namespace)
}

/// Taints the nodes of one zone, as an outage does. All proxies are then replaced, and their number is raised.
fn check_proxies_without_a_zone(release: &Release, zones: &BTreeMap<&str, &str>) -> Result<()> {
    const PROXIES: usize = 8;
    let client = release.testbed.client();
    for (node, _) in zones.iter().filter(|(_, zone)| **zone == ZONES[2]) {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node}});
        client.patch(&node, "", &json!({"spec": {"taints": [{"key": "outage", "effect": "NoSchedule"}]}}))?;
    }
    let deployment = manifest::find(&release.objects, "Deployment", "rocketmq-proxy")?;
    // No proxy becomes ready here, so the old ones must not hold up the new ones.
    let change = json!({"spec": {
        "replicas": PROXIES,
        "strategy": {"rollingUpdate": {"maxUnavailable": "100%"}},
        "template": {"metadata": {"labels": {"replaced": "true"}}},
    }});
    client.patch(deployment, "", &change)?;

    let mut counts = BTreeMap::new();
    let spread = wait_for("the proxies in the two other zones", Duration::from_mins(1), || {
        counts.clear();
        for pod in client.list("v1", "Pod", Some(&release.namespace))? {
            if pod["metadata"]["labels"]["replaced"] == "true" {
                let zone = pod["spec"]["nodeName"].as_str().and_then(|node| zones.get(node));
                *counts.entry(zone.copied().unwrap_or("Pending")).or_insert(0) += 1;
            }
        }
        Ok((counts == BTreeMap::from([(ZONES[0], PROXIES / 2), (ZONES[1], PROXIES / 2)])).then_some(()))
    });
    Assertion::Placement.label_error(spread.with_context(|| format!("the proxies are placed as {counts:?}")))?;

    for node in zones.keys() {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node}});
        client.patch(&node, "", &json!({"spec": {"taints": null}}))?;
    }
    Ok(())
}

/// Disconnects the master's zone under load, in a cluster with one node per zone.
fn check_zone_outage(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let zones = label_nodes(&harness.testbed, &NODES, &ZONES)?;
    let values = ["--set", "zones=3,console.enabled=false,toolbox.enabled=false"];
    let release = harness.install_dedicated_cluster("zone-outage", &values, measured)?;
    faults::await_healthy(&release, BROKER_GROUP, REPLICAS)?;
    let mut traffic = Traffic::start_in_cluster(&release)?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    let zone = zones.get(master.node.as_str()).context("the master's node has no zone")?;
    let prediction = predict(&release, &["--without", zone])?;
    let is_survived = prediction.sending == "goes-on" && prediction.messages == "kept";
    Assertion::Commands.check(is_survived, || format!("rmq survives predicts {prediction:?}"))?;
    measured.notes.push(format!("without {zone}: rmq survives predicts a pause of at most {} s", prediction.pause));
    traffic.record_fault(&format!("{zone}, which has the master, is disconnected"))?;
    release.testbed.disconnect_node(&master.node)?;
    traffic.await_acknowledgements_within(Duration::from_secs(prediction.pause) + PAUSE_TOLERANCE)?;
    traffic.record_fault(&format!("{zone} is reconnected"))?;
    release.testbed.reconnect_node(&master.node)?;
    faults::await_healthy(&release, BROKER_GROUP, REPLICAS)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)
}

/// Assigns the nodes to the zones in turn, and returns the zone of each node.
fn label_nodes<'a>(
    testbed: &Testbed,
    nodes: &[(&'a str, &str)],
    zones: &[&'a str],
) -> Result<BTreeMap<&'a str, &'a str>> {
    let node_names = nodes.iter().map(|(name, _)| *name);
    let zone_by_node: BTreeMap<_, _> = node_names.zip(zones.iter().copied().cycle()).collect();
    for (node, zone) in &zone_by_node {
        testbed.set_zone(node, Some(*zone))?;
    }
    Ok(zone_by_node)
}

/// Installs a cluster whose Pods are scheduled but never start, because their image cannot be pulled.
fn install_without_containers(testbed: &Arc<Testbed>, namespace: &str, arguments: &[&str]) -> Result<Release> {
    let arguments = [&["--set", PLACEMENT_VALUES], arguments].concat();
    let release = Release::prepare(testbed, namespace, &arguments, |objects| {
        let images =
            objects.iter_mut().filter_map(|object| object.pointer_mut("/spec/template/spec/containers/0/image"));
        images.for_each(|image| *image = json!(UNAVAILABLE_IMAGE));
        Ok(())
    })?;
    release.objects.iter().try_for_each(|object| testbed.client().apply(object).map(drop))?;
    let warnings = testbed.client().take_warnings();
    let are_expected =
        warnings.iter().all(|warning| namespace == NO_SELECTOR_NAMESPACE && warning.contains("null labelSelector"));
    Assertion::ApiServer.check(are_expected, || format!("the API server warns: {warnings:?}"))?;
    Ok(release)
}

/// Waits until each StatefulSet has `scheduled` Pods on nodes, and a topology spread constraint blocks its other Pods.
fn await_placement(release: &Release, zones: &BTreeMap<&str, &str>, scheduled: usize) -> Result<Placement> {
    let (mut placement, mut reasons) = (Placement::new(), Vec::new());
    let settled = wait_for(&format!("{scheduled} scheduled Pods per workload"), Duration::from_mins(1), || {
        (placement, reasons) = (Placement::new(), Vec::new());
        for pod in release.testbed.client().list("v1", "Pod", Some(&release.namespace))? {
            let workload = pod["metadata"]["ownerReferences"][0]["name"].as_str().context("a Pod has no owner")?;
            if !["namesrv", "controller", "broker"].map(Value::from).contains(&pod["metadata"]["labels"][COMPONENT]) {
                continue;
            }
            match pod["spec"]["nodeName"].as_str().and_then(|node| zones.get(node)) {
                Some(zone) => placement.entry(workload.to_owned()).or_default().push((*zone).to_owned()),
                None => reasons.extend(scheduler_message(&pod)),
            }
        }
        let placed_workloads = placement.values().filter(|pod_zones| pod_zones.len() == scheduled).count();
        let blocked_pods =
            reasons.iter().filter(|reason| reason.contains("didn't match pod topology spread constraints")).count();
        let is_settled = placed_workloads == WORKLOAD_COUNT && blocked_pods == WORKLOAD_COUNT * (REPLICAS - scheduled);
        Ok(is_settled.then_some(()))
    });
    let settled =
        settled.with_context(|| format!("{}: scheduled {placement:?}, Pending {reasons:?}", release.namespace));
    Assertion::Placement.label_error(settled)?;
    Ok(placement)
}

fn check_distinct_zones(placement: &Placement) -> Result<()> {
    let are_distinct = placement.values().all(|zones| zones.iter().collect::<BTreeSet<_>>().len() == zones.len());
    Assertion::Placement.check(are_distinct, || format!("two replicas share a zone: {placement:?}"))
}

/// Checks what `rmq survives --zone` predicts for the worst zone outage: whether sending continues (`goes-on` or
/// `stops`), and how many brokers of a group remain.
fn check_prediction(
    release: &Release,
    placement: &Placement,
    expected_sending: &str,
    measured: &mut Measurements,
) -> Result<()> {
    let groups = placement.iter().filter(|(workload, _)| workload.starts_with(BROKER_GROUP));
    let count_outside = |zones: &[String], failed_zone: &str| zones.iter().filter(|zone| *zone != failed_zone).count();
    let survivor_counts = groups.flat_map(|(_, zones)| ZONES.map(|failed_zone| count_outside(zones, failed_zone)));
    let actual_survivors = survivor_counts.min();
    let prediction = predict(release, &["--zone"])?;
    let predicted_survivors = prediction.groups.iter().map(|group| group.left).min();
    let is_correct = predicted_survivors == actual_survivors && prediction.sending == expected_sending;
    Assertion::Placement.check(is_correct, || {
        format!("{}: the placement is {placement:?}, but rmq survives predicts {prediction:?}", release.namespace)
    })?;
    let left = actual_survivors.context("no broker is scheduled")?;
    let note = format!("{}: a zone outage leaves {left} of {REPLICAS} brokers, as predicted", release.namespace);
    log_progress(&format!("{note}: {placement:?}"));
    measured.notes.push(note);
    Ok(())
}

/// Runs `rmq survives` on the rendered manifests and the live Nodes. The input has no Pods, and so no placement.
fn predict(release: &Release, failure_args: &[&str]) -> Result<SurvivesPrediction> {
    let testbed = &release.testbed;
    let nodes = testbed.client().list("v1", "Node", None)?.into_iter().map(|mut node| {
        // The items of a list response have no `apiVersion` and `kind`.
        (node["apiVersion"], node["kind"]) = (json!("v1"), json!("Node"));
        node
    });
    let items: Vec<Value> = release.render(&[])?.into_iter().chain(nodes).collect();
    let file = testbed.scratch.path("zones.json");
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())?;
    run_rmq_survives(testbed, &["-f".to_owned(), file.display().to_string()], failure_args)
}
