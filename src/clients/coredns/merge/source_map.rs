//! Maps spans in a Corefile to locations in the input.

use std::ops::Range;

use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, msg};

/// Maps offsets in a Corefile to offsets in the input that contains it, such as a ConfigMap manifest.
#[derive(Clone, Debug)]
pub struct SourceMap {
    source: SourceId,
    layout: Layout,
    /// The byte range of the managed block, which is cut out of the Corefile before parsing.
    removed_range: Range<usize>,
}

/// How the Corefile is embedded in the input.
#[derive(Clone, Debug)]
enum Layout {
    /// The whole input is the Corefile.
    Plain,
    /// A YAML block scalar, with the start offset of each line in the Corefile and in the input.
    BlockScalar(Vec<(usize, usize)>),
    /// A quoted YAML string, with its span in the input and the start offset of each line in the Corefile.
    QuotedScalar(Span, Vec<usize>),
}

impl SourceMap {
    /// Returns the source map for an input that is a plain Corefile.
    pub fn from_plain_text(source: SourceId) -> Self {
        Self { source, layout: Layout::Plain, removed_range: 0..0 }
    }

    /// Returns the source map for a Corefile in a YAML string. `scalar_span` is the span of that string in `input`.
    pub(crate) fn from_yaml_string(source: SourceId, input: &str, scalar_span: Span, corefile: &str) -> Self {
        let quoted = || {
            let starts = corefile.match_indices('\n').map(|(end, _)| end + 1);
            Layout::QuotedScalar(scalar_span, std::iter::once(0).chain(starts).collect())
        };
        let layout = block_line_starts(input, scalar_span, corefile).map_or_else(quoted, Layout::BlockScalar);
        Self { source, layout, removed_range: 0..0 }
    }

    /// Returns true if the Corefile is a quoted YAML string, so that its lines do not correspond to lines of the input.
    pub(super) fn is_quoted(&self) -> bool {
        matches!(self.layout, Layout::QuotedScalar(..))
    }

    /// Returns the source map for the Corefile with this byte range removed.
    pub(super) fn with_removed_range(&self, removed_range: Option<Range<usize>>) -> Self {
        Self { removed_range: removed_range.unwrap_or(0..0), ..self.clone() }
    }

    /// Points a diagnostic at a span of the Corefile.
    pub(super) fn locate_diagnostic(&self, span: Span, diagnostic: Diagnostic) -> Diagnostic {
        let span = self.original_span(span);
        let diagnostic = diagnostic.at(self.location(span));
        match &self.layout {
            Layout::QuotedScalar(_, starts) => {
                let line = starts.partition_point(|start| *start <= span.range().start);
                diagnostic.note(msg!("at line {} of the Corefile", line))
            }
            _ => diagnostic,
        }
    }

    /// Returns an error at a span of the Corefile.
    pub(super) fn error(&self, span: Span, code: Code, message: impl Into<Message>, help: &str) -> Diagnostics {
        self.locate_diagnostic(span, Diagnostic::error(code, message).help(help)).into()
    }

    /// Adds a secondary label to a diagnostic.
    pub(super) fn add_label(&self, span: Span, text: impl Into<Message>, diagnostic: Diagnostic) -> Diagnostic {
        diagnostic.label(self.location(self.original_span(span)), text)
    }

    /// Maps a span in the parsed text, from which `removed_range` was cut out, back to the original Corefile.
    fn original_span(&self, span: Span) -> Span {
        let original_offset =
            |offset: usize| if offset >= self.removed_range.start { offset + self.removed_range.len() } else { offset };
        let Range { start, end } = span.range();
        let start = original_offset(start);
        // Map the last byte instead of the exclusive end, so that a span that ends at the cut does not grow across it.
        let last_byte = original_offset(end.saturating_sub(1));
        Span::new(start, last_byte.saturating_add(1).max(start))
    }

    /// Converts a span in the Corefile to a location in the input. In a quoted YAML string, that is the whole string.
    fn location(&self, span: Span) -> Location {
        let Range { start, end } = span.range();
        let span = match &self.layout {
            Layout::Plain => span,
            Layout::QuotedScalar(scalar_span, _) => *scalar_span,
            Layout::BlockScalar(lines) => {
                // The span starts in the last line that begins at or before it.
                let index = lines.partition_point(|(line_start, _)| *line_start <= start).checked_sub(1);
                let line = index.and_then(|index| lines.get(index));
                let (line_start_in_corefile, line_start_in_input) = line.copied().unwrap_or_default();
                let start_in_input = line_start_in_input + (start - line_start_in_corefile);
                Span::new(start_in_input, start_in_input + (end - start))
            }
        };
        Location { source: self.source, span }
    }
}

/// Returns the start offsets of the lines of a `|` block scalar, in the Corefile and in the input.
///
/// Returns `None` if the scalar has another style.
fn block_line_starts(input: &str, scalar_span: Span, corefile: &str) -> Option<Vec<(usize, usize)>> {
    let text = input.get(scalar_span.range())?;
    let (header, body) = text.strip_prefix('|')?.split_once('\n')?;
    let mut input_offset = scalar_span.range().start + '|'.len_utf8() + header.len() + '\n'.len_utf8();
    let mut corefile_offset = 0;
    let mut lines = Vec::new();
    let mut raw_lines = body.split_inclusive('\n');
    for line in corefile.split_inclusive('\n') {
        // The line in the input is the Corefile line plus the YAML indentation.
        let raw_line = raw_lines.next().unwrap_or_default();
        let content = line.trim_end_matches(['\r', '\n']);
        let indent = raw_line.trim_end_matches(['\r', '\n']).len().saturating_sub(content.len());
        lines.push((corefile_offset, input_offset + indent));
        corefile_offset += line.len();
        input_offset += raw_line.len();
    }
    Some(lines)
}
