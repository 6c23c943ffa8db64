//! Tests `rmq post-render --harden` on a typical third-party chart. Without the flag, the manifests are unchanged.
//!
//! The chart is tests/e2e/charts/raft. Its brokers start through a shell, have only preferred anti-affinity, and have
//! no PodDisruptionBudget. Their node ports differ from their listen ports, and their config has keys that RocketMQ
//! ignores. Helm renders the chart, [`stream`] hardens it, and [`checks`] has an assertion for each pass.

mod checks;
pub mod in_place;
pub mod stream;

use anyhow::{Context, Result, bail, ensure};

use crate::helm::Helm;
use crate::progress::log_progress;
use crate::report::assertion::{Assertion, AssertionFailure};
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::tools::Tool;
use checks::HardenedChart;
use stream::PassSelection;

pub const SCENARIO: Scenario = Scenario {
    name: "hardened",
    description: "a third-party chart is unchanged without --harden; with it, brokers get separate nodes and minimal \
            privileges, and a drain stops only one, cleanly",
    tools: &[Tool::Helm],
    run,
};

pub const OMIT_EACH_PASS: Scenario = Scenario {
    name: "hardened-all",
    description: "a hardened third-party chart with non-root brokers; then each pass is omitted, and its assertion must fail",
    tools: &[Tool::Helm],
    run: run_omitting_each_pass,
};

/// Each hardening pass that affects the test chart, with the assertion that fails if the pass is omitted.
///
/// The `advertise` pass is not listed, because the chart already sets the brokers' addresses.
const PASS_ASSERTIONS: [(&str, Assertion); 7] = [
    ("placement", Assertion::Placement),
    ("checksum", Assertion::Rollout),
    ("security", Assertion::User),
    ("config-keys", Assertion::ConfigKeys),
    ("ports", Assertion::ExternalSends),
    ("graceful-stop", Assertion::CleanStop),
    ("disruption-budget", Assertion::Budget),
];

/// The environment variable that names the only hardening pass to omit, for debugging.
const PASS_FILTER_ENV_VAR: &str = "RMQ_E2E_WITHOUT";

/// The chart value that runs the brokers as root, like the third-party chart that the test chart imitates.
const RUN_AS_ROOT_VALUE: &str = "broker.runAsRoot=true";
const RUN_AS_NON_ROOT_VALUE: &str = "broker.runAsRoot=false";

/// Checks that `rmq post-render` changes nothing without `--harden`, and that the brokers then share a node. Then runs
/// all checks on the fully hardened chart, with brokers that run as root.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    for helm in Helm::all_versions(testbed)? {
        let original = stream::render_chart(&helm, "placed", RUN_AS_ROOT_VALUE)?;
        let post_rendered = stream::run_post_render(testbed, &original, PassSelection::None)?;
        Assertion::Unchanged.check(original == post_rendered, || format!("the stream of {} has changed", helm.name))?;
    }
    checks::check_brokers_share_node(testbed)?;
    check_all(harness, "classic", RUN_AS_ROOT_VALUE, PassSelection::All, measured)?;
    harness.testbed.force_drain_namespace("classic")
}

/// Runs all checks with every hardening pass. Then omits each pass in turn, which must fail that pass's assertion.
fn run_omitting_each_pass(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let selected_pass = std::env::var(PASS_FILTER_ENV_VAR).ok();
    if selected_pass.is_none() {
        check_all(harness, "image-user", RUN_AS_NON_ROOT_VALUE, PassSelection::All, measured)
            .context("the control, with every pass")?;
        harness.testbed.force_drain_namespace("image-user")?;
    }
    let mut undetected = Vec::new();
    for (pass, assertion) in PASS_ASSERTIONS {
        if selected_pass.as_deref().is_some_and(|selected| selected != pass) {
            continue;
        }
        match check_fails_without_pass(harness, pass, assertion) {
            Ok(text) => measured.notes.push(text),
            Err(error) => undetected.push(format!("{error:#}")),
        }
    }
    ensure!(undetected.is_empty(), "{}", undetected.join("\n"));
    Ok(())
}

/// Hardens the chart without `pass`, and checks that the `expected` assertion fails. Returns a note for the report.
fn check_fails_without_pass(harness: &Harness, pass: &'static str, expected: Assertion) -> Result<String> {
    log_progress(&format!("without {pass} it must fail at {expected}"));
    let namespace = format!("no-{pass}");
    let result =
        check_all(harness, &namespace, RUN_AS_ROOT_VALUE, PassSelection::AllExcept(pass), &mut Measurements::default());
    harness.testbed.restore_nodes()?;
    harness.testbed.force_drain_namespace(&namespace)?;
    let Err(error) = result else { bail!("without {pass} every check passes, and {expected} must fail") };
    if AssertionFailure::assertion_of(&error) != Some(expected) {
        bail!("without {pass} it must fail at {expected}, and fails otherwise: {error:#}");
    }
    let text = format!("without {pass}: {error:#}");
    log_progress(&text);
    Ok(text)
}

/// Hardens the chart and runs all checks.
///
/// `run_as_root_setting` is the chart's `broker.runAsRoot=…` setting.
fn check_all(
    harness: &Harness,
    namespace: &str,
    run_as_root_setting: &str,
    passes: PassSelection,
    measured: &mut Measurements,
) -> Result<()> {
    HardenedChart::new(&harness.testbed, namespace, run_as_root_setting, passes)?.check_all(measured)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn docs_list_every_omitted_pass() {
        let rows: Vec<String> =
            PASS_ASSERTIONS.iter().map(|(pass, assertion)| format!("| {pass} | `{assertion}` |")).collect();
        let page = include_str!("../../../../../../docs/contributing/e2e.md");
        let (_, rest) = page.split_once("<!-- without -->\n").unwrap();
        let (table, _) = rest.split_once("<!-- /without -->").unwrap();
        let actual: Vec<&str> = table.lines().skip(2).collect();
        assert_eq!(actual, rows);
    }
}
