//! Brokers with `hostNetwork`.

use anyhow::Result;

use super::clients::{From, Printed, TOPIC_KNOWN};
use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::create_topic;
use super::{Extent, FIVE, Scenario, faults};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::together;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "host-network",
    about: "two broker groups use the host network of three nodes; in-cluster and external clients work before and \
            after a failover",
    extent: Extent::All,
    tools: &[FIVE, Tool::Clients],
    run,
};

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let values = ["-f", "examples/host-network.yaml", "--set", "broker.groups=2"];
    let release = Assertion::ApiServer.holds_if(Release::install(&stage.world, "mq", &values))?;
    boot_groups(&release, &[GROUP, "rocketmq-broker-g1"], 3, measured)?;
    arrive(&release, "first")?;
    let master = faults::kill_leader(&release, GROUP)?;
    arrive(&release, "second")?;
    master.release();
    stage.end(&release)
}

fn arrive(release: &Release, run: &'static str) -> Result<()> {
    let topic = create_topic(release, GROUP, TOPIC_KNOWN)?;
    let printed =
        Printed { release, example: "host-network", hosts: String::new(), run, account: None, authority: None };
    let runs = [("java", From::Outside), ("java", From::OtherNamespace)];
    let arrived = together::each(runs, |(language, from)| printed.arrives(language, from, &topic));
    Assertion::OutsideSends.holds_if(arrived.map(drop))
}
