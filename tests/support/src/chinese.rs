//! Checks that messages, including their arguments, are translated to Chinese.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use rmq::diagnostic::{Diagnostic, Diagnostics};
use rmq::i18n::chinese::{self, translate_formatted};

/// Common English words. One of them in a translation shows that a part was not translated.
const ENGLISH_WORDS: [&str; 20] = [
    "an", "and", "are", "be", "by", "expected", "found", "from", "in", "is", "it", "its", "no", "not", "of", "on",
    "or", "the", "to", "with",
];

/// Caches the translated messages, because reports repeat the same ones thousands of times.
static TRANSLATED_CACHE: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Returns whether an English message has a complete translation.
pub fn is_translated(english: &str) -> bool {
    let mut cache = TRANSLATED_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let is_translated = cache.contains(english) || translate_formatted(english).is_some_and(|text| is_chinese(&text));
    if is_translated {
        cache.insert(english.to_owned());
    }
    is_translated
}

/// Returns whether a text has none of the common `ENGLISH_WORDS`. Text between backticks is user input and is ignored.
pub fn is_chinese(text: &str) -> bool {
    let outside_backticks = text.split('`').step_by(2);
    let mut words = outside_backticks.flat_map(|part| part.split(|ch: char| !ch.is_ascii_graphic()));
    !words.any(|word| ENGLISH_WORDS.contains(&word))
}

/// Asserts that the message, labels, notes and help of a diagnostic are translated.
#[track_caller]
pub fn assert_translated(diagnostic: &Diagnostic) {
    let english: Diagnostics = [diagnostic.clone()].into_iter().collect();
    for translated in chinese::translate_diagnostics(&english).iter() {
        let labels = translated.labels.iter().map(|label| &label.text);
        for text in translated.notes.iter().chain(&translated.help).chain([&translated.message]).chain(labels) {
            assert!(is_chinese(text), "add it to diagnostics.po: {text}");
        }
    }
}
