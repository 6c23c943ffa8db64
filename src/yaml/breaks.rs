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
pub(crate) fn is_break(ch: char) -> bool {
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
    let document = text.get(range.clone()).unwrap_or_default();
    // Fast path: ASCII text has no Unicode line breaks.
    if document.is_ascii() {
        return Ok(());
    }
    match document.char_indices().find(|(_, ch)| is_unicode_break(*ch)) {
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
    match raw.chars().next() {
        Some('|' | '>') => decode_block_scalar(raw),
        Some('\'') => {
            let body = raw.strip_prefix('\'')?.strip_suffix('\'')?;
            Some(fold_lines(body, /* has_escapes */ false).replace("''", "'"))
        }
        Some('"') => {
            let body = raw.strip_prefix('"')?.strip_suffix('"')?;
            let folded = fold_lines(body, /* has_escapes */ true);
            unescape(&format!("\"{folded}\""))
        }
        _ => Some(fold_lines(raw, /* has_escapes */ false)),
    }
}

/// Folds the lines of a flow scalar: whitespace around line breaks is dropped, and a single line feed becomes a space.
/// `has_escapes` is true for a double-quoted scalar, in which a backslash starts an escape sequence.
fn fold_lines(raw: &str, has_escapes: bool) -> String {
    let ends_with_escape = |line: &str| has_escapes && ends_with_unescaped_backslash(line);
    let mut out = String::with_capacity(raw.len());
    let mut rest = raw;
    while let Some(line_end) = rest.find(is_break) {
        let (line, after_line) = rest.split_at_checked(line_end).unwrap_or_default();
        rest = after_line.trim_start_matches(|ch| is_break(ch) || is_space_or_tab(ch));
        let whitespace = after_line.strip_suffix(rest).unwrap_or_default();
        let breaks: String = whitespace.chars().filter(|ch| is_break(*ch)).map(normalize_break).collect();
        let (text, separator) = if ends_with_escape(line) {
            // A trailing backslash escapes the first line break, so both are dropped.
            (line.strip_suffix('\\').unwrap_or(line), skip_first_char(&breaks))
        } else {
            (line.trim_end_matches(is_space_or_tab), fold_breaks(&breaks))
        };
        out.push_str(text);
        if ends_with_escape(text) {
            // Restore the whitespace that was trimmed after a backslash: it is part of the escape sequence.
            out.push(' ');
        }
        if has_escapes {
            out.push_str(&escape_breaks(separator));
        } else {
            out.push_str(separator);
        }
    }
    out + rest
}

/// Folds consecutive line breaks. One line feed becomes a space. Of several breaks, a leading line feed is dropped,
/// but a leading LS (U+2028) or PS (U+2029) is kept.
fn fold_breaks(breaks: &str) -> &str {
    if breaks == "\n" { " " } else { breaks.strip_prefix('\n').unwrap_or(breaks) }
}

fn ends_with_unescaped_backslash(line: &str) -> bool {
    let trailing_backslashes = line.len() - line.trim_end_matches('\\').len();
    trailing_backslashes % 2 == 1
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

/// Returns the character that a line break becomes inside a scalar. LS (U+2028) and PS (U+2029) are kept; every other
/// line break becomes a line feed.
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
    let header_end = raw.find(is_break)?;
    let (header, after_header) = raw.split_at_checked(header_end)?;
    let indicators = header.split(is_space_or_tab).next()?;
    if indicators.contains(|ch: char| ch.is_ascii_digit()) {
        return None;
    }
    let body = skip_first_char(after_header);
    let indent = block_indent(body);
    let mut out = String::new();
    // The line break after the previous text line, and the line breaks of the blank lines since then.
    let (mut last_break, mut blank_lines) = (String::new(), String::new());
    let mut was_indented = false;
    for (line, line_break) in lines_and_breaks(body) {
        let text = line.get(count_leading_spaces(line).min(indent)..)?;
        let line_break: String = line_break.chars().map(normalize_break).collect();
        if text.is_empty() {
            blank_lines.push_str(&line_break);
            continue;
        }
        let is_indented = text.starts_with(is_space_or_tab);
        // With `>`, a line feed between two unindented lines becomes a space, or is dropped if blank lines follow it.
        let is_folded = indicators.starts_with('>') && last_break == "\n" && !was_indented && !is_indented;
        if !is_folded {
            out.push_str(&last_break);
        } else if blank_lines.is_empty() {
            out.push(' ');
        }
        out.push_str(&blank_lines);
        out.push_str(text);
        last_break = line_break;
        was_indented = is_indented;
        blank_lines.clear();
    }
    // Apply the chomping indicator: `-` strips the final line breaks, `+` keeps all, and the default keeps one.
    Some(match indicators.chars().last() {
        Some('-') => out,
        Some('+') => out + &last_break + &blank_lines,
        _ => out + &last_break,
    })
}

/// Splits a text into (line, line break after it) pairs. The last line break may be empty.
fn lines_and_breaks(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split_inclusive(is_break).map(|line| line.split_at(line.trim_end_matches(is_break).len()))
}

/// Returns the indentation of the first line that is not blank, or `usize::MAX` if all lines are blank.
fn block_indent(body: &str) -> usize {
    let first_text_line = lines_and_breaks(body).find(|(line, _)| count_leading_spaces(line) < line.len());
    first_text_line.map_or(usize::MAX, |(line, _)| count_leading_spaces(line))
}

fn count_leading_spaces(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}
