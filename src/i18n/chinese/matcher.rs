//! Translates text that is already formatted, by matching it against the templates of the catalogue.
//!
//! The matcher has to guess where the arguments are. Use it only for text that this crate does not format: clap's
//! output, and a message that has lost its template. All other code passes a `Message`.

use super::{TRANSLATION_TABLES, fill_placeholders, parse_entries};
use crate::embedded::EmbeddedText;

/// The maximum depth to which arguments are matched as nested messages. It keeps user input from overflowing the stack.
const MAX_DEPTH: usize = 4;

/// Translates formatted English text; `None` if no template matches it.
///
/// Prefer [`super::translate`] if you have the message with its template.
pub fn translate_formatted(english: &str) -> Option<String> {
    translate_by_matching(&TRANSLATION_TABLES, english, MAX_DEPTH)
}

/// Translates the text that clap generates in one line of help or of a usage error.
#[cfg(feature = "cli")]
pub(crate) fn translate_clap(english: &str) -> Option<String> {
    translate_by_matching(&[super::CLAP_TRANSLATIONS], english, MAX_DEPTH)
}

/// Translates `english` with the longest matching template in `tables`, and translates its arguments recursively.
/// `depth` is the number of nesting levels that remain.
fn translate_by_matching(tables: &[EmbeddedText], english: &str, depth: usize) -> Option<String> {
    let remaining_depth = depth.checked_sub(1)?;
    let entries = tables.iter().copied().flat_map(parse_entries);
    let matches = entries.filter_map(|(template, chinese)| {
        let args = extract_template_args(template, english)?;
        Some((template, chinese, args))
    });
    // If several templates match, the longest is the most specific.
    let (_, chinese, args) = matches.max_by_key(|(template, ..)| template.len())?;
    Some(fill_placeholders(chinese, &args, |arg| translate_by_matching(tables, arg, remaining_depth)))
}

/// Matches `text` against `template`, and returns the substring that fills each placeholder; `None` if they do not
/// match.
fn extract_template_args<'a>(template: &str, text: &'a str) -> Option<Vec<&'a str>> {
    // The literals are the fixed text before, between and after the placeholders.
    let mut literals = template.split("{}").peekable();
    let prefix = literals.next()?;
    let mut rest = text.strip_prefix(prefix)?;
    let mut args = Vec::new();
    while let Some(literal) = literals.next() {
        let is_last = literals.peek().is_none();
        if is_last {
            let last_arg = rest.strip_suffix(literal)?;
            args.push(last_arg);
            return Some(args);
        }
        let (arg, after) = rest.split_once(literal)?;
        args.push(arg);
        rest = after;
    }
    // A template without placeholders must equal the text.
    rest.is_empty().then_some(args)
}
