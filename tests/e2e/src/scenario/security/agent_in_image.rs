//! Builds the image of docs/security.md with Buildah, and runs examples/production.yaml with `agent.inImage`.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::production::{ARGUMENTS, connect, prepare};
use crate::manifest;
use crate::process::{EXIT_SUCCESS, capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::NAMESPACE;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, check_smoke_test};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "agent-in-image",
    description: "real nodes: with the jars in the image, a failover loses no message, and an image with another \
            agent or a truncated jar stops the new Pod",
    tools: &[ROCKETMQ_5, Tool::RealNodes, Tool::Buildah],
    run,
};

const REPOSITORY: &str = "localhost/rocketmq";
const IN_IMAGE: &str = "agent.inImage=true,image.repository=localhost/rocketmq,image.tag=5.5.0-current";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let context = testbed.scratch.dir("image")?;
    let context_path = context.to_string_lossy();
    manifest::run_rmq(&testbed.tools, &[&["images", "--build-context", &context_path], &ARGUMENTS[..]].concat(), "")?;
    build_image(testbed, &context, "5.5.0-current")?;
    let jar_path = context.join("rmq-agent.jar");
    let jar = fs::read(&jar_path)?;
    fs::write(&jar_path, &jar[..jar.len() / 2])?;
    build_image(testbed, &context, "5.5.0-truncated")?;
    fs::write(&jar_path, jar)?;
    fs::write(context.join("version"), "0123456789")?;
    build_image(testbed, &context, "5.5.0-other")?;

    let (release, guide) = prepare(testbed, &["--set", IN_IMAGE])?;
    ensure!(release.objects.iter().all(|object| object["binaryData"].is_null()), "a ConfigMap holds a jar");
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&release))?;
    check_smoke_test(&release)?;

    let mut traffic = connect(&release, &guide)?.start_workload()?;
    traffic.await_acknowledgements()?;
    traffic.record_fault("kill -9 of the master")?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    faults::kill_and_await_restart(&release, &master)?;
    traffic.await_acknowledgements()?;
    faults::await_full_group(&release)?;

    for (fault, tag, reason) in [
        ("an image with another agent", "5.5.0-other", "has the agent version 0123456789"),
        ("an image with a truncated jar", "5.5.0-truncated", "has a stale or truncated /opt/rmq-agent/rmq-agent.jar"),
    ] {
        traffic.record_fault(fault)?;
        Assertion::Rollout.label_error(check_image_stops_pod(&release, tag, reason))?;
        traffic.await_acknowledgements()?;
        faults::await_full_group(&release)?;
    }
    // `status` reports a broker that lacks the replication guard or the ACL provider.
    wait_for("healthy status", Duration::from_secs(45), || {
        Ok(guide.shell.run("rmq status --live -n mq", EXIT_SUCCESS).ok())
    })?;
    traffic.verify(measured)?;
    testbed.delete_namespaces()?;
    testbed.restore_nodes()
}

/// Builds on the nodes' RocketMQ image without a network, and gives the result to every node.
fn build_image(testbed: &Testbed, context: &Path, tag: &str) -> Result<()> {
    let nodes = testbed.tools.nodes.as_ref().context("no real nodes")?;
    let program = testbed.tools.buildah.as_ref().context("no Buildah")?;
    let storage = testbed.scratch.dir("buildah")?;
    let policy = storage.join("policy.json");
    fs::write(&policy, json!({"default": [{"type": "insecureAcceptAnything"}]}).to_string())?;

    let image = format!("{REPOSITORY}:{tag}");
    let archive = storage.join("image.tar");
    let base = format!("oci-archive:{}:docker.io/apache/rocketmq:5.5.0", nodes.images.display());
    let target = format!("oci-archive:{}:{image}", archive.display());
    let context = context.to_string_lossy();
    for arguments in [
        ["pull", &base].as_slice(),
        &["build", "--pull=never", "--isolation=chroot", "--tag", &image, &context],
        &["push", "--disable-compression", &image, &target],
    ] {
        let mut command = Command::new(program);
        command.env("TMPDIR", &storage).env("CONTAINERS_HELPER_BINARY_DIR", program.with_file_name("../lib/podman"));
        command.arg("--storage-driver=vfs");
        command.arg("--root").arg(storage.join("root")).arg("--runroot").arg(storage.join("run"));
        capture_stdout(command.arg(arguments[0]).arg("--signature-policy").arg(&policy).args(&arguments[1..]))?;
    }

    testbed.import_image(&archive)?;
    Ok(fs::remove_dir_all(storage)?)
}

/// Gives the brokers another image, waits for the first new Pod to stop for this reason, and restores the image.
fn check_image_stops_pod(release: &Release, tag: &str, reason: &str) -> Result<()> {
    let mut brokers = release.render(&["--set", &format!("image.tag={tag}")])?;
    brokers.retain(manifest::is_broker_group);
    release.apply(&brokers)?;

    let stopped = wait_for(&format!("Pod whose image {reason}"), Duration::from_mins(3), || {
        let pods = release.testbed.client().list("v1", "Pod", Some(NAMESPACE))?;
        Ok(pods.into_iter().find(|pod| pod["status"].to_string().contains(reason)))
    })?;
    let containers = stopped["status"]["containerStatuses"].as_array().context("no containers")?;
    ensure!(containers.iter().all(|status| status["containerID"] == Value::Null), "RocketMQ has started: {stopped}");

    release.apply(&release.objects)?;
    faults::await_all_rollouts(release)
}
