//! Locates and inserts a managed block in a Corefile. Removing an inserted block restores the original text.

use std::ops::Range;

use crate::clients::managed_block::{Markers, include_added_line_break};
use crate::diagnostic::source::Span;

/// The first line of a `hosts` block that `rmq` created. `rmq` removes that block when it removes the last managed
/// block inside it.
pub(super) const GENERATED_HOSTS_START: &str = "hosts { # made by rmq, and taken out with the last lines of rmq";
/// The closing lines of a `hosts` block that `rmq` created.
pub(super) const GENERATED_HOSTS_END: [&str; 3] = ["ttl 60", "fallthrough", "}"];

/// The marker prefixes, which are the same for all clusters.
const BEGIN_MARKER_PREFIX: &str = "# BEGIN rmq ";
const END_MARKER_PREFIX: &str = "# END rmq ";

/// Returns the byte range of everything that `rmq` inserted for one cluster: the lines from marker to marker, and the
/// enclosing `hosts` block if `rmq` created it only for them. Returns `None` if the text has no such markers.
///
/// # Errors
///
/// The span of an unmatched marker.
pub(super) fn find_managed_block(text: &str, markers: &Markers) -> Result<Option<Range<usize>>, Span> {
    let inserted = markers.block_range(text).map_err(|marker| Span::new(marker.start, marker.end))?;
    let Some(marked_lines) = inserted else { return Ok(None) };
    let block = generated_hosts_range(text, &marked_lines).unwrap_or(marked_lines);
    Ok(Some(include_added_line_break(text, block)))
}

/// Returns the range of the `hosts` block around `lines`, if `rmq` created that block and it contains nothing else.
fn generated_hosts_range(text: &str, lines: &Range<usize>) -> Option<Range<usize>> {
    let start = line_start(text, lines.start.checked_sub(1)?);
    if text.get(start..lines.start)?.trim() != GENERATED_HOSTS_START {
        return None;
    }
    let mut end = lines.end;
    for expected in GENERATED_HOSTS_END {
        let line = text.get(end..)?.split_inclusive('\n').next()?;
        if line.trim() != expected {
            return None;
        }
        end += line.len();
    }
    Some(start..end)
}

/// Inserts `lines` at `offset`, which must be the start of a line or the end of the text. Otherwise returns `None`.
///
/// Returns the new text and the range of the inserted lines.
pub(super) fn insert(text: &str, offset: usize, lines: &str, line_end: &str) -> Option<(String, Range<usize>)> {
    let (head, tail) = text.split_at_checked(offset)?;
    let is_line_start = head.is_empty() || head.ends_with('\n');
    let inserted = if is_line_start {
        lines.to_owned()
    } else if tail.is_empty() {
        // The text has no final newline. Move the last line break of `lines` to the front, so the result has none.
        let without_last_break = lines.strip_suffix(line_end)?;
        format!("{line_end}{without_last_break}")
    } else {
        return None;
    };
    Some((format!("{head}{inserted}{tail}"), offset..offset + inserted.len()))
}

/// Returns the `# BEGIN` marker of the managed block that contains `offset`. An unclosed block does not count.
pub(super) fn enclosing_block_marker(text: &str, offset: usize) -> Option<&str> {
    let mut open = None;
    for line in text.get(..offset)?.split_inclusive('\n').map(str::trim) {
        if line.starts_with(BEGIN_MARKER_PREFIX) {
            open = Some(line);
        } else if line.starts_with(END_MARKER_PREFIX) {
            open = None;
        }
    }
    let begin_marker = open?;
    let end_marker = begin_marker.replacen(BEGIN_MARKER_PREFIX, END_MARKER_PREFIX, 1);
    let is_closed_later = text.get(offset..)?.lines().any(|line| line.trim() == end_marker);
    is_closed_later.then_some(begin_marker)
}

/// Returns the start of the line that contains an offset.
pub(super) fn line_start(text: &str, offset: usize) -> usize {
    text.get(..offset).and_then(|before| before.rfind('\n')).map_or(0, |newline| newline + 1)
}

/// Returns the indentation before an offset, if only whitespace precedes it on its line.
pub(super) fn indent_before(text: &str, offset: usize) -> Option<&str> {
    let before = text.get(line_start(text, offset)..offset)?;
    before.trim_matches([' ', '\t']).is_empty().then_some(before)
}
