//! The master is partitioned for 30 s, from all hosts or only from the controllers, and then rejoins as a replica.

use std::time::{Duration, Instant};

use anyhow::Result;

use crate::network::Host;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "network-cut",
    description: "the running master is disconnected for 30 s: two masters never accept messages at the same time",
    tools: &[],
    run,
};

pub const PARTITIONED_FROM_CONTROLLERS: Scenario = Scenario {
    name: "master-unseen",
    description: "controller mode on 5.5.0: the master is partitioned from the controllers for 30 s, and no acknowledged \
            message is lost",
    tools: &[ROCKETMQ_5],
    run: partition_from_controllers,
};

/// How long the master stays partitioned.
const PARTITION_TIME: Duration = Duration::from_secs(30);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    partition_master_and_verify(release, traffic, "is cut off", Host::disconnect, Host::reconnect, measured)
}

fn partition_from_controllers(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let controllers = release.pods("controller").iter().map(|pod| pod.host()).collect::<Result<Vec<_>>>()?;
    let traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    let partition = |host: &Host| host.partition_from(&controllers);
    let rejoin = |host: &Host| host.heal_partition(&controllers);
    partition_master_and_verify(release, traffic, "reaches no controller", partition, rejoin, measured)
}

/// Partitions the master with `cut`, waits for the failover, reconnects it with `heal`, and checks for lost messages.
fn partition_master_and_verify(
    release: &Release,
    mut traffic: Traffic,
    description: &str,
    cut: impl Fn(&Host) -> Result<()>,
    heal: impl Fn(&Host) -> Result<()>,
    measured: &mut Measurements,
) -> Result<()> {
    traffic.await_acknowledgements()?;
    let (master_address, pod) = faults::await_master(release, BROKER_GROUP)?;
    let host = pod.host()?;
    traffic.record_fault(&format!("{} {description} for {} s", pod.name, PARTITION_TIME.as_secs()))?;
    cut(&host)?;
    let begin = Instant::now();
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    traffic.await_acknowledgements()?;
    std::thread::sleep(PARTITION_TIME.saturating_sub(begin.elapsed()));
    heal(&host)?;
    faults::await_full_group(release)?;
    traffic.await_acknowledgements()?;
    status::expect_healthy(release, measured)?;
    traffic.verify(measured)
}
