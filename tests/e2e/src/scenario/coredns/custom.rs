//! Tests the objects that `rmq coredns custom` prints for each distribution.

use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::queries::{Resolution, ensure_resolution, ensure_same_answers, unrelated_answers};
use super::{BrokerName, Fixture};
use crate::parallel;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;

/// Pairs of Kubernetes distribution and `--strategy` for which CoreDNS imports the `coredns-custom` ConfigMap.
const IMPORTING: [(&str, &str); 5] =
    [("k3s", "zone"), ("k3s", "rewrite"), ("aks", "zone"), ("aks", "hosts"), ("aks", "rewrite")];

/// Pairs of Kubernetes distribution and `--strategy` for which `rmq` prints a complete replacement Corefile.
const REPLACING: [(&str, &str); 6] = [
    ("kubeadm", "hosts"),
    ("kubeadm", "zone"),
    ("tke", "rewrite"),
    ("eks", "hosts"),
    ("eks", "zone"),
    ("eks", "rewrite"),
];

type Check = fn(&Fixture, &[BrokerName], &str, &str) -> Result<()>;

pub fn check(fixture: &Fixture, names: &[BrokerName]) -> Result<()> {
    let objects = IMPORTING
        .map(|broker| (broker, imported as Check))
        .into_iter()
        .chain(REPLACING.map(|broker| (broker, replaced as Check)));
    let result = parallel::try_map(objects, |((distribution, strategy), run)| {
        run(fixture, names, distribution, strategy).with_context(|| format!("{distribution} {strategy}"))
    });
    Assertion::DnsName.attribute(result)?;
    log_progress("printed objects: k3s, aks, kubeadm, tke, eks");
    Ok(())
}

fn imported(fixture: &Fixture, names: &[BrokerName], distribution: &str, strategy: &str) -> Result<()> {
    let printed = rmq_output(fixture, distribution, strategy)?;
    let object = read(fixture, &printed)?;
    ensure!(object["metadata"]["name"] == "coredns-custom", "{printed}");
    let keys = object["data"].as_object().context("no data")?;
    let paths: Vec<(String, &str)> =
        keys.iter().map(|(key, text)| (format!("custom/{key}"), text.as_str().unwrap_or_default())).collect();
    let stock = fixture.stock(distribution)?;
    let mut files = vec![("Corefile", stock.as_str()), ("NodeHosts", "192.168.1.176 node1\n")];
    let before = unrelated_answers(&fixture.start(&format!("{distribution}-{strategy}-before"), &files)?)?;
    files.extend(paths.iter().map(|(path, text)| (path.as_str(), *text)));
    let server = fixture.start(&format!("{distribution}-{strategy}-custom"), &files)?;
    ensure_resolution(&server, names, resolution(strategy))?;
    ensure_same_answers(&before, &unrelated_answers(&server)?)
}

fn replaced(fixture: &Fixture, names: &[BrokerName], distribution: &str, strategy: &str) -> Result<()> {
    let printed = rmq_output(fixture, distribution, strategy)?;
    let corefile = match distribution {
        "eks" => serde_json::from_str::<Value>(&printed).context("no JSON")?["corefile"].clone(),
        _ => read(fixture, &printed)?["data"]["Corefile"].clone(),
    };
    let corefile = corefile.as_str().context("no Corefile")?;
    let stock = fixture.stock(distribution)?;
    let before =
        unrelated_answers(&fixture.start(&format!("{distribution}-{strategy}-stock"), &[("Corefile", &stock)])?)?;
    let server = fixture.start(&format!("{distribution}-{strategy}-whole"), &[("Corefile", corefile)])?;
    ensure_resolution(&server, names, resolution(strategy))?;
    ensure_same_answers(&before, &unrelated_answers(&server)?)
}

fn rmq_output(fixture: &Fixture, distribution: &str, strategy: &str) -> Result<String> {
    fixture.rmq_output(&["custom", "--distribution", distribution, "--strategy", strategy], "")
}

fn resolution(strategy: &str) -> Resolution {
    if strategy == "rewrite" { Resolution::Services } else { Resolution::Nodes }
}

/// Parses a manifest with `kubectl`.
fn read(fixture: &Fixture, printed: &str) -> Result<Value> {
    let mut kubectl = fixture.testbed.control_plane.kubectl(&fixture.testbed.tools.kubernetes);
    kubectl.args(["create", "--dry-run=client", "-o", "json", "-f", "-"]).stderr(Stdio::piped());
    let json = crate::process::output_with_stdin(&mut kubectl, printed)?;
    serde_json::from_slice(&json).with_context(|| format!("kubectl printed no object for\n{printed}"))
}
