//! Applies `rmq post-render --harden` to a running release of a third-party chart. The brokers already store messages.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::stream::{self, PassSelection};
use super::{RUN_AS_NON_ROOT_VALUE, RUN_AS_ROOT_VALUE};
use crate::helm::{Helm, parse_objects};
use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::harness::{self, BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "hardened-in-place",
    description: "a running third-party release is hardened: every server restarts, brokers keep their nodes, and no message \
            is lost",
    tools: &[Tool::Helm],
    run,
};

const NAMESPACE: &str = "in-place";
/// The namespace for the release whose brokers have an ephemeral store.
const EPHEMERAL_NAMESPACE: &str = "spared";
const MESSAGE_COUNT: u32 = 500;

/// The rollout timeout. It is long because each of the three unhardened brokers ignores SIGTERM for 30 s.
const ROLLOUT_TIMEOUT: &str = "--timeout=300s";

/// Installs the unhardened chart, sends messages, rolls out the hardened manifests, and checks that the messages
/// are still readable. Before that, it checks the special case of brokers with an ephemeral store.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    measured.notes.push(check_ephemeral_store(harness)?);
    let testbed = &harness.testbed;
    let original = stream::render_chart(&Helm::v3(testbed)?, NAMESPACE, RUN_AS_ROOT_VALUE)?;
    let hardened = stream::run_post_render(testbed, &original, PassSelection::All)?;
    testbed.create_privileged_namespace(NAMESPACE)?;
    Assertion::ApiServer.label_error(stream::apply(testbed, &original))?;
    let release = Release::from_objects(testbed, NAMESPACE, parse_objects(testbed, NAMESPACE, &original)?);
    harness::await_cluster_ready(&release, measured)?;
    let client = Traffic::connect(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let sent = client.driver().send(client.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(2))?;
    Assertion::InClusterSends.check(sent.acknowledged == u64::from(MESSAGE_COUNT), || sent.summary())?;
    roll_out_hardened(&release, &hardened, measured)?;
    let audit = audit_topic(client.driver(), client.topic(), &[sent.file], Duration::from_mins(1))?;
    measured.record_reconciliation(&audit.reconciliation);
    Assertion::NothingLost.check(audit.reconciliation.lost.is_empty(), || audit.reconciliation.describe_lost())?;
    testbed.force_drain_namespace(NAMESPACE)
}

/// Checks that hardening does not restart brokers whose store is ephemeral, and that sending continues. Returns a note
/// for the report.
///
/// In this test, the brokers' image is from a private registry, their volume is not mounted at the store directory,
/// and their config sets no store path.
fn check_ephemeral_store(harness: &Harness) -> Result<String> {
    let mut measured = Measurements::default();
    let testbed = &harness.testbed;
    let chart = stream::render_chart(&Helm::v3(testbed)?, EPHEMERAL_NAMESPACE, RUN_AS_NON_ROOT_VALUE)?;
    let original = chart
        .replace("image: apache/rocketmq:", "image: registry.example/mq/rocketmq:")
        .replace("    storePathRootDir=/home/rocketmq/store\n", "")
        .replace("mountPath: /home/rocketmq/store", "mountPath: /data");
    let hardened = stream::run_post_render(testbed, &original, PassSelection::All)?;
    testbed.create_privileged_namespace(EPHEMERAL_NAMESPACE)?;
    Assertion::ApiServer.label_error(stream::apply(testbed, &original))?;
    let release =
        Release::from_objects(testbed, EPHEMERAL_NAMESPACE, parse_objects(testbed, EPHEMERAL_NAMESPACE, &original)?);
    harness::await_cluster_ready(&release, &mut measured)?;
    let broker_uids = || release.pods("broker").iter().map(|pod| pod.uid.clone()).collect::<Vec<_>>();
    let before = broker_uids();
    let mut traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    // Hardening restarts the name servers. Clients keep their routes, but sending can still pause on a slow machine.
    traffic.max_send_gap = Duration::from_mins(1);
    traffic.await_acknowledgements()?;
    Assertion::ApiServer.label_error(stream::apply(testbed, &hardened))?;
    let mut kubectl = testbed.kubectl();
    kubectl.args(["-n", EPHEMERAL_NAMESPACE, "rollout", "status", ROLLOUT_TIMEOUT, "statefulset/rocketmq-namesrv"]);
    Assertion::Ready.label_error(capture_stdout(&mut kubectl))?;
    let are_same_pods = broker_uids() == before;
    Assertion::Unchanged.check(are_same_pods, || "brokers that lose their messages have restarted".to_owned())?;
    traffic.await_acknowledgements()?;
    traffic.verify(&mut measured)?;
    testbed.force_drain_namespace(EPHEMERAL_NAMESPACE)?;
    let [sent, lost] = [measured.acknowledged, measured.lost].map(Option::unwrap_or_default);
    let note = format!("three brokers that lose their messages did not restart: {sent} messages sent, {lost} lost");
    log_progress(&note);
    Ok(note)
}

/// Applies the hardened manifests, and waits until every server Pod is replaced.
/// Fails if a broker has moved to another node.
fn roll_out_hardened(release: &Release, hardened: &str, measured: &mut Measurements) -> Result<()> {
    let testbed = &release.testbed;
    let server_pods = || [release.pods("namesrv"), release.pods("broker")].concat();
    let before = server_pods();
    let begin = Instant::now();
    Assertion::ApiServer.label_error(stream::apply(testbed, hardened))?;
    for set in ["statefulset/rocketmq-namesrv", "statefulset/rocketmq-broker"] {
        let mut kubectl = testbed.kubectl();
        kubectl.args(["-n", NAMESPACE, "rollout", "status", ROLLOUT_TIMEOUT, set]);
        Assertion::Ready.label_error(capture_stdout(&mut kubectl))?;
    }
    Assertion::Ready.label_error(wait_for("new servers", Duration::from_mins(1), || {
        let current = server_pods();
        let are_all_replaced =
            current.iter().all(|pod| pod.snapshot().is_running && before.iter().all(|old| old.uid != pod.uid));
        Ok((current.len() == before.len() && are_all_replaced).then_some(()))
    }))?;
    measured.notes.push(format!("hardened in {:.0} s", begin.elapsed().as_secs_f64()));
    faults::await_full_group(release)?;
    for old in &before {
        let node = release.pod(&old.name)?.node.clone();
        if !old.name.starts_with(BROKER_GROUP) {
            continue;
        }
        Assertion::Placement.check(node == old.node, || format!("{} has moved to {node}", old.name))?;
        if let Some(termination) = testbed.kubelet.last_termination(&old.uid) {
            let abort = if termination.has_abort_file { "an" } else { "no" };
            measured
                .notes
                .push(format!("{} ended with {} and {abort} abort file", termination.pod, termination.exit_code));
        }
    }
    Ok(())
}
