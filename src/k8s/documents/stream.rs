//! Splits multi-document YAML into documents, which are parsed on demand.

use memchr::memmem;

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::yaml::{self, Chunk, Duplicates, Node, Value};

/// One document of multi-document YAML, possibly empty.
#[derive(Clone, Copy, Debug)]
pub struct Document<'a> {
    /// The source that contains the document.
    pub(crate) source: SourceId,
    /// The zero-based index of the document in its source.
    pub(crate) index: usize,
    stream: &'a str,
    chunk: Chunk,
}

/// Splits multi-document YAML into its documents.
///
/// # Diagnostics
///
/// `INVALID_YAML` for text after a `---` separator, which makes Kubernetes reject the entire input.
pub fn split(source: SourceId, stream: &str) -> Result<Vec<Document<'_>>, Diagnostics> {
    let chunks = yaml::split(stream).map_err(|error| yaml::split_diagnostic(source, error).secret())?;
    let document = |(index, chunk)| Document { source, index, stream, chunk };
    Ok(chunks.into_iter().enumerate().map(document).collect())
}

/// Returns true if the input contains only blank lines, comments and separators.
pub(crate) fn is_empty(stream: &[u8]) -> bool {
    let is_blank = |text: &[u8]| matches!(text.trim_ascii_start(), [] | [b'#', ..]);
    let has_no_content = |line: &[u8]| {
        let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line);
        let after = line.strip_prefix(b"---").or_else(|| line.strip_prefix(b"..."));
        is_blank(after.unwrap_or(line))
    };
    stream.split(|byte| *byte == b'\n').all(has_no_content)
}

/// Returns true if the input contains no Kubernetes object. For example, the input may be a piped error message.
pub(crate) fn is_without_objects(stream: &[u8]) -> bool {
    // Fast path: nearly every input has a `kind` key near its start.
    let is_json = stream.trim_ascii_start().starts_with(b"{");
    let kind_key = if is_json { b"\"kind\"" } else { b"\nkind:" };
    if stream.starts_with(b"kind:") || memmem::find(stream, kind_key).is_some() {
        return false;
    }
    let text = String::from_utf8_lossy(stream);
    let is_object = |document: &Document<'_>| match document.skim_within_limit() {
        Ok(node) => is_manifest(&node),
        Err(_) => has_type_meta_key(document.content()),
    };
    match split(Sources::new().add("", ""), &text) {
        Ok(documents) => !documents.iter().any(is_object),
        Err(_) => !has_type_meta_key(&text),
    }
}

/// Returns true for a document with `apiVersion`, `kind` or `items`. A values file has none of them.
pub(crate) fn is_manifest(document: &Node) -> bool {
    let has = |key| document.get(key).is_some_and(|value| value.value != Value::Null);
    TYPE_META_KEYS.into_iter().chain(["items"]).any(has)
}

/// The keys that every Kubernetes object has.
const TYPE_META_KEYS: [&str; 2] = ["apiVersion", "kind"];

/// Returns true if a line of unparsable YAML or JSON starts with the key `apiVersion` or `kind`.
fn has_type_meta_key(text: &str) -> bool {
    let is_key_prefix = |before: char| " \t-[{\"'\u{feff}".contains(before);
    let is_key = |line: &str, key| {
        let after = line.trim_start_matches(is_key_prefix).strip_prefix(key);
        after.is_some_and(|after| after.trim_start_matches(['"', '\'', ' ']).starts_with(':'))
    };
    text.split(yaml::is_break).any(|line| TYPE_META_KEYS.into_iter().any(|key| is_key(line, key)))
}

impl<'a> Document<'a> {
    /// Parses the document. An empty or comment-only document yields a null node.
    ///
    /// # Diagnostics
    ///
    /// `INVALID_YAML` for YAML that Kubernetes rejects.
    pub fn read(&self) -> Result<Node, Diagnostics> {
        yaml::parse(self.source, self.stream, self.chunk.content, Duplicates::LastWins)
    }

    /// Parses the document, keeping only the scalar fields, `metadata` and `spec` of each object.
    ///
    /// # Diagnostics
    ///
    /// Reports the same diagnostics as [`Document::read`], but accepts any number of values.
    pub(crate) fn skim(&self) -> Result<Node, Diagnostics> {
        yaml::skim(self.source, self.stream, self.chunk.content)
    }

    /// Like [`Document::skim`], but refuses a document that has too many values for [`Document::read`].
    pub(crate) fn skim_within_limit(&self) -> Result<Node, Diagnostics> {
        yaml::skim_within_limit(self.source, self.stream, self.chunk.content)
    }

    /// Returns the document's text, including the preceding separator line.
    pub(crate) fn full_text(&self) -> &'a str {
        self.slice(self.chunk.whole)
    }

    /// Returns the `---` line before the document's content, or an empty string if there is none.
    pub(crate) fn separator(&self) -> &'a str {
        self.slice(Span { start: self.chunk.whole.start, end: self.chunk.content.start })
    }

    /// Returns the text that is parsed as YAML.
    pub fn content(&self) -> &'a str {
        self.slice(self.chunk.content)
    }

    /// Returns the span of the document, including the separator line.
    pub(crate) fn span(&self) -> Span {
        self.chunk.whole
    }

    /// Returns the location of the text that is parsed as YAML.
    pub(crate) fn location(&self) -> Location {
        Location { source: self.source, span: self.chunk.content }
    }

    /// Returns true if a separator line precedes the document.
    pub(crate) fn is_separated(&self) -> bool {
        self.chunk.separated
    }

    fn slice(&self, span: Span) -> &'a str {
        self.stream.get(span.range()).unwrap_or_default()
    }
}
