//! Checks how connections to a disconnected host, a failed node and a deleted Pod fail, in-cluster and externally.

use anyhow::{Result, ensure};

use super::dial::Answer::{NoRoute, Timeout};
use super::dial::{Connection, SILENCE_TIMEOUT, TIMEOUT, reply_from};
use super::fixture::{CLOSED, ECHO, Fixture, NODE_PORTS, NODES, PORT, expect};
use crate::network::GATEWAY;

pub fn check(fixture: &mut Fixture) -> Result<()> {
    disconnected_host_times_out(fixture)?;
    failed_node_is_unreachable(fixture)?;
    removed_host_has_no_route(fixture)
}

fn disconnected_host_times_out(fixture: &Fixture) -> Result<()> {
    let Fixture { a, b, c, .. } = fixture;
    let mut open = Connection::open(Some(b), (a.address(), ECHO))?;
    a.disconnect()?;
    expect("a host that is cut off", Some(b), (a.address(), PORT), &Timeout)?;
    expect("a host that is cut off", None, (a.address(), PORT), &Timeout)?;
    expect("a host that is cut off, by node port", Some(fixture.outside()), (NODES[0], NODE_PORTS[0]), &Timeout)?;
    expect("anybody, being cut off", Some(a), (b.address(), PORT), &Timeout)?;
    expect("the fabric, being cut off", Some(a), (GATEWAY, CLOSED), &Timeout)?;
    expect("a host that is not", Some(b), (c.address(), PORT), &reply_from(c, b.address()))?;
    ensure!(!open.is_alive(SILENCE_TIMEOUT), "a connection outlives the cut");
    a.reconnect()?;
    a.reconnect()?;
    expect("a mended host", Some(b), (a.address(), PORT), &reply_from(a, b.address()))?;
    expect("anybody, being mended", Some(a), (b.address(), PORT), &reply_from(b, a.address()))?;
    ensure!(open.is_alive(TIMEOUT), "a connection does not come back after the cut");
    Ok(())
}

fn failed_node_is_unreachable(fixture: &Fixture) -> Result<()> {
    let (b, outside) = (Some(&fixture.b), Some(fixture.outside()));
    let [one, .., echo] = NODE_PORTS;
    let mut open = [Connection::open(b, (NODES[0], echo))?, Connection::open(outside, (NODES[0], echo))?];
    ensure!(open.iter_mut().all(|connection| connection.is_alive(TIMEOUT)), "the echo is silent");
    fixture.testbed.network.remove_node_address("node1")?;
    ensure!(!open.iter_mut().any(|connection| connection.is_alive(SILENCE_TIMEOUT)), "a connection outlives its node");
    expect("a lost node", outside, (NODES[0], one), &Timeout)?;
    expect("a lost node", b, (NODES[0], one), &Timeout)?;
    expect("a lost node", None, (NODES[0], one), &NoRoute)?;
    expect("another node", outside, (NODES[1], one), &reply_from(&fixture.a, GATEWAY))?;
    fixture.testbed.network.restore_node_address("node1")?;
    expect("a restored node", outside, (NODES[0], one), &reply_from(&fixture.a, GATEWAY))?;
    expect("a restored node", b, (NODES[0], one), &reply_from(&fixture.a, GATEWAY))
}

fn removed_host_has_no_route(fixture: &mut Fixture) -> Result<()> {
    let fresh = fixture.testbed.network.add_pod("net-c-again")?;
    let address = std::mem::replace(&mut fixture.c, fresh).address();
    expect("a removed host", Some(&fixture.a), (address, PORT), &NoRoute)
}
