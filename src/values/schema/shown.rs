//! How values of the user appear in messages.

use crate::diagnostic::redact::{Text, hide};
use crate::diagnostic::{Sentence, say};
use crate::yaml::slip::is_invisible;

/// The longest piece of a value that a message repeats, in characters.
const LIMIT: usize = 60;

/// Returns the text without its secrets and with what cannot be seen escaped, cut to a length that a message can hold.
pub(crate) fn clip(text: &str) -> String {
    let text = hide(text, Text::Value);
    let mut shown: String = text.chars().take(LIMIT).flat_map(visible).collect();
    if text.chars().nth(LIMIT).is_some() {
        shown.push('…');
    }
    shown
}

fn visible(character: char) -> Vec<char> {
    let ends_line = matches!(character, '\u{2028}' | '\u{2029}');
    if character.is_control() || ends_line || is_invisible(character) {
        return character.escape_unicode().collect();
    }
    vec![character]
}

/// Returns names in backticks, with commas and a final word between them: "`a`, `b` or `c`".
pub(crate) fn either(names: &[impl AsRef<str>]) -> Sentence {
    let quoted = |name: &dyn AsRef<str>| Sentence::from(quote(name.as_ref()));
    match names {
        [] => Sentence::default(),
        [only] => quoted(only),
        [first, middle @ .., last] => {
            let first = middle.iter().fold(quoted(first), |all, name| say!("{}, {}", all, quoted(name)));
            say!("{} or {}", first, quoted(last))
        }
    }
}

/// Returns a value in backticks; an empty one is shown as two quotes.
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
    fn values_are_cut_and_made_visible() {
        assert_eq!(clip("a\nb\u{202e}"), "a\\u{a}b\\u{202e}");
        assert_eq!(clip("\u{2028}a: 1"), "\\u{2028}a: 1", "behind a comment");
        assert_eq!(clip(&"字".repeat(70)).chars().count(), 61);
        assert_eq!(quote(""), "`\"\"`");
        assert_eq!(&*either(&["a", "b", "c"]), "`a`, `b` or `c`");
        assert_eq!(&*either(&["a"]), "`a`");
    }
}
