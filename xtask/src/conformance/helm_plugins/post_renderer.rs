//! Tests `--post-renderer`. The flag takes the plugin's name in Helm 4, and the path of the executable in Helm 3.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::Fixture;
use super::home::{CommandResult, Helm, HelmVersion};

/// The Helm arguments that render a chart with a cluster, an unrelated object and a hook.
pub const HELM_TEMPLATE_ARGS: [&str; 5] = ["template", "mq", "tests/tools/helm/cluster", "-n", "prod"];

/// Checks that the post-renderer expands a cluster and rejects invalid values, in Helm 4 and then in Helm 3.
pub fn check(fixture: &Fixture) -> Result<()> {
    let package = fixture.artifacts.package_dir("rmq-post-renderer");
    let helm4 = Helm::new(HelmVersion::Four, "post-renderer")?;
    let flags = ["--post-renderer", "rmq-post-renderer"];
    helm4.run(&[&HELM_TEMPLATE_ARGS[..], &flags].concat())?.expect_exit_code(
        1,
        "Type:postrenderer/v1} not found",
        "before the plugin is installed",
    )?;
    helm4.install_plugin(&package, &[])?.expect_success("install rmq-post-renderer")?;
    helm4.run(&["rmq-post-renderer"])?.expect_exit_code(1, "unknown command", "a post-renderer is not a command")?;
    check_cluster_expanded(fixture, &helm4, &flags)?;
    check_invalid_values_fail(&helm4, &flags)?;
    check_launcher_error_is_shown(&package, &flags)?;

    let helm3 = Helm::new(HelmVersion::Three, "post-renderer")?;
    let program = package.join("bin/rmq-post-renderer");
    let flags = ["--post-renderer", program.to_str().context("a path is not valid UTF-8")?];
    check_cluster_expanded(fixture, &helm3, &flags)?;
    check_invalid_values_fail(&helm3, &flags)
}

/// Helm 4 must show the launcher's own error for a package without its WebAssembly module.
fn check_launcher_error_is_shown(package: &Path, flags: &[&str]) -> Result<()> {
    let helm = Helm::new(HelmVersion::Four, "damaged-post-renderer")?;
    let plugin = helm.plugins_dir().join("rmq-post-renderer");
    std::fs::create_dir_all(plugin.join("bin"))?;
    for file in ["plugin.yaml", "bin/rmq-post-renderer"] {
        std::fs::copy(package.join(file), plugin.join(file))?;
    }
    helm.run(&[&HELM_TEMPLATE_ARGS[..], flags].concat())?.expect_exit_code(1, "rmq.cwasm", "a damaged package")
}

/// The `RocketMQCluster` must be replaced by its objects, and all other objects must be preserved.
fn check_cluster_expanded(fixture: &Fixture, helm: &Helm, flags: &[&str]) -> Result<()> {
    let unprocessed = helm.run(&HELM_TEMPLATE_ARGS)?.expect_success("helm template")?;
    ensure!(object_names(&unprocessed).contains("RocketMQCluster/mq"), "the chart holds no cluster:\n{unprocessed}");
    let actual =
        helm.run(&[&HELM_TEMPLATE_ARGS[..], flags].concat())?.expect_success("helm template --post-renderer")?;
    let native = fixture.run_native_rmq(&["render", "mq", "-n", "prod"], None)?.expect_success("rmq render")?;
    let mut expected = object_names(&native);
    // The test chart also has these two objects, which are unrelated to RocketMQ.
    expected.extend(["ConfigMap/note", "Secret/hook"].map(str::to_owned));
    let (tests, objects): (BTreeSet<_>, BTreeSet<_>) =
        object_names(&actual).into_iter().partition(|object| object.starts_with("Job/mq-smoke-test-"));
    // The lower bound ensures that the comparison covers a whole cluster.
    ensure!(expected.len() > 10 && objects == expected, "expected {expected:?}, found {objects:?}");
    // The smoke test Job is the only test hook.
    let expected_test_count = usize::from(helm.supports_injected_test_hooks());
    ensure!(tests.len() == expected_test_count, "tests of the release: {tests:?}");
    let policies = actual.matches("helm.sh/hook-delete-policy: \"before-hook-creation,hook-succeeded\"").count();
    ensure!(policies == tests.len(), "{policies} of {} test hooks have the delete policy", tests.len());
    for text in ["# Source: cluster/templates/note.yaml", "# a comment", "  text: \"yes\""] {
        ensure!(actual.contains(text), "an unrelated object has lost {text:?}:\n{actual}");
    }
    ensure!(!actual.contains("postrender-filename"), "Helm's file name annotation remains");
    Ok(())
}

/// Returns every object as `Kind/name`.
fn object_names(manifests: &str) -> BTreeSet<String> {
    manifests.split("\n---\n").filter_map(kind_and_name).collect()
}

fn kind_and_name(document: &str) -> Option<String> {
    let kind = value_after_prefix(document, "kind: ")?;
    let name = value_after_prefix(document, "  name: ")?;
    Some(format!("{kind}/{name}"))
}

/// Returns the rest of the first line that starts with `prefix`, without its quotes and trailing comment.
fn value_after_prefix<'a>(document: &'a str, prefix: &str) -> Option<&'a str> {
    let rest = document.lines().find_map(|line| line.strip_prefix(prefix))?;
    let without_comment = rest.split(" #").next().unwrap_or_default();
    Some(without_comment.trim().trim_matches('"'))
}

/// With invalid values, Helm must fail. Both Helm and the report file must give the reason.
fn check_invalid_values_fail(helm: &Helm, flags: &[&str]) -> Result<()> {
    let report = helm.home().join("report.txt");
    let mut command = helm.command(&[&HELM_TEMPLATE_ARGS[..], flags, &["--set", "broker.replicas=1"]].concat());
    let actual = CommandResult::from_command(command.env("RMQ_REPORT", &report))?;
    let is_failure = actual.code == Some(1) && actual.stdout.is_empty() && actual.stderr.contains("RMQ404");
    ensure!(is_failure, "an invalid cluster: exit code {:?}\n{}", actual.code, actual.stderr);
    let report = std::fs::read_to_string(&report).context("no report")?;
    ensure!(report.contains("RMQ404"), "the report does not say why:\n{report}");
    Ok(())
}
