//! An external client that uses the three node addresses keeps working while nodes fail.

use std::time::Duration;

use anyhow::{Context, Result};

use crate::process::{capture_stdout, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::durability::controllers::{colocate_master_with_controller, leader_controller};
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, MAX_EXTERNAL_SEND_GAP, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::testbed::NODES;

pub const BY_NAME: Scenario = Scenario {
    name: "outside",
    description: "an external client with hosts entries keeps working while the master's node and then a replica's node are \
            disconnected",
    tools: &[],
    run: run_with_host_names,
};

pub const WITH_CONTROLLERS: Scenario = BY_NAME.with_controllers(
    "master-outside",
    "controller mode on 5.5.0: `outside`, with the leader controller on the master's node",
);

pub const REBOOTED: Scenario = Scenario {
    name: "node-rebooted",
    description: "the master's node and then a replica's node lose power; their Pods restart with new addresses",
    tools: &[],
    run: run_with_node_reboots,
};

pub const REBOOTED_WITH_CONTROLLERS: Scenario = REBOOTED.with_controllers(
    "master-rebooted",
    "controller mode on 5.5.0: two nodes lose power in turn; the first runs the master, the leader controller and \
     a name server",
);

pub const BY_ADDRESS: Scenario = Scenario {
    name: "outside-by-address",
    description: "`outside` with node addresses, without hosts entries or CoreDNS changes",
    tools: &[ROCKETMQ_5],
    run: run_with_node_addresses,
};

/// The node port of the first name server in examples/three-nodes.yaml.
const THREE_NODES_NAMESRV_PORT: u16 = 29870;
/// The node port that `rmq` gives the first name server by default.
pub const DEFAULT_NAMESRV_NODE_PORT: u16 = 30001;

/// A sysctl that makes dead TCP connections time out after six retransmissions instead of fifteen.
const SHORT_TCP_TIMEOUT_SYSCTL: &str = "net.ipv4.tcp_retries2=6";

/// The longest pause in controller mode when a second node fails, one minute after the first has returned.
const MAX_SECOND_PAUSE_SECONDS: f64 = 20.0;

fn run_with_host_names(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    fail_nodes_under_load(release, &client_with_hosts_file(), DISCONNECT_NODE, RECONNECT_NODE, measured)
}

/// Reboots nodes under load. Their Pods get new addresses, and connections to the old addresses hang without a reset.
/// By default, the kernel times these connections out after 15 minutes; until then a server cannot rejoin its group.
fn run_with_node_reboots(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    fail_nodes_under_load(release, &client_with_hosts_file(), power_off, power_on, measured)?;
    let second = measured.faults.iter().find(|fault| fault.name.contains("follower")).context("no second failure")?;
    let is_in_time = release.pods("controller").is_empty() || second.gap.0 <= MAX_SECOND_PAUSE_SECONDS;
    Assertion::Gap.check(is_in_time, || format!("the second failure paused sends for {:.0} s", second.gap.0))
}

/// Powers a node off. In DLedger mode, it first reduces the TCP timeout of brokers and name servers to 25 s.
fn power_off(release: &Release, node: &str) -> Result<()> {
    if release.pods("controller").is_empty() {
        for pod in release.pods("broker").iter().chain(&release.pods("namesrv")) {
            capture_stdout(pod.host()?.command("sysctl").args(["-q", "-w", SHORT_TCP_TIMEOUT_SYSCTL]))?;
        }
    }
    release.testbed.power_off_node(node)
}

/// Powers a node on. Controllers get a minute to reconnect before the next failure.
fn power_on(release: &Release, node: &str) -> Result<()> {
    release.testbed.power_on_node(node)?;
    if !release.pods("controller").is_empty() {
        std::thread::sleep(Duration::from_mins(1));
    }
    Ok(())
}

/// Returns an external client for examples/three-nodes.yaml, with the name servers and brokers in its hosts file.
pub fn client_with_hosts_file() -> ClientKind {
    let hosts = (0..).zip(NODES).map(|(ordinal, (_, address))| {
        format!("{address}\trocketmq-namesrv-{ordinal}\n{address}\trocketmq-broker-{ordinal}\n")
    });
    ClientKind::External {
        name_servers: name_servers("rocketmq-namesrv-", THREE_NODES_NAMESRV_PORT),
        hosts: hosts.collect(),
    }
}

fn run_with_node_addresses(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = harness.install_dedicated_cluster("by-address", &["-f", "examples/by-address.yaml"], measured)?;
    // With an empty host name prefix, the client reaches the name servers by node address.
    let kind = ClientKind::External { name_servers: name_servers("", DEFAULT_NAMESRV_NODE_PORT), hosts: String::new() };
    fail_nodes_under_load(&release, &kind, DISCONNECT_NODE, RECONNECT_NODE, measured)?;
    harness.delete_release(&release)
}

/// Returns the name servers as `host:port;host:port`. Name server `i` has the port `first_port + i`. Its host is
/// `prefix` followed by `i`, or the address of node `i` if `prefix` is empty.
pub fn name_servers(prefix: &str, first_port: u16) -> String {
    let mut servers = Vec::new();
    for (ordinal, (_, node_address)) in (0_u16..).zip(NODES) {
        let host = if prefix.is_empty() { node_address.to_owned() } else { format!("{prefix}{ordinal}") };
        servers.push(format!("{host}:{}", first_port + ordinal));
    }
    servers.join(";")
}

/// How long to wait until the Pods of an unreachable node are marked unready. That takes 12 s without a heartbeat.
const UNREADY_TIMEOUT: Duration = Duration::from_mins(1);

/// Fails or restores the named node.
type NodeAction = fn(&Release, &str) -> Result<()>;

const DISCONNECT_NODE: NodeAction = |release, node| release.testbed.disconnect_node(node);
const RECONNECT_NODE: NodeAction = |release, node| release.testbed.reconnect_node(node);

/// Fails and restores the master's node, and then a replica's node, while a client sends.
/// Finally disconnects the master's kubelet from the API server, and checks that no message is lost.
fn fail_nodes_under_load(
    release: &Release,
    client_kind: &ClientKind,
    fail: NodeAction,
    restore: NodeAction,
    measured: &mut Measurements,
) -> Result<()> {
    if !release.pods("controller").is_empty() {
        colocate_master_with_controller(release)?;
    }
    let mut traffic = Assertion::ExternalSends.label_error(Traffic::start(release, BROKER_GROUP, client_kind))?;
    traffic.max_send_gap = MAX_EXTERNAL_SEND_GAP;
    Assertion::ExternalSends.label_error(traffic.await_acknowledgements())?;
    let (master_address, first_master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("{}, the leader's node, disappears", first_master.node))?;
    fail(release, &first_master.node)?;
    faults::await_failover(release, BROKER_GROUP, &master_address)?;
    traffic.await_acknowledgements()?;
    traffic.record_fault(&format!("{} is back", first_master.node))?;
    restore(release, &first_master.node)?;
    faults::await_full_group(release)?;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    // The quorums then need the servers on the node that has returned.
    let replica =
        release.pods("broker").into_iter().find(|pod| ![&master.node, &first_master.node].contains(&&pod.node));
    if let Some(replica) = replica {
        traffic.record_fault(&format!("{}, a follower's node, disappears", replica.node))?;
        fail(release, &replica.node)?;
        if !release.pods("controller").is_empty() {
            // Wait for a leader controller. Its quorum needs the controller on the node that was restored earlier.
            leader_controller(release)?;
        }
        traffic.await_acknowledgements()?;
        restore(release, &replica.node)?;
    }
    traffic.await_acknowledgements()?;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    traffic
        .record_fault(&format!("the API server no longer hears {}, the leader's node, which works on", master.node))?;
    release.testbed.kubelet.set_unreachable(&master.node, true);
    wait_for("Pods that are called not ready", UNREADY_TIMEOUT, || Ok(master.is_marked_unready().then_some(())))?;
    // Verification opens new connections to read the messages. They must work although the Pods are marked unready.
    traffic.verify(measured)?;
    release.testbed.kubelet.set_unreachable(&master.node, false);
    Ok(())
}
