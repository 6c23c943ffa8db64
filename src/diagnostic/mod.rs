//! What `rmq` says about its input: coded findings with a place, a reason and a way out.
//!
//! The diagnostic is plain data; the formats that print it live at the edges and in `output`.
//!
//! **Invariant:** a message never holds a value that the field table marks as secret, nor quotes one that looks like it.

pub mod code;
mod edit;
pub mod redact;
pub mod sentence;
pub(crate) mod shell;
pub mod source;
mod suggest;

pub use code::Code;
pub use edit::Edit;
pub(crate) use sentence::say;
pub use sentence::{Gap, Sentence};
pub use suggest::nearest;

#[cfg(all(not(test), feature = "chinese"))]
#[doc(hidden)]
pub use crate::compat::diagnostic::*;

use crate::diagnostic::redact::{Text, hide};
use crate::diagnostic::source::Location;
use crate::macros::words;

words! {
    /// How grave a finding is; messages begin with its word.
    Severity {
        /// Worth knowing; nothing has to change.
        Info = "info",
        /// The result is given, but it will hurt in some situation.
        Warning = "warning",
        /// The job cannot be done with this input.
        Error = "error",
    }
}

/// A second place that explains a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// Where.
    pub location: Location,
    /// What is there: a few words.
    pub text: String,
}

/// One finding about the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The permanent code: callers match on it, never on the message.
    pub code: Code,
    /// How grave it is.
    pub severity: Severity,
    /// One thought: present tense, lower-case start, no final period, names in backticks.
    pub message: String,
    /// The place that caused it; absent when nothing in the input did.
    pub location: Option<Location>,
    /// The field, as the API server prints paths: `spec.template.spec.containers[0].image`.
    pub path: Option<String>,
    /// Further places.
    pub labels: Vec<Label>,
    /// Facts behind the finding, one sentence each.
    pub notes: Vec<String>,
    /// The way out: one imperative sentence or a "did you mean".
    pub help: Option<String>,
    /// True when the source holds a secret at these places: a format may print where they are, never the line itself.
    pub secret: bool,
    /// What stands in the texts above, with its gaps.
    pub said: Vec<Sentence>,
}

impl Diagnostic {
    /// Returns a finding with this severity and nothing else yet.
    pub fn new(severity: Severity, code: Code, message: impl Into<Sentence>) -> Self {
        let message = message.into();
        Self {
            code,
            severity,
            message: message.to_string(),
            location: None,
            path: None,
            labels: Vec::new(),
            notes: Vec::new(),
            help: None,
            secret: false,
            said: vec![message],
        }
    }

    /// Returns an error.
    pub fn error(code: Code, message: impl Into<Sentence>) -> Self {
        Self::new(Severity::Error, code, message)
    }

    /// Returns a warning.
    pub fn warning(code: Code, message: impl Into<Sentence>) -> Self {
        Self::new(Severity::Warning, code, message)
    }

    /// Returns an info.
    pub fn info(code: Code, message: impl Into<Sentence>) -> Self {
        Self::new(Severity::Info, code, message)
    }

    /// Sets the place.
    #[must_use]
    pub fn at(mut self, location: impl Into<Option<Location>>) -> Self {
        self.location = location.into();
        self
    }

    /// Sets the field path.
    #[must_use]
    pub fn path(mut self, path: impl Into<String>) -> Self {
        self.path = Some(hide(&path.into(), Text::Value));
        self
    }

    /// Adds a second place, when it is known.
    #[must_use]
    pub fn label(mut self, location: impl Into<Option<Location>>, text: impl Into<Sentence>) -> Self {
        if let Some(location) = location.into() {
            let text = self.say(text);
            self.labels.push(Label { location, text });
        }
        self
    }

    /// Adds a fact behind the finding.
    #[must_use]
    pub fn note(mut self, note: impl Into<Sentence>) -> Self {
        let note = self.say(note);
        self.notes.push(note);
        self
    }

    /// Sets the way out.
    #[must_use]
    pub fn help(mut self, help: impl Into<Sentence>) -> Self {
        self.help = Some(self.say(help));
        self
    }

    /// Says something else of the same.
    #[must_use]
    pub fn say_instead(mut self, message: impl Into<Sentence>) -> Self {
        self.message = self.say(message);
        self
    }

    fn say(&mut self, sentence: impl Into<Sentence>) -> String {
        let sentence = sentence.into();
        let english = sentence.to_string();
        self.said.push(sentence);
        english
    }

    /// Forbids every format to print the lines of its places.
    #[must_use]
    pub fn secret(mut self) -> Self {
        self.secret = true;
        self
    }
}

/// An ordered list of findings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnostics {
    list: Vec<Diagnostic>,
}

impl Diagnostics {
    /// Returns an empty list.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a finding.
    pub fn push(&mut self, diagnostic: Diagnostic) {
        self.list.push(diagnostic);
    }

    /// Adds all findings of another list.
    pub fn extend(&mut self, other: Self) {
        self.list.extend(other.list);
    }

    /// Returns true when at least one finding is an error.
    pub fn has_errors(&self) -> bool {
        self.list.iter().any(|diagnostic| diagnostic.severity == Severity::Error)
    }

    /// Returns true when there is no finding.
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Keeps the findings of which this is true.
    pub fn retain(&mut self, is_kept: impl Fn(&Diagnostic) -> bool) {
        self.list.retain(is_kept);
    }

    /// Returns the findings in order.
    pub fn iter(&self) -> impl Iterator<Item = &Diagnostic> {
        self.list.iter()
    }

    /// Orders by source, offset and code, and drops exact repetitions.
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

/// A result beside the findings that were made on the way to it.
#[derive(Clone, Debug, Default)]
pub struct Report<T> {
    /// The result, or nothing when an error made it impossible.
    pub value: Option<T>,
    /// The findings.
    pub diagnostics: Diagnostics,
}

impl<T> Report<T> {
    /// Returns a result without findings.
    pub fn done(value: T) -> Self {
        Self { value: Some(value), diagnostics: Diagnostics::new() }
    }

    /// Returns findings without a result.
    pub fn failed(found: impl Into<Diagnostics>) -> Self {
        Self { value: None, diagnostics: found.into() }
    }

    /// Changes the result, if there is one.
    pub fn map<U>(self, change: impl FnOnce(T) -> U) -> Report<U> {
        Report { value: self.value.map(change), diagnostics: self.diagnostics }
    }

    /// Goes on from the result, if there is one; what was found before stays.
    pub fn and_then<U>(self, next: impl FnOnce(T) -> Report<U>) -> Report<U> {
        match self.value {
            Some(value) => next(value).after(self.diagnostics),
            None => Report::failed(self.diagnostics),
        }
    }

    /// Goes on from the result, if there is one, with what either works or fails.
    pub fn try_map<U>(self, next: impl FnOnce(T) -> Result<U, Diagnostics>) -> Report<U> {
        self.and_then(|value| next(value).into())
    }

    /// Returns the same behind other findings.
    #[must_use]
    pub fn after(self, mut before: Diagnostics) -> Self {
        before.extend(self.diagnostics);
        Self { value: self.value, diagnostics: before }
    }

    /// Takes the result away when a finding is an error.
    #[must_use]
    pub fn sound(self) -> Self {
        if self.diagnostics.has_errors() { Self { value: None, ..self } } else { self }
    }

    /// Returns the result and moves the findings to others.
    pub fn take(self, found: &mut Diagnostics) -> Option<T> {
        found.extend(self.diagnostics);
        self.value
    }
}

impl<T> From<Result<T, Diagnostics>> for Report<T> {
    fn from(result: Result<T, Diagnostics>) -> Self {
        result.map_or_else(Self::failed, Self::done)
    }
}
