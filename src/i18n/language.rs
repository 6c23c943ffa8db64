//! The output languages, and `Localized`, which pairs an English text with its Chinese translation.

use crate::diagnostic::template;
use crate::macros::string_enum;

string_enum! {
    /// An output language.
    Language {
        /// English.
        English = "en",
        /// Simplified Chinese.
        Chinese = "zh",
    }
}

/// A text in English (`.0`) and Chinese (`.1`), with `{}` placeholders. It does not use the message catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Localized(pub &'static str, pub &'static str);

impl Localized {
    /// Returns the text in a language.
    pub(crate) fn text(self, language: Language) -> &'static str {
        language.pick(self.0, self.1)
    }

    /// Returns the text with its placeholders replaced by `args`. Braces inside an argument are kept as they are.
    pub fn format(self, language: Language, args: &[&str]) -> String {
        template::fill(self.text(language), args)
    }
}

impl Language {
    /// Returns `english` or `chinese`, depending on the language. For string literals, use [`Localized`] instead.
    pub fn pick<'a>(self, english: &'a str, chinese: &'a str) -> &'a str {
        match self {
            Self::English => english,
            Self::Chinese => chinese,
        }
    }
}
