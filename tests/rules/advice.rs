//! Applies each `field: value` that a finding or an explanation proposes, and checks that it has the promised result.

use rmq::diagnostic::{Diagnostic, Severity};
use rmq::lint::MODEL_RULES;
use rmq::values::ROOT;
use rmq::values::schema::find;

use crate::call::{RenderResult, list_file_names, read, render, values_files};
use crate::fixtures::rule_directory;
use crate::flips::mutations;

/// Values with a finding that no rule's fixture has, one document for each.
const MISTAKES: &str = include_str!("advice.txt");

/// Returns the alternatives in a text, each as one `--set-json` expression.
fn proposals(text: &str) -> Vec<String> {
    let mut alternatives = vec![Vec::new()];
    let mut is_removed = false;
    for (index, part) in text.split('`').enumerate() {
        if index % 2 == 0 {
            is_removed = part.ends_with("remove ");
            if part.contains(" or ") || part.contains([';', '\n']) || part.contains(". ") {
                alternatives.push(Vec::new());
            }
        } else if let Some((path, value)) = part.split_once(": ")
            && find(ROOT, path.split(['.', '[']).next().unwrap()).is_some()
            && !path.contains("INDEX")
            && !is_removed
            && let Ok(value) = serde_yaml::from_str::<serde_json::Value>(value)
        {
            alternatives.last_mut().unwrap().push(format!("{path}={value}"));
        }
    }
    alternatives.into_iter().filter(|settings| !settings.is_empty()).map(|settings| settings.join(",")).collect()
}

fn is_same(one: &Diagnostic, other: &Diagnostic) -> bool {
    // `acceptKnownDataLoss` turns an error into a warning.
    one.severity == other.severity && one.code == other.code && one.path == other.path && one.message == other.message
}

/// Returns the finding itself if it remains, or else an error that the advice has caused.
fn problem<'a>(finding: &Diagnostic, before: &RenderResult, after: &'a RenderResult) -> Option<&'a Diagnostic> {
    let is_error = |other: &Diagnostic| other.severity == Severity::Error;
    let had_other_errors = before.diagnostics.iter().any(|earlier| is_error(earlier) && !is_same(finding, earlier));
    // Advice can also name a field for which only the user knows the value.
    let help = finding.help.as_ref().map_or_default(ToString::to_string);
    let is_announced = |error: &Diagnostic| {
        let required = error.message.split('`').nth(1).map(str::to_owned);
        error.path.iter().chain(&required).any(|path| help.contains(&format!("`{path}`")))
    };
    let is_caused = |other: &Diagnostic| is_error(other) && !had_other_errors && !is_announced(other);
    after.diagnostics.iter().find(|other| is_same(finding, other) || is_caused(other))
}

#[test]
fn the_advice_of_each_finding_removes_it() {
    let mut cases: Vec<(String, String)> = support::sweep::sample(mutations());
    cases.extend(MISTAKES.split("---\n").map(|values| (values.to_owned(), String::new())));
    for directory in MODEL_RULES.iter().map(|rule| rule_directory(rule)) {
        let names = values_files(&directory, "bad");
        cases.extend(names.iter().map(|name| (read(&format!("{directory}/{name}")), String::new())));
    }
    let (mut followed, mut failures) = (0, Vec::new());
    for (values, change) in cases {
        let before = render("values.yaml", &values, Some(change.as_str()).filter(|change| !change.is_empty()), &[]);
        for finding in before.diagnostics.iter() {
            let help = finding.help.as_ref().map_or_default(ToString::to_string);
            let replaced =
                finding.path.as_deref().filter(|_| help.contains("remove the key,") || help.contains("` replaces"));
            let removal = replaced.map(|path| format!("{}=null", path.split('[').next().unwrap()));
            for fix in proposals(&help) {
                if fix == "acceptKnownDataLoss=true" && finding.severity != Severity::Error {
                    continue;
                }
                let mut settings = vec![change.clone(), removal.clone().unwrap_or_default(), fix.clone()];
                settings.retain(|setting| !setting.is_empty());
                let settings = settings.join(",");
                let after = render("values.yaml", &values, Some(&settings), &[]);
                if let Some(found) = problem(finding, &before, &after) {
                    failures
                        .push(format!("{} {fix}: {} {}\n{values}{change}", finding.code, found.code, found.message));
                }
                followed += 1;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    assert!(followed > 50, "{followed}");
}

/// An explanation has no values to apply its fix to, so the fix must at least be valid input.
#[test]
fn the_values_in_explanations_are_valid() {
    let mut pages = vec!["docs/client-errors.md".to_owned()];
    pages.extend(list_file_names("docs/rules").iter().map(|name| format!("docs/rules/{name}")));
    let (mut checked, mut failures) = (0, Vec::new());
    for page in pages {
        let text = read(&page);
        let prose: String = text.split("```").step_by(2).collect();
        let fixes = prose.split("Fix").skip(1).map(|rest| rest.split("\n## ").next().unwrap());
        for fix in fixes.flat_map(proposals) {
            let result =
                render("values.yaml", "acl: {adminSecret: a, sync: create}\ntls: {secret: a}", Some(&fix), &[]);
            let is_invalid = |found: &&Diagnostic| found.severity == Severity::Error && found.code.number <= 13;
            failures
                .extend(result.diagnostics.iter().filter(is_invalid).map(|found| format!("{page}: {}", found.message)));
            checked += 1;
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(checked > 20, "{checked}");
}
