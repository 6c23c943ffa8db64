//! The input as a tree. Unlike `yaml::Node`, it keeps the text of every scalar and every duplicated key.

use std::fmt;
use std::rc::Rc;

/// A line of an input file.
#[derive(Clone, Debug)]
pub(super) struct Place {
    pub(super) file: Rc<str>,
    pub(super) line: usize,
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.file, self.line)
    }
}

/// A value, with the line of its key if it has one.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub(super) place: Place,
    pub(super) shape: Shape,
}

#[derive(Clone, Debug)]
pub(super) enum Shape {
    Null,
    Quoted(String),
    /// An unquoted scalar. A YAML loader may convert it to a number, a boolean or a date.
    Plain(String),
    List(Vec<Item>),
    Map(Vec<(String, Item)>),
    /// Content whose meaning is unknown, such as a scalar with a custom tag.
    Opaque,
}

impl Shape {
    pub(super) fn unquoted(text: &str) -> Self {
        if matches!(text, "" | "~" | "null" | "Null" | "NULL") { Self::Null } else { Self::Plain(text.to_owned()) }
    }
}

impl Item {
    /// Returns the text of a scalar as it is written.
    pub(super) fn text(&self) -> Option<&str> {
        match &self.shape {
            Shape::Quoted(text) | Shape::Plain(text) => Some(text),
            _ => None,
        }
    }

    /// Returns a non-negative Java `int` in decimal notation: `8`, `"8"` or `8.0`.
    pub(super) fn count(&self) -> Option<i64> {
        let text = self.text()?;
        crate::yaml::whole(text.strip_suffix(".0").unwrap_or(text))
            .filter(|count| (0..=i32::MAX.into()).contains(count))
    }

    /// Returns true if this is the given text, or the same number or boolean in another spelling.
    pub(super) fn means(&self, text: &str) -> bool {
        self.text() == Some(text)
            || self.count().is_some_and(|count| count.to_string() == text)
            || self.flag().is_some_and(|flag| flag.to_string() == text)
    }

    /// Returns a boolean in the spellings that all of RocketMQ's loaders accept.
    pub(super) fn flag(&self) -> Option<bool> {
        let is_plain = matches!(self.shape, Shape::Plain(_));
        match self.text()? {
            text if text.eq_ignore_ascii_case("true") => Some(true),
            text if text.eq_ignore_ascii_case("false") => Some(false),
            text if is_plain && text.len() > 1 => crate::yaml::flag(text),
            _ => None,
        }
    }

    pub(super) fn is_null(&self) -> bool {
        matches!(self.shape, Shape::Null)
    }

    /// Returns true for null, an empty string and an empty collection.
    pub(super) fn is_empty(&self) -> bool {
        match &self.shape {
            Shape::Null => true,
            Shape::Quoted(text) | Shape::Plain(text) => text.is_empty(),
            Shape::List(items) => items.is_empty(),
            Shape::Map(entries) => entries.is_empty(),
            Shape::Opaque => false,
        }
    }

    /// Returns the value for a message. Never call it for an ACL file, where any value may be a password.
    pub(super) fn shown(&self) -> &str {
        self.text().unwrap_or(if self.is_null() { "null" } else { "…" })
    }
}
