//! All controllers lose their volumes twice, and the rebuilt group is then cloned.

use std::fs;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::{JAVA, Recovery, TIMEOUT, broker, clone, ensure_stored, now_ms, store_of};
use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::applications::Applications;
use crate::scenario::chaos::Disks;
use crate::scenario::controllers::leader_controller;
use crate::scenario::gaps::log_note;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::store_emptied::empty_directory;
use crate::scenario::traffic::Traffic;
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, RunTier, Scenario, deployments, faults};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "rebuilt",
    description: "docs/guides/recover.md: a group is rebuilt twice after all controllers' volumes are lost, despite \
            interruptions and a returning master, and a snapshot of it is cloned",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5, Tool::Mixture("java-grpc")],
    run: |harness, measured| {
        harness.delete_shared_cluster()?;
        harness.with_default_dns_cache(|harness| run(harness, measured))
    },
};

const WORKLOAD: Workload =
    Workload(&[JAVA, Part(Client::JavaGrpc, &["normal", "ordered", "timer", "transactional", "retried"])]);

/// Slow enough to interrupt the first copy of a log of a few megabytes.
const COPY_BYTES_PER_SECOND: u32 = 100_000;

fn run(harness: &Harness, measured: &mut Measurements) -> Result<()> {
    let disks = Disks::mount(&harness.testbed, &harness.testbed.scratch.path(""))?;
    let recovery = Recovery::install(harness, WORKLOAD, &[BROKER_GROUP], "acl.sync=prune,proxy.replicas=1", measured)?;
    let mut applications = recovery.start_applications(&recovery.release, WORKLOAD)?;

    apply_by_mistake(&recovery, &mut applications)?;
    rebuild_with_interruptions(&recovery, &mut applications)?;
    rebuild_before_the_master_returns(&recovery, &mut applications)?;

    let reader = Traffic::connect_to_topic(&recovery.release, "normal", &recovery.client()?)?;
    let count = ensure_stored(&reader, &mut applications.history, WORKLOAD, &(0..now_ms()?))?;
    log_note(measured, format!("after two rebuilds, the topics hold all {count} acknowledged messages"));
    drop(reader);

    clone::check(harness, &recovery, &disks, &mut applications, measured)?;
    applications.verify(TIMEOUT, measured)?;
    harness.delete_release(&recovery.release)
}

fn apply_by_mistake(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    log_progress("the value is applied to a healthy group");
    recovery.apply_value(&broker(2), "mistake")?;
    for ordinal in (0..3).rev() {
        recovery.await_log(&broker(ordinal), "Rebuild mistake has not begun")?;
        applications.await_acknowledgements(TIMEOUT)?;
    }
    await_sends(recovery, applications)?;

    for pod in recovery.release.pods("broker") {
        for entry in fs::read_dir(store_of(&pod)?)? {
            let name = entry?.file_name().to_string_lossy().into_owned();
            Assertion::Unchanged.check(!name.contains("rebuild"), || format!("{} has the file {name}", pod.name))?;
        }
    }
    Ok(())
}

/// Rebuilds from ordinal 2. The survivor is killed in its init step, and ordinal 0 during its first copy.
fn rebuild_with_interruptions(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    let survivor = broker(2);
    lose_controllers(recovery, applications)?;
    recovery.apply_value(&survivor, "first")?;
    recovery.await_log(&survivor, "these brokers still run")?;
    recovery.release.pod(&survivor)?.kill();

    let state = recovery.step("state", &[])?;
    ensure!(state.trim().is_empty(), "new controllers print: {state}");
    recovery.step("stop", &[])?;
    recovery.await_rebuild(&survivor, "first", &[&broker(0), &broker(1)])?;

    limit_replication(recovery, &survivor, "maxHaTransferByteInSecond", &COPY_BYTES_PER_SECOND.to_string())?;
    limit_replication(recovery, &survivor, "haFlowControlEnable", "true")?;
    recovery.replace_volume(&survivor, &broker(0))?;
    interrupt_first_copy(recovery)?;
    limit_replication(recovery, &survivor, "haFlowControlEnable", "false")?;
    recovery.await_ready(&broker(0))?;

    recovery.replace_volume(&survivor, &broker(1))?;
    await_sends(recovery, applications)
}

fn limit_replication(recovery: &Recovery, pod: &str, key: &str, value: &str) -> Result<()> {
    let command = format!("sh mqadmin updateBrokerConfig -b {pod}.{BROKER_GROUP}-headless:10911 -k {key} -v {value}");
    wait_for(&command, TIMEOUT, || {
        Ok(deployments::toolbox_output(&recovery.release, &command)?.contains("success").then_some(()))
    })
}

fn interrupt_first_copy(recovery: &Recovery) -> Result<()> {
    let name = broker(0);
    let replica = wait_for("start of the first copy", TIMEOUT, || {
        let Ok(pod) = recovery.release.pod(&name) else { return Ok(None) };
        let Ok(store) = store_of(&pod) else { return Ok(None) };
        let has_begun = store.join("rmq-rebuild").exists() && store.join("commitlog/00000000000000000000").exists();
        Ok(has_begun.then_some(pod))
    })?;
    std::thread::sleep(Duration::from_secs(2));

    let lengths = log_lengths(&recovery.step("inspect", &[])?);
    log_progress(&format!("kill -9 {name} during its first copy"));
    replica.keep_down()?;
    let is_partial = matches!(lengths[..], [copied, whole] if copied < whole / 2) && !replica.snapshot().is_ready;
    Assertion::Coverage.check(is_partial, || format!("the copy was not interrupted: {lengths:?}"))?;
    replica.allow_restart();
    Ok(())
}

fn log_lengths(summaries: &str) -> Vec<u64> {
    summaries.split("log length ").skip(1).filter_map(|rest| rest.split(',').next()?.parse().ok()).collect()
}

/// Rebuilds from ordinal 0, whose first copy was interrupted. The old master has the ID that the survivor gets.
fn rebuild_before_the_master_returns(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    let survivor = broker(0);
    let old_master = broker(2);
    recovery.ensure_only_master(&old_master)?;
    let old_store = store_of(&*recovery.release.pod(&old_master)?)?;
    lose_controllers(recovery, applications)?;
    recovery.apply_value(&survivor, "second")?;
    recovery.step("stop", &[])?;
    recovery.await_rebuild(&survivor, "second", &[&broker(1), &old_master])?;
    for pod in [&broker(1), &old_master] {
        recovery.replace_volume(&survivor, pod)?;
        recovery.await_ready(pod)?;
    }
    await_sends(recovery, applications)?;

    log_progress("the old master's store returns: first in a running Pod, and then in a new one");
    let pod = recovery.release.pod(&old_master)?;
    let store = store_of(&pod)?;
    pod.keep_down()?;
    empty_directory(&store)?;
    capture_stdout(Command::new("cp").arg("-a").arg(old_store.join(".")).arg(&store))?;
    pod.allow_restart();
    recovery.await_log(&old_master, "not registering, because this store's broker ID belongs to")?;
    recovery.ensure_only_master(&survivor)?;

    let refusals = || recovery.release.pod_logs(&old_master).matches("not part of rebuild second").count();
    let earlier = refusals();
    recovery.release.testbed.client().delete(&pod.object_reference(), &serde_json::json!({}))?;
    wait_for("refusal of the old store", TIMEOUT, || Ok((refusals() > earlier).then_some(())))?;
    recovery.ensure_only_master(&survivor)?;
    applications.await_acknowledgements(TIMEOUT)?;
    recovery.step("replace", &[("rocketmq-broker-0", &old_master)])?;
    await_sends(recovery, applications)
}

/// Destroys all controllers, and follows the guide up to the choice of a survivor. The brokers keep serving.
fn lose_controllers(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    log_progress("all controllers lose their volumes");
    let controllers = recovery.release.pods("controller");
    for pod in &controllers {
        pod.keep_down()?;
    }
    for pod in &controllers {
        recovery.step("controller", &[("rocketmq-controller-1", &pod.name)])?;
    }
    faults::await_rollout(&recovery.release, "controller")?;
    leader_controller(&recovery.release)?;
    applications.await_acknowledgements(TIMEOUT)?;

    let summaries = recovery.step("inspect", &[])?;
    ensure!(log_lengths(&summaries).len() == BROKERS_PER_GROUP, "{summaries}");
    Ok(())
}

fn await_sends(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    for ordinal in 0..3 {
        recovery.await_ready(&broker(ordinal))?;
    }
    faults::await_healthy(&recovery.release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    applications.await_acknowledgements(TIMEOUT)
}
