//! Replaces a value.

use std::ops::Range;

use super::place::Slot;
use super::tree::{Part, Tree, Way};
use super::{Attempt, CannotEdit, Edit};
use crate::yaml::write::with_line_ends_of;
use crate::yaml::{Node, Step, write};

pub(super) fn edits(tree: &Tree<'_>, steps: &[Step], value: &Node, attempt: Attempt) -> Result<Vec<Edit>, CannotEdit> {
    let found = tree.find(steps)?;
    match value.as_str().and_then(|text| literal(tree, found.part.range.clone(), text)) {
        Some(edit) if attempt == Attempt::First => Ok(vec![edit]),
        _ => replace(tree, &found, value),
    }
}

/// Changes the lines of a `|` block that differ, so that the others keep their bytes.
///
/// Blank lines at its end stay as they are: the caller reads the result back.
fn literal(tree: &Tree<'_>, old: Range<usize>, text: &str) -> Option<Edit> {
    // Blanks at the end of the last line are text too.
    let is_ended = tree.text.get(..old.end)?.ends_with('\n');
    let end = if is_ended { old.end } else { tree.line_end(old.end) };
    let written = tree.text.get(old.start..end)?.strip_prefix('|')?;
    let (header, body) = written.split_once('\n')?;
    let start = old.start + '|'.len_utf8() + header.len() + '\n'.len_utf8();
    let lines = lines(body, start);
    let (first, _) = lines.first()?;
    let blanks = first.get(..first.len() - first.trim_start_matches(' ').len())?;
    let indented = |line: &str| if line.is_empty() { String::new() } else { blanks.to_owned() + line };
    let wanted: Vec<String> = text.trim_end_matches('\n').split('\n').map(indented).collect();
    let is_same = |((line, _), wanted): &(&(&str, usize), &String)| {
        let is_empty = line.trim_start_matches(' ').is_empty() && line.len() <= blanks.len();
        *line == wanted.as_str() || (wanted.is_empty() && is_empty)
    };
    let head = lines.iter().zip(&wanted).take_while(is_same).count();
    let (gone, new) = (lines.get(head..)?, wanted.get(head..)?);
    let tail = gone.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
    let (gone, new) = (gone.get(..gone.len() - tail)?, new.get(..new.len() - tail)?);
    let edit = match (gone.first().zip(gone.last()), lines.get(head + gone.len()), head.checked_sub(1)) {
        (Some((from, to)), _, _) if !new.is_empty() => {
            return Some(replaced(tree, from.1, to, &ended(tree, gone, new)));
        }
        (Some((from, _)), Some(next), _) => (from.1..next.1, String::new()),
        (Some((from, to)), None, Some(before)) => {
            let before = lines.get(before)?;
            // Behind the last line of a document may be no line end: then the one before it goes.
            let is_like = ["", line_end(tree, before)].contains(&line_end(tree, to));
            let range = if is_like { end_of(before)..end_of(to) } else { from.1..tree.next_line(to.1) };
            (range, String::new())
        }
        (None, _, Some(before)) if !new.is_empty() => {
            let place = end_of(lines.get(before)?);
            (place..place, format!("\n{}", new.join("\n")))
        }
        (None, Some(next), None) if !new.is_empty() => (next.1..next.1, new.join("\n") + "\n"),
        _ => return None,
    };
    Some(tree.edit(edit.0, &edit.1))
}

/// A line without its line end, and where it starts.
type Line<'a> = (&'a str, usize);

fn end_of((line, start): &Line<'_>) -> usize {
    start + line.len()
}

fn line_end<'a>(tree: &Tree<'a>, line: &Line<'_>) -> &'a str {
    tree.text.get(end_of(line)..tree.next_line(line.1)).unwrap_or_default()
}

/// Joins the new lines. Where the old ones mix LF and CRLF, a line that stays keeps its line end.
fn ended(tree: &Tree<'_>, old: &[Line<'_>], new: &[String]) -> String {
    let of_document = with_line_ends_of(tree.text, "\n".to_owned());
    let usual = old.first().map(|line| line_end(tree, line)).filter(|end| !end.is_empty()).unwrap_or(&of_document);
    let is_mixed = old.iter().any(|line| line_end(tree, line) != usual);
    let (mut rest, mut out) = (old.iter(), String::new());
    for line in new {
        let mut ahead = rest.clone();
        let known = ahead.find(|(text, _)| is_mixed && text == line).map(|known| line_end(tree, known));
        rest = if known.is_some() { ahead } else { rest };
        out.extend([line, known.filter(|end| !end.is_empty()).unwrap_or(usual)]);
    }
    out
}

/// Puts whole lines in the place of others up to `to`, whose line end stays if it can.
fn replaced(tree: &Tree<'_>, start: usize, to: &Line<'_>, text: &str) -> Edit {
    let end = line_end(tree, to);
    let unended = || text.strip_suffix('\n').map(|text| text.strip_suffix('\r').unwrap_or(text));
    match if end.is_empty() { unended() } else { text.strip_suffix(end) } {
        Some(kept) => (start..end_of(to), kept.to_owned()),
        None => (start..tree.next_line(to.1), text.to_owned()),
    }
}

/// Returns the lines of a block up to the last one that is not blank, each with the offset where it starts.
fn lines(body: &str, start: usize) -> Vec<Line<'_>> {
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

pub(super) fn replace(tree: &Tree<'_>, found: &Way<'_>, value: &Node) -> Result<Vec<Edit>, CannotEdit> {
    let old = found.part.range.clone();
    match found.parent {
        None => root(tree, found.part, value),
        Some(_) if found.is_in_flow => Ok(vec![flow(tree, old, value)]),
        Some((parent, position)) => block(tree, tree.slot(parent, position)?, old, value),
    }
}

/// Writes a value in brackets. The empty range of a missing value, as in `{a: }` and `{a}`, lies before the colon.
fn flow(tree: &Tree<'_>, old: Range<usize>, value: &Node) -> Edit {
    let written = write::flow(value);
    let rest = tree.text.get(old.start..).unwrap_or_default();
    match rest.trim_start_matches(' ').strip_prefix(':') {
        _ if !old.is_empty() => (old, written),
        Some(behind) => {
            let place = tree.text.len() - behind.len();
            (place..place, format!(" {written}"))
        }
        None => (old, format!(": {written}")),
    }
}

fn root(tree: &Tree<'_>, part: &Part, value: &Node) -> Result<Vec<Edit>, CannotEdit> {
    if part.range.is_empty() {
        let (end, line_end) =
            (tree.text.len(), if tree.text.is_empty() || tree.text.ends_with('\n') { "" } else { "\n" });
        return Ok(vec![tree.edit(end..end, &format!("{line_end}{}\n", write::block(value, 0)))]);
    }
    let column = tree.before(part.range.start).len();
    if column > 0 && !part.is_flow {
        return Err(CannotEdit::UnusualLayout);
    }
    let text = if part.is_flow { write::flow(value) } else { write::block(value, 0) };
    Ok(vec![tree.edit(part.range.clone(), &text)])
}

/// Writes the first line behind the `:` or `-`, and the others behind the line, so that a comment there stays.
fn block(tree: &Tree<'_>, slot: Slot, old: Range<usize>, value: &Node) -> Result<Vec<Edit>, CannotEdit> {
    let mut written = String::new();
    if slot.is_item {
        written.push(' ');
        write::push_node(&mut written, value, slot.column + 2);
    } else {
        write::push_value(&mut written, value, slot.column);
    }
    let (first, rest) = written.split_at(written.find('\n').unwrap_or(written.len()));
    let head_end = tree.line_end(slot.after);
    if old.start > head_end {
        tree.end_behind(slot.after)?;
        let end = tree.end_behind(old.end)?;
        return Ok(vec![tree.edit(slot.after..slot.after, first), tree.edit(head_end..end, rest)]);
    }
    let end = tree.end_behind(old.end.max(slot.after))?;
    if let (Some(text), false, "") = (first.strip_prefix(' '), old.is_empty(), rest) {
        return Ok(vec![tree.edit(old, text)]);
    }
    let old_end = old.end.max(slot.after);
    Ok(vec![tree.edit(slot.after..old_end, first), tree.edit(end..end, rest)])
}
