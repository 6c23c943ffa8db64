//! Finds the document that holds the values in a file, and the root of the values in that document.

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{SourceId, Sources, Span};
use crate::values::KIND;
use crate::yaml::{self, Duplicates, FieldPath, Node, Value};

/// The document that holds the values.
pub(super) struct ValuesDocument {
    /// The span of the document in the file.
    pub(super) span: Span,
    /// The parsed document.
    pub(super) node: Node,
    /// The path of the values in the document: `spec` in a `RocketMQCluster`, otherwise the root.
    pub(super) values_path: FieldPath,
}

/// Returns the first non-empty document of a file, or the first document if all are empty.
///
/// The error holds the byte offset at which parsing failed, if that offset is known.
pub(super) fn parse_values_document(text: &str) -> Result<ValuesDocument, Option<usize>> {
    // The parser requires a source ID, but only byte offsets are used here.
    let source = Sources::new().add("", "");
    let mut selected: Option<ValuesDocument> = None;
    let chunks = yaml::split(text).map_err(|error| error.line.range().start)?;
    for chunk in chunks {
        let document = parse_document(source, text, chunk.content)?;
        let has_content = document.node.value != Value::Null;
        let is_better = match &selected {
            None => true,
            Some(earlier) => has_content && earlier.node.value == Value::Null,
        };
        if is_better {
            selected = Some(document);
        }
    }
    match selected {
        Some(document) => Ok(document),
        None => parse_document(source, text, Span::new(0, text.len())),
    }
}

/// Parses the document at `span`. The error holds the byte offset at which parsing failed, if that offset is known.
fn parse_document(source: SourceId, text: &str, span: Span) -> Result<ValuesDocument, Option<usize>> {
    let error_offset =
        |errors: Diagnostics| errors.iter().find_map(|error| error.location).map(|at| at.span.range().start);
    let node = yaml::parse(source, text, span, Duplicates::LastWins).map_err(error_offset)?;
    let is_cluster_object = node.get("kind").and_then(Node::as_str) == Some(KIND);
    let values_path = if is_cluster_object { FieldPath::from(["spec"]) } else { FieldPath::root() };
    Ok(ValuesDocument { span, node, values_path })
}
