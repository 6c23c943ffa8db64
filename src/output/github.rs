//! Formats diagnostics as GitHub Actions workflow commands, which annotate the lines of a pull request.

use super::escape::{github_message, github_property};
use super::positions::Positions;
use super::with_help;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity};

/// Returns one workflow command per diagnostic.
pub(crate) fn commands(sources: &Sources, diagnostics: &Diagnostics) -> String {
    let positions = Positions::new(sources, diagnostics);
    diagnostics.iter().map(|diagnostic| command(&positions, diagnostic)).collect()
}

fn command(positions: &Positions<'_>, diagnostic: &Diagnostic) -> String {
    let level = match diagnostic.severity {
        Severity::Info => "notice",
        Severity::Warning => "warning",
        Severity::Error => "error",
    };
    let location = positions.get(diagnostic.location);
    let location =
        location.map(|(name, at)| format!("file={},line={},col={},", github_property(name), at.line, at.column));
    let title = format!("{} {}", diagnostic.code, diagnostic.code.name);
    format!("::{level} {}title={title}::{}\n", location.unwrap_or_default(), github_message(&with_help(diagnostic)))
}
