//! Formats user-supplied values for use in messages.

use crate::diagnostic::redact::{TextKind, hide};
use crate::diagnostic::{Message, msg};
use crate::yaml::typo::is_invisible;

/// The maximum number of characters of a value that a message includes.
const MAX_EXCERPT_CHARS: usize = 60;

/// Prepares a string for a message: masks secrets, escapes invisible characters, and truncates it.
pub(crate) fn clip(text: &str) -> String {
    let text = hide(text, TextKind::Value);
    let mut excerpt: String = text.chars().take(MAX_EXCERPT_CHARS).flat_map(escape_invisible).collect();
    if text.chars().nth(MAX_EXCERPT_CHARS).is_some() {
        excerpt.push('…');
    }
    excerpt
}

fn escape_invisible(character: char) -> Vec<char> {
    let is_line_break = matches!(character, '\u{2028}' | '\u{2029}');
    if character.is_control() || is_line_break || is_invisible(character) {
        return character.escape_unicode().collect();
    }
    vec![character]
}

/// Formats names as a list of alternatives: "`a`, `b` or `c`".
pub(crate) fn format_alternatives(names: &[impl AsRef<str>]) -> Message {
    let quote_name = |name: &dyn AsRef<str>| Message::from(quote(name.as_ref()));
    match names {
        [] => Message::default(),
        [only] => quote_name(only),
        [first, middle @ .., last] => {
            let all_but_last = middle.iter().fold(quote_name(first), |all, name| msg!("{}, {}", all, quote_name(name)));
            msg!("{} or {}", all_but_last, quote_name(last))
        }
    }
}

/// Wraps a value in backticks. The empty string is shown as `""`.
pub(crate) fn quote(text: &str) -> String {
    match text {
        "" => "`\"\"`".to_owned(),
        _ => format!("`{}`", clip(text)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_truncated_and_escaped() {
        assert_eq!(clip("a\nb\u{202e}"), "a\\u{a}b\\u{202e}");
        // U+2028 is a line break in YAML. Unescaped, it would end a comment that quotes this value.
        assert_eq!(clip("\u{2028}a: 1"), "\\u{2028}a: 1", "behind a comment");
        // The excerpt is followed by one ellipsis character.
        assert_eq!(clip(&"字".repeat(MAX_EXCERPT_CHARS + 10)).chars().count(), MAX_EXCERPT_CHARS + 1);
        assert_eq!(quote(""), "`\"\"`");
        assert_eq!(&*format_alternatives(&["a", "b", "c"]), "`a`, `b` or `c`");
        assert_eq!(&*format_alternatives(&["a"]), "`a`");
    }
}
