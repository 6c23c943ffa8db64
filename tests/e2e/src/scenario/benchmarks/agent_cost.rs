//! Compares the highest throughput with and without the agent. One cluster runs at a time.

use std::time::Duration;

use anyhow::{Result, ensure};

use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::availability::gaps::median;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "agent-cost",
    description: "the benchmark of `cargo xtask bench --cluster`: sends, redeliveries and due messages at the highest \
            load on Java 8, with and without the agent",
    tools: &[ROCKETMQ_5, Tool::Java8],
    run,
};

/// Each rate that is compared, with the lowest allowed ratio to the rate without the agent.
const BUDGETS: [(&str, f64); 5] = [
    ("plain sends", 0.95),
    ("sends beside a failing consumer", 0.85),
    // Each of a default consumer's 20 threads waits until its retry is replicated.
    ("redeliveries", 0.3),
    ("redeliveries to a consumer with 64 threads", 0.8),
    ("due delayed messages", 0.8),
];

/// Restores the brokers' default settings, which small.yaml reduces. Mapped files count as memory.
pub const SETTINGS: &str = "broker.jvm.options=null,broker.jvm.heap=null,broker.jvm.direct=null,\
    broker.config.mappedFileSizeCommitLog=268435456,broker.config.maxHashSlotNum=null,broker.config.maxIndexNum=null,\
    broker.resources.limits.memory=8Gi";

const ROUNDS: usize = 3;

/// On saturated cores, the send rate rises for about 100 s while the JIT compiler works.
pub const WARM_UP: Duration = Duration::from_secs(100);
const MEASURED_TIME: Duration = Duration::from_secs(20);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let mut rounds = Vec::new();
    for round in 0..ROUNDS {
        let is_agent_first = round.is_multiple_of(2);
        let first = measure_cluster(harness, is_agent_first, measured)?;
        let second = measure_cluster(harness, !is_agent_first, measured)?;
        rounds.push(if is_agent_first { (first, second) } else { (second, first) });
    }
    combine_checks(BUDGETS.iter().enumerate().map(|(index, (name, budget))| {
        let mut ratios: Vec<f64> = rounds.iter().map(|(with, without)| with[index] / without[index]).collect();
        let ratio = median(&mut ratios);
        // `median` has sorted the ratios.
        let (low, high) = (ratios[0], ratios[ROUNDS - 1]);
        let result =
            format!("{name}: a median of {ratio:.2} of the rate without the agent, from {low:.2} to {high:.2}");
        log_note(measured, result.clone());
        Assertion::Rate.check(high >= *budget, || format!("{result}; the budget is {budget}"))
    }))
}

/// Installs a cluster, and returns its rates per second in the order of [`BUDGETS`].
fn measure_cluster(harness: &mut Harness, has_agent: bool, measured: &mut Measurements) -> Result<[f64; 5]> {
    // The agent has its own ACL provider, whose cost `acl-throughput` measures.
    let settings = format!("{SETTINGS},{OPEN},agent.enabled={has_agent}");
    let release = harness.install_dedicated_cluster("agent-cost", &["--set", &settings], measured)?;
    faults::await_full_group(&release)?;
    // A consumer finds a retry topic that is created later only at its next rebalance.
    let mut topics = ["plain", "failing", "failing-threaded", "due"].map(|name| MetadataEntry::topic(name, 8)).to_vec();
    topics.extend(["%RETRY%load-failing", "%RETRY%load-failing-threaded"].map(|name| MetadataEntry::topic(name, 1)));
    release
        .with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &topics, Duration::from_mins(1)))?;
    let client = Traffic::connect_to_topic(&release, "plain", &ClientKind::InCluster)?;
    client.await_first_message()?;
    client.driver().run_load("plain", WARM_UP)?;
    // This runs longer, because its budget leaves the least room for noise.
    let plain = client.driver().run_load("plain", 2 * MEASURED_TIME)?;
    let threaded = client.driver().run_load("failing-threaded", MEASURED_TIME)?;
    let failing = client.driver().run_load("failing", MEASURED_TIME)?;
    let due = client.driver().run_load("due", MEASURED_TIME)?;
    let rates = [plain.sends, failing.sends, failing.deliveries, threaded.deliveries, due.deliveries];
    log_note(measured, format!("agent.enabled={has_agent}: {rates:?} per second"));
    ensure!(!rates.contains(&0.0), "a rate is zero, so the ratios would be meaningless");
    drop(client);
    harness.delete_release(&release)?;
    // Deleting a namespace leaves the volumes' files in memory.
    std::fs::remove_dir_all(harness.testbed.scratch.path("nodes"))?;
    Ok(rates)
}
