//! What an expert says to manifests of others is what `rmq lint` says: every line of it, and no other.

#![expect(clippy::disallowed_methods, reason = "an integration test is an edge")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod known;

use std::fs;
use std::path::Path;

use casebook::faults::{self, expected};
use rmq::diagnostic::source::Sources;
use rmq::pipeline;

fn folder() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint"))
}

/// Returns the findings as the files write them down: severity, code and the line.
fn findings(name: &str, text: &str) -> Vec<String> {
    let mut sources = Sources::new();
    let file = sources.add(name, text);
    let linted = pipeline::lint(&sources, &[file]);
    let mut found: Vec<String> = linted
        .findings
        .iter()
        .map(|finding| {
            known::assert_said_in_chinese(finding);
            let at = finding.location.unwrap();
            let line = sources.get(at.source).unwrap().position(u32::try_from(at.span.range().start).unwrap()).line;
            format!("{} {} | {}", finding.severity.word(), finding.code, text.lines().nth(line - 1).unwrap().trim())
        })
        .collect();
    found.sort();
    found
}

/// Returns the lines that only one of them has.
fn difference(found: &[String], wanted: &[String]) -> Vec<String> {
    let missed = wanted.iter().filter(|line| !found.contains(line)).map(|line| format!("  missed: {line}"));
    let more = found.iter().filter(|line| !wanted.contains(line)).map(|line| format!("  more:   {line}"));
    missed.chain(more).collect()
}

#[test]
fn whole_files_give_what_they_expect() {
    let mut wrong = Vec::new();
    let mut count = 0;
    for entry in fs::read_dir(folder()).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|ending| ending == "yaml") {
            let (name, text) = (path.file_name().unwrap().to_str().unwrap(), fs::read_to_string(&path).unwrap());
            let lines = difference(&findings(name, &text), &expected(&text));
            wrong.extend((!lines.is_empty()).then(|| format!("{name}\n{}", lines.join("\n"))));
            count += 1;
        }
    }
    assert!(count > 5 && wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_fault_is_found_and_each_near_miss_is_not() {
    let mut wrong = Vec::new();
    for case in faults::read(folder()).unwrap() {
        let lines = difference(&findings(&case.base, &case.text), &case.wanted);
        wrong.extend((!lines.is_empty()).then(|| format!("{}: {}\n{}", case.base, case.about, lines.join("\n"))));
    }
    assert!(wrong.is_empty(), "{} cases\n{}", wrong.len(), wrong.join("\n"));
}
