//! Injects seeded random faults while every client sends every kind of message, and checks the recorded history.

mod episode;
mod plan;

use std::collections::{BTreeMap, VecDeque};
use std::fs::read_to_string;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use fastrand::Rng;
use serde_json::json;

use super::accounts::{self, ORDERS_PASSWORD};
use super::applications::{Applications, Workload};
use super::gaps::log_note;
use super::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use super::traffic::{ClientKind, unix_millis};
use super::{ROCKETMQ_5, RunTier, Scenario, faults};
use crate::helm::parse_objects;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::testbed::{BROKERS_PER_GROUP, SPARE_NODE};
use crate::tools::Tool;
use episode::{Disks, Injector};
use plan::{Action, Card, Fault, Target};

pub const SHORT: Scenario = Scenario {
    name: "chaos",
    description: "five seeded faults while Java and Go clients, remoting and gRPC, send every kind of message",
    tier: RunTier::All,
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::GrpcMixture],
    run: |harness, measured| run(harness, &Profile { deck: SHORT_DECK.to_vec(), ..Profile::default() }, measured),
};

pub const SECURED: Scenario = Scenario {
    name: "chaos-secured",
    description: "`chaos` with every kind of fault, ACL and forwarding",
    run: |harness, measured| {
        // With ACL, the usual load leaves two cores no time to start a broker.
        let send_interval = Duration::from_secs(1);
        let profile = Profile { deck: plan::full_deck(), is_secured: true, send_interval, ..Profile::default() };
        run(harness, &profile, measured)
    },
    ..SHORT
};

pub const WORST_CASES: Scenario = Scenario {
    name: "chaos-worst-cases",
    description: "`chaos` with faults that random draws rarely produce: replicas that stay down for more than 15 \
            transaction checks, and a master that returns from a power loss before the other brokers",
    run: |harness, measured| {
        let settings = "broker.config.transactionCheckInterval=6000";
        run(harness, &Profile { fixed: WORST_CASE_EPISODES, settings, ..Profile::default() }, measured)
    },
    ..SHORT
};

pub const UPGRADED: Scenario = Scenario {
    name: "chaos-upgraded",
    description: "`chaos` on a cluster that rmq b9631158 rendered, and that is first upgraded under the same load",
    run: |harness, measured| {
        run(harness, &Profile { deck: SHORT_DECK.to_vec(), is_upgraded: true, ..Profile::default() }, measured)
    },
    ..SHORT
};

/// What rmq b9631158 rendered for the arguments in [`prepare`]. Do not edit: it represents a live cluster.
const RELEASED_MANIFESTS: &str = "tests/e2e/released/chaos.yaml";

pub const SOAK: Scenario = Scenario {
    name: "chaos-soak",
    description: "`chaos` with every kind of fault for at least 60 minutes and 60 faults, on Java 8 and on disk",
    tier: RunTier::Named,
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::GrpcMixture, Tool::Java8],
    run: |harness, measured| {
        let soak = match harness.inputs.minutes {
            Some(minutes) => Soak { time: Duration::from_mins(minutes), faults: 0 },
            None => Soak { time: Duration::from_hours(1), faults: 60 },
        };
        run(harness, &Profile { deck: plan::full_deck(), soak: Some(soak), ..Profile::default() }, measured)
    },
};

const WORKLOAD: Workload = Workload {
    java: &["normal", "lite-pull", "ordered", "delayed", "timer", "transactional", "retried", "dead-lettered"],
    go: &["normal", "ordered", "delayed", "timer", "transactional", "retried", "dead-lettered"],
    grpc: &["normal", "simple", "ordered", "timer", "transactional", "retried", "simple-retried", "dead-lettered"],
};

const SHORT_DECK: [Card; 5] = [
    Card(Action::Kill, Target::BothReplicas),
    Card(Action::Cut, Target::Replica),
    Card(Action::PowerLoss, Target::Master),
    Card(Action::Freeze, Target::Master),
    Card(Action::Kill, Target::Controller),
];

const WORST_CASE_EPISODES: &[&[Fault]] = &[
    &[Fault::fixed(Card(Action::Kill, Target::BothReplicas), 0, 110)],
    &[
        Fault::fixed(Card(Action::PowerLoss, Target::Master), 0, 15),
        Fault::fixed(Card(Action::Cut, Target::BothReplicas), 1, 50),
    ],
];

const UPGRADE_TIMEOUT: Duration = Duration::from_mins(7);

/// The time for every producer to resume once the servers are healthy. Clients cache routes and addresses for 30 s.
const RECOVERY_TIMEOUT: Duration = Duration::from_mins(3);

/// A broker can list a consumer twice until its old connection expires. Retries then take another 40 s.
const DELIVERY_TIMEOUT: Duration = Duration::from_mins(3);

/// The minimum length of a soak. It also continues until every kind of fault has occurred.
#[derive(Clone, Copy)]
struct Soak {
    time: Duration,
    faults: usize,
}

/// The cluster, load and faults of a run.
struct Profile {
    /// The faults to shuffle.
    deck: Vec<Card>,
    /// Episodes that run before the shuffled ones.
    fixed: &'static [&'static [Fault]],
    /// An additional `--set` argument.
    settings: &'static str,
    /// Enables ACL, and starts with forwarding.
    is_secured: bool,
    /// Installs [`RELEASED_MANIFESTS`], and upgrades them before the first fault.
    is_upgraded: bool,
    /// Deals the deck repeatedly, and keeps the stores on disk instead of in memory.
    soak: Option<Soak>,
    /// The pause between two sends of each producer. The default saturates two cores.
    send_interval: Duration,
}

impl Profile {
    fn has_every_fault(&self, counts: &BTreeMap<Card, usize>) -> bool {
        self.deck.iter().all(|card| counts.contains_key(card))
    }
}

impl Default for Profile {
    fn default() -> Self {
        let send_interval = Duration::from_millis(250);
        Self {
            deck: Vec::new(),
            fixed: &[],
            settings: "",
            is_secured: false,
            is_upgraded: false,
            soak: None,
            send_interval,
        }
    }
}

fn run(harness: &mut Harness, profile: &Profile, measured: &mut Measurements) -> Result<()> {
    let seed = match harness.inputs.seed {
        Some(seed) => seed,
        None if profile.soak.is_some() => unix_millis(SystemTime::now())?,
        None => 1,
    };
    log_note(measured, format!("--seed {seed}"));
    harness.delete_shared_cluster()?;
    let testbed = &harness.testbed;
    let image_dir =
        if profile.soak.is_some() { testbed.tools.project.join("target/e2e") } else { testbed.scratch.path("") };
    let disks = Disks::mount(testbed, &image_dir)?;
    let release = prepare(harness, profile)?;
    let released = if profile.is_upgraded { Some(released_cluster(&release)?) } else { None };
    let initial = released.as_ref().unwrap_or(&release);
    Assertion::ApiServer.label_error(initial.apply(&initial.objects))?;
    await_cluster_ready(initial, measured)?;
    let mut applications = start_applications(initial, profile)?;
    if profile.is_upgraded {
        upgrade(&release, &mut applications)?;
    }
    let mut injector = Injector { release: &release, disks: &disks, forwards: profile.is_secured };
    let injected = inject_all(&mut injector, &mut applications, profile, seed, measured);
    // The history also helps to explain a cluster that has not recovered.
    combine_checks([injected, applications.verify(DELIVERY_TIMEOUT, measured).map(drop)])?;
    harness.delete_release(&release)?;
    harness.testbed.restore_nodes()
}

/// Adds a node for the proxy, renders the cluster and creates its namespace.
fn prepare(harness: &Harness, profile: &Profile) -> Result<Release> {
    harness.testbed.join_node(SPARE_NODE)?;
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": SPARE_NODE.0}});
    let taint = json!({"spec": {"taints": [{"key": "proxy", "effect": "NoSchedule"}]}});
    harness.testbed.client().patch(&node, "", &taint)?;
    let declaration = WORKLOAD.declaration();
    let mut arguments = vec!["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration];
    // These override small.yaml. The clients use every thread pool, and mapped files count as memory.
    arguments.extend(["--set", "broker.jvm.direct=null,broker.jvm.heap=384Mi,broker.resources.limits.memory=8Gi"]);
    if profile.is_secured {
        arguments.extend(["--set", "acl.enabled=true,broker.rollout.forward=true"]);
    }
    if !profile.settings.is_empty() {
        arguments.extend(["--set", profile.settings]);
    }
    let release = Release::prepare(&harness.testbed, "chaos", &arguments, |_| Ok(()))?;
    accounts::add_password_secrets(&release)?;
    Ok(release)
}

/// Returns [`RELEASED_MANIFESTS`] in the namespace of `release`. Does not apply them.
fn released_cluster(release: &Release) -> Result<Release> {
    let Release { testbed, namespace, .. } = release;
    let manifests = read_to_string(testbed.tools.project.join(RELEASED_MANIFESTS))?;
    Ok(Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &manifests)?))
}

fn start_applications<'a>(release: &'a Release, profile: &Profile) -> Result<Applications<'a>> {
    let credentials = if profile.is_secured { ["orders", ORDERS_PASSWORD] } else { ["", ""] };
    let java = ClientKind::with_defaults_as(release, credentials);
    let mut applications = Applications::start_with(release, WORKLOAD, &java, credentials, profile.send_interval)?;
    await_recovery(release, &mut applications)?;
    Ok(applications)
}

/// Applies the current manifests. Only retries from before the last old broker has stopped may be lost.
fn upgrade(release: &Release, applications: &mut Applications) -> Result<()> {
    let old_brokers = release.pods("broker");
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    Assertion::Rollout.label_error(wait_for("end of the old brokers", UPGRADE_TIMEOUT, || {
        let brokers = release.pods("broker");
        Ok(old_brokers.iter().all(|old| brokers.iter().all(|broker| broker.uid != old.uid)).then_some(()))
    }))?;
    applications.excuse_pending_retries()?;
    await_recovery(release, applications)
}

/// Waits until all servers are ready, all brokers are in sync, and every producer sends.
fn await_recovery(release: &Release, applications: &mut Applications) -> Result<()> {
    Assertion::Rollout.label_error(faults::await_all_rollouts(release))?;
    faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP)?;
    applications.await_acknowledgements(RECOVERY_TIMEOUT)?;
    release.testbed.ensure_healthy()
}

/// Runs the profile's episodes, and reports how often each fault occurred.
fn inject_all(
    injector: &mut Injector,
    applications: &mut Applications,
    profile: &Profile,
    seed: u64,
    measured: &mut Measurements,
) -> Result<()> {
    let (mut random, begin) = (Rng::with_seed(seed), Instant::now());
    let mut episodes: VecDeque<Vec<Fault>> = profile.fixed.iter().map(|episode| episode.to_vec()).collect();
    episodes.extend(plan::deal(&profile.deck, &mut random));
    let mut counts: BTreeMap<Card, usize> = BTreeMap::new();
    let mut overlaps = 0;
    while let Some(episode) = episodes.pop_front() {
        let postponed = injector.run(&episode)?;
        await_recovery(injector.release, applications).context("the cluster did not recover")?;
        // An episode has at most two faults, and its first one is never postponed.
        let injected = &episode[..episode.len() - postponed.len()];
        for fault in injected {
            *counts.entry(fault.card).or_default() += 1;
        }
        overlaps += injected.len() - 1;
        episodes.extend(postponed.into_iter().map(|fault| vec![fault]));
        let Some(soak) = profile.soak else { continue };
        let has_soaked = begin.elapsed() >= soak.time && counts.values().sum::<usize>() >= soak.faults;
        if has_soaked && profile.has_every_fault(&counts) {
            break;
        }
        if episodes.is_empty() {
            episodes.extend(plan::deal(&profile.deck, &mut random));
        }
    }
    let list: Vec<String> = counts.iter().map(|(card, count)| format!("{count} x {card}")).collect();
    let (total, minutes) = (counts.values().sum::<usize>(), begin.elapsed().as_secs() / 60);
    log_note(measured, format!("{total} faults in {minutes} min, {overlaps} overlaps: {}", list.join(", ")));
    let has_every_fault = profile.has_every_fault(&counts);
    Assertion::Coverage.check(has_every_fault && overlaps > 0, || "a fault or an overlap is missing".to_owned())
}
