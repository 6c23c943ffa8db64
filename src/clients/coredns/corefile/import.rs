//! The `import` directive. It refers to a snippet in the same Corefile, or to files that only CoreDNS can read.

use super::ParseError;
use super::lexer::Token;
use crate::diagnostic::msg;
use crate::diagnostic::source::Span;

/// An `import` directive that refers to files, not to a snippet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    /// The file name or glob pattern.
    pub(crate) pattern: String,
    /// The span of `import` and its argument.
    pub(crate) span: Span,
    /// The nesting level at which the `import` appears.
    pub(crate) place: ImportPlace,
}

/// The level at which an `import` appears.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ImportPlace {
    /// At the top level, where it imports server blocks.
    Top,
    /// In the server block with this index, where it imports directives.
    Block(usize),
    /// Inside the braces of a directive, in the server block with this index.
    Directive(usize),
}

/// Fails if the glob pattern is invalid. CoreDNS rejects such a pattern regardless of which files exist.
pub(super) fn validate_pattern(pattern: &Token) -> Result<(), ParseError> {
    let count = |wildcard: char| pattern.text.matches(wildcard).count();
    let has_character_class = pattern.text.contains('[') && pattern.text.contains(']');
    if count('*') > 1 || count('?') > 1 || has_character_class {
        let message = msg!("`import {}` has more than one wildcard", pattern.text);
        return Err(ParseError::new(pattern.span, message, "use at most one `*` or `?`"));
    }
    if is_malformed(&pattern.text) {
        let message = msg!("`import {}` is not a valid glob pattern", pattern.text);
        return Err(ParseError::new(pattern.span, message, "remove the `[` or the trailing `\\`"));
    }
    Ok(())
}

/// Returns true if a glob pattern has an unclosed `[` or a trailing backslash before its first `*`.
///
/// Errors after a `*` are ignored: CoreDNS detects them only if the directory has files to match.
fn is_malformed(pattern: &str) -> bool {
    let mut chars = pattern.trim_end_matches('/').chars();
    loop {
        match chars.next() {
            None | Some('*') => return false,
            Some('[') => return true,
            // The guard also consumes the escaped character, so `\[` and `\*` have no special meaning.
            Some('\\') if chars.next().is_none() => return true,
            Some(_) => {}
        }
    }
}
