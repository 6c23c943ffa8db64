//! Reports strings that are invalid only because of a look-alike or invisible character.

use super::{FieldValue, Validator};
use crate::diagnostic::{Diagnostic, code};
use crate::yaml::typo::{self, is_invisible, is_lookalike};

impl Validator<'_> {
    /// Reports `diagnostic` for an invalid string. If the string is invalid only because of look-alike characters, such
    /// as a full-width colon, reports the first of them instead. `is_valid` checks the string after their correction.
    pub(super) fn report_invalid(&mut self, text: &str, diagnostic: Diagnostic, is_valid: impl Fn(&str) -> bool) {
        let is_typo = text.contains(is_lookalike) && is_valid(&typo::correct_typos(text));
        let typo = if is_typo { self.as_lookalike_diagnostic(&diagnostic) } else { None };
        self.report(typo.unwrap_or(diagnostic));
    }

    /// Warns if a valid string starts or ends with an invisible character.
    pub(super) fn warn_if_invisible_ends(&mut self, target: FieldValue, text: &str) {
        if text.starts_with(is_invisible) || text.ends_with(is_invisible) {
            // Only the code, severity and location matter: `as_lookalike_diagnostic` supplies the message.
            let without_message = target.attach_location(Diagnostic::warning(code::INVALID_VALUE, ""));
            if let Some(warning) = self.as_lookalike_diagnostic(&without_message) {
                self.report(warning);
            }
        }
    }

    /// Rewrites `diagnostic` to report the first look-alike character in its span. Returns `None` if there is none.
    fn as_lookalike_diagnostic(&self, diagnostic: &Diagnostic) -> Option<Diagnostic> {
        let location = diagnostic.location?;
        typo::as_lookalike_diagnostic(diagnostic, self.sources.text(location.source))
    }
}
