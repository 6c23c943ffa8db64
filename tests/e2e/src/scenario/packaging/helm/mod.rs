//! Installs, upgrades, rolls back and uninstalls charts/rocketmq with Helm 3 and Helm 4, through the post-renderer.
//!
//! All nodes are cordoned, so that no Pod starts: only the objects are checked. [`boot`] runs the Pods.

pub mod boot;
mod exported;
mod jars;
mod objects;

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::helm::{Helm, parse_objects};
use crate::manifest;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::{NODES, Testbed};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "helm",
    description: "Helm 3 and 4 install, upgrade, roll back and uninstall the chart through the post-renderer, switch \
            to an exported chart and back, and reject invalid calls",
    tools: &[Tool::Helm],
    run,
};

/// The chart to install.
pub const CHART: &str = "charts/rocketmq";
/// Values that give the release node ports and cluster-scoped local volumes.
const VALUES: [&str; 2] = ["-f", "examples/by-address.yaml"];
const RELEASE: &str = "orders";
/// A second release in the same namespace, with the chart's default values.
const SECOND_RELEASE: &str = "audit";
/// A `--set` value that `rmq` accepts.
const VALID_VALUE_OVERRIDE: &str = "broker.config.sendMessageThreadPoolNums=8";
/// A `--set` value that `rmq` rejects with RMQ404.
const INVALID_VALUE_OVERRIDE: &str = "broker.replicas=1";

/// Runs the lifecycle test with each Helm version. All nodes are cordoned, so that no Pod starts.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    for helm in Helm::all_versions(testbed)? {
        let test = HelmTest { testbed, helm: &helm, namespace: helm.name };
        let without_renderer = Assertion::Helm.label_error(test.run().context(helm.name))?;
        measured.notes.push(format!("{} without the post-renderer: {without_renderer}", helm.name));
    }
    testbed.restore_nodes()
}

/// The install, upgrade, rollback and uninstall test for one Helm version, in its own namespace.
struct HelmTest<'a> {
    testbed: &'a Arc<Testbed>,
    helm: &'a Helm,
    namespace: &'a str,
}

impl HelmTest<'_> {
    /// Runs all checks, and returns Helm's error for an install without the post-renderer.
    fn run(&self) -> Result<String> {
        self.testbed.create_namespace(self.namespace)?;
        let without_renderer = self.check_post_renderer_required()?;
        self.check_invalid_values_rejected()?;
        let installed = self.install()?;
        self.check_second_release_coexists(&installed)?;
        self.check_upgrade_idempotent(&installed)?;
        self.check_rejected_upgrade_harmless(&installed)?;
        self.upgrade_and_rollback(&installed)?;
        self.switch_to_exported_chart_and_back()?;
        self.check_helm_test_job()?;
        self.uninstall(&installed)?;
        self.check_release_size_warning()?;
        self.testbed.drain_namespace(self.namespace)?;
        jars::check_kept_and_rolled_back(self.testbed, self.helm)?;
        Ok(without_renderer)
    }

    /// Returns the Helm arguments for a command on the release, followed by additional arguments.
    fn helm_args<'b>(&'b self, verb: &'b str, extra_args: &[&'b str]) -> Vec<&'b str> {
        let head = [verb, RELEASE, CHART, "-n", self.namespace];
        head.iter().chain(&VALUES).chain(extra_args).copied().collect()
    }

    /// Returns the output of `rmq render` for the release's values, with Helm's labels and annotations.
    fn expected_objects(&self, extra_args: &[&str]) -> Result<Vec<Value>> {
        let arguments: Vec<&str> = VALUES.iter().chain(extra_args).copied().collect();
        let rendered = manifest::render(&self.testbed.tools, RELEASE, self.namespace, &arguments)?;
        Ok(rendered.iter().map(objects::with_helm_metadata).collect())
    }

    fn live_objects(&self, objects: &[Value]) -> Result<Vec<Value>> {
        objects.iter().map(|object| self.testbed.client().get_live(object)).collect()
    }

    /// Checks that an install without the post-renderer fails and creates nothing. Returns Helm's stderr.
    fn check_post_renderer_required(&self) -> Result<String> {
        let rejected = self.helm.expect_failure(&self.helm_args("install", &[]))?;
        ensure!(rejected.stderr.contains("InstallWithRmqPostRenderer"), "it is not named:\n{}", rejected.stderr);
        self.ensure_nothing_installed()?;
        Ok(rejected.stderr)
    }

    /// Checks that an install with invalid values fails with RMQ404 and creates nothing.
    fn check_invalid_values_rejected(&self) -> Result<()> {
        let rejected = self
            .helm
            .expect_failure_with_post_renderer(&self.helm_args("install", &["--set", INVALID_VALUE_OVERRIDE]))?;
        ensure!(rejected.report.contains("RMQ404"), "the report has no reason:\n{}", rejected.report);
        ensure!(rejected.stderr.contains("RMQ404"), "Helm shows no reason:\n{}", rejected.stderr);
        self.ensure_nothing_installed()
    }

    fn ensure_nothing_installed(&self) -> Result<()> {
        let releases = self.helm.run(&["list", "--all-namespaces", "-q"])?;
        ensure!(releases.trim().is_empty(), "there is a release: {releases}");
        let remaining = objects::list_object_names(self.testbed, self.namespace)?;
        ensure!(remaining.is_empty(), "something is there: {remaining:?}");
        Ok(())
    }

    /// Installs the release and returns the live objects.
    fn install(&self) -> Result<Vec<Value>> {
        self.helm.run_with_post_renderer(&self.helm_args("install", &[]))?;
        let expected = self.expected_objects(&[])?;
        let live = self.live_objects(&expected)?;
        objects::ensure_live_objects_match(&expected, &live)?;
        objects::ensure_no_extra_objects(self.testbed, self.namespace, &expected)?;
        let manifest = self.helm.run(&["get", "manifest", RELEASE, "-n", self.namespace])?;
        let manifest = parse_objects(self.testbed, self.namespace, &manifest)?;
        objects::ensure_same(&expected, &manifest).context("helm get manifest")?;
        objects::wait_for_pvcs(self.testbed, self.namespace, &expected)?;
        self.live_objects(&expected)
    }

    /// Checks that installing and uninstalling a second release changes none of the `installed` objects.
    fn check_second_release_coexists(&self, installed: &[Value]) -> Result<()> {
        self.helm.run_with_post_renderer(&["install", SECOND_RELEASE, CHART, "-n", self.namespace])?;
        objects::ensure_unchanged(installed, &self.live_objects(installed)?).context("a second release")?;
        self.helm.run(&["uninstall", SECOND_RELEASE, "-n", self.namespace])?;
        objects::ensure_unchanged(installed, &self.live_objects(installed)?).context("a second release is gone")
    }

    fn check_upgrade_idempotent(&self, installed: &[Value]) -> Result<()> {
        self.helm.run_with_post_renderer(&self.helm_args("upgrade", &[]))?;
        objects::ensure_unchanged(installed, &self.live_objects(installed)?)
    }

    /// Checks that an upgrade fails and changes no object if it lacks the post-renderer or has invalid values.
    fn check_rejected_upgrade_harmless(&self, installed: &[Value]) -> Result<()> {
        let without_renderer =
            self.helm.expect_failure(&self.helm_args("upgrade", &["--set", VALID_VALUE_OVERRIDE]))?;
        ensure!(
            without_renderer.stderr.contains("InstallWithRmqPostRenderer"),
            "it is not named:\n{}",
            without_renderer.stderr
        );
        let rejected = self
            .helm
            .expect_failure_with_post_renderer(&self.helm_args("upgrade", &["--set", INVALID_VALUE_OVERRIDE]))?;
        ensure!(rejected.stderr.contains("RMQ404"), "Helm shows no reason:\n{}", rejected.stderr);
        objects::ensure_unchanged(installed, &self.live_objects(installed)?)
    }

    /// Upgrades with a changed value and rolls back to revision 1. Checks the live objects after each step.
    fn upgrade_and_rollback(&self, installed: &[Value]) -> Result<()> {
        self.helm.run_with_post_renderer(&self.helm_args("upgrade", &["--set", VALID_VALUE_OVERRIDE]))?;
        let expected = self.expected_objects(&["--set", VALID_VALUE_OVERRIDE])?;
        let live = self.live_objects(&expected)?;
        objects::ensure_live_objects_match(&expected, &live)?;
        ensure!(objects::ensure_unchanged(installed, &live).is_err(), "the upgrade has changed nothing");
        self.helm.run(&["rollback", RELEASE, "1", "-n", self.namespace])?;
        let expected = self.expected_objects(&[])?;
        objects::ensure_live_objects_match(&expected, &self.live_objects(&expected)?)
    }

    /// Checks the Job that `helm test` creates. The command itself must fail, because all nodes are cordoned.
    fn check_helm_test_job(&self) -> Result<()> {
        self.helm.expect_failure(&["test", RELEASE, "-n", self.namespace, "--timeout", "2s"])?;
        let mut expected = self.expected_objects(&["--only", "smoke-test"])?;
        for job in &mut expected {
            objects::convert_to_test_hook(job);
        }
        objects::ensure_live_objects_match(&expected, &self.live_objects(&expected)?)
    }

    fn uninstall(&self, installed: &[Value]) -> Result<()> {
        self.helm.run(&["uninstall", RELEASE, "-n", self.namespace])?;
        objects::ensure_removed(self.testbed, self.namespace, installed)
    }
}
