//! A cluster that Helm installs runs and passes `helm test`, through the post-renderer and from an exported chart. It
//! keeps its Pods when the chart is switched, and its messages when reinstalled.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use super::CHART;
use crate::helm::{Helm, export_chart};
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::harness::{self, BROKER_GROUP, Harness, THREE_NODES_ARGS};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "helm-boot",
    description: "a cluster that Helm 3 or 4 installs starts, passes helm test, and keeps its messages when reinstalled",
    tools: &[ROCKETMQ_5, Tool::Helm],
    run,
};

const MESSAGE_COUNT: u32 = 500;

/// Empty values, without RocketMQ Dashboard, whose image the testbed cannot run.
const DEFAULTS: &[&str] = &["--set", "console.enabled=false"];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let [helm_3, helm_4] = Helm::all_versions(&harness.testbed)?;
    for (number, (helm, values)) in
        [(&helm_3, DEFAULTS), (&helm_4, DEFAULTS), (&helm_4, THREE_NODES_ARGS)].into_iter().enumerate()
    {
        let release = Release::prepare(&harness.testbed, &format!("helm-boot-{number}"), values, |_| Ok(()))?;
        // The testbed cannot run the exporter or RocketMQ Dashboard of three-nodes.yaml.
        let flags: &[&str] = if values == DEFAULTS { &["--wait", "--timeout", "5m"] } else { &[] };
        check_reinstall(helm, release, flags, measured).with_context(|| format!("{} {values:?}", helm.name))?;
    }
    Ok(())
}

/// Installs, switches and tests the charts, sends messages, and checks that they survive an uninstall and a second install.
fn check_reinstall(helm: &Helm, mut release: Release, flags: &[&str], measured: &mut Measurements) -> Result<()> {
    let testbed = Arc::clone(&release.testbed);
    let (name, namespace) = (Release::DEFAULT_NAME, release.namespace.clone());
    let values = release.render_arguments().to_vec();
    let values: Vec<&str> = values.iter().map(String::as_str).collect();
    let exported = export_chart(&testbed, name, &namespace, &values)?;
    let with_values = [&["upgrade", "--install", name, CHART, "-n", &namespace], &values[..], flags].concat();
    let without_values =
        [&["upgrade", "--install", name, &exported, "-n", &namespace, "--reset-values"], flags].concat();

    Assertion::Helm.label_error(helm.run_with_post_renderer(&with_values))?;
    await_and_test(helm, &mut release, measured)?;
    let (topic, journal) = send_test_messages(&release)?;
    let pods = running_pods(&release)?;
    Assertion::Helm.label_error(helm.run(&without_values))?;
    await_and_test(helm, &mut release, measured)?;
    Assertion::Helm.label_error(helm.run_with_post_renderer(&with_values))?;
    await_and_test(helm, &mut release, measured)?;
    let pods_after = running_pods(&release)?;
    Assertion::Helm.check(pods == pods_after, || format!("the Pods {pods:?} became {pods_after:?}"))?;
    let password = release.application_credentials()?;
    uninstall(helm, &release)?;
    Assertion::Helm.check(release.application_credentials()? == password, || "Helm has deleted a Secret".to_owned())?;
    // The exported chart must generate its own Secrets.
    capture_stdout(testbed.kubectl().args(["-n", &namespace, "delete", "secret", "--all"]))?;
    Assertion::Helm.label_error(helm.run(&without_values))?;
    await_and_test(helm, &mut release, measured)?;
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

/// Waits until the cluster is ready, and runs `helm test`.
fn await_and_test(helm: &Helm, release: &mut Release, measured: &mut Measurements) -> Result<()> {
    release.applied = Instant::now();
    harness::await_cluster_ready(release, measured)?;
    let test = ["test", Release::DEFAULT_NAME, "-n", &release.namespace, "--timeout", "4m"];
    Assertion::SmokeTest.label_error(helm.run(&test)).map(drop)
}

/// Returns the name and UID of each Pod that does not belong to a Job.
fn running_pods(release: &Release) -> Result<Vec<String>> {
    let mut pods = release.testbed.client().list("v1", "Pod", Some(&release.namespace))?;
    pods.retain(|pod| pod["spec"]["restartPolicy"] == "Always");
    Ok(pods.iter().map(|pod| format!("{} {}", pod["metadata"]["name"], pod["metadata"]["uid"])).collect())
}

/// Uninstalls the release, waits for its Pods to terminate, and checks that the PVCs remain bound.
fn uninstall(helm: &Helm, release: &Release) -> Result<()> {
    let (testbed, namespace): (&Testbed, _) = (&release.testbed, &release.namespace);
    let claims = testbed.client().list("v1", "PersistentVolumeClaim", Some(namespace))?.len();
    Assertion::Helm.label_error(helm.run(&["uninstall", Release::DEFAULT_NAME, "-n", namespace]))?;
    wait_for("end of the Pods", Duration::from_mins(3), || {
        Ok(testbed.kubelet.pods(namespace).is_empty().then_some(()))
    })?;
    let pvcs = testbed.client().list("v1", "PersistentVolumeClaim", Some(namespace))?;
    let bound = pvcs.iter().filter(|pvc| pvc["status"]["phase"] == "Bound").count();
    Assertion::Persistence.check(bound == claims && bound >= 3, || format!("{bound} of {claims} claims are bound"))
}
