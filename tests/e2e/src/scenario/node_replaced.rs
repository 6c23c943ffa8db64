//! Runs the commands of docs/guides/replace-node.md, with local volumes that stay on the old node.

use std::thread;
use std::time::Duration;

use anyhow::Result;

use super::guide::Guide;
use super::stage::{GROUP, Stage, boot};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::world::{NODES, SPARE, World};

pub const SCENARIO: Scenario = Scenario {
    name: "node-replaced",
    about: "docs/guides/replace-node.md: a node is replaced, and the broker on the new node resyncs and is needed for \
            a failover",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const PAGE: &str = "docs/guides/replace-node.md";

/// The guide tells users to wait this long for topics to sync.
const TOPICS: Duration = Duration::from_secs(10);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    let guide = Guide::open(world, PAGE)?;
    let values = values(world)?;
    let release = guide.start(&values)?;
    boot(&release, measured)?;
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    let (old, _) = NODES[1];
    world.join_node(SPARE)?;
    traffic.fault(&format!("{old} goes"))?;
    guide.follow(&["leave"])?;
    traffic.flows()?;
    traffic.fault(&format!("{old} is back"))?;
    world.join_node(NODES[1])?;
    faults::whole(&release, GROUP, 3)?;
    traffic.fault(&format!("{old} goes for good"))?;
    guide.follow(&["leave", "claims"])?;
    guide.write(&values.replace(old, SPARE.0))?;
    guide.follow(&["volumes", "whole"])?;
    let filled = release.pod(&format!("{GROUP}-1"))?;
    Assertion::Placement.check(filled.node == SPARE.0, || format!("{} runs on {}", filled.name, filled.node))?;
    thread::sleep(TOPICS);
    // From now on, a message is acknowledged only after the new broker has replicated it.
    traffic.fault("kill -9 of the master")?;
    let master = faults::kill_leader(&release, GROUP)?;
    traffic.flows()?;
    master.release();
    faults::whole(&release, GROUP, 3)?;
    traffic.settle(measured)?;
    stage.end(&release)?;
    world.restore_nodes()
}

/// Returns values with a local volume on each node.
fn values(world: &World) -> Result<String> {
    let small = std::fs::read_to_string(manifest::small_values(&world.tools))?;
    let nodes = NODES.map(|(node, _)| format!("- name: {node}\n")).concat();
    let local = "\nbroker:\n  persistence:\n    type: local\n    path: /disks\n";
    Ok(small.replacen("\nbroker:\n", local, 1) + "\nnodes:\n" + &nodes)
}
