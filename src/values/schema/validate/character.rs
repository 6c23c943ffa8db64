//! Texts that are wrong only because of a character that looks like another one, or like nothing.

use super::{Check, Spot};
use crate::diagnostic::{Diagnostic, code};
use crate::yaml::slip::{self, is_invisible, is_odd};

impl Check<'_> {
    /// Reports a wrong text. If one look-alike or invisible character is all that is wrong, it reports that character.
    pub(super) fn refuse(&mut self, text: &str, found: Diagnostic, is_right: impl Fn(&str) -> bool) {
        let is_meant = text.contains(is_odd) && is_right(&slip::corrected(text));
        let named = if is_meant { self.named(&found) } else { None };
        self.report(named.unwrap_or(found));
    }

    /// Warns of a text that was accepted, but begins or ends with what cannot be seen.
    pub(super) fn warn_of_ends(&mut self, spot: Spot, text: &str) {
        if text.starts_with(is_invisible) || text.ends_with(is_invisible) {
            let found = spot.at(Diagnostic::warning(code::INVALID_VALUE, ""));
            self.named(&found).into_iter().for_each(|named| self.report(named));
        }
    }

    fn named(&self, found: &Diagnostic) -> Option<Diagnostic> {
        slip::named(found, self.sources.text(found.location?.source))
    }
}
