//! The Chinese message catalogue.
//!
//! The files are gettext PO files, which build.rs reads. A `msgid` is the English template exactly as it is in the
//! code. `{}` is a placeholder. A translation that reorders the arguments numbers them: `{1}`, `{0}`.
//!
//! | file | messages |
//! |---|---|
//! | diagnostics.po | diagnostics; the web UI also loads this file |
//! | connectors.po | templates that only join other messages; the web UI also loads this file |
//! | manifest_rules.po | lint rules that check only manifests, so that the web UI need not load them early |
//! | cli.po | `--help`, usage errors, prompts, tables and reports |
//! | plan.po, import.po | `rmq plan` and `rmq import` |
//! | status.po | the findings and the report of `rmq status`; the web UI also loads this file |
//! | labels.po | the short texts of `rmq explain KEY` and of the summary of `rmq lint` |
//! | clap.po | the text that clap generates |
//! | codes.po | the descriptions of the codes in `diagnostic::code` |

mod matcher;

use std::sync::LazyLock;

use crate::diagnostic::code::{INPUT_CODES, MANIFEST_CODES};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, MessageArg, template};
use crate::embedded::{EmbeddedText, embed};
#[cfg(feature = "cli")]
pub(crate) use matcher::translate_clap;
pub use matcher::translate_formatted;

const CLAP_TRANSLATIONS: EmbeddedText = embed!("src/i18n/chinese/clap.po");

/// The catalogue files whose templates may be matched against text that is already formatted.
const TRANSLATION_TABLES: [EmbeddedText; 6] = [
    embed!("src/i18n/chinese/diagnostics.po"),
    embed!("src/i18n/chinese/cli.po"),
    CLAP_TRANSLATIONS,
    embed!("src/i18n/chinese/plan.po"),
    embed!("src/i18n/chinese/import.po"),
    embed!("src/i18n/chinese/manifest_rules.po"),
];

/// Translations of templates that only join other messages, such as `{}: {}`. They are not in `TRANSLATION_TABLES`,
/// because the matcher would match them against almost any text.
const CONNECTOR_TRANSLATIONS: EmbeddedText = embed!("src/i18n/chinese/connectors.po");

/// Translations for `rmq status`. They are not in `TRANSLATION_TABLES`, because some are as short as `{} of {}`.
const STATUS_TRANSLATIONS: EmbeddedText = embed!("src/i18n/chinese/status.po");

/// Translations of the diagnostic code descriptions. The web UI never shows these descriptions. A separate constant
/// lets the linker omit them from its module.
const CODE_TRANSLATIONS: EmbeddedText = embed!("src/i18n/chinese/codes.po");

/// All message translations as (English template, Chinese), sorted by template for binary search.
static CATALOGUE: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let mut catalogue: Vec<_> = TRANSLATION_TABLES
        .into_iter()
        .chain([CONNECTOR_TRANSLATIONS, STATUS_TRANSLATIONS])
        .flat_map(parse_entries)
        .collect();
    catalogue.sort_unstable();
    catalogue
});

/// Translates diagnostics. A text that is not in the catalogue stays in English.
pub fn translate_diagnostics(diagnostics: &Diagnostics) -> Diagnostics {
    diagnostics.iter().cloned().map(translate_diagnostic).collect()
}

/// Replaces the message, notes, help and labels with their Chinese translations, where the catalogue has one.
fn translate_diagnostic(mut diagnostic: Diagnostic) -> Diagnostic {
    let texts = std::iter::once(&mut diagnostic.message).chain(&mut diagnostic.notes).chain(&mut diagnostic.help);
    for text in texts.chain(diagnostic.labels.iter_mut().map(|label| &mut label.text)) {
        if let Some(chinese) = translate_or_match(text) {
            *text = Message::verbatim(chinese);
        }
    }
    diagnostic
}

/// Translates a message by its template, and falls back to matching its text against all templates.
///
/// A message loses its template if it is built from a formatted string, or if a masked secret spans two arguments.
pub(crate) fn translate_or_match(message: &Message) -> Option<String> {
    translate(message).or_else(|| translate_formatted(message))
}

/// Translates a message; `None` if its template is not in the catalogue.
///
/// Nested messages are translated too. A text argument is translated only if it is a catalogue entry and is not between
/// backticks.
pub fn translate(message: &Message) -> Option<String> {
    let args = message.args().iter().map(|arg| match arg {
        MessageArg::Sentence(inner) => translate(inner).unwrap_or_else(|| inner.to_string()),
        MessageArg::Text(_) | MessageArg::Edit(_) | MessageArg::Correction(_) => arg.english().into_owned(),
    });
    let args: Vec<String> = args.collect();
    let chinese_template = lookup(message.template())?;
    Some(fill_placeholders(chinese_template, &args, |arg| lookup(arg).map(str::to_owned)))
}

/// Returns the Chinese description of a code in the ranges 0xx and 1xx.
pub fn code_description(code: Code) -> Option<&'static str> {
    let (_, description) = INPUT_CODES.iter().chain(MANIFEST_CODES).find(|(known, _)| known.number == code.number)?;
    parse_entries(CODE_TRANSLATIONS).find(|(english, _)| *english == description.trim()).map(|(_, chinese)| chinese)
}

/// Returns the translation of a label. Labels are kept out of `CATALOGUE`, where words such as `text` would also
/// translate the arguments of other messages.
#[cfg(feature = "cli")]
pub(crate) fn label(english: &str) -> Option<&'static str> {
    parse_entries(embed!("src/i18n/chinese/labels.po")).find(|(key, _)| *key == english).map(|(_, chinese)| chinese)
}

/// Returns the translation of a fixed text or of a template. The key must match exactly.
pub(crate) fn lookup(english: &str) -> Option<&'static str> {
    let index = CATALOGUE.binary_search_by(|(key, _)| (*key).cmp(english)).ok()?;
    CATALOGUE.get(index).map(|(_, chinese)| *chinese)
}

/// Fills the placeholders of a Chinese template. `translate_arg` translates the arguments that are not between
/// backticks.
fn fill_placeholders(
    chinese: &str,
    args: &[impl AsRef<str>],
    translate_arg: impl Fn(&str) -> Option<String>,
) -> String {
    let mut text = CjkSpacingBuffer::default();
    template::walk(chinese, &mut |literal, index| {
        text.push(literal);
        let Some(arg) = index.and_then(|index| args.get(index)).map(AsRef::as_ref) else { return };
        // Text between backticks is user input.
        let translated = if text.is_inside_backticks() { None } else { translate_arg(arg) };
        text.push(translated.as_deref().unwrap_or(arg));
    });
    text.0
}

/// Joins pieces of text, and inserts a space where Chinese meets Latin letters, digits or code.
#[derive(Default)]
struct CjkSpacingBuffer(String);

impl CjkSpacingBuffer {
    fn push(&mut self, piece: &str) {
        let is_latin = |ch: char| ch.is_ascii_alphanumeric() || ch == '`';
        let needs_space = (self.0.ends_with(is_ideograph) && piece.starts_with(is_latin))
            || (self.0.ends_with(is_latin) && piece.starts_with(is_ideograph));
        if needs_space && !self.is_inside_backticks() {
            self.0.push(' ');
        }
        self.0.push_str(piece);
    }

    fn is_inside_backticks(&self) -> bool {
        self.0.matches('`').count() % 2 == 1
    }
}

/// Returns true for a Chinese character in the Unicode block CJK Unified Ideographs.
fn is_ideograph(ch: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&ch)
}

/// Returns the pairs of English template and translation in a catalogue. build.rs ends each text with a NUL.
fn parse_entries(table: EmbeddedText) -> impl Iterator<Item = (&'static str, &'static str)> {
    let mut texts = table.text().split_terminator('\0');
    std::iter::from_fn(move || Some((texts.next()?, texts.next()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_translations_match_code_descriptions() {
        let descriptions: Vec<&str> = INPUT_CODES.iter().chain(MANIFEST_CODES).map(|(_, text)| text.trim()).collect();
        assert_eq!(descriptions, parse_entries(CODE_TRANSLATIONS).map(|(english, _)| english).collect::<Vec<_>>());
    }
}
