//! Machine-readable fixes. A fix is an argument of a diagnostic's help, so the two cannot differ.

use std::fmt;

use serde::{Serialize, Serializer};

use super::{Diagnostic, MessageArg};

/// A change to the values file that fixes a diagnostic. In a message, it reads `FIELD: VALUE`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Edit {
    /// The field path, such as `broker.replicas`.
    pub field: String,
    /// The new value, as a plain YAML scalar.
    #[serde(serialize_with = "serialize_scalar")]
    value: String,
}

impl Edit {
    /// Creates a fix. `field` must be the full path, and this one change must resolve the finding.
    pub(crate) fn set(field: &str, value: impl fmt::Display) -> Self {
        Self { field: field.to_owned(), value: value.to_string() }
    }

    /// Returns the new value. A scalar that is not valid JSON, such as `5.5.0`, is a string.
    pub fn value(&self) -> serde_json::Value {
        to_json(&self.value)
    }
}

fn to_json(scalar: &str) -> serde_json::Value {
    serde_json::from_str(scalar).unwrap_or_else(|_| scalar.into())
}

fn serialize_scalar<S: Serializer>(scalar: &str, serializer: S) -> Result<S::Ok, S::Error> {
    to_json(scalar).serialize(serializer)
}

impl fmt::Display for Edit {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.field, self.value)
    }
}

impl Diagnostic {
    /// Returns the first fix that the help names.
    pub fn edit(&self) -> Option<&Edit> {
        self.help.as_ref()?.args().iter().find_map(|argument| match argument {
            MessageArg::Edit(edit) => Some(edit),
            MessageArg::Text(_) | MessageArg::Sentence(_) | MessageArg::Correction(_) => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnostic::{code, msg};

    #[test]
    fn a_fix_is_part_of_the_help_and_keeps_its_type() {
        for (edit, text, expected) in [
            (Edit::set("namesrv.replicas", 3), "set `namesrv.replicas: 3`", json!(3)),
            (Edit::set("version", "5.5.0"), "set `version: 5.5.0`", json!("5.5.0")),
            (Edit::set("metrics.enabled", true), "set `metrics.enabled: true`", json!(true)),
        ] {
            let finding = Diagnostic::error(code::INVALID_VALUE, "wrong").help(msg!("set `{}`", edit));
            assert_eq!(finding.help.as_deref(), Some(text));
            assert_eq!(json!(finding.edit()), json!({"field": edit.field, "value": expected}));
        }
    }

    #[test]
    fn help_about_a_manifest_is_no_fix_for_the_values() {
        let finding = Diagnostic::error(code::INVALID_VALUE, "wrong").help("set `type: NodePort`");
        assert_eq!(finding.edit(), None);
    }
}
