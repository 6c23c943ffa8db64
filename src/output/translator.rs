//! Translates reports and tables through function pointers, so a build can omit the message catalogue.

use super::one_line;
use crate::diagnostic::{Message, template};
#[cfg(feature = "chinese")]
use crate::i18n::{Language, chinese};
use crate::post_render::ChangeValue;

/// The functions that translate a report or a table. Each returns `None` to keep the English text.
#[derive(Clone, Copy, Debug)]
pub struct Translator {
    /// Translates a fixed text or a template. The translation of a template must keep its `{}` placeholders.
    ///
    /// If `sentence` returns `None` for a message, this function receives the message as formatted English text.
    pub text: fn(&str) -> Option<String>,
    /// Translates a [`Message`] by looking up its template and filling in its arguments.
    pub sentence: fn(&Message) -> Option<String>,
}

impl Translator {
    /// Keeps every text in English.
    pub(super) const ENGLISH: Self = Self { text: |_| None, sentence: |_| None };

    /// Returns the translator that uses the catalogue of a language.
    #[cfg(feature = "chinese")]
    pub fn new(language: Language) -> Self {
        match language {
            Language::English => Self::ENGLISH,
            Language::Chinese => Self {
                text: |english| chinese::lookup(english).map(str::to_owned),
                sentence: chinese::translate_or_match,
            },
        }
    }

    /// Translates a fixed text, and escapes it for a terminal or a shell comment.
    pub(super) fn translate_text(self, english: &str) -> String {
        one_line((self.text)(english).as_deref().unwrap_or(english))
    }

    /// Translates a message, and escapes it for a terminal or a shell comment.
    /// If the message translator, `self.sentence`, has no translation, the message is translated as a fixed text.
    pub(super) fn message(self, message: &Message) -> String {
        (self.sentence)(message).map_or_else(|| self.translate_text(message), |text| one_line(&text))
    }

    /// Translates a template, and inserts its arguments verbatim.
    ///
    /// Use this for unquoted user input, which [`Self::message`] would translate if it matched a catalogue entry.
    pub(super) fn format(self, template: &'static str, args: &[&str]) -> String {
        template::fill(&self.translate_text(template), args)
    }

    /// Formats the old or new value of a change. Only placeholders such as "nothing" are translated, never user input.
    pub(super) fn format_change_value(self, value: Option<&ChangeValue>) -> String {
        match value {
            None => self.translate_text("nothing"),
            Some(ChangeValue::Lines(count)) => self.format("text with {} lines", &[&count.to_string()]),
            Some(ChangeValue::Text(text)) => one_line(text),
        }
    }
}
