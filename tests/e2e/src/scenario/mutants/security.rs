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
use crate::scenario::accounts::{CERTIFICATE, SCENARIO as ACCOUNTS, TOPIC, install_and_check_access, samples};
use crate::scenario::authority::{self, Authority};
use crate::scenario::clients::{Location, SampleRun};
use crate::scenario::controllers::group_state;
use crate::scenario::harness::{GROUP, Harness};
use crate::scenario::{Extent, Scenario, faults, proxies};

pub const SCENARIO: Scenario = Scenario {
    name: "mutants-accounts",
    about: "four faults are detected: a wrong proxy node port, blocked replication, wrong proxy credentials and a \
            self-signed certificate",
    extent: Extent::All,
    run,
    ..ACCOUNTS
};

/// A Secret with administrator credentials that the brokers reject.
const WRONG_SECRET: &str = "stranger";

/// The time to wait for a fault's effect, or for recovery. A healthy server recovers in half this time.
const TIMEOUT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (release, authority) = install_and_check_access(harness, measured)?;
    Assertion::OutsideSends.attribute(node_port(&release, &authority))?;
    Assertion::Ready.attribute(replication_port(&release))?;
    Assertion::Accounts.attribute(proxy_credentials(&release))?;
    Assertion::Tls.attribute(certificate(&release))?;
    harness.delete_release(&release)
}

/// Applies the edited manifests, runs `detect`, and then restores the original manifests.
fn inject(
    release: &Release,
    fault: &str,
    edit: impl FnOnce(&mut [Value]) -> Result<()>,
    detect: impl FnOnce() -> Result<()>,
) -> Result<()> {
    log_progress(&format!("planted: {fault}"));
    let mut objects = release.objects.clone();
    edit(&mut objects)?;
    let changed = objects.iter().zip(&release.objects).filter(|(now, before)| now != before);
    let (now, before): (Vec<Value>, Vec<Value>) = changed.map(|(now, before)| (now.clone(), before.clone())).unzip();
    ensure!(!now.is_empty(), "the edit changes nothing");
    release.apply(&now)?;
    let outcome = detect().with_context(|| format!("nobody finds {fault}"));
    release.apply(&before)?;
    outcome
}

fn node_port(release: &Release, authority: &Authority) -> Result<()> {
    let client = |run| SampleRun { run, ..samples(release, authority, "", "0rders") };
    client("outside").succeeds("java", Location::Outside, TOPIC)?;
    inject(release, "a proxy's node port that differs from its port", edits::proxy_port_differs, || {
        client("misled").is_rejected_from("java", Location::Outside, TOPIC)
    })
}

/// Blocks the replication port with a NetworkPolicy, and checks that a replica cannot catch up. The replica is
/// restarted first, because a NetworkPolicy does not affect established connections.
fn replication_port(release: &Release) -> Result<()> {
    inject(release, "a policy without the port for copies", edits::replication_blocked, || {
        let (_, master) = faults::leader(release, GROUP)?;
        let replica = release.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
        faults::kill_and_await_restart(release, &replica)?;
        let is_in_sync = || group_state(release, GROUP).is_ok_and(|group| group.in_sync_replicas.len() == 3);
        wait_for("replica that is left behind", TIMEOUT, || Ok((!is_in_sync()).then_some(())))?;
        ensure_never("it catches up", is_in_sync)
    })?;
    faults::await_healthy(release, GROUP, 3)
}

fn proxy_credentials(release: &Release) -> Result<()> {
    release.add_secret(WRONG_SECRET, &json!({"username": "admin", "password": "guessed"}))?;
    let old: Vec<String> = release.pods("proxy").iter().map(|pod| pod.uid.clone()).collect();
    inject(
        release,
        "proxies with another account",
        |objects| edits::wrong_proxy_credentials(objects, WRONG_SECRET),
        || {
            let is_new = || release.pods("proxy").into_iter().find(|pod| !old.contains(&pod.uid));
            wait_for("new proxy", TIMEOUT, || Ok(is_new().map(drop)))?;
            ensure_never("a new proxy is ready", || is_new().is_some_and(|pod| pod.snapshot().is_ready))
        },
    )?;
    proxies::await_ready(release)
}

fn certificate(release: &Release) -> Result<()> {
    let secret = release.testbed.client().get("v1", "Secret", Some(&release.namespace), CERTIFICATE)?;
    let expected = BASE64_STANDARD.decode(secret["data"]["tls.crt"].as_str().context("no certificate")?)?;
    let client = release.testbed.network.add_pod("visitor")?;
    let is_shown = || -> Result<bool> {
        faults::await_rollout(release, "namesrv")?;
        let pod = release.pods("namesrv").into_iter().next().context("no name server")?;
        let address = pod.snapshot().address.context("a Pod without an address")?;
        let shown = client
            .in_namespace(|| authority::presented_certificate(SocketAddr::new(address.into(), NAME_SERVER_PORT)))??;
        Ok(shown.as_bytes() == expected)
    };
    inject(release, "RocketMQ's own certificate", edits::self_signed_certificate, || {
        ensure!(!is_shown()?, "it is the one of the Secret");
        Ok(())
    })?;
    ensure!(is_shown()?, "without the fault it is not the one of the Secret");
    Ok(())
}

fn ensure_never(what: &str, happens: impl Fn() -> bool) -> Result<()> {
    match wait_for(what, TIMEOUT, || Ok(happens().then_some(()))) {
        Ok(()) => bail!("{what}"),
        Err(_) => Ok(()),
    }
}
