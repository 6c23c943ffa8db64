//! Warnings about what is not imported: one for each reason, with the names that it concerns.

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, Diagnostics, Gap, Sentence, code, say};

/// A warning lists at most this many names.
const TOLD: usize = 5;

/// What is said: a sentence with a last gap for the names, what stands in the gaps before it, and the way out.
type Remark = (&'static str, Vec<String>, &'static str);

/// Remarks, each with the names that it is about.
#[derive(Default)]
pub(super) struct Remarks(BTreeMap<Remark, Vec<String>>);

impl Remarks {
    /// Notes that something holds for a name.
    pub(super) fn add(&mut self, sentence: &'static str, help: &'static str, name: &str) {
        self.add_with(sentence, Vec::new(), help, name);
    }

    /// Does the same for a sentence with more gaps.
    pub(super) fn add_with(&mut self, sentence: &'static str, gaps: Vec<String>, help: &'static str, name: &str) {
        self.0.entry((sentence, gaps, help)).or_default().push(name.to_owned());
    }

    pub(super) fn findings(self) -> Diagnostics {
        let finding = |((sentence, gaps, help), names): (Remark, Vec<String>)| {
            let gaps = gaps.into_iter().map(Gap::Text).chain([Gap::Sentence(list(&names))]);
            Diagnostic::warning(code::NOT_IMPORTED, Sentence::new(sentence, gaps.collect())).help(help)
        };
        self.0.into_iter().map(finding).collect()
    }
}

fn list(names: &[String]) -> Sentence {
    let told: Vec<String> = names.iter().take(TOLD).map(|name| format!("`{name}`")).collect();
    match names.len().saturating_sub(TOLD) {
        0 => told.join(", ").into(),
        more => say!("{} and {} more", told.join(", "), more),
    }
}
