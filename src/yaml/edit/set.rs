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
    match value.as_str().and_then(|text| edit_literal_block(tree, target.node.range.clone(), text)) {
        Some(edit) if strategy == EditStrategy::Preferred => Ok(vec![edit]),
        _ => replace_value(tree, &target, value),
    }
}

/// Edits only the changed lines of a literal (`|`) block scalar.
///
/// Trailing blank lines are left unchanged, so the caller must verify the result. Returns `None` if the old value is
/// not a literal block scalar, or if no line differs.
fn edit_literal_block(tree: &SyntaxTree<'_>, old_range: Range<usize>, text: &str) -> Option<Edit> {
    // Trailing whitespace on the last line is part of the value.
    let ends_with_newline = tree.text.get(..old_range.end)?.ends_with('\n');
    let end = if ends_with_newline { old_range.end } else { tree.line_end(old_range.end) };
    let source = tree.text.get(old_range.start..end)?.strip_prefix('|')?;
    let (header, body) = source.split_once('\n')?;
    let start = old_range.start + '|'.len_utf8() + header.len() + '\n'.len_utf8();
    let lines = split_block_lines(body, start);
    let first_line = lines.first()?.text;
    let indent = first_line.get(..first_line.len() - first_line.trim_start_matches(' ').len())?;
    let indented = |line: &str| if line.is_empty() { String::new() } else { indent.to_owned() + line };
    let new_lines: Vec<String> = text.trim_end_matches('\n').split('\n').map(indented).collect();
    let is_same = |(old_line, new_line): &(&Line<'_>, &String)| {
        let is_old_blank = old_line.text.trim_start_matches(' ').is_empty() && old_line.text.len() <= indent.len();
        old_line.text == new_line.as_str() || (new_line.is_empty() && is_old_blank)
    };
    // `head` and `tail` count the unchanged lines at the start and at the end.
    let head = lines.iter().zip(&new_lines).take_while(is_same).count();
    let (removed, added) = (lines.get(head..)?, new_lines.get(head..)?);
    let tail = removed.iter().rev().zip(added.iter().rev()).take_while(is_same).count();
    let (removed, added) = (removed.get(..removed.len() - tail)?, added.get(..added.len() - tail)?);
    let previous_line = head.checked_sub(1).and_then(|index| lines.get(index));
    edit_lines(tree, previous_line, removed, lines.get(head + removed.len()), added)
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
    let first_and_last_removed = removed.first().zip(removed.last());
    let (range, replacement) = match (first_and_last_removed, next_line, previous_line) {
        // Replace lines.
        (Some((first, last)), _, _) if !added.is_empty() => {
            return Some(replace_lines(tree, first.start, last, &join_lines(tree, removed, added)));
        }
        // Delete lines before an unchanged line.
        (Some((first, _)), Some(next), _) => (first.start..next.start, String::new()),
        // Delete the last lines of the block.
        (Some((first, last)), None, Some(previous)) => {
            // The last line of a document may have no line ending. In that case, remove the previous line's ending.
            let has_same_ending = ["", line_ending(tree, previous)].contains(&line_ending(tree, last));
            let range = if has_same_ending {
                line_end_offset(previous)..line_end_offset(last)
            } else {
                first.start..tree.next_line_start(last.start)
            };
            (range, String::new())
        }
        // Insert lines after an unchanged line.
        (None, _, Some(previous)) if !added.is_empty() => {
            let offset = line_end_offset(previous);
            (offset..offset, format!("\n{}", added.join("\n")))
        }
        // Insert lines at the start of the block.
        (None, Some(next), None) if !added.is_empty() => (next.start..next.start, added.join("\n") + "\n"),
        _ => return None,
    };
    Some(tree.build_edit(range, &replacement))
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
    let default_ending =
        old_lines.first().map(|line| line_ending(tree, line)).filter(|end| !end.is_empty()).unwrap_or(&document_ending);
    let is_mixed = old_lines.iter().any(|line| line_ending(tree, line) != default_ending);
    let (mut unmatched_old_lines, mut out) = (old_lines.iter(), String::new());
    for line in new_lines {
        // Search a clone of the iterator, so that old lines are consumed only if one of them matches.
        let mut search = unmatched_old_lines.clone();
        let old_ending = search.find(|old| is_mixed && old.text == line.as_str()).map(|old| line_ending(tree, old));
        if old_ending.is_some() {
            unmatched_old_lines = search;
        }
        out.extend([line, old_ending.filter(|end| !end.is_empty()).unwrap_or(default_ending)]);
    }
    out
}

/// Replaces the text from the offset `start` to the end of `last_line`. Keeps that line's ending if possible.
fn replace_lines(tree: &SyntaxTree<'_>, start: usize, last_line: &Line<'_>, text: &str) -> Edit {
    let old_ending = line_ending(tree, last_line);
    let text_without_ending = if old_ending.is_empty() {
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
    lines.truncate(lines.iter().rposition(|line| !is_blank(line)).map_or(0, |last| last + 1));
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
    let rest = tree.text.get(old_range.start..).unwrap_or_default();
    match rest.trim_start_matches(' ').strip_prefix(':') {
        _ if !old_range.is_empty() => (old_range, rendered),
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
    // The old value starts on a later line than the `:` or `-`.
    if old_range.start > indicator_line_end {
        // Fail if anything other than a comment follows the `:` or `-`.
        tree.line_end_after_value(entry.indicator_end)?;
        let end = tree.line_end_after_value(old_range.end)?;
        return Ok(vec![
            tree.build_edit(entry.indicator_end..entry.indicator_end, first_line),
            tree.build_edit(indicator_line_end..end, other_lines),
        ]);
    }
    let end = tree.line_end_after_value(old_range.end.max(entry.indicator_end))?;
    // If the new value is one line and the old value is not omitted, keep the spacing before it.
    if other_lines.is_empty()
        && !old_range.is_empty()
        && let Some(text) = first_line.strip_prefix(' ')
    {
        return Ok(vec![tree.build_edit(old_range, text)]);
    }
    let old_end = old_range.end.max(entry.indicator_end);
    Ok(vec![tree.build_edit(entry.indicator_end..old_end, first_line), tree.build_edit(end..end, other_lines)])
}
