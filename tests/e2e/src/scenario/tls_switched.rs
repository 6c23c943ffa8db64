//! Enables TLS on a running cluster, following docs/tls.md.

use anyhow::Result;

use super::accounts::{CERTIFICATE, certificate};
use super::authority::Authority;
use super::stage::{GROUP, Stage, message_is_read};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

pub const SCENARIO: Scenario = Scenario {
    name: "tls-switched",
    about: "TLS is enabled step by step on a running cluster: plaintext clients work until the last step, and no \
            message is lost",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.own("mq", &["-f", "examples/minimal.yaml"], measured)?;
    let data = Authority::new(&stage.world.scratch, "company")?.sign(&certificate(&release)?)?;
    release.add_secret(CERTIFICATE, &data)?;
    let mut traffic = Traffic::start(&release, GROUP, &From::Inside)?;
    traffic.flows()?;
    for mode in ["offered", "preferred"] {
        traffic.fault(&format!("tls.mode: {mode}"))?;
        switch(&release, mode)?;
        traffic.flows()?;
    }
    traffic.settle(measured)?;
    let required = switch(&release, "required")?;
    message_is_read(&required)?;
    stage.end(&release)
}

/// Applies a TLS mode and waits for the rollouts.
fn switch(release: &Release, mode: &str) -> Result<Release> {
    let setting = format!("tls.enabled=true,tls.secret={CERTIFICATE},tls.mode={mode}");
    let changed = Assertion::ApiServer.holds_if(release.changed(&["--set", &setting]))?;
    for part in ["namesrv", "controller", "broker"] {
        faults::rolled_out(release, part)?;
    }
    faults::whole(release, GROUP, 3)?;
    Ok(changed)
}
