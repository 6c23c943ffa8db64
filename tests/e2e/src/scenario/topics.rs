//! Tests the Job that creates the topics declared in the values.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result};

use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::{ledger, topics};

pub const SCENARIO: Scenario = Scenario {
    name: "topics",
    about: "declared topics reach a broker that was down, a newly elected master and a new group; queue counts never \
            shrink",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const GROUPS: [&str; 2] = [GROUP, "rocketmq-broker-g1"];
const MADE: Duration = Duration::from_mins(1);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let first = stage.own("topics", &["--set-json", r#"topics=[{"name":"orders","queues":6}]"#], measured)?;
    made(&first)?;
    let (_, master) = faults::leader(&first, GROUP)?;
    let away = first.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
    away.hold();
    away.kill();
    let second = first.changed(&["--set-json", r#"topics=[{"name":"orders","queues":4},{"name":"late"}]"#])?;
    let told = || Ok(second.log_of(second.topics_job()?).contains("created topic late").then_some(()));
    Assertion::TopicSynced.holds_if(wait_for("a topic that the master knows", MADE, told))?;
    let master = faults::kill_leader(&second, GROUP)?;
    let is_done = second.log_of(second.topics_job()?).contains("exist on every broker");
    Assertion::TopicSynced.check(!is_done, || "the Job ended while a broker was away".to_owned())?;
    master.release();
    away.release();
    made(&second)?;
    queues(&second, "orders", 6)?;
    queues(&second, "late", 8)?;
    let grown = second.changed(&["--set", "broker.groups=2"])?;
    boot_groups(&grown, &GROUPS, 3, measured)?;
    made(&grown)?;
    both_take(&grown)?;
    stage.end(&grown)
}

/// Waits until the topics Job has created the declared topics on every broker.
pub(super) fn made(release: &Release) -> Result<()> {
    let (succeeded, log) = Assertion::TopicSynced.holds_if(release.topics_are_made())?;
    log.lines().for_each(say);
    Assertion::TopicSynced.check(succeeded, || log)
}

fn queues(release: &Release, topic: &str, want: u64) -> Result<()> {
    let found = release.cluster(|cluster| topics::queues(cluster, GROUP, topic));
    let found = Assertion::TopicSynced.holds_if(found)?;
    Assertion::TopicSynced.check(found == [want; 3], || format!("{topic} has {found:?} queues, not {want}"))
}

fn both_take(release: &Release) -> Result<()> {
    let traffic = Traffic::join(release, "orders", &From::Inside)?;
    let sent = traffic.driver().send("orders", 200, Duration::ZERO, MADE)?;
    let taken: BTreeSet<String> =
        ledger::acknowledged(&sent.file)?.into_iter().map(|message| message.position.broker).collect();
    Assertion::InsideSends.check(taken.iter().eq(GROUPS), || format!("only {taken:?} took messages"))
}
