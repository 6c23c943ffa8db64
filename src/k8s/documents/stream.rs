//! One document of a stream: its bytes, and its tree when it is asked for.

use memchr::memmem;

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::yaml::{self, Chunk, Duplicates, Node, Value};

/// One document of a stream, possibly an empty one.
#[derive(Clone, Copy, Debug)]
pub struct Document<'a> {
    /// The stream.
    pub source: SourceId,
    /// Its number in the stream, from 0.
    pub index: usize,
    stream: &'a str,
    chunk: Chunk,
}

/// Cuts a stream into its documents.
///
/// # Diagnostics
///
/// `INVALID_YAML` for a separator line with text behind it: Kubernetes refuses the whole stream then.
pub fn split(source: SourceId, stream: &str) -> Result<Vec<Document<'_>>, Diagnostics> {
    let chunks = yaml::split(stream).map_err(|error| yaml::split_diagnostic(source, error).secret())?;
    let document = |(index, chunk)| Document { source, index, stream, chunk };
    Ok(chunks.into_iter().enumerate().map(document).collect())
}

/// Returns true when a stream holds nothing but blank lines, comments and separators.
pub fn is_empty(stream: &[u8]) -> bool {
    let is_blank = |text: &[u8]| matches!(text.trim_ascii_start(), [] | [b'#', ..]);
    let says_nothing = |line: &[u8]| {
        let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line);
        let behind = line.strip_prefix(b"---").or_else(|| line.strip_prefix(b"..."));
        is_blank(behind.unwrap_or(line))
    };
    stream.split(|byte| *byte == b'\n').all(says_nothing)
}

/// Returns true when no document of a stream is an object, as when an error message was piped in.
pub fn is_without_objects(stream: &[u8]) -> bool {
    // Nearly every stream has one of these near its start.
    let is_json = stream.trim_ascii_start().starts_with(b"{");
    if stream.starts_with(b"kind:") || memmem::find(stream, if is_json { b"\"kind\"" } else { b"\nkind:" }).is_some() {
        return false;
    }
    let text = String::from_utf8_lossy(stream);
    let is_object = |document: &Document<'_>| match document.skim() {
        Ok(node) => is_manifest(&node),
        Err(_) => has_key_of_object(document.content()),
    };
    match split(Sources::new().add("", ""), &text) {
        Ok(documents) => !documents.iter().any(is_object),
        Err(_) => !has_key_of_object(&text),
    }
}

/// Returns true for a document with `apiVersion`, `kind` or `items`. A values file has none of them.
pub(crate) fn is_manifest(document: &Node) -> bool {
    let has = |key| document.get(key).is_some_and(|value| value.value != Value::Null);
    KEYS.into_iter().chain(["items"]).any(has)
}

/// What every object has.
const KEYS: [&str; 2] = ["apiVersion", "kind"];

/// Returns true when a line of an unreadable text begins with `apiVersion:` or `kind:`, in YAML or in JSON.
fn has_key_of_object(text: &str) -> bool {
    let is_before = |before: char| " \t-[{\"'\u{feff}".contains(before);
    let is_key = |line: &str, key| {
        let behind = line.trim_start_matches(is_before).strip_prefix(key);
        behind.is_some_and(|behind| behind.trim_start_matches(['"', '\'', ' ']).starts_with(':'))
    };
    text.split(yaml::is_break).any(|line| KEYS.into_iter().any(|key| is_key(line, key)))
}

impl<'a> Document<'a> {
    /// Reads the document; an empty one, or one of comments only, gives a null node.
    ///
    /// # Diagnostics
    ///
    /// `INVALID_YAML` for what Kubernetes refuses.
    pub fn read(&self) -> Result<Node, Diagnostics> {
        yaml::parse(self.source, self.stream, self.chunk.content, Duplicates::LastWins)
    }

    /// Reads only the scalars, `metadata` and `spec` of its objects; other collections in it are empty.
    ///
    /// # Diagnostics
    ///
    /// As of [`Document::read`].
    pub fn skim(&self) -> Result<Node, Diagnostics> {
        yaml::skim(self.source, self.stream, self.chunk.content)
    }

    /// Returns its bytes with the separator line before it.
    pub fn whole(&self) -> &'a str {
        self.slice(self.chunk.whole)
    }

    /// Returns the separator line before it.
    pub fn lead(&self) -> &'a str {
        self.slice(Span { start: self.chunk.whole.start, end: self.chunk.content.start })
    }

    /// Returns the bytes that are read as YAML.
    pub fn content(&self) -> &'a str {
        self.slice(self.chunk.content)
    }

    /// Returns the place of its bytes with the separator line.
    pub fn span(&self) -> Span {
        self.chunk.whole
    }

    /// Returns the place of the bytes that are read as YAML.
    pub fn location(&self) -> Location {
        Location { source: self.source, span: self.chunk.content }
    }

    /// Returns true when a separator line stands before it.
    pub fn is_separated(&self) -> bool {
        self.chunk.separated
    }

    fn slice(&self, span: Span) -> &'a str {
        self.stream.get(span.range()).unwrap_or_default()
    }
}
