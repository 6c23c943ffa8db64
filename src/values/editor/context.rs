//! Determines the cursor's path in the values from indentation alone, because the text may be invalid YAML.

use std::ops::Range;

use super::line::{Line, has_content};
use crate::values::KIND;

/// The syntactic context of the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CursorContext {
    /// The ancestor keys, from the root of the values. List indexes are omitted.
    pub(super) path: Vec<String>,
    /// The key of the current line, if the cursor is after its colon.
    pub(super) key: Option<String>,
    /// The byte range of the word at the cursor, including the part after the cursor.
    pub(super) word_range: Range<usize>,
    /// Whether the word at the cursor is already followed by a colon.
    pub(super) has_colon: bool,
    /// The column at which the keys of the enclosing mapping start.
    pub(super) column: usize,
    /// The keys that the enclosing mapping already has.
    pub(super) siblings: Vec<String>,
}

/// Returns the context at a byte offset, or `None` inside a comment or a line ending.
pub(super) fn cursor_context_at(text: &str, offset: usize) -> Option<CursorContext> {
    let line_start = text.get(..offset)?.rfind('\n').map_or(0, |end| end + 1);
    let before_cursor = text.get(line_start..offset)?;
    if is_comment(before_cursor) || before_cursor.ends_with('\r') {
        return None;
    }
    let line = Line::parse(before_cursor);
    let (path, column) = (ancestor_keys(text, line_start, line), line.column);
    let word_range = word_range_at(text, line, offset)?;
    let has_colon = text.get(word_range.end..)?.trim_start_matches(' ').starts_with(':');
    let siblings = sibling_keys(text, line_start, &line);
    Some(CursorContext {
        path: strip_spec_prefix(text, path)?,
        key: line.key.map(str::to_owned),
        word_range,
        has_colon,
        column,
        siblings,
    })
}

/// Returns the byte range of the word at `offset`, excluding a value's opening quote. `line` ends at `offset`.
fn word_range_at(text: &str, line: Line<'_>, offset: usize) -> Option<Range<usize>> {
    let before_cursor = line.value.trim_start();
    let quote_length = usize::from(line.key.is_some() && before_cursor.starts_with(['"', '\'']));
    let is_word_char = |character: &char| {
        !character.is_ascii() || character.is_ascii_alphanumeric() || ['.', '-', '_'].contains(character)
    };
    let length_after_cursor: usize = text.get(offset..)?.chars().take_while(is_word_char).map(char::len_utf8).sum();
    let word_start = offset.checked_sub(before_cursor.len())? + quote_length;
    Some(word_start..offset + length_after_cursor)
}

/// Returns the path and byte range of the key at `offset`, if there is one.
pub(super) fn key_at(text: &str, offset: usize) -> Option<(Vec<String>, Range<usize>)> {
    let line_start = text.get(..offset)?.rfind('\n').map_or(0, |end| end + 1);
    let end = text.get(offset..)?.find('\n').map_or(text.len(), |length| offset + length);
    let line = Line::parse(text.get(line_start..end)?);
    let key = line.key?;
    let key_start = line_start + line.column;
    let key_end = key_start + line.key_len;
    // A cursor directly after the key still counts as being on the key.
    if !(key_start..=key_end).contains(&offset) {
        return None;
    }
    let mut path = ancestor_keys(text, line_start, line);
    path.push(key.to_owned());
    let path_in_values = strip_spec_prefix(text, path)?;
    Some((path_in_values, key_start..key_end))
}

/// Returns true if the cursor is in a comment. `before_cursor` is the current line up to the cursor.
fn is_comment(before_cursor: &str) -> bool {
    before_cursor.trim_start().starts_with('#') || before_cursor.contains(" #")
}

/// Returns the lines before `line_start` in reverse order, skipping blank lines and comments.
fn lines_above(text: &str, line_start: usize) -> impl Iterator<Item = Line<'_>> {
    text.get(..line_start).unwrap_or_default().rsplit('\n').filter(|line| has_content(line)).map(Line::parse)
}

/// Returns the ancestor keys of a line, from the root of the document.
fn ancestor_keys(text: &str, line_start: usize, line: Line<'_>) -> Vec<String> {
    let mut path = Vec::new();
    // Walk upwards. `child_column` is the indentation of the child whose parent is sought. For a list item, it is the
    // indentation of the dash.
    let mut child_column = line.dash_column.unwrap_or(line.column);
    let mut is_child_list_item = line.dash_column.is_some();
    for above in lines_above(text, line_start) {
        let Some(key) = above.key else { continue };
        let has_same_column = above.column == child_column;
        // A list item may have the same indentation as the list's key.
        let is_key_of_unindented_list = is_child_list_item && has_same_column && above.dash_column.is_none();
        let is_parent = above.column < child_column || is_key_of_unindented_list;
        // Such a line holds a sibling key. The search continues from the indentation of its dash.
        let starts_enclosing_item = has_same_column && above.dash_column.is_some_and(|dash| dash < child_column);
        if is_parent {
            path.push(key.to_owned());
        }
        if is_parent || starts_enclosing_item {
            child_column = above.dash_column.unwrap_or(above.column);
            is_child_list_item = above.dash_column.is_some();
        }
    }
    path.reverse();
    path
}

/// Returns the sibling keys above and below a line.
fn sibling_keys(text: &str, line_start: usize, line: &Line<'_>) -> Vec<String> {
    let mut keys = Vec::new();
    // A line with a dash starts a list item, so it has no siblings above it.
    if line.dash_column.is_none() {
        for above in lines_above(text, line_start) {
            if above.column < line.column {
                break;
            }
            if above.column > line.column {
                continue;
            }
            keys.extend(above.key.map(str::to_owned));
            let starts_this_item = above.dash_column.is_some();
            if starts_this_item {
                break;
            }
        }
    }
    let below = text.get(line_start..).unwrap_or_default().split_inclusive('\n').skip(1);
    for line_below in below.filter(|line| has_content(line)).map(|line| Line::parse(line.trim_end())) {
        let starts_next_item = line_below.dash_column.is_some_and(|dash_column| dash_column <= line.column);
        if line_below.column < line.column || starts_next_item {
            break;
        }
        if line_below.column == line.column {
            keys.extend(line_below.key.map(str::to_owned));
        }
    }
    keys
}

/// Strips the leading `spec` from a path in a `RocketMQCluster` document. Returns `None` for a path outside `spec`.
fn strip_spec_prefix(text: &str, mut path: Vec<String>) -> Option<Vec<String>> {
    let is_wrapped =
        text.lines().any(|line| line.strip_prefix("kind:").is_some_and(|kind| strip_quotes_and_comment(kind) == KIND));
    if is_wrapped {
        if path.first().is_none_or(|first| first != "spec") {
            return None;
        }
        path.remove(0);
    }
    Some(path)
}

/// Returns the value of a key at the root of the values, such as `version`.
pub(super) fn top_level_value<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    let mut line_start = 0;
    for raw_line in text.split_inclusive('\n') {
        let line = Line::parse(raw_line.trim_end());
        if line.key == Some(key) {
            let ancestors = strip_spec_prefix(text, ancestor_keys(text, line_start, line));
            if ancestors.is_some_and(|ancestors| ancestors.is_empty()) {
                return Some(strip_quotes_and_comment(line.value));
            }
        }
        line_start += raw_line.len();
    }
    None
}

/// Strips the quotes and trailing comment from a single-line value.
fn strip_quotes_and_comment(value: &str) -> &str {
    value.split(" #").next().unwrap_or_default().trim().trim_matches(['"', '\''])
}
