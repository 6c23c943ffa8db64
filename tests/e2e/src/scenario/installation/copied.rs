//! Backup and deployment tools copy or replace the rendered objects.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;

use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "copied",
    description: "a cluster's objects can be replaced, and no Pod of a copy in another namespace starts",
    tools: &[ROCKETMQ_5],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let settings = "broker.replicas=1,broker.acknowledge=oneCopy,namesrv.replicas=1,controller.replicas=1,\
                    console.enabled=false,commonLabels.owner=payments";
    let original = Release::install(testbed, "original", &["--set", settings])?;
    await_groups(&original, &[BROKER_GROUP], 1, measured)?;
    faults::await_all_rollouts(&original)?;

    let file = testbed.scratch.path("replaced.json");
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": original.objects}).to_string())?;
    capture_stdout(testbed.kubectl().args(["replace", "-f"]).arg(&file))?;

    testbed.create_namespace("copy")?;
    let mut objects = original.objects.clone();
    for secret in testbed.client().list("v1", "Secret", Some("original"))? {
        ensure!(secret["metadata"]["labels"]["owner"] == "payments", "a Secret lacks the common label");
        let metadata = json!({"name": secret["metadata"]["name"]});
        objects.push(json!({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": secret["data"]}));
    }
    for object in &mut objects {
        object["metadata"]["namespace"] = "copy".into();
    }
    let copy = Release::from_objects(testbed, "copy", objects);
    copy.apply(&copy.objects)?;

    for workload in copy.objects.iter().filter(|object| object["spec"]["template"].is_object()) {
        let name = workload["metadata"]["name"].as_str().unwrap_or_default();
        let has_stopped = || Ok(copy.pod_logs(name).contains("again with '-n copy'").then_some(()));
        wait_for(&format!("the message of {name}"), Duration::from_mins(1), has_stopped)?;
    }
    let running: Vec<_> = testbed.kubelet.pods("copy").into_iter().filter(|pod| pod.snapshot().is_running).collect();
    ensure!(running.is_empty(), "{} Pods of the copy run", running.len());
    harness.delete_release(&copy)?;
    harness.delete_release(&original)
}
