//! Removes text that was copied from a terminal together with the manifests: prompts, log lines, and Helm's status
//! output.
//!
//! **Invariant:** cleaning keeps every byte offset and line number, so findings point into the original file.

use std::ops::Range;

use serde::de::IgnoredAny;

use super::concatenated;
use super::terminal::{self, TerminalLineKind, UnusableOutput};
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Severity, code, msg};

/// Adds `text` to `sources` with pasted shell prompts and log lines blanked out, and reports those lines.
///
/// # Diagnostics
/// `PASTED_TEXT`; `DUPLICATE_KEY` for objects without a `---` between them.
pub fn add_pasted(sources: &mut Sources, name: impl Into<String>, text: String) -> (SourceId, Diagnostics) {
    CleanedText::new(text).add_to_sources(sources, name)
}

/// Reports shell prompts and log lines in a source as errors. This is for commands that copy their input to the output:
/// they must not remove those lines.
#[cfg(feature = "cli")]
pub(crate) fn terminal_output_errors(sources: &Sources, source: SourceId) -> Diagnostics {
    let CleanedText { problems, .. } = CleanedText::new(sources.text(source).to_owned());
    let error = |(range, problem): &(Range<usize>, PasteProblem)| Diagnostic {
        severity: Severity::Error,
        ..problem.diagnostic(source, range)
    };
    problems.iter().map(error).collect()
}

/// An input in which pasted terminal output is blanked out. `problems` holds the first occurrence of each kind of
/// problem.
pub(crate) struct CleanedText {
    pub(crate) text: String,
    problems: Vec<(Range<usize>, PasteProblem)>,
}

/// A reason why pasted text is not plain YAML or JSON manifests.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PasteProblem {
    TerminalLine(TerminalLineKind),
    UnusableOutput(UnusableOutput),
    JsonArray,
    CrLineEndings,
    AnsiColours,
}

impl CleanedText {
    /// Cleans pasted text without changing its byte offsets, and records the problems that it finds.
    pub(crate) fn new(text: String) -> Self {
        let mut pasted = Self { text, problems: Vec::new() };
        pasted.convert_carriage_returns();
        if let Some(start) = pasted.text.lines().next().and_then(|line| line.find("\u{1b}[")) {
            pasted.record_problem(start..start + 1, PasteProblem::AnsiColours);
        }
        pasted.remove_terminal_lines();
        pasted.unwrap_json_array();
        if let Some((range, kind)) = terminal::detect_unusable_output(&pasted.text) {
            pasted.record_problem(range, PasteProblem::UnusableOutput(kind));
        }
        pasted
    }

    /// Returns true if the original text contained an error message from kubectl or Helm.
    #[cfg(feature = "cli")]
    pub(crate) fn has_tool_error(&self) -> bool {
        self.problems.iter().any(|(_, problem)| *problem == PasteProblem::TerminalLine(TerminalLineKind::ErrorMessage))
    }

    /// Adds the cleaned text to `sources`. Returns its ID, and diagnostics for the recorded problems and missing `---`
    /// lines.
    pub(crate) fn add_to_sources(self, sources: &mut Sources, name: impl Into<String>) -> (SourceId, Diagnostics) {
        let source = sources.add(name, self.text);
        let mut diagnostics: Diagnostics =
            self.problems.iter().map(|(range, problem)| problem.diagnostic(source, range)).collect();
        diagnostics.extend(concatenated::missing_separator_diagnostics(source, sources.text(source)));
        (source, diagnostics)
    }

    /// Records a problem, unless a problem of the same kind is already recorded.
    fn record_problem(&mut self, range: Range<usize>, problem: PasteProblem) {
        if self.problems.iter().all(|(_, existing)| *existing != problem) {
            self.problems.push((range, problem));
        }
    }

    /// Converts CR-only line endings to LF. Kubernetes splits input only at LF, so it would otherwise read only the
    /// first document.
    fn convert_carriage_returns(&mut self) {
        let trimmed = self.text.trim_end();
        let has_only_cr_line_endings = trimmed.contains('\r') && !trimmed.contains('\n');
        if !has_only_cr_line_endings {
            return;
        }
        let is_content = |line: &str| !line.trim().is_empty() && !line.starts_with('#') && !line.starts_with("---");
        // Find the `---` between the first two documents. An earlier `---` may only open the first document.
        let mut first_two_separators = self.text.match_indices("\r---").take(2).map(|(cr, _)| cr + 1);
        let separator_offset = first_two_separators.find(|offset| {
            let (before, after) = self.text.split_at(*offset);
            before.split('\r').any(is_content) && after.split('\r').any(is_content)
        });
        if let Some(start) = separator_offset {
            self.record_problem(start..start + "---".len(), PasteProblem::CrLineEndings);
        }
        self.text = self.text.replace('\r', "\n");
    }

    /// Blanks out prompts and log lines. The replacements have the same length, so that byte offsets do not change.
    fn remove_terminal_lines(&mut self) {
        let removed = terminal::find_terminal_lines(&self.text);
        if removed.is_empty() {
            return;
        }
        let mut cleaned = String::with_capacity(self.text.len());
        // The first character of real content shows whether the input is JSON or YAML.
        let mut first_content_char: Option<char> = None;
        for (range, line_kind) in removed {
            let kept = self.text.get(cleaned.len()..range.start).unwrap_or_default();
            let starts_object =
                || self.text.get(range.end..).is_some_and(|rest| rest.trim_start().starts_with("apiVersion:"));
            first_content_char = first_content_char.or(kept.trim_start().chars().next());
            let is_yaml = first_content_char.is_some_and(|first| !matches!(first, '{' | '['));
            let fits_separator = range.len() >= "---".len();
            // JSON has no comments, so fill the line with spaces. In YAML, turn the line into a comment or a separator,
            // because a line of spaces could continue a block scalar.
            let marker = if !is_yaml {
                ""
            } else if line_kind == TerminalLineKind::Prompt && fits_separator && starts_object() {
                // A prompt before an object separates the output of two commands.
                "---"
            } else {
                "#"
            };
            cleaned.extend([kept, marker, &" ".repeat(range.len().saturating_sub(marker.len()))]);
            self.record_problem(range, PasteProblem::TerminalLine(line_kind));
        }
        cleaned.push_str(self.text.get(cleaned.len()..).unwrap_or_default());
        self.text = cleaned;
    }

    /// Turns `[{…}, {…}]`, as `jq .items` prints it, into concatenated JSON objects.
    fn unwrap_json_array(&mut self) {
        let Some(offsets) = array_punctuation_offsets(&self.text) else { return };
        for offset in &offsets {
            self.text.replace_range(*offset..=*offset, " ");
        }
        if let Some(start) = offsets.first() {
            self.record_problem(*start..*start + 1, PasteProblem::JsonArray);
        }
    }
}

/// Returns the offsets of the brackets and commas of a JSON array of Kubernetes objects; `None` for any other text.
fn array_punctuation_offsets(text: &str) -> Option<Vec<usize>> {
    let mut rest = text.trim_start().strip_prefix('[')?;
    if !rest.contains("\"apiVersion\"") {
        return None;
    }
    let opening_bracket = text.len() - rest.len() - 1;
    let mut offsets = vec![opening_bracket];
    while rest.trim_start().starts_with('{') {
        // Skip one JSON object, then record the `,` or `]` after it.
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        let Some(Ok(IgnoredAny)) = values.next() else { return None };
        rest = rest.get(values.byte_offset()..)?.trim_start();
        offsets.push(text.len() - rest.len());
        if rest.trim_end() == "]" {
            return Some(offsets);
        }
        rest = rest.strip_prefix(',')?;
    }
    None
}

impl PasteProblem {
    fn diagnostic(self, source: SourceId, range: &Range<usize>) -> Diagnostic {
        let severity = match self {
            Self::TerminalLine(TerminalLineKind::ErrorMessage) | Self::UnusableOutput(_) => Severity::Error,
            Self::TerminalLine(TerminalLineKind::Prompt | TerminalLineKind::LogMessage)
            | Self::CrLineEndings
            | Self::AnsiColours => Severity::Warning,
            Self::TerminalLine(TerminalLineKind::HelmSection) | Self::JsonArray => Severity::Info,
        };
        let location = Location { source, span: Span::new(range.start, range.end) };
        let [message, help] = self.message_and_help();
        // Mark the diagnostic as secret, so the line is not printed: a pasted command can contain a password.
        Diagnostic::new(severity, code::PASTED_TEXT, message).at(location).help(help).secret()
    }

    /// Returns the message and the help.
    fn message_and_help(self) -> [Message; 2] {
        match self {
            Self::TerminalLine(TerminalLineKind::Prompt) => [
                msg!("this line is a shell prompt or command, not part of the file"),
                msg!("remove the lines that were copied from the terminal"),
            ],
            Self::TerminalLine(TerminalLineKind::LogMessage) => [
                msg!("this line is a tool's warning or log output, not part of the file"),
                msg!("remove the line, or capture the output without `2>&1`"),
            ],
            Self::TerminalLine(TerminalLineKind::ErrorMessage) => [
                msg!("this line is a kubectl or Helm error message, so the input may be incomplete"),
                msg!("fix the command that wrote the input, and run it again"),
            ],
            Self::TerminalLine(TerminalLineKind::HelmSection) => [
                msg!("this is Helm release output: its headings, status and notes are not YAML"),
                msg!("`helm template`, `helm get manifest` and `helm get values -o yaml` print plain YAML"),
            ],
            Self::UnusableOutput(UnusableOutput::KubectlText) => [
                msg!("this is kubectl table or `describe` output, not manifests"),
                msg!("run `kubectl get` with `-o yaml`"),
            ],
            Self::UnusableOutput(UnusableOutput::JsonString) => [
                msg!("the input is a whole file encoded as one JSON string"),
                msg!("output the raw string, for example with `jq -r`"),
            ],
            Self::UnusableOutput(UnusableOutput::YamlList) => [
                msg!("this is a YAML list of objects, which kubectl does not accept"),
                msg!("add an `items:` line above it, or pass the full output of `kubectl get -o yaml`"),
            ],
            Self::JsonArray => [
                msg!("this is a JSON array of objects, which kubectl does not accept"),
                msg!("output the objects individually, for example with `jq '.items[]'`"),
            ],
            Self::CrLineEndings => [
                msg!("the file has CR-only line endings: kubectl ignores this `---` and all later documents"),
                msg!("save the file with LF or CRLF line endings"),
            ],
            Self::AnsiColours => [
                msg!("the text contains terminal colour codes"),
                msg!("regenerate it without colours, for example with `jq -M` or `yq -M`"),
            ],
        }
    }
}
