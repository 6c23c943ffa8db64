//! The cluster of docs/guides/local-clusters.md.

use anyhow::Result;

use super::{ensure_stored, send_messages};
use crate::manifest;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::shell::{Shell, create_symlink};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "smallest",
    description: "after the commands of docs/guides/local-clusters.md, a client sends to the declared topic at once",
    tools: &[ROCKETMQ_5],
    run,
};

const NAMESPACE: &str = "mq-test";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let shell = Shell::new(testbed, "smallest", &[])?;
    create_symlink(&testbed.tools.project.join("examples"), &shell.dir.join("examples"))?;
    shell.run_step("docs/guides/local-clusters.md", "step: start")?;
    let arguments = ["-f", "examples/integration-tests.yaml"];
    let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &arguments)?;
    let release = Release::from_objects(testbed, NAMESPACE, objects);
    let traffic = Traffic::connect_to_topic(&release, "orders", &ClientKind::InCluster)?;
    ensure_stored(&traffic, send_messages(&traffic)?, measured)?;
    harness.delete_release(&release)
}
