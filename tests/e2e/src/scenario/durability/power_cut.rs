//! All nodes lose power at once, and return with only what their disks had flushed.

use std::fs::File;
use std::path::Path;
use std::time::Duration;

use anyhow::Result;

use super::chaos::Disks;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::aging::{data_files, store_of};
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::NODES;

pub const SCENARIO: Scenario = Scenario {
    name: "power-cut",
    description: "every node of a new cluster loses power: it recovers with only the two replicas, and then with empty \
            and truncated copies of its small files, and loses no message",
    tools: &[ROCKETMQ_5],
    run,
};

/// The time to start nine servers on two cores, and to elect.
const RECOVERY_TIMEOUT: Duration = Duration::from_mins(3);

/// Larger files belong to a log, an index or the timer wheel, which RocketMQ recovers from the commit log.
const SMALL_FILE_BYTES: u64 = 64 << 10;

/// Which small files a power cut damages, and how much of each it leaves.
#[derive(Clone, Copy, Debug)]
struct Damage {
    hits_backups: bool,
    kept_percent: u64,
}

const DAMAGES: [Damage; 4] = [
    Damage { hits_backups: false, kept_percent: 0 },
    Damage { hits_backups: false, kept_percent: 60 },
    Damage { hits_backups: true, kept_percent: 0 },
    Damage { hits_backups: true, kept_percent: 60 },
];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let disks = Disks::mount(&harness.testbed, &harness.testbed.scratch.path(""))?;
    let release = harness.install_dedicated_cluster("power", &[], measured)?;
    faults::await_full_group(&release)?;
    let kubelet = &release.testbed.kubelet;
    let mut traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.max_send_gap = RECOVERY_TIMEOUT;
    traffic.await_acknowledgements()?;

    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    traffic.record_fault("all nodes lose power, and the master's stays off")?;
    cut_power(&release, &disks)?;
    for (node, _) in NODES.iter().filter(|(node, _)| *node != master.node) {
        kubelet.power_on(node);
    }
    traffic.await_acknowledgements()?;
    kubelet.power_on(&master.node);

    for damage in DAMAGES {
        faults::await_full_group(&release)?;
        traffic.record_fault(&format!("all nodes lose power: {damage:?}"))?;
        cut_power(&release, &disks)?;
        for pod in release.pods("broker").iter().chain(&release.pods("controller")) {
            damage.apply(&store_of(pod)?)?;
        }
        for (node, _) in NODES {
            kubelet.power_on(node);
        }
        traffic.await_acknowledgements()?;
    }
    faults::await_full_group(&release)?;
    traffic.verify(measured)?;
    faults::ensure_repair(&release, "controller", "FlushedRaftLog")?;
    harness.delete_release(&release)
}

/// The servers stop while they acknowledge. If they were disconnected first, they would have time to flush.
fn cut_power(release: &Release, disks: &Disks) -> Result<()> {
    for (node, _) in NODES {
        release.testbed.kubelet.power_off(node);
    }
    NODES.iter().try_for_each(|(node, _)| disks.discard_unflushed_writes(&release.testbed, node))
}

impl Damage {
    fn apply(self, directory: &Path) -> Result<()> {
        for path in data_files(directory)? {
            if path.is_dir() {
                self.apply(&path)?;
                continue;
            }
            let length = path.metadata()?.len();
            let is_backup = path.extension().is_some_and(|extension| extension == "bak");
            if length > 0 && length < SMALL_FILE_BYTES && is_backup == self.hits_backups {
                log_progress(&format!("damaging {}", path.display()));
                File::options().write(true).open(&path)?.set_len(length * self.kept_percent / 100)?;
            }
        }
        Ok(())
    }
}
