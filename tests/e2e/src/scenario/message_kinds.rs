//! Tests delayed, transactional and retried messages across failovers.

use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::topics::{self, New};

pub const SCENARIO: Scenario = Scenario {
    name: "message-kinds",
    about: "controller mode on 5.5.0: the master is killed, then deleted; no delayed or transactional message is lost, \
            but a few retries can be",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const KINDS: [&str; 5] = ["normal", "delayed", "timer", "transactional", "retried"];

/// Long enough for messages of every kind to be pending, and for offsets to be replicated.
const STEADY: Duration = Duration::from_secs(25);

/// A broker checks open transactions every 30 s.
const DELIVERY: Duration = Duration::from_secs(90);

/// A broker confirms a consumer's retry before it is replicated (`AbstractSendMessageProcessor.consumerSendMsgBack`). So each of
/// the two failovers can lose the retries of its last moment: at most half a second of them is accepted.
const LOST_RETRIES: u64 = 20;

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("message-kinds", &[], measured)?;
    faults::whole(&release, GROUP, 3)?;
    let clients = start(&release, &KINDS)?;
    thread::sleep(STEADY);
    faults::kill_leader(&release, GROUP)?.release();
    faults::whole(&release, GROUP, 3)?;
    thread::sleep(STEADY);
    let (_, master) = faults::leader(&release, GROUP)?;
    say(&format!("{} is deleted", master.name));
    faults::stop_and_await_successor(&release, &master, measured)?;
    faults::whole(&release, GROUP, 3)?;
    finish(&clients, DELIVERY, measured)?;
    stage.end(&release)
}

/// Creates a topic for each kind, and starts its producer and consumer.
pub(super) fn start<'a>(release: &'a Release, kinds: &[&str]) -> Result<Traffic<'a>> {
    let new: Vec<New> = kinds.iter().map(|kind| New::topic(kind, 4)).collect();
    let created = release.cluster(|cluster| topics::create(cluster, GROUP, &new, Duration::from_mins(1)));
    Assertion::TopicSynced.holds_if(created)?;
    let clients = Traffic::join(release, kinds[0], &From::Inside)?;
    clients.driver().mix(kinds)?;
    Ok(clients)
}

/// Stops the producers, and fails unless every acknowledged message is consumed in time, except for a few retries.
pub(super) fn finish(clients: &Traffic, patience: Duration, measured: &mut Measured) -> Result<()> {
    let kinds = clients.driver().stop_mixing(patience)?.kinds;
    measured.notes.extend(kinds.iter().map(|(kind, found)| format!("{kind}: {found}")));
    for (kind, found) in &kinds {
        ensure!(found.acknowledged >= 100, "too few messages were sent; {kind}: {found}");
        let may_lose = if kind == "retried" { LOST_RETRIES } else { 0 };
        Assertion::NothingLost.check(found.lost <= may_lose, || format!("{kind}: {found}"))?;
    }
    Ok(())
}
