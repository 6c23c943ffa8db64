//! The parsed form of an imported file. Unlike `yaml::Node`, it keeps every scalar's text and every duplicated key.

use std::fmt;
use std::rc::Rc;

/// A line of an input file.
#[derive(Clone, Debug)]
pub(super) struct FileLine {
    pub(super) file: Rc<str>,
    pub(super) line: usize,
}

impl fmt::Display for FileLine {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.file, self.line)
    }
}

/// A parsed JSON or YAML value. For a mapping entry, `location` is the line of the key.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub(super) location: FileLine,
    pub(super) content: Content,
}

/// The value of an `Item`: a scalar with its original text, or a collection.
#[derive(Clone, Debug)]
pub(super) enum Content {
    Null,
    Quoted(String),
    /// An unquoted scalar. A YAML loader may convert it to a number, a boolean or a date.
    Plain(String),
    List(Vec<Item>),
    Map(Vec<(String, Item)>),
    /// Content whose meaning is unknown, such as a scalar with a custom tag.
    Opaque,
}

impl Content {
    /// Returns the content of an unquoted scalar: `Null` for the YAML spellings of null, and `Plain` otherwise.
    pub(super) fn unquoted(text: &str) -> Self {
        if matches!(text, "" | "~" | "null" | "Null" | "NULL") { Self::Null } else { Self::Plain(text.to_owned()) }
    }
}

impl Item {
    /// Returns the text of a scalar as it is written.
    pub(super) fn text(&self) -> Option<&str> {
        match &self.content {
            Content::Quoted(text) | Content::Plain(text) => Some(text),
            _ => None,
        }
    }

    /// Parses the item as a non-negative Java `int` in decimal notation, such as `8`, `"8"` or `8.0`.
    pub(super) fn as_non_negative_int(&self) -> Option<i64> {
        let text = self.text()?;
        crate::yaml::parse_int(text.strip_suffix(".0").unwrap_or(text))
            .filter(|count| (0..=i32::MAX.into()).contains(count))
    }

    /// Returns true if this is the given text, or the same number or boolean in another spelling.
    pub(super) fn is_equivalent_to(&self, text: &str) -> bool {
        self.text() == Some(text)
            || self.as_non_negative_int().is_some_and(|count| count.to_string() == text)
            || self.as_bool().is_some_and(|flag| flag.to_string() == text)
    }

    /// Parses the item as a boolean. Only spellings that all of RocketMQ's loaders accept are recognised.
    pub(super) fn as_bool(&self) -> Option<bool> {
        let is_unquoted = matches!(self.content, Content::Plain(_));
        match self.text()? {
            text if text.eq_ignore_ascii_case("true") => Some(true),
            text if text.eq_ignore_ascii_case("false") => Some(false),
            // `yes`, `no`, `on` and `off` are booleans if they are unquoted, but `y` and `n` are not.
            text if is_unquoted && text.len() > 1 => crate::yaml::parse_bool(text),
            _ => None,
        }
    }

    pub(super) fn is_null(&self) -> bool {
        matches!(self.content, Content::Null)
    }

    /// Returns true for null, an empty string and an empty collection.
    pub(super) fn is_empty(&self) -> bool {
        match &self.content {
            Content::Null => true,
            Content::Quoted(text) | Content::Plain(text) => text.is_empty(),
            Content::List(items) => items.is_empty(),
            Content::Map(entries) => entries.is_empty(),
            Content::Opaque => false,
        }
    }

    /// Returns the value as text for a diagnostic. Never call this for an ACL file, where every value may be a
    /// password.
    pub(super) fn display_value(&self) -> &str {
        self.text().unwrap_or(if self.is_null() { "null" } else { "…" })
    }
}
