//! Runs the output of `rmq coredns` on a real CoreDNS, with the stock Corefiles of several distributions.

mod custom;
mod node_local;
mod questions;
mod server;
mod stock;
mod wrong;

use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result};

use super::stage::Stage;
use super::{Extent, Scenario};
use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measured;
use crate::world::{NODES, World};
use server::Server;

pub const SCENARIO: Scenario = Scenario {
    name: "coredns",
    about: "eight stock and two custom Corefiles resolve the merged broker names, and answer all other queries as \
            before",
    extent: Extent::Always,
    tools: &[],
    run,
};

const NAMESPACE: &str = "names";
const KNOWN: Duration = Duration::from_secs(30);

/// The fixture that all parts of the scenario share.
struct Lab<'a> {
    world: &'a World,
    release: Release,
    /// The upstream resolver, which serves `upstream.example`.
    upstream: Server,
}

/// A broker's host name, with the node and Service addresses to which it can resolve.
struct Named {
    name: String,
    node: Ipv4Addr,
    service: Ipv4Addr,
}

fn run(stage: &mut Stage, _: &mut Measured) -> Result<()> {
    let lab = Lab::new(stage)?;
    let names = lab.names()?;
    wrong::prove(&lab)?;
    stock::prove(&lab, &names)?;
    custom::prove(&lab, &names)?;
    node_local::prove(&lab, &names)?;
    drop(names);
    stage.world.delete_namespace(NAMESPACE)
}

impl<'a> Lab<'a> {
    /// Applies only the example's Services, because name resolution needs no Pods.
    fn new(stage: &'a Stage) -> Result<Self> {
        let world = &stage.world;
        let release = Release::prepared(world, NAMESPACE, &["-f", "examples/three-nodes.yaml"], |objects| {
            objects.retain(|object| object["kind"] == "Service");
            Ok(())
        })?;
        release.apply(&release.objects)?;
        let upstream = Server::start(world, "upstream", &[("Corefile", UPSTREAM)], None)?;
        Ok(Self { world, release, upstream })
    }

    fn names(&self) -> Result<Vec<Named>> {
        let name = |(member, (_, node)): (usize, (&str, &str))| {
            let name = format!("rocketmq-broker-{member}");
            let service = self.world.client().get("v1", "Service", Some(NAMESPACE), &name)?;
            let service = service["spec"]["clusterIP"].as_str().context("a Service without an address")?.parse()?;
            Ok(Named { name, node: node.parse()?, service })
        };
        NODES.into_iter().enumerate().map(name).collect()
    }

    /// Starts CoreDNS with these config files, including `Corefile`, and waits until it has synced with the API server.
    fn start(&self, name: &str, files: &[(&str, &str)]) -> Result<Server> {
        let server = Server::start(self.world, name, files, Some(self.upstream.address()))?;
        wait_for(&format!("Service of the API server in CoreDNS {name}"), KNOWN, || {
            let answer = server.ask("kubernetes.default.svc.cluster.local", "A").ok();
            Ok(answer.filter(|answer| answer.status == "NOERROR").map(drop))
        })?;
        Ok(server)
    }

    /// Runs an `rmq coredns` command with the release's values, and returns its stdout.
    fn told(&self, words: &[&str], stdin: &str) -> Result<String> {
        let values = self.release.arguments().iter().map(String::as_str);
        let words: Vec<&str> =
            ["coredns"].into_iter().chain(words.iter().copied()).chain(["-n", NAMESPACE]).chain(values).collect();
        manifest::print(&self.world.tools, &words, stdin)
    }

    /// Returns a Corefile of tests/data/coredns/stock.
    fn stock(&self, name: &str) -> Result<String> {
        let path = self.world.tools.project.join(format!("tests/data/coredns/stock/{name}.corefile"));
        std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
    }
}

/// The Corefile of the upstream resolver, which resolves only one name.
const UPSTREAM: &str = "\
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
