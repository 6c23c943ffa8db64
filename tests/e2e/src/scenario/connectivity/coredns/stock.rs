//! Runs `rmq coredns merge` on each distribution's default Corefile with each `--strategy`, and then with `--remove`.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

use super::queries::{
    DnsResponse, ExpectedResolution, check_reverse_lookup, ensure_dns_healthy, ensure_resolution,
    ensure_same_responses, unrelated_responses,
};
use super::{BrokerName, Fixture};
use crate::parallel;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;

/// A distribution's default Corefile, with the expected result of each merge strategy.
struct StockCorefile {
    name: &'static str,
    /// The merge strategies that work for this Corefile.
    strategies: &'static [&'static str],
    /// Each strategy that `rmq` rejects, with its error code.
    rejected_strategies: &'static [(&'static str, &'static str)],
    /// Whether reverse lookups work with the `hosts` strategy.
    supports_reverse_lookup: bool,
}

/// Describes the stock Corefile `name`, for which every merge strategy works.
const fn with_all_strategies(name: &'static str) -> StockCorefile {
    StockCorefile { name, strategies: STRATEGIES, rejected_strategies: &[], supports_reverse_lookup: true }
}

/// Describes the stock Corefile `name`, for which `rmq` rejects the `hosts` strategy because it reads other files.
const fn without_hosts_strategy(name: &'static str) -> StockCorefile {
    StockCorefile {
        strategies: &["zone", "rewrite"],
        rejected_strategies: &[("hosts", DEPENDS_ON_IMPORTS_CODE)],
        ..with_all_strategies(name)
    }
}

/// The error code for a merge whose result would depend on files that the Corefile imports or reads.
const DEPENDS_ON_IMPORTS_CODE: &str = "RMQ034";
/// The error code for a strategy that is incompatible with the Corefile.
const UNSUPPORTED_STRATEGY_CODE: &str = "RMQ038";

const STRATEGIES: &[&str] = &["hosts", "zone", "rewrite"];

/// The default Corefiles of Kubernetes distributions, and two customized ones, in tests/data/coredns/stock.
const STOCK_COREFILES: [StockCorefile; 10] = [
    with_all_strategies("kubeadm"),
    // The `hosts` block of the k3s Corefile reads a file.
    without_hosts_strategy("k3s"),
    with_all_strategies("rke2"),
    with_all_strategies("kubespray"),
    with_all_strategies("ack"),
    // The AKS Corefile imports files, which may contain a `hosts` block.
    without_hosts_strategy("aks"),
    with_all_strategies("eks"),
    with_all_strategies("tke"),
    // This Corefile already has a `hosts` block with `no_reverse`.
    StockCorefile { supports_reverse_lookup: false, ..with_all_strategies("private-hosts") },
    // An imported file may contain a `hosts` block. `rewrite` fails too: the server block cannot resolve Services.
    StockCorefile {
        strategies: &["zone"],
        rejected_strategies: &[("hosts", DEPENDS_ON_IMPORTS_CODE), ("rewrite", UNSUPPORTED_STRATEGY_CODE)],
        ..with_all_strategies("imports")
    },
];

/// The additional file that the Corefile of k3s reads.
const K3S_NODE_HOSTS_FILE: (&str, &str) = ("NodeHosts", "192.168.1.176 node1\n");

/// Checks every merge strategy on each distribution's default Corefile, and then a merge while CoreDNS is running.
pub fn check_stock_corefiles(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    let merge_results =
        parallel::try_map(&STOCK_COREFILES, |stock| check_merge_strategies(fixture, names, stock).context(stock.name));
    Assertion::DnsName.label_error(merge_results)?;
    Assertion::DnsName.label_error(check_reload(fixture, names).context("while CoreDNS runs"))
}

/// Checks each strategy on one stock Corefile: `rmq` must either reject it with the listed code, or merge it correctly.
fn check_merge_strategies(fixture: &Fixture, names: &[BrokerName], stock: &StockCorefile) -> Result<()> {
    let text = fixture.read_stock_corefile(stock.name)?;
    for (strategy, code) in stock.rejected_strategies {
        let printed = match fixture.rmq_output(&["merge", "--strategy", strategy, "-"], &text) {
            Ok(merged) => bail!("{strategy} must be refused, and gave\n{merged}"),
            Err(error) => format!("{error:#}"),
        };
        ensure!(printed.contains(&format!("error[{code}]")), "{strategy} is refused for another reason: {printed}");
    }
    let before = check_baseline(fixture, names, stock.name, &text)?;
    parallel::try_map(stock.strategies, |strategy| {
        check_strategy(fixture, names, stock, strategy, &text, &before).context(*strategy)
    })?;
    log_progress(&format!("{}: {}", stock.name, stock.strategies.join(", ")));
    Ok(())
}

/// Runs the unmodified Corefile, in which the brokers' names must not resolve. Returns the baseline responses.
fn check_baseline(fixture: &Fixture, names: &[BrokerName], name: &str, text: &str) -> Result<Vec<DnsResponse>> {
    let server = fixture.start_coredns(name, &[("Corefile", text), K3S_NODE_HOSTS_FILE])?;
    ensure_resolution(&server, names, ExpectedResolution::NxDomain)?;
    let before = unrelated_responses(&server)?;
    ensure_dns_healthy(&before)?;
    Ok(before)
}

/// Merges into the Corefile `text` with one strategy, and checks the result on CoreDNS.
/// `before` holds the responses to the unrelated queries from before the merge, which must not change.
fn check_strategy(
    fixture: &Fixture,
    names: &[BrokerName],
    stock: &StockCorefile,
    strategy: &str,
    text: &str,
    before: &[DnsResponse],
) -> Result<()> {
    let merged = fixture.rmq_output(&["merge", "--strategy", strategy, "-"], text)?;
    let again = fixture.rmq_output(&["merge", "--strategy", strategy, "-"], &merged)?;
    Assertion::Unchanged.check(again == merged, || format!("a second merge changes the Corefile:\n{again}"))?;
    let removed = fixture.rmq_output(&["merge", "--remove", "-"], &merged)?;
    Assertion::Unchanged
        .check(removed == text, || format!("the lines are not taken out as they were put in:\n{removed}"))?;
    let server =
        fixture.start_coredns(&format!("{}-{strategy}", stock.name), &[("Corefile", &merged), K3S_NODE_HOSTS_FILE])?;
    ensure_resolution(
        &server,
        names,
        if strategy == "rewrite" { ExpectedResolution::Services } else { ExpectedResolution::Nodes },
    )?;
    ensure_same_responses(before, &unrelated_responses(&server)?)?;
    let has_reverse = strategy == "hosts" && stock.supports_reverse_lookup;
    names.iter().try_for_each(|broker| check_reverse_lookup(&server, broker, has_reverse))
}

/// Tests live reloads. The only change to the Corefile is a reload interval of 2 s instead of 30 s.
fn check_reload(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    let text = fixture.read_stock_corefile("kubeadm")?.replace("    reload\n", "    reload 2s 1s\n");
    let server = fixture.start_coredns("live", &[("Corefile", &text)])?;
    ensure_resolution(&server, names, ExpectedResolution::NxDomain)?;
    let before = unrelated_responses(&server)?;
    let merged = fixture.rmq_output(&["merge", "-"], &text)?;
    // Load the merged Corefile, and then the original one again.
    for (corefile, resolution) in [(merged, ExpectedResolution::Nodes), (text, ExpectedResolution::NxDomain)] {
        server.replace_corefile(&corefile)?;
        // NXDOMAIN is cached for 30 s, but a reload clears the cache.
        wait_for("new Corefile", Duration::from_secs(15), || Ok(ensure_resolution(&server, names, resolution).ok()))
            .with_context(|| format!("{resolution:?}"))?;
        ensure_same_responses(&before, &unrelated_responses(&server)?)?;
    }
    Ok(())
}
