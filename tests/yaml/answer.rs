//! What a reader makes of a stream: ours, or Kubernetes' own as `go-oracle` tells it.

use rmq::diagnostic::source::Sources;
use rmq::yaml::{self, Duplicates, Value};
use serde_json::{Number, Value as Json};

/// The documents before the first error, as JSON; those that are null do not count.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) documents: Vec<String>,
    pub(crate) error: Option<String>,
}

/// How two readers may differ.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Deviation {
    /// Kubernetes reads it, we refuse.
    Refused,
    /// Kubernetes refuses it, we read it; a cluster never gets it.
    Lenient,
}

impl Answer {
    /// Reads what `go-oracle` printed about a stream.
    pub(crate) fn told(text: &str) -> Self {
        let lines =
            |kind: &'static str| text.lines().filter_map(move |line| line.strip_prefix(kind)).map(str::to_owned);
        Self { documents: lines("document ").collect(), error: lines("error ").next() }
    }

    /// Reads a stream with our reader.
    pub(crate) fn ours(text: &str) -> Self {
        let mut answer = Self { documents: Vec::new(), error: None };
        let mut sources = Sources::new();
        let source = sources.add("case", text);
        let chunks = match yaml::split(text) {
            Ok(chunks) => chunks,
            Err(error) => return Self { error: Some(format!("separator {error:?}")), ..answer },
        };
        for chunk in chunks {
            match yaml::parse(source, text, chunk.content, Duplicates::LastWins) {
                Ok(node) if node.value == Value::Null => {}
                Ok(node) => answer.documents.push(serde_json::to_string(&node).unwrap()),
                Err(diagnostics) => {
                    let first = diagnostics.iter().next().unwrap();
                    let location = first.location.unwrap();
                    assert!(sources.slice(location).is_some(), "{first:?} lies outside of the text");
                    answer.error = Some(format!("{} at {:?}", first.message, location.span));
                    break;
                }
            }
        }
        answer
    }
}

/// Returns the kind of difference, if there is one: an error for another value, which is never right.
pub(crate) fn difference(ours: &Answer, theirs: &Answer) -> Option<Result<Deviation, &'static str>> {
    let is_same = ours.documents.iter().zip(&theirs.documents).all(|(ours, theirs)| is_same_text(ours, theirs));
    match (&ours.error, &theirs.error) {
        (None, Some(_)) => Some(Ok(Deviation::Lenient)),
        (Some(_), Some(_)) => None,
        _ if !is_same => Some(Err("another value")),
        (Some(_), None) => Some(Ok(Deviation::Refused)),
        (None, None) => (ours.documents.len() != theirs.documents.len()).then_some(Err("another number of documents")),
    }
}

fn is_same_text(ours: &str, theirs: &str) -> bool {
    let parse = |text: &str| serde_json::from_str::<Json>(text).ok();
    match (parse(ours), parse(theirs)) {
        (Some(ours), Some(theirs)) => is_same(&ours, &theirs),
        // serde_json reads no more than 128 levels.
        (ours, theirs) => ours.is_none() && theirs.is_none(),
    }
}

/// Compares values: a whole number and a fraction of the same size are the same.
pub(crate) fn is_same(ours: &Json, theirs: &Json) -> bool {
    match (ours, theirs) {
        (Json::Number(ours), Json::Number(theirs)) => is_same_number(ours, theirs),
        (Json::Array(ours), Json::Array(theirs)) => {
            ours.len() == theirs.len() && ours.iter().zip(theirs).all(|(ours, theirs)| is_same(ours, theirs))
        }
        (Json::Object(ours), Json::Object(theirs)) => {
            ours.len() == theirs.len()
                && ours.iter().all(|(key, ours)| theirs.get(key).is_some_and(|theirs| is_same(ours, theirs)))
        }
        _ => ours == theirs,
    }
}

fn is_same_number(ours: &Number, theirs: &Number) -> bool {
    if let Some((ours, theirs)) = ours.as_i64().zip(theirs.as_i64()) {
        return ours == theirs;
    }
    // serde_json reads the last digit of a long fraction as it likes.
    let (ours, theirs) = (ours.as_f64().unwrap_or_default(), theirs.as_f64().unwrap_or_default());
    (ours - theirs).abs() <= ours.abs() * 2.0 * f64::EPSILON
}
