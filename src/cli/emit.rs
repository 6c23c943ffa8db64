//! Prints diagnostics and hints.

use std::cell::RefCell;
use std::cmp::Reverse;

use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg};
use crate::i18n::Language;
use crate::i18n::chinese;
use crate::load::input_kind::InputKind;
use crate::output::text::{Colour, Context};
use crate::output::{MessageFormat, concise, github, grouped, helm_findings, helm4, json, one_line, sarif, text};
use crate::values::{self, Input};

use crate::cli::Caller;
use crate::cli::{io, language, pages};

/// The maximum number of diagnostics to print. Only the machine-readable formats of `lint` have no limit.
const MAX_PRINTED_DIAGNOSTICS: usize = 200;

/// The state of one invocation: the sources read so far, and the output settings.
pub(crate) struct Session {
    /// The source texts, in the order in which they were read.
    pub(crate) sources: Sources,
    /// The values and manifests to pass to the `pipeline` functions. Each refers to an entry of `sources`.
    pub(crate) inputs: Vec<Input>,
    pub(crate) caller: Caller,
    /// True if the command completed, but must exit with 1 because of its findings.
    pub(crate) has_failing_findings: bool,
    /// True if the command completed, but must exit with 3 because it lacks the facts for a verdict.
    pub(crate) is_inconclusive: bool,
    /// Each file that was read, with the kinds that the command takes in its place.
    expected_kinds: Vec<(SourceId, &'static [InputKind])>,
    format: MessageFormat,
    quiet: bool,
    /// The warnings and summaries so far, one line each. `None` unless Helm 4 is the caller.
    helm4_notices: Option<RefCell<Vec<String>>>,
}

impl Session {
    pub(crate) fn new(caller: Caller, format: MessageFormat, quiet: bool) -> Self {
        Self {
            sources: Sources::new(),
            inputs: Vec::new(),
            caller,
            has_failing_findings: false,
            is_inconclusive: false,
            expected_kinds: Vec::new(),
            format,
            quiet,
            helm4_notices: None,
        }
    }

    /// Records the kinds of file that the command reads from `source`, or rejects with a more specific message.
    pub(crate) fn expect(&mut self, source: SourceId, kinds: &'static [InputKind]) {
        self.expected_kinds.push((source, kinds));
    }

    /// Returns the errors of a failed command, or their cause if a file is of the wrong kind. A command that succeeds
    /// is never second-guessed.
    pub(crate) fn root_cause(&self, errors: Diagnostics) -> Diagnostics {
        let mut causes = Diagnostics::new();
        for (source, expected) in &self.expected_kinds {
            if let Some(file) = self.sources.get(*source)
                && let Some(kind) = InputKind::detect(&file.name, &file.text).filter(|kind| !expected.contains(kind))
            {
                causes.push(kind.misplaced_error(&file.name, &file.text));
            }
        }
        if causes.is_empty() { errors } else { causes }
    }

    /// Also keeps the warnings and summaries for [`Self::helm4_output`].
    pub(crate) fn keep_notices_for_helm4(&mut self) {
        self.helm4_notices = Some(RefCell::default());
    }

    /// Returns the documents that show the errors of a failed command to a Helm 4 user, or else the warnings.
    pub(crate) fn helm4_output(&self, errors: Option<Diagnostics>) -> String {
        let Some(mut errors) = errors else {
            let notices = self.helm4_notices.as_ref().map_or_default(RefCell::take);
            return notices.iter().map(|line| helm4::notice(line)).collect();
        };
        errors.sort();
        helm4::failure(&self.text_blocks(&self.for_helm4(errors), Colour::Off))
    }

    /// Translates diagnostics, and names fields instead of locations in stdin.
    fn for_helm4(&self, diagnostics: Diagnostics) -> Diagnostics {
        let mut diagnostics = truncate(diagnostics);
        if io::language() == Language::Chinese {
            diagnostics = chinese::translate_diagnostics(&diagnostics);
        }
        match self.sources.ids().zip(self.sources.iter()).find(|(_, source)| source.name == io::STDIN_NAME) {
            Some((stdin, _)) => helm4::name_fields(&self.sources, stdin, &diagnostics),
            None => diagnostics,
        }
    }

    /// Returns false if `--message-format` asks for findings in a format for programs.
    pub(crate) fn prints_text(&self) -> bool {
        self.format == MessageFormat::Text
    }

    /// Prints diagnostics to stderr, sorted by location.
    pub(crate) fn emit(&self, mut diagnostics: Diagnostics) {
        diagnostics.sort();
        if let Some(notices) = &self.helm4_notices {
            notices.borrow_mut().extend(self.for_helm4(diagnostics.clone()).iter().map(helm_findings::line));
        }
        io::write_stderr(&self.format(&self.translate_diagnostics(truncate(diagnostics)), io::stderr_is_terminal()));
    }

    /// Formats the sorted findings of `lint` for stdout. The text format groups findings by cause. The other formats
    /// list every finding.
    pub(crate) fn format_lint_report(&self, diagnostics: &Diagnostics) -> String {
        let is_terminal = io::stdout_is_terminal();
        if self.format != MessageFormat::Text {
            return self.format(&self.translate_diagnostics(diagnostics.clone()), is_terminal);
        }
        let groups = grouped::group_findings(diagnostics);
        let mut merged = grouped::merge_groups(
            &self.sources,
            groups.get(..MAX_PRINTED_DIAGNOSTICS).unwrap_or(&groups),
            io::language(),
        );
        if groups.len() > MAX_PRINTED_DIAGNOSTICS {
            merged.extend(
                self.translate_diagnostics(omitted_findings_note(groups.len() - MAX_PRINTED_DIAGNOSTICS).into()),
            );
        }
        self.format(&merged, is_terminal)
    }

    fn translate_diagnostics(&self, diagnostics: Diagnostics) -> Diagnostics {
        // JSON is read by programs, so it does not depend on the locale.
        if self.format != MessageFormat::Json && io::language() == Language::Chinese {
            return chinese::translate_diagnostics(&diagnostics);
        }
        diagnostics
    }

    /// Formats diagnostics in the selected message format. `is_terminal` says whether the destination is a terminal.
    fn format(&self, diagnostics: &Diagnostics, is_terminal: bool) -> String {
        let language = io::language();
        match self.format {
            MessageFormat::Text => self.text_blocks(diagnostics, colour_mode(is_terminal)),
            MessageFormat::Concise => concise::lines(&self.sources, diagnostics),
            MessageFormat::Json => json::lines(&self.sources, diagnostics),
            MessageFormat::Sarif => {
                sarif::sarif_document(&self.sources, diagnostics, |code| pages::summary_and_page(code, language))
            }
            MessageFormat::Github => github::workflow_commands(&self.sources, diagnostics),
        }
    }

    fn text_blocks(&self, diagnostics: &Diagnostics, colour: Colour) -> String {
        let secrets = values::secret_locations(&self.sources, &self.inputs);
        let context = Context { sources: &self.sources, secrets: &secrets, language: io::language() };
        text::blocks(context, diagnostics, colour)
    }

    /// Prints the diagnostics of a successful report and returns its value. A failed report is returned as `Err`.
    pub(crate) fn report_to_result<T>(&self, report: Report<T>) -> Result<T, Diagnostics> {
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

    /// Prints already translated text to stderr, unless `--quiet` is set.
    pub(crate) fn print_hint(&self, hint: &str) {
        if !self.quiet {
            io::write_stderr(hint);
        }
    }

    /// Translates and prints a hint of one line, unless `--quiet` is set.
    pub(crate) fn print_hint_message(&self, message: &Message) {
        self.print_hint(&(language::translate_message(message) + "\n"));
    }

    /// Prints a summary line, unless `--quiet` is set or the message format is machine-readable.
    pub(crate) fn print_summary(&self, summary: &Message) {
        if !self.quiet && matches!(self.format, MessageFormat::Text | MessageFormat::Concise) {
            let line = language::translate_message(summary);
            if let Some(notices) = &self.helm4_notices {
                notices.borrow_mut().push(line.clone());
            }
            self.print_escaped_lines(&[line]);
        }
    }

    /// Prints already translated lines to stderr, unless `--quiet` is set. Escapes the lines, because they can contain
    /// user input.
    pub(crate) fn print_escaped_lines(&self, lines: &[String]) {
        if !self.quiet {
            io::write_stderr(&lines.iter().map(|line| one_line(line) + "\n").collect::<String>());
        }
    }

    /// Like [`Self::print_hint`], but only if stderr is a terminal.
    pub(crate) fn print_hint_if_terminal(&self, hint: &str) {
        if io::stderr_is_terminal() {
            self.print_hint(hint);
        }
    }

    /// Like [`Self::print_hint_message`], but only if stderr is a terminal.
    pub(crate) fn print_hint_message_if_terminal(&self, message: &Message) {
        if io::stderr_is_terminal() {
            self.print_hint_message(message);
        }
    }

    /// Prints the next steps in the user's language, if stderr is a terminal and `--quiet` is not set.
    pub(crate) fn print_next_steps(&self, steps: impl FnOnce(Language) -> String) {
        if !self.quiet && io::stderr_is_terminal() {
            io::write_stderr(&steps(io::language()));
        }
    }
}

/// Keeps the `MAX_PRINTED_DIAGNOSTICS` most severe diagnostics, and appends a note with the number of omitted
/// diagnostics.
fn truncate(diagnostics: Diagnostics) -> Diagnostics {
    let total = diagnostics.iter().count();
    if total <= MAX_PRINTED_DIAGNOSTICS {
        return diagnostics;
    }
    let mut kept: Vec<Diagnostic> = diagnostics.iter().cloned().collect();
    kept.sort_by_key(|diagnostic| Reverse(diagnostic.severity));
    kept.truncate(MAX_PRINTED_DIAGNOSTICS);
    kept.into_iter().chain([omitted_findings_note(total - MAX_PRINTED_DIAGNOSTICS)]).collect()
}

fn omitted_findings_note(count: usize) -> Diagnostic {
    Diagnostic::info(code::TOO_MANY_FINDINGS, msg!("{} more findings are not shown", count))
}

/// Enables colour for a terminal, or if `CLICOLOR_FORCE` is set. `NO_COLOR` overrides both.
pub(crate) fn colour_mode(is_terminal: bool) -> Colour {
    let forced = io::env_var("CLICOLOR_FORCE").is_some_and(|value| value != "0");
    match io::env_var("NO_COLOR") {
        None if forced || is_terminal => Colour::On,
        _ => Colour::Off,
    }
}
