//! The fix of a "did you mean": which bytes of the input to replace, and with what.

use serde::Serialize;

use super::source::Sources;
use super::{Diagnostic, Message, MessageArg};

/// A misspelt name and the intended one. A message shows only the intended name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Correction {
    misspelt: String,
    pub(super) intended: String,
}

impl Correction {
    pub(crate) fn new(misspelt: &str, intended: &str) -> Self {
        Self { misspelt: misspelt.to_owned(), intended: intended.to_owned() }
    }
}

/// New text for the bytes from `offset` to `end`, in the source of the diagnostic.
#[derive(Debug, Serialize)]
pub(crate) struct Replacement<'a> {
    offset: usize,
    end: usize,
    text: &'a str,
}

impl Diagnostic {
    /// Returns the correction that a "did you mean" in this diagnostic proposes.
    pub(crate) fn correction(&self) -> Option<&Correction> {
        self.texts().flat_map(Message::args).find_map(|argument| match argument {
            MessageArg::Correction(correction) => Some(correction),
            MessageArg::Text(_) | MessageArg::Sentence(_) | MessageArg::Edit(_) => None,
        })
    }

    /// Returns the edit that applies the correction, if the misspelt name occurs exactly once at the location.
    pub(crate) fn replacement(&self, sources: &Sources) -> Option<Replacement<'_>> {
        let (Correction { misspelt, intended }, location) = (self.correction()?, self.location?);
        let text = sources.slice(location)?;
        let is_word = |start: &usize| {
            let (before, after) = (text.get(..*start), text.get(start + misspelt.len()..));
            !before.unwrap_or_default().ends_with(char::is_alphanumeric)
                && !after.unwrap_or_default().starts_with(char::is_alphanumeric)
        };
        let mut starts = text.match_indices(misspelt.as_str()).map(|(start, _)| start).filter(is_word);
        let offset = location.span.range().start + starts.next()?;
        starts.next().is_none().then(|| Replacement { offset, end: offset + misspelt.len(), text: intended })
    }
}
