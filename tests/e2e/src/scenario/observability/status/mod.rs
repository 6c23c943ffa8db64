//! Compares the reports of `rmq status` with the real state of healthy and faulty clusters.

mod expect;
mod pipeline;
pub mod scale;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::Driver;
use crate::scenario::durability::controllers::{group_state, leader_controller};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::packaging::hardened::stream;
use crate::scenario::security::accounts::{self, ADMIN_CREDENTIALS, TOPIC};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;
pub use expect::{await_toolbox, expect_absent, expect_healthy, expect_problem, expect_words};
use pipeline::{StatusPipeline, StatusRun};

pub const SCENARIO: Scenario = Scenario {
    name: "status",
    description: "rmq status with ACL, TLS and NetworkPolicies: a healthy cluster, three faulty consumer groups, a \
            disconnected node, no controller quorum, and no master",
    tools: &[ROCKETMQ_5],
    run,
};

pub const OTHER_CHART: Scenario = Scenario {
    name: "status-other-chart",
    description: "rmq status on a third-party DLedger chart: healthy under traffic, and degraded without a follower",
    tools: &[Tool::Helm],
    run: run_on_other_chart,
};

/// A controller-mode cluster with ACL, TLS, NetworkPolicies and a proxy.
const CLUSTER_ARGS: [&str; 4] = ["-f", "examples/accounts.yaml", "--set", "proxy.replicas=1"];
/// The second topic of examples/accounts.yaml.
const OTHER_TOPIC: &str = "payments";

/// The consumer group that stays healthy.
const HEALTHY_GROUP: &str = "shipping";
/// The consumer group whose only consumer stops.
const ABANDONED_GROUP: &str = "abandoned";
/// The consumer group whose two clients have the same client ID.
const DUPLICATE_ID_GROUP: &str = "twins";
/// The consumer group whose two clients subscribe to different topics.
const MIXED_GROUP: &str = "billing";

const SEND_INTERVAL: Duration = Duration::from_millis(50);
/// The number of messages that each consumer receives before the first snapshot. Sending them takes at least 10 s, so
/// the consumers have committed their offsets.
const WARM_UP_MESSAGES: u64 = 200;
/// The timeout for a Pod or a consumer to start, and for the warm-up.
const TIMEOUT: Duration = Duration::from_mins(2);
/// The longest allowed duration of the pipeline while a node drops all packets.
const MAX_RESPONSE_TIME: Duration = Duration::from_secs(15);

/// The exit codes of `rmq status`.
const EXIT_HEALTHY: i32 = 0;
const EXIT_PROBLEM: i32 = 1;
/// `rmq status` could not determine the cluster's health.
const EXIT_UNKNOWN: i32 = 3;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (release, authority) = accounts::install(harness, &CLUSTER_ARGS, measured)?;
    topics::await_topics_created(&release)?;
    let toolbox = expect::await_toolbox(&release)?;
    let status = StatusPipeline::new(&release.testbed, &toolbox);
    let mut record = |state: &str, run: &StatusRun| measured.notes.push(format!("{state}: {}", run.summary()));
    let client_kind = ClientKind::Secured { credentials: ADMIN_CREDENTIALS, ca_bundle: authority.certificate_pem()? };

    let first_client = Traffic::connect_to_topic(&release, TOPIC, &client_kind)?;
    start_workload(&first_client)?;
    let healthy = check_healthy(&release, &status)?;
    check_no_password(&release, &healthy)?;
    compare_with_mqadmin(&release, &status, &healthy)?;
    record("healthy", &healthy);

    first_client.driver().stop_consuming(TOPIC, ABANDONED_GROUP)?;
    let second_client = Traffic::connect_to_topic(&release, TOPIC, &client_kind)?;
    let faulty_consumers = check_faulty_consumers(&status, [first_client.driver(), second_client.driver()])?;
    record("faulty consumer groups", &faulty_consumers);

    let disconnected = check_disconnected_replica(&release, &status)?;
    record("replica's node disconnected", &disconnected);

    // The remaining faults need no clients.
    drop((first_client, second_client));
    // Two of the three controllers are enough to lose the quorum.
    let controllers: Vec<_> = release.pods("controller").into_iter().take(2).collect();
    record("two controllers down", &check_no_quorum(&status, &controllers)?);
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    record("master down too", &check_no_master(&status, &master)?);

    // Check the duration last, so that a slow machine does not hide the other results.
    disconnected.check(&format!("a report within {MAX_RESPONSE_TIME:?}"), disconnected.elapsed <= MAX_RESPONSE_TIME)?;
    for pod in controllers.iter().chain([&master]) {
        pod.allow_restart();
    }
    harness.delete_release(&release)
}

/// Starts a producer and two healthy consumer groups.
fn start_workload(traffic: &Traffic) -> Result<()> {
    let (driver, groups) = (traffic.driver(), [HEALTHY_GROUP, ABANDONED_GROUP]);
    traffic.await_first_message()?;
    for group in groups {
        driver.start_consuming(TOPIC, group)?;
    }
    driver.start_producing(TOPIC, SEND_INTERVAL, None)?;
    groups.into_iter().try_for_each(|group| driver.wait_for_received(TOPIC, group, WARM_UP_MESSAGES, TIMEOUT))
}

/// Checks that there is no finding, and that the table agrees with the name servers and controllers.
fn check_healthy(release: &Release, status: &StatusPipeline) -> Result<StatusRun> {
    faults::await_full_group(release)?;
    // On a busy machine, a request can time out. Only such an inconclusive run is repeated: any finding fails at once.
    let run = status.run_until("a conclusive report", |run| {
        let is_inconclusive = run.exit_code == EXIT_UNKNOWN && run.codes().is_empty();
        !is_inconclusive
    })?;
    run.check("exit code 0 and no finding", run.exit_code == EXIT_HEALTHY && run.codes().is_empty())?;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    // Without controllers, there is no SyncStateSet, and all three registered brokers must be in sync.
    let has_controllers = !release.pods("controller").is_empty();
    let in_sync =
        if has_controllers { group_state(release, BROKER_GROUP)?.in_sync_replicas.len() } else { BROKERS_PER_GROUP };
    run.check_table(&master, in_sync)?;
    // A collector that missed the consumers would also report no finding.
    let snapshot: Value = serde_json::from_str(&run.snapshot)?;
    let mut groups = snapshot["consumerGroups"].as_array().into_iter().flatten();
    run.check("a connected consumer in the snapshot", groups.any(|group| group["clients"][0].is_object()))?;
    Ok(run)
}

/// Fails unless `mqadmin clusterList` shows the same master and the same number of brokers as the report.
fn compare_with_mqadmin(release: &Release, status: &StatusPipeline, run: &StatusRun) -> Result<()> {
    let table = status.run_in_pod("sh mqadmin clusterList")?;
    let mut brokers = Vec::new();
    for line in table.lines() {
        let columns: Vec<&str> = line.split_whitespace().collect();
        if let [_cluster, group, id, address, ..] = columns[..]
            && group == BROKER_GROUP
        {
            brokers.push((id, address));
        }
    }
    // The master has the broker ID 0.
    let (_, master_address) =
        brokers.iter().find(|(id, _)| *id == "0").with_context(|| format!("no master in:\n{table}"))?;
    let master = release.pod_advertising(master_address)?;
    run.check_table(&master, brokers.len())
}

/// Fails if the snapshot contains the password of a Secret in the release's namespace.
fn check_no_password(release: &Release, run: &StatusRun) -> Result<()> {
    let secrets = release.testbed.client().list("v1", "Secret", Some(release.namespace.as_str()))?;
    let passwords: Vec<&str> = secrets.iter().filter_map(|secret| secret["data"]["password"].as_str()).collect();
    ensure!(passwords.len() == 2, "expected the passwords of two ACL users, but found {}", passwords.len());
    for encoded in passwords {
        let password = String::from_utf8(STANDARD.decode(encoded)?)?;
        let is_leaked = run.snapshot.contains(&password) || run.snapshot.contains(encoded);
        run.check("no password in the snapshot", !is_leaked)?;
    }
    Ok(())
}

/// Starts two faulty consumer groups. Checks that exactly these and the abandoned group are reported.
fn check_faulty_consumers(status: &StatusPipeline, drivers: [&Driver; 2]) -> Result<StatusRun> {
    for (driver, topic) in drivers.into_iter().zip([TOPIC, OTHER_TOPIC]) {
        driver.start_consuming(topic, MIXED_GROUP)?;
        driver.consume_with_fixed_id(TOPIC, DUPLICATE_ID_GROUP)?;
    }
    // RMQ808 is lag without a consumer, RMQ809 a duplicate client ID, and RMQ810 a stalled or inconsistent group.
    let run = status.run_until("RMQ808, RMQ809 and RMQ810, each for its consumer group", |run| {
        run.has_finding("RMQ808", "warning", &format!("`{ABANDONED_GROUP}` has no connected consumer"))
            && run.has_finding("RMQ809", "error", &format!("`{DUPLICATE_ID_GROUP}` has 2 clients"))
            && run.has_finding("RMQ810", "error", &format!("`{MIXED_GROUP}` have different subscriptions"))
    })?;
    // Clients with the same ID leave half of the queues unassigned, so their group also stalls.
    let allowed = [
        ("RMQ808", ABANDONED_GROUP),
        ("RMQ809", DUPLICATE_ID_GROUP),
        ("RMQ810", DUPLICATE_ID_GROUP),
        ("RMQ810", MIXED_GROUP),
    ];
    let are_all_allowed = run.report.findings.iter().all(|finding| {
        allowed.iter().any(|(code, group)| finding.code == *code && finding.message.contains(&format!("`{group}`")))
    });
    run.check("exit code 1 and no other finding", run.exit_code == EXIT_PROBLEM && are_all_allowed)?;
    Ok(run)
}

/// Disconnects a replica's node, checks that the replica is reported, and waits for the recovery.
fn check_disconnected_replica(release: &Release, status: &StatusPipeline) -> Result<StatusRun> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let replica = release.pods("broker").into_iter().find(|pod| pod.node != master.node && pod.node != status.pod.node);
    let replica = replica.context("every replica shares a node with the master or the toolbox")?;
    let (_, leader) = leader_controller(release)?;
    release.testbed.disconnect_node(&replica.node)?;
    let run_result = await_replica_finding(status, &replica.name, leader.node == replica.node);
    // Reconnect the node even if the run has failed.
    release.testbed.reconnect_node(&replica.node)?;
    let run = run_result?;
    run.check("exit code 1", run.exit_code == EXIT_PROBLEM)?;
    let in_sync = BROKERS_PER_GROUP - 1;
    run.check_table(&master, in_sync)?;
    faults::await_full_group(release)?;
    Ok(run)
}

/// Waits for RMQ803. If the node also runs the leader controller, the first report can only say `unknown`.
fn await_replica_finding(status: &StatusPipeline, replica: &str, is_leader_cut_off: bool) -> Result<StatusRun> {
    let is_reported = |run: &StatusRun| run.has_finding("RMQ803", "warning", &format!("replica `{replica}`"));
    let first = status.run()?;
    if is_reported(&first) {
        return Ok(first);
    }
    first.check("RMQ803 at once, because the leader controller is reachable", is_leader_cut_off)?;
    first.check("RMQ803, or that replication is unknown", first.report.answers.replication == "unknown")?;
    status.run_until(&format!("RMQ803 for {replica}"), is_reported)
}

/// Kills a majority of the controllers. Checks that the lost quorum is reported (RMQ804), but no missing master
/// (RMQ801).
fn check_no_quorum(status: &StatusPipeline, controllers: &[Arc<PodHandle>]) -> Result<StatusRun> {
    for pod in controllers {
        pod.keep_down()?;
    }
    let run = status.run_until("RMQ804", |run| run.has_finding("RMQ804", "error", "the controllers have no leader"))?;
    run.check("exit code 1 and no RMQ801", run.exit_code == EXIT_PROBLEM && !run.codes().contains(&"RMQ801"))?;
    Ok(run)
}

/// Kills the master while no election is possible, and checks that both faults are reported.
fn check_no_master(status: &StatusPipeline, master: &PodHandle) -> Result<StatusRun> {
    master.keep_down()?;
    let run = status.run_until("RMQ801 and RMQ804", |run| {
        run.has_finding("RMQ801", "error", &format!("`{BROKER_GROUP}` has no master"))
            && run.has_finding("RMQ804", "error", "the controllers have no leader")
    })?;
    let is_unavailable = run.report.summary.starts_with("Unavailable");
    run.check("exit code 1 and the verdict `Unavailable`", run.exit_code == EXIT_PROBLEM && is_unavailable)?;
    Ok(run)
}

/// Installs a third-party DLedger chart. Checks that `rmq status` reports it as healthy, and then reports a killed
/// follower (RMQ803) but no missing master (RMQ801).
fn run_on_other_chart(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (testbed, namespace) = (&harness.testbed, "status-other-chart");
    let manifests = stream::render_chart(&Helm::v3(testbed)?, namespace, "broker.runAsRoot=true")?;
    testbed.create_privileged_namespace(namespace)?;
    Assertion::ApiServer.label_error(stream::apply(testbed, &manifests))?;
    let release = Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &manifests)?);
    // The chart starts its name servers one at a time.
    let name_servers = wait_for("three running name servers", TIMEOUT, || {
        let pods = release.pods("namesrv");
        Ok((pods.len() == 3 && pods.iter().all(|pod| pod.snapshot().is_running)).then_some(pods))
    })?;
    await_cluster_ready(&release, measured)?;
    // The chart has no toolbox, and does not set NAMESRV_ADDR.
    let address = |pod: &Arc<PodHandle>| format!("{}.rocketmq-namesrv-headless:{NAME_SERVER_PORT}", pod.name);
    let addresses = name_servers.iter().map(address).collect::<Vec<_>>().join(";");
    let collector_args = ["--namesrv", addresses.as_str()];
    let status = StatusPipeline { collector_args: &collector_args, ..StatusPipeline::new(testbed, &name_servers[0]) };

    let traffic = Traffic::start_in_cluster(&release)?;
    let healthy = check_healthy(&release, &status)?;
    measured.notes.push(format!("healthy: {}", healthy.summary()));

    let (_, leader) = faults::await_master(&release, BROKER_GROUP)?;
    let follower = release.pods("broker").into_iter().find(|pod| pod.uid != leader.uid).context("no follower")?;
    follower.keep_down()?;
    let run = status.run_until("RMQ803 for the missing follower", |run| {
        run.has_finding("RMQ803", "warning", "has only 2 of 3 brokers registered")
    })?;
    run.check("exit code 1 and no RMQ801", run.exit_code == EXIT_PROBLEM && !run.codes().contains(&"RMQ801"))?;
    let in_sync = BROKERS_PER_GROUP - 1;
    run.check_table(&leader, in_sync)?;
    measured.notes.push(format!("follower down: {}", run.summary()));
    drop(traffic);
    follower.allow_restart();
    testbed.force_drain_namespace(namespace)
}
