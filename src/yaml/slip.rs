//! Typing mistakes in YAML: look-alike characters such as `：`, invisible ones, and missing spaces.
//!
//! YAML takes them for text, and fails further down or not at all. **Invariant:** nothing is refused for one of them alone,
//! because any may stand in a text.

use super::fault::{Fault, character_at};
use crate::diagnostic::source::{Location, Span};
use crate::diagnostic::{Diagnostic, say};

const COLON: &str = "put a space behind the colon: `key: value`";
const DASH: &str = "begin each item with `- `, a dash and a space";

/// Stands for a character that should not be there at all.
const NOTHING: char = '\0';

/// Returns the ASCII character in whose place this one stands.
fn meant(found: char) -> Option<char> {
    Some(match found {
        '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => ' ',
        '\u{ad}'
        | '\u{180e}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}'
        | '\u{feff}' => NOTHING,
        '“' | '”' | '„' | '‟' | '«' | '»' => '"',
        '‘' | '’' | '‚' | '‛' => '\'',
        '‐'..='―' | '−' => '-',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(found) - 0xfee0)?,
        _ => return None,
    })
}

/// Returns true for characters that look like a space or like nothing.
pub(crate) fn is_invisible(found: char) -> bool {
    matches!(meant(found), Some(NOTHING | ' '))
}

/// Returns the value that was meant: look-alikes become ASCII, and a comment, quotes and blanks around it go.
pub(crate) fn corrected(text: &str) -> String {
    let typed: String =
        text.chars().map(|found| meant(found).unwrap_or(found)).filter(|typed| *typed != NOTHING).collect();
    let value = typed.split(" #").next().unwrap_or_default();
    value.trim().trim_matches(['"', '\'']).trim().to_owned()
}

/// Returns true for all characters that stand in the place of others.
pub(crate) fn is_odd(found: char) -> bool {
    meant(found).is_some()
}

/// Rewrites a finding so that it names the first look-alike or invisible character at its place, if there is one.
pub(crate) fn named(found: &Diagnostic, text: &str) -> Option<Diagnostic> {
    let Location { source, span } = found.location?;
    let Fault { range, message, help, .. } = first(text.get(span.range())?, |_, _| true)?.moved(span.range().start);
    let span = Span::new(range.start, range.end);
    Some(found.clone().say_instead(*message).at(Location { source, span }).help(help))
}

/// Returns the first look-alike character that is wrong; `is_wrong` gets the text before it and the character meant.
fn first(text: &str, is_wrong: impl Fn(&str, char) -> bool) -> Option<Fault> {
    let (offset, found, meant) = text.char_indices().find_map(|(offset, found)| {
        let meant = meant(found)?;
        is_wrong(text.get(..offset)?, meant).then_some((offset, found, meant))
    })?;
    let code = u32::from(found);
    let (message, help) = match meant {
        NOTHING => (say!("an invisible character, U+{}, stands here", format!("{:04X}", code)), "remove it"),
        ' ' => (
            say!("an invisible character, U+{}, stands in the place of a space", format!("{:04X}", code)),
            "type an ordinary space instead; at the end of a line, remove it",
        ),
        ':' => (say!("`{}` is not the colon of YAML", found), "type `: `, a colon and a space"),
        _ => (
            say!("`{}` (U+{}) stands in the place of `{}`", found, format!("{:04X}", code), meant),
            "type it again with the keyboard switched to English",
        ),
    };
    Some(Fault::new(offset..offset + found.len_utf8(), message, help))
}

/// Returns what to do about a blank that is missing in a text that was meant as more than one value.
pub(crate) fn advice(text: &str) -> Option<&'static str> {
    let is_item = |line: &str| line.strip_prefix('-').is_some_and(|item| item.starts_with(char::is_alphanumeric));
    if text.lines().any(|line| is_item(line.trim_start())) {
        Some(DASH)
    } else if text.contains(':') {
        Some(COLON)
    } else {
        None
    }
}

/// Lines that belong to other programs: how they begin, what they are, and what to do.
const FOREIGN: [(&str, &str, &str); 5] = [
    (
        "```",
        "this line is no YAML: it marks the ends of an example in a chat or on a page",
        "remove the lines with three backticks",
    ),
    ("<<<<<<<", CONFLICT, CHOOSE),
    ("=======", CONFLICT, CHOOSE),
    (">>>>>>>", CONFLICT, CHOOSE),
    ("//", "this is no comment in YAML", "begin comments with `#`"),
];
const CONFLICT: &str = "Git left a conflict here";
const CHOOSE: &str = "keep one of the two versions, and remove the lines with `<<<<<<<`, `=======` and `>>>>>>>`";

/// Returns what was typed wrong in the line where reading failed, or in the one above it: the parser often notices a
/// mistake one line late. `is_about_keys` is true when no key was found, or one too many.
pub(super) fn around(text: &str, place: usize, is_about_keys: bool) -> Option<Fault> {
    let end = text.get(place..)?.find('\n').map_or(text.len(), |end| place + end);
    let mut start = end + 1;
    let lines = text.get(..end)?.rsplit('\n').map(|line| {
        start -= line.len() + 1;
        (start, line.split(" #").next().unwrap_or_default())
    });
    let mut lines = lines.filter(|(_, line)| !line.trim().is_empty() && !line.trim_start().starts_with('#')).take(2);
    let (start, line) = lines.next()?;
    let read = line.get(..character_at(text, place).end - start).unwrap_or(line);
    let here = foreign(line).or_else(|| first(read, is_structure)).or_else(|| is_about_keys.then(|| dash(line))?);
    if let Some(here) = here {
        return Some(here.moved(start));
    }
    let (start, line) = lines.next()?;
    let is_wrong = |before: &str, meant| {
        let is_end = matches!(meant, ']' | '}') && before.contains(['[', '{']);
        is_end || (!has_key(line) && is_structure(before, meant))
    };
    let blank = || is_about_keys.then(|| dash(line).or_else(|| colon(line)))?;
    // After a `//` comment at the top of JSON, the parser fails at the first key.
    let top = || foreign(text.lines().next()?).filter(|_| line.trim() == "{");
    top().or_else(|| Some(foreign(line).or_else(|| first(line, is_wrong)).or_else(blank)?.moved(start)))
}

/// Finds a typographic quote in the line where an unclosed quoted text begins.
pub(super) fn end_of_quote(text: &str, place: usize) -> Option<Fault> {
    let line = text.get(place..)?.lines().next()?;
    Some(first(line, |_, meant| matches!(meant, '"' | '\''))?.moved(place))
}

fn foreign(line: &str) -> Option<Fault> {
    let start = line.len() - line.trim_start().len();
    let (mark, message, help) = FOREIGN.into_iter().find(|(mark, ..)| line.trim_start().starts_with(mark))?;
    Some(Fault::new(start..start + mark.len(), message, help))
}

fn has_key(line: &str) -> bool {
    line.contains(": ") || line.trim_end().ends_with(':')
}

/// Returns the dash of an item that no space stands behind.
fn dash(line: &str) -> Option<Fault> {
    let start = line.len() - line.trim_start().len();
    (advice(line) == Some(DASH)).then(|| Fault::new(start..start + 1, "no space stands behind this dash", DASH))
}

/// Returns what is missing in a line that was meant to hold a key.
fn colon(line: &str) -> Option<Fault> {
    let code = line.trim_end();
    if has_key(code) || code.trim_start().contains(['-', ' ']) {
        return None;
    }
    let (at, message, help) = match code.find(':') {
        Some(colon) => (colon, "no space stands behind this colon", COLON),
        None => (code.len().checked_sub(1)?, "no colon stands behind this key", "put `: ` behind it"),
    };
    Some(Fault::new(character_at(code, at), message, help))
}

/// Returns true where YAML reads the character that is meant as more than text.
fn is_structure(before: &str, meant: char) -> bool {
    let gap = before.trim_end_matches(|found| is_invisible(found) || found == ' ');
    let is_first = gap.is_empty() || gap.ends_with([':', '[', '{', ',']) || gap.trim_start() == "-";
    match meant {
        NOTHING | ' ' | '"' | '\'' | '-' | '#' => is_first,
        ':' => !before.contains(": "),
        ',' | '[' | ']' | '{' | '}' => is_first || before.contains(['[', '{']),
        _ => false,
    }
}
