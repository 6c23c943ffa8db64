//! Applies examples/three-nodes.yaml, which has node ports below 30000, to an API server with the default port range.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::control_plane::{ControlPlane, ControlPlaneSettings};
use crate::manifest;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;

pub const SCENARIO: Scenario = Scenario {
    name: "stock-node-ports",
    description: "with the default node port range, the API server rejects the Services of three-nodes.yaml as rmq predicts, \
            and accepts by-address.yaml",
    tools: &[],
    run,
};

const NAMESPACE: &str = "default";
const PORT_RANGE_ERROR: &str = "The range of valid ports is 30000-32767";

/// Starts a second control plane with the default node port range, and checks which Services it rejects.
fn run(harness: &mut Harness, _: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let settings = ControlPlaneSettings {
        name: "stock-plane",
        port: 7443,
        node_port_range: ControlPlaneSettings::DEFAULT_NODE_PORTS,
    };
    let control_plane = ControlPlane::start(&testbed.tools.kubernetes, &testbed.scratch, settings)?;
    let render = |example| manifest::render(&testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &["-f", example]);
    let three_nodes = render("examples/three-nodes.yaml")?;
    let expected: BTreeSet<String> =
        three_nodes.iter().filter(|object| has_invalid_node_port(object)).map(manifest::display_name).collect();
    Assertion::ApiServer.check(!expected.is_empty(), || "three-nodes.yaml has no port outside".to_owned())?;
    let rejected = apply_and_list_rejected(&control_plane, &three_nodes)?;
    Assertion::ApiServer.check(rejected == expected, || format!("refused are {rejected:?}, not {expected:?}"))?;
    Assertion::ApiServer.label_error(check_rmq_findings(harness))?;
    let by_address = apply_and_list_rejected(&control_plane, &render("examples/by-address.yaml")?)?;
    Assertion::ApiServer.check(by_address.is_empty(), || format!("by-address.yaml: refused are {by_address:?}"))
}

/// Applies the objects, deletes them again, and returns the Services that were rejected. Fails if an object is
/// rejected for any reason other than the node port range.
fn apply_and_list_rejected(control_plane: &ControlPlane, objects: &[Value]) -> Result<BTreeSet<String>> {
    let rejected = super::apply_collecting_rejections(&control_plane.client, objects)?;
    let other = rejected.iter().find(|(_, reason)| !reason.contains(PORT_RANGE_ERROR));
    ensure!(other.is_none(), "refused for another reason: {other:?}");
    objects.iter().try_for_each(|object| control_plane.client.delete(object, &json!({})))?;
    Ok(rejected.into_keys().collect())
}

/// Returns true if a Service has a node port outside the default range.
fn has_invalid_node_port(object: &Value) -> bool {
    let ports = object["spec"]["ports"].as_array().into_iter().flatten();
    ports.filter_map(|port| port["nodePort"].as_u64()).any(|port| !(30_000..=32_767).contains(&port))
}

/// Checks that `rmq` prints a hint for the example's wider node port range, and an error for the default range.
fn check_rmq_findings(harness: &Harness) -> Result<()> {
    let tools = &harness.testbed.tools;
    let hint = manifest::render_findings(tools, &["-f", "examples/three-nodes.yaml"])?;
    ensure!(hint.contains("RMQ506") && hint.contains("28000-32767"), "rmq does not tell the flag:\n{hint}");
    let range = ["-f", "examples/three-nodes.yaml", "--set", "external.nodePortRange=30000-32767"];
    let findings = manifest::render_findings(tools, &range)?;
    ensure!(findings.contains("error[RMQ503]"), "rmq does not refuse:\n{findings}");
    Ok(())
}
