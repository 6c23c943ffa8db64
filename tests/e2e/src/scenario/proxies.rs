//! Clients that connect only through proxies. No broker is exposed externally.

use std::time::Duration;

use anyhow::{Context, Result};

use super::clients::{POSITIONS, Printed};
use super::faults;
use super::stage::{GROUP, Stage};
use super::{Extent, FIVE, Scenario, topics};
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::together;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "proxies",
    about: "gRPC and remoting clients work through proxies, in-cluster and externally, also after the master and a \
            proxy are killed",
    extent: Extent::All,
    tools: &[FIVE, Tool::Clients],
    run,
};

/// The topic that examples/proxies.yaml declares for normal messages.
const TOPIC: &str = "orders";
const READY: Duration = Duration::from_mins(2);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("mq", &["-f", "examples/proxies.yaml"], measured)?;
    topics::made(&release)?;
    ready(&release)?;
    arrive(&release, "first", &["java", "java-grpc", "go-grpc", "python", "node", "spring"])?;
    let master = faults::kill_leader(&release, GROUP)?;
    arrive(&release, "second", &["java-grpc"])?;
    master.release();
    let proxies = release.pods("proxy");
    let proxy = proxies.first().context("no proxy to kill")?;
    say(&format!("kill -9 {}", proxy.name));
    proxy.hold();
    proxy.kill();
    arrive(&release, "third", &["java-grpc"])?;
    proxy.release();
    stage.end(&release)
}

/// Waits until both proxies are ready.
pub(super) fn ready(release: &Release) -> Result<()> {
    let ready = wait_for("two proxies that are ready", READY, || {
        Ok((release.pods("proxy").iter().filter(|pod| pod.view().is_ready).count() == 2).then_some(()))
    });
    Assertion::Ready.holds_if(ready)
}

fn arrive(release: &Release, run: &'static str, languages: &[&str]) -> Result<()> {
    let printed = Printed { release, example: "proxies", hosts: String::new(), run, account: None, authority: None };
    // More parallel clients would starve the brokers of CPU and cause timeouts.
    languages.chunks(2).try_for_each(|few| {
        let runs = POSITIONS.into_iter().flat_map(|from| few.iter().map(move |language| (*language, from)));
        let arrived = together::each(runs, |(language, from)| printed.arrives(language, from, TOPIC));
        Assertion::OutsideSends.holds_if(arrived.map(drop))
    })
}
