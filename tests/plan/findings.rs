//! `plan` reports every warning that a change adds to the result of `lint`.
//!
//! The changes come from the fixtures of the lint rules. Each is applied to the defaults, and to another fixture.

use std::collections::BTreeSet;

use rmq::diagnostic::source::Sources;
use rmq::plan::Severity;
use rmq::{diagnostic, pipeline};
use serde_json::{Value, json};
use support::sweep;

use crate::{plan_text, try_assess, try_render, worst_severity};

fn warning_codes(values: &str) -> BTreeSet<String> {
    let mut sources = Sources::new();
    let file = sources.add("values.yaml", values);
    let findings = pipeline::lint(&sources, &[file]).findings;
    let warnings = findings.iter().filter(|finding| finding.severity >= diagnostic::Severity::Warning);
    warnings.map(|finding| finding.code.to_string()).collect()
}

/// Returns the fixtures that are values, and that render.
fn fixtures() -> Vec<Value> {
    let rules = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src/lint/rules")).unwrap();
    let paths: BTreeSet<_> = rules.map(|rule| rule.unwrap().path().join("bad.yaml")).collect();
    let texts = paths.iter().filter_map(|path| std::fs::read_to_string(path).ok());
    texts.filter(|text| try_render(text, None).is_some()).map(|text| serde_yaml::from_str(&text).unwrap()).collect()
}

fn merged(base: &Value, change: &Value) -> Value {
    let (Some(fields), Some(changes)) = (base.as_object(), change.as_object()) else { return change.clone() };
    let mut fields = fields.clone();
    for (key, value) in changes {
        fields.insert(key.clone(), merged(&base[key], value));
    }
    fields.into()
}

#[test]
fn every_new_lint_warning_is_in_the_plan() {
    let fixtures = fixtures();
    assert!(fixtures.len() > 25, "{}", fixtures.len());

    let mut cases = Vec::new();
    for (index, change) in fixtures.iter().enumerate() {
        cases.push((json!({}), change));
        cases.extend([1, 7, 13].map(|step| (fixtures[(index + step) % fixtures.len()].clone(), change)));
    }

    let mut checked = 0;
    let mut missed = Vec::new();
    for (base, change) in sweep::sample(cases) {
        let old = base.to_string();
        let new = merged(&base, change).to_string();
        // `plan` fails if the combination is invalid.
        let Ok(assessment) = try_assess(&old, &new) else { continue };
        // A change that Kubernetes refuses has no other effect.
        if worst_severity(&assessment) == Some(Severity::Rejected) {
            continue;
        }

        let printed = plan_text(&assessment);
        for code in warning_codes(&new).difference(&warning_codes(&old)) {
            checked += 1;
            if !printed.contains(code) {
                missed.push(format!("{code}: {old} -> {new}\n{}", printed.lines().next().unwrap()));
            }
        }
    }
    assert!(checked > 3 && missed.is_empty(), "{checked} warnings; missed:\n{}", missed.join("\n"));
}
