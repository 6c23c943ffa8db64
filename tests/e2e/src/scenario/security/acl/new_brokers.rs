//! While the ACL sync is down, a new broker group and an emptied broker have the users and their restrictions.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::process::{capture_stdout, wait_for};
use crate::prometheus::Prometheus;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::durability::store_emptied::empty_directory;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::installation::deployments::toolbox_output;
use crate::scenario::security::accounts::{ORDERS_PASSWORD, add_password_secrets, run_in_toolbox};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "acl-new-brokers",
    description: "while the ACL sync is down, its alert fires, a new group makes a proxy reject no request, and an emptied broker is \
            elected with its users and the restrictions that were set by hand",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run: |harness, measured| {
        run(harness, "mode=controller", BROKERS_PER_GROUP, measured)?;
        run(harness, "mode=standalone", 1, measured)
    },
};

const ORDERS: [&str; 2] = ["orders", ORDERS_PASSWORD];
const SETTINGS: &str = "acl.sync=update,broker.jvm.direct=null,broker.resources.limits.memory=4Gi,\
    metrics.podMonitor.enabled=true,metrics.podMonitor.interval=10s,metrics.alerts.enabled=true";

const RESTRICTIONS: [&str; 3] = [
    "updateAcl -s User:orders -r Topic:payments -a Pub -d Deny",
    "createUser -u disabled -p disabled-pa55word",
    "updateUser -u disabled -s disable",
];

/// The series that keep the alerts about the sync and the proxy's agent from firing.
const HEALTHY_SERIES: [&str; 2] =
    [r#"up{container="acl-sync", ready="true"} == 1"#, r#"rocketmq_proxy_up{rmq_agent_complete="true"}"#];

/// A proxy reloads a user and its rules every 20 s, each from a random group.
const RELOAD_TIME: Duration = Duration::from_secs(90);

const TIMEOUT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, mode: &str, brokers: usize, measured: &mut Measurements) -> Result<()> {
    let arguments = ["-f", "tests/e2e/values/acl-replicated.yaml", "--set", SETTINGS, "--set", mode];
    let release = Release::prepare(&harness.testbed, "new-brokers", &arguments, |_| Ok(()))?;
    add_password_secrets(&release)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_groups(&release, &[BROKER_GROUP], brokers, measured)?;
    topics::await_topics_created(&release)?;
    faults::await_all_rollouts(&release)?;

    for command in RESTRICTIONS {
        run_in_toolbox(&release, &format!("sh mqadmin {command} -c DefaultCluster"))?;
    }
    let expected = access_on(&release, &format!("{BROKER_GROUP}-0"))?;
    ensure!(expected.contains("disable") && expected.contains("Topic:payments"), "no restrictions: {expected}");
    let prometheus = Prometheus::start(&release)?;
    for query in HEALTHY_SERIES {
        let scraped = wait_for(query, TIMEOUT, || Ok((!prometheus.query(query)?.is_empty()).then_some(())));
        Assertion::Series.label_error(scraped)?;
    }
    stop_sync(&release)?;

    if brokers > 1 {
        Assertion::Accounts.label_error(elect_emptied_broker(&release, &expected))?;
    }
    Assertion::Accounts.label_error(add_group(&release, brokers, &expected, measured))?;
    let firing = prometheus.firing_alerts()?;
    let has_alert = firing.iter().any(|alert| alert.name == "RocketMQAclSyncUnready");
    Assertion::Alerts.check(has_alert, || format!("only these alerts fire: {firing:?}"))?;
    harness.delete_release(&release)
}

fn stop_sync(release: &Release) -> Result<()> {
    let scale = ["-n", &release.namespace, "scale", "--replicas=0", "deployment/rocketmq-acl-sync"];
    capture_stdout(release.testbed.kubectl().args(scale))?;
    wait_for("end of the sync", TIMEOUT, || Ok(release.pods("acl-sync").is_empty().then_some(())))
}

/// Returns the users and rules of a broker, as `mqadmin` lists them.
fn access_on(release: &Release, pod: &str) -> Result<String> {
    let address = release.pod(pod)?.snapshot().address.context("a Pod without an address")?;
    let mut lines = Vec::new();
    for command in ["listUser", "listAcl"] {
        let output = toolbox_output(release, &format!("sh mqadmin {command} -b {address}:10911"))?;
        lines.extend(output.lines().filter(|line| !line.contains(&address.to_string())).map(str::to_owned));
    }
    Ok(lines.join("\n"))
}

fn elect_emptied_broker(release: &Release, expected: &str) -> Result<()> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let mut replicas = release.pods("broker");
    replicas.retain(|pod| pod.uid != master.uid);
    let [emptied, other] = replicas.as_slice() else { anyhow::bail!("the group does not have two replicas") };
    emptied.keep_down()?;
    empty_directory(emptied.snapshot().volumes.get("store").context("a broker without a store")?)?;
    emptied.allow_restart();
    faults::await_full_group(release)?;

    // Without the other replica, only the emptied one can be elected.
    other.keep_down()?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP - 1)?;
    faults::kill_master(release, BROKER_GROUP)?.allow_restart();
    other.allow_restart();
    faults::await_full_group(release)?;
    ensure!(faults::await_master(release, BROKER_GROUP)?.1.uid == emptied.uid, "{} is not elected", emptied.name);

    let found = access_on(release, &emptied.name)?;
    ensure!(found == expected, "the emptied broker has\n{found}\ninstead of\n{expected}");
    let client = Traffic::connect_to_topic(release, "orders", &ClientKind::direct_user(release, ORDERS))?;
    client.await_first_message()?;
    let denied = client.driver().send("payments", 3, Duration::ZERO, TIMEOUT)?;
    ensure!(denied.acknowledged == 0, "the Deny rule is gone: {}", denied.summary());
    Ok(())
}

/// Applies only the new group's objects, as Argo CD does before its last wave.
fn add_group(release: &Release, brokers: usize, expected: &str, measured: &mut Measurements) -> Result<()> {
    let proxy = ClientKind::Authenticated { name_servers: "rocketmq-proxy:8080".to_owned(), credentials: ORDERS };
    let client = Traffic::connect_to_topic(release, "orders", &proxy)?;
    client.await_first_message()?;
    client.driver().start_producing("orders", Duration::from_millis(200), None)?;

    let mut objects: Vec<Value> = release.render(&["--set", "broker.groups=2"])?;
    objects.retain(|object| object["metadata"]["labels"]["rmq.dev/group"] == "1");
    release.apply(&objects)?;
    let [_, new_group] = BROKER_GROUPS;
    release.with_admin_client(|cluster| cluster.wait_for_brokers(new_group, brokers, Duration::from_mins(4)))?;
    sleep(RELOAD_TIME);

    let sent = client.driver().stop_producing("orders")?;
    measured.notes.push(format!("sends while a group of {brokers} was added: {}", sent.summary()));
    ensure!(sent.tried == sent.acknowledged && sent.tried > 0, "the proxy rejected sends: {}", sent.summary());
    for pod in release.pods("broker-g1") {
        let found = access_on(release, &pod.name)?;
        ensure!(found == expected, "{} has\n{found}\ninstead of\n{expected}", pod.name);
    }
    Ok(())
}
