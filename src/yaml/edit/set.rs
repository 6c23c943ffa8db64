//! Replaces a value.

use std::ops::Range;

use super::position::EntryPosition;
use super::tree::{ResolvedNode, SyntaxNode, SyntaxTree};
use super::{CannotEdit, Edit, EditStrategy};
use crate::yaml::write::with_line_ends_of;
use crate::yaml::{Node, Step, write};

/// Returns the edits that replace the value at the path `steps`. A literal block scalar may be edited line by line.
pub(super) fn plan_replacement(
    tree: &SyntaxTree<'_>,
    steps: &[Step],
    value: &Node,
    strategy: EditStrategy,
) -> Result<Vec<Edit>, CannotEdit> {
    let target = tree.resolve(steps)?;
    if strategy == EditStrategy::Preferred
        && let Some(text) = value.as_str()
        && let Some(edit) = edit_literal_block(tree, target.node.range.clone(), text)
    {
        return Ok(vec![edit]);
    }
    replace_value(tree, &target, value)
}

/// Edits only the changed lines of a literal (`|`) block scalar.
///
/// Trailing blank lines are left unchanged, so the caller must verify the result. Returns `None` if the old value is
/// not a literal block scalar, or if no line differs.
fn edit_literal_block(tree: &SyntaxTree<'_>, old_range: Range<usize>, text: &str) -> Option<Edit> {
    let old_lines = literal_block_lines(tree, old_range)?;
    let first_line = old_lines.first()?.text;
    let indent_len = first_line.len() - first_line.trim_start_matches(' ').len();
    let indent = first_line.get(..indent_len)?;
    let indented = |line: &str| if line.is_empty() { String::new() } else { indent.to_owned() + line };
    let new_lines: Vec<String> = text.trim_end_matches('\n').split('\n').map(indented).collect();

    let is_unchanged = |(old, new): &(&Line<'_>, &String)| is_same_block_line(old.text, new, indent_len);
    let unchanged_at_start = old_lines.iter().zip(&new_lines).take_while(is_unchanged).count();
    let old_rest = old_lines.get(unchanged_at_start..)?;
    let new_rest = new_lines.get(unchanged_at_start..)?;
    let unchanged_at_end = old_rest.iter().rev().zip(new_rest.iter().rev()).take_while(is_unchanged).count();
    let removed = old_rest.get(..old_rest.len() - unchanged_at_end)?;
    let added = new_rest.get(..new_rest.len() - unchanged_at_end)?;

    let previous_line = unchanged_at_start.checked_sub(1).and_then(|index| old_lines.get(index));
    let next_line = old_rest.get(removed.len());
    edit_lines(tree, previous_line, removed, next_line, added)
}

/// Returns the lines after the `|` header of the scalar in `range`, or `None` if it is not a literal block scalar.
fn literal_block_lines<'a>(tree: &'a SyntaxTree<'_>, range: Range<usize>) -> Option<Vec<Line<'a>>> {
    // Trailing whitespace on the last line is part of the value.
    let ends_with_newline = tree.text.get(..range.end)?.ends_with('\n');
    let end = if ends_with_newline { range.end } else { tree.line_end(range.end) };
    let after_indicator = tree.text.get(range.start..end)?.strip_prefix('|')?;
    let (_header, body) = after_indicator.split_once('\n')?;
    Some(split_block_lines(body, end - body.len()))
}

/// Returns true if two lines of a block scalar have the same value. A line with only indentation equals an empty line.
fn is_same_block_line(old: &str, new: &str, indent_len: usize) -> bool {
    let is_old_blank = old.trim_start_matches(' ').is_empty() && old.len() <= indent_len;
    old == new || (new.is_empty() && is_old_blank)
}

/// Returns the edit that replaces the `removed` lines with `added`, or `None` if there is nothing to change.
/// `previous_line` and `next_line` are the unchanged lines around them in the block scalar.
fn edit_lines(
    tree: &SyntaxTree<'_>,
    previous_line: Option<&Line<'_>>,
    removed: &[Line<'_>],
    next_line: Option<&Line<'_>>,
    added: &[String],
) -> Option<Edit> {
    let (Some(first), Some(last)) = (removed.first(), removed.last()) else {
        return insert_lines(tree, previous_line, next_line, added);
    };
    if !added.is_empty() {
        return Some(replace_lines(tree, first.start, last, &join_lines(tree, removed, added)));
    }
    if let Some(next) = next_line {
        return Some(tree.build_edit(first.start..next.start, ""));
    }
    // Delete the last lines of the block. The last line of a document may have no line ending. In that case, and if
    // both endings are equal, remove the previous line's ending instead of the last line's.
    let previous = previous_line?;
    let last_ending = line_ending(tree, last);
    let range = if last_ending.is_empty() || last_ending == line_ending(tree, previous) {
        line_end_offset(previous)..line_end_offset(last)
    } else {
        first.start..tree.next_line_start(last.start)
    };
    Some(tree.build_edit(range, ""))
}

/// Returns the edit that inserts `added` after `previous_line`, or before `next_line` at the start of the block scalar.
fn insert_lines(
    tree: &SyntaxTree<'_>,
    previous_line: Option<&Line<'_>>,
    next_line: Option<&Line<'_>>,
    added: &[String],
) -> Option<Edit> {
    if added.is_empty() {
        return None;
    }
    if let Some(previous) = previous_line {
        let offset = line_end_offset(previous);
        return Some(tree.build_edit(offset..offset, &format!("\n{}", added.join("\n"))));
    }
    let next = next_line?;
    Some(tree.build_edit(next.start..next.start, &(added.join("\n") + "\n")))
}

/// A line of a block scalar.
struct Line<'a> {
    /// The text, including its indentation but not its line ending.
    text: &'a str,
    /// The byte offset of the line in the document.
    start: usize,
}

/// Returns the offset just before the line's LF or CRLF.
fn line_end_offset(line: &Line<'_>) -> usize {
    line.start + line.text.len()
}

/// Returns the line's LF or CRLF, or an empty string for a last line without one.
fn line_ending<'a>(tree: &SyntaxTree<'a>, line: &Line<'_>) -> &'a str {
    tree.text.get(line_end_offset(line)..tree.next_line_start(line.start)).unwrap_or_default()
}

/// Joins the new lines. If the old lines mix LF and CRLF, each unchanged line keeps its line ending.
fn join_lines(tree: &SyntaxTree<'_>, old_lines: &[Line<'_>], new_lines: &[String]) -> String {
    let document_ending = with_line_ends_of(tree.text, "\n".to_owned());
    // The last line of the document may have no ending.
    let first_ending = old_lines.first().map_or("", |line| line_ending(tree, line));
    let default_ending = if first_ending.is_empty() { document_ending.as_str() } else { first_ending };
    let has_mixed_endings = old_lines.iter().any(|line| line_ending(tree, line) != default_ending);
    let mut unmatched_old_lines = old_lines;
    let mut out = String::new();
    for new_line in new_lines {
        let mut old_ending = "";
        if has_mixed_endings
            && let Some((index, old_line)) =
                unmatched_old_lines.iter().enumerate().find(|(_, old_line)| old_line.text == new_line.as_str())
        {
            old_ending = line_ending(tree, old_line);
            unmatched_old_lines = unmatched_old_lines.get(index + 1..).unwrap_or_default();
        }
        out.push_str(new_line);
        out.push_str(if old_ending.is_empty() { default_ending } else { old_ending });
    }
    out
}

/// Replaces the text from the offset `start` to the end of `last_line`. Keeps that line's ending if possible.
fn replace_lines(tree: &SyntaxTree<'_>, start: usize, last_line: &Line<'_>, text: &str) -> Edit {
    let old_ending = line_ending(tree, last_line);
    let text_without_ending = if old_ending.is_empty() {
        // The document has no final line ending, so drop the LF or CRLF of the new text.
        text.strip_suffix('\n').map(|text| text.strip_suffix('\r').unwrap_or(text))
    } else {
        text.strip_suffix(old_ending)
    };
    match text_without_ending {
        Some(replacement) => (start..line_end_offset(last_line), replacement.to_owned()),
        // The new text has a different line ending, so the old ending is replaced too.
        None => (start..tree.next_line_start(last_line.start), text.to_owned()),
    }
}

/// Splits a block scalar's body, which begins at offset `start`, into lines. Omits trailing blank lines.
fn split_block_lines(body: &str, start: usize) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    let mut offset = start;
    for line in body.split_inclusive('\n') {
        let text = line.strip_suffix('\n').unwrap_or(line);
        lines.push(Line { text: text.strip_suffix('\r').unwrap_or(text), start: offset });
        offset += line.len();
    }
    let is_blank = |line: &Line<'_>| line.text.trim_start_matches(' ').is_empty();
    while lines.last().is_some_and(is_blank) {
        lines.pop();
    }
    lines
}

/// Returns the edits that replace the entire value of `target`.
pub(super) fn replace_value(
    tree: &SyntaxTree<'_>,
    target: &ResolvedNode<'_>,
    value: &Node,
) -> Result<Vec<Edit>, CannotEdit> {
    let old_range = target.node.range.clone();
    match target.parent {
        None => replace_root(tree, target.node, value),
        Some(_) if target.is_in_flow => Ok(vec![replace_in_flow(tree, old_range, value)]),
        Some((parent, index)) => replace_in_block(tree, tree.entry_position(parent, index)?, old_range, value),
    }
}

/// Replaces a value in a flow collection. If the value is missing, as in `{a: }` or `{a}`, `old_range` is empty. It
/// then precedes the colon, if there is one.
fn replace_in_flow(tree: &SyntaxTree<'_>, old_range: Range<usize>, value: &Node) -> Edit {
    let rendered = write::flow(value);
    if !old_range.is_empty() {
        return (old_range, rendered);
    }
    let rest = tree.text.get(old_range.start..).unwrap_or_default();
    match rest.trim_start_matches(' ').strip_prefix(':') {
        Some(after_colon) => {
            let offset = tree.text.len() - after_colon.len();
            (offset..offset, format!(" {rendered}"))
        }
        None => (old_range, format!(": {rendered}")),
    }
}

/// Replaces the whole document value. If the document is empty, appends the value after any comments.
fn replace_root(tree: &SyntaxTree<'_>, node: &SyntaxNode, value: &Node) -> Result<Vec<Edit>, CannotEdit> {
    if node.range.is_empty() {
        let end = tree.text.len();
        let line_end = if tree.text.is_empty() || tree.text.ends_with('\n') { "" } else { "\n" };
        return Ok(vec![tree.build_edit(end..end, &format!("{line_end}{}\n", write::block(value, 0)))]);
    }
    let column = tree.line_prefix(node.range.start).len();
    if column > 0 && !node.is_flow {
        return Err(CannotEdit::UnusualLayout);
    }
    let text = if node.is_flow { write::flow(value) } else { write::block(value, 0) };
    Ok(vec![tree.build_edit(node.range.clone(), &text)])
}

/// Replaces a value in a block collection. The new value's first line goes after the `:` or `-`. Its other lines go
/// after the end of that line, so a trailing comment stays in place.
fn replace_in_block(
    tree: &SyntaxTree<'_>,
    entry: EntryPosition,
    old_range: Range<usize>,
    value: &Node,
) -> Result<Vec<Edit>, CannotEdit> {
    let mut rendered = String::new();
    if entry.is_list_item {
        rendered.push(' ');
        write::push_node(&mut rendered, value, entry.column + 2);
    } else {
        write::push_value(&mut rendered, value, entry.column);
    }
    let (first_line, other_lines) = rendered.split_at(rendered.find('\n').unwrap_or(rendered.len()));
    let indicator_line_end = tree.line_end(entry.indicator_end);
    let old_starts_on_later_line = old_range.start > indicator_line_end;
    if old_starts_on_later_line {
        // Fail if anything other than a comment follows the `:` or `-`.
        tree.line_end_after_value(entry.indicator_end)?;
        let last_line_end = tree.line_end_after_value(old_range.end)?;
        return Ok(vec![
            tree.build_edit(entry.indicator_end..entry.indicator_end, first_line),
            tree.build_edit(indicator_line_end..last_line_end, other_lines),
        ]);
    }
    let old_end = old_range.end.max(entry.indicator_end);
    let last_line_end = tree.line_end_after_value(old_end)?;
    let is_single_line = other_lines.is_empty();
    let has_old_text = !old_range.is_empty();
    // Replace only the old value's text, so that the spacing before it is kept.
    if is_single_line
        && has_old_text
        && let Some(text) = first_line.strip_prefix(' ')
    {
        return Ok(vec![tree.build_edit(old_range, text)]);
    }
    Ok(vec![
        tree.build_edit(entry.indicator_end..old_end, first_line),
        tree.build_edit(last_line_end..last_line_end, other_lines),
    ])
}
