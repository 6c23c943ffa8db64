//! The scenarios, and the runner that executes them.
//!
//! A scenario receives the [`harness::Harness`], which provides the testbed and, on request, a healthy shared cluster.
//! It records measurements, and fails with a named assertion. A new scenario needs one file and one line in [`ALL`].

mod accounts;
mod acknowledge;
mod acl;
mod address_unpinned;
mod agent_cost;
mod agent_in_image;
mod agent_off;
mod aging;
mod alerts;
mod all_killed;
mod applications;
mod apply;
mod authority;
mod boot;
mod brokers_gone;
mod change;
mod chaos;
mod clients;
mod cluster_checks;
mod commands;
mod consumer_reconnected;
mod controller_frozen;
mod controllers;
mod coredns;
mod credential_rotation;
mod default_clients;
mod deployments;
mod diagnostics;
mod disk_full;
mod disk_lost;
mod disks_grown;
mod doc_commands;
mod endurance;
mod faults;
mod flush_cost;
mod footprint;
mod forwarding;
mod fragments;
mod frozen;
mod full_load;
mod gaps;
mod gitops;
mod group_avoidance;
mod groups;
mod guide;
mod hardened;
pub mod harness;
mod helm;
mod host_network;
mod idle_epoch;
mod idle_queues;
pub mod java_client;
mod known_defect;
mod kubectl_wrapper;
mod leader_killed;
mod lint;
mod live;
mod load_balancers;
mod load_test;
mod manifests;
mod master_replaced;
mod master_suspected;
mod migration;
mod mutants;
mod native_libraries;
mod network;
mod network_cut;
mod node_replaced;
mod offsets;
mod outside;
mod partitioned;
mod placement;
mod plan;
mod power_cut;
mod preload;
mod processes;
mod production;
mod production_limits;
mod proxies;
mod proxy_restart;
mod quorum_lost;
mod recovery;
mod replicated;
mod responses_lost;
mod retention;
mod rolling_restart;
mod services;
mod shell;
mod standalone;
mod startup_failures;
mod status;
mod store_emptied;
mod survives;
mod tasks;
mod teams;
mod throughput;
mod tls_switched;
mod topics;
mod traffic;
mod two_groups;
mod unpinned;
mod upgrade;
mod version_changed;
pub mod workload;
mod zones;

use anyhow::{Result, bail};

use crate::node::NodeMode;
use crate::progress::log_progress;
use crate::report::Report;
use crate::report::measured::Measurements;
use crate::tools::Tool;
use harness::Harness;

/// One end-to-end test.
pub struct Scenario {
    /// The name on the command line.
    pub name: &'static str,
    /// A one-line description.
    pub description: &'static str,
    /// Which test runs include the scenario if the command line names no scenarios.
    pub tier: RunTier,
    /// The prerequisites, in addition to the Kubernetes cluster.
    pub tools: &'static [Tool],
    pub run: fn(&mut Harness, &mut Measurements) -> Result<()>,
}

/// RocketMQ 5.5.0. If a scenario lists this tool in `tools`, the shared cluster runs in controller mode.
pub const ROCKETMQ_5: Tool = Tool::RocketMq("5.5.0");

impl Scenario {
    /// Returns the same scenario for RocketMQ 5 in controller mode.
    const fn with_controllers(self, name: &'static str, description: &'static str) -> Self {
        Self { name, description, tools: &[ROCKETMQ_5], ..self }
    }

    /// Returns the same scenario, restricted to runs with `--all`.
    const fn only_in_full_runs(self) -> Self {
        Self { tier: RunTier::All, ..self }
    }
}

/// Which test runs include a scenario if the command line names no scenarios.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunTier {
    /// The scenario is in the default run, and in runs with `--all`.
    Always,
    /// The scenario runs only with `--all`.
    All,
    /// The scenario runs only if it is named, because it needs command-line inputs or is a benchmark.
    Named,
}

/// All scenarios, ordered so that the shared cluster is reused while it is healthy.
pub const ALL: &[&Scenario] = &[
    &network::SCENARIO,
    &coredns::SCENARIO,
    &coredns::DIRECTIVES,
    &apply::stock::SCENARIO,
    &apply::SCENARIO,
    &apply::ALL_EXAMPLES_SCENARIO,
    &plan::SCENARIO,
    &lint::SCENARIO,
    &fragments::SCENARIO,
    &fragments::ALL_MISTAKES,
    &deployments::admission::SCENARIO,
    &helm::SCENARIO,
    &boot::SCENARIO,
    &leader_killed::SCENARIO,
    &outside::BY_NAME,
    &clients::BY_NAME,
    &network_cut::SCENARIO,
    &rolling_restart::SCENARIO,
    &quorum_lost::SCENARIO,
    &all_killed::SCENARIO,
    &store_emptied::SCENARIO,
    &brokers_gone::SCENARIO,
    &outside::REBOOTED,
    // The drain scenario is the last to use this shared cluster, because it leaves several name servers on one node.
    &placement::DRAIN,
    &leader_killed::WITH_CONTROLLERS,
    &network_cut::WITH_CONTROLLERS,
    &rolling_restart::WITH_CONTROLLERS,
    &all_killed::WITH_CONTROLLERS,
    &all_killed::NEW_CLUSTER,
    &store_emptied::WITH_CONTROLLERS,
    &outside::WITH_CONTROLLERS,
    &outside::REBOOTED_WITH_CONTROLLERS,
    &network_cut::PARTITIONED_FROM_CONTROLLERS,
    &partitioned::NAME_SERVER_PARTITION,
    &partitioned::BRIEF_PARTITION,
    &partitioned::PARTITION_UNTIL_FAILOVER,
    &controllers::STORE_EMPTIED,
    &controllers::EPOCH_BEHIND,
    &consumer_reconnected::SCENARIO,
    &full_load::SCENARIO,
    &master_replaced::SCENARIO,
    // Each of the following scenarios installs its own cluster.
    &survives::SCENARIO,
    &zones::SCENARIO,
    &standalone::SCENARIO,
    &replicated::SCENARIO,
    &deployments::quota::SCENARIO,
    &deployments::smallest::SCENARIO,
    &load_test::SCENARIO,
    &deployments::gateway::SCENARIO,
    &deployments::platform::SCENARIO,
    &deployments::platform::VERSION_4,
    &deployments::volumes::SCENARIO,
    &deployments::shared::SCENARIO,
    &deployments::version_4::REPLICATED,
    &deployments::version_4::ACL,
    &deployments::restored::SCENARIO,
    &master_suspected::SCENARIO,
    &agent_cost::SCENARIO,
    &flush_cost::SCENARIO,
    &retention::cost::SCENARIO,
    &agent_off::SCENARIO,
    &agent_off::OTHER_MODES,
    &controller_frozen::SCENARIO,
    &frozen::SCENARIO,
    &offsets::SCENARIO,
    &acknowledge::SCENARIO,
    &chaos::profiles::SHORT,
    &chaos::profiles::WORST_CASES,
    &chaos::profiles::SECURED,
    &chaos::profiles::TWO_GROUPS,
    &chaos::profiles::PEAK_LOAD,
    &chaos::profiles::UPGRADED,
    &chaos::profiles::SOAK,
    &chaos::profiles::SOAK_OTHERS,
    &chaos::recovery_cost::SCENARIO,
    &endurance::SCENARIO,
    &proxy_restart::SCENARIO,
    &responses_lost::SCENARIO,
    &disk_full::SCENARIO,
    &startup_failures::SCENARIO,
    &native_libraries::SCENARIO,
    &upgrade::SCENARIO,
    &upgrade::BY_HELM,
    &unpinned::SCENARIO,
    &change::SCENARIO,
    &version_changed::VERSION_UPGRADE,
    &version_changed::VERSION_DOWNGRADE,
    &gaps::ACK_TWO_COPIES,
    &gaps::ACK_ONE_COPY,
    &gaps::UNTUNED_BENCHMARK,
    &default_clients::SCENARIO,
    &forwarding::ONCE,
    &forwarding::VERSION_5_5_1,
    &forwarding::ROLLOUTS,
    &forwarding::SECURED,
    &forwarding::KILLED,
    &forwarding::IDLE_COST,
    &footprint::SCENARIO,
    &helm::boot::SCENARIO,
    &outside::BY_ADDRESS,
    &clients::BY_ADDRESS,
    &clients::EACH_MODE,
    &proxies::SCENARIO,
    &load_balancers::SCENARIO,
    &host_network::SCENARIO,
    &accounts::SCENARIO,
    &acl::defaults::SCENARIO,
    &acl::careless::SCENARIO,
    &acl::matrix::SCENARIO,
    &acl::matrix::EACH_VERSION,
    &acl::matrix::WHILE_FORWARDING,
    &acl::clients::SCENARIO,
    &acl::clients::THROUGHPUT,
    &acl::reinstalled::SCENARIO,
    &acl::ports::UPGRADED,
    &acl::ports::MODES,
    &acl::ports::GUESTS,
    &acl::sync::SCENARIO,
    &acl::sync::BY_HELM,
    &acl::new_brokers::SCENARIO,
    &acl::rollouts::UPGRADED,
    &acl::rollouts::UPGRADED_OLDEST,
    &acl::rollouts::ENABLED,
    &acl::rollouts::VERSION_5_5_1,
    &production::SCENARIO,
    &production_limits::SCENARIO,
    &agent_in_image::SCENARIO,
    &credential_rotation::SCENARIO,
    &tls_switched::SCENARIO,
    &alerts::SERIES_SCENARIO,
    &alerts::SCENARIO,
    &retention::misbehaving::SCENARIO,
    &retention::misbehaving::upgraded::SCENARIO,
    &retention::CONTROLLER,
    &retention::STANDALONE,
    &retention::REPLICATED,
    &retention::DLEDGER,
    &retention::restored::SCENARIO,
    &retention::stock::SCENARIO,
    &address_unpinned::SCENARIO,
    &two_groups::SCENARIO,
    &group_avoidance::SCENARIO,
    &topics::SCENARIO,
    &teams::SCENARIO,
    &status::SCENARIO,
    &status::OTHER_CHART,
    &status::scale::SCENARIO,
    &idle_epoch::SCENARIO,
    &idle_queues::SCENARIO,
    &idle_queues::REPLICATED,
    &idle_queues::DLEDGER,
    &idle_queues::repaired::SCENARIO,
    &power_cut::SCENARIO,
    &placement::MORE_BROKERS_THAN_NODES,
    &mutants::SCENARIO,
    &mutants::WITH_CONTROLLERS,
    &mutants::security::SCENARIO,
    &hardened::SCENARIO,
    &hardened::OMIT_EACH_PASS,
    &hardened::in_place::SCENARIO,
    &known_defect::SCENARIO,
    &manifests::SCENARIO,
    &commands::SCENARIO,
    &migration::FROM_DLEDGER,
    &migration::FROM_MASTER_SLAVE,
    &migration::FROM_ACL_CLUSTER,
    &groups::SCENARIO,
    &node_replaced::SCENARIO,
    &disks_grown::SCENARIO,
    &disk_lost::SCENARIO,
    &recovery::controllers_lost::SCENARIO,
    &recovery::behind::SCENARIO,
    &recovery::clone::SCENARIO,
    &tasks::SCENARIO,
    &gitops::defaults::ARGO_CD,
    &gitops::defaults::FLUX,
    &gitops::lifecycle::ARGO_CD,
    &gitops::label_tracking::SCENARIO,
    &gitops::unpinned::SCENARIO,
    &gitops::lifecycle::HELM_RELEASE,
    &gitops::lifecycle::KUSTOMIZATION,
    &doc_commands::README_SCENARIO,
    &doc_commands::SCENARIO,
];

/// Returns the named scenarios. If `names` is empty, returns the default scenarios for the node mode.
/// `include_all` adds the scenarios that run only with `--all`.
pub fn select(names: &[String], include_all: bool, nodes: NodeMode) -> Result<Vec<&'static Scenario>> {
    let is_known = |name: &str| ALL.iter().any(|scenario| scenario.name == name);
    if let Some(unknown) = names.iter().find(|name| !is_known(name)) {
        let valid_names: Vec<_> = ALL.iter().map(|scenario| scenario.name).collect();
        bail!("no scenario `{unknown}`; the scenarios are {}", valid_names.join(", "));
    }
    let is_named = |scenario: &Scenario| names.iter().any(|name| name == scenario.name);
    let is_in_run = |tier| tier == RunTier::Always || (include_all && tier == RunTier::All);
    let fits_node_mode = |scenario: &Scenario| {
        let needs_real_nodes = scenario.tools.contains(&Tool::RealNodes);
        needs_real_nodes == (nodes == NodeMode::Real)
    };
    let is_default = |scenario: &Scenario| names.is_empty() && is_in_run(scenario.tier) && fits_node_mode(scenario);
    Ok(ALL.iter().copied().filter(|scenario| is_named(scenario) || is_default(scenario)).collect())
}

/// Runs scenarios sequentially. After a failure, it prints diagnostics and resets the cluster.
pub fn run_all(scenarios: &[&Scenario], harness: &mut Harness) -> Report {
    let mut report = Report::default();
    for (index, scenario) in scenarios.iter().enumerate() {
        log_progress(&format!("[{}/{}] {}: {}", index + 1, scenarios.len(), scenario.name, scenario.description));
        harness.uses_controllers = scenario.tools.contains(&ROCKETMQ_5);
        let passed = report.run_and_record(scenario.name, |measured| {
            let result = (scenario.run)(harness, measured);
            harness.record_kubelet_data(measured);
            let result = match (result, harness.check_testbed_health()) {
                // A fault of the testbed is often the cause of the scenario's error.
                (Err(error), Err(fault)) => Err(error.context(format!("{fault:#}"))),
                (result, health) => result.and(health),
            };
            match &result {
                Ok(()) => log_progress(&format!("{}: passed", scenario.name)),
                Err(error) => log_progress(&format!("{}: FAILED: {error:#}", scenario.name)),
            }
            result
        });
        if !passed {
            harness.clean_up_after_failure(scenario.name);
        }
    }
    for image in harness.testbed.kubelet.unrunnable_images() {
        log_progress(&format!("not runnable, no artifact can be had: {image}"));
    }
    report
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn docs_list_every_scenario_once() {
        let mut expected: Vec<&str> = ALL.iter().map(|scenario| scenario.name).collect();
        expected.sort_unstable();
        let page = include_str!("../../../../docs/contributing/e2e.md");
        let (_, rest) = page.split_once("<!-- scenarios -->\n").unwrap();
        let (table, _) = rest.split_once("<!-- /scenarios -->").unwrap();
        // The scenario names are the text between each pair of backticks.
        let mut named: Vec<&str> = table.split('`').skip(1).step_by(2).collect();
        named.sort_unstable();
        assert_eq!(named, expected, "the scenarios of docs/contributing/e2e.md");
    }

    #[test]
    fn a_workflow_runs_every_scenario() {
        let workflow = include_str!("../../../../.github/workflows/scheduled.yml");
        let runs: Vec<&str> = workflow.lines().filter_map(|line| line.trim().strip_prefix("- e2e ")).collect();
        let mut missing: Vec<&str> = ALL.iter().map(|scenario| scenario.name).collect();
        for run in runs {
            let arguments: Vec<String> = run.split(' ').map(str::to_owned).collect();
            let selected = crate::select_scenarios(&crate::options::Options::parse(&arguments).unwrap()).unwrap();
            missing.retain(|name| selected.iter().all(|scenario| scenario.name != *name));
        }
        // The step `page-applied` runs these with the web UI's downloads.
        assert_eq!(missing, ["manifests", "commands"]);
    }

    #[test]
    fn rocketmq_5_is_fetched_only_if_required() {
        let is_fetched = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
            select(&names, false, NodeMode::Simulated)
                .unwrap()
                .iter()
                .any(|scenario| scenario.tools.contains(&Tool::RocketMq("5.5.0")))
        };
        assert!(!is_fetched(&["boot"]) && is_fetched(&["known-defect"]));
    }

    #[test]
    fn select_rejects_unknown_names_and_filters_by_tier() {
        let error = select(&["boots".to_owned()], false, NodeMode::Simulated).err().unwrap().to_string();
        assert!(error.contains("no scenario `boots`") && error.contains("boot, "), "{error}");
        assert!(
            select(&[], false, NodeMode::Simulated).unwrap().iter().all(|scenario| scenario.tier == RunTier::Always)
        );
        let include_all = true;
        let all = [NodeMode::Simulated, NodeMode::Real].map(|nodes| select(&[], include_all, nodes).unwrap()).concat();
        let named_tier_count = 21;
        assert_eq!(all.len() + named_tier_count, ALL.len());
        assert!(all.iter().all(|scenario| scenario.tier != RunTier::Named));
    }
}
