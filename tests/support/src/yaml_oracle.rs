//! Compares rmq's YAML parser with Kubernetes' parser. `go-oracle` prints the results of Kubernetes' parser.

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
    /// rmq accepts the stream, and Kubernetes rejects it. This is harmless, because no cluster stores such objects.
    Lenient,
}

impl ParseResult {
    /// Reads the output of `go-oracle` for a stream.
    pub fn from_oracle(text: &str) -> Self {
        let with_prefix =
            |prefix: &'static str| text.lines().filter_map(move |line| line.strip_prefix(prefix)).map(str::to_owned);
        Self { documents: with_prefix("document ").collect(), error: with_prefix("error ").next() }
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
                // Skip empty documents, as Kubernetes does.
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

/// Returns `None` if the results agree, and `Ok` for an acceptable deviation. `Err` means that the parsed values
/// differ, which is always a bug.
pub fn compare_results(
    rmq_result: &ParseResult,
    kubernetes_result: &ParseResult,
) -> Option<Result<Deviation, &'static str>> {
    let is_same = rmq_result
        .documents
        .iter()
        .zip(&kubernetes_result.documents)
        .all(|(rmq_json, kubernetes_json)| is_same_json_text(rmq_json, kubernetes_json));
    let has_same_count = rmq_result.documents.len() == kubernetes_result.documents.len();
    match (&rmq_result.error, &kubernetes_result.error) {
        (None, Some(_)) => Some(Ok(Deviation::Lenient)),
        // Both parsers reject the stream.
        (Some(_), Some(_)) => None,
        (Some(_), None) if is_same => Some(Ok(Deviation::Strict)),
        (None, None) if is_same && has_same_count => None,
        (None, None) if is_same => Some(Err("another number of documents")),
        (_, None) => Some(Err("another value")),
    }
}

fn is_same_json_text(left: &str, right: &str) -> bool {
    let parse = |text: &str| serde_json::from_str::<Json>(text).ok();
    match (parse(left), parse(right)) {
        (Some(left), Some(right)) => is_same_json(&left, &right),
        // `serde_json` rejects more than 128 levels of nesting. Treat two unparsable texts as equal.
        (left, right) => left.is_none() && right.is_none(),
    }
}

/// Compares JSON values. An integer equals a float with the same value.
pub fn is_same_json(left: &Json, right: &Json) -> bool {
    match (left, right) {
        (Json::Number(left), Json::Number(right)) => is_same_number(left, right),
        (Json::Array(left), Json::Array(right)) => {
            left.len() == right.len() && left.iter().zip(right).all(|(left, right)| is_same_json(left, right))
        }
        (Json::Object(left), Json::Object(right)) => {
            left.len() == right.len()
                && left.iter().all(|(key, left)| right.get(key).is_some_and(|right| is_same_json(left, right)))
        }
        _ => left == right,
    }
}

fn is_same_number(left: &Number, right: &Number) -> bool {
    if let Some((left, right)) = left.as_i64().zip(right.as_i64()) {
        return left == right;
    }
    // serde_json may round the last digit of a long fraction differently.
    let (left, right) = (left.as_f64().unwrap_or_default(), right.as_f64().unwrap_or_default());
    (left - right).abs() <= left.abs() * 2.0 * f64::EPSILON
}
