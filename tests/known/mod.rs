//! Which sentences are known in Chinese, with all that stands in their gaps.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use rmq::diagnostic::{Diagnostic, Diagnostics};
use rmq::i18n::chinese::{self, sentence};

/// Words that stay in a sentence when a part of it is not known.
const ENGLISH: [&str; 20] = [
    "an", "and", "are", "be", "by", "expected", "found", "from", "in", "is", "it", "its", "no", "not", "of", "on",
    "or", "the", "to", "with",
];

/// What was found to be known: reports say the same thousands of times.
static KNOWN: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

#[allow(dead_code, reason = "findings are data, and only reports are read as text")]
pub(crate) fn is_known(english: &str) -> bool {
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let is_known = known.contains(english) || sentence(english).is_some_and(|text| is_chinese(&text));
    if is_known {
        known.insert(english.to_owned());
    }
    is_known
}

/// Whether no English is left; between backticks is what users write.
pub(crate) fn is_chinese(text: &str) -> bool {
    let mut words = text.split('`').step_by(2).flat_map(|part| part.split(|letter: char| !letter.is_ascii_graphic()));
    !words.any(|word| ENGLISH.contains(&word))
}

/// Fails when a reader of Chinese finds English in a finding.
#[allow(dead_code, reason = "reports are text, and only findings are data")]
#[track_caller]
pub(crate) fn assert_said_in_chinese(finding: &Diagnostic) {
    let found: Diagnostics = [finding.clone()].into_iter().collect();
    for found in chinese::findings(&found).iter() {
        let labels = found.labels.iter().map(|label| &label.text);
        for text in found.notes.iter().chain(&found.help).chain([&found.message]).chain(labels) {
            assert!(is_chinese(text), "add it to sentences.txt: {text}");
        }
    }
}
