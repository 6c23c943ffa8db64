//! Runs the commands of docs/guides/groups.md: a broker group is added, drained, removed and added again.

use anyhow::{Context, Result};

use super::guide::Guide;
use super::stage::{GROUP, Stage, boot};
use super::traffic::{From, Traffic};
use super::two_groups::GROUPS;
use super::{Extent, FIVE, Scenario, faults};
use crate::manifest;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::{ledger, topics};
use crate::world::World;

pub const SCENARIO: Scenario = Scenario {
    name: "groups",
    about: "docs/guides/groups.md under load: a broker group is added, drained, removed, and added again with its \
            messages",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const PAGE: &str = "docs/guides/groups.md";

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let guide = Guide::open(&stage.world, PAGE)?;
    let (one, two) = (values(&stage.world, 1)?, values(&stage.world, 2)?);
    let release = guide.start(&one)?;
    boot(&release, measured)?;
    let before = faults::lives(&release);
    // This client's topic is not declared in the values.
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    traffic.fault("one more group")?;
    let grown = guide.write(&two)?;
    guide.follow(&["add", "topics", "look"])?;
    has_topic_of_values(&grown)?;
    traffic.flows()?;
    faults::live_on(&grown, &before)?;
    traffic.fault("the new group is closed")?;
    guide.follow(&["close"])?;
    traffic.flows()?;
    let taken = taken_beyond(&traffic, 0)?;
    traffic.fault("it goes")?;
    guide.write(&one)?;
    guide.follow(&["remove"])?;
    traffic.flows()?;
    traffic.fault("it comes back")?;
    let back = guide.write(&two)?;
    guide.follow(&["add"])?;
    faults::whole(&back, GROUPS[1], 3)?;
    traffic.flows()?;
    taken_beyond(&traffic, taken)?;
    traffic.settle(measured)?;
    measured.notes.push(format!("{taken} messages were in the group that went"));
    stage.end(&release)
}

/// Returns values with one topic and this many broker groups, as in the guide.
fn values(world: &World, groups: u32) -> Result<String> {
    let small = std::fs::read_to_string(manifest::small_values(&world.tools))?;
    Ok(small.replacen("\nbroker:\n", &format!("\ntopics:\n- name: orders\n\nbroker:\n  groups: {groups}\n"), 1))
}

fn has_topic_of_values(release: &Release) -> Result<()> {
    let queues = release.cluster(|cluster| topics::queues(cluster, GROUPS[1], "orders"));
    Assertion::TopicSynced.holds_if(queues).map(drop)
}

/// Returns how many of the client's messages the second group has acknowledged. Fails unless that exceeds `before`.
fn taken_beyond(traffic: &Traffic, before: usize) -> Result<usize> {
    let sent = traffic.driver().status()?.producing.remove(traffic.topic()).context("nobody sends")?;
    let all = ledger::acknowledged(&sent.file)?;
    let taken = all.iter().filter(|message| message.position.broker == GROUPS[1]).count();
    Assertion::InsideSends.check(taken > before, || format!("{} took {taken} messages, as before", GROUPS[1]))?;
    Ok(taken)
}
