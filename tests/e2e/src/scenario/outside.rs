//! An external client that uses the three node addresses keeps working while nodes fail.

use std::time::Duration;

use anyhow::Result;

use super::controllers::{gather, leading};
use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, LONGEST_GAP_OUTSIDE, Traffic};
use super::{Extent, FIVE, Scenario};
use crate::process::{output, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::world::NODES;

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
    tools: &[FIVE],
    run: by_address,
};

/// The first name server node port, in examples/three-nodes.yaml and by default.
const BY_NAME_PORT: u16 = 29870;
const BY_ADDRESS_PORT: u16 = 30001;

/// Six TCP retransmissions instead of fifteen.
const GIVE_UP_EARLY: &str = "net.ipv4.tcp_retries2=6";

fn by_name(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    nodes_disappear(release, &names(), CUT, MEND, measured)
}

/// After a reboot, Pods have new addresses, and connections to the old ones hang without a reset. The kernel times them
/// out after 15 minutes, and until then a server cannot rejoin its group.
fn rebooted(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    nodes_disappear(release, &names(), lose_power, start_again, measured)
}

/// Powers a node off, after reducing the TCP timeout of brokers and name servers to 25 s.
fn lose_power(release: &Release, node: &str) -> Result<()> {
    for pod in release.pods("broker").iter().chain(&release.pods("namesrv")) {
        output(pod.host()?.command("sysctl").args(["-q", "-w", GIVE_UP_EARLY]))?;
    }
    release.world.lose_node(node)
}

/// Powers a node on, and restarts the controllers so that they reconnect, as docs/modes.md advises.
fn start_again(release: &Release, node: &str) -> Result<()> {
    release.world.return_node(node)?;
    if !release.pods("controller").is_empty() {
        faults::restart(release, "controller")?;
    }
    Ok(())
}

/// Returns an external client for examples/three-nodes.yaml, with the name servers and brokers in its hosts file.
pub fn names() -> From {
    let hosts = (0..).zip(NODES).map(|(member, (_, address))| {
        format!("{address}\trocketmq-namesrv-{member}\n{address}\trocketmq-broker-{member}\n")
    });
    From::Outside { name_servers: name_servers("rocketmq-namesrv-", BY_NAME_PORT), hosts: hosts.collect() }
}

fn by_address(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = stage.own("by-address", &["-f", "examples/by-address.yaml"], measured)?;
    let from = From::Outside { name_servers: name_servers("", BY_ADDRESS_PORT), hosts: String::new() };
    nodes_disappear(&release, &from, CUT, MEND, measured)?;
    stage.end(&release)
}

/// Returns the name server list. Name server `i` is exposed on node `i` with its own port, by name or by address.
fn name_servers(prefix: &str, first_port: u16) -> String {
    let one = |(member, (_, address)): (u16, (&str, &str))| {
        let host = if prefix.is_empty() { address.to_owned() } else { format!("{prefix}{member}") };
        format!("{host}:{}", first_port + member)
    };
    (0..).zip(NODES).map(one).collect::<Vec<_>>().join(";")
}

/// Pods are marked unready after their node has sent no heartbeat for 12 s.
const UNHEARD: Duration = Duration::from_mins(1);

/// An operation on a node.
type Change = fn(&Release, &str) -> Result<()>;

const CUT: Change = |release, node| release.world.cut_node(node);
const MEND: Change = |release, node| release.world.mend_node(node);

fn nodes_disappear(release: &Release, from: &From, lose: Change, back: Change, measured: &mut Measured) -> Result<()> {
    if !release.pods("controller").is_empty() {
        gather(release)?;
    }
    let mut traffic = Assertion::OutsideSends.holds_if(Traffic::start(release, GROUP, from))?;
    traffic.longest_gap = LONGEST_GAP_OUTSIDE;
    Assertion::OutsideSends.holds_if(traffic.flows())?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("{}, the leader's node, disappears", pod.node))?;
    lose(release, &pod.node)?;
    faults::other_leader(release, GROUP, &leader)?;
    traffic.flows()?;
    traffic.fault(&format!("{} is back", pod.node))?;
    back(release, &pod.node)?;
    faults::whole(release, GROUP, 3)?;
    let (_, leader) = faults::leader(release, GROUP)?;
    let follower = release.pods("broker").into_iter().find(|pod| pod.node != leader.node);
    if let Some(follower) = follower {
        traffic.fault(&format!("{}, a follower's node, disappears", follower.node))?;
        lose(release, &follower.node)?;
        if !release.pods("controller").is_empty() {
            // The two remaining controllers form a quorum only with the one that has just returned.
            leading(release)?;
        }
        traffic.flows()?;
        back(release, &follower.node)?;
    }
    traffic.flows()?;
    let (_, leader) = faults::leader(release, GROUP)?;
    traffic.fault(&format!("the API server no longer hears {}, the leader's node, which works on", leader.node))?;
    release.world.kubelet.set_silent(&leader.node, true);
    wait_for("Pods that are called not ready", UNHEARD, || Ok(leader.is_called_unready().then_some(())))?;
    // The messages are read back over new connections.
    traffic.settle(measured)?;
    release.world.kubelet.set_silent(&leader.node, false);
    Ok(())
}
