//! Detects typos in YAML: look-alike characters such as `：`, invisible characters, and missing spaces.
//!
//! YAML treats such typos as ordinary text, so parsing fails later or not at all.
//!
//! **Invariant:** a suspected typo only explains another error. It never causes an error, because all of these
//! characters are valid in a string.

use super::error::{ParseError, character_at};
use crate::diagnostic::source::{Location, Span};
use crate::diagnostic::{Diagnostic, msg};

const COLON_HELP: &str = "add a space after the colon: `key: value`";
const DASH_HELP: &str = "start each item with `- ` (a dash and a space)";

/// A sentinel that `ascii_equivalent` returns for a zero-width character, which should be deleted.
const DELETE_MARKER: char = '\0';

/// Returns the ASCII character that a look-alike character resembles, or `DELETE_MARKER` for a zero-width character.
fn ascii_equivalent(ch: char) -> Option<char> {
    Some(match ch {
        '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => ' ',
        '\u{ad}'
        | '\u{180e}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}'
        | '\u{feff}' => DELETE_MARKER,
        '“' | '”' | '„' | '‟' | '«' | '»' => '"',
        '‘' | '’' | '‚' | '‛' => '\'',
        '‐'..='―' | '−' => '-',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        // Full-width forms have a fixed offset from their ASCII characters.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(ch) - 0xfee0)?,
        _ => return None,
    })
}

/// Returns true for zero-width characters and non-ASCII spaces.
pub(crate) fn is_invisible(ch: char) -> bool {
    matches!(ascii_equivalent(ch), Some(DELETE_MARKER | ' '))
}

/// Returns the intended value: converts look-alikes to ASCII, and strips a comment, quotes and surrounding whitespace.
pub(crate) fn correct_typos(text: &str) -> String {
    let ascii: String =
        text.chars().map(|ch| ascii_equivalent(ch).unwrap_or(ch)).filter(|ch| *ch != DELETE_MARKER).collect();
    let value = ascii.split(" #").next().unwrap_or_default();
    value.trim().trim_matches(['"', '\'']).trim().to_owned()
}

/// Returns true for look-alike and invisible characters.
pub(crate) fn is_lookalike(ch: char) -> bool {
    ascii_equivalent(ch).is_some()
}

/// Rewrites a diagnostic to report the first look-alike or invisible character in its span, if there is one.
pub(crate) fn as_lookalike_diagnostic(diagnostic: &Diagnostic, text: &str) -> Option<Diagnostic> {
    let Location { source, span } = diagnostic.location?;
    let reported_text = text.get(span.range())?;
    let error_in_span = find_lookalike(reported_text, |_, _| true)?;
    let ParseError { range, message, help, .. } = error_in_span.offset_by(span.range().start);
    let lookalike_location = Location { source, span: Span::new(range.start, range.end) };
    Some(diagnostic.clone().with_message(*message).at(lookalike_location).help(help))
}

/// Reports the first look-alike character for which `is_typo` returns true. The arguments of `is_typo` are the
/// preceding text and the intended ASCII character.
fn find_lookalike(text: &str, is_typo: impl Fn(&str, char) -> bool) -> Option<ParseError> {
    for (offset, ch) in text.char_indices() {
        let Some(intended) = ascii_equivalent(ch) else { continue };
        let preceding_text = text.get(..offset).unwrap_or_default();
        if is_typo(preceding_text, intended) {
            return Some(lookalike_error(offset, ch, intended));
        }
    }
    None
}

/// Returns the error for the character `ch` at `offset`, which was typed instead of the ASCII character `intended`.
fn lookalike_error(offset: usize, ch: char, intended: char) -> ParseError {
    let code_point = u32::from(ch);
    let (message, help) = match intended {
        DELETE_MARKER => (msg!("unexpected invisible character U+{}", format!("{:04X}", code_point)), "remove it"),
        ' ' => (
            msg!("found invisible character U+{} instead of a space", format!("{:04X}", code_point)),
            "replace it with an ASCII space; at the end of a line, remove it",
        ),
        ':' => (msg!("`{}` is not an ASCII colon", ch), "replace it with `: ` (a colon and a space)"),
        _ => (
            msg!("found `{}` (U+{}) instead of `{}`", ch, format!("{:04X}", code_point), intended),
            "retype the character with an English keyboard layout",
        ),
    };
    ParseError::new(offset..offset + ch.len_utf8(), message, help)
}

/// Returns help for a string that was probably meant as a list or mapping but lacks a space after `-` or `:`.
pub(crate) fn missing_space_help(text: &str) -> Option<&'static str> {
    let is_item = |line: &str| line.strip_prefix('-').is_some_and(|item| item.starts_with(char::is_alphanumeric));
    if text.lines().any(|line| is_item(line.trim_start())) {
        Some(DASH_HELP)
    } else if text.contains(':') {
        Some(COLON_HELP)
    } else {
        None
    }
}

/// Non-YAML lines that often end up in a file, as (prefix, message, help).
const NON_YAML_LINES: [(&str, &str, &str); 5] = [
    ("```", "this line is a Markdown code fence, not YAML", "remove the lines with three backticks"),
    ("<<<<<<<", CONFLICT_MESSAGE, CONFLICT_HELP),
    ("=======", CONFLICT_MESSAGE, CONFLICT_HELP),
    (">>>>>>>", CONFLICT_MESSAGE, CONFLICT_HELP),
    ("//", "`//` does not start a comment in YAML", "start comments with `#`"),
];
const CONFLICT_MESSAGE: &str = "unresolved Git merge conflict";
const CONFLICT_HELP: &str =
    "keep one of the two versions, and remove the lines with `<<<<<<<`, `=======` and `>>>>>>>`";

/// Looks for a typo in the line where parsing failed and in the previous line, because the parser often fails one line
/// late. `is_key_error` is true if the parser reported a missing or unexpected key.
pub(super) fn find_typo_near(text: &str, position: usize, is_key_error: bool) -> Option<ParseError> {
    let failing_line_end = text.get(position..)?.find('\n').map_or(text.len(), |length| position + length);
    let mut lines = content_lines_backwards(text.get(..failing_line_end)?);

    let (failing_start, failing_line) = lines.next()?;
    let len_up_to_error = character_at(text, position).end - failing_start;
    if let Some(typo) = find_typo_in_failing_line(failing_line, len_up_to_error, is_key_error) {
        return Some(typo.offset_by(failing_start));
    }

    let (previous_start, previous_line) = lines.next()?;
    // If a JSON file starts with a `//` comment, the parser fails only at the first key, so check line 1 too.
    if previous_line.trim() == "{"
        && let Some(typo) = text.lines().next().and_then(detect_non_yaml_line)
    {
        return Some(typo);
    }
    find_typo_in_previous_line(previous_line, is_key_error).map(|typo| typo.offset_by(previous_start))
}

/// Returns the lines of `text` from last to first, each as (start offset, line without its trailing comment).
/// Skips blank lines and comment lines.
fn content_lines_backwards(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut start = text.len() + 1;
    text.rsplit('\n').filter_map(move |line| {
        start -= line.len() + 1;
        let content = line.split(" #").next().unwrap_or_default();
        let is_blank_or_comment = content.trim().is_empty() || content.trim_start().starts_with('#');
        if is_blank_or_comment { None } else { Some((start, content)) }
    })
}

/// Looks for a typo in the line where parsing failed. Look-alikes count only in its first `len_up_to_error` bytes.
fn find_typo_in_failing_line(line: &str, len_up_to_error: usize, is_key_error: bool) -> Option<ParseError> {
    let line_up_to_error = line.get(..len_up_to_error).unwrap_or(line);
    let typo = detect_non_yaml_line(line).or_else(|| find_lookalike(line_up_to_error, would_be_yaml_syntax));
    if typo.is_none() && is_key_error { detect_unspaced_dash(line) } else { typo }
}

/// Looks for a typo that the parser accepted in this line, but that made the next line invalid.
fn find_typo_in_previous_line(line: &str, is_key_error: bool) -> Option<ParseError> {
    let lacks_key = !has_key(line);
    let is_typo = |before: &str, intended: char| {
        let closes_bracket = matches!(intended, ']' | '}') && before.contains(['[', '{']);
        closes_bracket || (lacks_key && would_be_yaml_syntax(before, intended))
    };
    let typo = detect_non_yaml_line(line).or_else(|| find_lookalike(line, is_typo));
    if typo.is_none() && is_key_error {
        return detect_unspaced_dash(line).or_else(|| detect_malformed_key(line));
    }
    typo
}

/// Finds a typographic quote in the line where an unclosed quoted scalar starts.
pub(super) fn find_typographic_quote(text: &str, position: usize) -> Option<ParseError> {
    let line = text.get(position..)?.lines().next()?;
    let error_in_line = find_lookalike(line, |_, intended| matches!(intended, '"' | '\''))?;
    Some(error_in_line.offset_by(position))
}

fn detect_non_yaml_line(line: &str) -> Option<ParseError> {
    let start = line.len() - line.trim_start().len();
    let (prefix, message, help) =
        NON_YAML_LINES.into_iter().find(|(prefix, ..)| line.trim_start().starts_with(prefix))?;
    Some(ParseError::new(start..start + prefix.len(), message, help))
}

fn has_key(line: &str) -> bool {
    line.contains(": ") || line.trim_end().ends_with(':')
}

/// Reports a list item that lacks the space after its dash.
fn detect_unspaced_dash(line: &str) -> Option<ParseError> {
    let start = line.len() - line.trim_start().len();
    let lacks_space_after_dash = missing_space_help(line) == Some(DASH_HELP);
    lacks_space_after_dash.then(|| ParseError::new(start..start + 1, "missing space after this dash", DASH_HELP))
}

/// Reports a key that lacks its colon, or the space after the colon.
fn detect_malformed_key(line: &str) -> Option<ParseError> {
    let trimmed = line.trim_end();
    let is_single_word = !trimmed.trim_start().contains(['-', ' ']);
    if has_key(trimmed) || !is_single_word {
        return None;
    }
    let (error_offset, message, help) = match trimmed.find(':') {
        Some(offset) => (offset, "missing space after this colon", COLON_HELP),
        None => (trimmed.len().checked_sub(1)?, "missing colon after this key", "add `: ` after the key"),
    };
    Some(ParseError::new(character_at(trimmed, error_offset), message, help))
}

/// Returns true if YAML would read the ASCII character `intended` as syntax when it follows the text `before`.
fn would_be_yaml_syntax(before: &str, intended: char) -> bool {
    let trimmed = before.trim_end_matches(|ch| is_invisible(ch) || ch == ' ');
    // These scan the line, so evaluate them only on demand: the caller may test every character of a long line.
    let starts_token = || trimmed.is_empty() || trimmed.ends_with([':', '[', '{', ',']) || trimmed.trim_start() == "-";
    let is_in_value = || before.contains(": ");
    let is_in_flow_collection = || before.contains(['[', '{']);
    match intended {
        DELETE_MARKER | ' ' | '"' | '\'' | '-' | '#' => starts_token(),
        ':' => !is_in_value(),
        ',' | '[' | ']' | '{' | '}' => starts_token() || is_in_flow_collection(),
        _ => false,
    }
}
