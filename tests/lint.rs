//! `rmq lint` reports exactly the findings that the third-party manifests in `tests/data/lint` are annotated with.

#![expect(clippy::disallowed_methods, reason = "an integration test is an edge")]

use std::fs;
use std::path::Path;

use casebook::faults::{self, annotated_findings};
use rmq::diagnostic::source::Sources;
use rmq::pipeline;

fn data_directory() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint"))
}

/// Returns the findings in the format of the annotations: severity, code and source line.
fn lint_findings(name: &str, text: &str) -> Vec<String> {
    let mut sources = Sources::new();
    let file = sources.add(name, text);
    let linted = pipeline::lint(&sources, &[file]);
    let mut actual: Vec<String> = linted
        .findings
        .iter()
        .map(|finding| {
            support::chinese::assert_translated(finding);
            let location = finding.location.unwrap();
            let offset = u32::try_from(location.span.range().start).unwrap();
            let line_number = sources.get(location.source).unwrap().position(offset).line;
            let source_line = text.lines().nth(line_number - 1).unwrap();
            format!("{} {} | {}", finding.severity.as_str(), finding.code, source_line.trim())
        })
        .collect();
    actual.sort();
    actual
}

/// Returns the missing and the unexpected findings.
fn describe_mismatches(actual: &[String], expected: &[String]) -> Vec<String> {
    let missed = expected.iter().filter(|line| !actual.contains(line)).map(|line| format!("  missed: {line}"));
    let unexpected = actual.iter().filter(|line| !expected.contains(line)).map(|line| format!("  more:   {line}"));
    missed.chain(unexpected).collect()
}

#[test]
fn files_have_their_annotated_findings() {
    let mut failures = Vec::new();
    let mut count = 0;
    for entry in fs::read_dir(data_directory()).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "yaml") {
            let name = path.file_name().unwrap().to_str().unwrap();
            let text = fs::read_to_string(&path).unwrap();
            let mismatches = describe_mismatches(&lint_findings(name, &text), &annotated_findings(&text));
            if !mismatches.is_empty() {
                failures.push(format!("{name}\n{}", mismatches.join("\n")));
            }
            count += 1;
        }
    }
    assert!(count > 5 && failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn each_injected_fault_has_exactly_its_expected_findings() {
    let mut failures = Vec::new();
    for case in faults::read(data_directory()).unwrap() {
        let mismatches = describe_mismatches(&lint_findings(&case.base, &case.text), &case.expected_findings);
        if !mismatches.is_empty() {
            failures.push(format!("{}: {}\n{}", case.base, case.description, mismatches.join("\n")));
        }
    }
    assert!(failures.is_empty(), "{} cases\n{}", failures.len(), failures.join("\n"));
}
