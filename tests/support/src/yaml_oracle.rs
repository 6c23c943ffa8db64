//! Compares the result of rmq's YAML parser with that of Kubernetes' parser, as printed by `go-oracle`.

use rmq::diagnostic::source::Sources;
use rmq::yaml::{self, Duplicates, Value};
use serde_json::{Number, Value as Json};

/// The result of parsing a stream.
#[derive(Debug)]
pub struct ParseResult {
    /// The non-null documents before the first error, as JSON.
    pub documents: Vec<String>,
    /// The first error.
    pub error: Option<String>,
}

/// An acceptable difference between the two parsers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Deviation {
    /// Kubernetes accepts the stream, and rmq rejects it.
    Strict,
    /// rmq accepts the stream, and Kubernetes rejects it, so it never reaches a cluster.
    Lenient,
}

impl ParseResult {
    /// Reads the output of `go-oracle` for a stream.
    pub fn from_oracle(text: &str) -> Self {
        let lines =
            |kind: &'static str| text.lines().filter_map(move |line| line.strip_prefix(kind)).map(str::to_owned);
        Self { documents: lines("document ").collect(), error: lines("error ").next() }
    }

    /// Parses a stream with rmq's parser.
    pub fn from_rmq(text: &str) -> Self {
        let mut result = Self { documents: Vec::new(), error: None };
        let mut sources = Sources::new();
        let source = sources.add("case", text);
        let chunks = match yaml::split(text) {
            Ok(chunks) => chunks,
            Err(error) => return Self { error: Some(format!("separator {error:?}")), ..result },
        };
        for chunk in chunks {
            match yaml::parse(source, text, chunk.content, Duplicates::LastWins) {
                Ok(node) if node.value == Value::Null => {}
                Ok(node) => result.documents.push(serde_json::to_string(&node).unwrap()),
                Err(diagnostics) => {
                    let first = diagnostics.iter().next().unwrap();
                    let location = first.location.unwrap();
                    assert!(sources.slice(location).is_some(), "{first:?} is outside the text");
                    result.error = Some(format!("{} at {:?}", first.message, location.span));
                    break;
                }
            }
        }
        result
    }
}

/// Returns how the results differ, if they do. `Err` means that the parsed values differ, which is always a bug.
pub fn compare_results(ours: &ParseResult, theirs: &ParseResult) -> Option<Result<Deviation, &'static str>> {
    let is_same = ours.documents.iter().zip(&theirs.documents).all(|(ours, theirs)| is_same_json_text(ours, theirs));
    match (&ours.error, &theirs.error) {
        (None, Some(_)) => Some(Ok(Deviation::Lenient)),
        (Some(_), Some(_)) => None,
        _ if !is_same => Some(Err("another value")),
        (Some(_), None) => Some(Ok(Deviation::Strict)),
        (None, None) => (ours.documents.len() != theirs.documents.len()).then_some(Err("another number of documents")),
    }
}

fn is_same_json_text(ours: &str, theirs: &str) -> bool {
    let parse = |text: &str| serde_json::from_str::<Json>(text).ok();
    match (parse(ours), parse(theirs)) {
        (Some(ours), Some(theirs)) => is_same_json(&ours, &theirs),
        // serde_json reads no more than 128 levels.
        (ours, theirs) => ours.is_none() && theirs.is_none(),
    }
}

/// Compares JSON values. An integer equals a float with the same value.
pub fn is_same_json(ours: &Json, theirs: &Json) -> bool {
    match (ours, theirs) {
        (Json::Number(ours), Json::Number(theirs)) => is_same_number(ours, theirs),
        (Json::Array(ours), Json::Array(theirs)) => {
            ours.len() == theirs.len() && ours.iter().zip(theirs).all(|(ours, theirs)| is_same_json(ours, theirs))
        }
        (Json::Object(ours), Json::Object(theirs)) => {
            ours.len() == theirs.len()
                && ours.iter().all(|(key, ours)| theirs.get(key).is_some_and(|theirs| is_same_json(ours, theirs)))
        }
        _ => ours == theirs,
    }
}

fn is_same_number(ours: &Number, theirs: &Number) -> bool {
    if let Some((ours, theirs)) = ours.as_i64().zip(theirs.as_i64()) {
        return ours == theirs;
    }
    // serde_json may round the last digit of a long fraction differently.
    let (ours, theirs) = (ours.as_f64().unwrap_or_default(), theirs.as_f64().unwrap_or_default());
    (ours - theirs).abs() <= ours.abs() * 2.0 * f64::EPSILON
}
