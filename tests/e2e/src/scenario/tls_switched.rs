//! Enables TLS on a running cluster, following docs/tls.md.

use anyhow::Result;

use super::accounts::{CERTIFICATE, certificate};
use super::authority::Authority;
use super::harness::{GROUP, Harness, smoke_test_passes};
use super::traffic::{ClientKind, Traffic};
use super::{Extent, ROCKETMQ_5, Scenario, faults};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;

pub const SCENARIO: Scenario = Scenario {
    name: "tls-switched",
    about: "TLS is enabled step by step on a running cluster: plaintext clients work until the last step, and no \
            message is lost",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated("mq", &["-f", "examples/minimal.yaml"], measured)?;
    let data = Authority::new(&harness.testbed.scratch, "company")?.sign(&certificate(&release)?)?;
    release.add_secret(CERTIFICATE, &data)?;
    let mut traffic = Traffic::start(&release, GROUP, &ClientKind::Inside)?;
    traffic.await_progress()?;
    for mode in ["offered", "preferred"] {
        traffic.record_fault(&format!("tls.mode: {mode}"))?;
        switch(&release, mode)?;
        traffic.await_progress()?;
    }
    traffic.verify(measured)?;
    let required = switch(&release, "required")?;
    smoke_test_passes(&required)?;
    harness.delete_release(&release)
}

/// Applies a TLS mode and waits for the rollouts.
fn switch(release: &Release, mode: &str) -> Result<Release> {
    let setting = format!("tls.enabled=true,tls.secret={CERTIFICATE},tls.mode={mode}");
    let changed = Assertion::ApiServer.attribute(release.upgrade(&["--set", &setting]))?;
    for component in ["namesrv", "controller", "broker"] {
        faults::await_rollout(release, component)?;
    }
    faults::await_healthy(release, GROUP, 3)?;
    Ok(changed)
}
