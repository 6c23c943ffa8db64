//! Groups tokens into server blocks, as CoreDNS does.
//!
//! This parser deliberately reproduces the quirks of CoreDNS, and tests compare the two. For example, it detects line
//! breaks by comparing line numbers, even for tokens that `import` copied from elsewhere in the file.

use crate::diagnostic::{Message, msg};
use std::collections::BTreeMap;

use super::import::{self, Import, ImportPlace};
use super::lexer::{self, Token};
use super::{Corefile, Directive, Key, ParseError, ServerBlock, variables};
use crate::diagnostic::source::Span;

/// CoreDNS stops after this many snippet imports, to break cycles.
const MAX_SNIPPET_IMPORTS: usize = 10_000;
/// Limits the tokens that imports may add. No Corefile that fits into a ConfigMap has this many tokens.
const MAX_IMPORTED_TOKENS: usize = 500_000;

/// Parses the server blocks of a Corefile.
pub(super) fn parse(text: &str) -> Result<Corefile, ParseError> {
    let mut remaining_tokens = lexer::tokenize(text);
    // The parser pops tokens from the end.
    remaining_tokens.reverse();
    let mut parser = Parser { remaining_tokens, text_len: text.len(), ..Parser::default() };
    while parser.advance() {
        parser.parse_server_block()?;
    }
    Ok(parser.corefile)
}

/// The state of the Corefile parser: its position in the tokens, and the results so far.
#[derive(Default)]
struct Parser {
    /// The remaining tokens, in reverse order.
    remaining_tokens: Vec<Token>,
    text_len: usize,
    /// The current token. At the end of the file, this stays the file's last token.
    current: Option<Token>,
    previous: Option<Token>,
    /// The body of each snippet, a reusable `(name) { … }` block, by name.
    snippets: BTreeMap<String, Vec<Token>>,
    /// The number of snippet imports that were expanded.
    import_count: usize,
    /// The number of tokens that imports have added.
    imported_token_count: usize,
    corefile: Corefile,
    /// The server block that is being parsed.
    block: ServerBlock,
}

impl Parser {
    /// Advances to the next token. Returns false at the end of the file.
    fn advance(&mut self) -> bool {
        let Some(next) = self.remaining_tokens.pop() else { return false };
        self.previous = self.current.replace(next);
        true
    }

    /// Advances to the next token if it is on the same line. Returns true if it advanced.
    fn advance_on_line(&mut self) -> bool {
        let current_line = self.current.as_ref().map(Token::last_line);
        current_line == self.remaining_tokens.last().map(|next| next.line) && self.advance()
    }

    /// Undoes the last advance.
    fn step_back(&mut self) {
        self.remaining_tokens.extend(self.current.take());
        self.current = self.previous.take();
    }

    /// Returns true if the current token is the first on its line.
    fn is_new_line(&self) -> bool {
        match (&self.previous, &self.current) {
            (Some(previous), Some(current)) => previous.last_line() < current.line,
            _ => true,
        }
    }

    fn current_is(&self, text: &str) -> bool {
        self.current.as_ref().is_some_and(|token| token.text == text)
    }

    /// Returns the span of the current token, or an empty span at the end of the text if there is none.
    fn span(&self) -> Span {
        self.current.as_ref().map_or(Span::new(self.text_len, self.text_len), |token| token.span)
    }

    fn error<T>(&self, message: impl Into<Message>, help: impl Into<Message>) -> Result<T, ParseError> {
        Err(ParseError::new(self.span(), message, help))
    }

    /// Returns the index that the server block being parsed will have in `corefile.blocks`.
    fn block_index(&self) -> usize {
        self.corefile.blocks.len()
    }

    /// Parses one top-level block, and adds it to `corefile.blocks` or, if it defines a snippet, to `snippets`.
    fn parse_server_block(&mut self) -> Result<(), ParseError> {
        self.block = ServerBlock::default();
        let has_body = self.parse_keys()?;
        if has_body {
            match self.snippet_name() {
                Some(name) => {
                    self.parse_snippet(name)?;
                    self.block.keys.clear();
                }
                None => self.parse_block_body()?,
            }
        }
        if !self.block.keys.is_empty() {
            self.corefile.blocks.push(std::mem::take(&mut self.block));
        }
        Ok(())
    }

    /// Parses the keys of a server block, such as `.:53`. Returns true if a body follows, and false if the file ends.
    fn parse_keys(&mut self) -> Result<bool, ParseError> {
        // True after a key with a trailing comma.
        let mut expects_key = false;
        loop {
            let Some(mut token) = self.current.clone() else { return Ok(false) };
            variables::strip_from_token(&mut token);
            if token.text == "import" && self.is_new_line() {
                self.expand_import(ImportPlace::Top)?;
                if self.advance() {
                    continue;
                }
                return self.end_keys_at_eof(expects_key);
            }
            if token.text == "{" {
                if expects_key {
                    return self.error(
                        "expected a zone after the comma, found `{`",
                        "remove the comma, or add the missing zone",
                    );
                }
                return Ok(true);
            }
            if !token.text.is_empty() {
                expects_key = token.text.ends_with(',');
                if expects_key {
                    token.text.pop();
                }
                self.block.keys.push(Key::unparsed(token));
            }
            if !self.advance() {
                return self.end_keys_at_eof(expects_key);
            }
            if !expects_key && self.is_new_line() {
                return Ok(true);
            }
        }
    }

    /// Handles the end of the file for `parse_keys`. Fails if a trailing comma requires another key, and otherwise
    /// returns false, which tells the caller that no block body follows.
    fn end_keys_at_eof(&self, expects_key: bool) -> Result<bool, ParseError> {
        if expects_key {
            let message = "unexpected end of file after a comma";
            let help = "add the missing zone, or remove the comma";
            return Err(ParseError::new(Span::new(self.text_len, self.text_len), message, help));
        }
        Ok(false)
    }

    /// Returns the snippet name if the current block defines a snippet: its only key has the form `(name)`.
    fn snippet_name(&self) -> Option<String> {
        let [key] = self.block.keys.as_slice() else { return None };
        let name = key.token.text.strip_prefix('(')?.strip_suffix(')')?;
        Some(name.to_owned())
    }

    /// Stores the tokens between the braces of the snippet `(name)`, for later `import` directives.
    fn parse_snippet(&mut self, name: String) -> Result<(), ParseError> {
        if self.snippets.contains_key(&name) {
            return self.error(msg!("snippet `({})` is defined twice", name), "rename one of the snippets");
        }
        let open_brace = self.span();
        if !self.current_is("{") {
            let help = "put the opening brace on the same line: `(name) {`";
            return self.error(format!("expected `{{` after snippet `({name})`"), help);
        }
        let mut depth = 1;
        let mut body: Vec<Token> = Vec::new();
        while self.advance() {
            match self.current.as_ref().map(|token| token.text.as_str()) {
                Some("}") => depth -= 1,
                Some("{") => depth += 1,
                _ => {}
            }
            if depth == 0 {
                break;
            }
            body.extend(self.current.clone());
        }
        if depth > 0 {
            return Err(unclosed_error(open_brace, msg!("snippet `({})`", name)));
        }
        reject_self_import(&name, &body)?;
        for token in &mut body {
            token.is_imported = true;
        }
        self.snippets.insert(name, body);
        Ok(())
    }

    /// Parses the directives of the current server block, and checks that an opening brace has a closing one.
    fn parse_block_body(&mut self) -> Result<(), ParseError> {
        if !self.current_is("{") {
            // A file with a single server block needs no braces: this token is the first directive.
            self.step_back();
            return self.parse_directives();
        }
        let open_brace = self.span();
        self.block.open = self.current.clone();
        self.parse_directives()?;
        if !self.current_is("}") {
            return Err(unclosed_error(open_brace, "the server block"));
        }
        Ok(())
    }

    /// Parses directives into `self.block`, up to the block's closing brace or the end of the file.
    fn parse_directives(&mut self) -> Result<(), ParseError> {
        while self.advance() {
            if self.current_is("}") {
                self.block.close = self.current.clone();
                break;
            }
            if self.current_is("import") {
                self.expand_import(ImportPlace::Block(self.block_index()))?;
                continue;
            }
            self.parse_directive()?;
        }
        Ok(())
    }

    /// Parses one directive into `self.block`. It ends at the first line break outside its own braces.
    fn parse_directive(&mut self) -> Result<(), ParseError> {
        let Some(first) = self.current.clone() else { return Ok(()) };
        let mut directive = Directive { name: variables::strip_variables(&first.text), tokens: vec![first] };
        let mut open_braces: Vec<Span> = Vec::new();
        while self.advance() {
            if self.current_is("{") {
                open_braces.push(self.span());
            } else if self.is_new_line() && open_braces.is_empty() {
                self.step_back();
                break;
            } else if self.current_is("}") {
                if open_braces.pop().is_none() {
                    return self.error(
                        "unmatched `}`",
                        "if it closes the server block, move it to its own line; otherwise remove it",
                    );
                }
            } else if self.current_is("import") && self.is_new_line() {
                self.expand_import(ImportPlace::Directive(self.block_index()))?;
                continue;
            }
            if let Some(token) = &mut self.current {
                variables::strip_from_token(token);
                directive.tokens.push(token.clone());
            }
        }
        if let Some(open_brace) = open_braces.pop() {
            return Err(unclosed_error(open_brace, format!("`{}`", directive.name)));
        }
        self.block.directives.push(directive);
        Ok(())
    }

    /// Replaces `import` and its argument with the imported tokens. The token before `import` becomes the current
    /// token. An import of files adds no tokens, and is only recorded in `corefile.imports`.
    fn expand_import(&mut self, level: ImportPlace) -> Result<(), ParseError> {
        let (token_before_import, import_span) = (self.previous.clone(), self.span());
        if !self.advance_on_line() {
            return self.error(
                "`import` has no argument",
                "add a snippet or file name on the same line, or remove the `import`",
            );
        }
        let Some(mut pattern) = self.current.clone() else { return Ok(()) };
        variables::strip_from_token(&mut pattern);
        if pattern.text.is_empty() {
            return self.error("`import` has no argument", "specify a snippet or file name");
        }
        if self.advance_on_line() {
            return self.error("`import` accepts only one argument", "use a separate `import` line for each");
        }
        if let Some(body) = self.snippets.get(&pattern.text) {
            self.import_count += 1;
            self.imported_token_count += body.len();
            if self.import_count > MAX_SNIPPET_IMPORTS || self.imported_token_count > MAX_IMPORTED_TOKENS {
                let help = "remove the `import` that causes the cycle";
                return self.error("too many snippet imports, probably an import cycle", help);
            }
            self.remaining_tokens.extend(body.iter().rev().cloned());
        } else {
            import::validate_pattern(&pattern)?;
            let span = Span { start: import_span.start, end: pattern.span.end.max(import_span.start) };
            self.corefile.imports.push(Import { pattern: pattern.text, span, place: level });
        }
        self.current = token_before_import;
        Ok(())
    }
}

fn unclosed_error(open_brace: Span, subject: impl Into<Message>) -> ParseError {
    ParseError::new(open_brace, msg!("{} is not closed", subject.into()), "add the missing `}`")
}

/// Rejects a snippet that imports itself.
fn reject_self_import(name: &str, body: &[Token]) -> Result<(), ParseError> {
    let mut previous: Option<&Token> = None;
    for pair in body.windows(2) {
        let [token, next] = pair else { continue };
        let is_first_on_line = previous.is_none_or(|previous| previous.line != token.line);
        if token.text == "import" && is_first_on_line && variables::strip_variables(&next.text) == name {
            let message = msg!("snippet `({})` imports itself", name);
            return Err(ParseError::new(token.span, message, "remove this `import` from the snippet"));
        }
        previous = Some(token);
    }
    Ok(())
}
