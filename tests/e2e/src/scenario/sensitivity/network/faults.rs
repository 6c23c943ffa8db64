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
    let mut open_connection = Connection::open(Some(pod_b), (pod_a.address(), ECHO_PORT))?;
    pod_a.disconnect()?;
    expect_dial("a host that is cut off", Some(pod_b), (pod_a.address(), PORT), &Timeout)?;
    // The source `None` is the test harness itself.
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
    ensure!(!open_connection.is_alive(NO_RESPONSE_TIMEOUT), "a connection outlives the cut");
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
    ensure!(open_connection.is_alive(TIMEOUT), "a connection does not come back after the cut");
    Ok(())
}

/// Checks that a failed node's ports are unreachable until the node is restored, while another node's ports work.
fn check_failed_node_unreachable(fixture: &Fixture) -> Result<()> {
    let (pod_b, outside) = (Some(&fixture.pod_b), Some(fixture.external_host()));
    // The node ports of the Services named `one`, whose only endpoint is `pod_a`, and `echo`.
    let [node_port, .., echo_node_port] = NODE_PORTS;
    let echo_server = (NODE_IPS[0], echo_node_port);
    let mut open_connections = [Connection::open(pod_b, echo_server)?, Connection::open(outside, echo_server)?];
    ensure!(open_connections.iter_mut().all(|connection| connection.is_alive(TIMEOUT)), "the echo is silent");
    fixture.testbed.network.remove_node_address("node1")?;
    ensure!(
        !open_connections.iter_mut().any(|connection| connection.is_alive(NO_RESPONSE_TIMEOUT)),
        "a connection outlives its node"
    );
    expect_dial("a lost node", outside, (NODE_IPS[0], node_port), &Timeout)?;
    expect_dial("a lost node", pod_b, (NODE_IPS[0], node_port), &Timeout)?;
    // The source `None` is the harness itself, which has no route to the removed address.
    expect_dial("a lost node", None, (NODE_IPS[0], node_port), &NoRoute)?;
    expect_dial("another node", outside, (NODE_IPS[1], node_port), &expected_reply(&fixture.pod_a, GATEWAY_IP))?;
    fixture.testbed.network.restore_node_address("node1")?;
    expect_dial("a restored node", outside, (NODE_IPS[0], node_port), &expected_reply(&fixture.pod_a, GATEWAY_IP))?;
    expect_dial("a restored node", pod_b, (NODE_IPS[0], node_port), &expected_reply(&fixture.pod_a, GATEWAY_IP))
}

/// Replaces `pod_c`, and checks that its old address has no route. Dropping a `Host` removes it from the network.
fn check_removed_host_unroutable(fixture: &mut Fixture) -> Result<()> {
    let replacement = fixture.testbed.network.add_pod("net-c-again")?;
    let old_address = std::mem::replace(&mut fixture.pod_c, replacement).address();
    expect_dial("a removed host", Some(&fixture.pod_a), (old_address, PORT), &NoRoute)
}
