//! The Corefile parser and `coredns merge`. `cargo xtask go-oracle` records the results of CoreDNS' own parser.

mod answer;
mod manifests;
mod merging;
mod unknown_directives;

use std::path::Path;

use casebook::Case;
use serde_json::Value;

/// Returns the Corefiles in `cases.txt`, each with the recorded result of the CoreDNS parser.
fn cases() -> Vec<Case> {
    casebook::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/corefile/cases.txt")).unwrap()
}

/// Returns the recorded result of CoreDNS: a keyword such as `refused`, or an array of server blocks.
fn coredns_result(case: &Case) -> Value {
    match case.results.as_slice() {
        [keyword] if !keyword.starts_with('{') => keyword.as_str().into(),
        blocks => blocks.iter().map(|block| serde_json::from_str::<Value>(block).unwrap()).collect(),
    }
}

#[test]
fn every_case_is_parsed_as_coredns_parses_it() {
    let cases = cases();
    assert!(cases.len() >= 60, "{}", cases.len());
    let mismatches: Vec<String> = cases
        .iter()
        .map(|case| (case, answer::parse_to_json(&case.text), coredns_result(case)))
        .filter(|(case, actual, expected)| !answer::parsers_agree(&case.text, actual, expected))
        .map(|(case, actual, expected)| format!("{}\n  ours   {actual}\n  theirs {expected}", case.name))
        .collect();
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn the_cases_cover_every_kind_of_result() {
    let cases = cases();
    let count = |keyword: &str| cases.iter().filter(|case| coredns_result(case).as_str() == Some(keyword)).count();
    assert!(count(answer::INVALID_RESULT) >= 20, "{} refused", count(answer::INVALID_RESULT));
    assert!((1..5).contains(&count(answer::NEEDS_IMPORTS_RESULT)), "{} unseen", count(answer::NEEDS_IMPORTS_RESULT));
}
