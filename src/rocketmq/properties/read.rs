//! Parses a properties file as `java.util.Properties.load` does, recording the position of each entry.

use std::ops::Range;

/// A key-value pair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// The unescaped key.
    pub(crate) key: String,
    /// The unescaped value, including trailing whitespace.
    pub(crate) value: String,
    /// The byte range of the entry's line and any continuation lines, including the final line ending.
    pub(crate) lines: Range<usize>,
    /// The byte range of the value as written in the file, before unescaping.
    pub(crate) written: Range<usize>,
    /// The one-based number of the entry's first line.
    pub(crate) line: usize,
}

/// Returns the entries of a file in order, including duplicate keys. In Java, the last duplicate wins.
pub(crate) fn read(text: &str) -> Vec<Entry> {
    let mut entries = Vec::new();
    let (mut start, mut line) = (0, 1);
    while start < text.len() {
        let first_line = physical_line(text, start);
        let unindented = text.get(first_line.clone()).unwrap_or_default().trim_start_matches(is_whitespace);
        let is_entry = !unindented.is_empty() && !unindented.starts_with(['#', '!']);
        // Extend `end` over the continuation lines. A comment cannot be continued.
        let mut end = first_line.end;
        while is_entry && has_line_continuation(text, start..end) && next_line_start(text, end) < text.len() {
            end = physical_line(text, next_line_start(text, end)).end;
        }
        let next_start = next_line_start(text, end);
        if is_entry {
            entries.push(parse_entry(text, start..end, start..next_start, line));
        }
        line += count_line_endings(text.get(start..next_start).unwrap_or_default());
        start = next_start;
    }
    entries.shrink_to_fit();
    entries
}

/// Returns true for the whitespace of Java properties files: space, tab and form feed.
fn is_whitespace(character: char) -> bool {
    matches!(character, ' ' | '\t' | '\u{c}')
}

/// Returns the range of the physical line at `start`, without its line ending.
fn physical_line(text: &str, start: usize) -> Range<usize> {
    let rest = text.get(start..).unwrap_or_default();
    start..start + rest.find(['\n', '\r']).unwrap_or(rest.len())
}

/// Returns the start of the next line, given the end of the current one.
fn next_line_start(text: &str, end: usize) -> usize {
    let rest = text.get(end..).unwrap_or_default();
    let line_ending_length = if rest.starts_with("\r\n") { 2 } else { usize::from(!rest.is_empty()) };
    end + line_ending_length
}

/// Counts LF, CRLF and lone CR line endings. A CRLF counts once.
fn count_line_endings(text: &str) -> usize {
    text.matches('\n').count() + text.replace("\r\n", "").matches('\r').count()
}

/// Returns true if the text in `range` ends with an unescaped backslash, which continues the entry on the next line.
fn has_line_continuation(text: &str, range: Range<usize>) -> bool {
    let line = text.get(range).unwrap_or_default();
    let backslashes = line.len() - line.trim_end_matches('\\').len();
    backslashes % 2 == 1
}

/// Parses the entry in the byte range `content`. `lines_range` is the same range plus the final line ending.
fn parse_entry(text: &str, content: Range<usize>, lines_range: Range<usize>, line_number: usize) -> Entry {
    let logical_line = text.get(content.clone()).unwrap_or_default();
    let key_start = logical_line.len() - logical_line.trim_start_matches(is_whitespace).len();
    let key_end = key_start + key_length(logical_line.get(key_start..).unwrap_or_default());
    let after_key = logical_line.get(key_end..).unwrap_or_default();
    let from_separator = after_key.trim_start_matches(is_whitespace);
    let after_separator = from_separator.strip_prefix(['=', ':']).unwrap_or(from_separator);
    let raw_value = after_separator.trim_start_matches(is_whitespace);
    let value_start = content.start + logical_line.len() - raw_value.len();
    let raw_value_range = value_start..content.end;
    Entry {
        key: unescape(logical_line.get(key_start..key_end).unwrap_or_default()),
        value: unescape(raw_value),
        lines: lines_range,
        written: raw_value_range,
        line: line_number,
    }
}

/// Returns the length of the key, which ends at the first unescaped separator.
fn key_length(text: &str) -> usize {
    let mut is_escaped = false;
    for (offset, character) in text.char_indices() {
        if is_escaped {
            is_escaped = false;
        } else if character == '\\' {
            is_escaped = true;
        } else if matches!(character, '=' | ':') || is_whitespace(character) {
            return offset;
        }
    }
    text.len()
}

/// Decodes backslash escapes and line continuations. Works in UTF-16, because two `\uXXXX` escapes may form one
/// surrogate pair.
fn unescape(text: &str) -> String {
    let mut units: Vec<u16> = Vec::with_capacity(text.len());
    let mut rest = text.chars();
    while let Some(character) = rest.next() {
        if character != '\\' {
            push_utf16(&mut units, character);
            continue;
        }
        match rest.next() {
            Some('u') => {
                let digits: String = rest.clone().take(4).collect();
                if let Ok(unit) = u16::from_str_radix(&digits, 16) {
                    units.push(unit);
                    // Consume the four hexadecimal digits.
                    rest.nth(3);
                }
            }
            Some('\n' | '\r') => rest = skip_continuation_indent(rest.as_str()),
            Some(escaped) => push_utf16(&mut units, decode_escape(escaped)),
            // A backslash at the end of the text is dropped.
            None => {}
        }
    }
    String::from_utf16_lossy(&units)
}

/// Skips the leading whitespace of a continuation line, which is not part of the value.
fn skip_continuation_indent(rest: &str) -> std::str::Chars<'_> {
    rest.trim_start_matches('\n').trim_start_matches(is_whitespace).chars()
}

fn decode_escape(escaped: char) -> char {
    match escaped {
        't' => '\t',
        'n' => '\n',
        'r' => '\r',
        'f' => '\u{c}',
        other => other,
    }
}

fn push_utf16(units: &mut Vec<u16>, character: char) {
    units.extend_from_slice(character.encode_utf16(&mut [0; 2]));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_parse_as_in_java() {
        for (text, want) in [
            ("", &[][..]),
            ("a=1\nb = 2\nc:3\nd 4\n", &[("a", "1"), ("b", "2"), ("c", "3"), ("d", "4")]),
            ("# no\n! no\n\n  e=5", &[("e", "5")]),
            ("a=1 \nb=2\t", &[("a", "1 "), ("b", "2\t")]),
            ("a=1 # part of it\n", &[("a", "1 # part of it")]),
            ("a=n0-h:1;\\\n   n1-h:2\nb=1", &[("a", "n0-h:1;n1-h:2"), ("b", "1")]),
            ("a=1\r\nb=2\r\n", &[("a", "1"), ("b", "2")]),
            ("a=x\\\\\nb=2", &[("a", "x\\"), ("b", "2")]),
            ("k\\ 1\\==v\\u96c6\\t", &[("k 1=", "v集\t")]),
            ("alone", &[("alone", "")]),
            ("a==b", &[("a", "=b")]),
        ] {
            let parsed: Vec<(String, String)> = read(text).into_iter().map(|entry| (entry.key, entry.value)).collect();
            let parsed: Vec<(&str, &str)> = parsed.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect();
            assert_eq!(parsed, want, "{text:?}");
        }
    }

    #[test]
    fn entries_record_their_positions() {
        let text = "# 注释\na = 1 \nb=x\\\n y\nc=2";
        let parsed = read(text);
        let raw_values: Vec<&str> = parsed.iter().map(|entry| text.get(entry.written.clone()).unwrap()).collect();
        assert_eq!(raw_values, ["1 ", "x\\\n y", "2"]);
        let lines: Vec<(usize, &str)> =
            parsed.iter().map(|entry| (entry.line, text.get(entry.lines.clone()).unwrap())).collect();
        assert_eq!(lines, [(2, "a = 1 \n"), (3, "b=x\\\n y\n"), (5, "c=2")]);
    }

    #[test]
    fn entries_round_trip() {
        let entries = [("a b", " c d"), ("e=f", ""), ("#g", "h:i\n"), ("集", "😀\\")];
        let text = super::super::write(entries);
        let parsed = read(&text);
        let parsed: Vec<(&str, &str)> = parsed.iter().map(|e| (e.key.as_str(), e.value.as_str())).collect();
        assert_eq!(parsed, entries);
    }
}
