//! Processes the chart as multi-document YAML: Helm renders it, `rmq` hardens it, and `kubectl` applies it.

use std::fs::File;
use std::process::Command;

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use crate::helm::Helm;
use crate::process::capture_stdout;
use crate::release::Release;
use crate::testbed::Testbed;

const CHART: &str = "tests/e2e/charts/raft";

/// The hardening passes, as docs/harden.md lists them.
const PASSES: [&str; 8] =
    ["placement", "disruption-budget", "graceful-stop", "security", "advertise", "ports", "config-keys", "checksum"];

/// Which hardening passes run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassSelection {
    /// No hardening pass runs, as without `--harden`.
    None,
    /// Every hardening pass runs, as with `--harden`.
    All,
    /// Every hardening pass runs except the named pass.
    AllExcept(&'static str),
}

/// Returns the chart as Helm renders it.
pub fn render_chart(helm: &Helm, namespace: &str, set_values: &str) -> Result<String> {
    helm.run(&["template", Release::DEFAULT_NAME, CHART, "-n", namespace, "--set", set_values])
}

/// Runs `rmq post-render` on the manifests.
pub fn run_post_render(testbed: &Testbed, yaml: &str, passes: PassSelection) -> Result<String> {
    let (file, config) = (testbed.scratch.path("stream.yaml"), testbed.scratch.path("passes.json"));
    std::fs::write(&file, yaml)?;
    let mut rmq = Command::new(&testbed.tools.rmq);
    rmq.args(["post-render", "-q"]);
    match passes {
        PassSelection::None => {}
        PassSelection::All => {
            rmq.arg("--harden");
        }
        PassSelection::AllExcept(omitted) => {
            let others: Vec<&str> = PASSES.into_iter().filter(|pass| *pass != omitted).collect();
            std::fs::write(&config, json!({"passes": others}).to_string())?;
            rmq.arg("--config").arg(&config);
        }
    }
    let printed = rmq.stdin(File::open(&file)?).output().context("cannot start rmq")?;
    if !printed.status.success() {
        bail!("rmq post-render: {}", String::from_utf8_lossy(&printed.stderr).trim_end());
    }
    Ok(String::from_utf8(printed.stdout)?)
}

/// Runs `kubectl apply`. Unknown fields and warnings make it fail.
pub fn apply(testbed: &Testbed, yaml: &str) -> Result<()> {
    kubectl_apply(testbed, yaml, &[]).map(drop)
}

/// Returns the objects that result from a server-side dry run.
pub fn dry_run_apply(testbed: &Testbed, yaml: &str) -> Result<Vec<Value>> {
    let printed = kubectl_apply(testbed, yaml, &["--dry-run=server", "-o", "json"])?;
    let mut list: Value = serde_json::from_slice(&printed).context("kubectl printed no JSON")?;
    list["items"].as_array_mut().map(std::mem::take).context("kubectl printed no list")
}

/// Runs `kubectl apply` with strict validation, and returns its stdout.
fn kubectl_apply(testbed: &Testbed, yaml: &str, extra_args: &[&str]) -> Result<Vec<u8>> {
    let file = testbed.scratch.path("apply.yaml");
    std::fs::write(&file, yaml)?;
    let mut kubectl = testbed.kubectl();
    kubectl.args(["apply", "--validate=strict", "--warnings-as-errors"]).args(extra_args).arg("-f").arg(file);
    capture_stdout(&mut kubectl)
}
