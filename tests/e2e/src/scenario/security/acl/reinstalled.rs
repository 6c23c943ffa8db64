//! Reinstalls a cluster over its old volume with other Secrets, whose passwords have every kind of character.

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;

use super::sync::{CHANGE_TIMEOUT, await_log};
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups, check_smoke_test};
use crate::scenario::security::accounts::run_in_toolbox;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};

pub const SCENARIO: Scenario = Scenario {
    name: "acl-reinstalled",
    description: "new Secrets replace the administrator and the passwords in an old volume; a changed Secret is \
            reported and restored, and a missing one stops no broker",
    tools: &[ROCKETMQ_5],
    run,
};

const PAGE: &str = "docs/guides/renew.md";
const TOPIC: &str = "orders";
const VALUES: &str = "\
mode: standalone
namesrv: {replicas: 1}
proxy: {enabled: true, replicas: 1}
console: {enabled: false}
topics: [{name: orders}]
acl:
  adminSecret: rocketmq-admin
  users: [{name: orders, secret: orders-account, rules: [{topic: orders}]}]
";
const GHOST: &str = "acl.sync=create,acl.users[1].name=ghost,acl.users[1].secret=missing";

type Account = [&'static str; 2];

const ADMINISTRATORS: [Account; 3] = [
    ["admin", r##" !"#$%&'()*+,-./:;<=>?@[\]^_`{|}~ \u0041 \n $(id) ${a:b} is longer than 64 characters\"##],
    ["admin", r#"second "one" "#],
    ["root", r"third\"],
];
const USERS: [Account; 2] = [["orders", r#" "a\tb" & c\"#], ["orders", r"'second' \\"]];
const BY_HAND: Account = ["by-hand", "kept"];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, PAGE)?;
    let values = guide.shell.dir.join("values.yaml").display().to_string();
    fs::write(&values, VALUES)?;
    let base = Release::prepare(&harness.testbed, NAMESPACE, &["-f", &values], |_| Ok(()))?;
    let mut install = |settings: &str, administrator: Account, user: Account| -> Result<Release> {
        guide.shell.run("kubectl -n mq delete statefulset,deployment,job,secret --all", EXIT_SUCCESS)?;
        wait_for("end of the Pods", CHANGE_TIMEOUT, || {
            Ok(harness.testbed.kubelet.pods(NAMESPACE).is_empty().then_some(()))
        })?;
        base.add_secret("rocketmq-admin", &json!({"username": administrator[0], "password": administrator[1]}))?;
        base.add_secret("orders-account", &json!({"password": user[1]}))?;
        let release = Assertion::ApiServer.label_error(base.upgrade(&["--set", settings]))?;
        await_groups(&release, &[BROKER_GROUP], 1, measured)?;
        topics::await_topics_created(&release)?;
        faults::await_all_rollouts(&release)?;
        check_smoke_test(&release)?;
        Ok(release)
    };

    let release = install(GHOST, ADMINISTRATORS[0], USERS[0])?;
    ensure_access(&release, &[ADMINISTRATORS[0], USERS[0]], &[])?;
    run_in_toolbox(&release, "sh mqadmin createUser -c DefaultCluster -u by-hand -p kept -t Super")?;

    let release = install("acl.sync=managed", ADMINISTRATORS[1], USERS[0])?;
    ensure_access(&release, &[ADMINISTRATORS[1], USERS[0]], &[ADMINISTRATORS[0]])?;
    restore_secret(&release, &guide)?;

    let release = install("acl.sync=managed", ADMINISTRATORS[2], USERS[1])?;
    ensure_access(&release, &[ADMINISTRATORS[2], USERS[1], BY_HAND], &[ADMINISTRATORS[1], USERS[0]])?;
    let reader = Traffic::connect_to_topic(&release, TOPIC, &ClientKind::direct_user(&release, ADMINISTRATORS[2]))?;
    reader.driver().start_consuming(TOPIC, "readers")?;
    // Each accepted account has sent a message, directly and through the proxy.
    Assertion::NothingLost.label_error(reader.driver().wait_for_received(TOPIC, "readers", 14, CHANGE_TIMEOUT))?;
    drop(reader);
    harness.delete_release(&release)
}

fn ensure_access(release: &Release, accepted: &[Account], rejected: &[Account]) -> Result<()> {
    for &credentials in accepted.iter().chain(rejected) {
        let proxy = ClientKind::Authenticated { name_servers: "rocketmq-proxy:8080".to_owned(), credentials };
        for kind in [ClientKind::direct_user(release, credentials), proxy] {
            let client = Traffic::connect_to_topic(release, TOPIC, &kind)?;
            if accepted.contains(&credentials) {
                Assertion::Accounts.label_error(client.await_first_message().context(credentials[1]))?;
            } else {
                let sent = client.driver().send(TOPIC, 3, Duration::ZERO, CHANGE_TIMEOUT)?;
                Assertion::Accounts.check(sent.acknowledged == 0, || format!("{credentials:?} still works"))?;
            }
        }
    }
    Ok(())
}

fn restore_secret(release: &Release, guide: &GuideSession) -> Result<()> {
    let sync = release.pods("acl-sync").pop().context("no sync")?;
    let await_readiness = |is_ready: bool| {
        wait_for("the sync's readiness", CHANGE_TIMEOUT, || Ok((sync.snapshot().is_ready == is_ready).then_some(())))
    };
    release.update_secret("rocketmq-admin", &json!({"password": "changed in place"}))?;
    await_log(release, "administrator's Secret has changed", CHANGE_TIMEOUT)?;
    await_readiness(false)?;

    guide.shell.run("kubectl -n mq delete secret rocketmq-admin", EXIT_SUCCESS)?;
    await_log(release, "administrator's Secret is missing", CHANGE_TIMEOUT)?;
    guide.run_steps(&["restore-administrator"])?;
    await_readiness(true)
}
