//! Finds a code by any spelling of its number or its rule name.

use super::CODES;
use crate::analysis::lint::checks;
use crate::diagnostic::{Code, code, nearest};

fn all() -> impl Iterator<Item = Code> {
    let inputs = code::INPUT_CODES.iter().chain(code::MANIFEST_CODES).map(|(code, _)| *code);
    inputs.chain(checks::ALL.iter().map(|check| check.code)).chain(CODES.iter().copied())
}

/// Accepts `RMQ510`, `rmq-510`, `510`, `error[RMQ510]`, `loopback-address` and `LOOPBACK_ADDRESS`.
pub(crate) fn find_code(word: &str) -> Option<Code> {
    let word = normalised(word);
    let number = word.trim_start_matches("rmq").trim_start_matches('-').parse::<u16>().ok();
    all().find(|code| Some(code.number) == number || code.name == word)
}

/// Returns the rule name that a word is probably a misspelling of.
pub(crate) fn nearest_name(word: &str) -> Option<&'static str> {
    nearest(&normalised(word), all().map(|code| code.name))
}

fn normalised(word: &str) -> String {
    let word = word.rsplit('[').next().unwrap_or_default();
    word.trim_matches(|edge: char| !edge.is_alphanumeric()).to_lowercase().replace(['_', ' '], "-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_finds_the_code() {
        for word in ["RMQ510", "rmq510", "510", "RMQ-510", "RMQ0510", "error[RMQ510]:", "Loopback_Address"] {
            assert_eq!(find_code(word).map(|code| code.number), Some(510), "{word}");
        }
        for word in ["", "RMQ", "RMQ9999", "RMQ51", "loopback"] {
            assert_eq!(find_code(word), None, "{word}");
        }
    }

    #[test]
    fn every_name_identifies_one_code() {
        for code in all() {
            assert_eq!(find_code(code.name), Some(code));
        }
    }
}
