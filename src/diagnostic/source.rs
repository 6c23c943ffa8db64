//! Source texts, and locations in them.
//!
//! Every value that is read from a source keeps its [`Location`], so that a diagnostic can point at it.
//!
//! **Invariant:** this module never reads a file. The front end reads it, and adds the text with its name.

/// The index of a source in its [`Sources`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SourceId(u32);

impl SourceId {
    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

/// A half-open byte range in one source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    /// The offset of the first byte.
    pub start: u32,
    /// The offset after the last byte; equal to `start` for an empty span.
    pub(crate) end: u32,
}

impl Span {
    /// Creates the span from `start` to `end`. Offsets above 4 GiB are clamped.
    pub fn new(start: usize, end: usize) -> Self {
        let clamp = |offset: usize| u32::try_from(offset).unwrap_or(u32::MAX);
        Self { start: clamp(start), end: clamp(end) }
    }

    /// Returns the span as a range for slicing.
    pub fn range(self) -> std::ops::Range<usize> {
        self.start as usize..self.end as usize
    }
}

/// A span in a specific source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Location {
    /// The source that contains the span.
    pub source: SourceId,
    /// The byte range in the source.
    pub span: Span,
}

/// A 1-based line and column. The column counts characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The line number.
    pub line: usize,
    /// The column number.
    pub column: usize,
}

/// An input text with its name.
#[derive(Clone, Debug)]
pub struct Source {
    /// The name that diagnostics show: a path, `<stdin>` or `--set[0]`.
    pub name: String,
    /// The complete text.
    pub text: String,
}

impl Source {
    /// Returns the line and column of a byte offset. An offset beyond the text is treated as the end of the text.
    pub fn position(&self, offset: u32) -> Position {
        let end = self.text.floor_char_boundary(offset as usize);
        let before = self.text.get(..end).unwrap_or_default();
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        Position {
            line: before.bytes().filter(|byte| *byte == b'\n').count() + 1,
            column: before.get(line_start..).unwrap_or_default().chars().count() + 1,
        }
    }
}

/// An index of the line starts in a source, for looking up many positions.
#[derive(Clone, Debug)]
pub(crate) struct LineIndex<'a> {
    text: &'a str,
    line_starts: Vec<usize>,
}

impl<'a> LineIndex<'a> {
    /// Builds the index for a source.
    pub(crate) fn new(source: &'a Source) -> Self {
        let text = source.text.as_str();
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(newline, _)| newline + 1)).collect();
        Self { text, line_starts }
    }

    /// Returns the same result as [`Source::position`], by binary search.
    pub(crate) fn position(&self, offset: u32) -> Position {
        let end = self.text.floor_char_boundary(offset as usize);
        let line = self.line_starts.partition_point(|start| *start <= end);
        let start = line.checked_sub(1).and_then(|line| self.line_starts.get(line)).copied().unwrap_or_default();
        Position { line, column: self.text.get(start..end).unwrap_or_default().chars().count() + 1 }
    }
}

/// All sources of one invocation, in the order in which they were added.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    list: Vec<Source>,
}

impl Sources {
    /// Returns an empty list.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a source and returns its ID.
    pub fn add(&mut self, name: impl Into<String>, text: impl Into<String>) -> SourceId {
        let id = SourceId(u32::try_from(self.list.len()).unwrap_or(u32::MAX));
        self.list.push(Source { name: name.into(), text: text.into() });
        id
    }

    /// Returns the text of a source, or an empty string if the ID is unknown.
    pub fn text(&self, id: SourceId) -> &str {
        self.get(id).map_or("", |source| &source.text)
    }

    /// Returns a source, or `None` if the ID is unknown.
    pub fn get(&self, id: SourceId) -> Option<&Source> {
        self.list.get(id.index())
    }

    /// Iterates over the IDs of all sources.
    pub fn ids(&self) -> impl Iterator<Item = SourceId> + use<> {
        (0..self.list.len()).map(|number| SourceId(u32::try_from(number).unwrap_or(u32::MAX)))
    }

    /// Iterates over the sources in order.
    pub fn iter(&self) -> impl Iterator<Item = &Source> {
        self.list.iter()
    }

    /// Returns the text at a location, or `None` if the location is out of bounds.
    pub fn slice(&self, location: Location) -> Option<&str> {
        self.get(location.source)?.text.get(location.span.range())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_are_one_based_and_count_characters() {
        let source = Source { name: "a".into(), text: "ab\n中文: x\n".into() };
        // Each Chinese character takes three bytes, but one column. Offset 99 is beyond the end of the text.
        for (offset, line, column) in [(0, 1, 1), (2, 1, 3), (3, 2, 1), (6, 2, 2), (11, 2, 5), (99, 3, 1)] {
            assert_eq!(source.position(offset), Position { line, column }, "offset {offset}");
            assert_eq!(LineIndex::new(&source).position(offset), Position { line, column }, "offset {offset}");
        }
    }
}
