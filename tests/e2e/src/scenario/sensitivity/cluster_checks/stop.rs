//! Checks that a deleted broker Pod shuts down cleanly, and that its messages are still readable.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::CheckContext;
use crate::process::wait_for;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::durability::controllers::broker_ids;
use crate::scenario::faults;
use crate::scenario::harness::BROKER_GROUP;

/// The grace period for deleting a broker Pod. A broker needs 5 s, or up to 16 s on RocketMQ 5. With the Pod's own
/// grace period, a faulty broker that ignores SIGTERM would delay the test by 120 s.
const GRACE_SECONDS: u32 = 25;

/// The time for the replacement of a controller Pod to become ready.
const REPLACE_TIMEOUT: Duration = Duration::from_mins(1);

/// The time for messages to become readable. A re-elected master first rebuilds its consume queues from the commit log.
const READ_BACK_TIMEOUT: Duration = Duration::from_secs(5);

/// Replaces all controller Pods, as a node upgrade does. Records the broker IDs, which the controllers must retain.
pub(super) fn replace_controller_pods(context: &mut CheckContext) -> Result<()> {
    let controllers = context.release.pods("controller");
    if !controllers.is_empty() {
        context.broker_ids_before = broker_ids(context.release)?;
    }
    for pod in &controllers {
        context.release.testbed.client().delete(&pod.object_reference(), &json!({}))?;
    }
    for pod in &controllers {
        let successor = faults::await_replacement(context.release, pod)?;
        wait_for("ready successor", REPLACE_TIMEOUT, || Ok(successor.snapshot().is_ready.then_some(())))?;
    }
    Ok(())
}

/// Deletes a broker Pod, and checks that the broker exits on SIGTERM and closes its store.
///
/// Prefers a replica to the master, so that the test need not wait for an election.
pub(super) fn check_clean_shutdown(context: &mut CheckContext) -> Result<()> {
    let (_, master) = faults::await_master(context.release, BROKER_GROUP)?;
    let replica = context.brokers().into_iter().rfind(|pod| pod.uid != master.uid);
    let pod = replica.unwrap_or(master);
    context.deleted_broker = Some(pod.clone());
    faults::delete_pod_gracefully(
        context.release,
        &pod,
        &json!({"gracePeriodSeconds": GRACE_SECONDS}),
        context.measured,
    )
}

/// Checks that all previously acknowledged messages can still be read.
pub(super) fn check_messages_persist(context: &mut CheckContext) -> Result<()> {
    let (client, journal) = context.in_cluster_client.as_ref().context("no client has sent")?;
    let audit = audit_topic(client.driver(), &context.topic, std::slice::from_ref(journal), READ_BACK_TIMEOUT)?;
    ensure!(audit.reconciliation.acknowledged > 0, "the journal is empty");
    ensure!(audit.reconciliation.lost.is_empty(), "{}", audit.reconciliation.describe_lost());
    Ok(())
}
