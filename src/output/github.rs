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
    let location_properties = match positions.get(diagnostic.location) {
        Some((name, at)) => format!("file={},line={},col={},", github_property(name), at.line, at.column),
        None => String::new(),
    };
    let title = format!("{} {}", diagnostic.code, diagnostic.code.name);
    let message = github_message(&message_and_help(diagnostic));
    format!("::{level} {location_properties}title={title}::{message}\n")
}
