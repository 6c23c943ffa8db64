//! Measures what the agent's cleaner costs with many topics and consumer groups.

use std::time::Duration;

use anyhow::Result;

use super::pending;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::MetadataEntry;
use crate::scenario::benchmarks::agent_cost::SETTINGS;
use crate::scenario::benchmarks::flush_cost::{RealVolumes, compare, warm_up};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, log_note};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, processes};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "retention-cost",
    description: "part of `cargo xtask bench --cluster`: the cleaner's CPU use with 1,000 topics and 1,000 groups, and \
            the highest send rate with and without `broker.deleteUnconsumed`",
    tools: &[ROCKETMQ_5],
    run,
};

const COUNT: usize = 1000;
const TOPICS_PER_GROUP: usize = 5;
const CPU_BUDGET: f64 = 0.05;
const RATE_BUDGET: f64 = 0.95;

/// With this limit, the cleaner always wants to delete, and so scans as often as it may.
const VALUES: &str = "namesrv.replicas=1,controller.replicas=1,broker.config.diskMaxUsedSpaceRatio=10";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let _volumes = RealVolumes::mount(&harness.testbed)?;
    let keeping = install(harness, "keeping", false, measured)?;
    let deleting = install(harness, "deleting", true, measured)?;
    let clients = [warm_up(&keeping)?, warm_up(&deleting)?];

    let ratio = compare(&clients, "default", "deleteUnconsumed", measured)?;
    let cores = processes::measure_threads(&keeping, "rmq-", Duration::from_mins(1))?.process;
    let note = format!("the cleaner's threads use {:.1} % of a core", cores * 100.0);
    log_note(measured, note.clone());
    drop(clients);
    harness.testbed.delete_namespaces()?;
    Assertion::Resources.check_budget(cores > 0.0 && cores < CPU_BUDGET, || note)?;
    Assertion::Rate.check_budget(ratio >= RATE_BUDGET, || format!("a ratio of {ratio:.2}; the budget is {RATE_BUDGET}"))
}

/// Every group has an unread message in each of its topics.
fn install(harness: &Harness, namespace: &str, deletes: bool, measured: &mut Measurements) -> Result<Release> {
    let settings = format!("{SETTINGS},{VALUES},broker.deleteUnconsumed={deletes}");
    let release = Release::install(&harness.testbed, namespace, &["--set", &settings])?;
    await_cluster_ready(&release, measured)?;
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP)?;

    let (master, _) = faults::await_master(&release, BROKER_GROUP)?;
    let topic = |number: usize| format!("topic-{}", number % COUNT);
    release.with_admin_client(|cluster| {
        for number in 0..COUNT {
            MetadataEntry::topic(&topic(number), 4).send(cluster, &master)?;
            for _ in 0..2 {
                cluster.request(&master, &pending::message(&topic(number), "", "unread")?)?;
            }
        }
        for number in 0..COUNT {
            let group = format!("group-{number}");
            MetadataEntry::consumer_group(&group).send(cluster, &master)?;
            for next in number..number + TOPICS_PER_GROUP {
                MetadataEntry::consumer_offset(&topic(next), &group).send(cluster, &master)?;
            }
        }
        Ok(())
    })?;
    Ok(release)
}
