//! The brokers are rolled to an image that the replication guard does not fit.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};

use crate::kubelet::image::custom_jars_dir;
use crate::kubelet::pods::PodHandle;
use crate::manifest;
use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::Cluster;
use crate::scenario::durability::controllers::group_state;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::shell::Shell;
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults, kubectl_wrapper};
use crate::tools::Tools;

pub const SCENARIO: Scenario = Scenario {
    name: "incompatible-image",
    description: "a rollout to jars with a renamed method stops at the first Pod, which is never elected; no message is lost",
    tools: &[ROCKETMQ_5],
    run,
};

const IMAGE: &str = "rocketmq-incompatible";
const REASON: &str = "cannot start without the repair ReplicationGuard";

/// A method that the guard overrides, and a new name. Equal lengths keep the class files valid.
const METHOD: [&[u8; 23]; 2] = [b"maybeShrinkSyncStateSet", b"maybeReduceSyncStateSet"];
/// The class that declares the method, and its only caller.
const CLASSES: [(&str, &str); 2] = [
    ("rocketmq-store-5.5.0.jar", "org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.class"),
    ("rocketmq-broker-5.5.0.jar", "org/apache/rocketmq/broker/controller/ReplicasManager.class"),
];

/// Longer than an election, and than the StatefulSet's `minReadySeconds`.
const WATCH_TIME: Duration = Duration::from_secs(30);
const TIMEOUT: Duration = Duration::from_mins(4);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.removed_repairs.push("ReplicationGuard");
    let jars = custom_jars_dir(IMAGE);
    write_incompatible_jars(&harness.testbed.tools, &jars, &harness.testbed.scratch.empty_dir("classes")?)?;
    let release = harness.install_dedicated_cluster("incompatible", &[], measured)?;
    faults::await_all_rollouts(&release)?;
    faults::await_full_group(&release)?;
    let mut traffic = Traffic::start_in_cluster(&release)?;
    let mut others = release.pods("broker");
    // A StatefulSet updates its highest ordinal first.
    let first = others.pop().context("no brokers")?;

    traffic.record_fault("the brokers get an incompatible image")?;
    let mut brokers = release.render(&["--set", &format!("image.repository=localhost/{IMAGE}")])?;
    brokers.retain(manifest::is_broker_group);
    release.apply(&brokers)?;
    Assertion::Repairs.label_error(wait_for(&format!("`{REASON}` in `kubectl describe`"), TIMEOUT, || {
        let described =
            capture_stdout(release.testbed.kubectl().args(["-n", &release.namespace, "describe", "pod", &first.name]));
        Ok(String::from_utf8_lossy(&described.unwrap_or_default()).contains(REASON).then_some(()))
    }))?;
    let stopped = release.pod(&first.name)?;
    faults::await_healthy(&release, BROKER_GROUP, others.len())?;
    traffic.await_acknowledgements()?;
    check_status(&release, &stopped)?;
    ensure_stays_out(&release, &stopped)?;
    traffic.await_acknowledgements()?;

    for pod in &others {
        ensure_kept(&release, pod)?;
    }

    // One broker cannot acknowledge a send. Kubernetes 1.37 also gives every unready Pod the new image, so the pause
    // lasts until the revert.
    traffic.max_send_gap = 2 * TIMEOUT;
    traffic.record_fault("kill -9 of the master")?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    others.retain(|pod| pod.name != master.name);
    master.kill();
    ensure_stays_out(&release, &stopped)?;
    let (_, successor) = faults::await_master(&release, BROKER_GROUP)?;
    Assertion::OneMaster.check(successor.name == others[0].name, || format!("{} is elected", successor.name))?;
    ensure_kept(&release, &others[0])?;

    traffic.record_fault("the image is reverted")?;
    release.apply(&release.objects)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&release))?;
    faults::await_full_group(&release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    harness.delete_release(&release)?;
    Ok(fs::remove_dir_all(jars)?)
}

fn ensure_kept(release: &Release, pod: &PodHandle) -> Result<()> {
    let is_kept = release.pod(&pod.name).is_ok_and(|now| now.uid == pod.uid && !now.is_deleted());
    Assertion::Rollout.check(is_kept, || format!("the rollout has also replaced {}", pod.name))
}

fn check_status(release: &Release, pod: &PodHandle) -> Result<()> {
    let shell = Shell::new(&release.testbed, "incompatible", &[])?;
    kubectl_wrapper::install(&release.testbed, &release.namespace, &shell.dir)?;
    let report = shell.run(&format!("PATH=$PWD:$PATH rmq status --live -n {} 2>&1", release.namespace), 1)?;
    let expected = format!("Pod `{}` cannot start without the repair `ReplicationGuard`", pod.name);
    Assertion::Repairs.check(report.contains(&expected), || format!("`rmq status` reports:\n{report}"))
}

/// Copies the jars of RocketMQ 5.5.0 to `target`, with the method renamed.
fn write_incompatible_jars(tools: &Tools, target: &Path, work_dir: &Path) -> Result<()> {
    fs::create_dir_all(target)?;
    for jar in fs::read_dir(tools.rocketmq.get("5.5.0").context("no RocketMQ 5.5.0")?)? {
        let jar = jar?;
        fs::copy(jar.path(), target.join(jar.file_name()))?;
    }
    let [old, new] = METHOD;
    for (jar, class) in CLASSES {
        let (program, jar) = (tools.java_home.join("bin/jar"), target.join(jar));
        let run_jar =
            |mode| capture_stdout(Command::new(&program).arg(mode).arg(&jar).arg(class).current_dir(work_dir));
        run_jar("xf")?;
        let mut bytes = fs::read(work_dir.join(class))?;
        ensure!(bytes.windows(old.len()).any(|name| name == old), "{class} lacks the method");
        while let Some(at) = bytes.windows(old.len()).position(|name| name == old) {
            bytes[at..at + new.len()].copy_from_slice(new);
        }
        fs::write(work_dir.join(class), bytes)?;
        run_jar("uf")?;
        fs::set_permissions(jar, fs::Permissions::from_mode(0o644))?;
    }
    Ok(())
}

/// Fails if the Pod is ready, registered or master, within [`WATCH_TIME`] and at least one whole start attempt.
fn ensure_stays_out(release: &Release, pod: &PodHandle) -> Result<()> {
    let (begin, restarts, address) = (Instant::now(), pod.snapshot().restarts, release.advertised_address(pod)?);
    wait_for("further start of the incompatible broker", TIMEOUT, || {
        // The leader controller may be too busy to respond.
        let master = group_state(release, BROKER_GROUP).unwrap_or_default().master_address;
        Assertion::OneMaster.check(master.as_ref() != Some(&address), || format!("{} is elected", pod.name))?;
        let name_servers = release.with_admin_client(|cluster| Ok(cluster.name_servers().to_vec()))?;
        for routes in name_servers.into_iter().flat_map(Cluster::query_name_server) {
            let group = routes.group(BROKER_GROUP);
            let is_listed = group.brokers.values().chain(&group.unassigned).any(|listed| *listed == address);
            Assertion::NameServers.check(!is_listed, || format!("{} is registered: {routes}", pod.name))?;
        }
        let snapshot = pod.snapshot();
        Assertion::Rollout.check(!snapshot.is_ready, || format!("{} is ready", pod.name))?;
        Ok((begin.elapsed() > WATCH_TIME && snapshot.restarts >= restarts + 2).then_some(()))
    })
}
