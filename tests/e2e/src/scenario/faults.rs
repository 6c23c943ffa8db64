//! Injects faults into brokers, and waits for the broker group to recover.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::{Value, json};

use super::controllers::known;
use crate::kubelet::pods::{Ended, Entry};
use crate::process::{output, wait_for};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{Measured, Seconds, Stop};

/// An election takes 6 to 10 s. A two-core machine gets more time.
const ELECTION: Duration = Duration::from_mins(1);

/// The time for a restarted broker to register with every name server. A name server has a new address after a node
/// failure, and a broker reconnects only after the old connection has been idle for 120 s.
const RETURN: Duration = Duration::from_mins(3);

/// Returns the advertised address and the Pod of the master.
pub fn leader(release: &Release, group: &str) -> Result<(String, Arc<Entry>)> {
    let found = release.cluster(|cluster| cluster.wait_for_leader(group, None, ELECTION));
    let leader = Assertion::OneLeader.holds_if(found)?;
    let pod = release.pod_at(&leader)?;
    Ok((leader, pod))
}

/// Waits until a broker other than `former` is master.
pub fn other_leader(release: &Release, group: &str, former: &str) -> Result<String> {
    let found = release.cluster(|cluster| cluster.wait_for_leader(group, Some(former), ELECTION));
    let leader = Assertion::OneLeader.holds_if(found)?;
    say(&format!("{leader} leads after {former}"));
    Ok(leader)
}

/// Kills the master and waits for the failover. The Pod stays down until [`PodHandle::allow_restart`].
pub fn kill_leader(release: &Release, group: &str) -> Result<Arc<Entry>> {
    let (leader, pod) = self::leader(release, group)?;
    say(&format!("kill -9 {}", pod.name));
    pod.hold();
    pod.kill();
    other_leader(release, group, &leader)?;
    Ok(pod)
}

/// Waits until `members` brokers are registered, one of them is master, and, in controller mode, all are in sync.
pub fn whole(release: &Release, group: &str, members: usize) -> Result<()> {
    let found = release.cluster(|cluster| cluster.wait_for_members(group, members, RETURN));
    Assertion::OneLeader.holds_if(found)?;
    if release.pods("controller").is_empty() {
        return Ok(());
    }
    let in_sync = wait_for("members in sync", RETURN, || {
        let group = known(release, group).unwrap_or_default();
        Ok((group.in_sync_replicas.len() >= members).then_some(()))
    });
    Assertion::OneLeader.holds_if(in_sync)
}

/// Waits until every broker has reached the master's current commit log offset.
pub fn caught_up(release: &Release, group: &str) -> Result<()> {
    let behind = release.cluster(|cluster| {
        let members = cluster.wait_for_members(group, 3, RETURN)?;
        let end = |address: &str| -> Result<u64> {
            // A broker that has just started has no statistics yet.
            let table = cluster.runtime(address).unwrap_or_default();
            Ok(table.get("commitLogMaxOffset").and_then(|offset| offset.parse().ok()).unwrap_or_default())
        };
        let leader = end(members.leader().unwrap_or_default())?;
        wait_for(&format!("members at {leader}"), RETURN, || {
            let ends = members.members.values().map(|address| end(address)).collect::<Result<Vec<_>>>()?;
            Ok(ends.iter().all(|end| *end >= leader).then_some(()))
        })
    });
    Assertion::OneLeader.holds_if(behind)
}

/// Returns the UID and restart count of every server Pod.
pub fn lives(release: &Release) -> Vec<(String, u32)> {
    let pods = ["namesrv", "controller", "broker"].iter().flat_map(|part| release.pods(part));
    pods.map(|pod| (pod.uid.clone(), pod.view().restarts)).collect()
}

/// Fails if a Pod in `before` has been replaced or restarted.
pub fn live_on(release: &Release, before: &[(String, u32)]) -> Result<()> {
    let after = lives(release);
    let is_kept = before.iter().all(|life| after.contains(life));
    Assertion::Unchanged.check(is_kept, || format!("servers were restarted: {before:?} were there, {after:?} are"))
}

/// Kills a Pod's containers, and waits until the kubelet has restarted them.
///
/// The restarted broker may win the election that its own crash triggered.
pub fn kill_and_await_restart(release: &Release, pod: &Entry) -> Result<()> {
    let before = pod.view().restarts;
    pod.kill();
    wait_for("restart of the container", Duration::from_mins(1), || {
        release.world.kubelet.check()?;
        Ok((pod.view().restarts > before && pod.view().is_running).then_some(()))
    })
}

/// Like [`stop`], and then waits for the replacement Pod.
pub fn stop_and_await_successor(release: &Release, pod: &Entry, measured: &mut Measured) -> Result<Arc<Entry>> {
    stop(release, pod, &json!({}), measured)?;
    successor(release, pod)
}

/// Deletes a Pod with these options, and checks that the broker exits on SIGTERM and closes its store.
pub fn stop(release: &Release, pod: &Entry, options: &Value, measured: &mut Measured) -> Result<()> {
    let begin = Instant::now();
    release.world.client().delete(&pod.object(), options)?;
    let ended = wait_for("end of the stopped container", Duration::from_secs(150), || {
        release.world.kubelet.check()?;
        Ok(release.world.kubelet.ended(&pod.uid))
    })?;
    note_stop(&ended, begin.elapsed(), measured)
}

/// Performs a rolling restart of a component, and waits until it completes.
///
/// It first waits until all Pods are available, as docs/modes.md advises.
pub fn restart(release: &Release, part: &str) -> Result<()> {
    rolled_out(release, part)?;
    rollout(release, part, &["restart"])?;
    rolled_out(release, part)
}

/// Waits until the rollout of a component is complete.
pub fn rolled_out(release: &Release, part: &str) -> Result<()> {
    rollout(release, part, &["status", "--timeout=400s"])
}

/// Waits until all rollouts are complete, except for the dashboard and the exporter, which cannot run here.
pub fn all_rolled_out(release: &Release) -> Result<()> {
    let mut kubectl = release.world.kubectl();
    kubectl.args(["-n", &release.namespace, "rollout", "status", "--timeout=400s", "statefulset,deployment"]);
    output(kubectl.args(["-l", "app.kubernetes.io/component notin (console,exporter)"])).map(drop)
}

/// Fails unless `kubectl rollout status` blocks for a component, as it must while one of its Pods is down.
pub fn is_waited_for(release: &Release, part: &str) -> Result<()> {
    wait_for("rollout that waits", Duration::from_secs(20), || {
        Ok(rollout(release, part, &["status", "--timeout=5s"]).is_err().then_some(()))
    })
}

fn rollout(release: &Release, part: &str, words: &[&str]) -> Result<()> {
    let statefulset = format!("statefulset/{}-{part}", Release::NAME);
    let mut kubectl = release.world.kubectl();
    output(kubectl.args(["-n", &release.namespace, "rollout"]).args(words).arg(&statefulset)).map(drop)
}

/// Waits until the replacement of a deleted Pod is running.
pub fn successor(release: &Release, stopped: &Entry) -> Result<Arc<Entry>> {
    wait_for("successor of the stopped Pod", RETURN, || {
        let found = release.world.kubelet.pod(&release.namespace, &stopped.name);
        Ok(found.filter(|found| found.uid != stopped.uid && found.view().is_running))
    })
}

/// Records a container's termination, and fails unless it was a clean shutdown on SIGTERM.
fn note_stop(ended: &Ended, took: Duration, measured: &mut Measured) -> Result<()> {
    measured.stops.push(Stop {
        container: format!("{}/{}", ended.pod, ended.container),
        signal: "SIGTERM".to_owned(),
        exit_code: ended.exit_code,
        took: Seconds::from(took),
        has_abort_file: Some(ended.left_abort),
    });
    let is_clean = ended.exit_code == 143 && !ended.left_abort;
    Assertion::CleanStop.check(is_clean, || {
        let abort = if ended.left_abort { "left" } else { "did not leave" };
        format!("{} ended with {} after {took:.1?} and {abort} its abort file", ended.pod, ended.exit_code)
    })
}
