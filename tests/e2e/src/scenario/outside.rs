//! An external client that uses the three node addresses keeps working while nodes fail.

use std::time::Duration;

use anyhow::Result;

use super::controllers::{colocate_master, leader_controller};
use super::faults;
use super::harness::{GROUP, Harness};
use super::traffic::{ClientKind, MAX_EXTERNAL_GAP, Traffic};
use super::{Extent, ROCKETMQ_5, Scenario};
use crate::process::{output, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::testbed::NODES;

pub const BY_NAME: Scenario = Scenario {
    name: "outside",
    about: "an external client with hosts entries keeps working while the master's node and then a replica's node are \
            disconnected",
    extent: Extent::All,
    tools: &[],
    run: by_name,
};

pub const WITH_CONTROLLERS: Scenario = BY_NAME
    .with_controllers(
        "master-outside",
        "controller mode on 5.5.0: `outside`, with the leader controller on the master's node",
    )
    .in_long_runs();

pub const REBOOTED: Scenario = Scenario {
    name: "node-rebooted",
    about: "the master's node and then a replica's node lose power; their Pods restart with new addresses",
    extent: Extent::All,
    tools: &[],
    run: rebooted,
};

pub const REBOOTED_WITH_CONTROLLERS: Scenario = REBOOTED.with_controllers(
    "master-rebooted",
    "controller mode on 5.5.0: the node of the master, the leader controller and a name server loses power, then \
         another node",
);

pub const BY_ADDRESS: Scenario = Scenario {
    name: "outside-by-address",
    about: "`outside` with node addresses, without hosts entries or CoreDNS changes",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run: by_address,
};

/// The node port of the first name server in examples/three-nodes.yaml. The next constant is `rmq`'s default.
const BY_NAME_PORT: u16 = 29870;
const BY_ADDRESS_PORT: u16 = 30001;

/// A sysctl that makes dead TCP connections time out after six retransmissions instead of fifteen.
const SHORT_TCP_TIMEOUT: &str = "net.ipv4.tcp_retries2=6";

fn by_name(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    fail_nodes(release, &names(), DISCONNECT, RECONNECT, measured)
}

/// Reboots nodes under load. Their Pods get new addresses, and connections to the old addresses hang without a reset.
/// By default, the kernel times these connections out after 15 minutes; until then a server cannot rejoin its group.
fn rebooted(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    fail_nodes(release, &names(), lose_power, power_on, measured)
}

/// Powers a node off, after reducing the TCP timeout of brokers and name servers to 25 s.
fn lose_power(release: &Release, node: &str) -> Result<()> {
    for pod in release.pods("broker").iter().chain(&release.pods("namesrv")) {
        output(pod.host()?.command("sysctl").args(["-q", "-w", SHORT_TCP_TIMEOUT]))?;
    }
    release.testbed.power_off_node(node)
}

/// Powers a node on, and restarts the controllers so that they reconnect, as docs/modes.md advises.
fn power_on(release: &Release, node: &str) -> Result<()> {
    release.testbed.power_on_node(node)?;
    if !release.pods("controller").is_empty() {
        faults::restart(release, "controller")?;
    }
    Ok(())
}

/// Returns an external client for examples/three-nodes.yaml, with the name servers and brokers in its hosts file.
pub fn names() -> ClientKind {
    let hosts = (0..).zip(NODES).map(|(member, (_, address))| {
        format!("{address}\trocketmq-namesrv-{member}\n{address}\trocketmq-broker-{member}\n")
    });
    ClientKind::Outside { name_servers: name_servers("rocketmq-namesrv-", BY_NAME_PORT), hosts: hosts.collect() }
}

fn by_address(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = harness.install_dedicated("by-address", &["-f", "examples/by-address.yaml"], measured)?;
    let kind = ClientKind::Outside { name_servers: name_servers("", BY_ADDRESS_PORT), hosts: String::new() };
    fail_nodes(&release, &kind, DISCONNECT, RECONNECT, measured)?;
    harness.delete_release(&release)
}

/// Returns the name server list. Name server `i` is exposed on node `i` with its own port, by name or by address.
fn name_servers(prefix: &str, first_port: u16) -> String {
    let server = |(member, (_, address)): (u16, (&str, &str))| {
        let host = if prefix.is_empty() { address.to_owned() } else { format!("{prefix}{member}") };
        format!("{host}:{}", first_port + member)
    };
    (0..).zip(NODES).map(server).collect::<Vec<_>>().join(";")
}

/// The time for the Pods of an unreachable node to be marked unready, which happens after 12 s without a heartbeat.
const UNREADY_TIMEOUT: Duration = Duration::from_mins(1);

/// An operation on a node.
type NodeAction = fn(&Release, &str) -> Result<()>;

const DISCONNECT: NodeAction = |release, node| release.testbed.disconnect_node(node);
const RECONNECT: NodeAction = |release, node| release.testbed.reconnect_node(node);

fn fail_nodes(
    release: &Release,
    kind: &ClientKind,
    fail: NodeAction,
    restore: NodeAction,
    measured: &mut Measurements,
) -> Result<()> {
    if !release.pods("controller").is_empty() {
        colocate_master(release)?;
    }
    let mut traffic = Assertion::OutsideSends.attribute(Traffic::start(release, GROUP, kind))?;
    traffic.max_gap = MAX_EXTERNAL_GAP;
    Assertion::OutsideSends.attribute(traffic.await_progress())?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    traffic.record_fault(&format!("{}, the leader's node, disappears", pod.node))?;
    fail(release, &pod.node)?;
    faults::await_failover(release, GROUP, &leader)?;
    traffic.await_progress()?;
    traffic.record_fault(&format!("{} is back", pod.node))?;
    restore(release, &pod.node)?;
    faults::await_healthy(release, GROUP, 3)?;
    let (_, leader) = faults::leader(release, GROUP)?;
    let follower = release.pods("broker").into_iter().find(|pod| pod.node != leader.node);
    if let Some(follower) = follower {
        traffic.record_fault(&format!("{}, a follower's node, disappears", follower.node))?;
        fail(release, &follower.node)?;
        if !release.pods("controller").is_empty() {
            // Wait for a leader controller. Its quorum needs the controller on the node that was restored earlier.
            leader_controller(release)?;
        }
        traffic.await_progress()?;
        restore(release, &follower.node)?;
    }
    traffic.await_progress()?;
    let (_, leader) = faults::leader(release, GROUP)?;
    traffic
        .record_fault(&format!("the API server no longer hears {}, the leader's node, which works on", leader.node))?;
    release.testbed.kubelet.set_unreachable(&leader.node, true);
    wait_for("Pods that are called not ready", UNREADY_TIMEOUT, || Ok(leader.is_marked_unready().then_some(())))?;
    // Verification reads the messages over new connections, which must work although the Pods are marked unready.
    traffic.verify(measured)?;
    release.testbed.kubelet.set_unreachable(&leader.node, false);
    Ok(())
}
