//! Splits a line of possibly invalid YAML into indentation, key and value.

/// One line of possibly invalid YAML, split into indentation, key and value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Line<'a> {
    /// The column of the last list item marker (`-`) before the line's key or text.
    pub(super) dash_column: Option<usize>,
    /// The column at which the line's key or text starts.
    pub(super) column: usize,
    /// The line's key without quotes, if the line has a key.
    pub(super) key: Option<&'a str>,
    /// The length of the key in bytes, including any quotes.
    pub(super) key_len: usize,
    /// The text after the colon, or all text if the line has no key.
    pub(super) value: &'a str,
}

impl<'a> Line<'a> {
    /// Parses a line, or the part of it before the cursor.
    pub(super) fn parse(line: &'a str) -> Self {
        let mut rest = line.trim_start_matches(' ');
        let mut dash_column = None;
        while let Some(after) = rest.strip_prefix("- ") {
            dash_column = Some(line.len() - rest.len());
            rest = after.trim_start_matches(' ');
        }
        let column = line.len() - rest.len();
        let rest = rest.trim_end_matches('\r');
        match split_key(rest) {
            Some((key, key_len, value)) => Line { dash_column, column, key: Some(key), key_len, value },
            None => Line { dash_column, column, key: None, key_len: 0, value: rest },
        }
    }
}

/// Splits a line into its key, the key's length including quotes, and the text after the colon.
fn split_key(content: &str) -> Option<(&str, usize, &str)> {
    let first = content.chars().next()?;
    let is_quoted = matches!(first, '"' | '\'');
    let (key, _) = if is_quoted { content.get(1..)?.split_once(first)? } else { content.split_once(':')? };
    let key_len = if is_quoted { key.len() + 2 } else { key.len() };
    let value = content.get(key_len..)?.strip_prefix(':')?;
    let is_simple_key = !key.is_empty() && !key.contains([' ', '{', '[', '"', '\'', '#']);
    let is_colon_a_separator = value.is_empty() || value.starts_with(' ');
    (is_simple_key && is_colon_a_separator).then_some((key, key_len, value))
}

/// Returns true if the line is neither blank nor a comment.
pub(super) fn has_content(line: &str) -> bool {
    let text = line.trim();
    !text.is_empty() && !text.starts_with('#')
}

/// Returns the byte range of the document that contains `offset`, or `None` on a `---` separator line.
pub(super) fn document_range_at(text: &str, offset: usize) -> Option<std::ops::Range<usize>> {
    let (mut document_start, mut line_start) = (0, 0);
    for line in text.split_inclusive('\n') {
        let line_end = line_start + line.len();
        if is_document_separator(line) {
            if line_start > offset {
                return Some(document_start..line_start);
            }
            let is_offset_on_separator = line_end > offset || !line.ends_with('\n');
            if is_offset_on_separator {
                return None;
            }
            document_start = line_end;
        }
        line_start = line_end;
    }
    Some(document_start..text.len())
}

fn is_document_separator(line: &str) -> bool {
    line.strip_prefix("---").is_some_and(|after| after.is_empty() || after.starts_with([' ', '\t', '\r', '\n']))
}
