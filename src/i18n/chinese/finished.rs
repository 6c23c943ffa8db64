//! Finished English texts of others, such as clap: of these, patterns tell what stands in the gaps.

use super::{TABLES, filled, pairs};

/// How deep sentences are put into each other; text of users must not lead further.
const DEPTH: usize = 4;

/// Returns a sentence in Chinese, when it is known.
pub fn sentence(english: &str) -> Option<String> {
    // Reports join what they say about the lines of a config file.
    let notes = english.split(", line ").enumerate().map(|(index, note)| match index {
        0 => within(note, DEPTH),
        _ => within(&format!("line {note}"), DEPTH),
    });
    notes.collect::<Option<Vec<_>>>().map(|notes| notes.join("，")).or_else(|| within(english, DEPTH))
}

fn within(english: &str, depth: usize) -> Option<String> {
    let depth = depth.checked_sub(1)?;
    // Of several that fit, the one with the most words of its own is meant.
    let fitting = TABLES
        .into_iter()
        .flat_map(pairs)
        .filter_map(|(pattern, chinese)| Some((pattern.len(), chinese, gaps(pattern, english)?)));
    let (_, chinese, gaps) = fitting.max_by_key(|(length, ..)| *length)?;
    Some(filled(chinese, &gaps, |gap| within(gap, depth)))
}

/// Returns what stands in the gaps of the pattern, when the text fits it.
fn gaps<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut pieces = pattern.split("{}");
    let mut rest = text.strip_prefix(pieces.next()?)?;
    let mut gaps = Vec::new();
    let mut pieces = pieces.peekable();
    while let Some(piece) = pieces.next() {
        let is_last = pieces.peek().is_none();
        let (gap, after) = if is_last { (rest.strip_suffix(piece)?, "") } else { rest.split_once(piece)? };
        gaps.push(gap);
        rest = after;
    }
    rest.is_empty().then_some(gaps)
}
