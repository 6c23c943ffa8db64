//! Injects faults into brokers, and waits for the broker group to recover.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::{Value, json};

use crate::kubelet::pods::{PodHandle, Termination};
use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{ContainerStop, Measurements, Seconds};
use crate::rocketmq::cluster::Cluster;
use crate::scenario::durability::controllers::group_state;
use crate::scenario::{harness::BROKER_GROUP, repairs};
use crate::testbed::BROKERS_PER_GROUP;

/// The exit code of a JVM that shuts down on SIGTERM.
pub const SIGTERM_EXIT_CODE: i32 = 143;

/// The time to wait for a master. An election takes 6 to 10 s, but a two-core machine needs more.
const ELECTION_TIMEOUT: Duration = Duration::from_mins(1);

/// The time for a restarted broker to register with every name server. A name server has a new address after a node
/// failure, and a broker reconnects only after the old connection has been idle for 120 s.
const REJOIN_TIMEOUT: Duration = Duration::from_mins(3);

/// Waits until all name servers agree on the master of a broker group. Returns its advertised address and its Pod.
pub fn await_master(release: &Release, group: &str) -> Result<(String, Arc<PodHandle>)> {
    let result = release.with_admin_client(|cluster| cluster.wait_for_master(group, None, ELECTION_TIMEOUT));
    let master_address = Assertion::OneMaster.label_error(result)?;
    let pod = release.pod_advertising(&master_address)?;
    Ok((master_address, pod))
}

/// Waits until a broker other than the one at `former_master` is master, and returns its advertised address.
pub fn await_failover(release: &Release, group: &str, former_master: &str) -> Result<String> {
    let result =
        release.with_admin_client(|cluster| cluster.wait_for_master(group, Some(former_master), ELECTION_TIMEOUT));
    let master_address = Assertion::OneMaster.label_error(result)?;
    log_progress(&format!("{master_address} leads after {former_master}"));
    Ok(master_address)
}

/// Kills the master and waits for the failover. The Pod stays down until [`PodHandle::allow_restart`].
pub fn kill_master(release: &Release, group: &str) -> Result<Arc<PodHandle>> {
    let (master_address, pod) = await_master(release, group)?;
    log_progress(&format!("kill -9 {}", pod.name));
    pod.keep_down()?;
    await_failover(release, group, &master_address)?;
    Ok(pod)
}

/// Waits until `broker_count` brokers are registered and one is master. In controller mode, all must also be in sync.
pub fn await_healthy(release: &Release, group: &str, broker_count: usize) -> Result<()> {
    let outcome = release.with_admin_client(|cluster| cluster.wait_for_brokers(group, broker_count, REJOIN_TIMEOUT));
    Assertion::OneMaster.label_error(outcome)?;
    if release.pods("controller").is_empty() {
        return Ok(());
    }
    let in_sync = wait_for("members in sync", REJOIN_TIMEOUT, || {
        let state = group_state(release, group).unwrap_or_default();
        Ok((state.in_sync_replicas.len() >= broker_count).then_some(()))
    });
    Assertion::OneMaster.label_error(in_sync)
}

/// Waits until the first broker group is healthy with all three brokers.
pub fn await_full_group(release: &Release) -> Result<()> {
    await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)
}

/// Waits until all three brokers of a group have reached the master's current commit log offset.
pub fn await_catch_up(release: &Release, group: &str) -> Result<()> {
    let result = release.with_admin_client(|cluster| {
        let broker_group = cluster.wait_for_brokers(group, BROKERS_PER_GROUP, REJOIN_TIMEOUT)?;
        let max_offset = |address: &str| -> u64 {
            // A broker that has just started has no statistics yet, and counts as being at offset 0.
            let stats = cluster.broker_runtime_stats(address).unwrap_or_default();
            stats.get("commitLogMaxOffset").and_then(|offset| offset.parse().ok()).unwrap_or(0)
        };
        let master_offset = max_offset(broker_group.master().unwrap_or_default());
        wait_for(&format!("members at {master_offset}"), REJOIN_TIMEOUT, || {
            let lagging_count =
                broker_group.brokers.values().filter(|address| max_offset(address) < master_offset).count();
            Ok((lagging_count == 0).then_some(()))
        })
    });
    Assertion::OneMaster.label_error(result)
}

/// Returns the UID and restart count of every server Pod.
pub fn pod_restart_counts(release: &Release) -> Vec<(String, u32)> {
    let pods = ["namesrv", "controller", "broker"].iter().flat_map(|component| release.pods(component));
    pods.map(|pod| (pod.uid.clone(), pod.snapshot().restarts)).collect()
}

/// Fails if a Pod has been replaced or restarted. `before` holds each Pod's UID and earlier restart count.
pub fn ensure_no_restart(release: &Release, before: &[(String, u32)]) -> Result<()> {
    let after = pod_restart_counts(release);
    let is_kept = before.iter().all(|instance| after.contains(instance));
    Assertion::Unchanged.check(is_kept, || format!("servers were restarted: {before:?} were there, {after:?} are"))
}

/// Kills a Pod's containers, and waits until the kubelet has restarted them.
///
/// The restarted broker may win the election that its own crash triggered.
pub fn kill_and_await_restart(release: &Release, pod: &PodHandle) -> Result<()> {
    let before = pod.snapshot().restarts;
    pod.kill();
    wait_for("restart of the container", Duration::from_mins(1), || {
        release.testbed.kubelet.ensure_no_failures()?;
        Ok((pod.snapshot().restarts > before && pod.snapshot().is_running).then_some(()))
    })
}

/// Deletes a broker Pod, checks that the broker shuts down cleanly, and waits for the replacement Pod.
pub fn stop_and_await_replacement(
    release: &Release,
    pod: &PodHandle,
    measured: &mut Measurements,
) -> Result<Arc<PodHandle>> {
    delete_pod_gracefully(release, pod, &json!({}), measured)?;
    await_replacement(release, pod)
}

/// Deletes a Pod with these `DeleteOptions`, and checks that the broker exits on SIGTERM and closes its store.
pub fn delete_pod_gracefully(
    release: &Release,
    pod: &PodHandle,
    options: &Value,
    measured: &mut Measurements,
) -> Result<()> {
    let begin = Instant::now();
    release.testbed.client().delete(&pod.object_reference(), options)?;
    let termination = wait_for("end of the stopped container", Duration::from_secs(150), || {
        release.testbed.kubelet.ensure_no_failures()?;
        Ok(release.testbed.kubelet.last_termination(&pod.uid))
    })?;
    check_and_record_shutdown(&termination, begin.elapsed(), measured)
}

/// Performs a rolling restart of a component, and waits until it completes.
///
/// It first waits until all Pods are available, as docs/guides/restart.md advises.
pub fn rolling_restart(release: &Release, component: &str) -> Result<()> {
    await_rollout(release, component)?;
    kubectl_rollout(release, component, &["restart"])?;
    await_rollout(release, component)
}

/// Starts a rolling restart of the proxies.
pub fn restart_proxies(release: &Release) -> Result<()> {
    kubectl_on_proxies(release, &["rollout", "restart"])
}

pub fn scale_proxies(release: &Release, replicas: usize) -> Result<()> {
    kubectl_on_proxies(release, &["scale", &format!("--replicas={replicas}")])
}

fn kubectl_on_proxies(release: &Release, args: &[&str]) -> Result<()> {
    let deployment = format!("deployment/{}-proxy", Release::DEFAULT_NAME);
    capture_stdout(release.testbed.kubectl().args(["-n", &release.namespace]).args(args).arg(deployment)).map(drop)
}

/// Waits until the rollout of a component is complete.
pub fn await_rollout(release: &Release, component: &str) -> Result<()> {
    kubectl_rollout(release, component, &["status", "--timeout=400s"])
}

/// Waits until all rollouts are complete, except for RocketMQ Dashboard and the exporter, which the testbed cannot run.
pub fn await_all_rollouts(release: &Release) -> Result<()> {
    let mut kubectl = release.testbed.kubectl();
    kubectl.args(["-n", &release.namespace, "rollout", "status", "--timeout=400s", "statefulset,deployment"]);
    capture_stdout(kubectl.args(["-l", "app.kubernetes.io/component notin (console,exporter)"])).map(drop)
}

/// Fails unless `kubectl rollout status` blocks for a component. The command must block while a Pod is down.
pub fn ensure_rollout_blocks(release: &Release, component: &str) -> Result<()> {
    wait_for("rollout that waits", Duration::from_secs(20), || {
        Ok(kubectl_rollout(release, component, &["status", "--timeout=5s"]).is_err().then_some(()))
    })
}

fn kubectl_rollout(release: &Release, component: &str, args: &[&str]) -> Result<()> {
    let statefulset = format!("statefulset/{}-{component}", Release::DEFAULT_NAME);
    let mut kubectl = release.testbed.kubectl();
    capture_stdout(kubectl.args(["-n", &release.namespace, "rollout"]).args(args).arg(&statefulset)).map(drop)
}

/// Waits until the replacement of a deleted Pod is running.
pub fn await_replacement(release: &Release, deleted_pod: &PodHandle) -> Result<Arc<PodHandle>> {
    wait_for("successor of the stopped Pod", REJOIN_TIMEOUT, || {
        let pod = release.testbed.kubelet.pod(&release.namespace, &deleted_pod.name);
        Ok(pod.filter(|pod| pod.uid != deleted_pod.uid && pod.snapshot().is_running))
    })
}

/// Polls every name server during a switchover, and fails if one lists the group without a master.
pub fn ensure_routes_keep_master<T: Send>(
    release: &Release,
    group: &str,
    switchover: impl FnOnce() -> Result<T> + Send,
) -> Result<T> {
    std::thread::scope(|scope| {
        let running = scope.spawn(switchover);
        release.with_admin_client(|cluster| {
            while !running.is_finished() {
                for name_server in cluster.name_servers() {
                    // A busy name server may time out, which is not a route.
                    let Ok(routes) = Cluster::query_name_server(*name_server) else { continue };
                    let has_master = routes.group(group).master().is_some();
                    Assertion::OneMaster.check(has_master, || format!("{name_server} lists no master: {routes}"))?;
                }
                std::thread::sleep(Duration::from_millis(30));
            }
            Ok(())
        })?;
        running.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

/// Fails unless a server of this component has logged the repair as installed. An agent that never loads logs nothing.
pub fn ensure_repair(release: &Release, component: &str, repair: &str) -> Result<()> {
    let count = repairs::count_installations(&release.pod_logs(&format!("{}-{component}", release.name)), repair);
    Assertion::Repairs.check(count > 0, || format!("no {component} has installed the repair {repair}"))
}

/// Fails unless the brokers have the replication guard, the controllers flush, and the replicas have the metadata.
pub fn ensure_replication_guard(release: &Release) -> Result<()> {
    ensure_repair(release, "broker", "ReplicationGuard")?;
    ensure_repair(release, "controller", "FlushedRaftLog")?;
    let logs = release.pod_logs(&format!("{}-broker", Release::DEFAULT_NAME));
    let has_copied = logs.contains("copied topics and offsets") && !logs.contains("can be elected before it has");
    Assertion::Ready.check(has_copied, || "the replicas did not copy their master's metadata".to_owned())
}

/// Records a container's termination, and fails unless it was a clean shutdown on SIGTERM.
pub fn check_and_record_shutdown(termination: &Termination, took: Duration, measured: &mut Measurements) -> Result<()> {
    measured.stops.push(ContainerStop {
        container: format!("{}/{}", termination.pod, termination.container),
        signal: "SIGTERM".to_owned(),
        exit_code: termination.exit_code,
        took: Seconds::from(took),
        has_abort_file: Some(termination.has_abort_file),
    });
    // The broker removes its `abort` file when it has closed its store.
    let is_clean = termination.exit_code == SIGTERM_EXIT_CODE && !termination.has_abort_file;
    Assertion::CleanStop.check(is_clean, || {
        let abort = if termination.has_abort_file { "left" } else { "did not leave" };
        format!("{} ended with {} after {took:.1?} and {abort} its abort file", termination.pod, termination.exit_code)
    })
}
