//! The master is partitioned for 30 s, from all hosts or only from the controllers, and then rejoins as a replica.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::faults;
use super::stage::{GROUP, Stage};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario};
use crate::network::Host;
use crate::release::Release;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "network-cut",
    about: "the running master is disconnected for 30 s: two masters never accept messages at the same time",
    extent: Extent::All,
    tools: &[],
    run,
};

pub const WITH_CONTROLLERS: Scenario = SCENARIO.with_controllers(
    "master-cut-off",
    "controller mode on 5.5.0: the master is disconnected for 30 s, and no acknowledged message is lost",
);

pub const UNSEEN: Scenario = Scenario {
    name: "master-unseen",
    about: "controller mode on 5.5.0: the master is partitioned from the controllers for 30 s, and no acknowledged \
            message is lost",
    extent: Extent::All,
    tools: &[FIVE],
    run: lose_sight,
};

const CUT: Duration = Duration::from_secs(30);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let traffic = Traffic::start(release, GROUP, &From::Inside)?;
    cut_leader(release, traffic, "is cut off", Host::cut, Host::mend, measured)
}

fn lose_sight(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let controllers = release.pods("controller").iter().map(|pod| pod.host()).collect::<Result<Vec<_>>>()?;
    let traffic = Traffic::start(release, GROUP, &From::Inside)?;
    let (part, rejoin) = (|host: &Host| host.part(&controllers), |host: &Host| host.rejoin(&controllers));
    cut_leader(release, traffic, "reaches no controller", part, rejoin, measured)
}

fn cut_leader(
    release: &Release,
    mut traffic: Traffic,
    what: &str,
    cut: impl Fn(&Host) -> Result<()>,
    mend: impl Fn(&Host) -> Result<()>,
    measured: &mut Measured,
) -> Result<()> {
    traffic.flows()?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    let host = pod.host()?;
    traffic.fault(&format!("{} {what} for {} s", pod.name, CUT.as_secs()))?;
    cut(&host)?;
    let begin = Instant::now();
    faults::other_leader(release, GROUP, &leader)?;
    traffic.flows()?;
    std::thread::sleep(CUT.saturating_sub(begin.elapsed()));
    mend(&host)?;
    faults::whole(release, GROUP, 3)?;
    traffic.flows()?;
    traffic.settle(measured)
}
