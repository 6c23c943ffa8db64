//! Handles the Unicode line breaks NEL (U+0085), LS (U+2028) and PS (U+2029). They end a line in Kubernetes (YAML 1.1),
//! but not in the parser that `rmq` uses (YAML 1.2).
//!
//! This module replaces them with line feeds before parsing, so that both parsers see the same structure. Inside a
//! scalar, Kubernetes converts only NEL to a line feed, and keeps LS and PS. This module therefore decodes such scalars
//! itself.

use crate::diagnostic::msg;
use std::ops::Range;

use super::error::ParseError;
use super::event::{self, Event};

/// Returns true if Kubernetes treats the character as a line break.
pub fn is_break(ch: char) -> bool {
    matches!(ch, '\n' | '\r') || is_unicode_break(ch)
}

/// Returns true for NEL, LS and PS, which are line breaks in YAML 1.1 but not in YAML 1.2.
pub(super) fn is_unicode_break(ch: char) -> bool {
    matches!(ch, '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn is_space_or_tab(ch: char) -> bool {
    matches!(ch, ' ' | '\t')
}

/// Fails at the first Unicode line break. In a hand-written file it is invisible and unintended.
pub(super) fn reject_unicode_breaks(text: &str, range: Range<usize>) -> Result<(), ParseError> {
    // Fast path: ASCII text has no Unicode line breaks, so it is replaced with an empty string.
    let non_ascii_text = text.get(range.clone()).filter(|slice| !slice.is_ascii()).unwrap_or_default();
    match non_ascii_text.char_indices().find(|(_, ch)| is_unicode_break(*ch)) {
        Some((offset, ch)) => Err(unicode_break_error(ch, range.start + offset)),
        None => Ok(()),
    }
}

pub(super) fn unicode_break_error(ch: char, offset: usize) -> ParseError {
    let code_point = u32::from(ch);
    let message = msg!(
        "invisible character U+{} is a line break in Kubernetes, but not in other YAML parsers",
        format!("{:04X}", code_point)
    );
    ParseError::new(
        offset..offset + ch.len_utf8(),
        message,
        "remove the character, or escape it in a double-quoted string",
    )
}

/// Replaces Unicode line breaks with line feeds, padded with spaces to preserve byte offsets.
pub(super) fn replace_unicode_breaks(text: &str) -> String {
    text.replace('\u{85}', " \n").replace(['\u{2028}', '\u{2029}'], "  \n")
}

/// Decodes a scalar as Kubernetes does. Returns `None` for a block scalar with an explicit indentation indicator.
pub(super) fn decode_scalar(raw: &str) -> Option<String> {
    let raw = &raw.replace("\r\n", "\n");
    let strip_quotes = |quote: char| raw.strip_prefix(quote)?.strip_suffix(quote);
    // Only a double-quoted scalar has escape sequences, so only that arm passes `true` to `fold_lines`.
    match raw.chars().next() {
        Some('|' | '>') => decode_block_scalar(raw),
        Some('\'') => Some(fold_lines(strip_quotes('\'')?, false).replace("''", "'")),
        Some('"') => unescape(&format!("\"{}\"", fold_lines(strip_quotes('"')?, true))),
        _ => Some(fold_lines(raw, false)),
    }
}

/// Folds the lines of a flow scalar: whitespace around line breaks is dropped, and a single line feed becomes a space.
/// `has_escapes` is true for a double-quoted scalar, in which a backslash starts an escape sequence.
fn fold_lines(raw: &str, has_escapes: bool) -> String {
    let ends_with_escape = |line: &str| has_escapes && (line.len() - line.trim_end_matches('\\').len()) % 2 == 1;
    let (mut out, mut rest) = (String::with_capacity(raw.len()), raw);
    while let Some((line, tail)) = rest.find(is_break).and_then(|end| rest.split_at_checked(end)) {
        let next = tail.trim_start_matches(|ch| is_break(ch) || is_space_or_tab(ch));
        let whitespace = tail.strip_suffix(next).unwrap_or_default();
        let breaks: String = whitespace.chars().filter(|ch| is_break(*ch)).map(normalize_break).collect();
        let text = line.trim_end_matches(is_space_or_tab);
        let (text, breaks) = match breaks.strip_prefix('\n') {
            // A trailing backslash escapes the first line break, so both are dropped.
            _ if ends_with_escape(line) => (line.strip_suffix('\\').unwrap_or(line), skip_first_char(&breaks)),
            // One line feed becomes a space. Of several, the first is dropped. A leading LS or PS is kept.
            Some("") => (text, " "),
            Some(remaining) => (text, remaining),
            None => (text, breaks.as_str()),
        };
        out.push_str(text);
        // Restore the whitespace that was trimmed after a backslash: it is part of the escape sequence.
        out.push_str(if ends_with_escape(text) { " " } else { "" });
        out.push_str(&if has_escapes { escape_breaks(breaks) } else { breaks.to_owned() });
        rest = next;
    }
    out + rest
}

fn skip_first_char(text: &str) -> &str {
    let mut rest = text.chars();
    rest.next();
    rest.as_str()
}

/// Writes line feeds, LS and PS as the escape sequences of a double-quoted scalar.
fn escape_breaks(breaks: &str) -> String {
    breaks.replace('\n', "\\n").replace('\u{2028}', "\\L").replace('\u{2029}', "\\P")
}

/// Returns the character that a line break becomes inside a scalar.
fn normalize_break(ch: char) -> char {
    if matches!(ch, '\u{2028}' | '\u{2029}') { ch } else { '\n' }
}

/// Decodes a quoted scalar with the YAML parser. Returns `None` if parsing fails.
fn unescape(quoted: &str) -> Option<String> {
    let mut decoded = None;
    let sink = |item: event::SpannedEvent<'_>| {
        if let Event::Scalar { text, .. } = item.event {
            decoded = Some(text.into_owned());
        }
        Ok(())
    };
    event::read(quoted, 0..quoted.len(), sink).ok()?;
    decoded
}

/// Decodes a literal (`|`) or folded (`>`) block scalar, including its header line. Returns `None` if the header has an
/// explicit indentation indicator, such as `|2`.
fn decode_block_scalar(raw: &str) -> Option<String> {
    let (header, body) = raw.split_at_checked(raw.find(is_break)?)?;
    let indicators = header.split(is_space_or_tab).next()?;
    if indicators.contains(|ch: char| ch.is_ascii_digit()) {
        return None;
    }
    let lines = || {
        skip_first_char(body).split_inclusive(is_break).map(|line| line.split_at(line.trim_end_matches(is_break).len()))
    };
    let leading_spaces = |line: &str| line.len() - line.trim_start_matches(' ').len();
    // The first line that is not blank determines the indentation of the block.
    let indent = lines()
        .find(|(line, _)| leading_spaces(line) < line.len())
        .map_or(usize::MAX, |(line, _)| leading_spaces(line));
    let mut out = String::new();
    // The line break after the previous text line, and the line breaks of the blank lines since then.
    let (mut last_break, mut blank_lines) = (String::new(), String::new());
    let mut was_indented = false;
    for (line, line_break) in lines() {
        let text = line.get(leading_spaces(line).min(indent)..)?;
        let line_break: String = line_break.chars().map(normalize_break).collect();
        if text.is_empty() {
            blank_lines.push_str(&line_break);
            continue;
        }
        let is_indented = text.starts_with(is_space_or_tab);
        // With `>`, a line feed between two unindented lines becomes a space, or is dropped if blank lines follow it.
        let is_folded = indicators.starts_with('>') && last_break == "\n" && !was_indented && !is_indented;
        out.push_str(match (is_folded, blank_lines.as_str()) {
            (true, "") => " ",
            (true, _) => "",
            (false, _) => &last_break,
        });
        out.push_str(&blank_lines);
        out.push_str(text);
        (last_break, was_indented) = (line_break, is_indented);
        blank_lines.clear();
    }
    // Apply the chomping indicator: `-` strips the final line breaks, `+` keeps all, and the default keeps one.
    Some(match indicators.chars().last() {
        Some('-') => out,
        Some('+') => out + &last_break + &blank_lines,
        _ => out + &last_break,
    })
}
