//! Tests the objects that `rmq coredns custom` prints for each distribution.

use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::queries::{ExpectedResolution, ensure_resolution, ensure_same_responses, unrelated_responses};
use super::{BrokerName, Fixture};
use crate::parallel;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;

/// Pairs of Kubernetes distribution and `--strategy` for which CoreDNS imports the `coredns-custom` ConfigMap.
const CONFIGMAP_IMPORT_CASES: [(&str, &str); 5] =
    [("k3s", "zone"), ("k3s", "rewrite"), ("aks", "zone"), ("aks", "hosts"), ("aks", "rewrite")];

/// Pairs of Kubernetes distribution and `--strategy` for which `rmq` prints a complete replacement Corefile.
const COREFILE_REPLACEMENT_CASES: [(&str, &str); 6] = [
    ("kubeadm", "hosts"),
    ("kubeadm", "zone"),
    ("tke", "rewrite"),
    ("eks", "hosts"),
    ("eks", "zone"),
    ("eks", "rewrite"),
];

/// A check of one case. The two strings are the Kubernetes distribution and the `--strategy`.
type Check = fn(&Fixture, &[BrokerName], &str, &str) -> Result<()>;

/// Runs the output of `rmq coredns custom` on CoreDNS, for each listed distribution and `--strategy`.
pub fn check_custom_manifests(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    let mut cases: Vec<(&str, &str, Check)> = Vec::new();
    for (distribution, strategy) in CONFIGMAP_IMPORT_CASES {
        cases.push((distribution, strategy, check_imported_config as Check));
    }
    for (distribution, strategy) in COREFILE_REPLACEMENT_CASES {
        cases.push((distribution, strategy, check_replaced_corefile as Check));
    }
    let result = parallel::try_map(cases, |(distribution, strategy, check)| {
        check(fixture, names, distribution, strategy).with_context(|| format!("{distribution} {strategy}"))
    });
    Assertion::DnsName.label_error(result)?;
    log_progress("printed objects: k3s, aks, kubeadm, tke, eks");
    Ok(())
}

/// Checks that the `coredns-custom` ConfigMap makes the brokers' names resolve, and changes no unrelated response.
fn check_imported_config(fixture: &Fixture, names: &[BrokerName], distribution: &str, strategy: &str) -> Result<()> {
    let output = run_coredns_custom(fixture, distribution, strategy)?;
    let object = parse_manifest(fixture, &output)?;
    ensure!(object["metadata"]["name"] == "coredns-custom", "{output}");
    let data = object["data"].as_object().context("no data")?;
    let custom_files: Vec<(String, &str)> =
        data.iter().map(|(key, text)| (format!("custom/{key}"), text.as_str().unwrap_or_default())).collect();
    let stock = fixture.read_stock_corefile(distribution)?;
    let mut files = vec![("Corefile", stock.as_str()), ("NodeHosts", "192.168.1.176 node1\n")];
    let stock_server = fixture.start_coredns(&format!("{distribution}-{strategy}-before"), &files)?;
    let before = unrelated_responses(&stock_server)?;
    drop(stock_server);
    files.extend(custom_files.iter().map(|(path, text)| (path.as_str(), *text)));
    let server = fixture.start_coredns(&format!("{distribution}-{strategy}-custom"), &files)?;
    ensure_resolution(&server, names, expected_resolution(strategy))?;
    ensure_same_responses(&before, &unrelated_responses(&server)?)
}

/// Checks that the replacement Corefile makes the brokers' names resolve, and changes no unrelated response.
fn check_replaced_corefile(fixture: &Fixture, names: &[BrokerName], distribution: &str, strategy: &str) -> Result<()> {
    let output = run_coredns_custom(fixture, distribution, strategy)?;
    let corefile = match distribution {
        "eks" => serde_json::from_str::<Value>(&output).context("no JSON")?["corefile"].clone(),
        _ => parse_manifest(fixture, &output)?["data"]["Corefile"].clone(),
    };
    let corefile = corefile.as_str().context("no Corefile")?;
    let stock = fixture.read_stock_corefile(distribution)?;
    let stock_server = fixture.start_coredns(&format!("{distribution}-{strategy}-stock"), &[("Corefile", &stock)])?;
    let before = unrelated_responses(&stock_server)?;
    drop(stock_server);
    let server = fixture.start_coredns(&format!("{distribution}-{strategy}-whole"), &[("Corefile", corefile)])?;
    ensure_resolution(&server, names, expected_resolution(strategy))?;
    ensure_same_responses(&before, &unrelated_responses(&server)?)
}

fn run_coredns_custom(fixture: &Fixture, distribution: &str, strategy: &str) -> Result<String> {
    fixture.rmq_output(&["custom", "--distribution", distribution, "--strategy", strategy], "")
}

/// Returns what the brokers' names resolve to: Services with the `rewrite` strategy, and nodes with the others.
fn expected_resolution(strategy: &str) -> ExpectedResolution {
    if strategy == "rewrite" { ExpectedResolution::Services } else { ExpectedResolution::Nodes }
}

/// Parses a manifest with `kubectl`.
fn parse_manifest(fixture: &Fixture, output: &str) -> Result<Value> {
    let mut kubectl = fixture.testbed.control_plane.kubectl(&fixture.testbed.tools.kubernetes);
    kubectl.args(["create", "--dry-run=client", "-o", "json", "-f", "-"]).stderr(Stdio::piped());
    let json = crate::process::output_with_stdin(&mut kubectl, output)?;
    serde_json::from_slice(&json).with_context(|| format!("kubectl printed no object for\n{output}"))
}
