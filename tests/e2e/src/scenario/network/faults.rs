//! Checks how in-cluster and external connections fail if the target is a disconnected host, a failed node or a deleted
//! Pod.

use anyhow::{Result, ensure};

use super::dial::DialOutcome::{NoRoute, Timeout};
use super::dial::{Connection, NO_RESPONSE_TIMEOUT, TIMEOUT, expected_reply};
use super::fixture::{CLOSED_PORT, ECHO_PORT, Fixture, NODE_IPS, NODE_PORTS, PORT, expect_dial};
use crate::network::GATEWAY_IP;

pub fn check_network_faults(fixture: &mut Fixture) -> Result<()> {
    check_disconnected_host(fixture)?;
    check_failed_node_unreachable(fixture)?;
    check_removed_host_unroutable(fixture)
}

/// Checks that connections to and from a disconnected host time out, and that they work again once it reconnects.
fn check_disconnected_host(fixture: &Fixture) -> Result<()> {
    let Fixture { pod_a, pod_b, pod_c, .. } = fixture;
    let mut open = Connection::open(Some(pod_b), (pod_a.address(), ECHO_PORT))?;
    pod_a.disconnect()?;
    expect_dial("a host that is cut off", Some(pod_b), (pod_a.address(), PORT), &Timeout)?;
    expect_dial("a host that is cut off", None, (pod_a.address(), PORT), &Timeout)?;
    expect_dial(
        "a host that is cut off, by node port",
        Some(fixture.external_host()),
        (NODE_IPS[0], NODE_PORTS[0]),
        &Timeout,
    )?;
    expect_dial("anybody, being cut off", Some(pod_a), (pod_b.address(), PORT), &Timeout)?;
    expect_dial("the fabric, being cut off", Some(pod_a), (GATEWAY_IP, CLOSED_PORT), &Timeout)?;
    expect_dial("a host that is not", Some(pod_b), (pod_c.address(), PORT), &expected_reply(pod_c, pod_b.address()))?;
    ensure!(!open.is_alive(NO_RESPONSE_TIMEOUT), "a connection outlives the cut");
    pod_a.reconnect()?;
    // Reconnecting a connected host must be harmless.
    pod_a.reconnect()?;
    expect_dial("a mended host", Some(pod_b), (pod_a.address(), PORT), &expected_reply(pod_a, pod_b.address()))?;
    expect_dial(
        "anybody, being mended",
        Some(pod_a),
        (pod_b.address(), PORT),
        &expected_reply(pod_b, pod_a.address()),
    )?;
    ensure!(open.is_alive(TIMEOUT), "a connection does not come back after the cut");
    Ok(())
}

/// Checks that a failed node's ports are unreachable until the node is restored, while another node's ports work.
fn check_failed_node_unreachable(fixture: &Fixture) -> Result<()> {
    let (pod_b, outside) = (Some(&fixture.pod_b), Some(fixture.external_host()));
    // The node ports of the Services named `one` and `echo`.
    let [one, .., echo] = NODE_PORTS;
    let mut open = [Connection::open(pod_b, (NODE_IPS[0], echo))?, Connection::open(outside, (NODE_IPS[0], echo))?];
    ensure!(open.iter_mut().all(|connection| connection.is_alive(TIMEOUT)), "the echo is silent");
    fixture.testbed.network.remove_node_address("node1")?;
    ensure!(
        !open.iter_mut().any(|connection| connection.is_alive(NO_RESPONSE_TIMEOUT)),
        "a connection outlives its node"
    );
    expect_dial("a lost node", outside, (NODE_IPS[0], one), &Timeout)?;
    expect_dial("a lost node", pod_b, (NODE_IPS[0], one), &Timeout)?;
    expect_dial("a lost node", None, (NODE_IPS[0], one), &NoRoute)?;
    expect_dial("another node", outside, (NODE_IPS[1], one), &expected_reply(&fixture.pod_a, GATEWAY_IP))?;
    fixture.testbed.network.restore_node_address("node1")?;
    expect_dial("a restored node", outside, (NODE_IPS[0], one), &expected_reply(&fixture.pod_a, GATEWAY_IP))?;
    expect_dial("a restored node", pod_b, (NODE_IPS[0], one), &expected_reply(&fixture.pod_a, GATEWAY_IP))
}

/// Replaces `pod_c`, which removes its host, and checks that the old address has no route.
fn check_removed_host_unroutable(fixture: &mut Fixture) -> Result<()> {
    let fresh = fixture.testbed.network.add_pod("net-c-again")?;
    let address = std::mem::replace(&mut fixture.pod_c, fresh).address();
    expect_dial("a removed host", Some(&fixture.pod_a), (address, PORT), &NoRoute)
}
