//! Tests which addresses Pods, external clients and the harness can reach, and which source address the server sees.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use anyhow::{Result, ensure};

use super::dial::DialOutcome::{NoRoute, Refused, Timeout};
use super::dial::{TIMEOUT, dial, expected_reply};
use super::fixture::{CLOSED_PORT, Fixture, NODE_IPS, NODE_PORTS, PORT, expect_dial};
use crate::network::{CLUSTER_DNS_IP, GATEWAY_IP, Host};
use crate::process::capture_stdout;

pub fn check_routing(fixture: &Fixture) -> Result<()> {
    check_host_connectivity(fixture)?;
    check_service_routing(fixture)?;
    check_node_port_routing(fixture)?;
    check_local_traffic_policy(fixture)?;
    check_balancing_and_affinity(fixture)?;
    check_internal_addresses_private(fixture)
}

/// Checks direct connections to Pod addresses. The source `None` is the harness, which has the gateway address.
fn check_host_connectivity(fixture: &Fixture) -> Result<()> {
    let Fixture { pod_a, pod_b, .. } = fixture;
    expect_dial("b by its address", Some(pod_a), (pod_b.address(), PORT), &expected_reply(pod_b, pod_a.address()))?;
    expect_dial("a by its address", Some(pod_b), (pod_a.address(), PORT), &expected_reply(pod_a, pod_b.address()))?;
    expect_dial(
        "itself by its address",
        Some(pod_a),
        (pod_a.address(), PORT),
        &expected_reply(pod_a, pod_a.address()),
    )?;
    expect_dial("a by its address", None, (pod_a.address(), PORT), &expected_reply(pod_a, GATEWAY_IP))?;
    expect_dial("a closed port", Some(pod_a), (pod_b.address(), CLOSED_PORT), &Refused)
}

/// Checks connections to cluster IPs. Service `one` has the endpoint `pod_a`, and Service `none` has no endpoint.
fn check_service_routing(fixture: &Fixture) -> Result<()> {
    let Fixture { pod_a, pod_b, .. } = fixture;
    let (service_ip, empty_service_ip) = (fixture.cluster_ip("one")?, fixture.cluster_ip("none")?);
    expect_dial("a Service", Some(pod_b), (service_ip, PORT), &expected_reply(pod_a, pod_b.address()))?;
    // A connection from a Pod to itself is masqueraded, so the server sees the gateway as its source.
    expect_dial("its own Service", Some(pod_a), (service_ip, PORT), &expected_reply(pod_a, GATEWAY_IP))?;
    expect_dial("a Service", None, (service_ip, PORT), &expected_reply(pod_a, GATEWAY_IP))?;
    for source in [Some(pod_b), None] {
        expect_dial("a Service without endpoints", source, (empty_service_ip, PORT), &Refused)?;
        expect_dial("a port that the Service has not", source, (service_ip, CLOSED_PORT), &Refused)?;
        expect_dial("an address that no Service has", source, (Ipv4Addr::new(10, 96, 0, 99), PORT), &Timeout)?;
    }
    Ok(())
}

/// Checks node ports from every source. Service `one` has the endpoint `pod_a`, and Service `none` has no endpoint.
fn check_node_port_routing(fixture: &Fixture) -> Result<()> {
    let [node_port, empty_node_port, ..] = NODE_PORTS;
    // `None` is the test harness. Node ports masquerade every source, so the server sees the gateway address.
    let sources = [Some(&fixture.pod_a), Some(&fixture.pod_b), None, Some(fixture.external_host())];
    for node in NODE_IPS {
        for source in sources {
            expect_dial("a node port", source, (node, node_port), &expected_reply(&fixture.pod_a, GATEWAY_IP))?;
            expect_dial("a node port without endpoints", source, (node, empty_node_port), &Refused)?;
            expect_dial("a node at another port", source, (node, CLOSED_PORT), &Refused)?;
        }
    }
    Ok(())
}

/// Checks `externalTrafficPolicy: Local`: an external client keeps its source address, and reaches the Service only
/// through the endpoint's node. In-cluster clients can use any node.
fn check_local_traffic_policy(fixture: &Fixture) -> Result<()> {
    // The node port of the Service `local`, whose only endpoint, `pod_a`, is on the first node.
    let [_one, _none, node_port, _echo] = NODE_PORTS;
    let (pod_a, pod_b, outside) = (&fixture.pod_a, &fixture.pod_b, fixture.external_host());
    for node in NODE_IPS {
        expect_dial("a local node port", Some(pod_b), (node, node_port), &expected_reply(pod_a, pod_b.address()))?;
        expect_dial("a local node port", None, (node, node_port), &expected_reply(pod_a, GATEWAY_IP))?;
    }
    let direct_reply = expected_reply(pod_a, outside.address());
    expect_dial("a local node port with its endpoint", Some(outside), (NODE_IPS[0], node_port), &direct_reply)?;
    expect_dial("a local node port on another node", Some(outside), (NODE_IPS[1], node_port), &Timeout)
}

/// Checks that Service `two` uses both of its endpoints, and that Service `sticky` keeps a client on one endpoint.
fn check_balancing_and_affinity(fixture: &Fixture) -> Result<()> {
    let Fixture { pod_a, pod_b, .. } = fixture;
    let two = distinct_dial_outcomes(pod_a, fixture.cluster_ip("two")?)?;
    ensure!(two.len() == 2, "of two endpoints these got 40 connections: {two:?}");
    let sticky = distinct_dial_outcomes(pod_b, fixture.cluster_ip("sticky")?)?;
    // Change another Service, to check that session affinity survives an update of the routing rules.
    fixture.apply_endpoint_slice("one", PORT, &[(pod_b, "node1")])?;
    fixture.await_dial_outcome(None, (fixture.cluster_ip("one")?, PORT), |outcome| {
        *outcome == expected_reply(pod_b, GATEWAY_IP)
    })?;
    let later = distinct_dial_outcomes(pod_b, fixture.cluster_ip("sticky")?)?;
    ensure!(sticky.len() == 1 && sticky == later, "one client, many endpoints: {sticky:?}, then {later:?}");
    fixture.apply_endpoint_slice("one", PORT, &[(pod_a, "node1")])?;
    fixture.await_dial_outcome(None, (fixture.cluster_ip("one")?, PORT), |outcome| {
        *outcome == expected_reply(pod_a, GATEWAY_IP)
    })
}

/// Checks that an external client cannot reach in-cluster addresses, even with a route through a node.
fn check_internal_addresses_private(fixture: &Fixture) -> Result<()> {
    let outside = fixture.external_host();
    let internal_addresses = [fixture.pod_a.address(), fixture.cluster_ip("one")?, GATEWAY_IP, CLUSTER_DNS_IP];
    for address in internal_addresses {
        expect_dial("the inside", Some(outside), (address, PORT), &NoRoute)?;
    }
    let [node, _] = NODE_IPS.map(|node| node.to_string());
    capture_stdout(outside.command("ip").args(["route", "add", "default", "via", &node]))?;
    for address in internal_addresses {
        expect_dial("the inside by a route over a node", Some(outside), (address, PORT), &Timeout)?;
    }
    capture_stdout(outside.command("ip").args(["route", "del", "default"])).map(drop)
}

/// Connects 40 times, and returns the distinct results. Each endpoint that replies gives one result.
fn distinct_dial_outcomes(source: &Host, address: Ipv4Addr) -> Result<BTreeSet<String>> {
    (0..40).map(|_| Ok(format!("{:?}", dial(Some(source), (address, PORT), TIMEOUT)?))).collect()
}
