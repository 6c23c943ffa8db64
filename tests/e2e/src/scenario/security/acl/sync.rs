//! Changes ACL users, while their clients stay connected and another user keeps sending.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{ROCKETMQ_5_5_1, revoked};
use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::packaging::helm::CHART;
use crate::scenario::security::accounts::{ADMIN_CREDENTIALS, ORDERS_PASSWORD, add_password_secrets, run_in_toolbox};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{
    ROCKETMQ_5, Scenario, durability::store_emptied, faults, installation::topics, repairs, upgrades::upgrade,
};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "acl-sync",
    description: "a cluster from rmq 15b44d42 gets the ACL sync; users are then added, narrowed, given a \
            new password and removed, with no restart and no failed send of another user",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc")],
    run: |harness, measured| run(harness, measured, "5.5.0", None),
};

pub const BY_HELM: Scenario = Scenario {
    name: "acl-sync-helm",
    description: "like `acl-sync`, but with Helm 3, RocketMQ 5.5.1 and `acl.sync: prune`",
    tools: &[ROCKETMQ_5, ROCKETMQ_5_5_1, Tool::GoProducers, Tool::Mixture("java-grpc"), Tool::Helm],
    run: |harness, measured| run(harness, measured, "5.5.1", Some(Helm::v3(&harness.testbed)?)),
};

/// What rmq 15b44d42 rendered for acl-replicated.yaml and small.yaml. Do not edit: it represents a live cluster.
const RELEASED_MANIFESTS: &str = "tests/e2e/released/acl-provider.yaml";
const NAMESPACE: &str = "synced";

/// The number of users while a broker is down.
const MANY_USERS: usize = 1000;

const ORDERS: [&str; 2] = ["orders", ORDERS_PASSWORD];
const BILLING: [&str; 2] = ["billing", "first-pa55word"];
const RENEWED_BILLING: [&str; 2] = ["billing", "second-pa55word"];
const SYNC_PODS: &str = "rocketmq-acl-sync";

/// The times that docs/accounts.md states.
pub(super) const CHANGE_TIMEOUT: Duration = Duration::from_mins(3);
const START_TIMEOUT: Duration = Duration::from_secs(30);

/// Applies the values: with the default `acl.sync`, or with Helm and `prune`.
pub(super) struct Installer {
    pub(super) release: Release,
    helm: Option<Helm>,
}

impl Installer {
    /// Declares `orders` and these users.
    pub(super) fn apply(&self, users: &[Value]) -> Result<()> {
        let rules = json!([{"topic": "orders"}, {"topic": "payments"}, {"group": "*", "allow": "sub"}]);
        let orders = json!({"name": ORDERS[0], "secret": "orders-account", "rules": rules});
        // With Helm, only a map may lack a user of the running cluster.
        let mut by_name = serde_json::Map::new();
        for mut user in [&[orders], users].concat() {
            let name = user.as_object_mut().and_then(|fields| fields.remove("name")).unwrap_or_default();
            by_name.insert(name.as_str().unwrap_or_default().to_owned(), user);
        }
        let file = self.release.testbed.scratch.path("users.json").display().to_string();
        std::fs::write(&file, json!({"acl": {"users": by_name}}).to_string())?;
        let Some(helm) = &self.helm else { return self.release.upgrade(&["-f", &file]).map(drop) };
        let mut arguments = vec!["upgrade", Release::DEFAULT_NAME, CHART, "-n", NAMESPACE];
        arguments.extend(self.release.render_arguments().iter().map(String::as_str));
        arguments.extend(["-f", &file, "--set", "acl.sync=prune"]);
        helm.run_with_post_renderer(&arguments)?;

        arguments.extend(["--set-json", "acl.users=[]"]);
        let refusal =
            helm.run_with_post_renderer(&arguments).err().map(|error| format!("{error:#}")).unwrap_or_default();
        Assertion::Helm.check(refusal.contains("would remove these ACL users"), || format!("an empty list: {refusal}"))
    }
}

fn run(harness: &mut Harness, measured: &mut Measurements, version: &str, helm: Option<Helm>) -> Result<()> {
    let testbed = &harness.testbed;
    let (version, topics) = (format!("version={version}"), format!("topics={}", revoked::topics()));
    let arguments =
        ["-f", "tests/e2e/values/acl-replicated.yaml", "--set", &version, "--set-json", &topics, "--set", upgrade::PIN];
    let installer = &Installer { release: Release::prepare(testbed, NAMESPACE, &arguments, |_| Ok(()))?, helm };
    let release = &installer.release;
    add_password_secrets(release)?;
    release.add_secret("billing-account", &json!({"password": BILLING[1]}))?;
    let manifests = std::fs::read_to_string(testbed.tools.project.join(RELEASED_MANIFESTS))?;
    let old = Release::from_objects(testbed, NAMESPACE, parse_objects(testbed, NAMESPACE, &manifests)?);
    match &installer.helm {
        Some(helm) => Assertion::Helm.label_error(upgrade::install(helm, &old, &manifests))?,
        None => Assertion::ApiServer.label_error(old.apply(&old.objects))?,
    }
    await_cluster_ready(&old, measured)?;
    topics::await_topics_created(&old)?;
    Assertion::Accounts.label_error(add_sync(installer))?;

    let servers = faults::pod_restart_counts(release);
    let proxy = release.pods("proxy").first().context("no proxy")?.uid.clone();
    let others = connect(release, ORDERS)?;
    for other in &others {
        other.await_first_message()?;
        other.driver().start_producing("payments", Duration::from_millis(50), None)?;
    }
    let renewed = Assertion::Accounts.label_error(change_user(installer, measured))?;
    for other in &others {
        let sent = other.driver().stop_producing("payments")?;
        ensure!(sent.tried == sent.acknowledged && sent.tried > 0, "another user's sends: {}", sent.summary());
        measured.notes.push(format!("another user: {} sends, none failed", sent.tried));
    }
    drop(others);
    Assertion::Accounts.label_error(revoked::check_every_client(installer, &billing(&["pay*"]), measured))?;
    Assertion::Accounts.label_error(add_many_users(installer, measured))?;
    faults::ensure_no_restart(release, &servers)?;
    ensure!(release.pods("proxy").iter().all(|pod| pod.uid == proxy), "the proxy was replaced");

    Assertion::Accounts.label_error(revoke_while_down(installer, &renewed, measured))?;
    let log = release.pod_logs(SYNC_PODS);
    ensure!(log.contains("user manual deleted") == installer.helm.is_some(), "the user made by hand:\n{log}");
    for password in [ORDERS[1], BILLING[1], RENEWED_BILLING[1], ADMIN_CREDENTIALS[1]] {
        ensure!(!log.contains(password), "the log contains a password");
    }
    drop(renewed);
    harness.delete_release(release)
}

/// The brokers have imported the user `orders` themselves. Only `prune` overwrites what was made by hand.
fn add_sync(installer: &Installer) -> Result<()> {
    let release = &installer.release;
    faults::await_all_rollouts(release)?;
    for command in [
        "createUser -u manual -p manual-pa55word",
        "updateAcl -s User:orders -r Topic:audit -a Sub -d Deny",
        "updateUser -u orders -p by-hand",
    ] {
        run_in_toolbox(release, &format!("sh mqadmin {command} -c DefaultCluster"))?;
    }
    installer.apply(&[])?;
    let is_pruning = installer.helm.is_some();
    if !is_pruning {
        await_log(release, "User orders keeps a password that differs from its Secret", CHANGE_TIMEOUT)?;
        ensure!(release.pods("acl-sync").iter().all(|pod| !pod.snapshot().is_ready), "the difference is not visible");
        wait_for("new brokers", 3 * CHANGE_TIMEOUT, || {
            Ok((repairs::count_installations(&release.pod_logs(BROKER_GROUP), "Retention") >= 3).then_some(()))
        })?;
        faults::await_full_group(release)?;
        run_in_toolbox(release, &format!("sh mqadmin updateUser -c DefaultCluster -u orders -p {}", ORDERS[1]))?;
    }
    faults::await_all_rollouts(release)?;
    faults::await_full_group(release)?;
    let log = release.pod_logs(SYNC_PODS);
    ensure!(log.contains("orders keeps a Deny rule on Topic:audit") && !log.contains("orders created"), "{log}");
    for change in ["user manual deleted", "password of orders changed"] {
        ensure!(log.contains(change) == is_pruning, "{change}:\n{log}");
    }
    Ok(())
}

/// Adds, narrows and renews the user `billing`. Returns its clients with the new password.
fn change_user<'a>(installer: &'a Installer, measured: &mut Measurements) -> Result<[Traffic<'a>; 2]> {
    let release = &installer.release;
    let clients = connect(release, BILLING)?;
    let without_secret = json!({"name": "a-ghost", "secret": "missing"});
    installer.apply(&[billing(&["orders", "pay*"]), without_secret])?;
    await_access(&clients, [true, true], "added user", measured)?;
    await_log(release, "User a-ghost gets no password: Secret missing does not exist", CHANGE_TIMEOUT)?;
    ensure!(release.pods("acl-sync").iter().all(|pod| !pod.snapshot().is_ready), "a missing Secret is not visible");

    installer.apply(&[billing(&["pay*"])])?;
    await_access(&clients, [false, true], "narrowed rule", measured)?;
    faults::await_all_rollouts(release)?;

    release.update_secret("billing-account", &json!({"password": RENEWED_BILLING[1]}))?;
    await_access(&clients, [false, false], "old password", measured)?;
    drop(clients);
    let renewed = connect(release, RENEWED_BILLING)?;
    await_access(&renewed, [false, true], "new password", measured)?;
    Ok(renewed)
}

/// Adds [`MANY_USERS`], and checks that a new sync Pod then has nothing to write.
fn add_many_users(installer: &Installer, measured: &mut Measurements) -> Result<()> {
    let (release, start) = (&installer.release, Instant::now());
    installer.apply(&[many_users(), vec![billing(&["pay*"])]].concat())?;
    faults::await_all_rollouts(release)?;
    measured.notes.push(format!("{MANY_USERS} users added after {:.0} s", start.elapsed().as_secs_f64()));
    ensure!(start.elapsed() < CHANGE_TIMEOUT, "adding the users took {:?}", start.elapsed());
    let old = release.pods("acl-sync").pop().context("no sync")?;
    ensure!(release.pod_logs(&old.name).contains("rules of team-999 updated"), "the users are missing");
    release.testbed.client().delete(&old.object_reference(), &json!({}))?;
    let log = wait_for("a new sync", CHANGE_TIMEOUT, || {
        let new = release.pods("acl-sync").into_iter().find(|pod| pod.uid != old.uid && pod.snapshot().is_ready);
        Ok(new.map(|pod| release.pod_logs(&pod.name)))
    })?;
    ensure!(!["created", "updated", "deleted"].iter().any(|verb| log.contains(verb)), "the sync wrote again:\n{log}");
    Ok(())
}

fn many_users() -> Vec<Value> {
    let mut users = Vec::new();
    for number in 0..MANY_USERS {
        let rules = json!([{"topic": format!("team-{number}-*")}, {"group": format!("team-{number}"), "allow": "sub"}]);
        users.push(json!({"name": format!("team-{number}"), "secret": "orders-account", "rules": rules}));
    }
    users
}

/// Removes `billing` while a replica is down, and empties the other one. The first then becomes the master.
fn revoke_while_down(installer: &Installer, clients: &[Traffic<'_>; 2], measured: &mut Measurements) -> Result<()> {
    let release = &installer.release;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let mut replicas = release.pods("broker");
    replicas.retain(|pod| pod.name != master.name);
    let [stale, emptied] = replicas.as_slice() else { anyhow::bail!("the group does not have two replicas") };
    stale.keep_down()?;
    installer.apply(&many_users())?;
    await_access(clients, [false, false], "removed user", measured)?;
    emptied.keep_down()?;
    store_emptied::empty_directory(emptied.snapshot().volumes.get("store").context("a broker without a store")?)?;
    let revoked = (stale, SYNC_PODS, format!("{}: user billing deleted", stale.name));
    for (pod, log, line) in [revoked, (emptied, emptied.name.as_str(), "copied ACL users".to_owned())] {
        let earlier = release.pod_logs(log).matches(&line).count();
        pod.allow_restart();
        wait_for("the broker's start", CHANGE_TIMEOUT, || Ok(is_listening(release, pod)?.then_some(())))?;
        let started = Instant::now();
        wait_for(&line, START_TIMEOUT, || Ok((release.pod_logs(log).matches(&line).count() > earlier).then_some(())))?;
        measured.notes.push(format!("{line}: {:.1} s after the broker's start", started.elapsed().as_secs_f64()));
    }
    faults::await_full_group(release)?;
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

pub(super) fn await_log(release: &Release, text: &str, timeout: Duration) -> Result<()> {
    wait_for(&format!("`{text}` in the sync's log"), timeout, || {
        Ok(release.pod_logs(SYNC_PODS).contains(text).then_some(()))
    })
}
