//! A broker without replicas loses power. Only messages that were not yet flushed are lost.

use std::time::Duration;

use anyhow::{Context, Result};

use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{ENOUGH, From, Traffic};
use super::{Extent, Scenario, faults};
use crate::kubelet::volumes::shared_path;
use crate::plane::disk::Disk;
use crate::plane::storage::SHARED;
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::audit::audit;
use crate::rocketmq::ledger;
use crate::tools::Tool;

const MESSAGES: u32 = 600;
const OTHER: &str = "rocketmq-broker-g1";

/// After the load, messages trickle in too slowly to fill the pages that RocketMQ waits for before a flush by default.
const SINGLE: Duration = Duration::from_millis(200);
const QUIET: Duration = Duration::from_secs(3);

/// The documented flush window is 500 ms. Two busy cores get more time.
const UNFLUSHED: u64 = 1_500;

pub const SCENARIO: Scenario = Scenario {
    name: "standalone",
    about: "standalone.yaml on 5.5.0: a broker's machine loses power, and only the most recent, unflushed messages are \
            lost",
    extent: Extent::All,
    tools: &[Tool::RocketMq("5.5.0")],
    run,
};

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let disk = Disk::over(&shared_path(&stage.world.scratch, "/volumes"), &stage.world.scratch)?;
    let class = format!("broker.persistence.storageClass={SHARED}");
    let release = Release::install(&stage.world, "standalone", &["-f", "examples/standalone.yaml", "--set", &class])?;
    boot_groups(&release, &[GROUP, OTHER], 1, measured)?;
    let traffic = Traffic::connect(&release, GROUP, &From::Inside)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGES, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(sent.rate());
    Assertion::InsideSends.check(sent.acknowledged >= ENOUGH, || sent.errors_text())?;
    traffic.driver().produce(traffic.topic(), SINGLE, None)?;
    std::thread::sleep(QUIET);
    let broker = release.pod(&format!("{GROUP}-0"))?;
    say(&format!("{} loses its power", broker.name));
    broker.hold();
    broker.kill();
    wait_for("end of the broker", Duration::from_secs(20), || Ok((!broker.view().is_running).then_some(())))?;
    disk.lose_power(broker.view().volumes.get("store").context("a broker without a store")?)?;
    let sent = traffic.driver().stop_producing(traffic.topic())?;
    broker.release();
    // Meanwhile, stop the other broker gracefully.
    let other = release.pod(&format!("{OTHER}-0"))?;
    faults::stop_and_await_successor(&release, &other, measured)?;
    faults::whole(&release, GROUP, 1)?;
    let last = ledger::acknowledged(&sent.file)?.iter().map(|message| message.at).max().unwrap_or_default();
    let mut account = audit(traffic.driver(), traffic.topic(), &[sent.file], Duration::from_secs(5))?.account;
    let unflushed = account.lost.extract_if(.., |message| last - message.at < UNFLUSHED).count();
    measured.notes.push(format!("{unflushed} messages were not yet on the disk"));
    measured.note_account(&account);
    Assertion::NothingLost.check(account.lost.is_empty(), || account.lost_text())?;
    stage.end(&release)
}
