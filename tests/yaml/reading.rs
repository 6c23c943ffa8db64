//! Every case is parsed as Kubernetes parses it, except for the listed deviations.

use std::fmt::Write as _;

use casebook::Case;
use support::yaml_oracle::{Deviation, ParseResult, compare_results};

/// The cases for which rmq's parser may differ from Kubernetes' parser, as `(case name, deviation, reason)`.
/// A guard is a check that rejects ambiguous input on purpose. G1 covers byte order marks, and G2 flow collections.
const DEVIATIONS: &[(&str, Deviation, &str)] = &[
    ("block-zero-indent", Deviation::Strict, "guard: a document that is one block scalar is not an object"),
    ("bom-later-line", Deviation::Strict, "guard G1"),
    ("bom-leading-separator", Deviation::Strict, "guard G1"),
    ("break-ls-indicator", Deviation::Strict, "the indentation is not known where the text is read"),
    ("depth-1500", Deviation::Strict, "the nesting limit is 1,000, not 10,000"),
    ("dots-text", Deviation::Strict, "the parser allows no text after `...`"),
    ("escape-single", Deviation::Strict, "the parser does not know the escape `\\'`"),
    ("flow-colon-text", Deviation::Strict, "guard G2"),
    ("flow-key-empty", Deviation::Strict, "guard G2"),
    ("flow-question", Deviation::Strict, "guard G2"),
    ("tab-in-flow", Deviation::Strict, "the parser rejects tabs as indentation inside block mappings"),
    ("tag-comma", Deviation::Strict, "Kubernetes treats the comma as part of the tag"),
    ("tag-comma-key", Deviation::Strict, "Kubernetes treats the comma as part of the tag"),
    ("anchor-colon", Deviation::Strict, "the parser allows more characters in anchor names"),
    ("reject-block-tab-first", Deviation::Lenient, "YAML 1.2"),
    ("reject-escape-slash", Deviation::Lenient, "YAML 1.2"),
    ("reject-escape-surrogates", Deviation::Lenient, "the parser reads JSON"),
    ("reject-json-then-text", Deviation::Lenient, "what follows several JSON objects is read as YAML"),
    ("reject-tab-after-dash", Deviation::Lenient, "YAML 1.2"),
    ("reject-tab-after-dash-scalar", Deviation::Lenient, "YAML 1.2"),
    ("reject-tab-only-line", Deviation::Lenient, "YAML 1.2"),
];

#[test]
fn cases_are_parsed_as_kubernetes_parses_them() {
    let mut failures = String::new();
    for case in crate::cases() {
        let name = &case.name;
        let (oracle_result, rmq_result) = (kubernetes_result(case), ParseResult::from_rmq(&case.text));
        // `None` means that the two parsers agree.
        let actual = compare_results(&rmq_result, &oracle_result);
        let expected = DEVIATIONS.iter().find(|(case, ..)| case == name).map(|(_, deviation, _)| Ok(*deviation));
        if actual != expected {
            writeln!(
                failures,
                "{name}: {actual:?}, expected {expected:?}\n  ours   {rmq_result:?}\n  theirs {oracle_result:?}"
            )
            .unwrap();
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn every_listed_deviation_names_an_existing_case() {
    for (case, _, reason) in DEVIATIONS {
        assert!(crate::cases().iter().any(|known| known.name == *case), "{case} ({reason})");
    }
}

pub(crate) fn is_deviation(name: &str) -> bool {
    DEVIATIONS.iter().any(|(case, ..)| *case == name)
}

/// Returns the recorded result of Kubernetes' parser.
pub(crate) fn kubernetes_result(case: &Case) -> ParseResult {
    ParseResult::from_oracle(&case.results.join("\n"))
}
