//! Parses a Corefile as CoreDNS does, into server blocks, keys and directives with their spans.
//!
//! **Invariant:** this parser accepts and rejects the same input as CoreDNS' parser, with the same result. Imported
//! files and environment variables are treated as empty.

mod import;
mod key;
mod lexer;
mod parser;
mod variables;

use crate::diagnostic::Message;
use crate::diagnostic::source::Span;
pub use import::Import;
pub(crate) use import::ImportPlace;
pub(crate) use key::with_trailing_dot;
pub use key::{Key, Zone};
pub use lexer::Token;

/// A Corefile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Corefile {
    /// The server blocks, in order.
    pub blocks: Vec<ServerBlock>,
    /// The imports of files, in order.
    pub imports: Vec<Import>,
}

/// A server block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerBlock {
    /// The zones and ports that the block serves.
    pub keys: Vec<Key>,
    /// The opening brace; `None` if the file's only server block has no braces.
    pub(crate) open: Option<Token>,
    /// The closing brace. `None` if the block has no opening brace, or if CoreDNS treats a directive's `}` as the end
    /// of the block.
    pub(crate) close: Option<Token>,
    /// The directives in order, with snippet imports expanded.
    pub directives: Vec<Directive>,
}

/// A directive of a server block: a plugin name and its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directive {
    /// The plugin name.
    pub name: String,
    /// All tokens, starting with the name and including braces.
    pub tokens: Vec<Token>,
}

/// A syntax error that prevents CoreDNS from starting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The span of the error in the Corefile.
    pub(crate) span: Span,
    /// The description of the error.
    pub(crate) message: Message,
    /// How to fix the error.
    pub(crate) help: Message,
    /// True if the error is caused by an environment variable, which may be set when CoreDNS runs.
    pub(crate) is_of_variable: bool,
}

impl ParseError {
    fn new(span: Span, message: impl Into<Message>, help: impl Into<Message>) -> Self {
        Self { span, message: message.into(), help: help.into(), is_of_variable: false }
    }
}

impl Corefile {
    /// Parses a Corefile.
    ///
    /// # Errors
    ///
    /// The first error that would prevent CoreDNS from starting.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        let mut corefile = parser::parse(text).map_err(|error| carriage_return_error(text).unwrap_or(error))?;
        for block in &mut corefile.blocks {
            let key_result = block.keys.iter_mut().try_for_each(Key::parse_token);
            // A `//` comment is parsed as an invalid key, so report the comment as the cause.
            key_result.map_err(|error| block.slash_comment_error().unwrap_or(error))?;
        }
        Ok(corefile)
    }
}

/// Returns an error if the lines end with CR alone, so that CoreDNS reads them as one.
fn carriage_return_error(text: &str) -> Option<ParseError> {
    let at = text.trim_end().find('\r').filter(|_| !text.trim_end().contains('\n'))?;
    let message = "the lines end with CR alone, so CoreDNS reads the file as one line";
    Some(ParseError::new(Span::new(at, at), message, "save the file with LF line ends"))
}

/// Finds the first `{` that ends a line and has no space before it, as in `.:53{`, and returns an error for it. CoreDNS
/// treats such a brace as part of the preceding token.
pub(crate) fn find_unspaced_brace(text: &str) -> Option<ParseError> {
    let tokens = lexer::tokenize(text);
    let next_lines = tokens.iter().skip(1).map(|next| Some(next.line)).chain([None]);
    let (token, _) = tokens.iter().zip(next_lines).find(|(token, next_line)| {
        let written = text.get(token.span.range()).unwrap_or_default();
        let is_last_on_line = *next_line != Some(token.line);
        written.len() > 1 && written.ends_with('{') && is_last_on_line
    })?;
    let message = "missing space before `{`: it does not open a block, so CoreDNS fails to start";
    Some(ParseError::new(token.span, message, "add a space before `{`"))
}

impl Directive {
    /// Returns the span of the plugin name.
    pub(super) fn span(&self) -> Span {
        self.tokens.first().map_or(Span::new(0, 0), |token| token.span)
    }

    /// Returns true if the name is syntactically valid for a plugin.
    pub(crate) fn is_plugin(&self) -> bool {
        let is_name_byte = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
        !self.name.is_empty() && self.name.bytes().all(is_name_byte)
    }

    /// Returns the option names: the first token of each line directly inside the directive's braces.
    pub(crate) fn options(&self) -> impl Iterator<Item = &Token> {
        let mut depth = 0_usize;
        // `None` at the start and after `{`, where the next token counts as the first on its line.
        let mut previous_line = None;
        self.tokens.iter().filter(move |token| {
            let is_first_on_line = previous_line != Some(token.line);
            previous_line = Some(token.last_line());
            match token.text.as_str() {
                "{" => {
                    depth += 1;
                    previous_line = None;
                    false
                }
                "}" => {
                    depth = depth.saturating_sub(1);
                    false
                }
                _ => depth == 1 && is_first_on_line,
            }
        })
    }
}

impl ServerBlock {
    /// Returns an error if the first key starts with `//`, which is not a comment in a Corefile.
    pub(super) fn slash_comment_error(&self) -> Option<ParseError> {
        let first = self.keys.first().filter(|key| key.token.text.starts_with("//"))?;
        Some(ParseError::new(first.token.span, "`//` does not start a comment in a Corefile", "use `#`"))
    }

    /// Returns the directives for the plugin `name`.
    pub(crate) fn directives_of(&self, name: &str) -> impl Iterator<Item = &Directive> {
        self.directives.iter().filter(move |directive| directive.name == name)
    }
}
