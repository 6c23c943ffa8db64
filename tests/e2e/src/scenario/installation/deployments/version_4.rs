//! RocketMQ 4.9 with masters and slaves, and the reasons why `rmq` refuses its ACL.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;

use super::{MESSAGE_COUNT, TIMEOUT, ensure_stored, send_messages, toolbox_output};
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_groups, check_smoke_test};
use crate::scenario::installation::topics::await_topics_created;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{Scenario, faults};

pub const REPLICATED: Scenario = Scenario {
    name: "replicated-4",
    description: "two masters and two slaves on 4.9.7: without one master, all is read and the other takes the sends",
    tools: &[],
    run: run_replicated,
};

pub const ACL: Scenario = Scenario {
    name: "acl-1",
    description: "ACL 1.0 rejects the master's own slave, and shows the administrator's password to any user",
    tools: &[],
    run: run_acl,
};

fn run_replicated(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    for acknowledge in ["twoCopies", "oneCopy"] {
        let settings = format!(
            "mode=replicated,version=4.9.7,broker.groups=2,broker.replicas=2,broker.acknowledge={acknowledge},\
             {OPEN},namesrv.replicas=1,console.enabled=false,topics[0].name=orders"
        );
        let release = Release::install(&harness.testbed, &acknowledge.to_lowercase(), &["--set", &settings])?;
        await_groups(&release, &BROKER_GROUPS, 2, measured)?;
        await_topics_created(&release)?;
        let traffic = Traffic::connect_to_topic(&release, "orders", &ClientKind::InCluster)?;
        let journal = send_messages(&traffic)?;
        if acknowledge == "oneCopy" {
            // This also gives the asynchronous slaves time to catch up.
            check_smoke_test(&release)?;
        }
        let master = release.pod("rocketmq-broker-0")?;
        master.keep_down()?;
        send_messages(&traffic)?;
        traffic.await_consumed(2 * MESSAGE_COUNT)?;
        let slave = release.pod("rocketmq-broker-g1-1")?;
        slave.keep_down()?;
        let alone = traffic.driver().send("orders", 3, Duration::from_secs(1), TIMEOUT)?;
        ensure!(alone.other_statuses.is_empty() == (acknowledge == "oneCopy"), "no slave: {}", alone.summary());
        master.allow_restart();
        faults::await_healthy(&release, BROKER_GROUP, 2)?;
        ensure_stored(&traffic, journal, measured)?;
        harness.delete_release(&release)?;
    }
    Ok(())
}

fn run_acl(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = Release::prepare(&harness.testbed, "acl-1", &["-f", "tests/e2e/values/acl-1.yaml"], |_| Ok(()))?;
    let accounts = "accounts:\n\
        - {accessKey: administrator, secretKey: admin-password, admin: true}\n\
        - {accessKey: application, secretKey: user-password, defaultTopicPerm: DENY, defaultGroupPerm: DENY}\n";
    let user = "accessKey: application\nsecretKey: user-password\n";
    release.add_secret("acl", &json!({"accounts": accounts, "user": user}))?;
    release.apply(&release.objects)?;
    await_groups(&release, &[BROKER_GROUP], 2, measured)?;
    wait_for("rejection of the slave", TIMEOUT, || {
        Ok(release.pod_logs("rocketmq-broker-1").contains("No accessKey is configured").then_some(()))
    })?;
    let printed = toolbox_output(&release, "sh mqadmin getAccessConfigSubCommand -c DefaultCluster")?;
    ensure!(printed.contains("admin-password"), "the password is protected: {printed}");
    harness.delete_release(&release)
}
