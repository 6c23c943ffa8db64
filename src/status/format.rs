//! Formats the names, durations and sizes in findings.

use crate::diagnostic::{Message, msg};
use crate::k8s::size::{Scaled, scale};

/// The number of characters at which a string from a snapshot is cut. RocketMQ allows 255 for a consumer group.
const MAX_TEXT_CHARS: usize = 255;

/// The number of names that a message lists.
const MAX_LISTED_NAMES: usize = 3;

/// Prepares a string from a snapshot for use between backticks: limits its length, and replaces backticks and control
/// characters.
pub(crate) fn printable(text: &str) -> String {
    let replace = |character: char| match character {
        '`' => '\'',
        _ if character.is_control() => '?',
        _ => character,
    };
    let mut characters = text.chars().map(replace);
    let mut printable: String = characters.by_ref().take(MAX_TEXT_CHARS).collect();
    if characters.next().is_some() {
        printable.push('…');
    }
    printable
}

/// Lists the first few names in backticks, followed by the number of the others.
pub(crate) fn list<'a>(mut names: impl ExactSizeIterator<Item = &'a str>) -> Message {
    let first = names.by_ref().take(MAX_LISTED_NAMES).map(|name| format!("`{}`", printable(name)));
    let first = first.collect::<Vec<_>>().join(", ");
    if names.len() == 0 { first.into() } else { msg!("{} and {} more", first, names.len()) }
}

/// Formats a duration in one unit, rounded down.
pub(crate) fn duration(seconds: u64) -> Message {
    match seconds {
        0..120 => msg!("{} s", seconds),
        120..7200 => msg!("{} min", seconds / 60),
        _ => msg!("{} h", seconds / 3600),
    }
}

/// Formats a size in the largest binary unit, such as `1.2 GiB`.
pub(super) fn size(bytes: u64) -> String {
    match scale(bytes) {
        None => format!("{bytes} B"),
        Some(Scaled { whole, tenth, unit }) => format!("{whole}.{tenth} {unit}B"),
    }
}
