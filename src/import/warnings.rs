//! Collects the warnings: one for each reason, with the entries that it applies to.

use std::collections::{BTreeMap, BTreeSet};

use super::reasons::Reason;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, MessageArg, code, msg};

/// A warning lists up to this many entries in full. A longer list goes into a comment after the values.
const MAX_LISTED_ENTRIES: usize = 50;
/// The number of entries that a warning shows if it has more than `MAX_LISTED_ENTRIES`.
const MAX_EXAMPLES: usize = 5;
/// Names and details are cut after this many characters. No valid topic name is longer.
const MAX_TEXT_CHARS: usize = 160;

/// The formatted entries that were not imported exactly, grouped by reason.
#[derive(Default)]
pub(super) struct Warnings(BTreeMap<Reason, BTreeSet<String>>);

impl Warnings {
    /// Records that `reason` applies to the topic, consumer group, account or field called `name`.
    pub(super) fn add(&mut self, reason: Reason, name: &str) {
        self.0.entry(reason).or_default().insert(format!("`{}`", escape_and_truncate(name)));
    }

    /// Records that `reason` applies to `name`, as the entry `` `name` (detail) ``.
    pub(super) fn add_with_detail(&mut self, reason: Reason, name: &str, detail: &str) {
        self.0.entry(reason).or_default().insert(format!(
            "`{}` ({})",
            escape_and_truncate(name),
            escape_and_truncate(detail)
        ));
    }

    pub(super) fn to_diagnostics(&self) -> Diagnostics {
        self.0.iter().map(|(reason, entries)| build_warning(*reason, entries)).collect()
    }

    /// Returns YAML comments with the lists that are too long for a warning.
    pub(super) fn long_lists_as_comments(&self) -> String {
        let mut text = String::new();
        for (reason, entries) in self.0.iter().filter(|(_, entries)| entries.len() > MAX_LISTED_ENTRIES) {
            text.extend(["# RMQ045: ", reason.message().trim_end_matches(" {}"), "\n"]);
            text.extend(entries.iter().flat_map(|entry| ["#   ", entry, "\n"]));
        }
        text
    }
}

fn build_warning(reason: Reason, entries: &BTreeSet<String>) -> Diagnostic {
    let warning = |list| Diagnostic::warning(code::NOT_IMPORTED, Message::new(reason.message(), vec![list]));
    let join_first = |count| entries.iter().take(count).map(String::as_str).collect::<Vec<_>>().join(", ");
    if entries.len() <= MAX_LISTED_ENTRIES {
        return warning(MessageArg::Text(join_first(MAX_LISTED_ENTRIES))).help(reason.help());
    }
    let list = msg!("{} and {} more", join_first(MAX_EXAMPLES), entries.len() - MAX_EXAMPLES);
    warning(MessageArg::Sentence(list))
        .note(msg!("the full list is in a comment at the end of the generated values"))
        .help(reason.help())
}

/// Escapes and truncates a text, so that it fits on one line of a YAML comment and between backticks.
fn escape_and_truncate(text: &str) -> String {
    let mut line = String::new();
    for ch in text.chars().take(MAX_TEXT_CHARS) {
        match ch {
            '`' => line.push('\''),
            '"' | '\'' | '\\' => line.push(ch),
            _ => line.extend(ch.escape_debug()),
        }
    }
    if text.chars().nth(MAX_TEXT_CHARS).is_some() { line + "…" } else { line }
}

/// Truncates a text after its first word. In a malformed ACL file, the rest may be a password.
pub(super) fn first_word(text: &str) -> String {
    match text.trim_start().split_once(|ch: char| ch.is_whitespace() || ":=,;：，".contains(ch)) {
        Some((word, _)) => format!("{word}…"),
        None => text.to_owned(),
    }
}
