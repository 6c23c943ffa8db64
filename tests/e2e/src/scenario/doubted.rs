//! The master is alive, but its replicas have reason to suspect that it has failed.

use std::time::Duration;

use anyhow::Result;

use super::controllers::known;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::release::Release;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "master-doubted",
    about: "controller mode on 5.5.0: the master is frozen, then partitioned from its replicas, three times each; no \
            message is lost",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

const ROUNDS: usize = 3;
/// Longer than the replicas' timeout, shorter than the controllers'.
const FROZEN: Duration = Duration::from_secs(6);
const PARTED: Duration = Duration::from_secs(12);

/// Enough producers to always have a message in flight. With only one, detecting a loss would depend on luck.
const SENDERS: usize = 4;

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("doubted", &[], measured)?;
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    let load = traffic.load(GROUP, SENDERS)?;
    for _ in 0..ROUNDS {
        traffic.flows()?;
        let (_, pod) = faults::leader(&release, GROUP)?;
        traffic.fault(&format!("{} is frozen", pod.name))?;
        pod.freeze(true);
        std::thread::sleep(FROZEN);
        pod.freeze(false);
        settled(&release, measured, "frozen")?;
    }
    for _ in 0..ROUNDS {
        traffic.flows()?;
        let (_, pod) = faults::leader(&release, GROUP)?;
        traffic.fault(&format!("{} reaches no replica", pod.name))?;
        let others = release.pods("broker").into_iter().filter(|other| other.name != pod.name);
        let others = others.map(|other| other.host()).collect::<Result<Vec<_>>>()?;
        let host = pod.host()?;
        host.part(&others)?;
        std::thread::sleep(PARTED);
        host.rejoin(&others)?;
        settled(&release, measured, "without replicas")?;
    }
    traffic.flows()?;
    let sent = traffic.end_load(&load)?;
    measured.notes.push(format!("{sent} messages beside the counted ones"));
    traffic.settle(measured)?;
    stage.end(&release)
}

fn settled(release: &Release, measured: &mut Measured, what: &str) -> Result<()> {
    std::thread::sleep(Duration::from_secs(3));
    faults::whole(release, GROUP, 3)?;
    measured.notes.push(format!("{what}: {} masters until now", known(release, GROUP)?.master_epoch));
    Ok(())
}
