//! Clusters with `agent.enabled: false`, and switching the agent on and off.

use anyhow::{Context, Result, ensure};

use super::gaps::{MAX_UNTUNED_SEND_GAP, disconnect_master};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, THREE_NODES_ARGS, await_cluster_ready, check_smoke_test};
use crate::scenario::installation::topics::{await_topics_created, check_queue_count};
use crate::scenario::security::accounts::{ORDERS_PASSWORD, TOPIC, add_password_secrets, run_in_toolbox};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "agent-off",
    description: "a cluster with ACL and without the agent creates topics, fails over and restarts; switching the agent \
            on and off loses no message",
    tools: &[ROCKETMQ_5],
    run,
};

pub const OTHER_MODES: Scenario = Scenario {
    name: "agent-off-modes",
    description: "without the agent, `standalone`, `dledger` and `replicated` clusters start and create their topics",
    run: run_other_modes,
    ..SCENARIO
};

const SETTINGS: &str = "agent.enabled=false,groups[0].name=billing";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let arguments = ["-f", "tests/e2e/values/acl-replicated.yaml", "--set", SETTINGS, "--set", "acl.sync=create"];
    let release = Release::prepare(&harness.testbed, "stock", &arguments, |_| Ok(()))?;
    add_password_secrets(&release)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    await_topics_created(&release)?;
    check_smoke_test(&release)?;

    let user = ClientKind::direct_user(&release, ["orders", ORDERS_PASSWORD]);
    let mut traffic = Traffic::connect_to_topic(&release, TOPIC, &user)?;
    traffic.max_send_gap = MAX_UNTUNED_SEND_GAP;
    traffic.await_first_message()?;
    traffic = traffic.start_workload()?;
    await_steady_state(&release, &traffic)?;
    traffic.record_fault("kill -9 of the master")?;
    faults::kill_master(&release, BROKER_GROUP)?.allow_restart();
    await_steady_state(&release, &traffic)?;
    traffic.record_fault("the master is cut off")?;
    disconnect_master(&release, measured)?;
    await_steady_state(&release, &traffic)?;
    traffic.record_fault("rolling restart")?;
    Assertion::Rollout.label_error(faults::rolling_restart(&release, "broker"))?;
    await_steady_state(&release, &traffic)?;

    // This is the order of docs/guides/gitops.md: first the jars, then the Pods that mount them.
    traffic.record_fault("the agent is switched on")?;
    let separate_jars = "agent.enabled=true,agent.embed=false";
    release.apply(&release.render(&["--set", separate_jars, "--only", "agent"])?)?;
    release.upgrade(&["--set", separate_jars])?;
    await_steady_state(&release, &traffic)?;
    traffic.record_fault("the agent is switched off")?;
    release.upgrade(&[])?;
    await_steady_state(&release, &traffic)?;
    traffic.verify(measured)?;
    measured.notes.push(format!("{} redeliveries", measured.given_again.unwrap_or_default()));
    harness.delete_release(&release)
}

fn await_steady_state(release: &Release, traffic: &Traffic) -> Result<()> {
    Assertion::Rollout.label_error(faults::await_all_rollouts(release))?;
    faults::await_full_group(release)?;
    traffic.await_acknowledgements()
}

/// The Job adds queues and orders a group, but removes no queue and resets no setting.
fn check_updates_keep_settings(release: &Release) -> Result<()> {
    run_in_toolbox(release, "sh mqadmin updateSubGroup -c DefaultCluster -g billing -r 3")?;
    let topics = r#"topics=[{"name":"orders","queues":4},{"name":"payments","queues":10},{"name":"f","type":"fifo"}]"#;
    let groups = "groups[0].ordered=true,groups[1].name=limited,groups[1].retryMaxTimes=2";
    await_topics_created(&release.upgrade(&["--set-json", topics, "--set", groups])?)?;
    run_in_toolbox(release, "sh mqadmin exportMetadata -c DefaultCluster -f /tmp")?;
    let tmp = release.pods("toolbox").first().and_then(|pod| pod.snapshot().volumes.get("tmp").cloned());
    let exported = std::fs::read(tmp.context("no toolbox")?.join("metadata.json"))?;
    let metadata: serde_json::Value = serde_json::from_slice(&exported)?;
    let group = &metadata["subscriptionGroupTable"]["billing"];
    ensure!(group["consumeMessageOrderly"] == true && group["retryMaxTimes"] == 3, "{group}");
    let limited = &metadata["subscriptionGroupTable"]["limited"];
    ensure!(limited["retryMaxTimes"] == 2, "{limited}");
    let topics = &metadata["topicConfigTable"];
    ensure!(topics["orders"]["writeQueueNums"] == 8 && topics["payments"]["writeQueueNums"] == 10, "{topics}");
    ensure!(topics["f"]["attributes"]["message.type"] == "FIFO", "{topics}");
    Ok(())
}

fn run_other_modes(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let arguments =
        ["--set", SETTINGS, "--set", OPEN, "--set", "mode=standalone,topics[0].name=orders,topics[1].name=payments"];
    let standalone = Assertion::ApiServer.label_error(Release::install(&harness.testbed, "standalone", &arguments))?;
    await_topics_created(&standalone)?;
    check_updates_keep_settings(&standalone)?;
    harness.delete_release(&standalone)?;
    for (mode, version) in [("dledger", "4.9.7"), ("replicated", "5.5.0")] {
        let settings = format!(
            "mode={mode},version={version},agent.enabled=false,{OPEN},metrics.exporter=null,\
             topics[0].name=orders,topics[0].queues=6,groups[0].name=billing"
        );
        let arguments = [THREE_NODES_ARGS, &["--set", &settings]].concat();
        let release = harness.install_dedicated_cluster(mode, &arguments, measured)?;
        await_topics_created(&release)?;
        check_queue_count(&release, "orders", 6)?;
        check_smoke_test(&release)?;
        harness.delete_release(&release)?;
    }
    Ok(())
}
