//! Diagnostics about the input, each with a code, a location, notes and help.
//!
//! A diagnostic is plain data. The `output` module and the front ends format it.
//!
//! **Invariant:** a message never contains a value that the values schema marks as secret, and never quotes a value
//! that looks like a secret.

pub mod code;
mod correction;
mod edit;
pub(crate) mod fact;
pub mod message;
pub mod redact;
pub(crate) mod shell;
pub mod source;
mod suggest;
pub(crate) mod template;

pub use code::Code;
pub(crate) use correction::{Correction, Replacement};
pub use edit::Edit;
pub use message::Message;
pub(crate) use message::MessageArg;
pub(crate) use message::msg;
pub(crate) use suggest::nearest;

use crate::diagnostic::redact::{TextKind, hide};
use crate::diagnostic::source::Location;
use crate::macros::string_enum;

string_enum! {
    /// The severity of a diagnostic.
    Severity {
        /// Advice; no change is required.
        Info = "info",
        /// The command produces its result, but the result has a risk.
        Warning = "warning",
        /// The command cannot succeed with this input.
        Error = "error",
    }
}

/// A secondary location that explains a diagnostic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The source range that the label points at.
    pub location: Location,
    /// A short description of that range.
    pub text: Message,
}

/// An error, warning or info about the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The stable code. Callers match on the code, never on the message.
    pub code: Code,
    /// The severity.
    pub severity: Severity,
    /// One statement in the present tense. It starts in lower case, has no final period, and puts names in backticks.
    pub message: Message,
    /// The primary location; `None` if the cause is not in the input.
    pub location: Option<Location>,
    /// The field path, in the API server's notation: `spec.template.spec.containers[0].image`.
    pub path: Option<String>,
    /// Secondary locations.
    pub labels: Vec<Label>,
    /// Background information, one sentence per note.
    pub notes: Vec<Message>,
    /// How to fix the problem: one imperative sentence, or a "did you mean" suggestion.
    pub help: Option<Message>,
    /// True if the source lines at this diagnostic's locations may contain a secret. Output formats must not print
    /// them.
    pub secret: bool,
}

impl Diagnostic {
    /// Creates a diagnostic without location, notes or help.
    pub(crate) fn new(severity: Severity, code: Code, message: impl Into<Message>) -> Self {
        Self {
            code,
            severity,
            message: message.into(),
            location: None,
            path: None,
            labels: Vec::new(),
            notes: Vec::new(),
            help: None,
            secret: false,
        }
    }

    /// Creates an error.
    pub(crate) fn error(code: Code, message: impl Into<Message>) -> Self {
        Self::new(Severity::Error, code, message)
    }

    /// Creates a warning.
    pub(crate) fn warning(code: Code, message: impl Into<Message>) -> Self {
        Self::new(Severity::Warning, code, message)
    }

    /// Creates an info diagnostic.
    pub(crate) fn info(code: Code, message: impl Into<Message>) -> Self {
        Self::new(Severity::Info, code, message)
    }

    /// Sets the primary location.
    #[must_use]
    pub(crate) fn at(mut self, location: impl Into<Option<Location>>) -> Self {
        self.location = location.into();
        self
    }

    /// Sets the field path.
    #[must_use]
    pub(crate) fn path(mut self, path: impl Into<String>) -> Self {
        self.path = Some(hide(&path.into(), TextKind::Value));
        self
    }

    /// Adds a secondary location. Does nothing if `location` is `None`.
    #[must_use]
    pub(crate) fn label(mut self, location: impl Into<Option<Location>>, text: impl Into<Message>) -> Self {
        if let Some(location) = location.into() {
            self.labels.push(Label { location, text: text.into() });
        }
        self
    }

    /// Adds a note.
    #[must_use]
    pub(crate) fn note(mut self, note: impl Into<Message>) -> Self {
        self.notes.push(note.into());
        self
    }

    /// Sets the help text.
    #[must_use]
    pub(crate) fn help(mut self, help: impl Into<Message>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// Replaces the message.
    #[must_use]
    pub(crate) fn with_message(mut self, message: impl Into<Message>) -> Self {
        self.message = message.into();
        self
    }

    /// Returns the message, the labels, the notes and the help.
    pub fn texts(&self) -> impl Iterator<Item = &Message> {
        let labels = self.labels.iter().map(|label| &label.text);
        [&self.message].into_iter().chain(labels).chain(&self.notes).chain(&self.help)
    }

    /// Prevents all output formats from printing the source lines of this diagnostic.
    #[must_use]
    pub(crate) fn secret(mut self) -> Self {
        self.secret = true;
        self
    }
}

/// An ordered list of diagnostics.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnostics {
    list: Vec<Diagnostic>,
}

impl Diagnostics {
    /// Returns an empty list.
    pub fn new() -> Self {
        Self::default()
    }

    /// Appends a diagnostic.
    pub fn push(&mut self, diagnostic: Diagnostic) {
        self.list.push(diagnostic);
    }

    /// Appends all diagnostics of another list.
    pub fn extend(&mut self, other: Self) {
        self.list.extend(other.list);
    }

    /// Returns true if at least one diagnostic is an error.
    pub fn has_errors(&self) -> bool {
        self.list.iter().any(|diagnostic| diagnostic.severity == Severity::Error)
    }

    /// Returns true if the list is empty.
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Keeps only the diagnostics that match the predicate.
    pub(crate) fn retain(&mut self, predicate: impl Fn(&Diagnostic) -> bool) {
        self.list.retain(predicate);
    }

    /// Iterates over the diagnostics in order.
    pub fn iter(&self) -> impl Iterator<Item = &Diagnostic> {
        self.list.iter()
    }

    /// Sorts by source, offset and code, and removes exact duplicates.
    pub fn sort(&mut self) {
        self.list.sort_by(|a, b| (a.location, a.code.number, &a.message).cmp(&(b.location, b.code.number, &b.message)));
        self.list.dedup();
    }
}

impl From<Diagnostic> for Diagnostics {
    fn from(diagnostic: Diagnostic) -> Self {
        Self { list: vec![diagnostic] }
    }
}

impl FromIterator<Diagnostic> for Diagnostics {
    fn from_iter<I: IntoIterator<Item = Diagnostic>>(iter: I) -> Self {
        Self { list: iter.into_iter().collect() }
    }
}

/// The result of an operation, with the diagnostics that the operation reported.
#[derive(Clone, Debug, Default)]
pub struct Report<T> {
    /// The result; `None` if an error prevented it.
    pub value: Option<T>,
    /// The errors, warnings and infos.
    pub diagnostics: Diagnostics,
}

impl<T> Report<T> {
    /// Creates a successful report without diagnostics.
    pub fn ok(value: T) -> Self {
        Self { value: Some(value), diagnostics: Diagnostics::new() }
    }

    /// Creates a report with diagnostics and no result.
    pub fn failed(diagnostics: impl Into<Diagnostics>) -> Self {
        Self { value: None, diagnostics: diagnostics.into() }
    }

    /// Maps the result, if there is one.
    pub fn map<U>(self, transform: impl FnOnce(T) -> U) -> Report<U> {
        Report { value: self.value.map(transform), diagnostics: self.diagnostics }
    }

    /// Runs the next step on the result, if there is one. The diagnostics of both steps are kept.
    pub fn and_then<U>(self, next: impl FnOnce(T) -> Report<U>) -> Report<U> {
        match self.value {
            Some(value) => next(value).prepend(self.diagnostics),
            None => Report::failed(self.diagnostics),
        }
    }

    /// Runs a fallible step on the result, if there is one. An `Err` drops the result and adds its diagnostics.
    pub fn try_map<U>(self, next: impl FnOnce(T) -> Result<U, Diagnostics>) -> Report<U> {
        self.and_then(|value| next(value).into())
    }

    /// Inserts the diagnostics in `earlier` before this report's own diagnostics.
    #[must_use]
    pub fn prepend(self, mut earlier: Diagnostics) -> Self {
        earlier.extend(self.diagnostics);
        Self { value: self.value, diagnostics: earlier }
    }

    /// Discards the result if any diagnostic is an error.
    #[must_use]
    pub fn fail_on_errors(self) -> Self {
        if self.diagnostics.has_errors() { Self { value: None, ..self } } else { self }
    }

    /// Moves this report's diagnostics into `diagnostics`, and returns the result.
    pub(crate) fn take(self, diagnostics: &mut Diagnostics) -> Option<T> {
        diagnostics.extend(self.diagnostics);
        self.value
    }
}

impl<T> From<Result<T, Diagnostics>> for Report<T> {
    fn from(result: Result<T, Diagnostics>) -> Self {
        result.map_or_else(Self::failed, Self::ok)
    }
}
