//! Installs, upgrades, rolls back and uninstalls charts/rocketmq with Helm 3 and Helm 4, through the post-renderer.
//!
//! All nodes are cordoned, so that no Pod starts: only the objects are checked. [`boot`] runs the Pods.

pub mod boot;
mod objects;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::harness::Harness;
use super::{Extent, Scenario};
use crate::helm::{Helm, parse_objects};
use crate::manifest;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::testbed::{NODES, Testbed};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "helm",
    about: "Helm 3 and 4 install, upgrade, roll back and uninstall the chart through the post-renderer, and reject \
            invalid calls",
    extent: Extent::Always,
    tools: &[Tool::Helm],
    run,
};

/// The chart to install. The values below give the release cluster-scoped local volumes and node ports.
pub(super) const CHART: &str = "charts/rocketmq";
const VALUES: [&str; 2] = ["-f", "examples/by-address.yaml"];
const RELEASE: &str = "orders";
/// A second release in the same namespace, with the chart's default values.
const SECOND_RELEASE: &str = "audit";
/// A valid and an invalid change of the values.
const CHANGE: &str = "broker.config.sendMessageThreadPoolNums=8";
const BROKEN: &str = "broker.replicas=1";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let testbed = &harness.testbed;
    NODES.iter().try_for_each(|(node, _)| testbed.cordon(node, true))?;
    for helm in Helm::all_versions(testbed)? {
        let test = HelmTest { testbed, helm: &helm, namespace: helm.name };
        let without_renderer = Assertion::Helm.attribute(test.run().context(helm.name))?;
        measured.notes.push(format!("{} without the post-renderer: {without_renderer}", helm.name));
    }
    testbed.restore_nodes()
}

/// The install, upgrade, rollback and uninstall test for one Helm version, in its own namespace.
struct HelmTest<'a> {
    testbed: &'a Testbed,
    helm: &'a Helm,
    namespace: &'a str,
}

impl HelmTest<'_> {
    /// Runs all checks, and returns Helm's error for an install without the post-renderer.
    fn run(&self) -> Result<String> {
        self.testbed.create_namespace(self.namespace)?;
        let without_renderer = self.nothing_is_installed_without_the_post_renderer()?;
        self.nothing_is_installed_from_broken_values()?;
        let first = self.install()?;
        self.a_second_release_fits_beside_it(&first)?;
        self.the_same_values_change_nothing(&first)?;
        self.a_refused_upgrade_changes_nothing(&first)?;
        self.upgrade_and_rollback(&first)?;
        self.test()?;
        self.uninstall(&first)?;
        self.testbed.drain_namespace(self.namespace)?;
        Ok(without_renderer)
    }

    /// Returns the Helm arguments for a command on the release, followed by additional arguments.
    fn call<'b>(&'b self, verb: &'b str, more: &[&'b str]) -> Vec<&'b str> {
        let head = [verb, RELEASE, CHART, "-n", self.namespace];
        head.iter().chain(&VALUES).chain(more).copied().collect()
    }

    /// Returns the output of `rmq render` for the release's values, with Helm's labels and annotations.
    fn expected(&self, more: &[&str]) -> Result<Vec<Value>> {
        let arguments: Vec<&str> = VALUES.iter().chain(more).copied().collect();
        let rendered = manifest::render(&self.testbed.tools, RELEASE, self.namespace, &arguments)?;
        Ok(rendered.iter().map(objects::with_helm_metadata).collect())
    }

    fn live(&self, objects: &[Value]) -> Result<Vec<Value>> {
        objects.iter().map(|object| self.testbed.client().read(object)).collect()
    }

    fn nothing_is_installed_without_the_post_renderer(&self) -> Result<String> {
        let rejected = self.helm.expect_failure(&self.call("install", &[]))?;
        ensure!(rejected.stderr.contains("InstallWithRmqPostRenderer"), "it is not named:\n{}", rejected.stderr);
        self.ensure_empty()?;
        Ok(rejected.stderr)
    }

    fn nothing_is_installed_from_broken_values(&self) -> Result<()> {
        let rejected = self.helm.expect_failure_with_post_renderer(&self.call("install", &["--set", BROKEN]))?;
        ensure!(rejected.report.contains("RMQ404"), "the report has no reason:\n{}", rejected.report);
        let is_shown = rejected.stderr.contains("RMQ404");
        ensure!(is_shown == self.helm.shows_renderer_errors, "Helm says:\n{}", rejected.stderr);
        self.ensure_empty()
    }

    fn ensure_empty(&self) -> Result<()> {
        let releases = self.helm.run(&["list", "--all-namespaces", "-q"])?;
        ensure!(releases.trim().is_empty(), "there is a release: {releases}");
        let remaining = objects::in_namespace(self.testbed, self.namespace)?;
        ensure!(remaining.is_empty(), "something is there: {remaining:?}");
        Ok(())
    }

    /// Installs the release and returns the live objects.
    fn install(&self) -> Result<Vec<Value>> {
        self.helm.run_with_post_renderer(&self.call("install", &[]))?;
        let expected = self.expected(&[])?;
        let live = self.live(&expected)?;
        objects::ensure_live(&expected, &live)?;
        objects::ensure_no_others(self.testbed, self.namespace, &expected)?;
        let manifest = self.helm.run(&["get", "manifest", RELEASE, "-n", self.namespace])?;
        let manifest = parse_objects(self.testbed, self.namespace, &manifest)?;
        objects::ensure_same(&expected, &manifest).context("helm get manifest")?;
        objects::wait_for_pvcs(self.testbed, self.namespace, &expected)?;
        self.live(&expected)
    }

    fn a_second_release_fits_beside_it(&self, first: &[Value]) -> Result<()> {
        let namespace_flags = ["-n", self.namespace];
        self.helm.run_with_post_renderer(&[&["install", SECOND_RELEASE, CHART][..], &namespace_flags].concat())?;
        objects::ensure_unchanged(first, &self.live(first)?).context("a second release")?;
        self.helm.run(&[&["uninstall", SECOND_RELEASE][..], &namespace_flags].concat())?;
        objects::ensure_unchanged(first, &self.live(first)?).context("a second release is gone")
    }

    fn the_same_values_change_nothing(&self, first: &[Value]) -> Result<()> {
        self.helm.run_with_post_renderer(&self.call("upgrade", &[]))?;
        objects::ensure_unchanged(first, &self.live(first)?)
    }

    fn a_refused_upgrade_changes_nothing(&self, first: &[Value]) -> Result<()> {
        let without_renderer = self.helm.expect_failure(&self.call("upgrade", &["--set", CHANGE]))?;
        ensure!(
            without_renderer.stderr.contains("InstallWithRmqPostRenderer"),
            "it is not named:\n{}",
            without_renderer.stderr
        );
        let rejected = self.helm.expect_failure_with_post_renderer(&self.call("upgrade", &["--set", BROKEN]))?;
        ensure!(rejected.report.contains("RMQ404"), "the report has no reason:\n{}", rejected.report);
        objects::ensure_unchanged(first, &self.live(first)?)
    }

    fn upgrade_and_rollback(&self, first: &[Value]) -> Result<()> {
        self.helm.run_with_post_renderer(&self.call("upgrade", &["--set", CHANGE]))?;
        let expected = self.expected(&["--set", CHANGE])?;
        let live = self.live(&expected)?;
        objects::ensure_live(&expected, &live)?;
        ensure!(objects::ensure_unchanged(first, &live).is_err(), "the upgrade has changed nothing");
        self.helm.run(&["rollback", RELEASE, "1", "-n", self.namespace])?;
        let expected = self.expected(&[])?;
        objects::ensure_live(&expected, &self.live(&expected)?)
    }

    /// Checks the Job that `helm test` creates. The command itself must fail, because all nodes are cordoned.
    fn test(&self) -> Result<()> {
        self.helm.expect_failure(&["test", RELEASE, "-n", self.namespace, "--timeout", "2s"])?;
        let mut expected = self.expected(&["--only", "smoke-test"])?;
        for job in &mut expected {
            objects::make_hook(job);
        }
        objects::ensure_live(&expected, &self.live(&expected)?)
    }

    fn uninstall(&self, first: &[Value]) -> Result<()> {
        self.helm.run(&["uninstall", RELEASE, "-n", self.namespace])?;
        objects::ensure_removed(self.testbed, self.namespace, first)
    }
}
