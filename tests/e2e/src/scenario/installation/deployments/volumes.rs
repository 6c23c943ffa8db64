//! The examples of docs/storage.md: an existing PVC, tiered storage and the name servers' KV config.

use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::{SMALLEST, TIMEOUT, documented_values, ensure_stored, send_messages, toolbox_output};
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "existing-volumes",
    description: "a new cluster serves the messages and the KV config on existing PVCs, and fills a second tier",
    tools: &[ROCKETMQ_5],
    run,
};

const PAGE: &str = "docs/storage.md";
const NAMESPACE: &str = "volumes";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let (existing, kv) = (documented_values(testbed, PAGE, "existing")?, documented_values(testbed, PAGE, "kv")?);
    let old = Release::install(testbed, NAMESPACE, &["-f", &existing, "-f", &kv, "--set", SMALLEST])?;
    for name in ["messages", "archive"] {
        testbed.client().create(&json!({
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name, "namespace": NAMESPACE},
            "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}},
        }))?;
    }
    await_groups(&old, &[BROKER_GROUP], 1, measured)?;
    let traffic = Traffic::connect(&old, BROKER_GROUP, &ClientKind::InCluster)?;
    let (journal, topic) = (send_messages(&traffic)?, traffic.topic().to_owned());
    drop(traffic);
    // Name servers add this value to the topic's route, where `mqadmin` shows it.
    toolbox_output(&old, "sh mqadmin updateKvConfig -s ORDER_TOPIC_CONFIG -k DefaultCluster -v kept:1")?;
    capture_stdout(testbed.kubectl().args([
        "-n",
        NAMESPACE,
        "delete",
        "statefulset",
        "--all",
        "--cascade=foreground",
    ]))?;

    let tiered = documented_values(testbed, PAGE, "tiered")?;
    let new = old.upgrade(&["-f", &tiered, "--set", "namesrv.config.orderMessageEnable=true"])?;
    await_groups(&new, &[BROKER_GROUP], 1, measured)?;
    let traffic = Traffic::connect_to_topic(&new, &topic, &ClientKind::InCluster)?;
    ensure_stored(&traffic, journal, measured)?;
    let route = toolbox_output(&new, "sh mqadmin topicRoute -t DefaultCluster")?;
    ensure!(route.contains("kept:1"), "the KV config is lost: {route}");
    let volumes = new.pod("rocketmq-broker-0")?.snapshot().volumes;
    ensure!(volumes.get("store").is_some_and(|root| root.join("store/commitlog").is_dir()), "`subPath` has no effect");
    let archive = volumes.get("archive").context("no second tier")?;
    wait_for("messages in the second tier", TIMEOUT, || {
        send_messages(&traffic)?;
        Ok(Command::new("grep").args(["-rq", &topic]).arg(archive).status()?.success().then_some(()))
    })?;
    harness.delete_release(&new)
}
