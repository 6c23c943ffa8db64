//! What goes to stderr: findings, and hints for people.

use std::cmp::Reverse;

use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Sentence, code, say};
use crate::i18n::Language;
use crate::i18n::chinese;
use crate::k8s::documents;
use crate::output::text::{Colour, Context};
use crate::output::{MessageFormat, concise, github, grouped, json, one_line, sarif, text};
use crate::values::{self, Input};

use crate::cli::Caller;
use crate::cli::{io, language, pages};

/// The most findings that are printed. Only the machine formats of `lint` have no limit.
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

    /// Prints findings to stderr, in the order of their locations.
    pub(crate) fn emit(&self, mut found: Diagnostics) {
        found.sort();
        io::write_stderr(&self.format(&self.translated(cut(found)), io::stderr_is_terminal()));
    }

    /// Returns the sorted findings of `lint` for stdout: grouped by cause as text, and complete in the other formats.
    pub(crate) fn lint_report(&self, found: &Diagnostics) -> String {
        let is_for_terminal = io::stdout_is_terminal();
        if self.format != MessageFormat::Text {
            return self.format(&self.translated(found.clone()), is_for_terminal);
        }
        let groups = grouped::groups(found);
        let mut merged = grouped::merged(&self.sources, groups.get(..LIMIT).unwrap_or(&groups), io::language());
        if groups.len() > LIMIT {
            merged.extend(self.translated(not_printed(groups.len() - LIMIT).into()));
        }
        self.format(&merged, is_for_terminal)
    }

    fn translated(&self, found: Diagnostics) -> Diagnostics {
        // Programs read JSON, and get the same from every user.
        if self.format != MessageFormat::Json && io::language() == Language::Chinese {
            return chinese::findings(&found);
        }
        found
    }

    fn format(&self, found: &Diagnostics, is_for_terminal: bool) -> String {
        let language = io::language();
        let text = match self.format {
            MessageFormat::Text => {
                let secrets = values::secret_locations(&self.sources, &self.inputs);
                let context = Context { sources: &self.sources, secrets: &secrets, language };
                text::blocks(context, found, colour(is_for_terminal))
            }
            MessageFormat::Concise => concise::lines(&self.sources, found),
            MessageFormat::Json => json::lines(&self.sources, found),
            MessageFormat::Sarif => sarif::log(&self.sources, found, |code| pages::of_rule(code, language)),
            MessageFormat::Github => github::commands(&self.sources, found),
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
            self.details(&[language::sentence(summary)]);
        }
    }

    /// Prints translated lines that can contain names from the input, unless hints are unwanted.
    pub(crate) fn details(&self, lines: &[String]) {
        if !self.quiet {
            io::write_stderr(&lines.iter().map(|line| one_line(line) + "\n").collect::<String>());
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
    kept.into_iter().chain([not_printed(total - LIMIT)]).collect()
}

fn not_printed(count: usize) -> Diagnostic {
    Diagnostic::info(code::TOO_MANY_FINDINGS, say!("{} more findings are not printed", count))
}

fn colour(is_for_terminal: bool) -> Colour {
    let forced = io::variable("CLICOLOR_FORCE").is_some_and(|value| value != "0");
    match io::variable("NO_COLOR") {
        None if forced || is_for_terminal => Colour::On,
        _ => Colour::Off,
    }
}
