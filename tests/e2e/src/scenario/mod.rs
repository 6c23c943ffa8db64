//! The scenarios, in one directory for each claim that they check.
//!
//! A scenario receives the [`harness::Harness`], which provides the testbed and, on request, a healthy shared cluster.
//! It records measurements, and fails with a named assertion. A new scenario needs one file and one row in the
//! `mod.rs` of its claim.

mod availability;
mod benchmarks;
mod connectivity;
mod durability;
mod installation;
mod observability;
mod packaging;
mod security;
mod sensitivity;
mod storage;
mod support;
mod upgrades;

use anyhow::Result;

use crate::report::measured::Measurements;
use crate::tools::Tool;
use harness::Harness;
pub use support::*;

/// A directory name and its scenarios.
pub type Claim = (&'static str, &'static [Entry]);

/// All claims. Scenarios that share a cluster run in this order.
pub const CLAIMS: &[Claim] = &[
    ("installation", installation::SCENARIOS),
    ("packaging", packaging::SCENARIOS),
    ("connectivity", connectivity::SCENARIOS),
    ("durability", durability::SCENARIOS),
    ("availability", availability::SCENARIOS),
    ("storage", storage::SCENARIOS),
    ("security", security::SCENARIOS),
    ("observability", observability::SCENARIOS),
    ("upgrades", upgrades::SCENARIOS),
    ("sensitivity", sensitivity::SCENARIOS),
];

pub const BENCHMARKS: &[Claim] = &[("benchmarks", benchmarks::SCENARIOS)];

/// One end-to-end test.
pub struct Scenario {
    /// The name on the command line.
    pub name: &'static str,
    /// A one-line description.
    pub description: &'static str,
    /// The prerequisites, in addition to the Kubernetes cluster.
    pub tools: &'static [Tool],
    pub run: fn(&mut Harness, &mut Measurements) -> Result<()>,
}

pub const ROCKETMQ_5: Tool = Tool::RocketMq("5.5.0");

impl Scenario {
    /// Returns the same scenario with RocketMQ 5, for an entry that shares [`SharedMode::Controller`].
    const fn with_controllers(self, name: &'static str, description: &'static str) -> Self {
        Self { name, description, tools: &[ROCKETMQ_5], ..self }
    }
}

/// When a scenario runs. Selecting a level also selects the levels before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// CI runs the scenario for every commit.
    Push,
    /// A release requires that the scenario has passed.
    Core,
    Full,
    /// The scenario runs only by name, because it needs command-line inputs or is a benchmark.
    Named,
}

/// The mode of a cluster that consecutive scenarios reuse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SharedMode {
    /// RocketMQ 4.9.7 with DLedger.
    Dledger,
    /// RocketMQ 5.5.0 with controllers.
    Controller,
}

/// A row in the table of a claim.
#[derive(Clone, Copy)]
pub struct Entry {
    pub scenario: &'static Scenario,
    pub level: Level,
    /// The cluster that [`Harness::shared_cluster`] returns. Without one, the scenario starts with no cluster.
    pub shared: Option<SharedMode>,
    /// The duration that `--oldest` assumes until one is recorded.
    pub estimated_minutes: u64,
}

const fn full(scenario: &'static Scenario) -> Entry {
    Entry { scenario, level: Level::Full, shared: None, estimated_minutes: 5 }
}

const fn push(scenario: &'static Scenario) -> Entry {
    Entry { level: Level::Push, ..full(scenario) }
}

const fn core(scenario: &'static Scenario) -> Entry {
    Entry { level: Level::Core, ..full(scenario) }
}

const fn named(scenario: &'static Scenario) -> Entry {
    Entry { level: Level::Named, ..full(scenario) }
}

impl Entry {
    const fn sharing(self, mode: SharedMode) -> Self {
        Self { shared: Some(mode), ..self }
    }

    const fn long(self) -> Self {
        Self { estimated_minutes: 45, ..self }
    }

    pub fn name(&self) -> &'static str {
        self.scenario.name
    }

    pub fn needs(&self, tool: Tool) -> bool {
        self.scenario.tools.contains(&tool)
    }
}

/// Returns each entry with the name of its claim.
pub fn entries(claims: &'static [Claim]) -> impl Iterator<Item = (&'static str, Entry)> {
    claims.iter().flat_map(|(claim, entries)| entries.iter().map(|entry| (*claim, *entry)))
}
