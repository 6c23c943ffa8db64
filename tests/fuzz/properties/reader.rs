//! Differential test of rmq's YAML parser against Kubernetes' parser.

use rmq::diagnostic::code;
use rmq::diagnostic::source::Sources;
use rmq::yaml::{self, Duplicates};
use serde_json::Value;
use support::yaml_oracle::{Deviation, ParseResult, compare_results};

/// The errors that rmq may report for simple YAML, although Kubernetes accepts that YAML.
const ALLOWED_ERRORS: &[&str] = &[
    // A comment directly after a block scalar indicator, as in `|#`.
    "comments must be separated from other tokens by whitespace",
    // A block scalar indicator (`|` or `>`) on its own line, at the indentation of its key.
    "expected a `key: value` pair",
    // `.inf` or `.nan` under a duplicated key: Kubernetes accepts it, because it uses only the last value.
    "Kubernetes does not support `.inf` or `.nan`",
    // A line with less indentation than every earlier line. Kubernetes stops there and silently drops the rest.
    "unexpected text after the closing quote",
];

/// Checks that rmq parses a stream to the same values as Kubernetes' parser, whose result is `oracle_output`.
///
/// If Kubernetes accepts objects in simple YAML, rmq must accept them too. tests/yaml/reading.rs lists the inputs that
/// only Kubernetes accepts.
pub fn check(text: &str, oracle_output: &str) {
    let (rmq_result, kubernetes_result) = (ParseResult::from_rmq(text), ParseResult::from_oracle(oracle_output));
    let are_objects = kubernetes_result.documents.iter().all(|document| document.starts_with('{'));
    // `Err` means that the parsed values differ. `Deviation::Strict` means that only rmq rejects the stream.
    let mismatch = match compare_results(&rmq_result, &kubernetes_result) {
        Some(Err(_)) if is_known_difference(text, &rmq_result, &kubernetes_result) => return,
        Some(Err(message)) => message,
        Some(Ok(Deviation::Strict)) if are_objects && is_simple_yaml(text) && !is_allowed_error(&rmq_result) => {
            "rejected"
        }
        // The parsers agree, or the deviation is acceptable.
        _ => return,
    };
    panic!("{mismatch}: {text:?}\n  ours   {rmq_result:?}\n  theirs {kubernetes_result:?}");
}

/// Returns whether the two parsers may produce different values for `text` without a bug in rmq.
fn is_known_difference(text: &str, rmq_result: &ParseResult, kubernetes_result: &ParseResult) -> bool {
    // The keys `1`, `1.0` and `"1"` collide only in JSON, and Kubernetes then keeps either value.
    if has_duplicate_keys(text) {
        return true;
    }
    // Kubernetes' result has a number that `serde_json` cannot represent.
    if kubernetes_result.documents.iter().any(|document| serde_json::from_str::<Value>(document).is_err()) {
        return true;
    }
    // `0.0` and `-0.0` are one key in YAML, but two in JSON.
    if rmq_result.documents.iter().any(|document| document.contains("\"-0\":")) {
        return true;
    }
    // After JSON objects, Kubernetes parses `00` as two numbers. Neither is an object, so no cluster accepts them.
    let has_non_object = kubernetes_result.documents.iter().any(|document| !document.starts_with('{'));
    has_non_object && text.trim_start().starts_with('{')
}

fn has_duplicate_keys(text: &str) -> bool {
    // `Duplicates::Refuse` also rejects Unicode line breaks, so replace them first.
    let text = &text.replace(['\u{85}', '\u{2028}', '\u{2029}'], "\n");
    let source = Sources::new().add("stream", text);
    let mut chunks = yaml::split(text).unwrap_or_default().into_iter();
    chunks.any(|chunk| {
        let errors = yaml::parse(source, text, chunk.content, Duplicates::Refuse).err();
        errors.is_some_and(|errors| errors.iter().any(|error| error.code == code::DUPLICATE_KEY))
    })
}

/// Returns true for printable ASCII text without brackets, anchors, tags, escapes, directives and `...`.
fn is_simple_yaml(text: &str) -> bool {
    let is_printable_ascii = |ch: char| ch == '\n' || (' '..='~').contains(&ch);
    let is_special = |ch: char| !is_printable_ascii(ch) || "[]{}&!%\\".contains(ch);
    !text.contains(is_special) && !text.contains("...")
}

fn is_allowed_error(result: &ParseResult) -> bool {
    result.error.iter().any(|reason| ALLOWED_ERRORS.iter().any(|allowed| reason.starts_with(allowed)))
}
