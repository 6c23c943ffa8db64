//! Extracts the source excerpt for a diagnostic. Its size is bounded for any input.
//!
//! Masking secrets changes the text, so spans are recomputed. Text before a mask keeps its column.

use std::ops::Range;

use crate::diagnostic::redact::MASK;
use crate::diagnostic::source::{Source, Span};

/// The maximum distance in lines between two spans that share an excerpt.
const MAX_LINE_DISTANCE: usize = 30;
/// The maximum length of a line in an excerpt. Longer lines are machine-generated, and would fill the screen.
const MAX_LINE_BYTES: usize = 8192;

/// Consecutive source lines, with the spans to highlight in them.
pub(super) struct Excerpt {
    /// The 1-based number of the first line.
    pub(super) first_line: usize,
    pub(super) text: String,
    /// The byte ranges to highlight in `text`, in the order of the requested spans.
    pub(super) ranges: Vec<Range<usize>>,
}

/// A line with its secrets masked.
struct MaskedLine {
    text: String,
    /// Each masked range of the original line, with the offset of its mask in `text`.
    masks: Vec<(Range<usize>, usize)>,
}

/// A callback that returns the byte ranges to mask in a line. Its arguments are the preceding text and the line.
pub(super) type FindMasks<'a> = &'a dyn Fn(&str, &str) -> Vec<Range<usize>>;

/// A span with the line in which it starts.
struct LocatedSpan {
    line_number: usize,
    line_start: usize,
    span: Span,
}

/// Returns true if two spans of one source fit into one excerpt.
pub(super) fn fit_in_one_excerpt(source: &Source, first: Span, second: Span) -> bool {
    source.position(first.start).line.abs_diff(source.position(second.start).line) <= MAX_LINE_DISTANCE
}

/// Returns the excerpt that shows these spans, which must be near each other.
///
/// The spans in `secrets` are masked, and so are the ranges that `find_masks` returns.
/// Returns `None` if the lines are blank, or if one of them is too long.
pub(super) fn extract(source: &Source, spans: &[Span], secrets: &[Span], find_masks: FindMasks<'_>) -> Option<Excerpt> {
    let located_spans: Vec<LocatedSpan> = spans.iter().map(|span| locate_span(source, *span)).collect();
    let first = located_spans.iter().min_by_key(|located| located.line_number)?;
    let last = located_spans.iter().max_by_key(|located| located.line_number)?;
    let mut excerpt =
        Excerpt { first_line: first.line_number, text: String::new(), ranges: vec![0..0; located_spans.len()] };
    let mut start = first.line_start;
    for line_number in first.line_number..=last.line_number {
        let masked = masked_line(&source.text, start, secrets, find_masks)?;
        let line_offset = excerpt.text.len();
        for (located, range) in located_spans.iter().zip(&mut excerpt.ranges) {
            if located.line_number == line_number {
                let range_in_line = masked_range(&masked, start, located.span);
                *range = line_offset + range_in_line.start..line_offset + range_in_line.end;
            }
        }
        excerpt.text.extend([&masked.text, "\n"]);
        start = next_line_start(&source.text, start);
    }
    (!excerpt.text.trim().is_empty()).then_some(excerpt)
}

fn locate_span(source: &Source, span: Span) -> LocatedSpan {
    let text = &source.text;
    let offset = (span.start as usize).min(text.len());
    let before = text.get(..offset).unwrap_or_default();
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    LocatedSpan { line_number: source.position(span.start).line, line_start, span }
}

/// Returns the offset of the line after the one that contains `start`, or the end of the text.
fn next_line_start(text: &str, start: usize) -> usize {
    let rest = text.get(start..).unwrap_or_default();
    rest.find('\n').map_or(text.len(), |newline| start + newline + 1)
}

/// Returns the offset in `line` at which the first of the `secrets` begins; `None` if only whitespace would be masked.
/// `line_start` is the offset of `line` in its source.
fn first_secret_offset(line: &str, line_start: usize, secrets: &[Span]) -> Option<usize> {
    let line_end = line_start + line.len();
    let indent = line.len() - line.trim_start_matches(' ').len();
    let ranges = secrets.iter().map(|secret| secret.range());
    let overlapping = ranges.filter(|secret| secret.start < line_end && secret.end > line_start);
    // A secret that starts in an earlier line is masked from the end of this line's indentation.
    let offset = overlapping.map(|secret| secret.start.checked_sub(line_start).unwrap_or(indent)).min()?;
    let secret_text = line.get(offset..)?;
    if secret_text.trim().is_empty() { None } else { Some(offset) }
}

/// Returns the line at offset `start` with its secrets masked, and without its line break.
///
/// A span in `secrets` is masked to the end of the line. Returns `None` if the line is too long to show.
fn masked_line(text: &str, start: usize, secrets: &[Span], find_masks: FindMasks<'_>) -> Option<MaskedLine> {
    let (before, rest) = text.split_at_checked(start)?;
    let line = rest.split(['\n', '\r']).next().unwrap_or_default();
    let secret_start = first_secret_offset(line, start, secrets);
    let visible_length = secret_start.unwrap_or(line.len());
    if visible_length > MAX_LINE_BYTES {
        return None;
    }
    let mut ranges = find_masks(before, line.get(..visible_length)?);
    match (ranges.last_mut(), secret_start) {
        // The last mask ends where the secret starts, so one mask covers both.
        (Some(last), Some(from)) if last.end == from => last.end = line.len(),
        _ => ranges.extend(secret_start.map(|from| from..line.len())),
    }
    let mut masked = MaskedLine { text: String::new(), masks: Vec::new() };
    let mut copied_up_to = 0;
    for range in ranges {
        masked.text += line.get(copied_up_to..range.start)?;
        copied_up_to = range.end;
        masked.masks.push((range, masked.text.len()));
        masked.text += MASK;
    }
    masked.text += line.get(copied_up_to..)?;
    Some(masked)
}

/// Maps a source span to its range in the masked line. `start` is the offset of that line in the source.
/// A span that overlaps a mask covers the whole mask.
fn masked_range(masked: &MaskedLine, start: usize, span: Span) -> Range<usize> {
    let span_start = (span.start as usize).saturating_sub(start);
    let span_end = (span.end as usize).saturating_sub(start);
    let masked_start = match masked.masks.iter().rfind(|(hidden, _)| hidden.start <= span_start) {
        Some((hidden, mask_start)) if span_start < hidden.end => *mask_start,
        Some((hidden, mask_start)) => mask_start + MASK.len() + (span_start - hidden.end),
        None => span_start,
    };
    // The end of a span is exclusive, so a mask that starts exactly there does not affect it.
    let masked_end = match masked.masks.iter().rfind(|(hidden, _)| hidden.start < span_end) {
        Some((hidden, mask_start)) => mask_start + MASK.len() + span_end.saturating_sub(hidden.end),
        None => span_end,
    };
    let from = masked.text.floor_char_boundary(masked_start);
    from..masked.text.floor_char_boundary(masked_end).max(from)
}

#[cfg(test)]
mod tests {
    use super::*;

    const NO_MASKS: FindMasks<'_> = &|_, _| Vec::new();

    #[test]
    fn secrets_are_masked_in_every_line_they_touch() {
        let text = "a: one\nb: |\n  two\n  three\nc: 1\n";
        // The secrets are the values of `a` and `b`.
        let secrets = [Span::new(3, 6), Span::new(10, 26)];
        for (at, expected) in
            [(0, "a: ********"), (7, "b: ********"), (12, "  ********"), (18, "  ********"), (26, "c: 1")]
        {
            assert_eq!(masked_line(text, at, &secrets, NO_MASKS).unwrap().text, expected, "at {at}");
        }
    }

    /// Returns the excerpt's first line number, its text, and the highlighted text of each span.
    fn extract_spans(text: &str, spans: &[(usize, usize)]) -> (usize, String, Vec<String>) {
        let source = Source { name: "a".into(), text: text.into() };
        let spans: Vec<Span> = spans.iter().map(|(start, end)| Span::new(*start, *end)).collect();
        let secrets: Vec<Span> = text.find("hunter2").map(|at| Span::new(at, at + 7)).into_iter().collect();
        let excerpt = extract(&source, &spans, &secrets, NO_MASKS).expect("a window");
        let highlighted =
            excerpt.ranges.iter().map(|range| excerpt.text.get(range.clone()).unwrap().to_owned()).collect();
        (excerpt.first_line, excerpt.text, highlighted)
    }

    #[test]
    fn excerpt_contains_the_lines_of_its_spans() {
        // Spans are byte ranges. The result is (first line number, excerpt text, highlighted text of each span).
        assert_eq!(
            extract_spans("a: 1\nb: 2\nc: 3\n", &[(10, 11), (5, 6)]),
            (2, "b: 2\nc: 3\n".into(), vec!["c".into(), "b".into()])
        );
        // A span over several lines shows only its first line.
        assert_eq!(extract_spans("a: |\n  x\n  y\n", &[(0, 12)]), (1, "a: |\n".into(), vec!["a: |".into()]));
    }

    #[test]
    fn span_inside_a_secret_highlights_the_whole_mask() {
        let highlighted_text = |byte_range: (usize, usize)| {
            let (_, _, highlighted) = extract_spans("password: hunter2", &[byte_range]);
            highlighted
        };
        let (inside_secret, whole_line, key_only) = ((12, 14), (0, 17), (0, 8));
        assert_eq!(highlighted_text(inside_secret), ["********"]);
        assert_eq!(highlighted_text(whole_line), ["password: ********"]);
        assert_eq!(highlighted_text(key_only), ["password"]);
    }

    #[test]
    fn blank_or_long_lines_have_no_excerpt() {
        let source = Source { name: "a".into(), text: "a: 1\n\n".into() };
        assert!(extract(&source, &[Span::new(6, 6)], &[], NO_MASKS).is_none());
        assert!(extract(&source, &[Span::new(99, 120)], &[], NO_MASKS).is_none());
        assert!(extract(&source, &[], &[], NO_MASKS).is_none());
        let long = Source { name: "a".into(), text: "x".repeat(MAX_LINE_BYTES + 1) };
        assert!(extract(&long, &[Span::new(5, 6)], &[], NO_MASKS).is_none());
    }
}
