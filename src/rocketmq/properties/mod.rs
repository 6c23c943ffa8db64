//! The Java `.properties` format of broker, name server and controller config files.
//!
//! RocketMQ parses them with `java.util.Properties.load`: the encoding is ISO-8859-1, a backslash starts an escape,
//! whitespace around the separator is dropped, and trailing whitespace is kept.

mod read;

use std::borrow::Cow;
use std::fmt::Write as _;

pub(crate) use read::{Entry, read};

/// Serializes entries in the given order, one `key=value` per line.
pub(crate) fn write<'a>(entries: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    let mut text = String::new();
    for (key, value) in entries {
        text.extend([&*escape_key(key), "=", &*escape_value(value), "\n"]);
    }
    text
}

/// Escapes a value so that Java reads it back unchanged.
pub(crate) fn escape_value(value: &str) -> Cow<'_, str> {
    escape(value, |index, character| character == '\\' || (index == 0 && character == ' '))
}

/// Escapes a key so that Java reads it back unchanged.
pub(crate) fn escape_key(key: &str) -> Cow<'_, str> {
    escape(key, |_, character| matches!(character, '\\' | ' ' | '=' | ':' | '#' | '!'))
}

/// Escapes text for a properties file. A character gets a backslash prefix if `needs_backslash(byte offset, character)`
/// is true. Any other character outside printable ASCII becomes `\uXXXX`.
fn escape(text: &str, needs_backslash: fn(usize, char) -> bool) -> Cow<'_, str> {
    let is_printable = |character: char| (' '..='~').contains(&character);
    if text.char_indices().all(|(index, c)| is_printable(c) && !needs_backslash(index, c)) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len() + 8);
    for (index, character) in text.char_indices() {
        match character {
            c if needs_backslash(index, c) => escaped.extend(['\\', c]),
            c if is_printable(c) => escaped.push(c),
            c => push_unicode_escapes(&mut escaped, c),
        }
    }
    Cow::Owned(escaped)
}

/// Writes a character as `\uXXXX` escapes, the only form that does not depend on the file's encoding.
fn push_unicode_escapes(text: &mut String, character: char) {
    for unit in character.encode_utf16(&mut [0; 2]) {
        // Writing into a string cannot fail.
        let _ = write!(text, "\\u{unit:04X}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_escaped_only_where_required() {
        for (value, want) in [
            ("n0-host:40911;n1-host:40911", "n0-host:40911;n1-host:40911"),
            ("a=b#c!d", "a=b#c!d"),
            (r"C:\store", r"C:\\store"),
            (" a", r"\ a"),
            ("a\nb", r"a\u000Ab"),
            ("集群", r"\u96C6\u7FA4"),
            ("é", r"\u00E9"),
            ("😀", r"\uD83D\uDE00"),
            ("", ""),
        ] {
            assert_eq!(escape_value(value), want, "{value}");
        }
    }

    #[test]
    fn separators_in_keys_are_escaped() {
        assert_eq!(write([("a b", "c d"), ("e=f", ""), ("#g", "h:i")]), "a\\ b=c d\ne\\=f=\n\\#g=h:i\n");
    }
}
