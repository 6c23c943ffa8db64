//! All brokers, name servers and controllers are killed at the same time.

use std::time::Duration;

use anyhow::Result;

use super::faults;
use super::harness::{GROUP, Harness, smoke_test_passes};
use super::traffic::{ClientKind, Traffic};
use super::{Extent, ROCKETMQ_5, Scenario};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::measured::Measurements;

/// The wait for a committed consumer offset to reach the disk. Brokers persist consumer offsets every 5 s.
const OFFSET_FLUSH: Duration = Duration::from_secs(6);

/// How often all servers are killed. A partially written message must not block later messages, and not every kill
/// interrupts a write.
const ROUNDS: usize = 2;

pub const SCENARIO: Scenario = Scenario {
    name: "all-killed",
    about: "kill -9 of all brokers and name servers at once: they recover without losing a message",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "all-five-killed",
    "controller mode on 5.5.0: kill -9 of all brokers, name servers and controllers at once",
);

/// Kills all servers of a newly installed cluster. Such a cluster is in its first master epoch, so no earlier epoch
/// gives the master and its replicas a common offset to which they can truncate their logs.
pub const NEW: Scenario = Scenario {
    name: "new-killed",
    about: "controller mode on 5.5.0: kill -9 of all servers of a new cluster; the master returns and replication \
            resumes",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run: new,
};

fn new(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated("new", &[], measured)?;
    smoke_test_passes(&release)?;
    kill_everything(&release);
    faults::await_healthy(&release, GROUP, 3)?;
    smoke_test_passes(&release)?;
    harness.delete_release(&release)
}

fn kill_everything(release: &Release) {
    log_progress("kill -9 of everything");
    for component in ["broker", "namesrv", "controller"] {
        release.pods(component).iter().for_each(|pod| pod.kill());
    }
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start(release, GROUP, &ClientKind::Inside)?;
    traffic.await_progress()?;
    traffic.commit_idle_offset(GROUP)?;
    std::thread::sleep(OFFSET_FLUSH);
    for _ in 0..ROUNDS {
        traffic.record_fault("kill -9 of everything")?;
        kill_everything(release);
        traffic.await_progress()?;
        faults::await_healthy(release, GROUP, 3)?;
    }
    traffic.verify(measured)
}
