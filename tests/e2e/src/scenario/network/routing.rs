//! Tests which addresses Pods, external clients and the harness can reach, and which source address the server sees.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use anyhow::{Result, ensure};

use super::dial::Answer::{NoRoute, Refused, Timeout};
use super::dial::{TIMEOUT, dial, reply_from};
use super::fixture::{CLOSED, Fixture, NODE_PORTS, NODES, PORT, expect};
use crate::network::{DNS, GATEWAY, Host};
use crate::process::output;

pub fn check(fixture: &Fixture) -> Result<()> {
    hosts_reach_each_other(fixture)?;
    services_reach_endpoints(fixture)?;
    node_ports_reach_endpoints(fixture)?;
    local_traffic_policy(fixture)?;
    balancing_and_affinity(fixture)?;
    internal_addresses_are_private(fixture)
}

fn hosts_reach_each_other(fixture: &Fixture) -> Result<()> {
    let Fixture { a, b, .. } = fixture;
    expect("b by its address", Some(a), (b.address(), PORT), &reply_from(b, a.address()))?;
    expect("a by its address", Some(b), (a.address(), PORT), &reply_from(a, b.address()))?;
    expect("itself by its address", Some(a), (a.address(), PORT), &reply_from(a, a.address()))?;
    expect("a by its address", None, (a.address(), PORT), &reply_from(a, GATEWAY))?;
    expect("a closed port", Some(a), (b.address(), CLOSED), &Refused)
}

fn services_reach_endpoints(fixture: &Fixture) -> Result<()> {
    let Fixture { a, b, .. } = fixture;
    let (one, none) = (fixture.service("one")?, fixture.service("none")?);
    expect("a Service", Some(b), (one, PORT), &reply_from(a, b.address()))?;
    expect("its own Service", Some(a), (one, PORT), &reply_from(a, GATEWAY))?;
    expect("a Service", None, (one, PORT), &reply_from(a, GATEWAY))?;
    for from in [Some(b), None] {
        expect("a Service without endpoints", from, (none, PORT), &Refused)?;
        expect("a port that the Service has not", from, (one, CLOSED), &Refused)?;
        expect("an address that no Service has", from, (Ipv4Addr::new(10, 96, 0, 99), PORT), &Timeout)?;
    }
    Ok(())
}

fn node_ports_reach_endpoints(fixture: &Fixture) -> Result<()> {
    let [one, none, ..] = NODE_PORTS;
    let origins = [Some(&fixture.a), Some(&fixture.b), None, Some(fixture.outside())];
    for (node, from) in NODES.iter().flat_map(|node| origins.map(|from| (*node, from))) {
        expect("a node port", from, (node, one), &reply_from(&fixture.a, GATEWAY))?;
        expect("a node port without endpoints", from, (node, none), &Refused)?;
        expect("a node at another port", from, (node, CLOSED), &Refused)?;
    }
    Ok(())
}

fn local_traffic_policy(fixture: &Fixture) -> Result<()> {
    let [.., local, _] = NODE_PORTS;
    let (a, b, outside) = (&fixture.a, &fixture.b, fixture.outside());
    for node in NODES {
        expect("a local node port", Some(b), (node, local), &reply_from(a, b.address()))?;
        expect("a local node port", None, (node, local), &reply_from(a, GATEWAY))?;
    }
    let own = reply_from(a, outside.address());
    expect("a local node port with its endpoint", Some(outside), (NODES[0], local), &own)?;
    expect("a local node port on another node", Some(outside), (NODES[1], local), &Timeout)
}

fn balancing_and_affinity(fixture: &Fixture) -> Result<()> {
    let Fixture { a, b, .. } = fixture;
    let two = distinct_answers(a, fixture.service("two")?)?;
    ensure!(two.len() == 2, "of two endpoints these got 40 connections: {two:?}");
    let sticky = distinct_answers(b, fixture.service("sticky")?)?;
    fixture.set("one", PORT, &[(b, "node1")])?;
    fixture.await_answer(None, (fixture.service("one")?, PORT), |answer| *answer == reply_from(b, GATEWAY))?;
    let later = distinct_answers(b, fixture.service("sticky")?)?;
    ensure!(sticky.len() == 1 && sticky == later, "one client, many endpoints: {sticky:?}, then {later:?}");
    fixture.set("one", PORT, &[(a, "node1")])?;
    fixture.await_answer(None, (fixture.service("one")?, PORT), |answer| *answer == reply_from(a, GATEWAY))
}

fn internal_addresses_are_private(fixture: &Fixture) -> Result<()> {
    let outside = fixture.outside();
    let inside = [fixture.a.address(), fixture.service("one")?, GATEWAY, DNS];
    for address in inside {
        expect("the inside", Some(outside), (address, PORT), &NoRoute)?;
    }
    let [node, _] = NODES.map(|node| node.to_string());
    output(outside.command("ip").args(["route", "add", "default", "via", &node]))?;
    for address in inside {
        expect("the inside by a route over a node", Some(outside), (address, PORT), &Timeout)?;
    }
    output(outside.command("ip").args(["route", "del", "default"])).map(drop)
}

/// Returns the distinct results of 40 connections.
fn distinct_answers(from: &Host, address: Ipv4Addr) -> Result<BTreeSet<String>> {
    (0..40).map(|_| Ok(format!("{:?}", dial(Some(from), (address, PORT), TIMEOUT)?))).collect()
}
