//! Runs the commands of docs/guides/replace-node.md, with local volumes that stay on the old node.

use std::thread;
use std::time::Duration;

use anyhow::Result;

use crate::manifest;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{NODES, SPARE_NODE, Testbed};

pub const SCENARIO: Scenario = Scenario {
    name: "node-replaced",
    description: "docs/guides/replace-node.md: a node is replaced, and the broker on the new node resyncs and is needed for \
            a failover",
    tools: &[ROCKETMQ_5],
    run,
};

const GUIDE_PATH: &str = "docs/guides/replace-node.md";

/// The guide tells users to wait this long for topics to sync.
const TOPIC_SYNC_TIME: Duration = Duration::from_secs(10);

/// Removes the second node twice, once temporarily and once permanently, and moves its broker to the spare node.
/// Then kills the master, and checks that no message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let guide = GuideSession::open(testbed, GUIDE_PATH)?;
    let values = local_volume_values(testbed)?;
    let release = guide.install_cluster(&values)?;
    await_cluster_ready(&release, measured)?;
    let mut traffic = Traffic::start_in_cluster(&release)?;
    let (old_node, _) = NODES[1];
    let (spare_node_name, _) = SPARE_NODE;
    testbed.join_node(SPARE_NODE)?;
    traffic.record_fault(&format!("{old_node} goes"))?;
    // Each step name refers to a marked code block in the guide.
    guide.run_steps(&["leave"])?;
    traffic.await_acknowledgements()?;
    traffic.record_fault(&format!("{old_node} is back"))?;
    testbed.join_node(NODES[1])?;
    faults::await_full_group(&release)?;
    traffic.record_fault(&format!("{old_node} goes for good"))?;
    guide.run_steps(&["leave"])?;
    traffic.await_acknowledgements()?;
    guide.run_steps(&["claims"])?;
    guide.write_values(&values.replace(old_node, spare_node_name))?;
    guide.run_steps(&["volumes", "whole"])?;
    let resynced = release.pod(&format!("{BROKER_GROUP}-1"))?;
    Assertion::Placement
        .check(resynced.node == spare_node_name, || format!("{} runs on {}", resynced.name, resynced.node))?;
    thread::sleep(TOPIC_SYNC_TIME);
    // From now on, a message is acknowledged only after the new broker has replicated it.
    traffic.record_fault("kill -9 of the master")?;
    let master = faults::kill_master(&release, BROKER_GROUP)?;
    traffic.await_acknowledgements()?;
    master.allow_restart();
    faults::await_full_group(&release)?;
    traffic.verify(measured)?;
    harness.delete_release(&release)?;
    testbed.restore_nodes()
}

/// Returns values with a local volume on each node.
fn local_volume_values(testbed: &Testbed) -> Result<String> {
    let base_values = std::fs::read_to_string(manifest::small_values_path(&testbed.tools))?;
    let nodes = NODES.map(|(node, _)| format!("- name: {node}\n")).concat();
    let broker_with_local_volumes = "\nbroker:\n  persistence:\n    type: local\n    path: /disks\n";
    Ok(base_values.replacen("\nbroker:\n", broker_with_local_volumes, 1) + "\nnodes:\n" + &nodes)
}
