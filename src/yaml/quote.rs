//! Quotes strings so that every YAML parser reads them back unchanged.

use std::borrow::Cow;
use std::fmt::Write;

use super::scalar;

/// Strings of this length or longer are always quoted.
const PLAIN_LEN_LIMIT: usize = 128;

/// The quantity and duration suffixes that need no quotes after a number.
const UNQUOTED_UNIT_SUFFIXES: &[&str] = &["m", "k", "Ki", "M", "Mi", "G", "Gi", "T", "Ti", "P", "Pi", "s", "h"];

/// Formats a string for a block collection: as a plain scalar if that is unambiguous, otherwise quoted.
pub fn scalar(text: &str) -> Cow<'_, str> {
    if is_plain_safe(text) { Cow::Borrowed(text) } else { Cow::Owned(quoted(text)) }
}

/// Returns the text in double quotes; the result is valid JSON too.
pub fn quoted(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 2);
    out.push('"');
    if text.bytes().all(|byte| is_printable(byte) && !matches!(byte, b'"' | b'\\')) {
        out.push_str(text);
    } else {
        text.chars().for_each(|ch| push_escaped(&mut out, ch));
    }
    out.push('"');
    out
}

/// Formats a string as a literal (`|`) block scalar indented by `indent`, without a final newline. Falls back to double
/// quotes if the block scalar might not round-trip.
pub fn literal(text: &str, indent: usize) -> String {
    // In an unindented block scalar, a line such as `---` would end the document.
    if indent == 0 {
        return quoted(text);
    }
    let Some(body) = literal_block_body(text) else { return quoted(text) };
    let mut out = String::with_capacity(2 * text.len());
    push_literal(&mut out, text, body, indent);
    out
}

/// Writes `text` as a literal block scalar. `body` is `text` without its final newline, from [`literal_block_body`].
pub(super) fn push_literal(out: &mut String, text: &str, body: &str, indent: usize) {
    let lacks_final_newline = body.len() == text.len();
    out.push_str(if lacks_final_newline { "|-" } else { "|" });
    for line in body.split('\n') {
        out.push('\n');
        if !line.is_empty() {
            push_spaces(out, indent);
            out.push_str(line);
        }
    }
}

pub(super) fn push_spaces(out: &mut String, count: usize) {
    const SPACES: &str = "                                ";
    // Fast path: copy the spaces from a constant if it is long enough.
    match SPACES.get(..count) {
        Some(spaces) => out.push_str(spaces),
        None => out.extend(std::iter::repeat_n(' ', count)),
    }
}

/// Returns `text` without its final newline, or `None` if it cannot safely be written as a literal block scalar.
pub(super) fn literal_block_body(text: &str) -> Option<&str> {
    let body = text.strip_suffix('\n').unwrap_or(text);
    if body.is_empty() || body.starts_with([' ', '\t', '\n']) || body.ends_with('\n') {
        return None;
    }
    // `fold` does not short-circuit, so it can be vectorized. This is a hot path: most rendered bytes are scripts.
    let is_plain_ascii = text.bytes().fold(true, |all, byte| all & matches!(byte, b' '..=b'~' | b'\n' | b'\t'));
    let is_forbidden_in_block = |ch: char| needs_escape(ch) && ch != '\n' && ch != '\t';
    if !is_plain_ascii && text.chars().any(is_forbidden_in_block) {
        return None;
    }
    let has_whitespace_only_line = body.split('\n').any(|line| !line.is_empty() && line.trim_start().is_empty());
    if has_whitespace_only_line { None } else { Some(body) }
}

fn push_escaped(out: &mut String, ch: char) {
    match ch {
        '"' => out.push_str("\\\""),
        '\\' => out.push_str("\\\\"),
        '\n' => out.push_str("\\n"),
        '\t' => out.push_str("\\t"),
        '\r' => out.push_str("\\r"),
        // Writing to a string cannot fail.
        _ if needs_escape(ch) => drop(write!(out, "\\u{:04x}", u32::from(ch))),
        _ => out.push(ch),
    }
}

/// Returns true for printable ASCII, including the space.
fn is_printable(byte: u8) -> bool {
    matches!(byte, b' '..=b'~')
}

/// Returns true for control characters, Unicode line breaks, the no-break space, the byte order mark and the
/// noncharacters U+FFFE and U+FFFF.
fn needs_escape(ch: char) -> bool {
    matches!(
        ch,
        '\0'..='\u{1f}' | '\u{7f}'..='\u{a0}' | '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'
    )
}

/// Returns true if `text` can be written without quotes and still be read back as the same string.
fn is_plain_safe(text: &str) -> bool {
    let is_short = text.len() < PLAIN_LEN_LIMIT;
    is_short && (is_simple_token(text) || is_quantity(text)) && scalar::resolves_to_string(text)
}

/// Returns true if `text` matches `[A-Za-z/][A-Za-z0-9._/:-]*` and does not end with a colon.
fn is_simple_token(text: &str) -> bool {
    let bytes = text.as_bytes();
    let has_valid_start = bytes.first().is_some_and(|byte| byte.is_ascii_alphabetic() || *byte == b'/');
    let is_token_byte = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'-' | b'/' | b':');
    has_valid_start && bytes.iter().all(|byte| is_token_byte(*byte)) && !text.ends_with(':')
}

/// Returns true for a number with a unit suffix, such as `500m`, `10Gi` or `1.5Gi`.
fn is_quantity(text: &str) -> bool {
    if !text.starts_with(|first: char| first.is_ascii_digit()) {
        return false;
    }
    let number = text.trim_end_matches(|ch: char| ch.is_ascii_alphabetic());
    let unit = text.get(number.len()..).unwrap_or_default();
    let (integer, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    UNQUOTED_UNIT_SUFFIXES.contains(&unit) && !integer.starts_with('0') && is_digits(integer) && is_digits(fraction)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ambiguous_strings_are_quoted() {
        for (text, want) in [
            ("broker", "broker"),
            ("apache/rocketmq:5.3.1", "apache/rocketmq:5.3.1"),
            ("10Gi", "10Gi"),
            ("500m", "500m"),
            ("", "\"\""),
            ("on", "\"on\""),
            ("n", "\"n\""),
            ("1e3", "\"1e3\""),
            ("08Gi", "\"08Gi\""),
            ("a:", "\"a:\""),
            ("a b", "\"a b\""),
            ("a\u{2028}\"\\\n", "\"a\\u2028\\\"\\\\\\n\""),
        ] {
            assert_eq!(scalar(text), want);
        }
    }

    #[test]
    fn literal_blocks_are_used_only_if_they_round_trip() {
        for (text, want) in [
            ("a\nb\n", "|\n  a\n  b"),
            ("a\n\nb", "|-\n  a\n\n  b"),
            ("a\n\tb\n", "|\n  a\n  \tb"),
            (" a\n", "\" a\\n\""),
            ("\ta\n", "\"\\ta\\n\""),
            ("a\n\n", "\"a\\n\\n\""),
            ("a\n \nb\n", "\"a\\n \\nb\\n\""),
            ("a\r\nb\n", "\"a\\r\\nb\\n\""),
        ] {
            assert_eq!(literal(text, 2), want, "{text:?}");
        }
        // Without indentation, the line `---` would be read as a document separator.
        assert_eq!(literal("---\n", 0), "\"---\\n\"");
    }
}
