//! The languages in which `rmq` explains itself.

use crate::macros::words;

words! {
    /// A language of the pages.
    Language {
        /// English.
        English = "en",
        /// Simplified Chinese.
        Chinese = "zh",
    }
}

/// A text in English and in Chinese; `{}` stands for what is filled in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Said(pub &'static str, pub &'static str);

impl Said {
    /// Returns the text in a language.
    pub fn text(self, language: Language) -> &'static str {
        language.pick(self.0, self.1)
    }

    /// Returns the text with its gaps filled. Braces in the given texts are not gaps.
    pub fn with(self, language: Language, given: &[&str]) -> String {
        let mut pieces = self.text(language).split("{}");
        let mut text: String = pieces.next().into_iter().collect();
        for (index, piece) in pieces.enumerate() {
            text.extend([given.get(index).copied().unwrap_or("{}"), piece]);
        }
        text
    }
}

impl Language {
    /// Returns the first text in English and the second in Chinese.
    pub fn pick<'a>(self, english: &'a str, chinese: &'a str) -> &'a str {
        match self {
            Self::English => english,
            Self::Chinese => chinese,
        }
    }
}
