//! Tests a rolling restart of every server, as in an upgrade.

use std::collections::BTreeSet;

use anyhow::Result;

use crate::control_plane::RolloutBehaviour;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::Traffic;

pub const SCENARIO: Scenario = Scenario {
    name: "rolling-restart",
    description: "kubectl rollout restart of every server: they exit on SIGTERM one at a time, and no message is lost",
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "masters-rolled",
    "controller mode on 5.5.0: a rolling restart under load, as on Kubernetes before 1.37; it waits for a broker \
         that is down",
);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let testbed = &release.testbed;
    let old_uids: BTreeSet<String> = release.pods("broker").iter().map(|pod| pod.uid.clone()).collect();
    let mut traffic = Traffic::start_with_idle_consumer(release)?;
    let has_controllers = !release.pods("controller").is_empty();
    if has_controllers {
        // Use the StatefulSet rollout behaviour of Kubernetes before 1.37.
        testbed.control_plane.set_rollout_behaviour(&testbed.tools.kubernetes, RolloutBehaviour::Legacy)?;
        check_down_broker_blocks_rollout(release, &mut traffic)?;
    }
    for component in ["namesrv", "controller", "broker"] {
        if release.pods(component).is_empty() {
            continue;
        }
        traffic.record_fault(&format!("rollout restart of {component}"))?;
        faults::rolling_restart(release, component)?;
        traffic.await_acknowledgements()?;
    }
    faults::await_full_group(release)?;
    traffic.await_acknowledgements()?;
    testbed.control_plane.set_rollout_behaviour(&testbed.tools.kubernetes, RolloutBehaviour::Current)?;
    let text = format!("the client after its own retries: {}", traffic.describe_send_errors()?);
    log_progress(&text);
    measured.notes.push(text);
    let not_restarted = release.pods("broker").into_iter().filter(|pod| old_uids.contains(&pod.uid)).count();
    Assertion::Ready.check(not_restarted == 0, || format!("{not_restarted} brokers were not restarted"))?;
    // RocketMQ 5.5.0 leaves the `abort` file if a message arrives during shutdown. The broker then runs crash recovery
    // at its next start.
    let allows_abort_file = has_controllers;
    for uid in &old_uids {
        let termination = testbed.kubelet.last_termination(uid);
        let is_clean = termination.as_ref().is_some_and(|termination| {
            termination.exit_code == faults::SIGTERM_EXIT_CODE && (allows_abort_file || !termination.has_abort_file)
        });
        Assertion::CleanStop.check(is_clean, || format!("a broker ended like this: {termination:?}"))?;
    }
    traffic.verify(measured)
}

/// Checks that the procedure of docs/guides/restart.md blocks while a broker is down, and that sending continues.
fn check_down_broker_blocks_rollout(release: &Release, traffic: &mut Traffic) -> Result<()> {
    let down_broker = release.pod(&format!("{BROKER_GROUP}-0"))?;
    traffic.record_fault(&format!("{} is down, and a restart waits for it", down_broker.name))?;
    down_broker.keep_down()?;
    Assertion::Rollout.label_error(faults::ensure_rollout_blocks(release, "broker"))?;
    traffic.await_acknowledgements()?;
    down_broker.allow_restart();
    Ok(())
}
