//! Our reader of YAML beside that of Kubernetes.

use rmq::diagnostic::code;
use rmq::diagnostic::source::Sources;
use rmq::yaml::{self, Duplicates};
use serde_json::Value;

use super::answer::{Answer, Deviation, difference};

/// Why we may refuse ordinary YAML that Kubernetes reads.
const REFUSALS: &[&str] = &[
    // `|#`
    "comments must be separated from other tokens by whitespace",
    // A `|` or `>` in the column of its key.
    "this line is no `key: value` pair",
    // Another value of the same key follows, and only that one counts.
    "Kubernetes has no value for infinity or `.nan`",
    // Less indented than all before it: there Kubernetes stops reading, and loses the rest without a word.
    "text follows the closing quote",
];

/// Compares what we read in a stream with what `go-oracle` told of it: never another value.
///
/// Objects in ordinary YAML are not refused either; tests/yaml lists where we are strict beyond that.
pub fn check(text: &str, told: &str) {
    let (ours, theirs) = (Answer::ours(text), Answer::told(told));
    let are_objects = theirs.documents.iter().all(|document| document.starts_with('{'));
    let fault = match difference(&ours, &theirs) {
        // Of `1` and `1.0`, or of `1` and `"1"`, Kubernetes itself takes either value: they are one name only in JSON.
        Some(Err(_)) if has_duplicates(text) => return,
        // JSON has numbers that no program can hold.
        Some(Err(_)) if theirs.documents.iter().any(|document| serde_json::from_str::<Value>(document).is_err()) => {
            return;
        }
        // `0.0` and `-0.0` are two names, and one key.
        Some(Err(_)) if ours.documents.iter().any(|document| document.contains("\"-0\":")) => return,
        // Behind JSON objects Kubernetes takes `00` for two numbers; no cluster takes either.
        Some(Err(_)) if !are_objects && text.trim_start().starts_with('{') => return,
        Some(Err(found)) => found,
        Some(Ok(Deviation::Refused)) if are_objects && is_ordinary(text) && !is_known(&ours) => "refused",
        _ => return,
    };
    panic!("{fault}: {text:?}\n  ours   {ours:?}\n  theirs {theirs:?}");
}

fn has_duplicates(text: &str) -> bool {
    // Where duplicates are refused, so are line breaks of Unicode.
    let text = &text.replace(['\u{85}', '\u{2028}', '\u{2029}'], "\n");
    let source = Sources::new().add("stream", text);
    let mut chunks = yaml::split(text).unwrap_or_default().into_iter();
    chunks.any(|chunk| {
        let refused = yaml::parse(source, text, chunk.content, Duplicates::Refuse).err();
        refused.is_some_and(|found| found.iter().any(|found| found.code == code::DUPLICATE_KEY))
    })
}

/// Returns true for a text without brackets, anchors, tags, escapes, directives and `...`.
fn is_ordinary(text: &str) -> bool {
    let is_odd = |found: char| found != '\n' && !(' '..='~').contains(&found) || "[]{}&!%\\".contains(found);
    !text.contains(is_odd) && !text.contains("...")
}

fn is_known(refused: &Answer) -> bool {
    refused.error.iter().any(|reason| REFUSALS.iter().any(|known| reason.starts_with(known)))
}
