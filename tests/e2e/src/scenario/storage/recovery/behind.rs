//! One of two groups loses its in-sync brokers, and is rebuilt from a replica that had fallen behind.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::{AHEAD, JAVA, Recovery, TIMEOUT, broker, ensure_stored, now_ms, stored_numbers};
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::durability::controllers::group_state;
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::traffic::Traffic;
use crate::scenario::workload::{Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::deployments};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "rebuilt-behind",
    description: "docs/guides/recover.md on 5.5.1: one of two groups loses its in-sync brokers; only unreplicated \
            messages are lost, stores that are ahead are kept, and the other group is unaffected",
    tools: &[ROCKETMQ_5, Tool::RocketMq("5.5.1")],
    run: |harness, measured| harness.with_default_dns_cache(|harness| run(harness, measured)),
};

/// A change of the routes moves the keys of an ordered topic, so two groups have none.
const WORKLOAD: Workload =
    Workload(&[Part(JAVA.0, &["normal", "delayed", "timer", "transactional", "retried", "dead-lettered"])]);
const SETTINGS: &str = "version=5.5.1,broker.groups=2,proxy.enabled=false";
const REPLICATION_PORT: u16 = 10912;

/// How long the survivor misses messages.
const LAG: Duration = Duration::from_secs(45);

fn run(harness: &Harness, measured: &mut Measurements) -> Result<()> {
    let recovery = Recovery::install(harness, WORKLOAD, &BROKER_GROUPS, SETTINGS, measured)?;
    let release = &recovery.release;
    let mut before = recovery.start_applications(release, WORKLOAD)?;
    sleep(LAG);
    let other_group = describe_other_group(release)?;

    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let survivor = release.pod(&broker(u32::from(master.name == broker(0))))?;
    let lost: Vec<String> = (0..3).map(broker).filter(|name| *name != survivor.name).collect();
    let behind_ms = now_ms()?;
    // The survivor gets no more messages, but still copies the master's offsets and its other progress.
    survivor.host()?.with_blocked_port(REPLICATION_PORT, || {
        sleep(LAG);
        log_progress(&format!("{lost:?} are lost"));
        lost.iter().try_for_each(|name| release.pod(name)?.keep_down())
    })?;
    let lost_ms = now_ms()?;
    wait_for("a group without a master", TIMEOUT, || {
        Ok((survivor.snapshot().is_running && recovery.step("state", &[])?.contains("#MasterAddr\tnull")).then_some(()))
    })?;
    before.await_acknowledgements(TIMEOUT)?;
    let mut history = std::mem::take(&mut before.history);
    let stopped_ms = now_ms()?;
    drop(before);

    rebuild(&recovery, &survivor.name, &lost)?;
    ensure_no_offset_past_end(release)?;
    let mut after = recovery.start_applications(release, WORKLOAD)?;
    let reader = Traffic::connect_to_topic(release, "normal", &recovery.client()?)?;
    let replicated = ensure_stored(&reader, &mut history, WORKLOAD, &(0..behind_ms))?;
    let meanwhile = ensure_stored(&reader, &mut history, WORKLOAD, &(lost_ms..stopped_ms))?;
    let unreplicated = history.acknowledged_numbers("normal", &(behind_ms..lost_ms))?;
    let missing = unreplicated.difference(&stored_numbers(&reader, "normal")?).count();
    let result = format!(
        "all {replicated} earlier messages and {meanwhile} sent to the other group remain; of {} normal messages sent \
         to both groups while the survivor was behind, {missing} are lost",
        unreplicated.len()
    );
    log_note(measured, result.clone());
    Assertion::Coverage.check(missing > 0 && missing < unreplicated.len(), || result)?;

    let now = describe_other_group(release)?;
    Assertion::Unchanged.check(now == other_group, || format!("the other group was {other_group}, and is {now}"))?;
    faults::kill_master(release, BROKER_GROUP)?.allow_restart();
    after.await_acknowledgements(TIMEOUT)?;
    after.verify(TIMEOUT, measured)?;
    harness.delete_release(release)
}

fn rebuild(recovery: &Recovery, survivor: &str, lost: &[String]) -> Result<()> {
    let status = recovery.guide.shell.run_commands(super::PAGE, "rmq status --live -n mq\n")?;
    ensure!(status.contains("error[RMQ801]") && status.contains("recover.md"), "{status}");
    let summaries = recovery.step("inspect", &[])?;
    let is_described = summaries.contains(&format!("{survivor}: last epoch 1,"));
    ensure!(is_described && summaries.matches(": unknown").count() == lost.len(), "{summaries}");

    recovery.apply_value(survivor, "behind")?;
    recovery.forget_group(&[])?;
    recovery.step("stop", &[])?;
    recovery.await_rebuild(survivor, "behind", &[])?;

    log_progress("the lost stores are back, and show that the survivor was the wrong choice");
    // The new Pod does not know what the survivor held before the rebuild.
    let pod = recovery.release.pod(survivor)?;
    pod.keep_down()?;
    recovery.release.testbed.client().delete(&pod.object_reference(), &serde_json::json!({}))?;
    recovery.await_ready(survivor)?;
    for name in lost {
        recovery.await_verdict(name, AHEAD)?;
        recovery.ensure_kept(name, survivor, [AHEAD, "has never joined"])?;
        recovery.set_aside(name)?;
        recovery.await_ready(name)?;
    }
    faults::await_full_group(&recovery.release)
}

/// Returns the other group's epoch, and the UID and restart count of each of its Pods.
fn describe_other_group(release: &Release) -> Result<String> {
    let pods: Vec<_> = release.pods("broker-g1").iter().map(|pod| (pod.uid.clone(), pod.snapshot().restarts)).collect();
    // A request can time out on a busy machine.
    let state = wait_for("state of the other group", TIMEOUT, || Ok(group_state(release, BROKER_GROUPS[1]).ok()))?;
    Ok(format!("epoch {} with {pods:?}", state.master_epoch))
}

fn ensure_no_offset_past_end(release: &Release) -> Result<()> {
    let printed = wait_for("consumer offsets", TIMEOUT, || {
        let printed = deployments::toolbox_output(release, "sh mqadmin consumerProgress -g mixture-normal")?;
        Ok(printed.contains(&format!("{BROKER_GROUP} ")).then_some(printed))
    })?;
    let mut lags = printed.lines().filter_map(|row| row.split_whitespace().nth(5)?.parse::<i64>().ok());
    let has_lowered = !release.pod_logs(BROKER_GROUP).contains("lowered after the rebuild: 0");
    Assertion::ConsumerOffsetsKept.check(has_lowered && lags.all(|lag| lag >= 0), || printed.clone())
}
