//! Checks that Helm shows what `rmq render` reports, for the failing values of every rule.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use rmq::render::shell_quote;
use serde_json::Value;

use super::helm::{Fixture, Helm};
use crate::process;

/// The chart's schema rejects some of the files before `rmq` runs.
const MIN_COMPARED_FILES: usize = 15;

/// A Helm 4 plugin that passes no findings to Helm.
const SILENT_PLUGIN: &str = "{apiVersion: v1, type: postrenderer/v1, name: silent, version: 1.0.0, \
    runtime: subprocess, runtimeConfig: {platformCommand: [{command: rmq, args: [post-render]}]}}";

pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let dir = &fixture.dir;
    let chart = shell_quote(&fixture.chart.display().to_string());
    let without_renderer = format!("helm template orders {chart} -n mq");
    let template = format!("{without_renderer} {}", helm.post_renderer_flags());
    helm.expect_error(dir, &format!("{template} --post-renderer-args=--hardn"), &["unexpected argument '--hardn'"])?;
    helm.expect_error(dir, &format!("LANG=zh_CN.UTF-8 {template} --set broker.jvm.heap=8Gi"), &["内存"])?;
    let exposed = "--set external.type=loadBalancer";
    if helm.name == "helm-3" {
        // NOTES.txt gives this command for an installed release.
        let (findings, _) = helm.expect_success(dir, &format!("{template} {exposed} | rmq lint -"))?;
        ensure!(findings.contains("RMQ710"), "{findings}");
        return Ok(());
    }

    // Each of these characters could make Helm print the message as one escaped line, or lose it.
    let hostile = r#"CLICOLOR_FORCE=1 TEMPLATE --skip-schema-validation --set-json 'broker.config={"a\u001b[31m😀\t\ufeff ": 1}'"#;
    helm.expect_error(dir, &hostile.replace("TEMPLATE", &template), &["\n  error[RMQ", "1f600"])?;

    std::fs::create_dir_all(dir.join("plugins/silent"))?;
    std::fs::write(dir.join("plugins/silent/plugin.yaml"), SILENT_PLUGIN)?;
    let silent = format!("HELM_PLUGINS=$PWD/plugins {without_renderer} {exposed} --post-renderer silent");
    let (manifest, warnings) = helm.expect_success(dir, &format!("LANG=zh_CN.UTF-8 {template} {exposed}"))?;
    ensure!(warnings.contains("warning[RMQ710] orders: external.type: ") && !warnings.is_ascii(), "{warnings}");
    ensure!(manifest == helm.expect_success(dir, &silent)?.0, "a warning has changed the manifest");

    let mut compared = 0;
    for file in failing_values()? {
        compared += usize::from(compare(helm, dir, &template, &file).with_context(|| file.display().to_string())?);
    }
    ensure!(compared >= MIN_COMPARED_FILES, "only {compared} files reached the post-renderer");
    Ok(())
}

fn failing_values() -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for rule in std::fs::read_dir(process::project_root().join("src/lint/rules"))? {
        files.push(rule?.path().join("bad.yaml"));
    }
    files.retain(|file| file.is_file());
    files.sort();
    Ok(files)
}

/// Fails unless Helm 4 shows each finding with its field. Returns false if the chart's schema rejects the values.
fn compare(helm: &Helm, dir: &Path, template: &str, values: &Path) -> Result<bool> {
    let values = shell_quote(&values.display().to_string());
    let actual = helm.run_shell(dir, &format!("{template} -f {values}"))?;
    let shown = String::from_utf8_lossy(&actual.stderr).replace("\\\"", "\"");
    if shown.contains("values don't meet the specifications") {
        return Ok(false);
    }
    // The chart's own values pin the version.
    let pinned = shell_quote(&process::project_root().join("charts/rocketmq/values.yaml").display().to_string());
    let expected =
        helm.run_shell(dir, &format!("rmq render orders -n mq -o name --message-format json -f {pinned} -f {values}"))?;
    ensure!(actual.status.success() == expected.status.success(), "another result than `rmq render`: {shown}");
    for finding in serde_json::Deserializer::from_slice(&expected.stderr).into_iter::<Value>() {
        let finding = finding?;
        let text = |field: &str| finding[field].as_str().unwrap_or_default();
        let named = format!("orders: {}: {}", text("path"), text("message"));
        ensure!([text("code"), &named, text("help")].iter().all(|part| shown.contains(part)), "{finding}\n{shown}");
    }
    ensure!(!shown.contains("<stdin>"), "{shown}");
    Ok(true)
}
