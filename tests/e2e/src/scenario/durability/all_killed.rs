//! All brokers, name servers and controllers are killed at the same time.

use std::fs::read_to_string;
use std::time::Duration;

use anyhow::Result;

use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::aging::store_of;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness, check_smoke_test};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario};

/// The time for a committed consumer offset to reach the disk. Brokers persist consumer offsets every 5 s.
const OFFSET_FLUSH_TIME: Duration = Duration::from_secs(6);

/// How many times all servers are killed. Several rounds make it likelier that a kill interrupts a write: the
/// partially written message must not block later messages.
const ROUNDS: usize = 2;

/// The time for the controllers to start, and for a broker to start twice.
const RESTART_TIMEOUT: Duration = Duration::from_mins(3);

pub const SCENARIO: Scenario = Scenario {
    name: "all-killed",
    description: "kill -9 of all brokers and name servers at once: they recover without losing a message",
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "all-five-killed",
    "controller mode on 5.5.0: kill -9 of all brokers, name servers and controllers at once",
);

/// The controllers miss the master's death, and assign its epoch again. In the first epoch, the master and its replicas
/// have no earlier one from which to derive a common log truncation point.
pub const NEW_CLUSTER: Scenario = Scenario {
    name: "new-killed",
    description: "controller mode on 5.5.0: kill -9 of all servers of a new cluster; the master returns first, \
            takes a new epoch, and replication resumes",
    tools: &[ROCKETMQ_5],
    run: run_on_new_cluster,
};

fn run_on_new_cluster(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("new", &[], measured)?;
    check_smoke_test(&release)?;
    faults::await_full_group(&release)?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    let epoch_file = store_of(&master)?.join("epochFileCheckpoint");
    // Two lines precede the entries: their number, and a checksum.
    let epochs = || anyhow::Ok(read_to_string(&epoch_file)?.lines().skip(2).map(str::to_owned).collect::<Vec<_>>());
    let before = epochs()?;

    let (controllers, brokers) = (release.pods("controller"), release.pods("broker"));
    controllers.iter().chain(&brokers).try_for_each(|pod| pod.keep_down())?;
    controllers.iter().chain([&master]).for_each(|pod| pod.allow_restart());
    let after =
        wait_for("a change of the epochs", RESTART_TIMEOUT, || Ok(Some(epochs()?).filter(|now| *now != before)))?;
    Assertion::OneMaster.check(after.starts_with(&before), || format!("the epochs {before:?} became {after:?}"))?;

    for pod in &brokers {
        pod.allow_restart();
    }
    faults::await_full_group(&release)?;
    check_smoke_test(&release)?;
    harness.delete_release(&release)
}

fn kill_all_servers(release: &Release) {
    log_progress("kill -9 of everything");
    for component in ["broker", "namesrv", "controller"] {
        release.pods(component).iter().for_each(|pod| pod.kill());
    }
}

/// Kills all servers `ROUNDS` times under load, and checks that no acknowledged message or consumer offset is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let mut traffic = Traffic::start_with_idle_consumer(release)?;
    std::thread::sleep(OFFSET_FLUSH_TIME);
    for _ in 0..ROUNDS {
        traffic.record_fault("kill -9 of everything")?;
        kill_all_servers(release);
        traffic.await_acknowledgements()?;
        faults::await_full_group(release)?;
    }
    traffic.verify(measured)
}
