//! Splits multi-document YAML into documents, as Kubernetes does.
//!
//! This follows `YAMLReader` in `k8s.io/apimachinery/pkg/util/yaml`, which is line-based: a line that starts with `---`
//! ends a document even inside a quoted scalar. Input that starts with `{` is first tried as concatenated JSON objects.
//!
//! **Invariant:** concatenating the `whole` spans of all chunks reproduces the input.

use std::ops::Range;

use memchr::{memchr, memmem};
use serde::de::IgnoredAny;

use crate::diagnostic::source::Span;

const DOCUMENT_SEPARATOR: &str = "---";

/// One document of the input, possibly empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chunk {
    /// The span of the document, including the preceding separator line.
    pub whole: Span,
    /// The span that is parsed as YAML.
    pub content: Span,
    /// Whether a separator line precedes the document.
    pub(crate) separated: bool,
}

/// An invalid separator: `---` followed by something other than whitespace or a comment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SplitError {
    /// The span of the line, without its line ending.
    pub(crate) line: Span,
}

/// Splits multi-document YAML into its documents, in order.
///
/// # Errors
///
/// Fails at an invalid separator line. Kubernetes rejects the entire input in that case, so no document is returned.
pub fn split(text: &str) -> Result<Vec<Chunk>, SplitError> {
    let (mut chunks, start) = split_leading_json(text);
    let mut current = UnfinishedChunk { start, content_start: start, separated: false };
    for line in separator_lines(text, start) {
        let line_text = text.get(line.clone()).unwrap_or_default();
        let rest = line_text.strip_prefix(DOCUMENT_SEPARATOR).unwrap_or_default().trim();
        if !rest.is_empty() && !rest.starts_with('#') {
            return Err(SplitError { line: Span::new(line.start, line.start + line_text.trim_end().len()) });
        }
        let follows_content = line.start > current.content_start;
        if follows_content {
            chunks.push(current.close(line.start));
            current = UnfinishedChunk { start: line.start, content_start: line.end, separated: true };
        } else {
            // As in `YAMLReader`, a `---` line starts no new document if no content precedes it. The line remains part
            // of the current document's content.
            current.separated = true;
        }
    }
    if current.start < text.len() {
        chunks.push(current.close(text.len()));
    }
    Ok(chunks)
}

/// A document whose end offset is not known yet. `start` includes its `---` line; `content_start` does not.
struct UnfinishedChunk {
    start: usize,
    content_start: usize,
    separated: bool,
}

impl UnfinishedChunk {
    fn close(&self, end: usize) -> Chunk {
        Chunk {
            whole: Span::new(self.start, end),
            content: Span::new(self.content_start, end),
            separated: self.separated,
        }
    }
}

/// Returns the ranges of the lines that start with `---`, including their line endings, from offset `start` on.
fn separator_lines(text: &str, start: usize) -> impl Iterator<Item = Range<usize>> {
    let rest = text.as_bytes().get(start..).unwrap_or_default();
    let at_start = rest.starts_with(DOCUMENT_SEPARATOR.as_bytes()).then_some(0);
    let after_newlines = memmem::find_iter(rest, b"\n---").map(|newline| newline + 1);
    at_start.into_iter().chain(after_newlines).map(move |offset_in_rest| {
        let from_separator = rest.get(offset_in_rest..).unwrap_or_default();
        let line_len = memchr(b'\n', from_separator).map_or(from_separator.len(), |newline| newline + 1);
        let line_start = start + offset_in_rest;
        line_start..line_start + line_len
    })
}

/// Returns the leading JSON objects of the input, and the offset at which YAML starts.
fn split_leading_json(text: &str) -> (Vec<Chunk>, usize) {
    let mut chunks = Vec::new();
    let mut start = 0;
    if text.trim_start().starts_with('{') {
        let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
        while let Some(Ok(_)) = values.next() {
            let end = values.byte_offset();
            let span = Span::new(start, end);
            chunks.push(Chunk { whole: span, content: span, separated: false });
            start = end;
        }
    }
    let end = yaml_start_offset(text, start);
    if let Some(last) = chunks.last_mut() {
        // The last object's full span also covers the whitespace before the YAML, so that no byte is lost.
        last.whole = Span::new(last.whole.range().start, end);
    }
    (chunks, end)
}

/// Returns the offset at which YAML starts after a JSON object, skipping whitespace up to the start of the next line.
/// `json_end` is 0 if the input does not start with JSON.
fn yaml_start_offset(text: &str, json_end: usize) -> usize {
    if json_end == 0 {
        return 0;
    }
    let after_json = text.get(json_end..).unwrap_or_default();
    let rest_of_line = after_json.split_inclusive('\n').next().unwrap_or_default();
    let whitespace_len = rest_of_line.len() - rest_of_line.trim_start().len();
    json_end + whitespace_len
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_are_split_at_separator_lines() {
        // As in Kubernetes, a `---` line separates only after some content. Otherwise it is part of the next document.
        for (text, want) in [
            ("", &[][..]),
            ("a: 1\n", &["a: 1\n"]),
            ("---\na: 1\n---\nb: 2", &["---\na: 1\n", "b: 2"]),
            ("a: 1\n--- # x\nb: 2\n---\n", &["a: 1\n", "b: 2\n", ""]),
            ("---\n---\nb: 2\n", &["---\n", "b: 2\n"]),
            ("a: 1\n---\n---\nb: 2\n", &["a: 1\n", "---\nb: 2\n"]),
            ("a: 1\r\n---\r\nb: 2\r\n", &["a: 1\r\n", "b: 2\r\n"]),
            ("{\"a\": 1}\n{\"b\": 2}\n", &["{\"a\": 1}", "\n{\"b\": 2}"]),
            ("{\"a\": 1}{}\n", &["{\"a\": 1}", "{}"]),
            ("{\"a\": 1}\n---\nb: 2\n", &["{\"a\": 1}", "---\nb: 2\n"]),
            ("{\"a\": 1} # x\nb: 2\n", &["{\"a\": 1}", "# x\nb: 2\n"]),
            ("{a: 1}\n---\nb: 2\n", &["{a: 1}\n", "b: 2\n"]),
        ] {
            let chunks = split(text).unwrap();
            let slice = |span: Span| text.get(span.range()).unwrap();
            let contents: Vec<&str> = chunks.iter().map(|chunk| slice(chunk.content)).collect();
            assert_eq!(contents, want, "{text:?}");
            let whole: String = chunks.iter().map(|chunk| slice(chunk.whole)).collect();
            assert_eq!(whole, text);
        }
    }

    #[test]
    fn a_broken_separator_is_an_error_with_its_line() {
        for (text, want) in [("---x\n", 0..4), ("a: 1\n----\n", 5..9), ("a: \"\n--- b \"\n", 5..12)] {
            assert_eq!(split(text), Err(SplitError { line: Span::new(want.start, want.end) }), "{text:?}");
        }
    }
}
