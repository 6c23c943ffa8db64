//! What `rmq` prints: manifests, findings, file names and image lists as text.
//!
//! The last stage of every command: pure functions from results to text; an edge decides where the text goes.
//!
//! **Invariant:** text from the input passes through the format's function in `escape`, and only manifests hold what
//! `secret` finds.

pub mod addresses;
#[cfg(feature = "chinese")]
pub mod assessment;
pub mod concise;
pub mod diagram;
#[cfg(feature = "cli")]
pub mod diff;
mod escape;
pub mod files;
#[cfg(feature = "cli")]
mod free_text;
#[cfg(feature = "cli")]
pub(crate) mod github;
#[cfg(feature = "cli")]
pub(crate) mod grouped;
pub mod images;
pub mod json;
pub mod manifest;
#[cfg(feature = "chinese")]
pub mod plan;
mod positions;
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

use crate::macros::words;
pub(crate) use escape::one_line;

/// Returns the message of a finding, and its help if it has one.
#[cfg(feature = "cli")]
fn with_help(found: &crate::diagnostic::Diagnostic) -> Vec<&str> {
    std::iter::once(&found.message).chain(&found.help).map(String::as_str).collect()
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
