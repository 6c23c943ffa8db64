//! The scenarios, and the runner that executes them.
//!
//! A scenario receives the [`harness::Harness`], which provides the testbed and, on request, a healthy shared cluster.
//! It records measurements, and fails with a named assertion. A new scenario needs one file and one line in [`ALL`].

mod accounts;
mod address_unpinned;
mod alerts;
mod all_killed;
mod apply;
mod authority;
mod boot;
mod brokers_gone;
mod change;
mod clients;
mod commands;
mod controllers;
mod coredns;
mod default_clients;
mod desk;
mod disk_full;
mod disk_lost;
mod disks_grown;
mod doubted;
mod evidence;
mod faults;
mod files_deleted;
mod footprint;
mod frozen;
mod full_load;
mod gaps;
mod groups;
mod guide;
mod hardened;
mod helm;
mod host_network;
mod known_defect;
mod leader_killed;
mod leader_restarted;
mod linted;
mod load_balancers;
mod manifests;
mod master_replaced;
mod message_kinds;
mod moved;
mod mutants;
mod native_libraries;
mod network;
mod network_cut;
mod node_replaced;
mod offsets;
mod outside;
mod pages;
mod partitioned;
mod placement;
mod planned;
mod proxies;
mod quorum_lost;
mod renewed;
mod replicated;
mod rolling_restart;
mod services;
pub mod stage;
mod standalone;
mod store_emptied;
mod survives;
mod throughput;
mod tls_switched;
mod topics;
mod traffic;
mod trial;
mod two_groups;
mod upgraded;
mod version_changed;

use anyhow::{Result, bail};

use crate::node::Nodes;
use crate::progress::say;
use crate::report::Report;
use crate::report::measured::Measured;
use crate::tools::Tool;
use stage::Stage;

/// One end-to-end test.
pub struct Scenario {
    /// The name on the command line.
    pub name: &'static str,
    /// A one-line description.
    pub about: &'static str,
    /// Which runs include the scenario when it is not named.
    pub extent: Extent,
    /// The prerequisites, in addition to the Kubernetes cluster.
    pub tools: &'static [Tool],
    pub run: fn(&mut Stage, &mut Measured) -> Result<()>,
}

/// RocketMQ 5.5.0. For a scenario that requires it, the shared cluster runs in controller mode.
pub const FIVE: Tool = Tool::RocketMq("5.5.0");

impl Scenario {
    /// Returns the same scenario for RocketMQ 5 in controller mode.
    const fn with_controllers(self, name: &'static str, about: &'static str) -> Self {
        Self { name, about, tools: &[FIVE], ..self }
    }

    /// Returns the same scenario, but only with `--all`.
    const fn in_long_runs(self) -> Self {
        Self { extent: Extent::All, ..self }
    }
}

/// Which runs include a scenario when it is not named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// In every run.
    Always,
    /// With `--all` only.
    All,
    /// Only when named, because it needs command-line inputs or is a benchmark.
    Named,
}

/// All scenarios, ordered so that the shared cluster is reused while it is healthy.
pub const ALL: &[&Scenario] = &[
    &network::SCENARIO,
    &coredns::SCENARIO,
    &apply::stock::SCENARIO,
    &apply::SCENARIO,
    &apply::THOROUGH,
    &planned::SCENARIO,
    &linted::SCENARIO,
    &helm::SCENARIO,
    &hardened::PLACED,
    &boot::SCENARIO,
    &leader_killed::SCENARIO,
    &outside::BY_NAME,
    &clients::BY_NAME,
    &leader_restarted::SCENARIO,
    &network_cut::SCENARIO,
    &rolling_restart::SCENARIO,
    &quorum_lost::SCENARIO,
    &all_killed::SCENARIO,
    &store_emptied::SCENARIO,
    &brokers_gone::SCENARIO,
    &outside::REBOOTED,
    // This scenario leaves several name servers on one node.
    &placement::DRAIN,
    &leader_killed::WITH_CONTROLLERS,
    &leader_restarted::WITH_CONTROLLERS,
    &network_cut::WITH_CONTROLLERS,
    &rolling_restart::WITH_CONTROLLERS,
    &all_killed::WITH_CONTROLLERS,
    &all_killed::NEW,
    &store_emptied::WITH_CONTROLLERS,
    &outside::WITH_CONTROLLERS,
    &outside::REBOOTED_WITH_CONTROLLERS,
    &network_cut::UNSEEN,
    &partitioned::FROM_NAME_SERVER,
    &partitioned::BRIEFLY,
    &partitioned::UNTIL_FAILOVER,
    &controllers::EMPTIED,
    &controllers::MISCOUNTED,
    &full_load::SCENARIO,
    &master_replaced::SCENARIO,
    // Each of the following scenarios installs its own cluster.
    &survives::SCENARIO,
    &standalone::SCENARIO,
    &replicated::SCENARIO,
    &doubted::SCENARIO,
    &frozen::SCENARIO,
    &offsets::SCENARIO,
    &message_kinds::SCENARIO,
    &disk_full::SCENARIO,
    &native_libraries::SCENARIO,
    &upgraded::SCENARIO,
    &upgraded::WITH_COORDINATOR,
    &upgraded::BY_HELM,
    &upgraded::WITH_COORDINATOR_BY_HELM,
    &change::SCENARIO,
    &version_changed::RAISED,
    &version_changed::LOWERED,
    &gaps::TWO_COPIES,
    &gaps::ONE_COPY,
    &gaps::BESIDE_STOCK,
    &default_clients::SCENARIO,
    &footprint::SCENARIO,
    &helm::boot::SCENARIO,
    &outside::BY_ADDRESS,
    &clients::BY_ADDRESS,
    &clients::TOUR,
    &proxies::SCENARIO,
    &load_balancers::SCENARIO,
    &host_network::SCENARIO,
    &accounts::SCENARIO,
    &accounts::CHANGED,
    &renewed::SCENARIO,
    &tls_switched::SCENARIO,
    &alerts::SERIES,
    &alerts::SCENARIO,
    &address_unpinned::SCENARIO,
    &two_groups::SCENARIO,
    &topics::SCENARIO,
    &files_deleted::SCENARIO,
    &files_deleted::WITH_CONTROLLERS,
    &placement::TOO_MANY,
    &mutants::SCENARIO,
    &mutants::OF_CONTROLLERS,
    &mutants::of_accounts::SCENARIO,
    &hardened::SCENARIO,
    &hardened::LEFT_OUT,
    &hardened::in_place::SCENARIO,
    &known_defect::SCENARIO,
    &manifests::SCENARIO,
    &commands::SCENARIO,
    &moved::FROM_RAFT,
    &moved::FROM_MASTERS,
    &moved::FROM_ACCOUNTS,
    &groups::SCENARIO,
    &node_replaced::SCENARIO,
    &disks_grown::SCENARIO,
    &disk_lost::SCENARIO,
    &pages::README,
    &pages::SCENARIO,
];

/// Returns the named scenarios. Without names, returns the default ones, or all, for this kind of nodes.
pub fn chosen(names: &[String], all: bool, nodes: Nodes) -> Result<Vec<&'static Scenario>> {
    if let Some(unknown) = names.iter().find(|name| ALL.iter().all(|scenario| scenario.name != name.as_str())) {
        let known: Vec<_> = ALL.iter().map(|scenario| scenario.name).collect();
        bail!("no scenario `{unknown}`; the scenarios are {}", known.join(", "));
    }
    let is_named = |scenario: &Scenario| names.iter().any(|name| name == scenario.name);
    let is_in_run = |extent| extent == Extent::Always || (all && extent == Extent::All);
    let is_ordinary = |scenario: &Scenario| {
        names.is_empty()
            && is_in_run(scenario.extent)
            && scenario.tools.contains(&Tool::RealNodes) == (nodes == Nodes::Real)
    };
    Ok(ALL.iter().copied().filter(|scenario| is_named(scenario) || is_ordinary(scenario)).collect())
}

/// Runs scenarios sequentially. After a failure, it prints diagnostics and resets the cluster.
pub fn run_all(scenarios: &[&Scenario], stage: &mut Stage) -> Report {
    let mut report = Report::default();
    for (number, scenario) in scenarios.iter().enumerate() {
        say(&format!("[{}/{}] {}: {}", number + 1, scenarios.len(), scenario.name, scenario.about));
        stage.shares_five = scenario.tools.contains(&FIVE);
        let passed = report.run(scenario.name, |measured| {
            let done = (scenario.run)(stage, measured);
            stage.note(measured);
            done.and_then(|()| stage.check())
        });
        if !passed {
            stage.abandon(scenario.name);
        }
    }
    for image in stage.world.kubelet.not_runnable() {
        say(&format!("not runnable, no artifact can be had: {image}"));
    }
    report
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    /// Returns the text between two markers in a page of docs/.
    fn section(page: &str, marker: &str) -> String {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(page);
        let text = std::fs::read_to_string(&path).unwrap();
        let (_, rest) = text.split_once(&format!("<!-- {marker} -->\n")).unwrap();
        rest.split_once(&format!("<!-- /{marker} -->")).unwrap().0.to_owned()
    }

    #[test]
    fn the_pages_name_every_scenario_once() {
        let mut wanted: Vec<&str> = ALL.iter().map(|scenario| scenario.name).collect();
        wanted.sort_unstable();
        for page in ["e2e.md", "zh/e2e.md"] {
            let table = section(page, "scenarios");
            let mut named: Vec<&str> = table.split('`').skip(1).step_by(2).collect();
            named.sort_unstable();
            assert_eq!(named, wanted, "docs/{page}");
        }
    }

    #[test]
    fn another_version_is_fetched_for_those_who_ask_for_it() {
        let is_fetched = |names: &[&str], all: bool| {
            let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
            chosen(&names, all, Nodes::Simulated)
                .unwrap()
                .iter()
                .any(|scenario| scenario.tools.contains(&Tool::RocketMq("5.5.0")))
        };
        assert!(!is_fetched(&["boot"], false) && is_fetched(&["known-defect"], false));
    }

    #[test]
    fn a_name_that_is_none_is_refused_with_those_that_are() {
        let error = chosen(&["boots".to_owned()], false, Nodes::Simulated).err().unwrap().to_string();
        assert!(error.contains("no scenario `boots`") && error.contains("boot, "), "{error}");
        assert!(chosen(&[], false, Nodes::Simulated).unwrap().iter().all(|scenario| scenario.extent == Extent::Always));
        let all = [Nodes::Simulated, Nodes::Real].map(|nodes| chosen(&[], true, nodes).unwrap()).concat();
        assert!(all.len() + 4 == ALL.len() && all.iter().all(|scenario| scenario.extent != Extent::Named));
    }
}
