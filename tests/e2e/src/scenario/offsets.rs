//! Consumer offsets that are hard to replicate: those of the POP revive service, and a large table.

use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measured;
use crate::rocketmq::cluster::{Cluster, Offsets};
use crate::rocketmq::remoting::{Code, Request};
use crate::rocketmq::topics::{self, New};

pub const SCENARIO: Scenario = Scenario {
    name: "offsets-replicated",
    about: "controller mode on 5.5.0: the revive offset of gRPC retries and a 2 MB offset table are replicated and \
            survive a failover",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

/// The consumer group under which a master records its progress through POP checkpoints.
const REVIVE_GROUP: &str = "CID_RMQ_SYS_REVIVE_GROUP";

/// This many topics and consumer groups, with names of this length, make a table of 2.1 MB.
const NAMES: usize = 100;
const NAME_LENGTH: usize = 100;

const REPLICATED: Duration = Duration::from_mins(1);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("offsets", &[], measured)?;
    // RocketMQ 5.5.0 replicates offsets itself until the first consumer pulls, so one must be running.
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    let (master, _) = faults::leader(&release, GROUP)?;
    let revive = release.cluster(|cluster| leave_unacknowledged(cluster, &master, traffic.topic()))?;
    let revive_replicated = replicated(&release, &revive).context("the revive offset");
    let table = release.cluster(|cluster| fill_table(cluster, &master))?;
    let table_replicated = replicated(&release, &table).context("the large table");
    assertion::all([revive_replicated, table_replicated])?;

    traffic.fault("failover with a large offset table")?;
    let killed = faults::kill_leader(&release, GROUP)?;
    traffic.flows()?;
    killed.release();
    faults::whole(&release, GROUP, 3)?;
    replicated(&release, &revive.into_iter().chain(table).collect()).context("after the failover")?;
    traffic.settle(measured)?;
    stage.end(&release)
}

/// Receives a message without acknowledging it, and returns the revive offset once the master has scheduled the retry.
///
/// Committing that offset directly would require creating its consumer group, which no broker does by itself.
fn leave_unacknowledged(cluster: &Cluster, master: &str, topic: &str) -> Result<Offsets> {
    let consumers = "pop-consumers";
    topics::create(cluster, GROUP, &[New::consumers(consumers)], REPLICATED)?;
    let pop = Request::new(Code::Pop)
        .with("consumerGroup", consumers)
        .with("topic", topic)
        .with("queueId", 0)
        .with("maxMsgNums", 1)
        .with("invisibleTime", 5000)
        // The broker rejects a request that is older than this, and all of them have the same `bornTime`.
        .with("pollTime", REPLICATED.as_millis())
        .with("bornTime", SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?.as_millis())
        .with("initMode", 0);
    // The first checkpoint of a revive queue has offset 0, and the default eight queues are used in turn.
    (0..16).try_for_each(|_| cluster.ask(master, &pop).map(drop))?;
    wait_for("revive offset on the master", REPLICATED, || {
        let mut offsets = cluster.offsets(master)?;
        offsets.retain(|name, queues| name.ends_with(REVIVE_GROUP) && queues.values().any(|offset| *offset > 0));
        Ok((!offsets.is_empty()).then_some(offsets))
    })
}

/// Commits an offset for every pair of many topics and consumer groups, and returns these offsets.
fn fill_table(cluster: &Cluster, master: &str) -> Result<Offsets> {
    let names: Vec<String> = (0..NAMES).map(|number| format!("large-{number:0NAME_LENGTH$}")).collect();
    let create = |name: &String| [New::topic(name, 1), New::consumers(name)];
    names.iter().flat_map(create).try_for_each(|new| new.send(cluster, master))?;
    // Replicas fetch whole tables, so it is enough to wait for the last topic and consumer group.
    topics::create(cluster, GROUP, &create(&names[NAMES - 1]), REPLICATED)?;
    for topic in &names {
        names.iter().try_for_each(|consumers| New::position(topic, consumers).send(cluster, master))?;
    }
    let size = cluster.ask(master, &Request::new(Code::AllPositions))?.text()?.len();
    say(&format!("the master's offset table has {size} bytes"));
    let mut offsets = cluster.offsets(master)?;
    offsets.retain(|name, _| name.starts_with("large-"));
    anyhow::ensure!(size >= 2_000_000 && offsets.len() == NAMES * NAMES, "the master has {} offsets", offsets.len());
    Ok(offsets)
}

/// Waits until every broker has reached these offsets.
fn replicated(release: &Release, wanted: &Offsets) -> Result<()> {
    let wanted: Vec<_> =
        wanted.iter().flat_map(|(name, queues)| queues.iter().map(move |entry| (name, entry))).collect();
    let reached = release.cluster(|cluster| {
        for broker in cluster.wait_for_members(GROUP, 3, REPLICATED)?.members.values() {
            let mut missing = wanted.len();
            let polled = wait_for("replication", REPLICATED, || {
                // Each request makes the broker serialize the whole table.
                std::thread::sleep(Duration::from_secs(1));
                let found = cluster.offsets(broker)?;
                let lacks = |(name, (queue, offset)): &&(&String, _)| {
                    found.get(*name).and_then(|queues| queues.get::<u32>(*queue)) < Some(*offset)
                };
                missing = wanted.iter().filter(lacks).count();
                Ok((missing == 0).then_some(()))
            });
            polled.with_context(|| format!("{broker} lacks {missing} of {} offsets", wanted.len()))?;
        }
        Ok(())
    });
    Assertion::PositionsKept.holds_if(reached)
}
