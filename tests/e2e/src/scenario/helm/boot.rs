//! A cluster that Helm installs through the post-renderer runs, passes `helm test`, and keeps its messages when
//! reinstalled.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use super::CHART;
use crate::helm::Helm;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::harness::{self, BROKER_GROUP, Harness, THREE_NODES_ARGS};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{RunTier, Scenario};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "helm-boot",
    description: "a cluster that Helm 3 or 4 installs starts, passes helm test, and keeps its messages when reinstalled",
    tier: RunTier::All,
    tools: &[Tool::Helm],
    run,
};

const MESSAGE_COUNT: u32 = 500;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    for helm in Helm::all_versions(&harness.testbed)? {
        let release = Release::prepare(&harness.testbed, &format!("{}-boot", helm.name), THREE_NODES_ARGS, |_| Ok(()))?;
        check_reinstall(&helm, release, measured).context(helm.name)?;
    }
    Ok(())
}

/// Installs and tests the chart, sends messages, and checks that they survive an uninstall and a second install.
fn check_reinstall(helm: &Helm, mut release: Release, measured: &mut Measurements) -> Result<()> {
    let testbed = Arc::clone(&release.testbed);
    install(helm, &mut release, measured)?;
    let namespace = release.namespace.clone();
    Assertion::SmokeTest.label_error(helm.run(&[
        "test",
        Release::DEFAULT_NAME,
        "-n",
        &namespace,
        "--timeout",
        "4m",
    ]))?;
    let (topic, journal) = send_test_messages(&release)?;
    uninstall(helm, &release)?;
    install(helm, &mut release, measured)?;
    let reader = Traffic::connect(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let audit = audit_topic(reader.driver(), &topic, &[journal], Duration::from_mins(1))?;
    measured.record_reconciliation(&audit.reconciliation);
    Assertion::NothingLost.check(audit.reconciliation.lost.is_empty(), || audit.reconciliation.describe_lost())?;
    drop(reader);
    uninstall(helm, &release)?;
    testbed.delete_namespace(&namespace)
}

/// Sends messages, and returns the topic and the journal of acknowledged messages.
fn send_test_messages(release: &Release) -> Result<(String, PathBuf)> {
    let traffic = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(2))?;
    Assertion::InClusterSends.check(sent.acknowledged == u64::from(MESSAGE_COUNT), || sent.summary())?;
    Ok((traffic.topic().to_owned(), sent.file))
}

/// Installs the chart through the post-renderer, and waits until the cluster is ready.
fn install(helm: &Helm, release: &mut Release, measured: &mut Measurements) -> Result<()> {
    let mut args = vec!["install", Release::DEFAULT_NAME, CHART, "-n", &release.namespace];
    args.extend(release.render_arguments().iter().map(String::as_str));
    Assertion::Helm.label_error(helm.run_with_post_renderer(&args))?;
    release.applied = Instant::now();
    harness::await_cluster_ready(release, measured)
}

/// Uninstalls the release, waits for its Pods to terminate, and checks that the PVCs remain bound.
fn uninstall(helm: &Helm, release: &Release) -> Result<()> {
    let (testbed, namespace): (&Testbed, _) = (&release.testbed, &release.namespace);
    Assertion::Helm.label_error(helm.run(&["uninstall", Release::DEFAULT_NAME, "-n", namespace]))?;
    wait_for("end of the Pods", Duration::from_mins(3), || {
        Ok(testbed.kubelet.pods(namespace).is_empty().then_some(()))
    })?;
    let pvcs = testbed.client().list("v1", "PersistentVolumeClaim", Some(namespace))?;
    let bound = pvcs.iter().filter(|pvc| pvc["status"]["phase"] == "Bound").count();
    Assertion::Persistence.check(bound == 3, || format!("{bound} of 3 claims are bound"))
}
