//! Checks that a deleted broker Pod shuts down cleanly, and that its messages are still readable.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::Trial;
use crate::process::wait_for;
use crate::rocketmq::audit::audit;
use crate::scenario::controllers::known_members;
use crate::scenario::faults;
use crate::scenario::stage::GROUP;

/// The grace period of the deletion. A broker needs 5 s, or up to 16 s on RocketMQ 5. A mutant that ignores SIGTERM
/// would otherwise take 120 s.
const GRACE_SECONDS: u32 = 25;

const REPLACED: Duration = Duration::from_mins(1);

/// A re-elected master first rebuilds its consume queues from the commit log.
const PATIENCE: Duration = Duration::from_secs(5);

/// Replaces all controller Pods, as a node upgrade eventually does. Their broker metadata must survive.
pub(super) fn controllers_replaced(trial: &mut Trial) -> Result<()> {
    let controllers = trial.release.pods("controller");
    if !controllers.is_empty() {
        trial.before = known_members(trial.release)?;
    }
    for pod in &controllers {
        trial.release.world.client().delete(&pod.object(), &json!({}))?;
    }
    for pod in &controllers {
        let successor = faults::successor(trial.release, pod)?;
        wait_for("ready successor", REPLACED, || Ok(successor.view().is_ready.then_some(())))?;
    }
    Ok(())
}

/// The broker exits on SIGTERM and closes its store.
///
/// A replica is stopped if there is one, which saves the time of an election.
pub(super) fn clean_stop(trial: &mut Trial) -> Result<()> {
    let (_, leader) = faults::leader(trial.release, GROUP)?;
    let follower = trial.brokers().into_iter().rfind(|pod| pod.uid != leader.uid);
    let pod = follower.unwrap_or(leader);
    trial.stopped = Some(pod.clone());
    faults::stop(trial.release, &pod, &json!({"gracePeriodSeconds": GRACE_SECONDS}), trial.measured)
}

/// All previously acknowledged messages can be read.
pub(super) fn messages_are_there(trial: &mut Trial) -> Result<()> {
    let (client, journal) = trial.inside.as_ref().context("no client has sent")?;
    let audit = audit(client.driver(), &trial.topic, std::slice::from_ref(journal), PATIENCE)?;
    ensure!(audit.account.acknowledged > 0, "the journal is empty");
    ensure!(audit.account.lost.is_empty(), "{}", audit.account.lost_text());
    Ok(())
}
