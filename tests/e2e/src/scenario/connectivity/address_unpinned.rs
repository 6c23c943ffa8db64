//! Reproduces RMQ501: a broker advertises the address of a node on which it does not run.

use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::control_plane::storage;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{Scenario, connectivity::outside, faults};
use crate::testbed::NODES;

pub const SCENARIO: Scenario = Scenario {
    name: "address-unpinned",
    description: "the node that a healthy master advertises fails: external clients cannot send, in-cluster clients can \
            (RMQ501)",
    tools: &[],
    run,
};

/// How long the external client is watched while the advertised node is off. None of its sends may succeed.
const OUTAGE_TIME: Duration = Duration::from_secs(30);

/// Without this, all name servers would start on the first node that is uncordoned, and could fail with it.
const SEPARATE_NAME_SERVERS: &str = r#"namesrv.affinity={"podAntiAffinity": {
    "requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname",
        "labelSelector": {"matchLabels": {"app.kubernetes.io/component": "namesrv"}}}]}}"#;

/// Powers off the node that the master advertises but does not run on. External clients must then fail to send,
/// while in-cluster clients continue.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install_misplaced_brokers(harness)?;
    await_cluster_ready(&release, measured)?;
    let external = Traffic::start(&release, BROKER_GROUP, &outside::client_with_hosts_file())?;
    let in_cluster = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    external.await_acknowledgements()?;
    let advertised_node = elect_misplaced_master(&release)?;
    release.testbed.power_off_node(advertised_node)?;
    in_cluster.await_acknowledgements()?;
    let sent = external.acknowledged_during(OUTAGE_TIME)?;
    Assertion::ExternalSends.check(sent == 0, || format!("{sent} messages came through: RMQ501 warns of nothing"))?;
    release.testbed.power_on_node(advertised_node)?;
    faults::await_full_group(&release)?;
    external.await_acknowledgements()?;
    in_cluster.verify(measured)?;
    harness.delete_release(&release)
}

/// Installs a cluster and uncordons the nodes one by one, so that no broker runs on the node that it advertises.
fn install_misplaced_brokers(harness: &Harness) -> Result<Release> {
    let testbed = &harness.testbed;
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    let class = format!("broker.persistence.type=claim,broker.persistence.storageClass={}", storage::SHARED_CLASS);
    let arguments = ["-f", "examples/three-nodes.yaml", "--set", &class, "--set-json", SEPARATE_NAME_SERVERS];
    let release = Release::install(testbed, "unpinned", &arguments)?;
    // Broker `i` advertises `NODES[i]`, so open the nodes to the scheduler in a rotated order.
    for index in [1, 2, 0] {
        let (node, _) = NODES[index];
        testbed.cordon(node, false)?;
        wait_for(&format!("broker on {node}"), Duration::from_mins(1), || {
            Ok(release.pods("broker").iter().any(|pod| pod.node == node).then_some(()))
        })?;
    }
    Ok(release)
}

/// Forces failovers until the master advertises a node other than its own. Returns the advertised node.
/// Fails after four attempts.
fn elect_misplaced_master(release: &Release) -> Result<&'static str> {
    for _ in 0..4 {
        let (address, pod) = faults::await_master(release, BROKER_GROUP)?;
        let ordinal: usize =
            pod.name.rsplit('-').next().and_then(|number| number.parse().ok()).context("no ordinal")?;
        // A broker advertises the node whose index is its StatefulSet ordinal.
        let (node, _) = NODES[ordinal];
        if node != pod.node {
            log_progress(&format!("{} leads on {} and is advertised at {node}", pod.name, pod.node));
            return Ok(node);
        }
        pod.keep_down()?;
        faults::await_failover(release, BROKER_GROUP, &address)?;
        pod.allow_restart();
        faults::await_full_group(release)?;
    }
    bail!("every broker runs where it is advertised")
}
