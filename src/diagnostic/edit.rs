//! Machine-readable fixes, derived from the help text of a diagnostic.

use serde::Serialize;

use super::Diagnostic;

/// A change to the values file that fixes a diagnostic.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Edit<'a> {
    /// The field path, such as `broker.replicas`.
    pub field: &'a str,
    /// The new value.
    pub value: serde_json::Value,
}

impl Diagnostic {
    /// Returns the fix, if the help starts with ``set `FIELD: VALUE` ``.
    ///
    /// Start a help text this way only if `FIELD` is the full path, and this one change resolves the finding.
    pub fn edit(&self) -> Option<Edit<'_>> {
        let (assignment, _) = self.help.as_deref()?.strip_prefix("set `")?.split_once('`')?;
        let (field, value) = assignment.split_once(": ")?;
        // A value that is not valid JSON, such as `5.5.0`, is a string.
        Some(Edit { field, value: serde_json::from_str(value).unwrap_or_else(|_| value.into()) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::code;

    #[test]
    fn edit_is_parsed_from_help_text() {
        for (help, expected) in [
            ("set `namesrv.replicas: 3`", Some(("namesrv.replicas", 3.into()))),
            ("set `version: 5.5.0`, or take it out", Some(("version", "5.5.0".into()))),
            ("set `metrics.enabled: true`; more", Some(("metrics.enabled", true.into()))),
            ("set `clusterName`", None),
            ("take it out, or set `version: 5.5.0`", None),
        ] {
            let finding = Diagnostic::error(code::INVALID_VALUE, "wrong").help(help);
            assert_eq!(finding.edit().map(|edit| (edit.field, edit.value)), expected, "{help}");
        }
    }
}
