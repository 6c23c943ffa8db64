//! What `rmq` says in Chinese: the tables have the English words of the code, and below them what a Chinese operator would
//! say. sentences.txt is for findings, which the page shows as well; program.txt for help and reports, which it does not;
//! plan.txt for `rmq plan`, import.txt for `rmq import`, rules.txt for lint rules.
//!
//! `{}` stands for whatever the code puts there, in both languages in the same order unless it has a number.

mod codes;
mod finished;

use std::sync::LazyLock;

use crate::diagnostic::{Diagnostic, Diagnostics, Gap, Sentence};
pub use codes::meaning;
pub use finished::sentence;

const TABLES: [&str; 5] = [
    include_str!("sentences.txt"),
    include_str!("program.txt"),
    include_str!("plan.txt"),
    include_str!("import.txt"),
    include_str!("rules.txt"),
];

/// What only joins others: any text would fit these as a pattern.
const JOINTS: &str = include_str!("joints.txt");

/// Each English sentence with the Chinese one, by the English.
static SENTENCES: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let mut sentences: Vec<_> = TABLES.into_iter().chain([JOINTS]).flat_map(pairs).collect();
    sentences.sort_unstable();
    sentences
});

/// Returns the findings with every sentence that is known in Chinese.
pub fn findings(found: &Diagnostics) -> Diagnostics {
    found.iter().cloned().map(finding).collect()
}

fn finding(mut found: Diagnostic) -> Diagnostic {
    let said = std::mem::take(&mut found.said);
    let texts = std::iter::once(&mut found.message).chain(&mut found.notes).chain(&mut found.help);
    for text in texts.chain(found.labels.iter_mut().map(|label| &mut label.text)) {
        let sentence = said.iter().find(|sentence| sentence.as_str() == text.as_str());
        // A finding that somebody made of a finished text has no gaps.
        if let Some(chinese) = sentence.and_then(said_in_chinese).or_else(|| finished::sentence(text)) {
            *text = chinese;
        }
    }
    found
}

/// Returns a sentence in Chinese, when it is known. What stands in its gaps stays, unless it is a sentence or a word of ours.
pub fn said_in_chinese(sentence: &Sentence) -> Option<String> {
    let gaps = sentence.gaps().iter().map(|gap| match gap {
        Gap::Sentence(inner) => said_in_chinese(inner).unwrap_or_else(|| inner.to_string()),
        Gap::Text(text) => text.clone(),
    });
    let gaps: Vec<String> = gaps.collect();
    Some(filled(known(sentence.template())?, &gaps, |gap| known(gap).map(str::to_owned)))
}

fn known(english: &str) -> Option<&'static str> {
    let place = SENTENCES.binary_search_by(|(known, _)| (*known).cmp(english)).ok()?;
    SENTENCES.get(place).map(|(_, chinese)| *chinese)
}

/// Puts what stood in the gaps into those of the Chinese sentence; `say` knows the words of ours among it.
fn filled(chinese: &str, gaps: &[impl AsRef<str>], say: impl Fn(&str) -> Option<String>) -> String {
    let (mut text, mut rest, mut next) = (Spaced::default(), chinese, 0);
    while let Some((before, after)) = rest.split_once('{') {
        text.push(before);
        let number = after.split_once('}').filter(|(number, _)| number.chars().all(|letter| letter.is_ascii_digit()));
        let Some((number, behind)) = number else {
            // A brace that belongs to the sentence.
            text.push("{");
            rest = after;
            continue;
        };
        let place = number.parse().unwrap_or(next);
        next += usize::from(number.is_empty());
        let gap = gaps.get(place).map_or("", AsRef::as_ref);
        // Between backticks is what the user has written.
        let said = if text.is_in_code() { None } else { say(gap) };
        text.push(said.as_deref().unwrap_or(gap));
        rest = behind;
    }
    text.push(rest);
    text.0
}

/// A text with a blank wherever Chinese meets Latin letters or code.
#[derive(Default)]
struct Spaced(String);

impl Spaced {
    fn push(&mut self, piece: &str) {
        let is_latin = |letter: char| letter.is_ascii_alphanumeric() || letter == '`';
        let meet = self.0.ends_with(is_ideograph) && piece.starts_with(is_latin)
            || self.0.ends_with(is_latin) && piece.starts_with(is_ideograph);
        if meet && !self.is_in_code() {
            self.0.push(' ');
        }
        self.0.push_str(piece);
    }

    fn is_in_code(&self) -> bool {
        self.0.matches('`').count() % 2 == 1
    }
}

fn is_ideograph(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// Returns each English sentence of a table with the Chinese one.
fn pairs(table: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let mut lines = table.lines().filter(|line| !line.is_empty());
    std::iter::from_fn(move || Some((lines.next()?, lines.next()?)))
}
