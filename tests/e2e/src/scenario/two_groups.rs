//! Two broker groups: one stays writable while the other loses its quorum.

use std::time::Duration;

use anyhow::Result;

use super::harness::{Harness, await_groups};
use super::traffic::{ClientKind, Traffic};
use super::{RunTier, Scenario, faults};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "two-groups",
    about: "topics on two broker groups: one group loses its quorum, and the other stays writable",
    tier: RunTier::All,
    tools: &[],
    run,
};

pub(super) const GROUPS: [&str; 2] = ["rocketmq-broker", "rocketmq-broker-g1"];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let release = Release::install(&harness.testbed, "two-groups", &["-f", "examples/two-groups.yaml"])?;
    await_groups(&release, &GROUPS, 3, measured)?;
    let (first, second) = (
        Traffic::start(&release, GROUPS[0], &ClientKind::Inside)?,
        Traffic::start(&release, GROUPS[1], &ClientKind::Inside)?,
    );
    first.await_progress()?;
    second.await_progress()?;
    let (_, leader) = faults::await_master(&release, GROUPS[1])?;
    let members = release.pods("broker-g1");
    let followers: Vec<_> = members.into_iter().filter(|pod| pod.uid != leader.uid).collect();
    for pod in &followers {
        pod.block_restart();
        pod.kill();
    }
    first.await_progress()?;
    let acknowledged = second.acknowledged_during(Duration::from_secs(10))?;
    Assertion::Quorum
        .check(acknowledged == 0, || format!("{acknowledged} messages were acknowledged by one of three"))?;
    first.await_progress()?;
    for pod in &followers {
        pod.allow_restart();
    }
    faults::await_healthy(&release, GROUPS[1], 3)?;
    second.await_progress()?;
    second.verify(measured)?;
    first.verify(measured)?;
    harness.delete_release(&release)
}
