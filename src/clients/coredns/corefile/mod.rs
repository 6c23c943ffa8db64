//! A Corefile, read as CoreDNS reads it: server blocks, their keys and directives, each with its place.
//!
//! **Invariant:** what CoreDNS' own parser refuses is refused, and what it takes is read the same; files that are
//! imported are not seen and bring nothing, and variables of the environment are empty.

mod import;
mod key;
mod lexer;
mod parser;
mod variables;

use crate::diagnostic::Sentence;
use crate::diagnostic::source::Span;
pub use import::{Import, ImportPlace};
pub(crate) use key::qualified;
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
    /// The zones with their ports that it answers.
    pub keys: Vec<Key>,
    /// Its `{`; absent where the only server block of a file has no braces.
    pub open: Option<Token>,
    /// Its `}`; absent without a `{`, and where CoreDNS takes the brace of a directive for it.
    pub close: Option<Token>,
    /// Its directives, in order; those of imported snippets where they are imported.
    pub directives: Vec<Directive>,
}

/// A directive of a server block: the name of a plugin and what it is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directive {
    /// The name.
    pub name: String,
    /// Its words, the name first, braces included.
    pub tokens: Vec<Token>,
}

/// A place that stops CoreDNS, and the way out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The bytes of the Corefile that it is about.
    pub span: Span,
    /// What was found.
    pub message: Sentence,
    /// The way out.
    pub help: Sentence,
    /// True when it comes of a variable of the environment, which CoreDNS may know.
    pub is_of_variable: bool,
}

impl Fault {
    fn new(span: Span, message: impl Into<Sentence>, help: impl Into<Sentence>) -> Self {
        Self { span, message: message.into(), help: help.into(), is_of_variable: false }
    }
}

impl Corefile {
    /// Reads a text.
    ///
    /// # Errors
    ///
    /// The first place that stops CoreDNS.
    pub fn parse(text: &str) -> Result<Self, Fault> {
        let mut corefile = parser::parse(text)?;
        for block in &mut corefile.blocks {
            let normalised = block.keys.iter_mut().try_for_each(Key::normalise);
            normalised.map_err(|fault| block.comment().unwrap_or(fault))?;
        }
        Ok(corefile)
    }
}

/// Returns the first `{` at the end of a line that has no space before it. CoreDNS reads it as part of a word.
pub(crate) fn attached_brace(text: &str) -> Option<Fault> {
    let tokens = lexer::tokens(text);
    let next_lines = tokens.iter().skip(1).map(|next| Some(next.line)).chain([None]);
    let (token, _) = tokens.iter().zip(next_lines).find(|(token, next_line)| {
        let written = text.get(token.span.range()).unwrap_or_default();
        written.len() > 1 && written.ends_with('{') && *next_line != Some(token.line)
    })?;
    let message = "there is no space before this `{`, so it opens no block and CoreDNS does not start";
    Some(Fault::new(token.span, message, "put a space before the `{`"))
}

impl Directive {
    /// Returns the place of its name.
    pub(super) fn span(&self) -> Span {
        self.tokens.first().map_or(Span::new(0, 0), |token| token.span)
    }

    /// Returns true when a plugin can have such a name.
    pub fn is_plugin(&self) -> bool {
        let is_usual = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
        !self.name.is_empty() && self.name.bytes().all(is_usual)
    }

    /// Returns the first word of each line directly inside of its braces.
    pub fn options(&self) -> impl Iterator<Item = &Token> {
        let (mut depth, mut line) = (0_usize, 0);
        self.tokens.iter().filter(move |token| {
            let is_first = std::mem::replace(&mut line, token.last_line()) != token.line;
            match token.text.as_str() {
                "{" => (depth, line) = (depth + 1, 0),
                "}" => depth = depth.saturating_sub(1),
                _ => return depth == 1 && is_first,
            }
            false
        })
    }
}

impl ServerBlock {
    /// Returns what is wrong with a first key that was meant as a comment.
    pub(super) fn comment(&self) -> Option<Fault> {
        let first = self.keys.first().filter(|key| key.token.text.starts_with("//"))?;
        Some(Fault::new(first.token.span, "`//` begins no comment in a Corefile", "use `#`"))
    }

    /// Returns the directives of this name.
    pub fn directives_of(&self, name: &str) -> impl Iterator<Item = &Directive> {
        self.directives.iter().filter(move |directive| directive.name == name)
    }
}
