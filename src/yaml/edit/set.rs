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
    let (first, _) = lines.first()?;
    let indent = first.get(..first.len() - first.trim_start_matches(' ').len())?;
    let indented = |line: &str| if line.is_empty() { String::new() } else { indent.to_owned() + line };
    let new_lines: Vec<String> = text.trim_end_matches('\n').split('\n').map(indented).collect();
    let is_same = |((line, _), new_line): &(&(&str, usize), &String)| {
        let is_empty = line.trim_start_matches(' ').is_empty() && line.len() <= indent.len();
        *line == new_line.as_str() || (new_line.is_empty() && is_empty)
    };
    // `head` and `tail` count the unchanged lines at the start and at the end.
    let head = lines.iter().zip(&new_lines).take_while(is_same).count();
    let (removed, new) = (lines.get(head..)?, new_lines.get(head..)?);
    let tail = removed.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
    let (removed, new) = (removed.get(..removed.len() - tail)?, new.get(..new.len() - tail)?);
    // Match on the first and last removed lines, the line after them, and the index of the line before them.
    let edit = match (removed.first().zip(removed.last()), lines.get(head + removed.len()), head.checked_sub(1)) {
        (Some((from, to)), _, _) if !new.is_empty() => {
            return Some(replace_lines(tree, from.1, to, &join_lines(tree, removed, new)));
        }
        (Some((from, _)), Some(next), _) => (from.1..next.1, String::new()),
        (Some((from, to)), None, Some(before)) => {
            let before = lines.get(before)?;
            // The last line of a document may have no line ending. In that case, remove the previous line's ending.
            let has_same_ending = ["", line_ending(tree, before)].contains(&line_ending(tree, to));
            let range = if has_same_ending {
                line_end_offset(before)..line_end_offset(to)
            } else {
                from.1..tree.next_line_start(to.1)
            };
            (range, String::new())
        }
        (None, _, Some(before)) if !new.is_empty() => {
            let offset = line_end_offset(lines.get(before)?);
            (offset..offset, format!("\n{}", new.join("\n")))
        }
        (None, Some(next), None) if !new.is_empty() => (next.1..next.1, new.join("\n") + "\n"),
        _ => return None,
    };
    Some(tree.build_edit(edit.0, &edit.1))
}

/// A line without its line ending, and its start offset.
type Line<'a> = (&'a str, usize);

fn line_end_offset((line, start): &Line<'_>) -> usize {
    start + line.len()
}

fn line_ending<'a>(tree: &SyntaxTree<'a>, line: &Line<'_>) -> &'a str {
    tree.text.get(line_end_offset(line)..tree.next_line_start(line.1)).unwrap_or_default()
}

/// Joins the new lines. If the old lines mix LF and CRLF, each unchanged line keeps its line ending.
fn join_lines(tree: &SyntaxTree<'_>, old_lines: &[Line<'_>], new_lines: &[String]) -> String {
    let document_ending = with_line_ends_of(tree.text, "\n".to_owned());
    let default_ending =
        old_lines.first().map(|line| line_ending(tree, line)).filter(|end| !end.is_empty()).unwrap_or(&document_ending);
    let is_mixed = old_lines.iter().any(|line| line_ending(tree, line) != default_ending);
    let (mut rest, mut out) = (old_lines.iter(), String::new());
    for line in new_lines {
        let mut ahead = rest.clone();
        let existing = ahead.find(|(text, _)| is_mixed && text == line).map(|existing| line_ending(tree, existing));
        rest = if existing.is_some() { ahead } else { rest };
        out.extend([line, existing.filter(|end| !end.is_empty()).unwrap_or(default_ending)]);
    }
    out
}

/// Replaces the text from the offset `start` to the end of `last_line`. Keeps that line's ending if possible.
fn replace_lines(tree: &SyntaxTree<'_>, start: usize, last_line: &Line<'_>, text: &str) -> Edit {
    let end = line_ending(tree, last_line);
    let without_ending = || text.strip_suffix('\n').map(|text| text.strip_suffix('\r').unwrap_or(text));
    match if end.is_empty() { without_ending() } else { text.strip_suffix(end) } {
        Some(kept) => (start..line_end_offset(last_line), kept.to_owned()),
        None => (start..tree.next_line_start(last_line.1), text.to_owned()),
    }
}

/// Splits a block scalar's body into lines, omitting trailing blank lines.
fn split_block_lines(body: &str, start: usize) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    let mut offset = start;
    for line in body.split_inclusive('\n') {
        let text = line.strip_suffix('\n').unwrap_or(line);
        lines.push((text.strip_suffix('\r').unwrap_or(text), offset));
        offset += line.len();
    }
    let is_blank = |(line, _): &(&str, usize)| line.trim_start_matches(' ').is_empty();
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
        let (end, line_end) =
            (tree.text.len(), if tree.text.is_empty() || tree.text.ends_with('\n') { "" } else { "\n" });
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
        tree.line_end_after_value(entry.indicator_end)?;
        let end = tree.line_end_after_value(old_range.end)?;
        return Ok(vec![
            tree.build_edit(entry.indicator_end..entry.indicator_end, first_line),
            tree.build_edit(indicator_line_end..end, other_lines),
        ]);
    }
    let end = tree.line_end_after_value(old_range.end.max(entry.indicator_end))?;
    // If the new value is one line and the old value is not omitted, keep the spacing before it.
    if let (Some(text), false, "") = (first_line.strip_prefix(' '), old_range.is_empty(), other_lines) {
        return Ok(vec![tree.build_edit(old_range, text)]);
    }
    let old_end = old_range.end.max(entry.indicator_end);
    Ok(vec![tree.build_edit(entry.indicator_end..old_end, first_line), tree.build_edit(end..end, other_lines)])
}
