//! Runs the `helm template` commands in the documentation verbatim.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::helm::{Fixture, Helm, copy_dir};
use crate::process;

/// Each page, and the minimum number of `helm template` commands on it.
const DOC_PAGES: &[(&str, usize)] = &[("docs/helm-chart.md", 3), ("charts/rocketmq/README.md", 1)];

/// Runs every documented line that starts with `helm template` and applies to this Helm version.
pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let root = process::project_root();
    let dir = fixture.dir.join("pages");
    copy_dir(&root.join("examples"), &dir.join("examples"))?;
    copy_dir(&fixture.chart, &dir.join("charts/rocketmq"))?;
    std::fs::copy(root.join("examples/two-groups.yaml"), dir.join("values.yaml"))?;
    for (page, min_count) in DOC_PAGES {
        let text = std::fs::read_to_string(root.join(page)).with_context(|| (*page).to_owned())?;
        let commands: Vec<&str> = text.lines().filter(|line| line.starts_with("helm template ")).collect();
        ensure!(commands.len() >= *min_count, "{page} shows {} calls of helm template", commands.len());
        for command in commands.iter().filter(|command| applies_to_helm_version(helm, command)) {
            check_command(helm, &dir, command).with_context(|| format!("{page}: {command}"))?;
        }
    }
    Ok(())
}

/// Returns whether a documented command is meant for this Helm version.
/// `--post-renderer` names the executable in Helm 3 commands, and the plugin in Helm 4 commands.
fn applies_to_helm_version(helm: &Helm, command: &str) -> bool {
    match command.split_once("--post-renderer ") {
        None => true,
        Some((_, rest)) => {
            let is_helm_3_command = rest.starts_with("rmq ");
            let is_helm_3 = helm.name == "helm-3";
            is_helm_3_command == is_helm_3
        }
    }
}

fn check_command(helm: &Helm, dir: &Path, command: &str) -> Result<()> {
    let output = helm.run_shell(dir, command)?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let stdout = String::from_utf8_lossy(&output.stdout);
    ensure!(stdout.contains("kind: StatefulSet"), "it prints no cluster");
    Ok(())
}
