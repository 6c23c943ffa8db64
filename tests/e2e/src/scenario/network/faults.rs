//! Checks how connections to a disconnected host, a failed node and a deleted Pod fail, in-cluster and externally.

use anyhow::{Result, ensure};

use super::dial::DialOutcome::{NoRoute, Timeout};
use super::dial::{Connection, NO_RESPONSE_TIMEOUT, TIMEOUT, expected_reply};
use super::fixture::{CLOSED_PORT, ECHO_PORT, Fixture, NODE_IPS, NODE_PORTS, PORT, expect_dial};
use crate::network::GATEWAY;

pub fn check(fixture: &mut Fixture) -> Result<()> {
    check_disconnected_host(fixture)?;
    check_failed_node_unreachable(fixture)?;
    check_removed_host_unroutable(fixture)
}

fn check_disconnected_host(fixture: &Fixture) -> Result<()> {
    let Fixture { a, b, c, .. } = fixture;
    let mut open = Connection::open(Some(b), (a.address(), ECHO_PORT))?;
    a.disconnect()?;
    expect_dial("a host that is cut off", Some(b), (a.address(), PORT), &Timeout)?;
    expect_dial("a host that is cut off", None, (a.address(), PORT), &Timeout)?;
    expect_dial(
        "a host that is cut off, by node port",
        Some(fixture.external_host()),
        (NODE_IPS[0], NODE_PORTS[0]),
        &Timeout,
    )?;
    expect_dial("anybody, being cut off", Some(a), (b.address(), PORT), &Timeout)?;
    expect_dial("the fabric, being cut off", Some(a), (GATEWAY, CLOSED_PORT), &Timeout)?;
    expect_dial("a host that is not", Some(b), (c.address(), PORT), &expected_reply(c, b.address()))?;
    ensure!(!open.is_alive(NO_RESPONSE_TIMEOUT), "a connection outlives the cut");
    a.reconnect()?;
    a.reconnect()?;
    expect_dial("a mended host", Some(b), (a.address(), PORT), &expected_reply(a, b.address()))?;
    expect_dial("anybody, being mended", Some(a), (b.address(), PORT), &expected_reply(b, a.address()))?;
    ensure!(open.is_alive(TIMEOUT), "a connection does not come back after the cut");
    Ok(())
}

fn check_failed_node_unreachable(fixture: &Fixture) -> Result<()> {
    let (b, outside) = (Some(&fixture.b), Some(fixture.external_host()));
    let [one, .., echo] = NODE_PORTS;
    let mut open = [Connection::open(b, (NODE_IPS[0], echo))?, Connection::open(outside, (NODE_IPS[0], echo))?];
    ensure!(open.iter_mut().all(|connection| connection.is_alive(TIMEOUT)), "the echo is silent");
    fixture.testbed.network.remove_node_address("node1")?;
    ensure!(
        !open.iter_mut().any(|connection| connection.is_alive(NO_RESPONSE_TIMEOUT)),
        "a connection outlives its node"
    );
    expect_dial("a lost node", outside, (NODE_IPS[0], one), &Timeout)?;
    expect_dial("a lost node", b, (NODE_IPS[0], one), &Timeout)?;
    expect_dial("a lost node", None, (NODE_IPS[0], one), &NoRoute)?;
    expect_dial("another node", outside, (NODE_IPS[1], one), &expected_reply(&fixture.a, GATEWAY))?;
    fixture.testbed.network.restore_node_address("node1")?;
    expect_dial("a restored node", outside, (NODE_IPS[0], one), &expected_reply(&fixture.a, GATEWAY))?;
    expect_dial("a restored node", b, (NODE_IPS[0], one), &expected_reply(&fixture.a, GATEWAY))
}

fn check_removed_host_unroutable(fixture: &mut Fixture) -> Result<()> {
    let fresh = fixture.testbed.network.add_pod("net-c-again")?;
    let address = std::mem::replace(&mut fixture.c, fresh).address();
    expect_dial("a removed host", Some(&fixture.a), (address, PORT), &NoRoute)
}
