//! Finds byte positions in a document: lines, columns, and the `:` or `-` that introduces a value.

use std::ops::Range;

use super::tree::{SyntaxNode, SyntaxTree};
use super::{CannotEdit, Edit};
use crate::yaml::write::with_line_ends_of;

/// The position of the key or `-` that introduces a value in a block collection.
#[derive(Clone, Copy, Debug)]
pub(super) struct EntryPosition {
    /// The offset of the key or the `-`.
    pub(super) start: usize,
    /// The offset just after the `:` or `-`.
    pub(super) indicator_end: usize,
    /// The column of the key or the `-`.
    pub(super) column: usize,
    pub(super) is_list_item: bool,
}

impl SyntaxTree<'_> {
    /// Returns the position of the key or `-` that introduces a child of a block collection.
    pub(super) fn entry_position(&self, parent: &SyntaxNode, index: usize) -> Result<EntryPosition, CannotEdit> {
        match &parent.child(index)?.key {
            Some(key) => self.key_position(&key.range),
            None => self.dash_position(parent, index),
        }
    }

    /// Returns the position of the key or `-` of a block collection's child, and the end of the child's last line.
    pub(super) fn entry_position_and_end(
        &self,
        parent: &SyntaxNode,
        index: usize,
    ) -> Result<(EntryPosition, usize), CannotEdit> {
        let entry = self.entry_position(parent, index)?;
        // An omitted value ends at its `:` or `-`.
        let value_end = parent.child(index)?.range.end.max(entry.indicator_end);
        Ok((entry, self.line_end_after_value(value_end)?))
    }

    /// Returns the position of the key in `range`. Fails unless only spaces and dashes precede it, and a colon follows.
    fn key_position(&self, range: &Range<usize>) -> Result<EntryPosition, CannotEdit> {
        let before = self.line_prefix(range.start);
        let rest = self.text.get(range.end..).unwrap_or_default();
        let padding = rest.len() - rest.trim_start_matches([' ', '\t']).len();
        let has_plain_prefix = before.bytes().all(|byte| matches!(byte, b' ' | b'-'));
        if !has_plain_prefix || rest.as_bytes().get(padding) != Some(&b':') {
            return Err(CannotEdit::UnusualLayout);
        }
        Ok(EntryPosition {
            start: range.start,
            indicator_end: range.end + padding + 1,
            column: before.len(),
            is_list_item: false,
        })
    }

    /// Finds the `-` of a list item, which is in the same column as the `-` of the first item.
    fn dash_position(&self, list: &SyntaxNode, index: usize) -> Result<EntryPosition, CannotEdit> {
        let column = self.line_prefix(list.range.start).len();
        let start = if index == 0 {
            list.range.start
        } else {
            let previous_end = list.child(index - 1)?.range.end;
            let item_start = list.child(index)?.range.start;
            self.find_dash(previous_end..item_start, column).ok_or(CannotEdit::UnusualLayout)?
        };
        if self.text.as_bytes().get(start) != Some(&b'-') {
            return Err(CannotEdit::UnusualLayout);
        }
        Ok(EntryPosition { start, indicator_end: start + 1, column, is_list_item: true })
    }

    /// Returns the offset of the first `-` that starts a line at `column`. Skips the first line of `search_range`.
    fn find_dash(&self, search_range: Range<usize>, column: usize) -> Option<usize> {
        let mut line_start = self.next_line_start(search_range.start);
        while line_start < search_range.end {
            let text = self.text.get(line_start..)?;
            let indent = text.len() - text.trim_start_matches(' ').len();
            if indent == column && text.as_bytes().get(indent) == Some(&b'-') {
                return Some(line_start + indent);
            }
            line_start = self.next_line_start(line_start);
        }
        None
    }

    /// Returns the text from the start of the line up to `offset`.
    pub(super) fn line_prefix(&self, offset: usize) -> &str {
        self.text.get(self.line_start(offset)..offset).unwrap_or_default()
    }

    /// Returns the offset at which the line starts, excluding the document's byte order mark.
    pub(super) fn line_start(&self, offset: usize) -> usize {
        let bom_length = if self.text.starts_with('\u{feff}') { '\u{feff}'.len_utf8() } else { 0 };
        match self.text.get(..offset).and_then(|before| before.rfind('\n')) {
            Some(newline) => newline + 1,
            None => bom_length.min(offset),
        }
    }

    /// Returns the offset at which the line ends, excluding the line ending.
    pub(super) fn line_end(&self, offset: usize) -> usize {
        let rest = self.text.get(offset..).unwrap_or_default();
        offset + rest.split('\n').next().map_or(0, |line| line.strip_suffix('\r').unwrap_or(line).len())
    }

    pub(super) fn next_line_start(&self, offset: usize) -> usize {
        let rest = self.text.get(offset..).unwrap_or_default();
        rest.find('\n').map_or(self.text.len(), |newline| offset + newline + 1)
    }

    /// Returns the end of a value's last line. Fails if anything other than a comment follows the value.
    pub(super) fn line_end_after_value(&self, value_end: usize) -> Result<usize, CannotEdit> {
        let end = self.line_end(value_end);
        let rest = self.text.get(value_end..end).unwrap_or_default().trim_start();
        if rest.is_empty() || rest.starts_with('#') { Ok(end) } else { Err(CannotEdit::UnusualLayout) }
    }

    /// Returns the offset of the comment lines attached to the entry at `offset`. Without such comments, returns the
    /// start of the entry's line.
    pub(super) fn attached_comments_start(&self, offset: usize) -> usize {
        let column = self.line_prefix(offset).len();
        let mut start = self.line_start(offset);
        while start > 0 {
            let previous_start = self.line_start(start - 1);
            let previous_line = self.text.get(previous_start..start).unwrap_or_default();
            let is_comment = previous_line.trim_start_matches(' ').starts_with('#');
            // A comment is attached only if it starts in the entry's column.
            let is_attached = is_comment && previous_line.find('#') == Some(column);
            if !is_attached {
                break;
            }
            start = previous_start;
        }
        start
    }

    /// Builds an edit that uses the document's line endings.
    pub(super) fn build_edit(&self, range: Range<usize>, text: &str) -> Edit {
        let rest = self.text.get(range.start..).unwrap_or_default();
        // Text appended to a line uses that line's ending, which may differ from the first line's.
        let is_appended = text.starts_with('\n') && (rest.starts_with('\n') || rest.starts_with("\r\n"));
        let line_ending_sample = if is_appended { rest } else { self.text };
        (range, with_line_ends_of(line_ending_sample, text.to_owned()))
    }
}
