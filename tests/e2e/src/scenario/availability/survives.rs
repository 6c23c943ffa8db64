//! Compares the predictions of `rmq survives` with real failures.

use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use crate::helm::{Helm, parse_objects};
use crate::kubelet::pods::PodHandle;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::packaging::hardened::stream::{self, PassSelection};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::{NODES, Testbed};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "survives",
    description: "rmq survives correctly predicts availability, pauses and message loss for 24 pairs of cluster and failure",
    tools: &[ROCKETMQ_5, Tool::Helm],
    run,
};

/// A single-group cluster, and the failures to inject in order.
struct FailureCase {
    /// The name of the case in the report.
    name: &'static str,
    source: ManifestSource,
    broker_count: usize,
    failures: &'static [Failure],
}

/// The source of the manifests.
enum ManifestSource {
    /// `rmq render` with these arguments.
    Rmq(&'static [&'static str]),
    /// The third-party test chart. It allows brokers to share a node, and the test schedules them all on one node.
    Chart,
    /// The third-party test chart after `rmq post-render --harden`.
    HardenedChart,
}

use ManifestSource::{Chart, HardenedChart, Rmq};

/// The Pods or nodes that fail, identified by their current role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Failure {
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

use Failure::{
    Controllers, ControllersAndMaster, Master, MasterAndReplica, NameServersAndMaster, NodeOfMaster, NodeOfReplica,
    Replica, TwoNodes,
};

/// The clusters to test, each with the failures whose outcome `rmq survives` must predict.
const CASES: &[FailureCase] = &[
    FailureCase {
        name: "controller",
        source: Rmq(&["-f", "examples/minimal.yaml"]),
        broker_count: 3,
        failures: &[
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
    FailureCase {
        name: "controller, one copy",
        source: Rmq(&["-f", "examples/minimal.yaml", "--set", "broker.acknowledge=oneCopy"]),
        broker_count: 3,
        // This case fails only one broker at a time. If a replica fails too, the outcome depends on which broker is
        // elected.
        failures: &[Master, NodeOfMaster],
    },
    FailureCase {
        name: "controllers in name servers",
        source: Rmq(&["-f", "examples/fewer-pods.yaml"]),
        broker_count: 3,
        failures: &[NodeOfMaster, TwoNodes],
    },
    FailureCase {
        name: "replicated",
        source: Rmq(&["-f", "examples/replicated.yaml", "--set", "broker.groups=1"]),
        broker_count: 3,
        failures: &[Master, Replica, NodeOfMaster],
    },
    FailureCase {
        name: "standalone",
        source: Rmq(&["-f", "examples/standalone.yaml", "--set", "broker.groups=1"]),
        broker_count: 1,
        failures: &[Master, NodeOfMaster],
    },
    FailureCase {
        name: "dledger",
        source: Rmq(&["--set", "mode=dledger,version=4.9.7,acl.enabled=false"]),
        broker_count: 3,
        failures: &[NodeOfMaster, TwoNodes],
    },
    FailureCase { name: "a chart of others", source: Chart, broker_count: 3, failures: &[Master, NodeOfMaster] },
    FailureCase {
        name: "the same, hardened",
        source: HardenedChart,
        broker_count: 3,
        failures: &[Master, NodeOfMaster],
    },
];

/// The fields of `rmq survives -o json` that the scenarios verify.
#[derive(Debug, Deserialize)]
pub struct SurvivesPrediction {
    /// Whether producers can still send: `goes-on` if they can.
    pub sending: String,
    /// The longest pause in sending, in seconds.
    pub pause: u64,
    /// What happens to acknowledged messages: `lost` if some can be lost.
    pub messages: String,
    /// Why messages can be lost, such as `unflushed`.
    #[serde(default, rename = "lossCauses")]
    loss_causes: Vec<String>,
    #[serde(default)]
    pub groups: Vec<GroupPrediction>,
}

/// One entry of `groups` in the `rmq survives` report. Broker groups with the same outcome share one entry.
#[derive(Debug, Deserialize)]
pub struct GroupPrediction {
    /// The number of brokers that remain in each group.
    pub left: usize,
}

/// How much longer than predicted a pause may last. The test cluster shares two CPU cores, so it recovers slowly.
pub const PAUSE_TOLERANCE: Duration = Duration::from_secs(10);
/// How long after the failure the master may still acknowledge in-flight messages that it had already replicated.
const IN_FLIGHT_TIME: Duration = Duration::from_secs(5);
/// How long the test checks that nothing is acknowledged, if `rmq survives` predicts that sending stops.
const OUTAGE_TIME: Duration = Duration::from_secs(25);

/// The environment variable that names the case to start with, to resume a failed run.
const FIRST_CASE_ENV_VAR: &str = "RMQ_E2E_FROM";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let first_case = match std::env::var(FIRST_CASE_ENV_VAR) {
        Ok(name) => CASES.iter().position(|case| case.name == name).context("there is no such case")?,
        Err(_) => 0,
    };
    for case in &CASES[..first_case] {
        measured.notes.push(format!("skipped because of {FIRST_CASE_ENV_VAR}: {}", case.name));
    }
    for (number, case) in CASES.iter().enumerate().skip(first_case) {
        let (release, input_arguments) = case.install(&harness.testbed, &format!("survives-{number}"))?;
        await_groups(&release, &[BROKER_GROUP], case.broker_count, measured)?;
        // The unhardened chart's brokers are now scheduled on one node, so the other nodes can be uncordoned.
        harness.testbed.restore_nodes()?;
        for failure in case.failures {
            let summary = check_prediction(&release, &input_arguments, case, *failure);
            let summary = summary.with_context(|| format!("{} without {failure:?}", case.name))?;
            log_progress(&summary);
            measured.notes.push(summary);
        }
        harness.testbed.force_drain_namespace(&release.namespace)?;
    }
    Ok(())
}

impl FailureCase {
    /// Installs the cluster. Also returns the arguments that describe it to `rmq survives`.
    fn install(&self, testbed: &Arc<Testbed>, namespace: &str) -> Result<(Release, Vec<String>)> {
        if let Rmq(arguments) = self.source {
            let release = Assertion::ApiServer.label_error(Release::install(testbed, namespace, arguments))?;
            let input_arguments = release.render_arguments().to_vec();
            return Ok((release, input_arguments));
        }
        let mut manifests = stream::render_chart(&Helm::v3(testbed)?, namespace, "broker.runAsRoot=true")?;
        if matches!(self.source, HardenedChart) {
            manifests = stream::run_post_render(testbed, &manifests, PassSelection::All)?;
        } else {
            // Cordon all nodes but the first, so that the brokers share one node.
            NODES[1..].iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
        }
        testbed.create_privileged_namespace(namespace)?;
        let file = testbed.scratch.path("chart.yaml");
        std::fs::write(&file, &manifests)?;
        Assertion::ApiServer.label_error(stream::apply(testbed, &manifests))?;
        let release = Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &manifests)?);
        Ok((release, vec!["-f".to_owned(), file.display().to_string()]))
    }
}

/// Injects a failure, and fails unless the outcome matches the prediction.
///
/// Returns a one-line summary for the report. `input_arguments` describe the cluster to `rmq survives`.
fn check_prediction(
    release: &Release,
    input_arguments: &[String],
    case: &FailureCase,
    failure: Failure,
) -> Result<String> {
    faults::await_healthy(release, BROKER_GROUP, case.broker_count)?;
    let outage = Outage::new(release, failure)?;
    let targets = outage.target_names().join(",");
    let prediction = run_rmq_survives(&release.testbed, input_arguments, &["--without", &targets])?;
    let mut traffic = Traffic::start(release, BROKER_GROUP, &ClientKind::InCluster)?;
    // Relax the general limit on pauses in sending, because the predicted pause is checked separately below.
    traffic.max_send_gap = Duration::from_mins(5);
    traffic.await_acknowledgements()?;
    traffic.record_fault(&format!("{}: {} away", case.name, outage.target_names().join(" and ")))?;
    outage.begin(release)?;
    if prediction.sending == "goes-on" {
        traffic.await_acknowledgements_within(Duration::from_secs(prediction.pause) + PAUSE_TOLERANCE)?;
    } else {
        std::thread::sleep(IN_FLIGHT_TIME);
        let acknowledged = traffic.acknowledged_during(OUTAGE_TIME)?;
        Assertion::Quorum.check(acknowledged == 0, || {
            format!("rmq says that sending stops, and {acknowledged} messages were taken")
        })?;
    }
    outage.end(release)?;
    traffic.await_acknowledgements()?;
    faults::await_healthy(release, BROKER_GROUP, case.broker_count)?;
    let mut measured = Measurements::default();
    traffic.verify(&mut measured)?;
    // `verify` found no lost message, so a predicted loss is wrong, unless it concerns only unflushed messages.
    // This test cannot lose those, because a disconnected node keeps its page cache.
    let is_loss_wrongly_predicted = prediction.messages == "lost" && prediction.loss_causes != ["unflushed"];
    ensure!(!is_loss_wrongly_predicted, "rmq says that messages are lost, and all are there");
    Ok(format!(
        "{} without {failure:?}: sending {}, messages {}, as said",
        case.name, prediction.sending, prediction.messages
    ))
}

/// The Pods to keep down, or the nodes to disconnect.
enum Outage {
    Pods(Vec<Arc<PodHandle>>),
    Nodes(Vec<String>),
}

impl Outage {
    /// Resolves the roles in `failure` to the Pods or nodes that have these roles now.
    fn new(release: &Release, failure: Failure) -> Result<Self> {
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        let replicas = release.pods("broker").into_iter().filter(|pod| pod.uid != master.uid);
        let replica = || replicas.clone().next().context("no replica");
        // Two of three controllers are enough to lose the quorum.
        let two_pods_of = |component: &str| release.pods(component).into_iter().take(2);
        Ok(match failure {
            Master => Self::Pods(vec![master]),
            Replica => Self::Pods(vec![replica()?]),
            MasterAndReplica => Self::Pods(vec![replica()?, master]),
            NodeOfMaster => Self::Nodes(vec![master.node.clone()]),
            NodeOfReplica => Self::Nodes(vec![replica()?.node.clone()]),
            TwoNodes => Self::Nodes(vec![master.node.clone(), replica()?.node.clone()]),
            Controllers => Self::Pods(two_pods_of("controller").collect()),
            ControllersAndMaster => Self::Pods(two_pods_of("controller").chain([master]).collect()),
            NameServersAndMaster => Self::Pods(release.pods("namesrv").into_iter().chain([master]).collect()),
        })
    }

    fn target_names(&self) -> Vec<String> {
        match self {
            Self::Pods(pods) => pods.iter().map(|pod| pod.name.clone()).collect(),
            Self::Nodes(nodes) => nodes.clone(),
        }
    }

    /// Kills the Pods and keeps them down, or disconnects the nodes.
    fn begin(&self, release: &Release) -> Result<()> {
        match self {
            Self::Pods(pods) => pods.iter().for_each(|pod| {
                pod.block_restart();
                pod.kill();
            }),
            Self::Nodes(nodes) => nodes.iter().try_for_each(|node| release.testbed.disconnect_node(node))?,
        }
        Ok(())
    }

    /// Lets the Pods restart, or reconnects the nodes.
    fn end(&self, release: &Release) -> Result<()> {
        match self {
            Self::Pods(pods) => pods.iter().for_each(|pod| pod.allow_restart()),
            Self::Nodes(nodes) => nodes.iter().try_for_each(|node| release.testbed.reconnect_node(node))?,
        }
        Ok(())
    }
}

/// Runs `rmq survives`. It exits with 1 if it predicts an outage, so the exit code is ignored.
pub fn run_rmq_survives(
    testbed: &Testbed,
    input_arguments: &[String],
    failure_args: &[&str],
) -> Result<SurvivesPrediction> {
    let mut rmq = Command::new(&testbed.tools.rmq);
    rmq.current_dir(&testbed.tools.project).args(["survives", "-q", "-o", "json"]).args(failure_args);
    let response = rmq.args(input_arguments).output().context("rmq does not start")?;
    serde_json::from_slice(&response.stdout).with_context(|| String::from_utf8_lossy(&response.stderr).into_owned())
}
