//! The chaos scenarios: the cluster, the clients and the faults of each one.

use std::collections::BTreeMap;
use std::time::Duration;

use super::plan::{self, Action, Card, Fault, Target};
use super::run;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, figures};
use crate::tools::Tool;

const JAVA_GRPC_TOOL: Tool = Tool::Mixture("java-grpc");
const SPRING_TOOL: Tool = Tool::Mixture("spring");
const PYTHON_TOOL: Tool = Tool::Mixture("python");
const NODE_TOOL: Tool = Tool::Mixture("node");
const ALL_CLIENT_TOOLS: &[Tool] = &[ROCKETMQ_5, Tool::GoProducers, JAVA_GRPC_TOOL, SPRING_TOOL, PYTHON_TOOL, NODE_TOOL];

pub const SHORT: Scenario = Scenario {
    name: "chaos",
    description: "five seeded faults in an old cluster, such as a new volume and a power loss on every node, while Java, \
            Spring 2.2.1 and Go clients send every kind of message",
    tools: &[ROCKETMQ_5, Tool::GoProducers, JAVA_GRPC_TOOL, SPRING_TOOL],
    run: |harness, measured| {
        let deck = SHORT_DECK.to_vec();
        let profile = Profile { deck, fixed: PROXY_KILL, settings: "proxy.replicas=1", ..Profile::default() };
        run(harness, &profile, measured)
    },
};

pub const SECURED: Scenario = Scenario {
    name: "chaos-secured",
    description: "`chaos` with every kind of fault",
    run: |harness, measured| {
        // With forwarding, the usual load leaves two cores no time to start a broker.
        let send_interval = Duration::from_secs(1);
        let profile = Profile { deck: plan::full_deck(), send_interval, ..Profile::default() };
        run(harness, &profile, measured)
    },
    ..SHORT
};

pub const WORST_CASES: Scenario = Scenario {
    name: "chaos-worst-cases",
    description: "`chaos` with faults that random draws rarely produce: replicas that stay down for more than 15 \
            transaction checks, and a master that returns from a power loss before the other brokers",
    run: |harness, measured| {
        let settings = "broker.config.transactionCheckInterval=6000,broker.config.transactionCheckMax=15";
        run(harness, &Profile { fixed: WORST_CASE_EPISODES, settings, ..Profile::default() }, measured)
    },
    ..SHORT
};

pub const TWO_GROUPS: Scenario = Scenario {
    name: "chaos-two-groups",
    description: "`chaos` with two broker groups, every fault of a broker, and the older and scripting clients",
    tools: ALL_CLIENT_TOOLS,
    run: |harness, measured| {
        let mut deck = plan::full_deck();
        deck.retain(|card| matches!(card.1, Target::Master | Target::Replica | Target::BothReplicas));
        let send_interval = Duration::from_secs(1);
        let profile =
            Profile { deck, workload: UNORDERED, groups: &BROKER_GROUPS, send_interval, ..Profile::default() };
        run(harness, &profile, measured)
    },
};

pub const PEAK_LOAD: Scenario = Scenario {
    name: "chaos-peak-load",
    description: "the master is killed, disconnected and powered off while a few producers send as fast as they can",
    tools: &[ROCKETMQ_5, Tool::GoProducers, SPRING_TOOL],
    run: |harness, measured| {
        let profile = Profile {
            fixed: MASTER_FAULTS,
            workload: FAST,
            settings: "proxy.enabled=false",
            send_interval: Duration::from_millis(1),
            warm_up: Duration::from_secs(30),
            ..Profile::default()
        };
        run(harness, &profile, measured)?;
        figures::PEAK_RATE.check_rate(measured.rate.unwrap_or_default())
    },
};

pub const UPGRADED: Scenario = Scenario {
    name: "chaos-upgraded",
    description: "`chaos` on a cluster that rmq 15b44d42 rendered, and that is first upgraded under the same load",
    run: |harness, measured| {
        let profile = Profile {
            deck: SHORT_DECK.to_vec(),
            workload: USUAL_CLIENTS,
            settings: "proxy.replicas=1",
            is_upgraded: true,
            // An open cluster needs less CPU per message.
            send_interval: Duration::from_millis(250),
            ..Profile::default()
        };
        run(harness, &profile, measured)
    },
    ..SHORT
};

pub const SOAK: Scenario = Scenario {
    name: "chaos-soak",
    description: "`chaos` with every kind of fault for at least 60 minutes and 60 faults, on Java 8 and on disk",
    tools: &[ROCKETMQ_5, Tool::GoProducers, JAVA_GRPC_TOOL, SPRING_TOOL, Tool::Java8],
    run: |harness, measured| run(harness, &Profile::soaking(harness, USUAL_CLIENTS), measured),
};

pub const SOAK_OTHERS: Scenario = Scenario {
    name: "chaos-soak-others",
    description: "`chaos-soak` with the Java 4.9, Python and Node.js clients",
    tools: &[ROCKETMQ_5, PYTHON_TOOL, NODE_TOOL, Tool::Java8],
    run: |harness, measured| run(harness, &Profile::soaking(harness, OTHER_CLIENTS), measured),
};

const JAVA: Part = Part(
    Client::Java,
    &["normal", "lite-pull", "ordered", "delayed", "timer", "transactional", "retried", "dead-lettered"],
);
const GO: Part =
    Part(Client::Go, &["normal", "ordered", "delayed", "timer", "transactional", "retried", "dead-lettered"]);
const GRPC_KINDS: &[&str] =
    &["normal", "simple", "ordered", "timer", "transactional", "retried", "simple-retried", "dead-lettered"];
const JAVA_GRPC: Part = Part(Client::JavaGrpc, GRPC_KINDS);
const GO_GRPC: Part = Part(Client::GoGrpc, GRPC_KINDS);
const SPRING: Part = Part(Client::Spring, &["normal", "batch", "ordered", "delayed", "transactional", "retried"]);

const USUAL_CLIENTS: Workload = Workload(&[JAVA, GO, JAVA_GRPC, GO_GRPC, SPRING]);

/// Two cores cannot run these clients together with the usual ones.
const OTHER_CLIENTS: Workload = Workload(&[
    JAVA,
    Part(Client::Java4, &["normal", "ordered", "delayed", "transactional", "retried", "dead-lettered"]),
    Part(Client::Python, GRPC_KINDS),
    Part(Client::Node, GRPC_KINDS),
]);

/// RocketMQ maps an order key to another queue while one of several groups has no master.
const UNORDERED: Workload = Workload(&[
    Part(Client::Java, &["normal", "delayed", "transactional", "retried", "dead-lettered"]),
    Part(Client::Java4, &["normal", "transactional", "retried", "dead-lettered"]),
    Part(Client::Spring, &["normal", "batch", "transactional", "retried"]),
    Part(Client::Go, &["normal", "transactional", "retried"]),
    Part(Client::Python, &["normal", "simple", "transactional", "retried"]),
    Part(Client::Node, &["normal", "simple", "transactional", "retried"]),
]);

const FAST: Workload = Workload(&[
    Part(Client::Java, &["normal", "batch", "ordered"]),
    Part(Client::Spring, &["normal", "batch"]),
    Part(Client::Go, &["normal", "batch"]),
]);

/// The default seed pairs the first two faults and the last two, which can overlap.
const SHORT_DECK: [Card; 4] = [
    Card(Action::Kill, Target::BothReplicas),
    Card(Action::Freeze, Target::Master),
    Card(Action::Empty, Target::Replica),
    Card(Action::PowerLoss, Target::All),
];

/// It comes first, so that the other faults overlap with the wait for the Go client's next settings sync.
const PROXY_KILL: &[&[Fault]] = &[&[Fault::fixed(Card(Action::Kill, Target::Proxy), 0, 0)]];

const MASTER_FAULTS: &[&[Fault]] = &[
    &[Fault::fixed(Card(Action::Kill, Target::Master), 0, 10)],
    &[Fault::fixed(Card(Action::Cut, Target::Master), 0, 20)],
    &[Fault::fixed(Card(Action::PowerLoss, Target::Master), 0, 20)],
];

const WORST_CASE_EPISODES: &[&[Fault]] = &[
    &[Fault::fixed(Card(Action::Kill, Target::BothReplicas), 0, 110)],
    &[
        Fault::fixed(Card(Action::PowerLoss, Target::Master), 0, 15),
        Fault::fixed(Card(Action::Cut, Target::BothReplicas), 1, 50),
    ],
];

/// The minimum length of a soak. It also continues until every kind of fault has occurred.
#[derive(Clone, Copy)]
pub(super) struct Soak {
    pub(super) time: Duration,
    pub(super) faults: usize,
}

/// The cluster, load and faults of a run.
pub(super) struct Profile {
    /// The faults to shuffle.
    pub(super) deck: Vec<Card>,
    /// Episodes that run before the shuffled ones.
    pub(super) fixed: &'static [&'static [Fault]],
    pub(super) workload: Workload,
    /// The names of the broker groups.
    pub(super) groups: &'static [&'static str],
    /// An additional `--set` argument.
    pub(super) settings: &'static str,

    /// Installs the released manifests, and upgrades them before the first fault. The cluster stays open.
    pub(super) is_upgraded: bool,
    /// Deals the deck repeatedly, and keeps the stores on disk instead of in memory.
    pub(super) soak: Option<Soak>,
    /// The pause between two sends of each producer. The default saturates two cores.
    pub(super) send_interval: Duration,
    /// How long all clients run before the first fault.
    pub(super) warm_up: Duration,
}

impl Profile {
    fn soaking(harness: &Harness, workload: Workload) -> Self {
        let soak = match harness.inputs.minutes {
            Some(minutes) => Soak { time: Duration::from_mins(minutes), faults: 0 },
            None => Soak { time: Duration::from_hours(1), faults: 60 },
        };
        let send_interval = Duration::from_millis(harness.inputs.send_interval.unwrap_or(1000));
        Self { deck: plan::full_deck(), workload, soak: Some(soak), send_interval, ..Self::default() }
    }

    pub(super) fn has_every_fault(&self, counts: &BTreeMap<Card, usize>) -> bool {
        self.deck.iter().all(|card| counts.contains_key(card))
    }
}

impl Default for Profile {
    fn default() -> Self {
        Self {
            deck: Vec::new(),
            fixed: &[],
            workload: USUAL_CLIENTS,
            groups: &[BROKER_GROUP],
            settings: "",

            is_upgraded: false,
            soak: None,
            send_interval: Duration::from_millis(500),
            warm_up: Duration::ZERO,
        }
    }
}
