//! Load balancers whose addresses are unknown until they are provisioned.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};

use super::clients::{From, Printed, TOPIC_KNOWN};
use super::stage::{GROUP, Stage, boot};
use super::traffic::create_topic;
use super::{Extent, FIVE, Scenario, faults};
use crate::process::{output, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::together;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "load-balancers",
    about: "external clients connect through load balancers whose addresses the printed next step reads, before and \
            after a failover",
    extent: Extent::All,
    tools: &[FIVE, Tool::Clients],
    run,
};

/// Values that remove the example's reserved addresses.
const NONE: &str = "external: {loadBalancer: {addresses: null}}\n";

const ADDRESSES: Duration = Duration::from_secs(30);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let folder = stage.world.scratch.folder("load-balancers")?;
    let (none, given) = (folder.join("none.yaml"), folder.join("addresses.yaml"));
    std::fs::write(&none, NONE)?;
    let [none, given] = [none, given].map(|path| path.display().to_string());
    let first = Release::install(&stage.world, "mq", &["-f", "examples/load-balancers.yaml", "-f", &none]);
    let first = Assertion::ApiServer.holds_if(first)?;
    Assertion::Commands.holds_if(second_step(&first, &folder))?;
    let release = Assertion::ApiServer.holds_if(first.changed(&["-f", &given]))?;
    boot(&release, measured)?;
    arrive(&release, "first")?;
    let master = faults::kill_leader(&release, GROUP)?;
    arrive(&release, "second")?;
    master.release();
    stage.end(&release)
}

/// Runs the next step that `rmq render` prints for load balancers, which writes their addresses to a file.
fn second_step(release: &Release, folder: &Path) -> Result<()> {
    let tools = &release.world.tools;
    let render = format!("{} render -n {} {}", tools.rmq.display(), release.namespace, release.arguments().join(" "));
    // `rmq` prints next steps only to a terminal.
    let mut terminal = Command::new("script");
    terminal.args(["-qec", &format!("{render} > /dev/null"), "/dev/null"]).current_dir(&tools.project);
    let said = String::from_utf8_lossy(&output(&mut terminal)?).replace('\r', "");
    let step = said.lines().find(|line| line.ends_with("> addresses.yaml"));
    let step = step.with_context(|| format!("no next step reads the addresses:\n{said}"))?;
    wait_for("an address for each load balancer", ADDRESSES, || {
        let mut shell = Command::new("bash");
        shell.args(["-c", step]).current_dir(folder).env("KUBECONFIG", &release.world.plane.kubeconfig);
        let path = std::env::var("PATH").unwrap_or_default();
        output(shell.env("PATH", format!("{}:{path}", tools.kubernetes.display())))?;
        let addresses = std::fs::read_to_string(folder.join("addresses.yaml"))?;
        Ok((addresses.matches("192.168.1.").count() == 5).then_some(()))
    })
}

fn arrive(release: &Release, run: &'static str) -> Result<()> {
    let topic = create_topic(release, GROUP, TOPIC_KNOWN)?;
    let printed =
        Printed { release, example: "load-balancers", hosts: String::new(), run, account: None, authority: None };
    let runs = [("java", From::Outside), ("java", From::OtherNamespace), ("java-grpc", From::Outside)];
    let arrived = together::each(runs, |(language, from)| printed.arrives(language, from, &topic));
    Assertion::OutsideSends.holds_if(arrived.map(drop))
}
