//! Changes ACL users with `acl.sync: prune`, while their clients stay connected and another user keeps sending.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::accounts::{ADMIN_CREDENTIALS, ORDERS_PASSWORD, add_password_secrets, run_in_toolbox};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, RunTier, Scenario, faults, store_emptied, topics};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "acl-sync",
    description: "a cluster switches to `acl.sync: prune`; a user is then added, narrowed, given a new password and \
            removed, with no restart and no failed send of another user",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5],
    run,
};

const ORDERS: [&str; 2] = ["orders", ORDERS_PASSWORD];
const BILLING: [&str; 2] = ["billing", "first-pa55word"];
const RENEWED_BILLING: [&str; 2] = ["billing", "second-pa55word"];
const SYNC_PODS: &str = "rocketmq-acl-sync";

/// The times that docs/accounts.md states.
const CHANGE_TIMEOUT: Duration = Duration::from_mins(3);
const START_TIMEOUT: Duration = Duration::from_secs(30);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let arguments = ["-f", "tests/e2e/values/acl-replicated.yaml"];
    let release = Release::prepare(&harness.testbed, "synced", &arguments, |_| Ok(()))?;
    add_password_secrets(&release)?;
    release.add_secret("billing-account", &json!({"password": BILLING[1]}))?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    Assertion::Accounts.label_error(switch_to_prune(&release))?;

    let servers = faults::pod_restart_counts(&release);
    let proxy = release.pods("proxy").first().context("no proxy")?.uid.clone();
    let others = connect(&release, ORDERS)?;
    for other in &others {
        other.await_first_message()?;
        other.driver().start_producing("payments", Duration::from_millis(50), None)?;
    }
    let renewed = Assertion::Accounts.label_error(change_user(&release, measured))?;
    for other in &others {
        let sent = other.driver().stop_producing("payments")?;
        ensure!(sent.tried == sent.acknowledged && sent.tried > 0, "another user's sends: {}", sent.summary());
        measured.notes.push(format!("another user: {} sends, none failed", sent.tried));
    }
    drop(others);
    faults::ensure_no_restart(&release, &servers)?;
    ensure!(release.pods("proxy").iter().all(|pod| pod.uid == proxy), "the proxy was replaced");

    Assertion::Accounts.label_error(revoke_while_down(&release, &renewed, measured))?;
    let log = release.pod_logs(SYNC_PODS);
    for password in [ORDERS[1], BILLING[1], RENEWED_BILLING[1], ADMIN_CREDENTIALS[1]] {
        ensure!(!log.contains(password), "the log contains a password");
    }
    drop(renewed);
    harness.delete_release(&release)
}

/// The brokers have imported the user `orders` themselves. The sync must find nothing to write for it.
fn switch_to_prune(release: &Release) -> Result<()> {
    for command in ["createUser -u manual -p manual-pa55word", "updateAcl -s User:orders -r Topic:audit -a Sub -d Deny"]
    {
        run_in_toolbox(release, &format!("sh mqadmin {command} -c DefaultCluster"))?;
    }
    apply_users(release, &[])?;
    faults::await_all_rollouts(release)?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    let log = release.pod_logs(SYNC_PODS);
    ensure!(log.contains("user manual deleted") && log.contains("orders keeps a Deny rule on Topic:audit"), "{log}");
    ensure!(!log.contains("of orders") && !log.contains("orders created"), "an unchanged user was written:\n{log}");
    Ok(())
}

/// Adds, narrows and renews the user `billing`. Returns its clients with the new password.
fn change_user<'a>(release: &'a Release, measured: &mut Measurements) -> Result<[Traffic<'a>; 2]> {
    let clients = connect(release, BILLING)?;
    let without_secret = json!({"name": "a-ghost", "secret": "missing"});
    apply_users(release, &[billing(&["orders", "pay*"]), without_secret])?;
    await_access(&clients, [true, true], "added user", measured)?;
    await_log(release, "User a-ghost is unchanged: Secret missing does not exist", CHANGE_TIMEOUT)?;
    ensure!(release.pods("acl-sync").iter().all(|pod| !pod.snapshot().is_ready), "a missing Secret is not visible");

    apply_users(release, &[billing(&["pay*"])])?;
    await_access(&clients, [false, true], "narrowed rule", measured)?;
    faults::await_all_rollouts(release)?;

    // This kubelet does not refresh the files of a running Pod.
    for pod in release.pods("acl-sync") {
        let volume = pod.snapshot().volumes.get("passwords").cloned().context("no volume of passwords")?;
        std::fs::write(volume.join("billing-account/password"), RENEWED_BILLING[1])?;
    }
    await_access(&clients, [false, false], "old password", measured)?;
    drop(clients);
    let renewed = connect(release, RENEWED_BILLING)?;
    await_access(&renewed, [false, true], "new password", measured)?;
    Ok(renewed)
}

/// Removes `billing` while a replica is down, and empties the other one. The first then becomes the master.
fn revoke_while_down(release: &Release, clients: &[Traffic<'_>; 2], measured: &mut Measurements) -> Result<()> {
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let mut replicas = release.pods("broker");
    replicas.retain(|pod| pod.name != master.name);
    let [stale, emptied] = replicas.as_slice() else { anyhow::bail!("the group does not have two replicas") };
    stale.keep_down()?;
    apply_users(release, &[])?;
    await_access(clients, [false, false], "removed user", measured)?;
    emptied.keep_down()?;
    store_emptied::empty_directory(emptied.snapshot().volumes.get("store").context("a broker without a store")?)?;
    for (pod, change) in [(stale, "user billing deleted"), (emptied, "rules of orders updated")] {
        pod.allow_restart();
        wait_for("the broker's start", CHANGE_TIMEOUT, || Ok(is_listening(release, pod)?.then_some(())))?;
        let started = Instant::now();
        await_log(release, &format!("{}: {change}", pod.name), START_TIMEOUT)?;
        measured.notes.push(format!("{change}: {:.1} s after the broker's start", started.elapsed().as_secs_f64()));
    }
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    // Without the emptied replica, only the stale one can be elected.
    emptied.keep_down()?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP - 1)?;
    release.testbed.client().delete(&master.object_reference(), &json!({}))?;
    faults::await_replacement(release, &master)?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP - 1)?;
    ensure!(faults::await_master(release, BROKER_GROUP)?.1.name == stale.name, "{} is not elected", stale.name);
    await_access(&connect(release, ORDERS)?, [true, true], "kept user, on the new master", measured)?;
    await_access(clients, [false, false], "removed user, on the new master", measured)
}

fn is_listening(release: &Release, pod: &PodHandle) -> Result<bool> {
    let (Some(address), Some(sync)) = (pod.snapshot().address, release.pods("acl-sync").pop()) else {
        return Ok(false);
    };
    let timeout = Duration::from_secs(1);
    Ok(sync.host()?.in_namespace(|| std::net::TcpStream::connect_timeout(&(address, 10911).into(), timeout))?.is_ok())
}

fn billing(topics: &[&str]) -> Value {
    let rules: Vec<Value> = topics.iter().map(|topic| json!({"topic": topic})).collect();
    json!({"name": BILLING[0], "secret": "billing-account", "rules": rules})
}

/// Applies the values with these users after `orders`.
fn apply_users(release: &Release, users: &[Value]) -> Result<()> {
    let mut settings = vec![r#"acl.sync="prune""#.to_owned()];
    settings.extend(users.iter().enumerate().map(|(index, user)| format!("acl.users[{}]={user}", index + 1)));
    let arguments: Vec<&str> = settings.iter().flat_map(|setting| ["--set-json", setting]).collect();
    release.upgrade(&arguments).map(drop)
}

/// Starts a direct client, and one that uses the proxy.
fn connect<'a>(release: &'a Release, credentials: [&'static str; 2]) -> Result<[Traffic<'a>; 2]> {
    let proxy = ClientKind::Authenticated { name_servers: "rocketmq-proxy:8080".to_owned(), credentials };
    Ok([
        Traffic::connect_to_topic(release, "orders", &ClientKind::direct_user(release, credentials))?,
        Traffic::connect_to_topic(release, "orders", &proxy)?,
    ])
}

/// Waits until both clients can, or cannot, send to the topics `orders` and `payments`.
fn await_access(
    clients: &[Traffic<'_>; 2],
    expected: [bool; 2],
    step: &str,
    measured: &mut Measurements,
) -> Result<()> {
    let start = Instant::now();
    let mut times = Vec::new();
    for client in clients {
        wait_for(&format!("effect of the {step}"), CHANGE_TIMEOUT.saturating_sub(start.elapsed()), || {
            std::thread::sleep(Duration::from_millis(500));
            for (topic, is_allowed) in ["orders", "payments"].into_iter().zip(expected) {
                let sent = client.driver().send(topic, 3, Duration::ZERO, CHANGE_TIMEOUT)?;
                if sent.acknowledged != if is_allowed { 3 } else { 0 } {
                    return Ok(None);
                }
            }
            Ok(Some(()))
        })?;
        times.push(format!("{:.0} s", start.elapsed().as_secs_f64()));
    }
    measured.notes.push(format!("{step}: directly and through the proxy after {}", times.join(" and ")));
    Ok(())
}

fn await_log(release: &Release, text: &str, timeout: Duration) -> Result<()> {
    wait_for(&format!("`{text}` in the sync's log"), timeout, || {
        Ok(release.pod_logs(SYNC_PODS).contains(text).then_some(()))
    })
}
