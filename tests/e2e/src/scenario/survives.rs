//! Compares the predictions of `rmq survives` with real failures.

use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use super::hardened::stream::{self, Passes};
use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::helm::{Helm, objects_of};
use crate::kubelet::pods::Entry;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::tools::Tool;
use crate::world::{NODES, World};

pub const SCENARIO: Scenario = Scenario {
    name: "survives",
    about: "rmq survives correctly predicts availability, pauses and message loss for 24 pairs of cluster and failure",
    extent: Extent::All,
    tools: &[FIVE, Tool::Helm],
    run,
};

/// A single-group cluster, and the failures to inject in order.
struct Case {
    name: &'static str,
    author: Author,
    members: usize,
    losses: &'static [Loss],
}

/// The source of the manifests.
enum Author {
    /// `rmq render` with these arguments.
    Rmq(&'static [&'static str]),
    /// A chart in the style of the original one. It allows brokers to share a node, and here they do.
    Chart,
    /// The same chart after `rmq post-render --harden`.
    HardenedChart,
}

use Author::{Chart, HardenedChart, Rmq};

/// The Pods or nodes that fail, identified by their current role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Loss {
    Master,
    MasterAndReplica,
    Replica,
    NodeOfMaster,
    NodeOfReplica,
    TwoNodes,
    Controllers,
    ControllersAndMaster,
    NameServersAndMaster,
}

use Loss::{
    Controllers, ControllersAndMaster, Master, MasterAndReplica, NameServersAndMaster, NodeOfMaster, NodeOfReplica,
    Replica, TwoNodes,
};

const CASES: &[Case] = &[
    Case {
        name: "controller",
        author: Rmq(&["-f", "examples/minimal.yaml"]),
        members: 3,
        losses: &[
            Master,
            Replica,
            NodeOfMaster,
            NodeOfReplica,
            MasterAndReplica,
            TwoNodes,
            Controllers,
            ControllersAndMaster,
            NameServersAndMaster,
        ],
    },
    Case {
        name: "controller, one copy",
        author: Rmq(&["-f", "examples/minimal.yaml", "--set", "broker.acknowledge=oneCopy"]),
        members: 3,
        // If a replica fails too, the outcome depends on which broker the controllers elect.
        losses: &[Master, NodeOfMaster],
    },
    Case {
        name: "controllers in name servers",
        author: Rmq(&["-f", "examples/fewer-pods.yaml"]),
        members: 3,
        losses: &[NodeOfMaster, TwoNodes],
    },
    Case {
        name: "replicated",
        author: Rmq(&["-f", "examples/replicated.yaml", "--set", "broker.groups=1"]),
        members: 3,
        losses: &[Master, Replica, NodeOfMaster],
    },
    Case {
        name: "standalone",
        author: Rmq(&["-f", "examples/standalone.yaml", "--set", "broker.groups=1"]),
        members: 1,
        losses: &[Master, NodeOfMaster],
    },
    Case {
        name: "dledger",
        author: Rmq(&["--set", "mode=dledger,version=4.9.7"]),
        members: 3,
        losses: &[NodeOfMaster, TwoNodes],
    },
    Case { name: "a chart of others", author: Chart, members: 3, losses: &[Master, NodeOfMaster] },
    Case { name: "the same, hardened", author: HardenedChart, members: 3, losses: &[Master, NodeOfMaster] },
];

/// The fields of `rmq survives -o json` that this scenario verifies.
#[derive(Debug, Deserialize)]
struct Said {
    sending: String,
    pause: u64,
    messages: String,
    #[serde(default, rename = "lossCauses")]
    loss_causes: Vec<String>,
}

/// Extra time, because two cores are slower than the machines that the predicted pauses assume.
const SLOW: Duration = Duration::from_secs(10);
/// How long the master may still acknowledge messages that were already replicated.
const ECHO: Duration = Duration::from_secs(5);
const STOPPED: Duration = Duration::from_secs(25);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    for (number, case) in CASES.iter().enumerate() {
        let (release, described) = case.install(&stage.world, &format!("survives-{number}"))?;
        boot_groups(&release, &[GROUP], case.members, measured)?;
        // The chart's brokers are now scheduled on one node, so the other nodes can be uncordoned.
        stage.world.restore_nodes()?;
        for loss in case.losses {
            let came = hold(&release, &described, case, *loss);
            let came = came.with_context(|| format!("{} without {loss:?}", case.name))?;
            say(&came);
            measured.notes.push(came);
        }
        stage.world.clear_namespace(&release.namespace)?;
    }
    Ok(())
}

impl Case {
    /// Installs the cluster. Also returns the arguments that describe it to `rmq survives`.
    fn install(&self, world: &Arc<World>, namespace: &str) -> Result<(Release, Vec<String>)> {
        if let Rmq(arguments) = self.author {
            let release = Assertion::ApiServer.holds_if(Release::install(world, namespace, arguments))?;
            let described = release.arguments().to_vec();
            return Ok((release, described));
        }
        let mut manifests = stream::rendered(&Helm::three(world)?, namespace, "broker.runAsRoot=true")?;
        if matches!(self.author, HardenedChart) {
            manifests = stream::post_rendered(world, &manifests, Passes::All)?;
        } else {
            NODES[1..].iter().try_for_each(|(node, _)| world.cordon(node, true))?;
        }
        world.create_open_namespace(namespace)?;
        let file = world.scratch.path("chart.yaml");
        std::fs::write(&file, &manifests)?;
        Assertion::ApiServer.holds_if(stream::apply(world, &manifests))?;
        let release = Release::of_others(world, namespace, objects_of(world, namespace, &manifests)?);
        Ok((release, vec!["-f".to_owned(), file.display().to_string()]))
    }
}

/// Injects a failure, and fails unless the outcome matches the prediction.
fn hold(release: &Release, described: &[String], case: &Case, loss: Loss) -> Result<String> {
    faults::whole(release, GROUP, case.members)?;
    let away = Lost::of(release, loss)?;
    let said = said(&release.world, described, &away.names())?;
    let mut traffic = Traffic::start(release, GROUP, &From::Inside)?;
    // The predicted pause is checked below.
    traffic.longest_gap = Duration::from_mins(5);
    traffic.flows()?;
    traffic.fault(&format!("{}: {} away", case.name, away.names().join(" and ")))?;
    away.take(release)?;
    if said.sending == "goes-on" {
        traffic.flows_within(Duration::from_secs(said.pause) + SLOW)?;
    } else {
        std::thread::sleep(ECHO);
        let acknowledged = traffic.rests(STOPPED)?;
        Assertion::Quorum.check(acknowledged == 0, || {
            format!("rmq says that sending stops, and {acknowledged} messages were taken")
        })?;
    }
    away.give_back(release)?;
    traffic.flows()?;
    faults::whole(release, GROUP, case.members)?;
    let mut measured = Measured::default();
    traffic.settle(&mut measured)?;
    // A node without a network keeps its page cache, so unflushed messages survive here.
    ensure!(
        said.messages != "lost" || said.loss_causes == ["unflushed"],
        "rmq says that messages are lost, and all are there"
    );
    Ok(format!("{} without {loss:?}: sending {}, messages {}, as said", case.name, said.sending, said.messages))
}

/// The Pods to keep down, or the nodes to disconnect.
enum Lost {
    Pods(Vec<Arc<Entry>>),
    Nodes(Vec<String>),
}

impl Lost {
    fn of(release: &Release, loss: Loss) -> Result<Self> {
        let (_, master) = faults::leader(release, GROUP)?;
        let replicas = release.pods("broker").into_iter().filter(|pod| pod.uid != master.uid);
        let replica = || replicas.clone().next().context("no replica");
        let two = |part: &str| release.pods(part).into_iter().take(2);
        Ok(match loss {
            Master => Self::Pods(vec![master]),
            Replica => Self::Pods(vec![replica()?]),
            MasterAndReplica => Self::Pods(vec![replica()?, master]),
            NodeOfMaster => Self::Nodes(vec![master.node.clone()]),
            NodeOfReplica => Self::Nodes(vec![replica()?.node.clone()]),
            TwoNodes => Self::Nodes(vec![master.node.clone(), replica()?.node.clone()]),
            Controllers => Self::Pods(two("controller").collect()),
            ControllersAndMaster => Self::Pods(two("controller").chain([master]).collect()),
            NameServersAndMaster => Self::Pods(release.pods("namesrv").into_iter().chain([master]).collect()),
        })
    }

    fn names(&self) -> Vec<String> {
        match self {
            Self::Pods(pods) => pods.iter().map(|pod| pod.name.clone()).collect(),
            Self::Nodes(nodes) => nodes.clone(),
        }
    }

    fn take(&self, release: &Release) -> Result<()> {
        match self {
            Self::Pods(pods) => pods.iter().for_each(|pod| {
                pod.hold();
                pod.kill();
            }),
            Self::Nodes(nodes) => nodes.iter().try_for_each(|node| release.world.cut_node(node))?,
        }
        Ok(())
    }

    fn give_back(&self, release: &Release) -> Result<()> {
        match self {
            Self::Pods(pods) => pods.iter().for_each(|pod| pod.release()),
            Self::Nodes(nodes) => nodes.iter().try_for_each(|node| release.world.mend_node(node))?,
        }
        Ok(())
    }
}

/// Runs `rmq survives`. It exits with 1 if it predicts an outage, so the exit code is ignored.
fn said(world: &World, described: &[String], names: &[String]) -> Result<Said> {
    let mut rmq = Command::new(&world.tools.rmq);
    rmq.current_dir(&world.tools.project).args(["survives", "-q", "-o", "json", "--without", &names.join(",")]);
    let answer = rmq.args(described).output().context("rmq does not start")?;
    serde_json::from_slice(&answer.stdout).with_context(|| String::from_utf8_lossy(&answer.stderr).into_owned())
}
