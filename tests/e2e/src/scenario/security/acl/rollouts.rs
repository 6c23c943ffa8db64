//! Rolling updates of a cluster with ACL, under load.

use anyhow::Result;

use super::ROCKETMQ_5_5_1;
use crate::helm::parse_objects;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready};
use crate::scenario::security::accounts::{ORDERS_PASSWORD, TOPIC, add_password_secrets, check_anonymous_rejected};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics, observability::status};

pub const UPGRADED: Scenario = Scenario {
    name: "upgraded-acl",
    description: "an ACL cluster from rmq 15b44d42 is upgraded under load; no message is lost",
    tools: &[ROCKETMQ_5],
    run: upgrade,
};

pub const ENABLED: Scenario = Scenario {
    name: "acl-enabled",
    description: "ACL is enabled on a running cluster in the steps of docs/security.md; no message is lost",
    run: |harness, measured| {
        let release = prepare(harness, NAMESPACE)?;
        let old = release.upgrade(&["--set", OPEN])?;
        roll_out(&old, &release, &["acl.enforce=false", "acl.enforce=true"], measured)?;
        harness.delete_release(&release)
    },
    ..UPGRADED
};

pub const VERSION_5_5_1: Scenario = Scenario {
    name: "version-5-5-1",
    description: "a cluster with ACL and a proxy is upgraded from RocketMQ 5.5.0 to 5.5.1 under load, and then \
            fails over",
    tools: &[ROCKETMQ_5, ROCKETMQ_5_5_1],
    run: |harness, measured| {
        let release = prepare(harness, NAMESPACE)?;
        roll_out(&release.upgrade(&[])?, &release, &["version=5.5.1"], measured)?;
        harness.delete_release(&release)
    },
};

const NAMESPACE: &str = "upgraded";
const USER: [&str; 2] = ["orders", ORDERS_PASSWORD];

fn prepare(harness: &mut Harness, namespace: &str) -> Result<Release> {
    let arguments = ["-f", "tests/e2e/values/acl-replicated.yaml"];
    let release = Release::prepare(&harness.testbed, namespace, &arguments, |_| Ok(()))?;
    add_password_secrets(&release)?;
    Ok(release)
}

fn upgrade(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // The released manifests name this namespace.
    let namespace = "synced";
    let (release, testbed) = (prepare(harness, namespace)?, &harness.testbed);
    let old = std::fs::read_to_string(testbed.tools.project.join("tests/e2e/released/acl-provider.yaml"))?;
    let old = Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &old)?);
    Assertion::ApiServer.label_error(old.apply(&old.objects))?;
    roll_out(&old, &release, &[crate::scenario::upgrades::upgrade::PIN], measured)?;
    harness.delete_release(&release)
}

/// Applies `release` over the running `old` with each `--set` argument in turn, then kills the master.
fn roll_out(old: &Release, release: &Release, steps: &[&str], measured: &mut Measurements) -> Result<()> {
    await_cluster_ready(old, measured)?;
    topics::await_topics_created(old)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(old))?;
    let mut traffic = Traffic::connect_to_topic(release, TOPIC, &ClientKind::direct_user(release, USER))?;
    traffic.await_first_message()?;
    traffic = traffic.start_workload()?;
    for step in steps {
        traffic.await_acknowledgements()?;
        traffic.record_fault(step)?;
        let applied = Assertion::ApiServer.label_error(release.upgrade(&["--set", step]))?;
        Assertion::Rollout.label_error(faults::await_all_rollouts(&applied))?;
        faults::await_full_group(release)?;
        topics::await_topics_created(&applied)?;
    }
    Assertion::Accounts.label_error(check_anonymous_rejected(release))?;
    faults::ensure_replication_guard(release)?;
    traffic.record_fault("kill -9 of the master")?;
    faults::kill_master(release, BROKER_GROUP)?.allow_restart();
    traffic.await_acknowledgements()?;
    faults::await_full_group(release)?;
    status::expect_healthy(release, measured)?;
    traffic.verify(measured)?;
    let proxy = ClientKind::Authenticated { name_servers: "rocketmq-proxy:8080".to_owned(), credentials: USER };
    let through_proxy = Traffic::connect_to_topic(release, "payments", &proxy)?;
    through_proxy.await_first_message()?;
    through_proxy.await_consumed(1)
}
