//! Consumers that fail, stop, broadcast, forward or never commit share small volumes, and lose nothing.

mod backlog;
mod failing;
pub mod upgraded;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::json;

use super::report::{self, Report};
use super::{TIMEOUT, WITH_ACL, delete_small_volumes, prepare_small_volumes};
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::{History, mixture_group};
use crate::scenario::durability::controllers::group_state;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;
use backlog::Backlog;
use failing::Failing;

pub const SCENARIO: Scenario = Scenario {
    name: "misbehaving",
    description: "Java, Go and gRPC consumers fail, stop, broadcast, forward, never commit or change their client type \
            on small volumes, with a failover; sends resume, and nothing is lost",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc")],
    run,
};

/// The clients use every thread pool, and a tmpfs counts as memory.
const ARGUMENTS: [&str; 4] = [
    "-f",
    "tests/e2e/values/misbehaving.yaml",
    "--set",
    "broker.jvm.direct=null,broker.jvm.heap=384Mi,broker.resources.limits.memory=8Gi",
];

/// A push consumer fails this topic's first messages. A gRPC consumer then takes over its group.
const SWITCHED_TOPIC: &str = "java-grpc-switched";

/// How long the consumers keep failing on a full volume. Their retries would fill the reserve in less time.
const FULL_TIME: Duration = Duration::from_secs(20);

/// The last retries wait for one minute, or for two with gRPC.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(150);

/// A release, and the volumes of its first broker group.
struct Cluster<'a> {
    release: &'a Release,
    stores: &'a [PathBuf],
}

impl Cluster<'_> {
    fn await_report(&self, description: &str, mut accept: impl FnMut(&Report) -> Result<bool>) -> Result<()> {
        report::await_report(self.release, self.stores, description, TIMEOUT, |it| Ok(accept(it)?.then_some(())))
    }

    fn install(&self, measured: &mut Measurements) -> Result<()> {
        Assertion::ApiServer.label_error(self.release.apply(&self.release.objects))?;
        await_cluster_ready(self.release, measured)?;
        topics::await_topics_created(self.release)?;
        faults::await_all_rollouts(self.release)?;
        faults::await_healthy(self.release, BROKER_GROUP, BROKERS_PER_GROUP)
    }
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let groups: Vec<_> = failing::WORKLOAD.consumer_groups().iter().map(|name| json!({"name": name})).collect();
    let declaration = format!("groups={},transientGroups={}", json!(groups), json!([backlog::TRANSIENT_PATTERN]));
    let arguments = [&ARGUMENTS[..], &["--set-json", &declaration]].concat();
    let (release, stores) = prepare_small_volumes(harness, WITH_ACL, BROKERS_PER_GROUP, &arguments)?;
    let cluster = Cluster { release: &release, stores: &stores };
    cluster.install(measured)?;
    run_clients(&cluster, measured)?;
    delete_small_volumes(harness, &release, &stores)
}

fn run_clients(cluster: &Cluster, measured: &mut Measurements) -> Result<()> {
    let log_state = |_: &_| report::log_state(cluster.release, cluster.stores);
    let mut backlog = Backlog::start(cluster, SWITCHED_TOPIC).inspect_err(log_state)?;
    let history = leave_retries(cluster).inspect_err(log_state)?;
    let mut failing = Failing::start(cluster, history, &["switched", "failing"]).inspect_err(log_state)?;

    let result = fail_and_repair(cluster, &mut failing, measured).and_then(|()| backlog.fill_and_drain(measured));
    if result.is_err() {
        failing.log_counts(measured);
        backlog.log_counts();
    }
    result.inspect_err(log_state)?;
    combine_checks([failing.verify(DELIVERY_TIMEOUT, measured), backlog.verify(measured)]).inspect_err(log_state)?;
    let is_empty = |report: &Report| report.waiting_since == 0 && report.holds.iter().all(|hold| hold.percent < 5);
    cluster.await_report("an empty backlog", |report| Ok(is_empty(report))).inspect_err(log_state)
}

/// Stops a push consumer while its retries are pending.
fn leave_retries(cluster: &Cluster) -> Result<History> {
    let client = Traffic::connect_to_topic(cluster.release, SWITCHED_TOPIC, &ClientKind::InCluster)?;
    let mut history = History::default();
    client.driver().start_paced_workload(SWITCHED_TOPIC, failing::SEND_INTERVAL)?;
    history.follow(&client.driver().history_file())?;
    cluster.await_report("retries of the push consumer", |_| {
        Ok(history.count_rejected(SWITCHED_TOPIC)? >= 3 * failing::MIN_RETRIED)
    })?;
    client.driver().stop_mixed_producers()?;

    // The gRPC consumer would read the messages after the group's offsets even if the retries were lost.
    let name = format!("{SWITCHED_TOPIC}@{}", mixture_group(SWITCHED_TOPIC));
    let (master, _) = faults::await_master(cluster.release, BROKER_GROUP)?;
    cluster.await_report("offsets of the push consumer", |_| {
        let offsets = cluster.release.with_admin_client(|it| it.consumer_offsets(&master)).unwrap_or_default();
        let committed: i64 = offsets.get(&name).map_or(0, |queues| queues.values().sum());
        Ok(usize::try_from(committed)? >= failing::MIN_RETRIED)
    })?;
    client.driver().stop_mixed_consumers()?;
    Ok(history)
}

fn fail_and_repair(cluster: &Cluster, failing: &mut Failing, measured: &mut Measurements) -> Result<()> {
    let servers = faults::pod_restart_counts(cluster.release);
    let (mut slowed, mut full_since) = (BTreeSet::new(), None);
    cluster.await_report("a full volume", |report| {
        slowed.extend(report.slowed.iter().cloned());
        if !report.rejection.is_empty() {
            full_since.get_or_insert_with(Instant::now);
        }
        Ok(full_since.is_some_and(|time| time.elapsed() > FULL_TIME))
    })?;
    let in_sync = group_state(cluster.release, BROKER_GROUP)?.in_sync_replicas.len();

    let begin = Instant::now();
    failing.repair()?;
    failing.await_sends("sends after the consumers' repair")?;
    log_note(measured, format!("sends resumed {:.0?} after the repair; slowed: {slowed:?}", begin.elapsed()));
    failing.stop_sending()?;
    combine_checks([
        Assertion::Quorum.check(in_sync == BROKERS_PER_GROUP, || format!("{in_sync} brokers were in sync while full")),
        Assertion::Coverage.check(!slowed.is_empty(), || "no group's retries were slowed".to_owned()),
        faults::ensure_no_restart(cluster.release, &servers),
    ])
}
