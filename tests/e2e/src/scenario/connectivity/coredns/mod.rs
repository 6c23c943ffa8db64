//! Runs the output of `rmq coredns` on a real CoreDNS, with the stock Corefiles of several distributions.

mod custom;
mod directives;
mod invalid;
mod node_local;
mod queries;
mod server;
mod stock;

use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::{NODES, Testbed};
use server::Server;

pub const SCENARIO: Scenario = Scenario {
    name: "coredns",
    description: "eight stock and two custom Corefiles resolve the merged broker names, and answer all other queries as \
            before",
    tools: &[],
    run,
};

pub const DIRECTIVES: Scenario = Scenario {
    name: "coredns-directives",
    description: "the merge warns about exactly those directives that keep a broker's name from resolving",
    run: |harness, _| {
        let fixture = Fixture::new(harness)?;
        directives::check_directives(&fixture, fixture.broker_names()?.first().context("no broker")?)?;
        harness.testbed.delete_namespace(NAMESPACE)
    },
    ..SCENARIO
};

const NAMESPACE: &str = "names";
/// The time for CoreDNS to sync with the API server.
const SYNC_TIMEOUT: Duration = Duration::from_secs(30);

/// The fixture that all parts of the scenario share.
struct Fixture<'a> {
    testbed: &'a Testbed,
    release: Release,
    /// The upstream resolver, which serves `upstream.example`.
    upstream: Server,
}

/// A broker's host name, with the node and Service addresses to which it can resolve.
struct BrokerName {
    name: String,
    node: Ipv4Addr,
    service: Ipv4Addr,
}

fn run(harness: &mut Harness, _: &mut Measurements) -> Result<()> {
    let fixture = Fixture::new(harness)?;
    let names = fixture.broker_names()?;
    invalid::check_invalid_corefiles(&fixture)?;
    stock::check_stock_corefiles(&fixture, &names)?;
    custom::check_custom_manifests(&fixture, &names)?;
    node_local::check_node_local_dns(&fixture, &names)?;
    drop(names);
    harness.testbed.delete_namespace(NAMESPACE)
}

impl<'a> Fixture<'a> {
    /// Applies the Services of examples/three-nodes.yaml, and starts the upstream resolver. DNS needs no Pods.
    fn new(harness: &'a Harness) -> Result<Self> {
        let testbed = &harness.testbed;
        let release = Release::prepare(testbed, NAMESPACE, &["-f", "examples/three-nodes.yaml"], |objects| {
            objects.retain(|object| object["kind"] == "Service");
            Ok(())
        })?;
        release.apply(&release.objects)?;
        let upstream = Server::start(testbed, "upstream", &[("Corefile", UPSTREAM_COREFILE)], None)?;
        Ok(Self { testbed, release, upstream })
    }

    /// Returns each broker's host name, with the address of its node and of its Service. Broker `i` is on `NODES[i]`.
    fn broker_names(&self) -> Result<Vec<BrokerName>> {
        let mut names = Vec::new();
        for (ordinal, (_, node_ip)) in NODES.into_iter().enumerate() {
            let name = format!("rocketmq-broker-{ordinal}");
            let service = self.testbed.client().get("v1", "Service", Some(NAMESPACE), &name)?;
            let cluster_ip = service["spec"]["clusterIP"].as_str().context("a Service without an address")?.parse()?;
            names.push(BrokerName { name, node: node_ip.parse()?, service: cluster_ip });
        }
        Ok(names)
    }

    /// Starts CoreDNS, and waits until it has synced with the API server.
    /// `files` are (name, content) pairs, and must include `Corefile`.
    fn start_coredns(&self, name: &str, files: &[(&str, &str)]) -> Result<Server> {
        let server = Server::start(self.testbed, name, files, Some(self.upstream.address()))?;
        wait_for(&format!("Service of the API server in CoreDNS {name}"), SYNC_TIMEOUT, || {
            let response = server.query("kubernetes.default.svc.cluster.local", "A");
            Ok(response.is_ok_and(|response| response.status == "NOERROR").then_some(()))
        })?;
        Ok(server)
    }

    /// Runs an `rmq coredns` command with the release's values, and returns its stdout.
    fn rmq_output(&self, args: &[&str], stdin: &str) -> Result<String> {
        let mut command_line = vec!["coredns"];
        command_line.extend_from_slice(args);
        command_line.extend(["-n", NAMESPACE]);
        command_line.extend(self.release.render_arguments().iter().map(String::as_str));
        manifest::run_rmq(&self.testbed.tools, &command_line, stdin)
    }

    /// Reads a distribution's default Corefile from tests/data/coredns/stock.
    fn read_stock_corefile(&self, name: &str) -> Result<String> {
        let path = self.testbed.tools.project.join(format!("tests/data/coredns/stock/{name}.corefile"));
        std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
    }
}

/// The Corefile of the upstream resolver, which resolves only one name.
const UPSTREAM_COREFILE: &str = "\
www.upstream.example:53 {
    hosts {
        203.0.113.7 www.upstream.example
    }
}
.:53 {
    template ANY ANY {
        rcode NXDOMAIN
    }
}
";
