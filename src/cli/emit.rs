//! What goes to stderr: findings, and hints for people.

use std::cmp::Reverse;

use crate::diagnostic::{Diagnostic, Diagnostics, Report, Sentence, chinese, code, say};
use crate::documents;
use crate::output::text::{Colour, Context};
use crate::output::{MessageFormat, concise, github, json, sarif, text};
use crate::settings::Language;
use crate::source::Sources;
use crate::values::{self, Input};

use crate::cli::Caller;
use crate::cli::{io, language, pages};

/// At most this many findings are printed: finding the line of each takes a pass over its text.
const LIMIT: usize = 200;

/// One call: the texts that it has read, and how it prints findings and hints.
pub(crate) struct Session {
    /// The texts, in the order in which they were read.
    pub(crate) sources: Sources,
    /// What the texts are, as the library takes them.
    pub(crate) inputs: Vec<Input>,
    pub(crate) caller: Caller,
    /// True when the call did its job, but exits with 1 because of what it found.
    pub(crate) is_denied: bool,
    format: MessageFormat,
    quiet: bool,
}

impl Session {
    pub(crate) fn new(caller: Caller, format: MessageFormat, quiet: bool) -> Self {
        Self { sources: Sources::new(), inputs: Vec::new(), caller, is_denied: false, format, quiet }
    }

    /// Prints findings in order of their places.
    pub(crate) fn emit(&self, found: Diagnostics) {
        io::write_stderr(&self.findings(found, io::stderr_is_terminal()));
    }

    /// Returns findings as they are printed, in order of their places.
    pub(crate) fn findings(&self, mut found: Diagnostics, is_for_terminal: bool) -> String {
        found.sort();
        let mut found = cut(found);
        let language = io::language();
        // Programs read JSON, and get the same from every user.
        if self.format != MessageFormat::Json && language == Language::Chinese {
            found = chinese::findings(&found);
        }
        let text = match self.format {
            MessageFormat::Text => {
                let secrets = values::secret_locations(&self.sources, &self.inputs);
                let context = Context { sources: &self.sources, secrets: &secrets, language };
                text::blocks(context, &found, colour(is_for_terminal))
            }
            MessageFormat::Concise => concise::lines(&self.sources, &found),
            MessageFormat::Json => json::lines(&self.sources, &found),
            MessageFormat::Sarif => sarif::log(&self.sources, &found, |code| pages::of_rule(code, language)),
            MessageFormat::Github => github::commands(&self.sources, &found),
        };
        text.replace(documents::is_stand_in, "\u{fffd}")
    }

    /// Prints the findings of a report and returns its result; with an error among them the findings are the result.
    pub(crate) fn take<T>(&self, report: Report<T>) -> Result<T, Diagnostics> {
        match report.value {
            Some(value) if !report.diagnostics.has_errors() => {
                if !report.diagnostics.is_empty() {
                    self.emit(report.diagnostics);
                }
                Ok(value)
            }
            _ => Err(report.diagnostics),
        }
    }

    /// Prints a hint in the language of the user, unless hints are unwanted.
    pub(crate) fn hint(&self, hint: &str) {
        if !self.quiet {
            io::write_stderr(&language::lines(hint));
        }
    }

    /// Prints a line that sums up the result, unless hints are unwanted or a program reads stderr.
    pub(crate) fn summary(&self, summary: &Sentence) {
        if !self.quiet && matches!(self.format, MessageFormat::Text | MessageFormat::Concise) {
            let translated = (language::TONGUE.sentence)(summary);
            io::write_stderr(&format!("{}\n", translated.as_deref().unwrap_or(summary)));
        }
    }

    /// Prints a hint where a person can read it: on a terminal.
    pub(crate) fn hint_on_terminal(&self, hint: &str) {
        if io::stderr_is_terminal() {
            self.hint(hint);
        }
    }

    /// Prints what a person does next, on a terminal; commands in it stay as they are.
    pub(crate) fn next_steps(&self, steps: impl FnOnce(Language) -> String) {
        if !self.quiet && io::stderr_is_terminal() {
            io::write_stderr(&steps(io::language()));
        }
    }
}

/// Returns as many findings as are worth printing, errors before others, with the number of those left out.
fn cut(found: Diagnostics) -> Diagnostics {
    let total = found.iter().count();
    if total <= LIMIT {
        return found;
    }
    let mut kept: Vec<Diagnostic> = found.iter().cloned().collect();
    kept.sort_by_key(|found| Reverse(found.severity));
    kept.truncate(LIMIT);
    let rest = Diagnostic::info(code::TOO_MANY_FINDINGS, say!("{} more findings are not printed", total - LIMIT));
    kept.into_iter().chain([rest]).collect()
}

fn colour(is_for_terminal: bool) -> Colour {
    let forced = io::variable("CLICOLOR_FORCE").is_some_and(|value| value != "0");
    match io::variable("NO_COLOR") {
        None if forced || is_for_terminal => Colour::On,
        _ => Colour::Off,
    }
}
