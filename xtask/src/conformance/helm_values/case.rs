//! Reads the test cases in tests/tools/helm/cases.yaml.

use std::collections::BTreeMap;

use anyhow::{Context, Result, anyhow, bail, ensure};
use rmq::diagnostic::source::{Sources, Span};
use rmq::yaml::{Duplicates, parse};
use serde::Deserialize;
use serde_json::Value;

use super::outcome::Expected;
use crate::process;

/// A program under comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    Helm3,
    Helm4,
    Rmq,
}

impl Program {
    pub const ALL: [Self; 3] = [Self::Helm3, Self::Helm4, Self::Rmq];

    pub fn name(self) -> &'static str {
        match self {
            Self::Helm3 => "Helm 3",
            Self::Helm4 => "Helm 4",
            Self::Rmq => "rmq",
        }
    }
}

/// One test case. The header of cases.yaml documents the fields.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Case {
    #[serde(rename = "case")]
    pub name: String,
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    #[serde(default)]
    pub stdin: String,
    pub args: Vec<String>,
    /// The expected merged values.
    values: Option<Value>,
    /// True if the programs must reject the arguments.
    #[serde(default)]
    refused: bool,
    helm4: Option<Helm4Override>,
    pub rmq: Option<RmqDeviation>,
    /// True if the expectation is deliberately wrong, to test that the comparison detects mismatches.
    #[serde(default)]
    pub planted: bool,
}

/// The result in Helm 4, where it differs from Helm 3.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Helm4Override {
    values: Option<Value>,
    #[serde(default)]
    refused: bool,
}

/// A deliberate difference between `rmq` and Helm: the result that `rmq` must give, and the reason.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RmqDeviation {
    values: Option<Value>,
    /// The error code with which `rmq` must reject the arguments.
    refused: Option<String>,
    /// The reason for the deviation from Helm.
    because: String,
}

/// Reads the cases. Fails on duplicate names, and on missing or contradictory expectations.
pub fn read_cases() -> Result<Vec<Case>> {
    let path = process::project_root().join("tests/tools/helm/cases.yaml");
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    let mut sources = Sources::new();
    let source = sources.add("cases.yaml", text.as_str());
    let tree = parse(source, &text, Span::new(0, text.len()), Duplicates::Refuse);
    let tree = tree.map_err(|errors| anyhow!("{}: {errors:?}", path.display()))?;
    let cases: Vec<Case> = serde_json::from_value(serde_json::to_value(&tree)?)?;
    for (number, case) in cases.iter().enumerate() {
        for program in Program::ALL {
            case.expected(program).with_context(|| case.name.clone())?;
        }
        let is_duplicate = cases[..number].iter().any(|other| other.name == case.name);
        ensure!(!is_duplicate, "two cases are called `{}`", case.name);
    }
    Ok(cases)
}

impl Case {
    /// Returns the expected result for one program.
    pub fn expected(&self, program: Program) -> Result<Expected> {
        match program {
            Program::Helm3 => parse_expectation(self.values.as_ref(), self.refused),
            Program::Helm4 => match &self.helm4 {
                Some(helm4) => parse_expectation(helm4.values.as_ref(), helm4.refused),
                None => self.expected(Program::Helm3),
            },
            Program::Rmq => match &self.rmq {
                Some(deviation) => deviation.expected(),
                // Where the Helm versions differ, rmq follows Helm 4.
                None => self.expected(Program::Helm4).map(Expected::without_empty_fields),
            },
        }
    }
}

impl RmqDeviation {
    /// Returns the result that `rmq` must give. Fails if the deviation states no reason (`because`).
    fn expected(&self) -> Result<Expected> {
        ensure!(!self.because.is_empty(), "a deviation without a reason");
        match (&self.values, &self.refused) {
            (Some(values), None) => Ok(Expected::Values(values.clone()).without_empty_fields()),
            (None, Some(code)) => Ok(Expected::Rejected(Some(code.clone()))),
            _ => bail!("expected either `values` or `refused`"),
        }
    }
}

/// Converts a case's `values` and `refused` fields into the expected result. Exactly one of them must be set.
fn parse_expectation(values: Option<&Value>, refused: bool) -> Result<Expected> {
    match (values, refused) {
        (Some(values), false) => Ok(Expected::Values(values.clone())),
        (None, true) => Ok(Expected::Rejected(None)),
        _ => bail!("expected either `values` or `refused: true`"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn case(text: &str) -> Case {
        serde_json::from_str(text).unwrap()
    }

    #[test]
    fn each_program_has_its_own_expectation() {
        // Helm keeps a null, but `rmq` treats it as an absent field.
        let without_override = case(r#"{"case": "a", "args": [], "values": {"a": null, "b": 1}}"#);
        assert_eq!(
            without_override.expected(Program::Helm3).unwrap(),
            Expected::Values(serde_json::json!({"a": null, "b": 1}))
        );
        assert_eq!(without_override.expected(Program::Rmq).unwrap(), Expected::Values(serde_json::json!({"b": 1})));
        // Where the Helm versions differ, `rmq` follows Helm 4.
        let with_helm4_override = case(r#"{"case": "a", "args": [], "refused": true, "helm4": {"values": {}}}"#);
        assert_eq!(with_helm4_override.expected(Program::Helm3).unwrap(), Expected::Rejected(None));
        assert_eq!(
            with_helm4_override.expected(Program::Rmq).unwrap(),
            with_helm4_override.expected(Program::Helm4).unwrap()
        );
    }

    #[test]
    fn rejects_missing_or_contradictory_expectations() {
        for text in [
            r#"{"case": "a", "args": []}"#,
            r#"{"case": "a", "args": [], "values": {}, "refused": true}"#,
            r#"{"case": "a", "args": [], "values": {}, "rmq": {"because": "b"}}"#,
            r#"{"case": "a", "args": [], "values": {}, "rmq": {"refused": "RMQ010", "because": ""}}"#,
        ] {
            assert!(Program::ALL.iter().any(|program| case(text).expected(*program).is_err()), "{text}");
        }
    }
}
