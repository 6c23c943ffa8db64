//! The document of a values text: where it stands, and where in it the values are.

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Sources, Span};
use crate::values::KIND;
use crate::yaml::{self, Duplicates, FieldPath, Node, Value};

/// The document that holds the values.
pub(super) struct Document {
    /// Its bytes.
    pub(super) span: Span,
    /// Its tree.
    pub(super) node: Node,
    /// Where the values begin: at the root, or below `spec`.
    pub(super) root: FieldPath,
}

/// Reads a text. A text without values is its first document, however empty.
///
/// The error is the byte at which reading failed.
pub(super) fn read(text: &str) -> Result<Document, Option<usize>> {
    let source = Sources::new().add("", "");
    let of = |span| {
        let start = |found: Diagnostics| found.iter().find_map(|one| one.location).map(|at| at.span.range().start);
        let node = yaml::parse(source, text, span, Duplicates::LastWins).map_err(start)?;
        let is_wrapped = node.get("kind").and_then(Node::as_str) == Some(KIND);
        let root = if is_wrapped { FieldPath::from(["spec"]) } else { FieldPath::root() };
        Ok::<_, Option<usize>>(Document { span, node, root })
    };
    let mut found: Option<Document> = None;
    for chunk in yaml::split(text).map_err(|error| error.line.range().start)? {
        let document = of(chunk.content)?;
        if found.as_ref().is_none_or(|first| first.node.value == Value::Null && document.node.value != Value::Null) {
            found = Some(document);
        }
    }
    found.map_or_else(|| of(Span::new(0, text.len())), Ok)
}
