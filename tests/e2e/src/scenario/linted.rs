//! Checks that the API server rejects exactly the manifests for which `rmq lint` predicts a rejection.
//!
//! All nodes are cordoned, so that no Pod starts.

use std::process::Output;

use anyhow::{Result, ensure};
use casebook::faults::{self, Fault};

use super::stage::Stage;
use super::{Extent, Scenario};
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::world::{NODES, World};

pub const SCENARIO: Scenario = Scenario {
    name: "linted",
    about: "the API server rejects exactly the cases of tests/data/lint/kinds.txt for which rmq lint predicts a \
            rejection",
    extent: Extent::All,
    tools: &[],
    run,
};

/// The namespaces of the base manifests.
const NAMESPACES: [&str; 2] = ["shop", "mq"];

/// API groups that this API server does not serve.
const UNKNOWN: [&str; 2] = ["rocketmq.apache.org/", "gateway.networking.k8s.io/"];

/// The finding codes that predict a rejection by the API server.
const REFUSED: [&str; 7] = ["RMQ101", "RMQ102", "RMQ120", "RMQ121", "RMQ124", "RMQ503", "RMQ504"];

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    NODES.iter().try_for_each(|(node, _)| world.cordon(node, true))?;
    NAMESPACES.iter().try_for_each(|name| world.create_open_namespace(name))?;
    // Skip the cases that `rmq` leaves to other tools.
    let mut faults = faults::read(&world.tools.project.join("tests/data/lint"))?;
    faults.retain(|fault| {
        !UNKNOWN.iter().any(|group| fault.text.contains(group)) && !fault.about.ends_with("for others")
    });
    let (mut refused, mut wrong) = (0, Vec::new());
    for fault in &faults {
        let is_said = fault.wanted.iter().any(|finding| REFUSED.iter().any(|code| finding.contains(code)));
        let answer = apply(world, fault)?;
        refused += usize::from(!answer.status.success());
        if answer.status.success() == is_said {
            wrong.push(format!("{}: {}: {}", fault.base, fault.about, String::from_utf8_lossy(&answer.stderr)));
        }
    }
    ensure!(refused > 0, "nothing was refused");
    measured.notes.push(format!("{} cases, {refused} of them refused", faults.len()));
    Assertion::ApiServer.check(wrong.is_empty(), || wrong.join("\n"))?;
    NAMESPACES.iter().try_for_each(|name| world.vacate_namespace(name))?;
    world.restore_nodes()
}

/// Creates the objects of a case. It is a dry run unless there are node ports, which only a real Service allocates.
fn apply(world: &World, fault: &Fault) -> Result<Output> {
    let file = world.scratch.path("linted.yaml");
    std::fs::write(&file, &fault.text)?;
    let is_real = fault.text.contains("nodePort");
    let dry_run = if is_real { "--dry-run=none" } else { "--dry-run=server" };
    let answer = world.kubectl().args(["create", "--validate=strict", dry_run, "-f"]).arg(&file).output()?;
    if is_real {
        world.kubectl().args(["delete", "--ignore-not-found", "-f"]).arg(&file).output()?;
    }
    Ok(answer)
}
