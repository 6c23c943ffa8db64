//! Tests name resolution, with direct DNS queries and through a Pod's resolver configuration.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::PoisonError;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};

use super::fixture::{Fixture, NAMESPACE, NODE_IPS};
use crate::network::dns::{CorefileAdditions, query, resolv_conf};
use crate::process::wait_for;

/// A lookup that takes longer than this has hit a resolver timeout.
const MAX_LOOKUP_TIME: Duration = Duration::from_secs(2);

pub fn check_name_resolution(fixture: &Fixture) -> Result<()> {
    check_names_resolve(fixture)?;
    check_short_names_resolve(fixture)?;
    check_adding_dns_names(fixture)
}

/// Checks A and PTR records with direct queries. `one` is a Service, and `net-a` to `net-c` are Pod host names.
fn check_names_resolve(fixture: &Fixture) -> Result<()> {
    let pod_a = fixture.pod_a.address().to_string();
    let pod_b = fixture.pod_b.address().to_string();
    let service_ip = fixture.cluster_ip("one")?.to_string();
    let fqdn = |name: &str| format!("{name}.{NAMESPACE}.svc.cluster.local");
    // The Service `headless` has the endpoints `pod_a` and `pod_b`, but not `pod_c`.
    await_records(&fqdn("headless"), "A", &[&pod_a, &pod_b])?;
    await_records(&fqdn("net-a.headless"), "A", &[&pod_a])?;
    await_records(&fqdn("net-c.headless"), "A", &[])?;
    await_records(&fqdn("one"), "A", &[&service_ip])?;
    await_records("one", "A", &[])?;
    await_records("broker.example.com", "A", &[])?;
    // `pod_b` has one PTR record for each Service of which it is an endpoint.
    let pod_b_names = ["headless", "sticky", "two"].map(|service| format!("{}.", fqdn(&format!("net-b.{service}"))));
    await_records(&reverse_dns_name(&pod_b), "PTR", &pod_b_names.each_ref().map(String::as_str))?;
    await_records(&reverse_dns_name(&service_ip), "PTR", &[&format!("{}.", fqdn("one"))])
}

/// Checks that a Pod resolves short names through its search domains, without waiting for a resolver timeout.
fn check_short_names_resolve(fixture: &Fixture) -> Result<()> {
    let path = fixture.testbed.scratch.path("network-resolv.conf");
    std::fs::write(&path, resolv_conf(NAMESPACE))?;
    let (pod_ip, service_ip) = (fixture.pod_a.address(), fixture.cluster_ip("one")?);
    // Each case is a name and the address that it must resolve to. `one` is a Service, and `net-a` is a Pod.
    let cases = [
        ("net-a.headless", Some(pod_ip)),
        ("one", Some(service_ip)),
        ("one.network.svc", Some(service_ip)),
        ("nobody", None),
    ];
    for (name, expected) in cases {
        let script = format!("mount --bind {} /etc/resolv.conf && getent ahostsv4 {name}", path.display());
        let start = Instant::now();
        let output = fixture.pod_b.command("unshare").args(["--mount", "sh", "-c", &script]).output()?;
        let first = String::from_utf8_lossy(&output.stdout).split_whitespace().next().map(str::to_owned);
        let expected = expected.map(|address: Ipv4Addr| address.to_string());
        ensure!(first == expected, "in a Pod {name} leads to {first:?}, not to {expected:?}");
        ensure!(start.elapsed() < MAX_LOOKUP_TIME, "in a Pod the answer for {name} took {:?}", start.elapsed());
    }
    Ok(())
}

/// Checks that a host can be added to the Corefile and removed again, and that an invalid Corefile changes nothing.
fn check_adding_dns_names(fixture: &Fixture) -> Result<()> {
    let mut dns = fixture.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner);
    let address = NODE_IPS[0].to_string();
    let hosts = vec![("broker-0".to_owned(), NODE_IPS[0])];
    dns.set_additions(&CorefileAdditions { hosts, ..CorefileAdditions::default() })?;
    await_records("broker-0", "A", &[&address])?;
    let invalid =
        CorefileAdditions { server_lines: "    // this is no comment".into(), ..CorefileAdditions::default() };
    ensure!(dns.set_additions(&invalid).is_err(), "CoreDNS takes a Corefile that is wrong");
    await_records("broker-0", "A", &[&address]).context("after a Corefile that is wrong")?;
    dns.set_additions(&CorefileAdditions::default())?;
    await_records("broker-0", "A", &[])
}

/// Waits until a name has these records and no others.
fn await_records(name: &str, record_type: &str, expected: &[&str]) -> Result<()> {
    let expected: BTreeSet<String> = expected.iter().map(|record| (*record).to_owned()).collect();
    let mut actual = BTreeSet::new();
    wait_for("such answer", Duration::from_secs(10), || {
        actual = query(name, record_type)?.into_iter().collect();
        Ok((actual == expected).then_some(()))
    })
    .with_context(|| format!("{name} {record_type}: expected {expected:?}, got {actual:?}"))
}

fn reverse_dns_name(address: &str) -> String {
    let backwards: Vec<&str> = address.rsplit('.').collect();
    format!("{}.in-addr.arpa", backwards.join("."))
}
