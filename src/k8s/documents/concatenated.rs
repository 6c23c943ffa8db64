//! Finds objects that were concatenated without a `---` line. If a key is duplicated, Kubernetes keeps only the last
//! value, so it silently drops the first object.

use super::{Document, can_pass_through, split};
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, code, msg};

/// Returns a diagnostic for each YAML document that holds several objects. The diagnostic is an error if the document
/// may relate to RocketMQ, and a warning otherwise.
pub(super) fn missing_separator_diagnostics(source: SourceId, text: &str) -> Diagnostics {
    split(source, text).unwrap_or_default().iter().filter_map(detect_concatenated_objects).collect()
}

/// Returns the locations of `key` in the first two lines that start with it. Each location excludes the key's colon.
fn first_two_occurrences(document: &Document<'_>, key: &str) -> Option<(Location, Location)> {
    let content = document.content();
    let starts_line =
        |offset: &usize| content.get(..*offset).is_some_and(|before| before.is_empty() || before.ends_with('\n'));
    let location_at = |offset: usize| {
        let start = document.location().span.range().start + offset;
        Location { source: document.source, span: Span::new(start, start + key.len() - 1) }
    };
    let mut offsets = memchr::memmem::find_iter(content.as_bytes(), key.as_bytes()).filter(starts_line);
    let first = offsets.next()?;
    let second = offsets.next()?;
    Some((location_at(first), location_at(second)))
}

/// Reports a document that repeats the top-level keys `kind`, `apiVersion`, and either `metadata` or `items`. Returns
/// `None` for any other document.
fn detect_concatenated_objects(document: &Document<'_>) -> Option<Diagnostic> {
    let content = document.content();
    let is_repeated = |key: &str| first_two_occurrences(document, key).is_some();
    let has_two_objects = is_repeated("kind:") && (is_repeated("metadata:") || is_repeated("items:"));
    if !has_two_objects {
        return None;
    }
    let (first, second) = first_two_occurrences(document, "apiVersion:")?;
    // A document can pass through `rmq` unread if it is unrelated to RocketMQ.
    let severity = if can_pass_through(content) { Severity::Warning } else { Severity::Error };
    let message = msg!("missing `---` between two objects: Kubernetes and `rmq` would read only the last");
    let diagnostic = Diagnostic::new(severity, code::DUPLICATE_KEY, message).at(second);
    Some(
        diagnostic
            .label(first, msg!("the first object"))
            .help(msg!("insert a line with `---` before the second object")),
    )
}
