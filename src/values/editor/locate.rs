//! Locates a value in a values file.

use std::ops::Range;

use super::document;
use crate::yaml::FieldPath;

/// Returns the byte range of the value at `path`, or of its nearest ancestor that the file sets.
pub fn locate(text: &str, path: &FieldPath) -> Option<Range<usize>> {
    let document = document::parse_values_document(text).ok()?;
    let mut full_path = document.values_path.clone().join(path);
    loop {
        if let Some(location) = document.node.at(&full_path).and_then(|node| node.location) {
            return Some(location.span.range());
        }
        full_path.pop()?;
    }
}
