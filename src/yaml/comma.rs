//! Detects an unquoted value that a comma has cut in two, as in `{perSecond: 1,000}`. YAML reads the rest as a key.

use super::{Entry, Node, Value};
use crate::diagnostic::{Code, Diagnostic};

/// Returns true if `entry` is a key without a value in the flow mapping `parent`, and follows another entry.
pub(crate) fn is_cut_off(parent: &Node, entry: &Entry) -> bool {
    let first = parent.as_mapping().and_then(|entries| entries.iter().next()?.key_location);
    let is_flow = parent.location.zip(first).is_some_and(|(mapping, key)| mapping.span.start < key.span.start);
    is_flow && first != entry.key_location && entry.value.value == Value::Null
}

/// Returns the first key in `tree` that directly follows a comma, and has no colon.
pub(super) fn find<'a>(tree: &'a Node, text: &str) -> Option<&'a Entry> {
    let mut pending = vec![tree];
    while let Some(node) = pending.pop() {
        pending.extend(node.as_sequence().unwrap_or_default());
        for entry in node.as_mapping().into_iter().flatten() {
            pending.push(&entry.value);
            let key = entry.key_location?.span.range();
            if is_cut_off(node, entry)
                && text.get(..key.start)?.ends_with(',')
                && !text.get(key.end..)?.trim_start().starts_with(':')
            {
                return Some(entry);
            }
        }
    }
    None
}

/// Returns the error for such a key. It quotes nothing, because the key can be the end of a password.
pub(crate) fn error(code: Code, entry: &Entry) -> Diagnostic {
    Diagnostic::error(code, "a comma ends a value inside braces, so the text after it became a key")
        .at(entry.key_location)
        .help("quote the whole value; write a number without commas")
        .secret()
}
