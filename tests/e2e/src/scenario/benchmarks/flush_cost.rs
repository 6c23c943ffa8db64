//! Compares the highest throughput of the default flush with that of `ASYNC_FLUSH`, on the machine's own disk.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use super::agent_cost::{SETTINGS, WARM_UP};
use crate::kubelet::volumes::node_disk_path;
use crate::process::capture_stdout;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::aging::store_of;
use crate::scenario::availability::gaps::median;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, preload};
use crate::testbed::{NODES, Testbed};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "flush-cost",
    description: "part of `cargo xtask bench --cluster`: sends at the highest load with the default flush and with \
            `ASYNC_FLUSH`, on a real disk, and with 2 ms added to each flush",
    tools: &[ROCKETMQ_5, Tool::Java8],
    run,
};

const BUDGET: f64 = 0.8;
const ROUNDS: usize = 7;
const ROUND_TIME: Duration = Duration::from_secs(5);
const TOPIC: &str = "plain";

/// While a store has this file, slow-flush.c delays each flush.
const SLOW_MARKER: &str = "slow-flush";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let _volumes = RealVolumes::mount(&harness.testbed)?;
    let flushed = install(harness, "flushed", "", measured)?;
    let unflushed = install(harness, "unflushed", ",broker.config.flushDiskType=ASYNC_FLUSH", measured)?;
    let clients = [warm_up(&flushed)?, warm_up(&unflushed)?];

    let ratio = compare(&clients, "this disk", "ASYNC_FLUSH", measured)?;
    for pod in flushed.pods("broker").iter().chain(&unflushed.pods("broker")) {
        fs::write(store_of(pod)?.join(SLOW_MARKER), "")?;
    }
    compare(&clients, "2 ms more per flush", "ASYNC_FLUSH", measured)?;
    drop(clients);
    harness.testbed.delete_namespaces()?;
    Assertion::Rate.check_budget(ratio >= BUDGET, || format!("{ratio:.2} of ASYNC_FLUSH; the budget is {BUDGET}"))
}

fn install(harness: &Harness, namespace: &str, flush: &str, measured: &mut Measurements) -> Result<Release> {
    let testbed = &harness.testbed;
    // One name server and one controller per cluster leave the cores to the brokers.
    let settings = format!("{SETTINGS},namesrv.replicas=1,controller.replicas=1{flush}");
    let release = Release::install_modified(testbed, namespace, &["--set", &settings], |objects| {
        preload::add(testbed, objects, "slow-flush.c", BROKER_GROUP)
    })?;
    await_cluster_ready(&release, measured)?;
    faults::await_full_group(&release)?;
    Ok(release)
}

pub fn warm_up(release: &Release) -> Result<Traffic<'_>> {
    let topics = [MetadataEntry::topic(TOPIC, 8)];
    release
        .with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &topics, Duration::from_mins(1)))?;
    let client = Traffic::connect_to_topic(release, TOPIC, &ClientKind::InCluster)?;
    client.await_first_message()?;
    client.driver().run_load(TOPIC, WARM_UP)?;
    Ok(client)
}

/// Loads the clusters in turns, and returns the median ratio of the first one's rate to the second one's.
pub fn compare(clients: &[Traffic; 2], case: &str, other: &str, measured: &mut Measurements) -> Result<f64> {
    let mut rates = [Vec::new(), Vec::new()];
    for round in 0..ROUNDS {
        for index in [round % 2, 1 - round % 2] {
            rates[index].push(clients[index].driver().run_load(TOPIC, ROUND_TIME)?.sends);
        }
    }
    let mut ratios: Vec<f64> = rates[0].iter().zip(&rates[1]).map(|(first, second)| first / second).collect();
    let ratio = median(&mut ratios);
    let [first, second] = rates.map(|mut rates| median(&mut rates));
    let result = format!("{first:.0} sends per second, and {second:.0} with {other}");
    log_note(measured, format!("{case}: {result}; a median ratio of {ratio:.2}, of {ratios:.2?}"));
    Ok(ratio)
}

/// Keeps the nodes' volumes in a directory on disk instead of in memory, until it is dropped.
pub struct RealVolumes {
    directory: PathBuf,
    mount_points: Vec<PathBuf>,
}

impl RealVolumes {
    pub fn mount(testbed: &Testbed) -> Result<Self> {
        let mut volumes =
            Self { directory: testbed.tools.project.join("target/e2e/volumes"), mount_points: Vec::new() };
        for (node, _) in NODES {
            let paths = [volumes.directory.join(node), node_disk_path(&testbed.scratch, node, "/var/lib/volumes")];
            paths.iter().try_for_each(fs::create_dir_all)?;
            capture_stdout(Command::new("mount").arg("--bind").args(&paths))?;
            volumes.mount_points.push(paths[1].clone());
        }
        Ok(volumes)
    }
}

impl Drop for RealVolumes {
    fn drop(&mut self) {
        let _ = capture_stdout(Command::new("umount").arg("--lazy").args(&self.mount_points));
        let _ = fs::remove_dir_all(&self.directory);
    }
}
