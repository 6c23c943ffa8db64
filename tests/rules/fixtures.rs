//! Tests each rule in `MODEL_RULES` on the values files in its directory: `bad*.yaml` violate the rule, and `good.yaml`
//! violates no rule.
//!
//! A comment that holds only codes lists the findings expected on its line: `replicas: 2  # RMQ401`. Findings without a
//! location are listed in the first line: `# RMQ401 without a place`.

use std::collections::BTreeSet;

use rmq::diagnostic::{Severity, code};
use rmq::lint::{MODEL_RULES, ModelRule};

use crate::call::{RenderResult, project_path, read, render, values_files};

pub(crate) const RULES_DIRECTORY: &str = "src/lint/rules";

pub(crate) fn rule_directory(rule: &ModelRule) -> String {
    format!("{RULES_DIRECTORY}/{}", rule.code.name.replace('-', "_"))
}

/// Renders each `bad*.yaml` of a rule, and returns the file names with the results.
pub(crate) fn render_bad_fixtures(rule: &ModelRule) -> Vec<(String, RenderResult)> {
    let directory = rule_directory(rule);
    let names = values_files(&directory, "bad");
    names
        .into_iter()
        .map(|name| (name.clone(), render(&name, &read(&format!("{directory}/{name}")), None, &[])))
        .collect()
}

/// Returns a fixture's annotated findings as `(line number, code)`. A finding without a location has no line number.
fn annotated_codes(text: &str) -> BTreeSet<(Option<usize>, String)> {
    let mut expected = BTreeSet::new();
    for (index, line) in text.lines().enumerate() {
        let Some((_, comment)) = line.rsplit_once("# ") else { continue };
        let (codes, line_number) = match comment.strip_suffix(" without a place") {
            Some(codes) => (codes, None),
            None => (comment, Some(index + 1)),
        };
        let is_code = |token: &&str| token.strip_prefix("RMQ").is_some_and(|number| number.len() == 3);
        expected.extend(codes.split(' ').filter(is_code).map(|code| (line_number, code.to_owned())));
    }
    expected
}

/// Returns whether a finding counts when testing the fixtures of `rule`.
///
/// `large-deletion-batch` counts only for its own fixtures, because it reports every default RocketMQ 4.9 cluster.
/// So does `open-node-port`, which reports every cluster with node ports.
pub(crate) fn is_relevant(rule: rmq::diagnostic::Code, finding: rmq::diagnostic::Code) -> bool {
    finding == rule || !["large-deletion-batch", "open-node-port"].contains(&finding.name)
}

#[test]
fn bad_values_have_their_annotated_findings() {
    for rule in MODEL_RULES {
        for (name, outcome) in render_bad_fixtures(rule) {
            let text = read(&format!("{}/{name}", rule_directory(rule)));
            let actual: BTreeSet<_> = outcome
                .diagnostics
                .iter()
                .filter(|finding| is_relevant(rule.code, finding.code))
                .map(|finding| (outcome.line_number(finding), finding.code.to_string()))
                .collect();
            let all: Vec<String> = outcome.diagnostics.iter().map(|finding| outcome.format_concise(finding)).collect();
            assert_eq!(actual, annotated_codes(&text), "{}/{name}\n{}", rule_directory(rule), all.join("\n"));
            assert!(
                outcome.diagnostics.iter().any(|finding| finding.code == rule.code),
                "{}/{name}",
                rule_directory(rule)
            );
            for finding in outcome.diagnostics.iter().filter(|finding| finding.code != rule.code) {
                assert_ne!(finding.severity, Severity::Error, "{}/{name}: {}", rule_directory(rule), finding.message);
            }
        }
    }
}

#[test]
fn findings_match_their_snapshots() {
    for rule in MODEL_RULES {
        for (name, outcome) in render_bad_fixtures(rule) {
            let findings = outcome.diagnostics.iter().filter(|finding| finding.code == rule.code);
            let text: String = findings.map(|finding| outcome.format_detailed(finding)).collect();
            let mut settings = insta::Settings::clone_current();
            settings.set_snapshot_path(project_path(&rule_directory(rule)));
            settings.set_prepend_module_to_snapshot(false);
            settings.set_omit_expression(true);
            settings.bind(|| insta::assert_snapshot!(name.trim_end_matches(".yaml"), text));
        }
    }
}

/// The web UI applies an edit with one click, so its field must exist in the values.
#[test]
fn suggested_edits_are_valid_values_and_resolve_their_findings() {
    let mut applied = 0;
    for rule in MODEL_RULES {
        for (name, outcome) in render_bad_fixtures(rule) {
            let path = format!("{}/{name}", rule_directory(rule));
            for finding in outcome.diagnostics.iter() {
                let Some(edit) = finding.edit() else { continue };
                let assignment = format!("{}={}", edit.field, edit.value());
                for after in render(&name, &read(&path), Some(&assignment), &[]).diagnostics.iter() {
                    let is_rejected = [code::UNKNOWN_KEY, code::WRONG_TYPE].contains(&after.code);
                    let remains = after.message == finding.message;
                    assert!(!is_rejected && !remains, "{path} with {assignment}: {}", after.message);
                }
                applied += 1;
            }
        }
    }
    assert!(applied > 40, "{applied}");
}

#[test]
fn good_values_render_without_any_finding() {
    for rule in MODEL_RULES {
        let outcome = render("good.yaml", &read(&format!("{}/good.yaml", rule_directory(rule))), None, &[]);
        let findings = outcome.diagnostics.iter().filter(|finding| is_relevant(rule.code, finding.code));
        let findings: Vec<String> = findings.map(|finding| outcome.format_concise(finding)).collect();
        assert!(findings.is_empty(), "{}: {findings:?}", rule_directory(rule));
        assert!(outcome.manifests.is_some_and(|manifests| !manifests.objects.is_empty()), "{}", rule_directory(rule));
    }
}
