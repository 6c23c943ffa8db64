//! Splits a Corefile into tokens, as CoreDNS does.

use std::iter::Peekable;
use std::str::CharIndices;

use crate::diagnostic::source::Span;

/// A token of a Corefile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Token {
    /// The text without quotes, and with every environment variable replaced by the empty string.
    pub text: String,
    /// The 1-based line on which the token starts.
    pub line: usize,
    /// The span, including quotes.
    pub(crate) span: Span,
    /// True if the token contains an environment variable, so that only CoreDNS knows its value.
    pub(crate) has_variable: bool,
    /// True if the token was imported from a snippet.
    pub(crate) is_imported: bool,
}

impl Token {
    /// Returns the line on which the token ends.
    pub(super) fn last_line(&self) -> usize {
        self.line + self.text.matches('\n').count()
    }
}

/// Splits a text into tokens.
pub(super) fn tokenize(text: &str) -> Vec<Token> {
    let mut lexer = Lexer { text, chars: text.char_indices().peekable(), line: 1 };
    // Skip a byte order mark.
    lexer.chars.next_if(|(_, first)| *first == '\u{feff}');
    std::iter::from_fn(|| lexer.next_token()).collect()
}

/// A cursor over the characters of a Corefile. `line` is the 1-based line of the next character.
struct Lexer<'a> {
    text: &'a str,
    chars: Peekable<CharIndices<'a>>,
    line: usize,
}

impl Lexer<'_> {
    /// Reads the next token.
    ///
    /// A `#` starts a comment that runs to the end of the line. If the `#` is attached to a token, the comment ends at
    /// the next whitespace instead.
    fn next_token(&mut self) -> Option<Token> {
        let mut buffer = String::new();
        let mut line = self.line;
        let (mut start, mut end) = (0, 0);
        let mut is_comment = false;
        while let Some((offset, c)) = self.chars.next() {
            match c {
                '\r' => {}
                c if c.is_whitespace() => {
                    if c == '\n' {
                        self.line += 1;
                        is_comment = false;
                    }
                    if !buffer.is_empty() {
                        break;
                    }
                }
                '#' => is_comment = true,
                _ if is_comment => {}
                '"' if buffer.is_empty() => return self.read_quoted(offset),
                c => {
                    if buffer.is_empty() {
                        (start, line) = (offset, self.line);
                    }
                    buffer.push(c);
                    end = offset + c.len_utf8();
                }
            }
        }
        (!buffer.is_empty()).then(|| new_token(buffer, line, Span::new(start, end)))
    }

    /// Reads a token up to its closing quote. Only a quote can be escaped; other backslashes are kept.
    ///
    /// `start` is the offset of the opening quote. An unclosed token runs to the end of the text; `None` if empty.
    fn read_quoted(&mut self, start: usize) -> Option<Token> {
        let (mut buffer, line) = (String::new(), self.line);
        let mut is_escaped = false;
        for (offset, c) in self.chars.by_ref() {
            match c {
                '\\' if !is_escaped => {
                    is_escaped = true;
                    continue;
                }
                '"' if !is_escaped => return Some(new_token(buffer, line, Span::new(start, offset + 1))),
                '\n' => self.line += 1,
                _ => {}
            }
            if is_escaped && c != '"' {
                buffer.push('\\');
            }
            buffer.push(c);
            is_escaped = false;
        }
        (!buffer.is_empty()).then(|| new_token(buffer, line, Span::new(start, self.text.len())))
    }
}

fn new_token(text: String, line: usize, span: Span) -> Token {
    Token { text, line, span, has_variable: false, is_imported: false }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines_and_texts(text: &str) -> Vec<(usize, String)> {
        tokenize(text).into_iter().map(|token| (token.line, token.text)).collect()
    }

    #[test]
    fn tokens_match_those_of_coredns() {
        // Each case is (Corefile text, expected (line number, token text) pairs).
        for (text, expected) in [
            ("\u{feff}a b", &[(1, "a"), (1, "b")][..]),
            ("a # b c\nd", &[(1, "a"), (2, "d")]),
            // A comment that is attached to a token ends at the next whitespace.
            ("a#b c\nd", &[(1, "a"), (1, "c"), (2, "d")]),
            // A carriage return is dropped, even inside a token.
            ("a\rb\r\nc", &[(1, "ab"), (2, "c")]),
            ("\"a\nb\" c", &[(1, "a\nb"), (2, "c")]),
            (r#""a\"b\c\\" d"#, &[(1, r#"a"b\c\\"#), (1, "d")]),
            // A quote is special only at the start of a token.
            ("a\"b\" \"c\"d", &[(1, "a\"b\""), (1, "c"), (1, "d")]),
            // An unclosed quote yields a token only if text follows it.
            ("\"\" \"x", &[(1, ""), (1, "x")]),
            ("x \"", &[(1, "x")]),
            ("a\u{a0}b\u{2003}c", &[(1, "a"), (1, "b"), (1, "c")]),
        ] {
            let expected: Vec<(usize, String)> =
                expected.iter().map(|(line, token)| (*line, (*token).to_owned())).collect();
            assert_eq!(lines_and_texts(text), expected, "{text:?}");
        }
    }

    #[test]
    fn spans_cover_the_source_text() {
        let text = "a \"b c\"  中#x\n";
        let slices: Vec<&str> = tokenize(text).iter().filter_map(|token| text.get(token.span.range())).collect();
        assert_eq!(slices, ["a", "\"b c\"", "中"]);
    }
}
