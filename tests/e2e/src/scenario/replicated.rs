//! `replicated` mode has no failover. While the master is down, replicas serve reads, and it returns with all messages.

use std::time::Duration;

use anyhow::Result;

use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::audit::audit;

pub const SCENARIO: Scenario = Scenario {
    name: "replicated",
    about: "replicated.yaml on 5.5.0: a group serves reads without its master, and rejects every send without its \
            replicas",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const MESSAGES: u32 = 1_000;

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let arguments = ["-f", "examples/replicated.yaml", "--set", "broker.groups=1"];
    let release = Release::install(&stage.world, "replicated", &arguments)?;
    boot_groups(&release, &[GROUP], 3, measured)?;
    let traffic = Traffic::connect(&release, GROUP, &From::Inside)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGES, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(sent.rate());
    Assertion::OneLeader.check(sent.acknowledged == u64::from(MESSAGES), || sent.errors_text())?;
    let master = release.pod(&format!("{GROUP}-0"))?;
    master.hold();
    master.kill();
    traffic.reads(MESSAGES)?;
    let refused = traffic.driver().send(traffic.topic(), 1, Duration::ZERO, Duration::from_mins(1))?;
    Assertion::Quorum.check(refused.acknowledged == 0, || "a message was taken without a master".to_owned())?;
    let replicas = [1, 2].map(|ordinal| release.pod(&format!("{GROUP}-{ordinal}")));
    let replicas: Vec<_> = replicas.into_iter().collect::<Result<_>>()?;
    for pod in &replicas {
        pod.hold();
        pod.kill();
    }
    master.release();
    let ready = wait_for("master", Duration::from_mins(2), || Ok(master.view().is_ready.then_some(())));
    Assertion::Ready.holds_if(ready)?;
    let alone = traffic.driver().send(traffic.topic(), 3, Duration::ZERO, Duration::from_mins(1))?;
    let is_told = alone.acknowledged == 0 && alone.other_statuses.is_empty();
    Assertion::Quorum.check(is_told, || format!("no replica, and not only errors: {}", alone.errors_text()))?;
    for pod in &replicas {
        pod.release();
    }
    faults::whole(&release, GROUP, 3)?;
    traffic.driver().produce(traffic.topic(), Duration::from_millis(5), None)?;
    traffic.flows()?;
    let more = traffic.driver().stop_producing(traffic.topic())?;
    let read = audit(traffic.driver(), traffic.topic(), &[more.file], Duration::from_mins(1))?;
    measured.note_account(&read.account);
    Assertion::NothingLost.check(read.account.lost.is_empty(), || read.account.lost_text())?;
    stage.end(&release)
}
