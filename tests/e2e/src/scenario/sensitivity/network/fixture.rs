//! The fixture of the network tests: three simulated Pod hosts, and Services that have these hosts as endpoints.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::dial::{self, DialOutcome, NO_RESPONSE_TIMEOUT, TIMEOUT, dial};
use crate::network::Host;
use crate::process::wait_for;
use crate::testbed::Testbed;

pub const NAMESPACE: &str = "network";

/// The port on which every host replies with its name.
pub const PORT: u16 = 9876;

/// The port of the echo server on `pod_a`.
pub const ECHO_PORT: u16 = 7;

/// A port on which no server listens.
pub const CLOSED_PORT: u16 = 1;

/// The IP addresses of `node1` and `node2`.
pub const NODE_IPS: [Ipv4Addr; 2] = [Ipv4Addr::new(192, 168, 1, 176), Ipv4Addr::new(192, 168, 1, 177)];

/// The node ports of four test Services, in this order: `one` (one endpoint), `none` (no endpoint), `local`
/// (`externalTrafficPolicy: Local`) and `echo` (the echo server).
pub const NODE_PORTS: [u16; 4] = [30901, 30902, 30903, 30904];

/// The hosts and the cluster IPs of their Services.
pub struct Fixture<'a> {
    pub testbed: &'a Testbed,
    /// A simulated Pod on `node1`, which also runs the echo server.
    pub pod_a: Host,
    /// A second simulated Pod on `node1`.
    pub pod_b: Host,
    /// A simulated Pod on `node2`.
    pub pod_c: Host,
    /// The cluster IP of each Service, by Service name.
    cluster_ips: BTreeMap<String, Ipv4Addr>,
}

impl<'a> Fixture<'a> {
    /// Creates the three hosts with their servers, and the Services with their endpoints.
    pub fn new(testbed: &'a Testbed) -> Result<Self> {
        let pod_a = testbed.network.add_pod("net-a")?;
        let pod_b = testbed.network.add_pod("net-b")?;
        let pod_c = testbed.network.add_pod("net-c")?;
        for host in [&pod_a, &pod_b, &pod_c] {
            dial::start_identity_server(host, PORT)?;
        }
        dial::start_echo_server(&pod_a, ECHO_PORT)?;
        testbed.create_namespace(NAMESPACE)?;
        let mut fixture = Self { testbed, pod_a, pod_b, pod_c, cluster_ips: BTreeMap::new() };
        for service in service_manifests() {
            let created = testbed.client().apply(&service)?;
            let name = created["metadata"]["name"].as_str().unwrap_or_default().to_owned();
            // A headless Service has the `clusterIP` value `None`, which does not parse.
            if let Ok(address) = created["spec"]["clusterIP"].as_str().unwrap_or_default().parse() {
                fixture.cluster_ips.insert(name, address);
            }
        }
        fixture.set_endpoints()?;
        // Wait until the Service `echo` is routed. Its routing rule is the last one that the tests need.
        // The echo server never sends first, so a routed connection times out instead of being refused.
        fixture.await_dial_outcome(None, (fixture.cluster_ip("echo")?, PORT), |outcome| {
            *outcome == DialOutcome::Timeout
        })?;
        Ok(fixture)
    }

    /// Sets the initial endpoints of the test Services, such as `one` and `two`. The Service named `none` gets none.
    fn set_endpoints(&self) -> Result<()> {
        let (pod_a, pod_b, pod_c) = ((&self.pod_a, "node1"), (&self.pod_b, "node1"), (&self.pod_c, "node2"));
        self.apply_endpoint_slice("one", PORT, &[pod_a])?;
        self.apply_endpoint_slice("two", PORT, &[pod_b, pod_c])?;
        self.apply_endpoint_slice("local", PORT, &[pod_a])?;
        self.apply_endpoint_slice("sticky", PORT, &[pod_a, pod_b, pod_c])?;
        self.apply_endpoint_slice("headless", PORT, &[pod_a, pod_b])?;
        self.apply_endpoint_slice("echo", ECHO_PORT, &[pod_a])
    }

    /// Makes these hosts the endpoints of a Service.
    ///
    /// Each host is paired with the name of its node.
    pub fn apply_endpoint_slice(&self, service: &str, port: u16, hosts: &[(&Host, &str)]) -> Result<()> {
        let endpoint = |(host, node): &(&Host, &str)| {
            let address = host.address();
            json!({"addresses": [address], "nodeName": node, "hostname": host.name()})
        };
        let labels = json!({"kubernetes.io/service-name": service, "endpointslice.kubernetes.io/managed-by": "e2e"});
        let slice = json!({
            "apiVersion": "discovery.k8s.io/v1",
            "kind": "EndpointSlice",
            "metadata": {"namespace": NAMESPACE, "name": service, "labels": labels},
            "addressType": "IPv4",
            "ports": [{"name": "p", "port": port, "protocol": "TCP"}],
            "endpoints": hosts.iter().map(endpoint).collect::<Vec<_>>(),
        });
        self.testbed.client().apply(&slice).map(drop)
    }

    /// Returns the cluster IP of a Service.
    pub fn cluster_ip(&self, name: &str) -> Result<Ipv4Addr> {
        self.cluster_ips.get(name).copied().with_context(|| format!("Service {name} has no address"))
    }

    /// Returns the external client's host.
    pub fn external_host(&self) -> &Host {
        self.testbed.network.external_client()
    }

    /// Waits until a connection from a host, or from the harness if `source` is `None`, has the expected result.
    pub fn await_dial_outcome(
        &self,
        source: Option<&Host>,
        target: (Ipv4Addr, u16),
        expected: impl Fn(&DialOutcome) -> bool,
    ) -> Result<()> {
        let mut last = None;
        let result = wait_for("such answer", Duration::from_secs(10), || {
            self.testbed.ensure_healthy()?;
            let outcome = dial(source, target, NO_RESPONSE_TIMEOUT)?;
            let is_expected = expected(&outcome);
            last = Some(outcome);
            Ok(is_expected.then_some(()))
        });
        result.with_context(|| format!("{target:?} says {last:?}"))
    }
}

/// Connects from a host, or from the harness if `source` is `None`, and fails unless the result is `expected`.
pub fn expect_dial(
    description: &str,
    source: Option<&Host>,
    (address, port): (Ipv4Addr, u16),
    expected: &DialOutcome,
) -> Result<()> {
    let timeout = if *expected == DialOutcome::Timeout { NO_RESPONSE_TIMEOUT } else { TIMEOUT };
    let actual = dial(source, (address, port), timeout)?;
    let origin = source.map_or("the fabric", Host::name);
    ensure!(
        actual == *expected,
        "{origin} dials {description}, {address}:{port}: expected {expected:?}, got {actual:?}"
    );
    Ok(())
}

/// Returns the test Services. `none`, `one` and `two` are named after their number of endpoints.
fn service_manifests() -> Vec<Value> {
    let [one, none, local, echo] = NODE_PORTS;
    let node_port_spec = |node_port: u16| json!({"type": "NodePort", "ports": [{"nodePort": node_port}]});
    let specs = [
        ("one", node_port_spec(one)),
        ("none", node_port_spec(none)),
        ("local", node_port_spec(local)),
        ("echo", node_port_spec(echo)),
        ("two", json!({"ports": [{}]})),
        ("sticky", json!({"ports": [{}], "sessionAffinity": "ClientIP"})),
        ("headless", json!({"ports": [{}], "clusterIP": "None"})),
    ];
    let service = |(name, mut spec): (&str, Value)| {
        if name == "local" {
            spec["externalTrafficPolicy"] = json!("Local");
        }
        spec["ports"][0]["name"] = json!("p");
        spec["ports"][0]["port"] = json!(PORT);
        let metadata = json!({"namespace": NAMESPACE, "name": name});
        json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec})
    };
    specs.into_iter().map(service).collect()
}
