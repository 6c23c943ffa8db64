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
use crate::progress::say;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::scenario::accounts::{CERTIFICATE, SCENARIO as ACCOUNTS, TOPIC, printed, sign_in};
use crate::scenario::authority::{self, Authority};
use crate::scenario::clients::{From, Printed};
use crate::scenario::controllers::known;
use crate::scenario::stage::{GROUP, Stage};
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
const STRANGER: &str = "stranger";

/// A healthy server recovers in half this time.
const LONG: Duration = Duration::from_mins(1);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let (release, authority) = sign_in(stage, measured)?;
    Assertion::OutsideSends.holds_if(node_port(&release, &authority))?;
    Assertion::Ready.holds_if(copies(&release))?;
    Assertion::Accounts.holds_if(inner_account(&release))?;
    Assertion::Tls.holds_if(certificate(&release))?;
    stage.end(&release)
}

/// Applies the edited manifests, runs `detect`, and then restores the original manifests.
fn plant(
    release: &Release,
    fault: &str,
    edit: impl FnOnce(&mut [Value]) -> Result<()>,
    find: impl FnOnce() -> Result<()>,
) -> Result<()> {
    say(&format!("planted: {fault}"));
    let mut objects = release.objects.clone();
    edit(&mut objects)?;
    let changed = objects.iter().zip(&release.objects).filter(|(now, before)| now != before);
    let (now, before): (Vec<Value>, Vec<Value>) = changed.map(|(now, before)| (now.clone(), before.clone())).unzip();
    ensure!(!now.is_empty(), "the edit changes nothing");
    release.apply(&now)?;
    let found = find().with_context(|| format!("nobody finds {fault}"));
    release.apply(&before)?;
    found
}

fn node_port(release: &Release, authority: &Authority) -> Result<()> {
    let client = |run| Printed { run, ..printed(release, authority, "", "0rders") };
    client("outside").arrives("java", From::Outside, TOPIC)?;
    plant(release, "a proxy's node port that differs from its port", edits::proxy_port_differs, || {
        client("misled").is_refused_at("java", From::Outside, TOPIC)
    })
}

/// A NetworkPolicy does not affect established connections, so a replica is restarted.
fn copies(release: &Release) -> Result<()> {
    plant(release, "a policy without the port for copies", edits::copies_kept_out, || {
        let (_, master) = faults::leader(release, GROUP)?;
        let replica = release.pods("broker").into_iter().find(|pod| pod.uid != master.uid).context("no replica")?;
        faults::kill_and_await_restart(release, &replica)?;
        let is_whole = || known(release, GROUP).is_ok_and(|group| group.in_sync_replicas.len() == 3);
        wait_for("replica that is left behind", LONG, || Ok((!is_whole()).then_some(())))?;
        never("it catches up", is_whole)
    })?;
    faults::whole(release, GROUP, 3)
}

fn inner_account(release: &Release) -> Result<()> {
    release.add_secret(STRANGER, &json!({"username": "admin", "password": "guessed"}))?;
    let old: Vec<String> = release.pods("proxy").iter().map(|pod| pod.uid.clone()).collect();
    plant(
        release,
        "proxies with another account",
        |objects| edits::other_account_inside(objects, STRANGER),
        || {
            let is_new = || release.pods("proxy").into_iter().find(|pod| !old.contains(&pod.uid));
            wait_for("new proxy", LONG, || Ok(is_new().map(drop)))?;
            never("a new proxy is ready", || is_new().is_some_and(|pod| pod.view().is_ready))
        },
    )?;
    proxies::ready(release)
}

fn certificate(release: &Release) -> Result<()> {
    let secret = release.world.client().get("v1", "Secret", Some(&release.namespace), CERTIFICATE)?;
    let wanted = BASE64_STANDARD.decode(secret["data"]["tls.crt"].as_str().context("no certificate")?)?;
    let client = release.world.network.add_pod("visitor")?;
    let is_shown = || -> Result<bool> {
        faults::rolled_out(release, "namesrv")?;
        let pod = release.pods("namesrv").into_iter().next().context("no name server")?;
        let address = pod.view().address.context("a Pod without an address")?;
        let shown = client.inside(|| authority::shown(SocketAddr::new(address.into(), NAME_SERVER_PORT)))??;
        Ok(shown.as_bytes() == wanted)
    };
    plant(release, "RocketMQ's own certificate", edits::own_certificate, || {
        ensure!(!is_shown()?, "it is the one of the Secret");
        Ok(())
    })?;
    ensure!(is_shown()?, "without the fault it is not the one of the Secret");
    Ok(())
}

fn never(what: &str, happens: impl Fn() -> bool) -> Result<()> {
    match wait_for(what, LONG, || Ok(happens().then_some(()))) {
        Ok(()) => bail!("{what}"),
        Err(_) => Ok(()),
    }
}
