//! Checks that the API server rejects exactly the manifests for which `rmq lint` predicts a rejection.
//!
//! All nodes are cordoned, so that no Pod starts.

use std::process::Output;

use anyhow::{Result, ensure};
use casebook::faults::{self, Fault};

use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::{NODES, Testbed};

pub const SCENARIO: Scenario = Scenario {
    name: "linted",
    description: "the API server rejects exactly the cases of tests/data/lint/kinds.txt for which rmq lint predicts a \
            rejection",
    tools: &[],
    run,
};

/// The namespaces that the lint test manifests in tests/data/lint use.
const NAMESPACES: [&str; 2] = ["shop", "mq"];

/// API groups that this API server does not serve.
const UNSERVED_API_GROUPS: [&str; 2] = ["rocketmq.apache.org/", "gateway.networking.k8s.io/"];

/// The finding codes that predict a rejection by the API server.
const REJECTION_CODES: [&str; 7] = ["RMQ101", "RMQ102", "RMQ120", "RMQ121", "RMQ124", "RMQ503", "RMQ504"];

/// Submits each faulty manifest to the API server, and checks that it is rejected exactly if `rmq lint` predicts so.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    NAMESPACES.iter().try_for_each(|name| testbed.create_privileged_namespace(name))?;
    // Skip the cases that need an unserved API group, and those whose description ends with "for others".
    // `rmq lint` deliberately leaves the faults of those cases to other tools.
    let mut faults = faults::read(&testbed.tools.project.join("tests/data/lint"))?;
    faults.retain(|fault| {
        !UNSERVED_API_GROUPS.iter().any(|group| fault.text.contains(group))
            && !fault.description.ends_with("for others")
    });
    let mut rejected = 0;
    let mut mismatches = Vec::new();
    for fault in &faults {
        let is_rejection_predicted =
            fault.expected_findings.iter().any(|finding| REJECTION_CODES.iter().any(|code| finding.contains(code)));
        let response = create_case_objects(testbed, fault)?;
        let is_rejected = !response.status.success();
        rejected += usize::from(is_rejected);
        if is_rejected != is_rejection_predicted {
            mismatches.push(format!(
                "{}: {}: {}",
                fault.base,
                fault.description,
                String::from_utf8_lossy(&response.stderr)
            ));
        }
    }
    ensure!(rejected > 0, "nothing was refused");
    measured.notes.push(format!("{} cases, {rejected} of them refused", faults.len()));
    Assertion::ApiServer.check(mismatches.is_empty(), || mismatches.join("\n"))?;
    NAMESPACES.iter().try_for_each(|name| testbed.drain_namespace(name))?;
    testbed.restore_nodes()
}

/// Creates the objects of a lint test case. Uses a dry run, except for node ports, which only a real Service allocates.
fn create_case_objects(testbed: &Testbed, fault: &Fault) -> Result<Output> {
    let file = testbed.scratch.path("linted.yaml");
    std::fs::write(&file, &fault.text)?;
    let has_node_port = fault.text.contains("nodePort");
    let dry_run = if has_node_port { "--dry-run=none" } else { "--dry-run=server" };
    let response = testbed.kubectl().args(["create", "--validate=strict", dry_run, "-f"]).arg(&file).output()?;
    if has_node_port {
        testbed.kubectl().args(["delete", "--ignore-not-found", "-f"]).arg(&file).output()?;
    }
    Ok(response)
}
