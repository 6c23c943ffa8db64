//! Negative controls for the `apply` scenario: deliberately faulty objects that its checks must detect.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::compare::differences;
use crate::manifest::{self, find};
use crate::release::Release;
use crate::testbed::Testbed;

const NAMESPACE: &str = "controls";

/// Checks that a modified live object, an unknown field and a Pod Security violation are each detected.
pub fn run_negative_controls(testbed: &Testbed) -> Result<()> {
    testbed.create_namespace(NAMESPACE)?;
    let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &["-f", "examples/minimal.yaml"])?;
    super::apply(testbed.client(), &objects)?;
    let statefulset = find(&objects, "StatefulSet", "rocketmq-broker")?;
    let mut volumes = statefulset["spec"]["template"]["spec"]["volumes"].as_array().into_iter().flatten();
    let config_map_name =
        volumes.find(|volume| volume["name"] == "config").and_then(|volume| volume["configMap"]["name"].as_str());
    let config_map = find(&objects, "ConfigMap", config_map_name.context("the brokers have no config volume")?)?;
    check_drift_detected(testbed, config_map)?;
    check_unknown_field_rejected(testbed, statefulset)?;
    check_pod_security_warning(testbed, statefulset)?;
    testbed.drain_namespace(NAMESPACE)
}

/// Changes one key of the live ConfigMap, and checks that exactly one difference from the rendered `config` is found.
fn check_drift_detected(testbed: &Testbed, config: &Value) -> Result<()> {
    testbed.client().patch(config, "", &json!({"data": {"rocketmq-broker-0.conf": "listenPort=1\n"}}))?;
    let drift = differences(config, &testbed.client().get_live(config)?);
    ensure!(drift.len() == 1, "a planted difference was seen as {drift:?}");
    Ok(())
}

fn check_unknown_field_rejected(testbed: &Testbed, statefulset: &Value) -> Result<()> {
    let mut broken = statefulset.clone();
    broken["spec"]["replicaz"] = json!(3);
    let rejected = super::kubectl_apply(testbed, &[broken]).err().context("an unknown field was taken")?;
    ensure!(format!("{rejected:#}").contains("replicaz"), "the unknown field is not named: {rejected:#}");
    Ok(())
}

/// Checks that a container without a security context causes a Pod Security warning, which fails `kubectl apply`.
fn check_pod_security_warning(testbed: &Testbed, statefulset: &Value) -> Result<()> {
    let mut unrestricted = statefulset.clone();
    unrestricted["metadata"]["name"] = json!("loose");
    unrestricted["spec"]["template"]["spec"]["containers"][0]["securityContext"] = json!({});
    let rejected =
        super::kubectl_apply(testbed, &[unrestricted]).err().context("a container without limits gave no warning")?;
    ensure!(format!("{rejected:#}").contains("PodSecurity"), "the warning is another one: {rejected:#}");
    Ok(())
}
