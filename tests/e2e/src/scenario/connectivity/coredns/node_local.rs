//! Tests `NodeLocal DNSCache`: a caching CoreDNS that forwards only the cluster domain to the central CoreDNS.

use std::net::Ipv4Addr;

use anyhow::{Context, Result, ensure};

use super::queries::{
    ExpectedResolution, ensure_dns_healthy, ensure_resolution, ensure_same_responses, unrelated_responses,
};
use super::server::Server;
use super::{BrokerName, Fixture};
use crate::report::assertion::Assertion;

pub fn check_node_local_dns(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    Assertion::DnsName.label_error(check_forwarding(fixture, names).context("NodeLocal DNSCache"))
}

/// Checks that the cache forwards queries for the brokers' names only after `rmq coredns merge --nodelocaldns`.
fn check_forwarding(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    // Use the Corefile of Alibaba Cloud ACK, because it logs every query. The log shows what the cache forwards.
    let central_corefile = fixture.rmq_output(&["merge", "-"], &fixture.read_stock_corefile("ack")?)?;
    let central_dns = fixture.start_coredns("central", &[("Corefile", &central_corefile)])?;
    ensure_resolution(&central_dns, names, ExpectedResolution::Nodes)?;
    let stock = fixture.read_stock_corefile("node-local-dns")?;
    let start_cache = |name: &str, text: &str| {
        let central_address = central_dns.address().to_string();
        let files = |cache_address: Ipv4Addr| {
            vec![("Corefile".to_owned(), fill_placeholders(text, &cache_address.to_string(), &central_address))]
        };
        Server::start_with_templates(fixture.testbed, name, &files, Some(fixture.upstream.address()))
    };
    let default_cache = start_cache("local", &stock)?;
    let before = unrelated_responses(&default_cache)?;
    ensure_dns_healthy(&before)?;
    let first_broker = names.first().context("no name")?;
    let query_text = format!("\"A IN {}. ", first_broker.name);
    let count_before = central_dns.count_log_lines(&query_text);
    // The central CoreDNS resolves the brokers' names, but the unmodified cache does not forward those queries to it.
    ensure_resolution(&default_cache, names, ExpectedResolution::NxDomain)
        .context("it must not know what CoreDNS was told")?;
    ensure!(central_dns.count_log_lines(&query_text) == count_before, "CoreDNS was asked, although nothing says so");
    let merged = fixture.rmq_output(&["merge", "--nodelocaldns", "-"], &stock)?;
    let removed = fixture.rmq_output(&["merge", "--remove", "-"], &merged)?;
    ensure!(removed == stock, "the zone is not taken out as it was put in:\n{removed}");
    let forwarding = start_cache("local-told", &merged)?;
    ensure_resolution(&forwarding, names, ExpectedResolution::Nodes)?;
    ensure!(central_dns.count_log_lines(&query_text) > count_before, "the question has not gone through both");
    ensure_same_responses(&before, &unrelated_responses(&forwarding)?)
}

/// Fills in the placeholders as `NodeLocal DNSCache` does, with the cache's address and that of the central CoreDNS.
fn fill_placeholders(text: &str, cache_address: &str, central_dns: &str) -> String {
    text.replace("__PILLAR__LOCAL__DNS__ __PILLAR__DNS__SERVER__", cache_address)
        .replace("__PILLAR__LOCAL__DNS__", cache_address)
        .replace("__PILLAR__CLUSTER__DNS__", central_dns)
        .replace("__PILLAR__UPSTREAM__SERVERS__", "/etc/resolv.conf")
}
