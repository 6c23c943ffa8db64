//! Tests name resolution, with direct DNS queries and through a Pod's resolver configuration.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::PoisonError;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};

use super::fixture::{Fixture, NAMESPACE, NODES};
use crate::network::dns::{Additions, query, resolv_conf};
use crate::process::wait_for;

/// A lookup that takes longer than this has hit a resolver timeout.
const MAX_LOOKUP_TIME: Duration = Duration::from_secs(2);

pub fn check(fixture: &Fixture) -> Result<()> {
    names_resolve(fixture)?;
    short_names_resolve(fixture)?;
    names_can_be_added(fixture)
}

fn names_resolve(fixture: &Fixture) -> Result<()> {
    let (a, b, one) =
        (fixture.a.address().to_string(), fixture.b.address().to_string(), fixture.service("one")?.to_string());
    let full = |name: &str| format!("{name}.{NAMESPACE}.svc.cluster.local");
    resolves(&full("headless"), "A", &[&a, &b])?;
    resolves(&full("net-a.headless"), "A", &[&a])?;
    resolves(&full("net-c.headless"), "A", &[])?;
    resolves(&full("one"), "A", &[&one])?;
    resolves("one", "A", &[])?;
    resolves("broker.example.com", "A", &[])?;
    let of_b = ["headless", "sticky", "two"].map(|service| format!("{}.", full(&format!("net-b.{service}"))));
    resolves(&reverse(&b), "PTR", &of_b.each_ref().map(String::as_str))?;
    resolves(&reverse(&one), "PTR", &[&format!("{}.", full("one"))])
}

fn short_names_resolve(fixture: &Fixture) -> Result<()> {
    let path = fixture.testbed.scratch.path("network-resolv.conf");
    std::fs::write(&path, resolv_conf(NAMESPACE))?;
    let (a, one) = (fixture.a.address(), fixture.service("one")?);
    let cases = [("net-a.headless", Some(a)), ("one", Some(one)), ("one.network.svc", Some(one)), ("nobody", None)];
    for (name, want) in cases {
        let script = format!("mount --bind {} /etc/resolv.conf && getent ahostsv4 {name}", path.display());
        let start = Instant::now();
        let found = fixture.b.command("unshare").args(["--mount", "sh", "-c", &script]).output()?;
        let first = String::from_utf8_lossy(&found.stdout).split_whitespace().next().map(str::to_owned);
        let want = want.map(|address: Ipv4Addr| address.to_string());
        ensure!(first == want, "in a Pod {name} leads to {first:?}, not to {want:?}");
        ensure!(start.elapsed() < MAX_LOOKUP_TIME, "in a Pod the answer for {name} took {:?}", start.elapsed());
    }
    Ok(())
}

fn names_can_be_added(fixture: &Fixture) -> Result<()> {
    let mut names = fixture.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner);
    let address = NODES[0].to_string();
    let hosts = vec![("broker-0".to_owned(), NODES[0])];
    names.change(&Additions { hosts, ..Additions::default() })?;
    resolves("broker-0", "A", &[&address])?;
    let wrong = Additions { server_lines: "    // this is no comment".into(), ..Additions::default() };
    ensure!(names.change(&wrong).is_err(), "CoreDNS takes a Corefile that is wrong");
    resolves("broker-0", "A", &[&address]).context("after a Corefile that is wrong")?;
    names.change(&Additions::default())?;
    resolves("broker-0", "A", &[])
}

/// Waits until a name has these records and no others.
fn resolves(name: &str, kind: &str, want: &[&str]) -> Result<()> {
    let want: BTreeSet<String> = want.iter().map(|record| (*record).to_owned()).collect();
    let mut got = BTreeSet::new();
    wait_for("such answer", Duration::from_secs(10), || {
        got = query(name, kind)?.into_iter().collect();
        Ok((got == want).then_some(()))
    })
    .with_context(|| format!("{name} {kind}: expected {want:?}, got {got:?}"))
}

fn reverse(address: &str) -> String {
    let backwards: Vec<&str> = address.rsplit('.').collect();
    format!("{}.in-addr.arpa", backwards.join("."))
}
