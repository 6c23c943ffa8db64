//! Compares output with golden files.

use std::path::Path;

use similar::TextDiff;

const MAX_DIFF_LINES: usize = 200;

/// Returns true if `RMQ_BLESS=1` asks for the golden files to be updated.
pub fn updates_golden_files() -> bool {
    std::env::var_os("RMQ_BLESS").is_some_and(|value| value == "1")
}

/// Asserts that a file contains exactly `actual`. With `RMQ_BLESS=1`, writes the file instead.
///
/// # Panics
/// Panics with a diff if the file differs or is missing.
#[track_caller]
pub fn assert_golden(path: impl AsRef<Path>, actual: &str) {
    let path = path.as_ref();
    let recorded = std::fs::read_to_string(path).ok();
    if recorded.as_deref() == Some(actual) {
        return;
    }
    let diff = TextDiff::from_lines(recorded.as_deref().unwrap_or_default(), actual).unified_diff().to_string();
    let excerpt: String = diff.split_inclusive('\n').take(MAX_DIFF_LINES).collect();
    assert!(updates_golden_files(), "{} is out of date; RMQ_BLESS=1 updates it\n{excerpt}", path.display());
    let result = std::fs::write(path, actual);
    assert!(result.is_ok(), "{}: {result:?}", path.display());
}
