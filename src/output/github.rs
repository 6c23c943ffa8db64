//! Formats diagnostics as GitHub Actions workflow commands, which annotate the lines of a pull request.

use super::escape::{github_message, github_property};
use super::message_and_help;
use super::positions::Positions;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity};

/// Returns one workflow command per diagnostic.
pub(crate) fn workflow_commands(sources: &Sources, diagnostics: &Diagnostics) -> String {
    let positions = Positions::new(sources, diagnostics);
    diagnostics.iter().map(|diagnostic| workflow_command(&positions, diagnostic)).collect()
}

fn workflow_command(positions: &Positions<'_>, diagnostic: &Diagnostic) -> String {
    let level = match diagnostic.severity {
        Severity::Info => "notice",
        Severity::Warning => "warning",
        Severity::Error => "error",
    };
    let location = positions.get(diagnostic.location);
    let location =
        location.map(|(name, at)| format!("file={},line={},col={},", github_property(name), at.line, at.column));
    let title = format!("{} {}", diagnostic.code, diagnostic.code.name);
    format!(
        "::{level} {}title={title}::{}\n",
        location.unwrap_or_default(),
        github_message(&message_and_help(diagnostic))
    )
}
