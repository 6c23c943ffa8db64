//! Maps spans in a Corefile to locations in the input.

use std::ops::Range;

use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Sentence, say};

/// Maps offsets in a Corefile to offsets in the text that it came in, such as a ConfigMap.
#[derive(Clone, Debug)]
pub struct Places {
    source: SourceId,
    form: Form,
    /// The byte range that was removed from the Corefile.
    gap: Range<usize>,
}

#[derive(Clone, Debug)]
enum Form {
    /// The text is the Corefile.
    Whole,
    /// A YAML block scalar, with the start offset of each line in the Corefile and in the input.
    Lines(Vec<(usize, usize)>),
    /// A quoted string, with the start offset of each line in the Corefile.
    Quoted(Span, Vec<usize>),
}

impl Places {
    /// Returns the source map for an input that is a plain Corefile.
    pub fn whole(source: SourceId) -> Self {
        Self { source, form: Form::Whole, gap: 0..0 }
    }

    /// Returns the source map for a Corefile in a YAML string. `written` is the span of that string in `stream`.
    pub fn string(source: SourceId, stream: &str, written: Span, corefile: &str) -> Self {
        let quoted = || {
            let starts = corefile.match_indices('\n').map(|(end, _)| end + 1);
            Form::Quoted(written, std::iter::once(0).chain(starts).collect())
        };
        let form = lines(stream, written, corefile).map_or_else(quoted, Form::Lines);
        Self { source, form, gap: 0..0 }
    }

    /// Returns true when the Corefile is a quoted string, so that its lines are not lines of the text.
    pub(super) fn is_quoted(&self) -> bool {
        matches!(self.form, Form::Quoted(..))
    }

    /// Returns the source map for the Corefile with this byte range removed.
    pub(super) fn without(&self, gap: Option<Range<usize>>) -> Self {
        Self { gap: gap.unwrap_or(0..0), ..self.clone() }
    }

    /// Points a diagnostic at a span of the Corefile.
    pub(super) fn at(&self, span: Span, found: Diagnostic) -> Diagnostic {
        let span = self.given(span);
        let found = found.at(self.location(span));
        match &self.form {
            Form::Quoted(_, starts) => {
                let line = starts.partition_point(|start| *start <= span.range().start);
                found.note(say!("it is line {} of the Corefile", line))
            }
            _ => found,
        }
    }

    /// Returns an error at a span of the Corefile.
    pub(super) fn error(&self, span: Span, code: Code, message: impl Into<Sentence>, help: &str) -> Diagnostics {
        self.at(span, Diagnostic::error(code, message).help(help)).into()
    }

    /// Adds a secondary label to a diagnostic.
    pub(super) fn label(&self, span: Span, text: impl Into<Sentence>, found: Diagnostic) -> Diagnostic {
        found.label(self.location(self.given(span)), text)
    }

    /// Maps a span back to the Corefile as it was before the range was removed.
    fn given(&self, span: Span) -> Span {
        let moved = |offset: usize| if offset >= self.gap.start { offset + self.gap.len() } else { offset };
        let Range { start, end } = span.range();
        let start = moved(start);
        Span::new(start, moved(end.saturating_sub(1)).saturating_add(1).max(start))
    }

    fn location(&self, span: Span) -> Location {
        let Range { start, end } = span.range();
        let span = match &self.form {
            Form::Whole => span,
            Form::Quoted(written, _) => *written,
            Form::Lines(lines) => {
                let line = lines.partition_point(|(line, _)| *line <= start).checked_sub(1);
                let (line, shown) = line.and_then(|line| lines.get(line)).copied().unwrap_or_default();
                let shown = shown + (start - line);
                Span::new(shown, shown + (end - start))
            }
        };
        Location { source: self.source, span }
    }
}

/// Returns the start offsets of the lines of a `|` block scalar, in the Corefile and in the input.
fn lines(stream: &str, written: Span, corefile: &str) -> Option<Vec<(usize, usize)>> {
    let text = stream.get(written.range())?;
    let (header, body) = text.strip_prefix('|')?.split_once('\n')?;
    let mut shown = written.range().start + '|'.len_utf8() + header.len() + '\n'.len_utf8();
    let mut start = 0;
    let mut lines = Vec::new();
    let mut raw = body.split_inclusive('\n');
    for line in corefile.split_inclusive('\n') {
        let (raw, bare) = (raw.next().unwrap_or_default(), line.trim_end_matches(['\r', '\n']));
        let indent = raw.trim_end_matches(['\r', '\n']).len().saturating_sub(bare.len());
        lines.push((start, shown + indent));
        (start, shown) = (start + line.len(), shown + raw.len());
    }
    Some(lines)
}
