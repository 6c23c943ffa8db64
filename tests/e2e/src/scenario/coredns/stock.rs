//! Merges the brokers' names into each stock Corefile with each strategy, and removes them again.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

use super::questions::{Answer, Lead, is_whole, leads_back, names_lead, others, same_for_others};
use super::{Lab, Named};
use crate::process::wait_for;
use crate::progress::say;
use crate::report::assertion::Assertion;
use crate::together;

/// A stock Corefile, its supported strategies, and the rejected strategies with their finding codes.
struct Stock {
    name: &'static str,
    strategies: &'static [&'static str],
    refused: &'static [(&'static str, &'static str)],
    /// Whether reverse lookups work with the `hosts` strategy.
    leads_back: bool,
}

const fn every(name: &'static str) -> Stock {
    Stock { name, strategies: EVERY, refused: &[], leads_back: true }
}

const fn but_hosts(name: &'static str) -> Stock {
    Stock { strategies: &["zone", "rewrite"], refused: &[("hosts", UNSEEN)], ..every(name) }
}

/// The result depends on content outside the Corefile.
const UNSEEN: &str = "RMQ034";
const UNFIT: &str = "RMQ038";

const EVERY: &[&str] = &["hosts", "zone", "rewrite"];

const ALL: [Stock; 10] = [
    every("kubeadm"),
    // Its `hosts` block reads a file.
    but_hosts("k3s"),
    every("rke2"),
    every("kubespray"),
    every("ack"),
    // An imported file may contain a `hosts` block.
    but_hosts("aks"),
    every("eks"),
    every("tke"),
    Stock { leads_back: false, ..every("private-hosts") },
    // As for `aks`. In addition, the responsible server block cannot resolve Services.
    Stock { strategies: &["zone"], refused: &[("hosts", UNSEEN), ("rewrite", UNFIT)], ..every("imports") },
];

/// The additional file that the Corefile of k3s reads.
const NODE_HOSTS: (&str, &str) = ("NodeHosts", "192.168.1.176 node1\n");

pub fn prove(lab: &Lab, names: &[Named]) -> Result<()> {
    Assertion::DnsName.holds_if(together::each(&ALL, |stock| merged(lab, names, stock).context(stock.name)))?;
    Assertion::DnsName.holds_if(while_it_runs(lab, names).context("while CoreDNS runs"))
}

fn merged(lab: &Lab, names: &[Named], stock: &Stock) -> Result<()> {
    let text = lab.stock(stock.name)?;
    for (strategy, code) in stock.refused {
        let said = match lab.told(&["merge", "--strategy", strategy, "-"], &text) {
            Ok(merged) => bail!("{strategy} must be refused, and gave\n{merged}"),
            Err(error) => format!("{error:#}"),
        };
        ensure!(said.contains(&format!("error[{code}]")), "{strategy} is refused for another reason: {said}");
    }
    let before = as_it_was(lab, names, stock.name, &text)?;
    together::each(stock.strategies, |strategy| {
        by_strategy(lab, names, stock, strategy, &text, &before).context(*strategy)
    })?;
    say(&format!("{}: {}", stock.name, stock.strategies.join(", ")));
    Ok(())
}

/// Runs the unmodified Corefile, in which the brokers' names must not resolve. Returns the baseline responses.
fn as_it_was(lab: &Lab, names: &[Named], name: &str, text: &str) -> Result<Vec<Answer>> {
    let server = lab.start(name, &[("Corefile", text), NODE_HOSTS])?;
    names_lead(&server, names, Lead::Nowhere)?;
    let before = others(&server)?;
    is_whole(&before)?;
    Ok(before)
}

fn by_strategy(lab: &Lab, names: &[Named], stock: &Stock, strategy: &str, text: &str, before: &[Answer]) -> Result<()> {
    let merged = lab.told(&["merge", "--strategy", strategy, "-"], text)?;
    let again = lab.told(&["merge", "--strategy", strategy, "-"], &merged)?;
    Assertion::Unchanged.check(again == merged, || format!("a second merge changes the Corefile:\n{again}"))?;
    let taken_out = lab.told(&["merge", "--remove", "-"], &merged)?;
    Assertion::Unchanged
        .check(taken_out == text, || format!("the lines are not taken out as they were put in:\n{taken_out}"))?;
    let server = lab.start(&format!("{}-{strategy}", stock.name), &[("Corefile", &merged), NODE_HOSTS])?;
    names_lead(&server, names, if strategy == "rewrite" { Lead::Services } else { Lead::Nodes })?;
    same_for_others(before, &others(&server)?)?;
    let is_back = strategy == "hosts" && stock.leads_back;
    names.iter().try_for_each(|named| leads_back(&server, named, is_back))
}

/// Tests live reloads. The only change to the Corefile is a reload interval of 2 s instead of 30 s.
fn while_it_runs(lab: &Lab, names: &[Named]) -> Result<()> {
    let text = lab.stock("kubeadm")?.replace("    reload\n", "    reload 2s 1s\n");
    let server = lab.start("live", &[("Corefile", &text)])?;
    names_lead(&server, names, Lead::Nowhere)?;
    let before = others(&server)?;
    for (corefile, lead) in [(lab.told(&["merge", "-"], &text)?, Lead::Nodes), (text, Lead::Nowhere)] {
        server.replace(&corefile)?;
        // NXDOMAIN is cached for 30 s, but a reload clears the cache.
        wait_for("new Corefile", Duration::from_secs(15), || Ok(names_lead(&server, names, lead).ok()))
            .with_context(|| format!("{lead:?}"))?;
        same_for_others(&before, &others(&server)?)?;
    }
    Ok(())
}
