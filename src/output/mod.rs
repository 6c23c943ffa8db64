//! What `rmq` prints: manifests, findings, file names and image lists as text.
//!
//! The last stage of every command: pure functions from results to text; an edge decides where the text goes.
//!
//! **Invariant:** no control character of the input reaches a terminal through a finding, and only manifests hold what
//! `secret` finds.

pub mod addresses;
#[cfg(feature = "chinese")]
pub mod assessment;
pub mod concise;
#[cfg(feature = "cli")]
pub mod diff;
pub mod files;
#[cfg(feature = "cli")]
pub(crate) mod github;
pub mod images;
pub mod json;
pub mod manifest;
#[cfg(feature = "chinese")]
pub mod plan;
pub mod reach;
pub mod report;
pub mod results;
#[cfg(feature = "cli")]
pub(crate) mod sarif;
pub mod survival;
#[cfg(feature = "cli")]
pub mod text;
#[cfg(feature = "cli")]
mod window;

use crate::source::{Location, Position, Sources};
use crate::words::words;

/// Returns the name of the text that a location is in, and its line and column; nothing when the text is not known.
fn position(sources: &Sources, location: Option<Location>) -> Option<(&str, Position)> {
    let (source, span) = (sources.get(location?.source)?, location?.span);
    Some((&source.name, source.position(span.start)))
}

/// Returns the message of a finding, with its help on a second line.
#[cfg(feature = "cli")]
fn with_help(found: &crate::diagnostic::Diagnostic) -> String {
    found.help.iter().fold(found.message.clone(), |text, help| text + "\n" + help)
}

/// Returns the text on one line, with control and direction characters replaced by a visible mark.
fn one_line(text: &str) -> String {
    text.chars()
        .map(|character| match character {
            '\n' | '\t' => ' ',
            '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => '\u{fffd}',
            control if control.is_control() => '\u{fffd}',
            other => other,
        })
        .collect()
}

words! {
    /// The form of findings.
    MessageFormat {
        /// Windows of the source, for people.
        Text = "text",
        /// A line for each.
        Concise = "concise",
        /// An object for each.
        Json = "json",
        /// One SARIF document, for code hosts.
        Sarif = "sarif",
        /// Commands for GitHub Actions, which shows them at their lines.
        Github = "github",
    }
}
