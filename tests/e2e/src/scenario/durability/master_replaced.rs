//! On real nodes, the master is deleted, killed and drained while a client sends.

use anyhow::Result;

use crate::report::measured::Measurements;
use crate::scenario::availability::placement::drain_nodes;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "master-replaced",
    description: "real nodes: the master's Pod is deleted, the next master is killed, and the node of the third is drained",
    tools: &[ROCKETMQ_5, Tool::RealNodes],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_in_cluster(release)?;
    faults::ensure_replication_guard(release)?;

    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kubectl delete pod {}", master.name))?;
    faults::ensure_routes_keep_master(release, BROKER_GROUP, || {
        faults::stop_and_await_replacement(release, &master, measured)
    })?;
    traffic.await_acknowledgements()?;
    faults::await_full_group(release)?;

    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {}", master.name))?;
    faults::kill_and_await_restart(release, &master)?;
    traffic.await_acknowledgements()?;
    faults::await_full_group(release)?;

    drain_nodes(release, &mut traffic)?;
    traffic.verify(measured)
}
