//! Repairs a group whose queue offsets have diverged under rmq 15b44d42, as docs/guides/recover.md describes.

use std::time::Duration;

use anyhow::{Context, Result};

use super::{OFFSETS_DIFFER, QUIET, refill_replica};
use crate::helm::parse_objects;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::aging::{self, EVERY_HOUR, IdleTopics, LOG_FILE_SIZE, ensure_equal_offsets};
use crate::scenario::durability::controllers::elect;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, log_note};
use crate::scenario::traffic::ClientKind;
use crate::scenario::upgrades::unpinned::Upgrade;
use crate::scenario::{Scenario, faults, observability::status, upgrades::upgrade};

pub const SCENARIO: Scenario = Scenario {
    name: "offsets-repaired",
    description: "`idle-queues` skips messages on a cluster of rmq 15b44d42; after the upgrade, `rmq status` reports it, \
            and the guide's steps deliver them",
    run,
    ..super::SCENARIO
};

const GUIDE: &str = "docs/guides/recover.md";
const GUIDE_WAIT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let cluster = Upgrade::prepare(testbed)?;
    let manifests = cluster.old_manifests.replace("mappedFileSizeCommitLog=16777216", LOG_FILE_SIZE);
    let objects = parse_objects(testbed, NAMESPACE, &manifests.replace("deleteWhen=04", EVERY_HOUR))?;
    let old = Release::from_objects(testbed, NAMESPACE, objects);
    Assertion::ApiServer.label_error(old.apply(&old.objects))?;
    await_cluster_ready(&old, measured)?;
    faults::await_full_group(&old)?;

    let mut idle = IdleTopics::create(&old, &ClientKind::InCluster, &[QUIET])?;
    idle.expire()?;
    let (master, replica) = refill_replica(&old)?;
    elect(&old, &replica)?;
    idle.send(QUIET, 10)?;
    elect(&old, &master)?;
    idle.send(QUIET, 5)?;
    let skipped = idle.consume()?;
    log_note(measured, format!("with rmq 15b44d42, {skipped} of 15 messages are skipped"));
    Assertion::Coverage.check(skipped > 0, || "the offsets have not diverged".to_owned())?;

    let aging = aging::arguments();
    let arguments: Vec<&str> = aging.iter().map(String::as_str).chain(["--set", upgrade::PIN]).collect();
    let new = cluster.new.upgrade(&arguments)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&new))?;
    faults::await_full_group(&new)?;
    status::expect_problem(&new, OFFSETS_DIFFER, "", measured)?;

    // The upgrade may have left the right broker as master, which would hide a broken election step.
    elect(&new, new.pod(&master.name)?.as_ref())?;
    let edits = [("rocketmq-broker-1", replica.name.as_str()), ("orders", QUIET), ("billing", "quiet-readers")];
    let guide = GuideSession::open(testbed, GUIDE)?;
    guide.run_edited(GUIDE, "elect", &edits)?;
    faults::await_failover(&new, BROKER_GROUP, &new.advertised_address(&master)?)?;
    guide.run_edited(GUIDE, "rewind", &edits)?;
    guide.ensure_refused(GUIDE, "forward", &edits, "has not finished reading")?;
    idle.ensure_delivered()?;
    wait_for("idle group", 2 * GUIDE_WAIT, || Ok(guide.run_edited(GUIDE, "forward", &edits).ok()))?;
    std::thread::sleep(GUIDE_WAIT);
    idle.send(QUIET, 1)?;
    ensure_equal_offsets(&new, BROKER_GROUP)?;

    idle.send(QUIET, 5)?;
    elect(&new, new.pods("broker").iter().find(|pod| pod.name != replica.name).context("a group of one")?)?;
    idle.ensure_delivered()?;
    status::expect_absent(&new, OFFSETS_DIFFER, measured)?;
    drop(idle);
    harness.delete_release(&new)
}
