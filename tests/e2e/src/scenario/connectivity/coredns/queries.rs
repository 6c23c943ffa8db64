//! DNS queries, and checks of their responses.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use anyhow::{Context, Result, ensure};

use super::BrokerName;
use super::server::Server;

/// Queries that are unrelated to the brokers' names, each as (name, record type).
const UNRELATED_QUERIES: [(&str, &str); 10] = [
    ("kubernetes.default.svc.cluster.local", "A"),
    ("kubernetes.default.svc.cluster.local", "AAAA"),
    ("nothing.default.svc.cluster.local", "A"),
    ("1.0.96.10.in-addr.arpa", "PTR"),
    ("www.upstream.example", "A"),
    ("www.upstream.example", "AAAA"),
    ("nothing.upstream.example", "A"),
    ("nothing", "A"),
    ("registry.private.example", "A"),
    ("node1", "A"),
];

/// A DNS response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DnsResponse {
    /// The response code, such as `NOERROR`, `NXDOMAIN` or `SERVFAIL`.
    pub status: String,
    /// The name, type and data of each DNS record in the answer section.
    pub records: BTreeSet<String>,
}

impl DnsResponse {
    /// Parses the output of `dig +comments +answer`.
    pub fn parse_dig_output(output: &str) -> Result<Self> {
        // The header line contains `status: NOERROR, id: 1`.
        let status_and_rest = output.lines().find_map(|line| {
            let (_, after_label) = line.split_once("status: ")?;
            after_label.split_once(',')
        });
        let (status, _) = status_and_rest.with_context(|| format!("no answer:\n{output}"))?;
        let lines = output.lines().filter(|line| !line.starts_with(';') && !line.is_empty());
        // Omit the TTL, which counts down for a cached record.
        let record = |line: &str| {
            // The fields are the name, the TTL, the class, the type and the data.
            let fields: Vec<&str> = line.split_whitespace().collect();
            let rest = fields.get(3..).unwrap_or_default().join(" ");
            format!("{} {rest}", fields.first().unwrap_or(&""))
        };
        Ok(Self { status: status.to_owned(), records: lines.map(record).collect() })
    }
}

/// Sends the queries that are unrelated to the brokers' names, and returns the responses.
pub fn unrelated_responses(server: &Server) -> Result<Vec<DnsResponse>> {
    UNRELATED_QUERIES.iter().map(|(name, record_type)| server.query(name, record_type)).collect()
}

/// Fails if the response to a query that is unrelated to the brokers' names has changed.
pub fn ensure_same_responses(before: &[DnsResponse], after: &[DnsResponse]) -> Result<()> {
    for (((name, record_type), before), after) in UNRELATED_QUERIES.iter().zip(before).zip(after) {
        ensure!(before == after, "{name} {record_type}: {before:?} before, {after:?} after");
    }
    Ok(())
}

/// Fails unless the responses to `UNRELATED_QUERIES` show a working cluster DNS.
pub fn ensure_dns_healthy(unrelated_responses: &[DnsResponse]) -> Result<()> {
    let response_for = |name: &str| {
        UNRELATED_QUERIES
            .iter()
            .position(|(query_name, _)| *query_name == name)
            .and_then(|index| unrelated_responses.get(index))
    };
    for (name, status, record) in [
        ("kubernetes.default.svc.cluster.local", "NOERROR", " A 10.96.0.1"),
        ("1.0.96.10.in-addr.arpa", "NOERROR", " PTR kubernetes.default.svc.cluster.local."),
        ("www.upstream.example", "NOERROR", " A 203.0.113.7"),
        ("nothing.upstream.example", "NXDOMAIN", ""),
        ("nothing", "NXDOMAIN", ""),
    ] {
        let response = response_for(name).context("not asked")?;
        let has_record = record.is_empty() || response.records.iter().any(|candidate| candidate.ends_with(record));
        ensure!(response.status == status && has_record, "{name}: {response:?}");
    }
    Ok(())
}

/// What the brokers' names resolve to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedResolution {
    /// The IP addresses of the brokers' nodes.
    Nodes,
    /// The cluster IPs of the brokers' Services.
    Services,
    /// The names do not resolve (NXDOMAIN).
    NxDomain,
}

/// Fails unless each name resolves to exactly the expected address.
pub fn ensure_resolution(server: &Server, names: &[BrokerName], resolution: ExpectedResolution) -> Result<()> {
    for broker in names {
        let address = match resolution {
            ExpectedResolution::Nodes => Some(broker.node),
            ExpectedResolution::Services => Some(broker.service),
            ExpectedResolution::NxDomain => None,
        };
        let name = &broker.name;
        let status = if address.is_some() { "NOERROR" } else { "NXDOMAIN" };
        let a_records: BTreeSet<String> = address.iter().map(|ip| format!("{name}. A {ip}")).collect();
        // The brokers have no IPv6 addresses, so an AAAA query gets the same status but no record.
        for (record_type, records) in [("A", a_records), ("AAAA", BTreeSet::new())] {
            let actual = server.query(name, record_type)?;
            let expected = DnsResponse { status: status.to_owned(), records };
            ensure!(actual == expected, "{name} {record_type}: {actual:?}, not {expected:?}");
        }
    }
    Ok(())
}

/// Does a reverse lookup of the broker's node address. `should_resolve` says whether it must return the broker's name.
pub fn check_reverse_lookup(server: &Server, broker: &BrokerName, should_resolve: bool) -> Result<()> {
    let reverse = reverse_dns_name(broker.node);
    let response = server.query(&reverse, "PTR")?;
    let has_broker_name = response.records.iter().any(|record| record.ends_with(&format!(" PTR {}.", broker.name)));
    ensure!(has_broker_name == should_resolve, "{reverse}: {response:?}");
    Ok(())
}

fn reverse_dns_name(address: Ipv4Addr) -> String {
    let [a, b, c, d] = address.octets();
    format!("{d}.{c}.{b}.{a}.in-addr.arpa")
}
