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

/// The port of the echo server on host `a`.
pub const ECHO_PORT: u16 = 7;

/// A port on which no server listens.
pub const CLOSED_PORT: u16 = 1;

/// The IP addresses of `node1` and `node2`.
pub const NODE_IPS: [Ipv4Addr; 2] = [Ipv4Addr::new(192, 168, 1, 176), Ipv4Addr::new(192, 168, 1, 177)];

/// The node ports of Services `one`, `none`, `local` and `echo`.
pub const NODE_PORTS: [u16; 4] = [30901, 30902, 30903, 30904];

/// The hosts and the cluster IPs of their Services.
pub struct Fixture<'a> {
    pub testbed: &'a Testbed,
    /// A simulated Pod on `node1`, which also runs the echo server.
    pub a: Host,
    /// A second simulated Pod on `node1`.
    pub b: Host,
    /// A simulated Pod on `node2`.
    pub c: Host,
    addresses: BTreeMap<String, Ipv4Addr>,
}

impl<'a> Fixture<'a> {
    pub fn new(testbed: &'a Testbed) -> Result<Self> {
        let host = |name: &str| testbed.network.add_pod(name);
        let (a, b, c) = (host("net-a")?, host("net-b")?, host("net-c")?);
        [&a, &b, &c].iter().try_for_each(|host| dial::start_identity_server(host, PORT))?;
        dial::start_echo_server(&a, ECHO_PORT)?;
        testbed.create_namespace(NAMESPACE)?;
        let mut fixture = Self { testbed, a, b, c, addresses: BTreeMap::new() };
        for service in service_manifests() {
            let created = testbed.client().apply(&service)?;
            let name = created["metadata"]["name"].as_str().unwrap_or_default().to_owned();
            if let Ok(address) = created["spec"]["clusterIP"].as_str().unwrap_or_default().parse() {
                fixture.addresses.insert(name, address);
            }
        }
        fixture.set_endpoints()?;
        // Wait for the routing rule of the Service `echo`, which is the last rule that the tests depend on.
        fixture
            .await_dial_outcome(None, (fixture.cluster_ip("echo")?, PORT), |answer| *answer == DialOutcome::Timeout)?;
        Ok(fixture)
    }

    fn set_endpoints(&self) -> Result<()> {
        let (a, b, c) = ((&self.a, "node1"), (&self.b, "node1"), (&self.c, "node2"));
        self.apply_endpoint_slice("one", PORT, &[a])?;
        self.apply_endpoint_slice("two", PORT, &[b, c])?;
        self.apply_endpoint_slice("local", PORT, &[a])?;
        self.apply_endpoint_slice("sticky", PORT, &[a, b, c])?;
        self.apply_endpoint_slice("headless", PORT, &[a, b])?;
        self.apply_endpoint_slice("echo", ECHO_PORT, &[a])
    }

    /// Makes these hosts the endpoints of a Service.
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
        self.addresses.get(name).copied().with_context(|| format!("Service {name} has no address"))
    }

    /// Returns the external client's host.
    pub fn external_host(&self) -> &Host {
        self.testbed.network.external_client()
    }

    /// Waits until a connection from a host, or from the harness if `from` is `None`, has the expected result.
    pub fn await_dial_outcome(
        &self,
        from: Option<&Host>,
        target: (Ipv4Addr, u16),
        expected: impl Fn(&DialOutcome) -> bool,
    ) -> Result<()> {
        let mut last = None;
        let result = wait_for("such answer", Duration::from_secs(10), || {
            self.testbed.ensure_healthy()?;
            let answer = dial(from, target, NO_RESPONSE_TIMEOUT)?;
            let is_wanted = expected(&answer);
            last = Some(answer);
            Ok(is_wanted.then_some(()))
        });
        result.with_context(|| format!("{target:?} says {last:?}"))
    }
}

/// Connects from a host, or from the harness if `from` is `None`, and fails unless the result is `want`.
pub fn expect_dial(
    what: &str,
    from: Option<&Host>,
    (address, port): (Ipv4Addr, u16),
    want: &DialOutcome,
) -> Result<()> {
    let got = dial(from, (address, port), if *want == DialOutcome::Timeout { NO_RESPONSE_TIMEOUT } else { TIMEOUT })?;
    let origin = from.map_or("the fabric", Host::name);
    ensure!(got == *want, "{origin} dials {what}, {address}:{port}: expected {want:?}, got {got:?}");
    Ok(())
}

fn service_manifests() -> Vec<Value> {
    let [one, none, local, echo] = NODE_PORTS;
    let number = |node_port: u16| json!({"type": "NodePort", "ports": [{"nodePort": node_port}]});
    let specs = [
        ("one", number(one)),
        ("none", number(none)),
        ("local", number(local)),
        ("echo", number(echo)),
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
