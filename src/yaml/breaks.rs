//! The line breaks of Unicode: Kubernetes' reader follows YAML 1.1 and ends a line at them, the parser does not.
//!
//! The parser is shown line feeds in their place, and finds the structure that Kubernetes finds. Inside of a text only
//! NEL is a line feed; LS and PS stay in it, so a text that holds one is read here.

use crate::diagnostic::say;
use std::ops::Range;

use super::event::{self, Event};
use super::fault::Fault;

/// Returns true for every character that ends a line for Kubernetes.
pub fn is_break(found: char) -> bool {
    matches!(found, '\n' | '\r') || is_odd(found)
}

/// Returns true for those that end a line for Kubernetes alone.
pub(super) fn is_odd(found: char) -> bool {
    matches!(found, '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn is_blank(found: char) -> bool {
    matches!(found, ' ' | '\t')
}

/// Refuses the first line break of Unicode: in a text written by hand it is invisible, and no line break is meant.
pub(super) fn refuse(text: &str, range: Range<usize>) -> Result<(), Fault> {
    let part = text.get(range.clone()).filter(|part| !part.is_ascii()).unwrap_or_default();
    match part.char_indices().find(|(_, found)| is_odd(*found)) {
        Some((offset, found)) => Err(fault(found, range.start + offset)),
        None => Ok(()),
    }
}

pub(super) fn fault(found: char, place: usize) -> Fault {
    let code = u32::from(found);
    let message = say!(
        "the invisible character U+{} is a line break to Kubernetes, but not to other readers",
        format!("{:04X}", code)
    );
    Fault::new(place..place + found.len_utf8(), message, "write it as an escape in double quotes, or remove it")
}

/// Replaces the line breaks of Unicode by line feeds, padded so that no other byte moves.
pub(super) fn as_line_feeds(text: &str) -> String {
    text.replace('\u{85}', " \n").replace(['\u{2028}', '\u{2029}'], "  \n")
}

/// Returns what Kubernetes reads in a scalar; nothing for a block that gives its indentation as a number.
pub(super) fn scalar(written: &str) -> Option<String> {
    let written = &written.replace("\r\n", "\n");
    let inside = |quote: char| written.strip_prefix(quote)?.strip_suffix(quote);
    match written.chars().next() {
        Some('|' | '>') => block(written),
        Some('\'') => Some(join(inside('\'')?, false).replace("''", "'")),
        Some('"') => unescaped(&format!("\"{}\"", join(inside('"')?, true))),
        _ => Some(join(written, false)),
    }
}

/// Joins the lines of a text that is no block: blanks around breaks go, and one line feed alone becomes a blank.
fn join(written: &str, has_escapes: bool) -> String {
    let is_escape = |line: &str| has_escapes && (line.len() - line.trim_end_matches('\\').len()) % 2 == 1;
    let (mut out, mut rest) = (String::with_capacity(written.len()), written);
    while let Some((line, behind)) = rest.find(is_break).and_then(|end| rest.split_at_checked(end)) {
        let next = behind.trim_start_matches(|found| is_break(found) || is_blank(found));
        let gap = behind.strip_suffix(next).unwrap_or_default();
        let breaks: String = gap.chars().filter(|found| is_break(*found)).map(kept).collect();
        let text = line.trim_end_matches(is_blank);
        let (text, breaks) = match breaks.strip_prefix('\n') {
            _ if is_escape(line) => (line.strip_suffix('\\').unwrap_or(line), behind_first(&breaks)),
            Some("") => (text, " "),
            Some(others) => (text, others),
            None => (text, breaks.as_str()),
        };
        out.push_str(text);
        // The blank behind a backslash belongs to it.
        out.push_str(if is_escape(text) { " " } else { "" });
        out.push_str(&if has_escapes { escaped(breaks) } else { breaks.to_owned() });
        rest = next;
    }
    out + rest
}

fn behind_first(text: &str) -> &str {
    let mut rest = text.chars();
    rest.next();
    rest.as_str()
}

fn escaped(breaks: &str) -> String {
    breaks.replace('\n', "\\n").replace('\u{2028}', "\\L").replace('\u{2029}', "\\P")
}

/// Returns what stands in a text for a break.
fn kept(found: char) -> char {
    if matches!(found, '\u{2028}' | '\u{2029}') { found } else { '\n' }
}

fn unescaped(quoted: &str) -> Option<String> {
    let mut read = None;
    let sink = |item: event::Item<'_>| {
        if let Event::Scalar { text, .. } = item.event {
            read = Some(text.into_owned());
        }
        Ok(())
    };
    event::read(quoted, 0..quoted.len(), sink).ok()?;
    read
}

fn block(written: &str) -> Option<String> {
    let (header, body) = written.split_at_checked(written.find(is_break)?)?;
    let marks = header.split(is_blank).next()?;
    if marks.contains(|found: char| found.is_ascii_digit()) {
        return None;
    }
    let lines = || {
        behind_first(body).split_inclusive(is_break).map(|line| line.split_at(line.trim_end_matches(is_break).len()))
    };
    let blanks = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let indent = lines().find(|(line, _)| blanks(line) < line.len()).map_or(usize::MAX, |(line, _)| blanks(line));
    let (mut out, mut last, mut empty, mut was_indented) = (String::new(), String::new(), String::new(), false);
    for (line, end) in lines() {
        let text = line.get(blanks(line).min(indent)..)?;
        let end: String = end.chars().map(kept).collect();
        if text.is_empty() {
            empty.push_str(&end);
            continue;
        }
        let is_indented = text.starts_with(is_blank);
        let is_folded = marks.starts_with('>') && last == "\n" && !was_indented && !is_indented;
        out.push_str(match (is_folded, empty.as_str()) {
            (true, "") => " ",
            (true, _) => "",
            (false, _) => &last,
        });
        out.push_str(&empty);
        out.push_str(text);
        (last, was_indented) = (end, is_indented);
        empty.clear();
    }
    Some(match marks.chars().last() {
        Some('-') => out,
        Some('+') => out + &last + &empty,
        _ => out + &last,
    })
}
