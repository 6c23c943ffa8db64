//! Parses the output of Helm and `rmq`, and compares it with the expected result.

use std::collections::BTreeSet;
use std::fmt;
use std::process::Output;

use anyhow::{Context, Result, anyhow, ensure};
use rmq::diagnostic::source::{Sources, Span};
use rmq::yaml::{self, Duplicates, Node, parse};
use serde_json::{Map, Value};

/// The result that cases.yaml expects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    Values(Value),
    /// The program fails. If a code is given, it must be the only error code that `rmq` reports.
    Rejected(Option<String>),
}

/// The result that a program produced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Values(Value),
    /// The program failed. `message` holds the first lines of its stderr.
    Rejected {
        codes: Vec<String>,
        message: String,
    },
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Values(values) => write!(out, "{values}"),
            Self::Rejected { message, .. } => write!(out, "rejected: {message}"),
        }
    }
}

impl Expected {
    /// Removes nulls and empty mappings, which `rmq` does not distinguish from absent fields.
    pub fn without_empty_fields(self) -> Self {
        match self {
            Self::Values(values) => Self::Values(strip_empty_fields(values)),
            rejected @ Self::Rejected(_) => rejected,
        }
    }

    /// Describes the mismatch, or returns `None` if the result is as expected.
    pub fn describe_mismatch(&self, outcome: &Outcome) -> Option<String> {
        let is_same = match (self, outcome) {
            (Self::Values(expected), Outcome::Values(values)) => expected == values,
            (Self::Rejected(None), Outcome::Rejected { .. }) => true,
            (Self::Rejected(Some(code)), Outcome::Rejected { codes, .. }) => *codes == [code.as_str()],
            _ => false,
        };
        let expected = match self {
            Self::Values(values) => values.to_string(),
            Self::Rejected(None) => "rejected".to_owned(),
            Self::Rejected(Some(code)) => format!("rejected with {code}"),
        };
        (!is_same).then(|| format!("expected {expected}, found {outcome}"))
    }
}

/// Parses the merged values that the test chart prints.
pub fn from_helm(output: &Output) -> Result<Outcome> {
    if !output.status.success() {
        return Ok(rejected_outcome(output, Vec::new()));
    }
    let stdout = String::from_utf8_lossy(&output.stdout);
    let merged_line = stdout.lines().find_map(|line| line.strip_prefix("merged: "));
    let json = merged_line.with_context(|| format!("the chart printed {stdout}"))?;
    Ok(Outcome::Values(serde_json::from_str(json)?))
}

/// Parses the output of `--show-values`, omitting defaults.
pub fn from_rmq(output: &Output) -> Result<Outcome> {
    if !output.status.success() {
        ensure!(output.status.code() == Some(2) && output.stdout.is_empty(), "{output:?}");
        return Ok(rejected_outcome(output, parse_error_codes(&output.stderr)));
    }
    let values_yaml = std::str::from_utf8(&output.stdout)?;
    let mut sources = Sources::new();
    let source = sources.add("shown", values_yaml);
    let tree = parse(source, values_yaml, Span::new(0, values_yaml.len()), Duplicates::Refuse);
    let tree = tree.map_err(|errors| anyhow!("the output of --show-values is invalid YAML: {errors:?}"))?;
    let user_values = explicit_values(&tree, values_yaml)?.unwrap_or_else(|| Value::Object(Map::new()));
    Ok(Outcome::Values(strip_empty_fields(user_values)))
}

fn rejected_outcome(output: &Output, codes: Vec<String>) -> Outcome {
    let message = String::from_utf8_lossy(&output.stderr);
    Outcome::Rejected { codes, message: message.lines().take(3).collect::<Vec<_>>().join(" / ") }
}

/// Returns the distinct error codes in stderr, or `["usage"]` if there are none, as after invalid arguments.
fn parse_error_codes(stderr: &[u8]) -> Vec<String> {
    let stderr_text = String::from_utf8_lossy(stderr);
    let findings = stderr_text.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let errors = findings.filter(|finding| finding["severity"] == "error");
    let codes: BTreeSet<String> = errors.filter_map(|error| error["code"].as_str().map(str::to_owned)).collect();
    if codes.is_empty() { vec!["usage".to_owned()] } else { codes.into_iter().collect() }
}

/// Returns the values that the user set. Skips values whose line ends with `# default`.
fn explicit_values(node: &Node, values_yaml: &str) -> Result<Option<Value>> {
    match &node.value {
        yaml::Value::Mapping(mapping) if !mapping.is_empty() => {
            let mut object = Map::new();
            for entry in mapping {
                if let Some(value) = explicit_values(&entry.value, values_yaml)? {
                    object.insert(entry.key.clone(), value);
                }
            }
            Ok((!object.is_empty()).then_some(Value::Object(object)))
        }
        yaml::Value::Sequence(items) if !items.is_empty() => {
            let explicit = items.iter().map(|item| explicit_values(item, values_yaml)).collect::<Result<Vec<_>>>()?;
            // An item with only defaults becomes `{}`, so that later items keep their index.
            let array = explicit.iter().map(|item| item.clone().unwrap_or(Value::Object(Map::new())));
            Ok(explicit.iter().any(Option::is_some).then(|| array.collect()))
        }
        _ => {
            let end = node.location.context("a value without a location")?.span.range().end;
            let rest_of_line = values_yaml.get(end..).and_then(|rest| rest.lines().next()).unwrap_or_default();
            Ok(if rest_of_line.ends_with("  # default") { None } else { Some(serde_json::to_value(node)?) })
        }
    }
}

/// Removes fields whose value is null or an empty mapping. List items stay, because their index matters.
fn strip_empty_fields(value: Value) -> Value {
    match value {
        Value::Object(object) => {
            let kept = object.into_iter().map(|(key, value)| (key, strip_empty_fields(value)));
            Value::Object(kept.filter(|(_, value)| !is_null_or_empty_mapping(value)).collect())
        }
        Value::Array(items) => Value::Array(items.into_iter().map(strip_empty_fields).collect()),
        other => other,
    }
}

fn is_null_or_empty_mapping(value: &Value) -> bool {
    value.is_null() || value.as_object().is_some_and(Map::is_empty)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_equal_outcomes_match() {
        let values = |text: &str| Outcome::Values(serde_json::from_str(text).unwrap());
        let rejected = |codes: &[&str]| Outcome::Rejected {
            codes: codes.iter().map(|code| (*code).to_owned()).collect(),
            message: String::new(),
        };
        let expected = Expected::Values(serde_json::json!({"a": [1, 2]}));
        assert_eq!(expected.describe_mismatch(&values(r#"{"a": [1, 2]}"#)), None);
        for other in [r#"{"a": [2, 1]}"#, r#"{"a": [1, "2"]}"#, r#"{"a": [1, 2], "b": null}"#, "{}"] {
            assert!(expected.describe_mismatch(&values(other)).is_some(), "{other}");
        }
        assert!(expected.describe_mismatch(&rejected(&[])).is_some());
        let code = Expected::Rejected(Some("RMQ010".to_owned()));
        assert_eq!(code.describe_mismatch(&rejected(&["RMQ010"])), None);
        for other in [&[][..], &["RMQ011"], &["RMQ010", "RMQ011"]] {
            assert!(code.describe_mismatch(&rejected(other)).is_some(), "{other:?}");
        }
        assert!(Expected::Rejected(None).describe_mismatch(&values("{}")).is_some());
    }

    #[test]
    fn explicit_values_omit_lines_with_a_default_comment() {
        let values_yaml =
            "a: 1  # default\nb:\n  c: x  # v.yaml:1:1\n  d: {}  # default\ne:\n- f: \"g  # default\"  # --set[0]\n";
        let mut sources = Sources::new();
        let tree =
            parse(sources.add("shown", values_yaml), values_yaml, Span::new(0, values_yaml.len()), Duplicates::Refuse)
                .unwrap();
        // The `# default` in the value of `f` is part of a string, not a comment.
        let expected = serde_json::json!({"b": {"c": "x"}, "e": [{"f": "g  # default"}]});
        assert_eq!(explicit_values(&tree, values_yaml).unwrap(), Some(expected));
    }
}
