//! Collects the warnings: one for each reason, with the entries that it applies to.

use std::collections::{BTreeMap, BTreeSet};

use super::reasons::Reason;
use crate::diagnostic::{Diagnostic, Diagnostics, Gap, Sentence, code, say};

/// A warning lists up to this many entries in full. A longer list goes into a comment after the values.
const MOST_LISTED: usize = 50;
/// How many entries of a longer list the warning shows.
const EXAMPLES: usize = 5;
/// Names and details are cut after this many characters. No valid topic name is longer.
const LONGEST: usize = 160;

#[derive(Default)]
pub(super) struct Remarks(BTreeMap<Reason, BTreeSet<String>>);

impl Remarks {
    pub(super) fn add(&mut self, reason: Reason, name: &str) {
        self.0.entry(reason).or_default().insert(format!("`{}`", one_line(name)));
    }

    pub(super) fn add_with(&mut self, reason: Reason, name: &str, detail: &str) {
        self.0.entry(reason).or_default().insert(format!("`{}` ({})", one_line(name), one_line(detail)));
    }

    pub(super) fn findings(&self) -> Diagnostics {
        self.0.iter().map(|(reason, entries)| finding(*reason, entries)).collect()
    }

    /// Returns YAML comments with the lists that are too long for a warning.
    pub(super) fn comments(&self) -> String {
        let mut text = String::new();
        for (reason, entries) in self.0.iter().filter(|(_, entries)| entries.len() > MOST_LISTED) {
            text.extend(["# RMQ045: ", reason.message().trim_end_matches(" {}"), "\n"]);
            text.extend(entries.iter().flat_map(|entry| ["#   ", entry, "\n"]));
        }
        text
    }
}

fn finding(reason: Reason, entries: &BTreeSet<String>) -> Diagnostic {
    let warning = |list| Diagnostic::warning(code::NOT_IMPORTED, Sentence::new(reason.message(), vec![list]));
    let first = |count| entries.iter().take(count).map(String::as_str).collect::<Vec<_>>().join(", ");
    if entries.len() <= MOST_LISTED {
        return warning(Gap::Text(first(MOST_LISTED))).help(reason.help());
    }
    let list = say!("{} and {} more", first(EXAMPLES), entries.len() - EXAMPLES);
    warning(Gap::Sentence(list)).note(say!("a comment after the values has the complete list")).help(reason.help())
}

/// Returns text that can neither end a comment nor close a pair of backticks.
fn one_line(text: &str) -> String {
    let mut line = String::new();
    for letter in text.chars().take(LONGEST) {
        match letter {
            '`' => line.push('\''),
            '"' | '\'' | '\\' => line.push(letter),
            _ => line.extend(letter.escape_debug()),
        }
    }
    if text.chars().nth(LONGEST).is_some() { line + "…" } else { line }
}

/// Returns the name at the start of a text. In a malformed ACL file, a password may follow it.
pub(super) fn first_word(text: &str) -> String {
    match text.trim_start().split_once(|letter: char| letter.is_whitespace() || ":=,;：，".contains(letter)) {
        Some((word, _)) => format!("{word}…"),
        None => text.to_owned(),
    }
}
