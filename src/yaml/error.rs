//! YAML parse errors, and their conversion to diagnostics.

use std::ops::Range;

use granit_parser::{ErrorKind, ScanError};

use super::typo;
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Message, code, msg};

/// A parse error, with its byte range in the full text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ParseError {
    pub(super) range: Range<usize>,
    pub(super) message: Box<Message>,
    pub(super) help: &'static str,
    /// For a duplicate key, the range of its first occurrence.
    first_occurrence: Option<Range<usize>>,
}

impl ParseError {
    pub(super) fn new(range: Range<usize>, message: impl Into<Message>, help: &'static str) -> Self {
        Self { range, message: Box::new(message.into()), help, first_occurrence: None }
    }

    pub(super) fn duplicate_key(key: &str, range: Range<usize>, first_occurrence: Range<usize>) -> Self {
        let error = Self::new(range, msg!("duplicate key `{}`", key), "remove one of the two");
        Self { first_occurrence: Some(first_occurrence), ..error }
    }

    /// Shifts the range by `start`, converting offsets in a substring to offsets in the full text.
    pub(super) fn offset_by(self, start: usize) -> Self {
        Self { range: start + self.range.start..start + self.range.end, ..self }
    }

    pub(super) fn into_diagnostic(self, source: SourceId) -> Diagnostic {
        let locate = |range: Range<usize>| Location { source, span: Span::new(range.start, range.end) };
        let code = if self.first_occurrence.is_some() { code::DUPLICATE_KEY } else { code::INVALID_YAML };
        Diagnostic::error(code, *self.message)
            .at(locate(self.range))
            .label(self.first_occurrence.map(locate), "first defined here")
            .help(self.help)
    }
}

/// Converts a parser error. `input_start` is the offset in `text` at which the parser's input started.
pub(super) fn from_scan_error(error: &ScanError, text: &str, input_start: usize) -> ParseError {
    let input = text.get(input_start..).unwrap_or_default();
    let marker = error.marker();
    let offset = marker.byte_offset().unwrap_or_else(|| input.chars().take(marker.index()).map(char::len_utf8).sum());
    let (message, help) = message_and_help(error.kind());
    let message = message.map_or_else(|| parser_message(error), str::to_owned);
    let position = error_offset(error.kind(), text, input_start.saturating_add(offset));
    let is_key_error = matches!(
        error.kind(),
        ErrorKind::MappingValueNotAllowed
            | ErrorKind::InvalidColonPlacement
            | ErrorKind::SimpleKeyExpected
            | ErrorKind::InvalidSimpleKey
            | ErrorKind::ExpectedBlockMappingKey
            | ErrorKind::ExpectedBlockSequenceEntry
    );
    let typo = match error.kind() {
        ErrorKind::UnclosedQuotedScalar => typo::find_typographic_quote(text, position),
        _ => typo::find_typo_near(text, position, is_key_error),
    };
    typo.unwrap_or_else(|| ParseError::new(character_at(text, position), message, help))
}

/// Returns the byte range of the character at `offset`. At or past the end of the text, the range is empty.
pub(super) fn character_at(text: &str, offset: usize) -> Range<usize> {
    let start = text.floor_char_boundary(offset);
    let length = text.get(start..).and_then(|rest| rest.chars().next()).map_or(0, char::len_utf8);
    start..start + length
}

/// Returns the parser's message without its "while parsing a …," prefix.
fn parser_message(error: &ScanError) -> String {
    let info = error.info();
    let message = match info.split_once(", ") {
        Some((context, rest)) if context.starts_with("while ") => rest,
        _ => &*info,
    };
    message.trim_end_matches('.').to_owned()
}

/// Returns the offset of the offending character for errors that the parser locates only approximately.
fn error_offset(kind: &ErrorKind, text: &str, approximate: usize) -> usize {
    let (before, after) = text.split_at_checked(approximate).unwrap_or((text, ""));
    if matches!(kind, ErrorKind::UnknownQuotedScalarEscape) {
        return approximate + find_unknown_escape(after).unwrap_or(0);
    }
    if !is_tab_error(kind) {
        return approximate;
    }
    // The tab is at the reported offset, just before it, or later in the text.
    if after.starts_with('\t') {
        approximate
    } else if before.ends_with('\t') {
        approximate - 1
    } else {
        approximate + after.find('\t').unwrap_or(0)
    }
}

fn is_tab_error(kind: &ErrorKind) -> bool {
    matches!(
        kind,
        ErrorKind::TabInIndentation
            | ErrorKind::TabInBlockIndentation
            | ErrorKind::TabNotAllowed
            | ErrorKind::TabAtBlockScalarStart
            | ErrorKind::TabInPlainScalar
            | ErrorKind::InvalidBlockEntryWhitespace
            | ErrorKind::InvalidMappingValueWhitespace
    )
}

/// Returns the offset of the first invalid escape sequence in a double-quoted scalar.
fn find_unknown_escape(text: &str) -> Option<usize> {
    const KNOWN_ESCAPES: &[u8] = b"0abtnvfreNLPxuU_ \"/\\\t\r\n";
    let mut bytes = text.bytes().enumerate();
    while let Some((offset, byte)) = bytes.next() {
        if byte != b'\\' {
            continue;
        }
        // Consume the escaped byte too, so that the second backslash of `\\` starts no escape sequence.
        let is_known = bytes.next().is_some_and(|(_, escaped)| KNOWN_ESCAPES.contains(&escaped));
        if !is_known {
            return Some(offset);
        }
    }
    None
}

/// Returns the message and help for a parser error. The message is `None` if the parser's own message applies.
fn message_and_help(kind: &ErrorKind) -> (Option<&'static str>, &'static str) {
    match kind {
        _ if is_tab_error(kind) => (Some("YAML does not allow a tab here"), "replace the tab with spaces"),
        ErrorKind::UnclosedQuotedScalar => (Some("unterminated quoted string"), "add the closing quote"),
        ErrorKind::UnknownQuotedScalarEscape => (
            Some("invalid escape sequence in a double-quoted string"),
            "escape the backslash as `\\\\`, or use single quotes",
        ),
        ErrorKind::UnexpectedEofFlowSequence
        | ErrorKind::UnexpectedEofFlowMapping
        | ErrorKind::UnexpectedEofImplicitFlowMapping
        | ErrorKind::UnclosedFlowCollection { .. } => {
            (Some("unclosed bracket or brace"), "add the closing bracket or brace")
        }
        ErrorKind::UnknownAnchor => {
            (Some("the alias refers to an undefined anchor"), "quote strings that start with `*`")
        }
        ErrorKind::MissingAnchorOrAliasName => (None, "quote strings that start with `*` or `&`"),
        ErrorKind::RecursionLimitExceeded => (Some(super::TOO_DEEP_MESSAGE), "flatten the document"),
        ErrorKind::DirectiveDisallowed => {
            (Some("Kubernetes does not support YAML directives"), "remove the line that starts with `%`")
        }
        ErrorKind::MappingValueNotAllowed | ErrorKind::InvalidColonPlacement => (
            Some("unexpected `: ` where a key is not allowed"),
            "quote the value if it contains `: `, or fix the indentation",
        ),
        ErrorKind::SimpleKeyExpected | ErrorKind::InvalidSimpleKey | ErrorKind::ExpectedBlockMappingKey => {
            (Some("expected a `key: value` pair"), "use `key: value`, or fix the indentation")
        }
        ErrorKind::UnexpectedCharacter { character: '@' | '`' | '%' } => {
            (Some("an unquoted string cannot start with this character"), "quote the string")
        }
        ErrorKind::ExpectedBlockSequenceEntry => {
            (Some("expected a list item"), "start the line with `- `, or fix the indentation")
        }
        ErrorKind::BlockSequenceEntryNotAllowed => {
            (Some("a block list cannot start on the same line as its key"), "move the list to the next line")
        }
        ErrorKind::InvalidTrailingDoubleQuotedScalar | ErrorKind::InvalidTrailingSingleQuotedScalar => {
            (Some("unexpected text after the closing quote"), "enclose the whole value in one pair of quotes")
        }
        ErrorKind::InvalidIndentation | ErrorKind::InvalidBlockScalarIndent => {
            (None, "match the indentation of the surrounding lines")
        }
        _ => (None, "fix the YAML syntax here"),
    }
}
