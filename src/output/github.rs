//! Findings as GitHub Actions takes them from a log: it shows each at its line of the pull request.

use super::{position, with_help};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity};
use crate::source::Sources;

/// Returns one command for each finding.
pub(crate) fn commands(sources: &Sources, diagnostics: &Diagnostics) -> String {
    diagnostics.iter().map(|diagnostic| command(sources, diagnostic)).collect()
}

fn command(sources: &Sources, diagnostic: &Diagnostic) -> String {
    let word = match diagnostic.severity {
        Severity::Info => "notice",
        Severity::Warning => "warning",
        Severity::Error => "error",
    };
    let place = position(sources, diagnostic.location);
    let place = place.map(|(name, at)| format!("file={},line={},col={},", property(name), at.line, at.column));
    let title = format!("{} {}", diagnostic.code, diagnostic.code.name);
    format!("::{word} {}title={title}::{}\n", place.unwrap_or_default(), data(&with_help(diagnostic)))
}

fn data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}
