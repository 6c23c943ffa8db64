//! Computes the lines and columns of many diagnostics in one pass over each source.

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Location, Position, Sources};

/// The positions of all locations in a list of diagnostics.
pub(super) struct Positions<'a> {
    sources: &'a Sources,
    /// Sorted by source and start offset.
    resolved: Vec<(Location, Position)>,
}

impl<'a> Positions<'a> {
    /// Computes the position of every primary and label location. The locations are visited in source order, so each
    /// position is counted from the previous one.
    pub(super) fn new(sources: &'a Sources, diagnostics: &Diagnostics) -> Self {
        let mut all: Vec<Location> = diagnostics
            .iter()
            .flat_map(|diagnostic| {
                diagnostic.location.into_iter().chain(diagnostic.labels.iter().map(|label| label.location))
            })
            .collect();
        let mut resolved: Vec<(Location, Position)> = Vec::with_capacity(all.len());
        all.sort_by_key(|location| sort_key(*location));
        for location in &all {
            let text = sources.text(location.source);
            let offset = |location: &Location| text.floor_char_boundary(location.span.range().start);
            let previous = resolved.last().filter(|(previous, _)| previous.source == location.source);
            let (start_offset, start) = match previous {
                Some((previous_location, previous_position)) => (offset(previous_location), *previous_position),
                None => (0, Position { line: 1, column: 1 }),
            };
            let between = text.get(start_offset..offset(location)).unwrap_or_default();
            resolved.push((*location, Self::advance(start, between)));
        }
        Self { sources, resolved }
    }

    /// Returns the position at the end of `text`, which begins at `start`.
    fn advance(start: Position, text: &str) -> Position {
        match text.rsplit_once('\n') {
            Some((_, last_line)) => {
                Position { line: start.line + text.matches('\n').count(), column: last_line.chars().count() + 1 }
            }
            None => Position { column: start.column + text.chars().count(), ..start },
        }
    }

    /// Returns the file name and position of a location, which must belong to one of the diagnostics.
    pub(super) fn get(&self, location: Option<Location>) -> Option<(&'a str, Position)> {
        let location = location?;
        let index = self.resolved.partition_point(|(resolved, _)| sort_key(*resolved) < sort_key(location));
        let (_, position) = self.resolved.get(index)?;
        Some((&self.sources.get(location.source)?.name, *position))
    }
}

/// Orders locations by source, then by start offset.
fn sort_key(location: Location) -> (usize, usize) {
    (location.source.index(), location.span.range().start)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::source::Span;
    use crate::diagnostic::{Diagnostic, code};

    #[test]
    fn batch_positions_match_single_lookups() {
        let mut sources = Sources::new();
        let files = [sources.add("a", "ab\n\n中文: x\r\ny"), sources.add("b", "值: 1\n")];
        // The offsets run backwards and past the end of both texts.
        let mut locations = Vec::new();
        for source in files {
            locations.extend((0..20).map(|start| Location { source, span: Span::new(start, start + 1) }));
        }
        locations.reverse();
        let error_at = |location: &Location| Diagnostic::error(code::INVALID_YAML, "").at(*location);
        let findings = locations.iter().map(error_at).collect();
        let positions = Positions::new(&sources, &findings);
        for location in locations {
            let source = sources.get(location.source).unwrap();
            assert_eq!(positions.get(Some(location)), Some((&*source.name, source.position(location.span.start))));
        }
    }
}
