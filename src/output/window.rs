//! Extracts the source excerpt for a diagnostic. Its size is bounded for any input.
//!
//! Masking secrets changes the text, so spans are recomputed. Text before a mask keeps its column.

use std::ops::Range;

use crate::diagnostic::redact::MASK;
use crate::diagnostic::source::{Source, Span};

/// Spans that are more lines apart than this get separate excerpts.
const REACH: usize = 30;
/// Longer lines are not shown: they are machine-generated, and would fill the screen.
const LONGEST: usize = 8192;

/// Consecutive source lines, with the spans to highlight in them.
pub(super) struct Window {
    /// The 1-based number of the first line.
    pub(super) first_line: usize,
    pub(super) text: String,
    /// The ranges in `text`, in the order of the requested spans.
    pub(super) places: Vec<Range<usize>>,
}

/// A line with its secrets masked.
struct Shown {
    text: String,
    /// Each masked range of the original line, with the offset of its mask in `text`.
    masks: Vec<(Range<usize>, usize)>,
}

/// Returns the ranges of free text to mask in a line, given the text above it.
pub(super) type Hidden<'a> = &'a dyn Fn(&str, &str) -> Vec<Range<usize>>;

/// A span with the line in which it starts.
struct Mark {
    number: usize,
    line_start: usize,
    span: Span,
}

/// Returns true if two spans of one source fit into one excerpt.
pub(super) fn near(source: &Source, one: Span, other: Span) -> bool {
    source.position(one.start).line.abs_diff(source.position(other.start).line) <= REACH
}

/// Returns the excerpt that shows these spans, which must be near each other.
///
/// Returns `None` if the lines are blank, or if one of them is too long.
pub(super) fn window(source: &Source, spans: &[Span], secrets: &[Span], hidden: Hidden<'_>) -> Option<Window> {
    let places: Vec<Mark> = spans.iter().map(|span| place(source, *span)).collect();
    let first = places.iter().min_by_key(|place| place.number)?;
    let last = places.iter().max_by_key(|place| place.number)?;
    let mut window = Window { first_line: first.number, text: String::new(), places: vec![0..0; places.len()] };
    let mut start = first.line_start;
    for number in first.number..=last.number {
        let shown = line(&source.text, start, secrets, hidden)?;
        for (mark, place) in places.iter().zip(&mut window.places).filter(|(mark, _)| mark.number == number) {
            let span = in_line(&shown, start, mark.span);
            *place = window.text.len() + span.start..window.text.len() + span.end;
        }
        window.text.extend([&shown.text, "\n"]);
        start = next_line(&source.text, start);
    }
    (!window.text.trim().is_empty()).then_some(window)
}

fn place(source: &Source, span: Span) -> Mark {
    let text = &source.text;
    let offset = (span.start as usize).min(text.len());
    let before = text.get(..offset).unwrap_or_default();
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    Mark { number: source.position(span.start).line, line_start, span }
}

fn next_line(text: &str, start: usize) -> usize {
    let rest = text.get(start..).unwrap_or_default();
    rest.find('\n').map_or(text.len(), |newline| start + newline + 1)
}

/// Returns the masked line that starts at `start`, without its line break. A secret is masked to the end of the line.
fn line(text: &str, start: usize, secrets: &[Span], hidden: Hidden<'_>) -> Option<Shown> {
    let (before, rest) = text.split_at_checked(start)?;
    let line = rest.split(['\n', '\r']).next().unwrap_or_default();
    let blanks = line.len() - line.trim_start_matches(' ').len();
    let here = secrets.iter().map(|secret| secret.range()).filter(|secret| secret.start < start + line.len());
    let here = here.filter(|secret| secret.end > start);
    let first = here.map(|secret| secret.start.checked_sub(start).unwrap_or(blanks)).min();
    let first = first.filter(|from| line.get(*from..).is_some_and(|secret| !secret.trim().is_empty()));
    if first.unwrap_or(line.len()) > LONGEST {
        return None;
    }
    let mut ranges = hidden(before, line.get(..first.unwrap_or(line.len()))?);
    match (ranges.last_mut(), first) {
        (Some(last), Some(from)) if last.end == from => last.end = line.len(),
        _ => ranges.extend(first.map(|from| from..line.len())),
    }
    let (mut shown, mut end) = (Shown { text: String::new(), masks: Vec::new() }, 0);
    for range in ranges {
        shown.text += line.get(end..range.start)?;
        end = range.end;
        shown.masks.push((range, shown.text.len()));
        shown.text += MASK;
    }
    shown.text += line.get(end..)?;
    Some(shown)
}

/// Maps a span to its range in the masked line. A span that overlaps a mask covers the whole mask.
fn in_line(shown: &Shown, start: usize, span: Span) -> Range<usize> {
    let moved = |offset: u32, is_end: bool| {
        let offset = (offset as usize).saturating_sub(start);
        let moved = match shown.masks.iter().rfind(|(range, _)| range.start + usize::from(is_end) <= offset) {
            Some((range, mask)) if is_end || offset >= range.end => {
                mask + MASK.len() + offset.saturating_sub(range.end)
            }
            Some((_, mask)) => *mask,
            None => offset,
        };
        shown.text.floor_char_boundary(moved)
    };
    let from = moved(span.start, false);
    from..moved(span.end, true).max(from)
}

#[cfg(test)]
mod tests {
    use super::*;

    const NONE: Hidden<'_> = &|_, _| Vec::new();

    #[test]
    fn secrets_are_masked_in_every_line_they_touch() {
        let text = "a: one\nb: |\n  two\n  three\nc: 1\n";
        let secrets = [Span::new(3, 6), Span::new(10, 26)];
        for (at, want) in [(0, "a: ********"), (7, "b: ********"), (12, "  ********"), (18, "  ********"), (26, "c: 1")]
        {
            assert_eq!(line(text, at, &secrets, NONE).unwrap().text, want, "at {at}");
        }
    }

    fn shown(text: &str, spans: &[(usize, usize)]) -> (usize, String, Vec<String>) {
        let source = Source { name: "a".into(), text: text.into() };
        let spans: Vec<Span> = spans.iter().map(|(start, end)| Span::new(*start, *end)).collect();
        let secrets: Vec<Span> = text.find("hunter2").map(|at| Span::new(at, at + 7)).into_iter().collect();
        let window = window(&source, &spans, &secrets, NONE).expect("a window");
        let places = window.places.iter().map(|place| window.text.get(place.clone()).unwrap().to_owned()).collect();
        (window.first_line, window.text, places)
    }

    #[test]
    fn a_window_holds_the_lines_of_its_places() {
        assert_eq!(
            shown("a: 1\nb: 2\nc: 3\n", &[(10, 11), (5, 6)]),
            (2, "b: 2\nc: 3\n".into(), vec!["c".into(), "b".into()])
        );
        assert_eq!(shown("a: |\n  x\n  y\n", &[(0, 12)]), (1, "a: |\n".into(), vec!["a: |".into()]));
    }

    #[test]
    fn what_is_marked_is_pointed_at_as_a_whole() {
        assert_eq!(shown("password: hunter2", &[(12, 14)]).2, ["********"]);
        assert_eq!(shown("password: hunter2", &[(0, 17)]).2, ["password: ********"]);
        assert_eq!(shown("password: hunter2", &[(0, 8)]).2, ["password"]);
    }

    #[test]
    fn nothing_to_see_is_no_window() {
        let source = Source { name: "a".into(), text: "a: 1\n\n".into() };
        assert!(window(&source, &[Span::new(6, 6)], &[], NONE).is_none());
        assert!(window(&source, &[Span::new(99, 120)], &[], NONE).is_none());
        assert!(window(&source, &[], &[], NONE).is_none());
        let long = Source { name: "a".into(), text: "x".repeat(LONGEST + 1) };
        assert!(window(&long, &[Span::new(5, 6)], &[], NONE).is_none());
    }
}
