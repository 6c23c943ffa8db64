//! Mutation tests on a running cluster with ACL, TLS, NetworkPolicies and proxies. Each fault is reverted after it is
//! detected.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

use super::edits;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::authority::{self, CertificateAuthority};
use crate::scenario::connectivity::clients::Location;
use crate::scenario::durability::controllers::group_state;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::security::accounts::{
    SCENARIO as ACCOUNTS, TLS_SECRET_NAME, TOPIC, install_and_check_access, new_sample_run,
};
use crate::scenario::{Scenario, connectivity::proxies, faults};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "mutants-accounts",
    description: "four faults are detected: a wrong proxy node port, blocked replication, wrong proxy credentials and a \
            self-signed certificate",
    run,
    ..ACCOUNTS
};

/// A Secret with administrator credentials that the brokers reject.
const WRONG_CREDENTIALS_SECRET: &str = "stranger";

/// The time to wait for a fault's effect, or for recovery. A healthy server recovers in half this time.
const TIMEOUT: Duration = Duration::from_mins(1);

/// Installs a cluster with ACL and TLS, then injects four faults in turn and checks that each is detected.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (release, authority) = install_and_check_access(harness, measured)?;
    Assertion::ExternalSends.label_error(detect_wrong_node_port(&release, &authority))?;
    Assertion::Ready.label_error(detect_blocked_replication(&release))?;
    Assertion::Accounts.label_error(detect_wrong_proxy_credentials(&release))?;
    Assertion::Tls.label_error(detect_self_signed_certificate(&release))?;
    harness.delete_release(&release)
}

/// Applies the edited manifests, runs `detect`, and then restores the original manifests.
///
/// `fault` describes the edit. `detect` must succeed only if it observes the fault's effect.
fn with_injected_fault(
    release: &Release,
    fault: &str,
    edit: impl FnOnce(&mut [Value]) -> Result<()>,
    detect: impl FnOnce() -> Result<()>,
) -> Result<()> {
    log_progress(&format!("planted: {fault}"));
    let mut objects = release.objects.clone();
    edit(&mut objects)?;
    let changed = objects.iter().zip(&release.objects).filter(|(faulty, original)| faulty != original);
    let (faulty_objects, original_objects): (Vec<Value>, Vec<Value>) =
        changed.map(|(faulty, original)| (faulty.clone(), original.clone())).unzip();
    ensure!(!faulty_objects.is_empty(), "the edit changes nothing");
    release.apply(&faulty_objects)?;
    let outcome = detect().with_context(|| format!("fault not detected: {fault}"));
    release.apply(&original_objects)?;
    outcome
}

/// Checks that an external client fails once the proxy's node port differs from its listen port.
fn detect_wrong_node_port(release: &Release, authority: &CertificateAuthority) -> Result<()> {
    // `0rders` is the valid password of the ACL user `orders`.
    let client = |run_name| new_sample_run(release, authority, run_name, "0rders");
    client("outside").expect_success("java", Location::External, TOPIC)?;
    with_injected_fault(release, "a proxy's node port that differs from its port", edits::shift_proxy_node_port, || {
        client("misled").expect_rejection_from("java", Location::External, TOPIC)
    })
}

/// Blocks the replication port with a NetworkPolicy, and checks that a replica cannot catch up. The replica is
/// restarted first, because a NetworkPolicy does not affect established connections.
fn detect_blocked_replication(release: &Release) -> Result<()> {
    with_injected_fault(release, "a policy without the port for copies", edits::block_replication_port, || {
        let (_, master) = faults::await_master(release, BROKER_GROUP)?;
        let replica = release.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
        faults::kill_and_await_restart(release, &replica)?;
        let is_in_sync =
            || group_state(release, BROKER_GROUP).is_ok_and(|group| group.in_sync_replicas.len() == BROKERS_PER_GROUP);
        wait_for("replica that is left behind", TIMEOUT, || Ok((!is_in_sync()).then_some(())))?;
        ensure_never("it catches up", is_in_sync)
    })?;
    faults::await_full_group(release)
}

/// Checks that a proxy with wrong credentials does not become ready.
fn detect_wrong_proxy_credentials(release: &Release) -> Result<()> {
    release.add_secret(WRONG_CREDENTIALS_SECRET, &json!({"username": "admin", "password": "guessed"}))?;
    let old_uids: Vec<String> = release.pods("proxy").iter().map(|pod| pod.uid.clone()).collect();
    with_injected_fault(
        release,
        "proxies with another account",
        |objects| edits::set_proxy_credentials(objects, WRONG_CREDENTIALS_SECRET),
        || {
            let find_new_proxy = || release.pods("proxy").into_iter().find(|pod| !old_uids.contains(&pod.uid));
            wait_for("new proxy", TIMEOUT, || Ok(find_new_proxy().map(drop)))?;
            ensure_never("a new proxy is ready", || find_new_proxy().is_some_and(|pod| pod.snapshot().is_ready))
        },
    )?;
    proxies::await_ready(release)
}

/// Checks that a name server presents the TLS Secret's certificate only while TLS test mode is off.
fn detect_self_signed_certificate(release: &Release) -> Result<()> {
    let secret = release.testbed.client().get("v1", "Secret", Some(&release.namespace), TLS_SECRET_NAME)?;
    let secret_certificate = BASE64_STANDARD.decode(secret["data"]["tls.crt"].as_str().context("no certificate")?)?;
    let client_host = release.testbed.network.add_pod("visitor")?;
    let serves_secret_certificate = || -> Result<bool> {
        faults::await_rollout(release, "namesrv")?;
        let pod = release.pods("namesrv").into_iter().next().context("no name server")?;
        let address = pod.snapshot().address.context("a Pod without an address")?;
        let name_server = SocketAddr::new(address.into(), NAME_SERVER_PORT);
        let handshake_result = client_host.in_namespace(|| authority::presented_certificate(name_server))?;
        let presented = handshake_result?;
        Ok(presented.as_bytes() == secret_certificate)
    };
    with_injected_fault(release, "RocketMQ's own certificate", edits::enable_tls_test_mode, || {
        ensure!(!serves_secret_certificate()?, "it is the one of the Secret");
        Ok(())
    })?;
    ensure!(serves_secret_certificate()?, "without the fault it is not the one of the Secret");
    Ok(())
}

/// Polls `condition` until `TIMEOUT` expires, and fails with `description` if the condition becomes true.
fn ensure_never(description: &str, condition: impl Fn() -> bool) -> Result<()> {
    match wait_for(description, TIMEOUT, || Ok(condition().then_some(()))) {
        Ok(()) => bail!("{description}"),
        // The wait timed out, so the condition never became true.
        Err(_) => Ok(()),
    }
}
