//! A namespace whose `ResourceQuota` counts all requests and limits.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::documented_values;
use crate::manifest;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "quota",
    description: "the API server admits every Pod under a quota with the values of docs/sizing.md, and none without",
    tools: &[],
    run,
};

const NAMESPACE: &str = "quota";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    testbed.create_privileged_namespace(NAMESPACE)?;
    let amounts = |amount: &str| json!({"requests.cpu": amount, "requests.memory": amount, "limits.cpu": amount, "limits.memory": amount});
    let quota = testbed.client().create(&json!({
        "apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "all", "namespace": NAMESPACE},
        "spec": {"hard": amounts("1T")},
    }))?;
    // Admission needs a status, so set one instead of waiting for the controller.
    testbed.client().patch(&quota, "/status", &json!({"status": {"hard": amounts("1T"), "used": amounts("0")}}))?;
    let limits = documented_values(testbed, "docs/sizing.md", "quota")?;
    let mut admitted = 0;
    for arguments in [
        &["-f", "examples/production.yaml", "--set", "proxy.enabled=true,namesrv.join[0]=old.example:9876"][..],
        &["-f", "examples/production.yaml", "--only", "smoke-test"],
        &["-f", "examples/three-nodes.yaml", "--set", "broker.persistence.type=hostPath"],
        &["-f", "examples/host-network.yaml"],
        &["-f", "examples/load-balancers.yaml"],
    ] {
        for pod in pods(testbed, &[arguments, &["-f", &limits]].concat(), admitted)? {
            testbed.client().create(&pod)?;
            admitted += 1;
        }
        for pod in pods(testbed, arguments, admitted)? {
            let result = testbed.client().create(&pod);
            ensure!(result.is_err_and(|error| format!("{error:#}").contains("must specify")), "admitted: {pod}");
        }
    }
    testbed.client().take_warnings();
    measured.notes.push(format!("{admitted} Pods admitted"));
    testbed.delete_namespace(NAMESPACE)
}

/// Applies the `ServiceAccounts`, and returns a Pod for each workload. The Pods are never scheduled.
fn pods(testbed: &Testbed, arguments: &[&str], first_number: usize) -> Result<Vec<Value>> {
    let mut pods = Vec::new();
    for object in manifest::render(&testbed.tools, "rocketmq", NAMESPACE, arguments)? {
        if object["kind"] == "ServiceAccount" {
            testbed.client().apply(&object)?;
        }
        let Some(mut spec) = object.pointer("/spec/template/spec").cloned() else { continue };
        spec["schedulingGates"] = json!([{"name": "rmq.dev/e2e"}]);
        if let (Some(claims), Some(volumes)) =
            (object["spec"]["volumeClaimTemplates"].as_array(), spec["volumes"].as_array_mut())
        {
            volumes.extend(claims.iter().map(|claim| json!({"name": claim["metadata"]["name"], "emptyDir": {}})));
        }
        let metadata = json!({"name": format!("pod-{}", first_number + pods.len()), "namespace": NAMESPACE});
        pods.push(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}));
    }
    ensure!(!pods.is_empty(), "{arguments:?} renders no workload");
    Ok(pods)
}
