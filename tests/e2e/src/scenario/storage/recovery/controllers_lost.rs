//! All controllers lose their volumes twice.

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::{AHEAD, JAVA, PAGE, Recovery, TIMEOUT, broker, ensure_stored, now_ms, store_of};
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::applications::Applications;
use crate::scenario::durability::chaos::Disks;
use crate::scenario::durability::controllers::leader_controller;
use crate::scenario::guide::{NAMESPACE, values_arguments};
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::traffic::Traffic;
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::deployments};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "rebuilt",
    description: "docs/guides/recover.md: a group is rebuilt twice after all controllers' volumes are lost, despite \
            interruptions and an operator's mistakes",
    tools: &[ROCKETMQ_5, Tool::Mixture("java-grpc")],
    run: |harness, measured| harness.with_default_dns_cache(|harness| run(harness, measured)),
};

const WORKLOAD: Workload =
    Workload(&[JAVA, Part(Client::JavaGrpc, &["normal", "ordered", "timer", "transactional", "retried"])]);

const KEPT_OUT: &str = "not registering, because this store is not part of the group";

/// What `kubectl exec` prints for an init container that has ended or does not exist.
const NOT_HELD: &str = "no such container";

/// Slow enough to interrupt the first copy of a log of a few megabytes.
const COPY_BYTES_PER_SECOND: u32 = 100_000;

fn run(harness: &Harness, measured: &mut Measurements) -> Result<()> {
    let _disks = Disks::mount(&harness.testbed, &harness.testbed.scratch.path(""))?;
    let recovery = Recovery::install(harness, WORKLOAD, &[BROKER_GROUP], "acl.sync=prune,proxy.replicas=1", measured)?;
    let mut applications = recovery.start_applications(&recovery.release, WORKLOAD)?;

    // Running consumers would store their retries in the empty group, whose volumes are only set aside.
    applications.while_frozen(|| form_an_empty_group(&recovery).and_then(|()| remove_the_value_halfway(&recovery)))?;
    await_sends(&recovery, &mut applications)?;
    apply_by_mistake(&recovery, &mut applications)?;
    rebuild_with_interruptions(&recovery, &mut applications)?;

    let mut history = applications.into_verified_history(TIMEOUT, measured)?;
    let reader = Traffic::connect_to_topic(&recovery.release, "normal", &recovery.client()?)?;
    let count = ensure_stored(&reader, &mut history, WORKLOAD, &(0..now_ms()?))?;
    log_note(measured, format!("after two rebuilds, the topics hold all {count} acknowledged messages"));
    drop(reader);
    harness.delete_release(&recovery.release)
}

/// Only ordinal 0 keeps its volume, and the operator starts new controllers before the value is set.
fn form_an_empty_group(recovery: &Recovery) -> Result<()> {
    log_progress("all controllers and two brokers get new volumes");
    let release = &recovery.release;
    let pods: Vec<_> = release.pods("broker").into_iter().chain(release.pods("controller")).collect();
    pods.iter().try_for_each(|pod| pod.keep_down())?;
    for pod in pods.iter().filter(|pod| pod.name != broker(0)) {
        let metadata = json!({"namespace": NAMESPACE, "name": format!("store-{}", pod.name)});
        let claim = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata});
        release.testbed.client().delete(&claim, &json!({}))?;
        release.testbed.client().delete(&pod.object_reference(), &json!({}))?;
    }
    recovery.await_ready(&broker(1))?;
    recovery.await_ready(&broker(2))?;
    release.pod(&broker(0))?.allow_restart();
    let printed = deployments::toolbox_output(release, "sh smoke-test")?;
    ensure!(printed.contains("SEND_OK"), "the new group accepts no message: {printed}");

    recovery.await_log(&broker(0), KEPT_OUT)?;
    recovery.ensure_kept(&broker(0), &broker(1), [NOT_HELD, "has never joined"])?;
    recovery.ensure_kept(&broker(0), &broker(0), [NOT_HELD, AHEAD])
}

/// Rebuilds from ordinal 0. One of the other stores has the ID that the survivor gets.
fn remove_the_value_halfway(recovery: &Recovery) -> Result<()> {
    let (survivor, others) = (broker(0), [broker(1), broker(2)]);
    recovery.apply_value(&survivor, "first")?;
    recovery.forget_group(&[("-bn", "-l -bn")])?;
    recovery.step("stop", &[])?;
    recovery.await_rebuild(&survivor, "first", &[&others[0], &others[1]])?;
    recovery.await_verdict(&others[0], AHEAD)?;
    recovery.ensure_kept(&others[0], &survivor, [AHEAD, "has never joined"])?;
    recovery.ensure_kept(&survivor, &survivor, [NOT_HELD, "it is the master"])?;

    log_progress("the value is removed, and the old stores start while the survivor is down");
    let release = &recovery.release;
    let former = release.pod(&survivor)?;
    former.keep_down()?;
    recovery.step("apply", &[("-f values.yaml", &values_arguments(release))])?;
    recovery.step("stop", &[])?;
    let master = wait_for("the survivor's new Pod", TIMEOUT, || {
        Ok(release.pod(&survivor).ok().filter(|pod| pod.uid != former.uid && pod.snapshot().is_running))
    })?;
    master.keep_down()?;
    others.iter().try_for_each(|pod| recovery.await_log(pod, KEPT_OUT))?;
    recovery.ensure_kept(&others[0], &others[1], [NOT_HELD, "no master"])?;

    master.allow_restart();
    recovery.await_ready(&survivor)?;
    recovery.ensure_only_master(&survivor)?;
    recovery.ensure_kept(&others[0], &survivor, [NOT_HELD, "has never joined"])?;
    others.iter().try_for_each(|pod| recovery.set_aside(pod))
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
            Assertion::Unchanged
                .check(!name.ends_with("rebuild-mistake"), || format!("{} has the file {name}", pod.name))?;
        }
    }
    Ok(())
}

/// Follows the guide. The survivor is killed in its init step, and the first replica during its copy.
fn rebuild_with_interruptions(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    let release = &recovery.release;
    let survivor = lose_controllers(recovery, applications)?;
    let others: Vec<String> = (0..3).map(broker).filter(|name| *name != survivor).collect();
    recovery.apply_value(&survivor, "second")?;
    recovery.step("stop", &[])?;
    for ordinal in 0..3 {
        recovery.await_verdict(&broker(ordinal), "no controller responds")?;
    }
    release.pod(&survivor)?.kill();
    wait_for("the deletion of the controllers", TIMEOUT, || Ok(recovery.step("controllers", &[]).ok()))?;
    recovery.await_rebuild(&survivor, "second", &[&others[0], &others[1]])?;

    limit_replication(recovery, &survivor, "maxHaTransferByteInSecond", &COPY_BYTES_PER_SECOND.to_string())?;
    limit_replication(recovery, &survivor, "haFlowControlEnable", "true")?;
    recovery.replace_volume(&others[0])?;
    interrupt_first_copy(recovery, &others[0], &survivor)?;
    limit_replication(recovery, &survivor, "haFlowControlEnable", "false")?;
    recovery.await_ready(&others[0])?;

    // The interrupted copy serves from now on.
    faults::kill_master(release, BROKER_GROUP)?.allow_restart();
    recovery.ensure_only_master(&others[0])?;
    recovery.replace_volume(&others[1])?;
    await_sends(recovery, applications)
}

fn limit_replication(recovery: &Recovery, pod: &str, key: &str, value: &str) -> Result<()> {
    let command = format!("sh mqadmin updateBrokerConfig -b {pod}.{BROKER_GROUP}-headless:10911 -k {key} -v {value}");
    wait_for(&command, TIMEOUT, || {
        Ok(deployments::toolbox_output(&recovery.release, &command)?.contains("success").then_some(()))
    })
}

fn interrupt_first_copy(recovery: &Recovery, name: &str, survivor: &str) -> Result<()> {
    let replica = wait_for("start of the first copy", TIMEOUT, || {
        let Ok(pod) = recovery.release.pod(name) else { return Ok(None) };
        let Ok(store) = store_of(&pod) else { return Ok(None) };
        let is_admitted = fs::read_to_string(store.join("rmq-rebuild")).is_ok_and(|record| record.contains("second@"));
        let has_begun = is_admitted && store.join("commitlog/00000000000000000000").exists();
        Ok(has_begun.then_some(pod))
    })?;
    std::thread::sleep(Duration::from_secs(2));

    let lengths = log_lengths(&recovery.step("inspect", &[("rocketmq-broker-{0..2}", &format!("{name} {survivor}"))])?);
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

/// Stops all controllers, and returns the survivor that the guide chooses. The brokers keep serving.
fn lose_controllers(recovery: &Recovery, applications: &mut Applications) -> Result<String> {
    log_progress("all controllers are lost, one after the other");
    let (_, leader) = leader_controller(&recovery.release)?;
    let mut controllers = recovery.release.pods("controller");
    controllers.sort_by_key(|pod| pod.name == leader.name);
    let refuse = |pod: &str, reason| {
        recovery.guide.ensure_refused(PAGE, "controller", &[("rocketmq-controller-1", pod)], reason)
    };
    controllers[0].keep_down()?;
    refuse(&controllers[1].name, "no quorum")?;
    controllers[1..].iter().try_for_each(|pod| pod.keep_down())?;
    refuse(&controllers[0].name, "no controller responds")?;
    recovery.guide.ensure_refused(PAGE, "controllers", &[], NOT_HELD)?;
    applications.await_acknowledgements(TIMEOUT)?;

    let summaries = recovery.step("inspect", &[])?;
    ensure!(log_lengths(&summaries).len() == BROKERS_PER_GROUP, "{summaries}");
    let master = summaries.lines().find(|line| line.ends_with(", master")).and_then(|line| line.split(':').next());
    Ok(master.context("no line names the master")?.to_owned())
}

fn await_sends(recovery: &Recovery, applications: &mut Applications) -> Result<()> {
    for ordinal in 0..3 {
        recovery.await_ready(&broker(ordinal))?;
    }
    faults::await_full_group(&recovery.release)?;
    applications.await_acknowledgements(TIMEOUT)
}
