//! The scanner for `--set` expressions.

use crate::diagnostic::source::Span;

/// A cursor over an expression.
pub(super) struct Scanner<'a> {
    text: &'a str,
    position: usize,
}

/// The text between two delimiters.
pub(super) struct Token {
    /// The text, unescaped.
    pub(super) text: String,
    /// The span in the expression, including escapes.
    pub(super) span: Span,
    /// The consumed delimiter that ended the token, or `None` at the end of the expression.
    pub(super) delimiter: Option<char>,
}

impl<'a> Scanner<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, position: 0 }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.position >= self.text.len()
    }

    pub(super) fn offset(&self) -> usize {
        self.position
    }

    /// Returns the remaining input.
    pub(super) fn rest(&self) -> &'a str {
        self.text.get(self.position..).unwrap_or_default()
    }

    /// Advances by `bytes`, which must end on a character boundary.
    pub(super) fn skip(&mut self, bytes: usize) {
        self.position += bytes;
    }

    /// Consumes the next character if it is `expected`. Returns true if it was consumed.
    pub(super) fn consume(&mut self, expected: char) -> bool {
        let is_next = self.rest().starts_with(expected);
        if is_next {
            self.next();
        }
        is_next
    }

    fn next(&mut self) -> Option<char> {
        let next = self.rest().chars().next()?;
        self.position += next.len_utf8();
        Some(next)
    }

    /// Reads a token and consumes the first unescaped delimiter in `delimiters`. A backslash escapes the next character.
    pub(super) fn read_until(&mut self, delimiters: &[char]) -> Token {
        let start = self.position;
        let mut text = String::new();
        loop {
            let end = self.position;
            match self.next() {
                Some(delimiter) if delimiters.contains(&delimiter) => {
                    return Token { text, span: Span::new(start, end), delimiter: Some(delimiter) };
                }
                Some('\\') => text.extend(self.next()),
                Some(character) => text.push(character),
                None => return Token { text, span: Span::new(start, end), delimiter: None },
            }
        }
    }
}
