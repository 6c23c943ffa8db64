//! Restarts masters while default clients run.

use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::json;

use crate::kubelet::pods::PodHandle;
use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::history::TopicStats;
use crate::scenario::applications::{Applications, DELIVERY_TIMEOUT};
use crate::scenario::harness::{BROKER_GROUP, Harness, check_smoke_test, log_note};
use crate::scenario::security::accounts::{self, ORDERS_PASSWORD};
use crate::scenario::throughput::{self, Producers};
use crate::scenario::traffic::ClientKind;
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, availability::placement, connectivity::outside, faults, figures};
use crate::tools::Tool;

pub const ONCE: Scenario = Scenario {
    name: "forwarding",
    description: "the master's Pod is deleted, and default Java, Go and gRPC clients keep sending; a rollout waits for a \
            failed broker, and an uninstall for nothing",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc")],
    run: delete_master,
};

pub const SECURED: Scenario = Scenario {
    name: "forwarding-secured",
    description: "five rolling restarts and five drains fail no send of a default client, with ACL, TLS and node ports",
    run: roll_secured_cluster,
    ..ONCE
};

pub const KILLED: Scenario = Scenario {
    name: "forwarding-killed",
    description: "the old and then the new master is killed during forwarding, and no acknowledged message is lost",
    run: kill_while_forwarding,
    ..ONCE
};

pub const IDLE_COST: Scenario = Scenario {
    name: "forwarding-idle",
    description: "the brokers' CPU time per message with forwarding enabled and idle, beside a cluster without it",
    tools: &[ROCKETMQ_5],
    run: compare_idle_cost,
};

/// The clients use every thread pool that stores messages, which takes the default amount of direct memory.
pub const SETTINGS: &str = "broker.jvm.direct=null,broker.resources.limits.memory=2Gi";

const WORKLOAD: Workload = Workload(&[
    Part(
        Client::Java,
        &[
            "normal",
            "async",
            "batch",
            "ordered",
            "delayed",
            "timer",
            "transactional",
            "lite-pull",
            "retried",
            "request",
        ],
    ),
    // Their proxy sends POP requests and acknowledgements.
    Part(Client::JavaGrpc, &["normal", "ordered", "retried"]),
    Part(Client::Go, &["normal", "async", "batch", "ordered", "delayed", "transactional", "retried"]),
]);

const ROUNDS: usize = 5;

/// With TLS and ACL, the usual five sends per second and producer leave two cores no time for a switchover.
const SECURED_SEND_INTERVAL: Duration = Duration::from_secs(1);

/// On a slow machine, a switchover can outlast the sends that wait for it. Without forwarding, hundreds fail.
const MAX_FAILURES_WITHOUT_TIMING: u64 = 100;

fn install(harness: &mut Harness, measured: &mut Measurements) -> Result<Release> {
    let version = harness.inputs.rocketmq.as_deref().unwrap_or("5.5.0");
    let settings = format!("{SETTINGS},version={version}");
    harness.install_dedicated_cluster(
        "forwarding",
        &["--set", &settings, "--set-json", &WORKLOAD.declaration()],
        measured,
    )
}

/// Deletes the master's Pod, and returns it once it forwards requests.
pub fn start_forwarding(release: &Release) -> Result<Arc<PodHandle>> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let count_starts = || release.pod_logs(&master.name).matches("forwarding client requests to").count();
    let earlier_starts = count_starts();
    log_progress(&format!("{} is deleted", master.name));
    release.testbed.client().delete(&master.object_reference(), &json!({}))?;
    wait_for("forwarding", Duration::from_secs(90), || Ok((count_starts() > earlier_starts).then_some(())))?;
    Ok(master)
}

fn delete_master(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install(harness, measured)?;
    let applications = Applications::start(&release, WORKLOAD)?;
    let master = faults::ensure_routes_keep_master(&release, BROKER_GROUP, || start_forwarding(&release))?;
    faults::await_replacement(&release, &master)?;
    ensure!(release.pod_logs(&master.name).contains("forwarding ended after"), "forwarding ended early");
    check_failures(applications, MAX_FAILURES_WITHOUT_TIMING, measured)?;
    roll_beside_failed_broker(&release)?;

    let begin = Instant::now();
    let brokers = ["-n", &release.namespace, "delete", "statefulset", BROKER_GROUP, "--cascade=foreground"];
    capture_stdout(release.testbed.kubectl().args(brokers))?;
    wait_for("end of the brokers", Duration::from_mins(4), || Ok(release.pods("broker").is_empty().then_some(())))?;
    log_note(measured, format!("the brokers were deleted in {} s", begin.elapsed().as_secs()));
    ensure!(!release.pod_logs(BROKER_GROUP).contains("no forwarding: no other"), "a broker waited for a successor");
    ensure!(release.pod_logs(BROKER_GROUP).contains("is stopping or gone"), "no broker saw the others stop");
    harness.delete_release(&release)
}

/// A rolling update starts with the highest number, so the broker that fails has a lower one.
fn roll_beside_failed_broker(release: &Release) -> Result<()> {
    faults::await_full_group(release)?;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let failed = release.pod(if master.name.ends_with("-0") { "rocketmq-broker-1" } else { "rocketmq-broker-0" })?;
    let others: Vec<_> = release.pods("broker").into_iter().filter(|pod| pod.name != failed.name).collect();
    release.testbed.cordon(&failed.node, true)?;
    release.testbed.client().delete(&failed.object_reference(), &json!({}))?;
    faults::ensure_rollout_blocks(release, "broker")?;

    let restart = ["-n", &release.namespace, "rollout", "restart", "statefulset", BROKER_GROUP];
    capture_stdout(release.testbed.kubectl().args(restart))?;
    sleep(Duration::from_secs(20));
    check_smoke_test(release)?;
    ensure!(others.iter().all(|pod| !pod.is_deleted()), "the rollout stopped a second broker");
    release.testbed.cordon(&failed.node, false)
}

/// Checks the deliveries and the number of failed sends. Returns the longest pause of any producer.
fn check_failures(applications: Applications<'_>, limit: u64, measured: &mut Measurements) -> Result<Duration> {
    let kinds = applications.verify(DELIVERY_TIMEOUT, measured)?;
    let failed: u64 = kinds.values().map(TopicStats::failed_sends).sum();
    let acknowledged: usize = kinds.values().map(|stats| stats.acknowledged).sum();
    log_note(measured, format!("{failed} failed sends, {acknowledged} acknowledged messages"));
    Assertion::InClusterSends.check(failed <= limit, || format!("{failed} sends failed"))?;
    Ok(Duration::from_millis(kinds.values().map(|stats| stats.longest_ms).max().unwrap_or_default()))
}

fn roll_secured_cluster(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let files = ["-f", "examples/by-address.yaml", "-f", "tests/e2e/values/forwarding-secured.yaml"];
    let topics = WORKLOAD.declaration();
    let arguments = [files, ["--set", SETTINGS, "--set-json", &topics]].concat();
    let (release, authority) = accounts::install(harness, &arguments, measured)?;
    let credentials = ["orders", ORDERS_PASSWORD];
    let name_servers = outside::name_servers("", outside::DEFAULT_NAMESRV_NODE_PORT);
    let client = ClientKind::SecuredExternal { name_servers, credentials, ca_bundle: authority.certificate_pem()? };
    let applications = Applications::start_with(&release, WORKLOAD, &client, credentials, SECURED_SEND_INTERVAL)?;
    restart_and_drain(&release, applications, measured)?;
    harness.delete_release(&release)
}

fn restart_and_drain(release: &Release, applications: Applications<'_>, measured: &mut Measurements) -> Result<()> {
    // Replicas learn the final subscription of a new consumer only from its next heartbeat.
    sleep(Duration::from_secs(35));
    for _ in 0..ROUNDS {
        let begin = Instant::now();
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        placement::kubectl_drain(&release.testbed, &master.node, "240s")?;
        log_note(measured, format!("drain of {}: {} s", master.node, begin.elapsed().as_secs()));
        release.testbed.cordon(&master.node, false)?;
        faults::await_replacement(release, &master)?;
        faults::await_all_rollouts(release)?;

        let begin = Instant::now();
        faults::rolling_restart(release, "broker")?;
        log_note(measured, format!("rolling restart: {} s", begin.elapsed().as_secs()));
    }
    let pause = check_failures(applications, 0, measured)?;
    figures::FORWARDING_PAUSE.check_pause("forwarding", pause.as_secs_f64())
}

fn kill_while_forwarding(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = install(harness, measured)?;
    let applications = Applications::start(&release, WORKLOAD)?;
    for kills_new_master in [false, true] {
        let old_master = start_forwarding(&release)?;
        sleep(Duration::from_secs(3));
        if kills_new_master {
            faults::kill_master(&release, BROKER_GROUP)?.allow_restart();
        } else {
            old_master.kill();
        }
        faults::await_replacement(&release, &old_master)?;
        let exit_code = release.testbed.kubelet.last_termination(&old_master.uid).map(|end| end.exit_code);
        ensure!(kills_new_master || exit_code == Some(137), "the old master was not killed: {exit_code:?}");
        faults::await_full_group(&release)?;
    }
    applications.verify(DELIVERY_TIMEOUT, measured)?;
    harness.delete_release(&release)
}

fn compare_idle_cost(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let enabled = harness.install_dedicated_cluster("forward", &[], measured)?;
    let disabled =
        harness.install_dedicated_cluster("no-forward", &["--set", "broker.rollout.forward=false"], measured)?;
    let (with, without) = (Producers::start_and_warm_up(&enabled)?, Producers::start_and_warm_up(&disabled)?);
    throughput::measure_ratio(&with, &without, measured)?;
    let [low, ratio, high] = throughput::cpu_ratio(&with, &without);
    let result =
        format!("CPU time per message: {ratio:.3} of that without forwarding (95 % interval: {low:.3} to {high:.3})");
    log_note(measured, result.clone());
    harness.delete_release(&enabled)?;
    harness.delete_release(&disabled)?;
    Assertion::Rate.check(ratio <= 1.03 || low <= 1.0, || result)
}
