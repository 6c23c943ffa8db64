//! A value with its source location, so that diagnostics can point at it.

use std::ops::Deref;

use crate::diagnostic::source::Location;
use crate::diagnostic::{Code, Diagnostic, Message, Severity};

/// A setting of a cluster, with its field path and its location in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact<T> {
    /// The value.
    pub value: T,
    /// The field path in the input: `broker.replicas`.
    pub(crate) field: String,
    /// The location of the value; `None` for a default.
    pub(crate) location: Option<Location>,
    /// For a default, the location of the nearest parent key that the input contains.
    pub(crate) section: Option<Location>,
}

impl<T> Fact<T> {
    /// Returns a diagnostic that points at the value or, for a default, at its parent key.
    pub(crate) fn finding(&self, severity: Severity, code: Code, message: impl Into<Message>) -> Diagnostic {
        Diagnostic::new(severity, code, message).at(self.location.or(self.section)).path(self.field.clone())
    }

    /// Returns an error that points at the value.
    pub(crate) fn error(&self, code: Code, message: impl Into<Message>) -> Diagnostic {
        self.finding(Severity::Error, code, message)
    }

    /// Returns a warning that points at the value.
    pub(crate) fn warning(&self, code: Code, message: impl Into<Message>) -> Diagnostic {
        self.finding(Severity::Warning, code, message)
    }

    /// Returns an info diagnostic that points at the value.
    pub(crate) fn info(&self, code: Code, message: impl Into<Message>) -> Diagnostic {
        self.finding(Severity::Info, code, message)
    }

    /// Returns a new `Fact` that holds `value`, with the field path and location of `self`.
    pub(crate) fn with<U>(&self, value: U) -> Fact<U> {
        Fact { value, field: self.field.clone(), location: self.location, section: self.section }
    }
}

impl<T> Deref for Fact<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}
