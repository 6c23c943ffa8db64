//! A released cluster that retries have filled for good recovers through the upgrade.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::failing::{Failing, WORKLOAD};
use super::{ARGUMENTS, Cluster, SCENARIO as CURRENT};
use crate::helm::parse_objects;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::history::{History, mixture_group};
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::observability::alerts::disks::disk_usage_ratio;
use crate::scenario::storage::retention::{TIMEOUT, WITH_ACL, delete_small_volumes, prepare_small_volumes, report};
use crate::scenario::{Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "misbehaving-upgraded",
    description: "a cluster of rmq dbe10061 that retries have filled for good recovers through the upgrade; its \
            undeclared groups lose nothing, and also read on a new broker group",
    run,
    ..CURRENT
};

/// Do not edit the manifests: they represent a live cluster.
const RELEASED_MANIFESTS: &str = "tests/e2e/released/misbehaving-dbe10061.yaml";

/// The released agent stops all writes at this disk usage.
const LAST_USAGE: f64 = 0.955;

/// A cluster that could recover would delete files within this time.
const STUCK_TIME: Duration = Duration::from_secs(20);

const UPGRADE_TIMEOUT: Duration = Duration::from_mins(7);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let (release, stores) = prepare_small_volumes(harness, WITH_ACL, BROKERS_PER_GROUP, &ARGUMENTS)?;
    let Release { testbed, namespace, .. } = &release;
    let manifests = std::fs::read_to_string(testbed.tools.project.join(RELEASED_MANIFESTS))?;
    let released = Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &manifests)?);
    // The released agent can fill a volume beyond the current agent's limit, so no store is watched.
    let cluster = Cluster { release: &released, stores: &[] };
    cluster.install(measured)?;

    let log_state = |_: &_| report::log_state(&release, &stores);
    let mut failing = Failing::start(&cluster, History::default(), &["failing"]).inspect_err(log_state)?;
    let current = Cluster { release: &release, stores: &stores };
    let result = get_stuck(&current, &mut failing)
        .and_then(|()| upgrade(&release, &mut failing, measured))
        .and_then(|()| add_broker_group(&release))
        .and_then(|()| failing.stop_sending());
    if result.is_err() {
        failing.log_counts(measured);
    }
    result.and_then(|()| failing.verify(TIMEOUT, measured)).inspect_err(log_state)?;
    drop(failing);
    delete_small_volumes(harness, &release, &stores)
}

fn get_stuck(cluster: &Cluster, failing: &mut Failing) -> Result<()> {
    let is_full = || -> Result<bool> {
        let usage = cluster.stores.iter().map(|store| disk_usage_ratio(store)).collect::<Result<Vec<_>>>()?;
        Ok(usage.iter().any(|usage| *usage >= LAST_USAGE))
    };
    let mut full_since = None;
    let stuck = wait_for("a volume that stays full", TIMEOUT, || {
        full_since = is_full()?.then(|| full_since.unwrap_or_else(Instant::now));
        Ok(full_since.filter(|time| time.elapsed() > STUCK_TIME))
    });
    Assertion::Coverage.label_error(stuck)?;
    failing.repair()?;
    std::thread::sleep(STUCK_TIME);
    Assertion::Coverage.check(is_full()?, || "the released cluster has recovered by itself".to_owned())
}

fn upgrade(release: &Release, failing: &mut Failing, measured: &mut Measurements) -> Result<()> {
    let (begin, old_brokers) = (Instant::now(), release.pods("broker"));
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    Assertion::Rollout.label_error(wait_for("end of the old brokers", UPGRADE_TIMEOUT, || {
        let brokers = release.pods("broker");
        Ok(old_brokers.iter().all(|old| brokers.iter().all(|broker| broker.uid != old.uid)).then_some(()))
    }))?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(release))?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    failing.await_sends("sends after the upgrade")?;
    log_note(measured, format!("sends resumed within {:.0?} of the upgrade's start", begin.elapsed()));
    Ok(())
}

/// No value declares the consumer groups, so the new master must learn them from the old one.
fn add_broker_group(release: &Release) -> Result<()> {
    let grown = Assertion::ApiServer.label_error(release.upgrade(&["--set", "broker.groups=2"]))?;
    topics::await_topics_created(&grown)?;
    let (master, _) = faults::await_master(&grown, BROKER_GROUPS[1])?;
    for topic in WORKLOAD.topics() {
        let name = format!("{topic}@{}", mixture_group(&topic));
        Assertion::ConsumerOffsetsKept.label_error(wait_for(&format!("{name} on the new group"), TIMEOUT, || {
            std::thread::sleep(Duration::from_secs(1));
            let offsets = grown.with_admin_client(|cluster| cluster.consumer_offsets(&master)).unwrap_or_default();
            Ok(offsets.get(&name).filter(|queues| queues.values().any(|offset| *offset > 0)).map(drop))
        }))?;
    }
    Ok(())
}
