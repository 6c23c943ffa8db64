//! Compares the verdict of `rmq coredns merge` with the real CoreDNS, for directives that can intercept a query.

use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use super::server::Server;
use super::{BrokerName, Fixture, NAMESPACE};

/// The merge must warn if, and only if, the broker's name does not resolve.
pub fn check_directives(fixture: &Fixture, broker: &BrokerName) -> Result<()> {
    let (testbed, stock) = (fixture.testbed, fixture.read_stock_corefile("kubeadm")?);
    let cases = std::fs::read_to_string(testbed.tools.project.join("tests/data/coredns/directives.txt"))?;
    let path = testbed.scratch.path("directives.corefile");
    let mut disagreements = Vec::new();
    for (index, directive) in cases.lines().filter(|line| !line.starts_with('#')).enumerate() {
        std::fs::write(&path, stock.replacen("errors\n", &format!("errors\n{}\n", directive.replace(';', "\n")), 1))?;
        for (strategy, address) in [("hosts", broker.node), ("rewrite", broker.service)] {
            let mut rmq = Command::new(&testbed.tools.rmq);
            rmq.current_dir(&testbed.tools.project).args(["coredns", "merge", "-n", NAMESPACE, "--strategy", strategy]);
            let output = rmq.args(fixture.release.render_arguments()).arg(&path).output()?;
            let findings = String::from_utf8(output.stderr)?;
            ensure!(output.status.success(), "{directive}: {findings}");
            let is_reported = findings.contains("` directive ");
            let files = [("Corefile", std::str::from_utf8(&output.stdout)?)];
            let server =
                Server::start(testbed, &format!("{strategy}{index}"), &files, Some(fixture.upstream.address()))?;
            let (started, mut resolves) = (Instant::now(), false);
            while !resolves && started.elapsed() < Duration::from_millis(300) {
                let records = server.query(&broker.name, "A")?.records;
                resolves = records.iter().any(|record| record.ends_with(&format!(" {address}")));
            }
            if resolves == is_reported {
                disagreements.push(format!("{directive} with {strategy}: resolves and is reported: {resolves}"));
            }
        }
    }
    ensure!(disagreements.is_empty(), "{}", disagreements.join("\n"));
    Ok(())
}
