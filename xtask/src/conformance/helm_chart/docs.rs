//! Runs the `helm template` commands in the documentation verbatim.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::helm::{Fixture, Helm, copy_dir};
use crate::process;

/// Each page, and the minimum number of `helm template` commands on it.
const DOC_PAGES: &[(&str, usize)] = &[("docs/helm-chart.md", 3), ("charts/rocketmq/README.md", 1)];

/// Runs every line that starts with `helm template`. Lines that name the post-renderer's executable are for Helm 3, and
/// lines that name the plugin are for Helm 4.
pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let root = process::project_root();
    let dir = fixture.dir.join("pages");
    copy_dir(&root.join("examples"), &dir.join("examples"))?;
    copy_dir(&fixture.chart, &dir.join("charts/rocketmq"))?;
    std::fs::copy(root.join("examples/two-groups.yaml"), dir.join("values.yaml"))?;
    for (page, min_count) in DOC_PAGES {
        let text = std::fs::read_to_string(root.join(page)).with_context(|| (*page).to_owned())?;
        let calls: Vec<&str> = text.lines().filter(|line| line.starts_with("helm template ")).collect();
        ensure!(calls.len() >= *min_count, "{page} shows {} calls of helm template", calls.len());
        for call in calls.iter().filter(|call| applies_to_helm_version(helm, call)) {
            check_command(helm, &dir, call).with_context(|| format!("{page}: {call}"))?;
        }
    }
    Ok(())
}

fn applies_to_helm_version(helm: &Helm, call: &str) -> bool {
    match call.split_once("--post-renderer ") {
        None => true,
        Some((_, rest)) => rest.starts_with("rmq ") == (helm.name == "helm-3"),
    }
}

fn check_command(helm: &Helm, dir: &Path, call: &str) -> Result<()> {
    let output = helm.run_shell(dir, call)?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8_lossy(&output.stdout);
    ensure!(printed.contains("kind: StatefulSet"), "it prints no cluster");
    Ok(())
}
