//! Network partitions in which replicas could trigger a failover while producers still send to the old master.
//!
//! A demoted master acknowledges messages that still await replication, although the new master does not have them.

use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use super::controllers::{colocate_master_with_controller, ensure_no_election, group_state};
use crate::kubelet::pods::PodHandle;
use crate::network::Host;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, MAX_SEND_GAP, MIN_MESSAGES, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const NAME_SERVER_PARTITION: Scenario = Scenario {
    name: "master-partitioned",
    description: "controller mode on 5.5.0: the master is partitioned from its replicas and first name server; no early \
            election, no lost message",
    tools: &[ROCKETMQ_5],
    run: partition_from_name_server,
};

pub const BRIEF_PARTITION: Scenario = Scenario {
    name: "node-cut-briefly",
    description: "controller mode on 5.5.0: the node of the master and the leader controller is disconnected for 4 to 5 s; \
            no message is lost",
    run: partition_node_briefly,
    ..NAME_SERVER_PARTITION
};

pub const PARTITION_UNTIL_FAILOVER: Scenario = Scenario {
    name: "master-returns",
    description: "controller mode on 5.5.0: the master is isolated with a producer, and returns just after the failover; no \
            message is lost",
    run: partition_until_failover,
    ..NAME_SERVER_PARTITION
};

/// How long a partition lasts: enough for the replicas to consider the master failed, but not for the controllers.
const PARTITION_TIME: Duration = Duration::from_secs(8);

/// Partition lengths around two timeouts: replicas consider a silent master failed after 3 to 4 s, and close their
/// replication connection to it after 5 s.
const BRIEF_PARTITION_TIMES: [Duration; 3] =
    [Duration::from_secs(4), Duration::from_millis(4500), Duration::from_secs(5)];

/// How long to wait after a partition heals. A replica can still request an election that it chose to start during the
/// partition.
const SETTLE_TIME: Duration = Duration::from_secs(15);

/// How often a scenario repeats its partition.
const ROUNDS: usize = 2;

/// The number of producers in each of the two client Pods.
const PRODUCERS_PER_CLIENT: usize = 3;

/// Partitions the master from its replicas and the first name server, and checks that no election follows.
fn partition_from_name_server(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let clients = PartitionClients::connect(harness.shared_cluster(measured)?)?;
    let release = clients.release;
    for _ in 0..ROUNDS {
        clients.inject_under_load("the master loses its replicas and first name server", measured, |master| {
            let epoch = group_state(release, BROKER_GROUP)?.master_epoch;
            let replicas = release.pods("broker").into_iter().filter(|pod| pod.uid != master.uid);
            let first_name_server = release.pods("namesrv").into_iter().take(1);
            let unreachable = network_hosts(replicas.chain(first_name_server))?;
            with_partition(&[master.host()?], &unreachable, || {
                sleep(PARTITION_TIME);
                ensure_no_election(release, epoch, "although the master reached the controllers and two name servers")
            })
        })?;
    }
    Ok(())
}

/// Briefly isolates the node of the master and the leader controller, and checks that no acknowledged message is lost.
fn partition_node_briefly(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let clients = PartitionClients::connect(harness.shared_cluster(measured)?)?;
    for partition_time in BRIEF_PARTITION_TIMES {
        colocate_master_with_controller(clients.release)?;
        let fault_name = format!("the master's node is cut off for {partition_time:?}");
        clients.inject_under_load(&fault_name, measured, |master| {
            let wait = || {
                sleep(partition_time);
                Ok(())
            };
            clients.with_pods_isolated(|pod| pod.node == master.node, wait)
        })?;
    }
    Ok(())
}

/// Isolates the master until the controllers elect another one, and checks that no acknowledged message is lost.
fn partition_until_failover(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let clients = PartitionClients::connect(harness.shared_cluster(measured)?)?;
    let epoch = || group_state(clients.release, BROKER_GROUP).map(|group| group.master_epoch);
    for _ in 0..ROUNDS {
        clients.inject_under_load("the master is cut off until the failover", measured, |master| {
            let initial_epoch = epoch()?;
            let await_failover = || {
                let result = wait_for("failover", MAX_SEND_GAP, || Ok((epoch()? > initial_epoch).then_some(())));
                Assertion::OneMaster.label_error(result)
            };
            clients.with_pods_isolated(|pod| pod.uid == master.uid, await_failover)
        })?;
    }
    Ok(())
}

/// Two client Pods, one on each side of a partition.
struct PartitionClients<'a> {
    release: &'a Release,
    /// The client that cannot reach the isolated Pods. It follows a failover within a second.
    remote: Traffic<'a>,
    /// The client that stays connected to the old master. It keeps its stale route for up to 30 s.
    local: Traffic<'a>,
}

impl<'a> PartitionClients<'a> {
    fn connect(release: &'a Release) -> Result<Self> {
        let remote = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
        let local = Traffic::connect_to_topic(release, remote.topic(), &ClientKind::with_defaults(release)?)?;
        // Warm up both JVMs now, so that neither loads the client library while the other's producers use the CPU.
        remote.await_first_message()?;
        local.await_first_message()?;
        Ok(Self { release, remote, local })
    }

    /// Runs `fault` on the master's Pod while both clients send without pause. Then reads every acknowledged message
    /// back.
    fn inject_under_load(
        &self,
        name: &str,
        measured: &mut Measurements,
        fault: impl FnOnce(&PodHandle) -> Result<()>,
    ) -> Result<()> {
        let release = self.release;
        let loads = [
            (&self.remote, self.remote.start_load(BROKER_GROUP, PRODUCERS_PER_CLIENT)?),
            (&self.local, self.local.start_load(BROKER_GROUP, PRODUCERS_PER_CLIENT)?),
        ];
        let await_acknowledgements = || {
            loads.iter().try_for_each(|(client, topics)| {
                let progress =
                    client.driver().wait_for_acknowledged(&topics[0], SystemTime::now(), MIN_MESSAGES, MAX_SEND_GAP);
                Assertion::Gap.label_error(progress).map(drop)
            })
        };
        await_acknowledgements()?;
        let initial_epoch = group_state(release, BROKER_GROUP)?.master_epoch;
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        log_progress(name);
        // Report a failure of `fault` only at the end, together with any message loss.
        let fault_result = fault(&master);
        sleep(SETTLE_TIME);
        faults::await_full_group(release)?;
        await_acknowledgements()?;
        // Each election increments the master epoch.
        let elections = group_state(release, BROKER_GROUP)?.master_epoch - initial_epoch;
        measured.notes.push(format!("{name}: {elections} elections"));
        let audits = loads.iter().map(|(client, topics)| client.stop_and_verify_load(topics).map(drop));
        assertion::combine_checks(audits.chain([fault_result])).context(name.to_owned())
    }

    /// Partitions some Pods from the other Pods and from the remote client, while `action` runs.
    fn with_pods_isolated(
        &self,
        is_isolated: impl Fn(&PodHandle) -> bool,
        action: impl FnOnce() -> Result<()>,
    ) -> Result<()> {
        let servers =
            ["broker", "controller", "namesrv"].into_iter().flat_map(|component| self.release.pods(component));
        let (isolated, others): (Vec<_>, Vec<_>) = servers.partition(|pod| is_isolated(pod));
        let isolated_hosts = network_hosts(isolated)?;
        let mut other_hosts = network_hosts(others)?;
        other_hosts.push(self.remote.host()?);
        with_partition(&isolated_hosts, &other_hosts, action)
    }
}

fn network_hosts(pods: impl IntoIterator<Item = Arc<PodHandle>>) -> Result<Vec<Arc<Host>>> {
    pods.into_iter().map(|pod| pod.host()).collect()
}

/// Drops all packets between two sets of hosts, for as long as `action` runs.
fn with_partition(isolated: &[Arc<Host>], peers: &[Arc<Host>], action: impl FnOnce() -> Result<()>) -> Result<()> {
    isolated.iter().try_for_each(|host| host.partition_from(peers))?;
    let result = action();
    isolated.iter().try_for_each(|host| host.heal_partition(peers))?;
    result
}
