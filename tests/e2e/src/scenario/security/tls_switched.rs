//! Enables TLS on a running cluster, following docs/tls.md.

use anyhow::Result;

use super::accounts::{TLS_SECRET_NAME, render_certificate};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::authority::CertificateAuthority;
use crate::scenario::harness::{Harness, check_smoke_test};
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "tls-switched",
    description: "TLS is enabled step by step on a running cluster: plaintext clients work until the last step, and no \
            message is lost",
    tools: &[ROCKETMQ_5],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("mq", &["-f", "examples/minimal.yaml"], measured)?;
    let authority = CertificateAuthority::new(&harness.testbed.scratch, "company")?;
    let secret_data = authority.sign(&render_certificate(&release)?)?;
    release.add_secret(TLS_SECRET_NAME, &secret_data)?;
    let mut traffic = Traffic::start_in_cluster(&release)?;
    for mode in ["offered", "preferred"] {
        traffic.record_fault(&format!("tls.mode: {mode}"))?;
        switch_tls_mode(&release, mode)?;
        traffic.await_acknowledgements()?;
    }
    traffic.verify(measured)?;
    let tls_only_release = switch_tls_mode(&release, "required")?;
    check_smoke_test(&tls_only_release)?;
    harness.delete_release(&release)
}

/// Applies a TLS mode and waits for the rollouts.
fn switch_tls_mode(release: &Release, mode: &str) -> Result<Release> {
    let setting = format!("tls.enabled=true,tls.secret={TLS_SECRET_NAME},tls.mode={mode}");
    let changed = Assertion::ApiServer.label_error(release.upgrade(&["--set", &setting]))?;
    for component in ["namesrv", "controller", "broker"] {
        faults::await_rollout(release, component)?;
    }
    faults::await_full_group(release)?;
    Ok(changed)
}
